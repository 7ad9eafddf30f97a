# A master, two replicas and three sentinels on one machine. docs/three-machines.md explains how to use them.
name: redis

x-server: &server
  image: ${REDIS_IMAGE:-redis:8.0}
  # This is the user of the Redis and Valkey images, which owns /data.
  user: "999"
  restart: unless-stopped
  # A master switches over before it stops, and then saves its data.
  stop_grace_period: 60s
  configs:
    - { source: redis.conf, target: /etc/redis/redis.conf }
    - { source: sentinel.conf, target: /etc/redis/sentinel.conf }
    - { source: users, target: /etc/redis/users }
    - { source: configure.sh, target: /etc/redis/configure.sh }

x-scripts: &scripts ./scripts:/etc/redis/scripts:ro

x-cluster: &cluster
  REDIS_SENTINELS: 172.28.79.20:26379,172.28.79.21:26379,172.28.79.22:26379
  REDIS_SENTINEL_MASTER_NAME: ${REDIS_SENTINEL_MASTER_NAME:-}
  REDIS_PASSWORD: ${REDIS_PASSWORD:?set it to the password of the data nodes}
  REDIS_SENTINEL_PASSWORD: ${REDIS_SENTINEL_PASSWORD:?set it to the password of the sentinels}
  # These are passed on if they are set. Add the variables of the further users that you declare.
  REDIS_PROGRAM_PASSWORD:
  REDIS_LISTENER_PASSWORD:
  REDIS_EXPORTER_PASSWORD:
  REDIS_PASSWORD_ALT:
  REDIS_SENTINEL_PASSWORD_ALT:
  REDIS_PROGRAM_PASSWORD_ALT:
  REDIS_LISTENER_PASSWORD_ALT:
  REDIS_EXPORTER_PASSWORD_ALT:

x-node: &node
  <<: *server
  command:
    - sh
    - -c
    - sh /etc/redis/configure.sh redis /data/redis.conf && exec sh /etc/redis/scripts/supervise.sh /data/redis.conf

x-sentinel: &sentinel
  <<: *server
  command:
    - sh
    - -c
    - >-
      sh /etc/redis/configure.sh sentinel /data/sentinel.conf --listener &&
      exec sh /etc/redis/scripts/hook-listener.sh redis-server /data/sentinel.conf --sentinel
  environment:
    <<: *cluster
    MASTER: &master 172.28.79.10 6379
    FAILOVER_HOOK: ${FAILOVER_HOOK:-true}

# The addresses are fixed because the sentinels remember them. Host names would not do: Docker stops resolving the name
# of a stopped container, and a slow lookup stalls a sentinel.
services:
  redis-0:
    <<: *node
    environment: { <<: *cluster, SWITCHMASTER_ADDRESS: 172.28.79.10 }
    networks: { default: { ipv4_address: 172.28.79.10 } }
    volumes: [redis-0:/data, *scripts]
  redis-1:
    <<: *node
    environment: { <<: *cluster, SWITCHMASTER_ADDRESS: 172.28.79.11, MASTER: *master }
    networks: { default: { ipv4_address: 172.28.79.11 } }
    volumes: [redis-1:/data, *scripts]
  redis-2:
    <<: *node
    environment: { <<: *cluster, SWITCHMASTER_ADDRESS: 172.28.79.12, MASTER: *master }
    networks: { default: { ipv4_address: 172.28.79.12 } }
    volumes: [redis-2:/data, *scripts]
  sentinel-0:
    <<: *sentinel
    networks: { default: { ipv4_address: 172.28.79.20 } }
    volumes: [sentinel-0:/data, *scripts]
  sentinel-1:
    <<: *sentinel
    networks: { default: { ipv4_address: 172.28.79.21 } }
    volumes: [sentinel-1:/data, *scripts]
  sentinel-2:
    <<: *sentinel
    networks: { default: { ipv4_address: 172.28.79.22 } }
    volumes: [sentinel-2:/data, *scripts]

networks:
  default:
    ipam:
      # Other containers get addresses from ip_range, so they cannot take that of a stopped server.
      config: [{ subnet: 172.28.79.0/24, ip_range: 172.28.79.128/25, gateway: 172.28.79.1 }]

configs:
  redis.conf: { file: ./redis.conf }
  sentinel.conf: { file: ./sentinel.conf }
  users: { file: ./users }
  configure.sh: { file: ./configure.sh }

volumes:
  redis-0:
  redis-1:
  redis-2:
  sentinel-0:
  sentinel-1:
  sentinel-2:
