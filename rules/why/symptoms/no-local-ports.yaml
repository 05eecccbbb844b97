title: The client can't open another socket
kind: system
texts: [cannot assign requested address, EADDRNOTAVAIL, too many open files, EMFILE]
ping: 2s
measure: connections
candidates: [connection-flood, client-ports, other-servers]
examples:
  - "Error 99 connecting to localhost:6379. Cannot assign requested address."
