title: The connection is closed or reset
kind: system
texts:
  - connection reset
  - ECONNRESET
  - broken pipe
  - EPIPE
  - connection closed by server
  - server closed the connection
  - EOF occurred in violation of protocol
  - unexpected EOF
  - 远程主机强迫关闭
  - 连接被重置
words: [EOF, disconnects, connection lost, connection closed, 连接断开]
tells: ["reading from {address}"]
symptom_of: [sessions, process, network]
candidates:
  - max-clients
  - master-down
  - client-certificate
  - plain-to-tls
  - protected-mode
  - output-limit
  - idle-timeout
  - recent-restart
  - idle-dropped
  - wrong-port
  - proxy-rejects-command
  - request-too-large
  - shared-connection
settings: [timeout, tcp-keepalive]
examples:
  - "Error while reading from 10.0.0.11:7000 : (104, 'Connection reset by peer')"
