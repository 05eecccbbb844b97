# These error messages come from the library's source code and have not been reproduced in a test.
title: node-redis
signs: ["@redis/client", node_modules/redis, RootNodesUnavailableError, SocketClosedUnexpectedlyError]
messages:
  cannot-start: [All the root nodes are unavailable]
  connection-lost: [Socket closed unexpectedly]
  client-closed: [The client is closed, The client is offline]
  connect-timeout: [ConnectionTimeoutError]
  timeout: ["Expecting data, but didn't receive any in {timeout}"]
starts_with: [CLUSTER SLOTS]
options:
  password: "defaults: { username, password }; credentials in rootNodes apply only to those nodes"
  tls: "defaults: { socket: { tls: true } }"
  cluster: createCluster instead of createClient
  plain: createClient instead of createCluster
  timeout: socket.connectTimeout
  redirects: maxCommandRedirections
  replica_reads: useReplicas
  address_map: nodeAddressMap
  keepalive: pingInterval
