# These error messages come from the library's source code and have not been reproduced in a test.
title: Lettuce
signs: [io.lettuce.core, RedisCommandExecutionException, RedisCommandTimeoutException]
messages:
  cannot-start:
    - Cannot retrieve initial cluster partitions
    - Cannot obtain initial Redis Cluster topology
    - Cannot retrieve cluster partitions
    - Unable to establish a connection to Redis Cluster
  timeout: ["Command timed out after {timeout}", RedisCommandTimeoutException]
  cannot-connect: ["Unable to connect to [{address}]", Connection initialization timed out]
  slots-missing:
    - "Cannot determine a partition for slot {slot}"
    - "Cannot determine a partition to read for slot {slot}"
  node-not-in-map:
    - "Connection to {address} not allowed. This connection point is not known"
    - is not known in the cluster view
  connection-lost: [Connection closed prematurely]
  client-closed: [Currently not connected. Commands are rejected]
starts_with: [CLUSTER NODES]
options:
  password: RedisURI.Builder.withAuthentication(user, password)
  tls: RedisURI.Builder.withSsl(true), SslOptions
  cluster: RedisClusterClient instead of RedisClient; in Spring Boot spring.data.redis.cluster.nodes
  plain: RedisClient instead of RedisClusterClient; in Spring Boot spring.data.redis.host
  timeout: RedisURI.setTimeout; in Spring Boot spring.data.redis.timeout
  redirects: ClusterClientOptions.maxRedirects
  replica_reads: setReadFrom(ReadFrom.REPLICA_PREFERRED)
  address_map: MappingSocketAddressResolver
  refresh: >-
    ClusterTopologyRefreshOptions.enablePeriodicRefresh; in Spring Boot spring.data.redis.lettuce.cluster.refresh.period
  keepalive: SocketOptions.keepAlive, tcpUserTimeout
