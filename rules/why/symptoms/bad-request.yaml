title: The server can't parse a request
kind: server
texts:
  - "Protocol error: invalid bulk length"
  - "Protocol error: invalid multibulk length"
  - "Protocol error: too big"
  - "Protocol error: unauthenticated"
  - "Protocol error: expected '$'"
  - string exceeds maximum allowed size
candidates: [request-too-large, shared-connection, no-password, tls-to-plain]
settings: [proto-max-bulk-len, client-query-buffer-limit]
examples:
  - "ERR Protocol error: invalid bulk length"
