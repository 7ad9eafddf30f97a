# What an operator switches while the cluster runs. Not generated with a hash in its name as redis-config is: a change
# here restarts nothing, and is seen by the pods within a minute or so.
apiVersion: v1
kind: ConfigMap
metadata:
  name: redis-switches
  labels:
    app.kubernetes.io/name: switchmaster
data:
  # "true": a master that ends does not hand over to another one. For scaling to 0.
  hibernate: "false"
  # Names of pods, with commas between them, that stay and do not run Redis.
  fenced: ""
  # The number of redis pods, as in the StatefulSet. Empty: the setting replicas of redis-config, a change of which restarts
  # every pod.
  redis-pods: ""
