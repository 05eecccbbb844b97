title: Redis for Perl
tested: "2.000"
signs: [Redis.pm, Redis server authentication error]
messages:
  cannot-connect: ["Could not connect to Redis server at {address}"]
  connection-lost: ["Error while reading from Redis server: Connection reset"]
options:
  password: password => …
  tls: ssl => 1
  cluster: this module does not support clusters; use a cluster client such as Redis::ClusterRider
  timeout: cnx_timeout, read_timeout
