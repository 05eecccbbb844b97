# These error messages come from the library's source code and have not been reproduced in a test.
title: go-redis
signs: [go-redis, dial tcp, read tcp]
messages:
  cannot-start: ["redis: cluster has no nodes", "redis: cannot load cluster slots"]
  no-connection-from-pool: ["redis: connection pool timeout", "redis: connection pool exhausted"]
  client-closed: ["redis: client is closed"]
  cannot-connect: [failed to dial after]
  node-unreachable: [pings to all nodes are failing]
  cross-slot: [Watch requires all keys to be in the same slot]
starts_with: [CLUSTER SLOTS]
options:
  password: Username, Password
  tls: TLSConfig
  cluster: NewClusterClient instead of NewClient
  plain: NewClient instead of NewClusterClient
  timeout: ReadTimeout, DialTimeout
  redirects: MaxRedirects
  pool: PoolSize, PoolTimeout
  replica_reads: ReadOnly
  address_map: Dialer, or ClusterSlots
  keepalive: ConnMaxIdleTime
