title: The client is closed or offline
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
