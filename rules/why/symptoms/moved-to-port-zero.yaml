title: The client is redirected to port 0
kind: server
texts:
  - "MOVED {slot} {host}:0"
  - "Redirected to slot [{slot}] located at {host}:0"
candidates: [port-zero, no-address]
settings: [tls-cluster]
examples:
  - "MOVED 4021 10.0.0.12:0"
