title: phpredis
tested: "5.3.7"
signs:
  - "RedisCluster::__construct"
  - RedisCluster->__construct
  - "RedisCluster::set"
  - "RedisCluster::get"
  - Uncaught RedisClusterException
  - Uncaught RedisException
messages:
  cannot-start: [Couldn't map cluster keyspace using any provided seed]
  node-unreachable:
    - Can't communicate with any node in the cluster
    - Timed out attempting to find data in the correct node
    - Error processing response from Redis node
  cluster-down: [The Redis Cluster is down (CLUSTERDOWN)]
  slots-missing: ["The slot {slot} is not covered by any node"]
  timeout: [read error on connection]
  connection-lost: [went away]
starts_with: [CLUSTER SLOTS]
options:
  password: "the 6th argument of new RedisCluster: a password, or [user, password]"
  tls: "the 7th argument of new RedisCluster: [cafile, local_cert, local_pk]"
  cluster: new RedisCluster instead of new Redis
  plain: new Redis instead of new RedisCluster
  timeout: the 3rd and 4th arguments of new RedisCluster, in seconds
  replica_reads: "RedisCluster::OPT_SLAVE_FAILOVER"
  refresh: redis.clusters.cache_slots = 0
  pool: "the 5th argument of new RedisCluster: persistent"
