title: A host name does not resolve
kind: system
texts:
  - name or service not known
  - failure in name resolution
  - "ENOTFOUND {host}"
  - EAI_AGAIN
  - no such host
  - UnknownHostException
  - nodename nor servname
  - getaddrinfo ... failed
  - no address associated with hostname
tells: ["connecting to {address}", "getaddrinfo for {host} failed", "lookup {host}", "UnknownHostException: {host}"]
symptom_of: [address]
candidates: [no-address, announced-name, ipv6-address, seed-name, stale-map]
examples:
  - getaddrinfo ENOTFOUND redis-0.redis
