title: coredis
tested: "6.9.0"
signs: [coredis, RedisClusterError]
messages:
  cannot-start: [Redis Cluster cannot be connected]
  slots-missing: [Not all slots are covered after attempting, "Unable to map slot {slot} to a primary node"]
  cannot-connect: ["Unable to establish a connection to {address}"]
  connection-lost: [Connection lost while receiving response]
  # coredis 6.9.0 raises this TypeError when a multi-key command runs out of retries after TRYAGAIN.
  try-again: ["object of type 'ClusterError' has no len"]
  timeout: ["HELLO timed out after {timeout}"]
  connect-timeout: [Unable to establish a connection to ... TimeoutError]
starts_with: [CLUSTER SLOTS]
options:
  password: RedisCluster(username=…, password=…)
  tls: ssl_context
  cluster: coredis.RedisCluster instead of coredis.Redis
  plain: coredis.Redis instead of coredis.RedisCluster
  timeout: stream_timeout, connect_timeout
  pool: max_connections
  replica_reads: read_from_replicas=True
