# These error messages come from the library's source code and have not been reproduced in a test.
title: Redisson
signs: [org.redisson, RedisResponseTimeoutException, RedisNodeNotFoundException]
messages:
  cannot-start: [Can't connect to servers]
  slots-missing: [Not all slots covered! Only, hasn't been discovered yet, RedisNodeNotFoundException]
  timeout:
    - "Redis server response timeout ({timeout})"
    - RedisResponseTimeoutException
    - Command execution timeout for
    - Command still hasn't been written into connection
  no-connection-from-pool: [Unable to acquire connection!]
  cannot-connect: ["Unable to connect to Redis server: {address}", Unable to init enough connections amount]
  node-unreachable: [Unable to write command into connection]
  too-many-redirects: [MOVED redirection loop detected]
starts_with: [CLUSTER NODES]
options:
  password: username, password
  tls: "rediss:// addresses, sslTruststore, sslKeystore"
  cluster: useClusterServers() instead of useSingleServer()
  plain: useSingleServer() or useSentinelServers() instead of useClusterServers()
  timeout: timeout, connectTimeout, nettyThreads
  redirects: retryAttempts
  pool: masterConnectionPoolSize, slaveConnectionPoolSize
  replica_reads: readMode
  address_map: natMapper
  refresh: scanInterval
  keepalive: pingConnectionInterval
