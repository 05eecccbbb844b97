# These error messages come from the library's source code and have not been reproduced in a test.
title: StackExchange.Redis
signs: [StackExchange.Redis, ConnectionMultiplexer]
messages:
  cannot-connect:
    - It was not possible to connect to the redis server
    - No connection is active/available to service this operation
    - No connection is available to service this operation
    - because no connection became available
  timeout: [Timeout awaiting response, "Timeout performing {command} ({timeout})", Timeout performing]
  node-unreachable: ["Endpoint {address} serving hashslot {slot} is not reachable"]
  moved: [Key has MOVED]
  cross-slot: [Multi-key operations must involve a single slot]
  read-only: [Command cannot be issued to a replica]
tells: ["timeout is {timeout}"]
starts_with: [CLUSTER NODES, ECHO x]
options:
  password: user=…, password=…
  tls: ssl=true, sslHost=…
  timeout: syncTimeout, asyncTimeout, and ThreadPool.SetMinThreads
  redirects: no CommandFlags.NoRedirect
  pool: one ConnectionMultiplexer for the whole application
  replica_reads: CommandFlags.PreferReplica
  refresh: configCheckSeconds
  keepalive: keepAlive
