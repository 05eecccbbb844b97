title: Predis
tested: "1.1.10"
signs: [Predis]
messages:
  cannot-connect: [No connections available in the pool, No connections left in the pool]
  certificate-rejected: [Error while switching to encrypted communication]
  connection-lost: [Error while reading line from the server, Error while writing bytes to the server]
starts_with: [CLUSTER SLOTS]
options:
  password: the option 'parameters' => ['password' => …], which applies to all nodes
  tls: "the option 'parameters' => ['scheme' => 'tls', 'ssl' => […]]"
  cluster: the option 'cluster' => 'redis'
  plain: a single server, without the option 'cluster'
  timeout: timeout, read_write_timeout
