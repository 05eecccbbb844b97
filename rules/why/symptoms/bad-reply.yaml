title: The client can't parse a reply
kind: library
texts: [as reply type byte]
candidates: [proxy-protocol, wrong-port, plain-to-tls, shared-connection, library-too-old, library-bug]
examples:
  - "Protocol error, got \"H\" as reply type byte"
