# GLIDE retries after CLUSTERDOWN and TRYAGAIN until the request times out, and then reports only "timed out".
title: valkey-glide
tested: "2.6.0"
signs: [glide, ClosingError, ReadyToDialAddress, An error was signalled by the server]
messages:
  cannot-start: [Failed to create initial connections, connection attempt timed out]
  connect-timeout: ["received errors: 'timed out'"]
  connection-lost: [Multiplexed connection driver unexpectedly terminated]
  no-slot-map: [No topology views found]
  node-unreachable: ["ConnectionNotFoundForRoute: {address}", Connection in recovery, AllConnectionsUnavailable]
tells: ["ReadyToDialAddress('{address}')"]
starts_with: [CLUSTER SLOTS, PING]
options:
  password: credentials=ServerCredentials(password, username)
  tls: use_tls=True
  cluster: GlideClusterClient instead of GlideClient
  plain: GlideClient instead of GlideClusterClient
  timeout: request_timeout (ms), connection_timeout
  replica_reads: read_from=ReadFrom.PREFER_REPLICA
  refresh: periodic_checks
