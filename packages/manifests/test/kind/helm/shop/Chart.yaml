# An application's chart with two clusters. The tests copy this folder next to a clone of the repository.
apiVersion: v2
name: shop
version: 1.0.0
dependencies:
  - {
      name: switchmaster,
      alias: cache,
      version: "*",
      repository: "file://../clone/charts/switchmaster",
      condition: cache.enabled,
    }
  - {
      name: switchmaster,
      alias: queue,
      version: "*",
      repository: "file://../clone/charts/switchmaster",
      condition: queue.enabled,
    }
