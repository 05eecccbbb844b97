title: redis-py
tested: "8.2.1"
signs:
  - redis.exceptions
  - valkey.exceptions
  - redis/cluster.py
  - redis/connection.py
  - rediscluster.exceptions
  - "Please provide at least one reachable node:"
messages:
  cannot-start: [Redis Cluster cannot be connected]
  no-slot-map: [Cluster mode is not enabled on this node, ERROR sending 'cluster slots' command]
  slots-missing:
    - All slots are not covered after query all startup_nodes
    - "Slot '{slot}' not covered by the cluster"
    - could not agree on a valid slots cache
  connect-timeout: [Timeout connecting to server]
  timeout: ["Timeout reading from {address}"]
  too-many-redirects: [TTL exhausted]
  no-connection-from-pool: ["ConnectionError: Too many connections", MaxConnectionsError]
  bad-reply: ["Protocol Error: b'"]
  cross-slot: [all keys must map to the same key slot]
  moved: ["MovedError: {slot} {address}"]
starts_with: [CLUSTER SLOTS, COMMAND]
options:
  password: username=…, password=…
  tls: ssl=True, ssl_ca_certs=…, ssl_certfile=…, ssl_keyfile=…
  cluster: redis.RedisCluster instead of redis.Redis
  plain: redis.Redis instead of redis.RedisCluster
  timeout: socket_timeout, socket_connect_timeout
  redirects: retry=Retry(backoff, retries)
  pool: max_connections
  replica_reads: load_balancing_strategy, or read_from_replicas=True
  address_map: address_remap
  refresh: dynamic_startup_nodes=False, with host names as seeds
  keepalive: health_check_interval, socket_keepalive=True
