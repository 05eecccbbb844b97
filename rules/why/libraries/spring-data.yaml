# These error messages come from the library's source code and have not been reproduced in a test.
# Spring Data Redis wraps Lettuce or Jedis. If a stack trace names Lettuce or Jedis, rcdoctor reports the named library.
title: Spring Data Redis
messages:
  cannot-connect: [Unable to connect to Redis, Cannot get Jedis connection]
  timeout: [Redis command timed out]
  moved: ["Redirect: slot {slot} to {address}", ClusterRedirectException]
  too-many-redirects: [Cannot follow Cluster Redirects over more than]
  cannot-start: [Could not retrieve cluster information]
starts_with: [CLUSTER NODES]
options:
  password: spring.data.redis.username, spring.data.redis.password
  tls: spring.data.redis.ssl.enabled
  cluster: spring.data.redis.cluster.nodes instead of host and port
  plain: spring.data.redis.host and port instead of cluster.nodes
  timeout: spring.data.redis.timeout
  redirects: spring.data.redis.cluster.max-redirects
  pool: spring.data.redis.lettuce.pool.max-active
  refresh: spring.data.redis.lettuce.cluster.refresh.adaptive and .period
