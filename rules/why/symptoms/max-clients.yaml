title: The server has reached its connection limit
kind: server
texts: [max number of clients]
words: [maxclients, too many connections, 连接数]
measure: connections
candidates: [connections-leak, connections-held, max-clients, sentinel-full, pool-exhausted, other-servers]
settings: [maxclients, timeout]
examples:
  - ERR max number of clients + cluster connections reached
