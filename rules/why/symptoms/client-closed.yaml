title:
  en: The client is closed or offline
  zh: 客户端已关闭或离线
kind: library
symptom_of: [sessions, process, network]
candidates:
  - seed-down
  - master-down
  - announced-address
  - max-clients
  - client-closed
  - library-bug
  - plain-to-tls
  - idle-timeout
  - recent-restart
  - application-network
examples:
  - The client is closed
