# These error messages come from the library's source code and have not been reproduced in a test.
title: ioredis
signs: [ioredis, ClusterAllFailedError, MaxRetriesPerRequestError]
messages:
  cannot-start: [Failed to refresh slots cache, ClusterAllFailedError, None of startup nodes is available]
  cannot-connect: [Reached the max retries per request limit]
  client-closed: [Connection is closed., and enableOfflineQueue options is false]
  cross-slot: [All keys in the pipeline should belong to the same slot]
starts_with: [CLUSTER SLOTS]
options:
  password: "redisOptions: { username, password }"
  tls: "redisOptions: { tls: {…} }, and a dnsLookup that returns the name unchanged"
  cluster: new Redis.Cluster([…]) instead of new Redis(…)
  plain: new Redis(…) instead of new Redis.Cluster([…])
  timeout: commandTimeout, slotsRefreshTimeout
  redirects: maxRedirections, retryDelayOnFailover
  replica_reads: scaleReads
  address_map: natMap
  refresh: slotsRefreshInterval; reconnectOnError for READONLY
  keepalive: keepAlive
