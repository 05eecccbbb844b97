title: A server logs that a client connected without TLS
kind: server
texts:
  - "accepting a client connection ... wrong version number"
  - "accepting cluster node connection ... wrong version number"
candidates: [server-without-tls, plain-to-tls]
examples:
  - "Error accepting a client connection: error:0A00010B:SSL routines::wrong version number"
