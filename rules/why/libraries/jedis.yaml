# These error messages come from the library's source code and have not been reproduced in a test.
title: Jedis
signs: [redis.clients.jedis, JedisConnectionException, JedisDataException, JedisCluster]
messages:
  cannot-start: [Could not initialize cluster slots cache]
  node-unreachable: [No reachable node in cluster, JedisNoReachableClusterNodeException]
  too-many-redirects:
    - No more cluster attempts left
    - JedisClusterMaxAttemptsException
    - JedisClusterMaxRedirectionsException
    - Cluster retry deadline exceeded
  no-connection-from-pool: [Could not get a resource from the pool]
  connection-lost: [Unexpected end of stream]
  cannot-connect: [Failed to connect to any host resolved, Failed to create socket]
  slots-missing: [Cluster slots have holes, Cluster slots list is empty]
  cross-slot: [command with multiple hash slots, because keys have different slots]
starts_with: [CLUSTER SLOTS]
options:
  password: DefaultJedisClientConfig.builder().user(…).password(…)
  tls: DefaultJedisClientConfig.builder().ssl(true)
  cluster: JedisCluster instead of Jedis or JedisPool
  plain: JedisPooled instead of JedisCluster
  timeout: socketTimeoutMillis, connectionTimeoutMillis
  redirects: maxAttempts, maxTotalRetriesDuration
  pool: maxTotal, maxWait; close each Jedis that you borrow from a pool
  address_map: hostAndPortMapper
  refresh: topologyRefreshPeriod
  keepalive: testWhileIdle, timeBetweenEvictionRuns
