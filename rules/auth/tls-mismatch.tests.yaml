tests:
  - name: one node's bus uses plain text
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 3 }
        - { node: "h:2", state: answered, known_nodes: 3 }
        - { node: "h:3", state: answered, known_nodes: 3 }
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:3", name: tls-cluster, value: "no", origin: live }
        - { node: "h:3", name: tls-replication, value: "no", origin: live }
    expect: [{ node: "h:3", name: tls-cluster, value: "no", usual: "yes" }]
  - name: all alike, other settings, files, a node that is down, one that is not a member
    given:
      node:
        - { node: "h:1", state: answered, known_nodes: 2 }
        - { node: "h:2", state: answered, known_nodes: 2 }
        - { node: "h:3", state: refused, known_nodes: 2 }
        - { node: "h:4", state: answered, known_nodes: 1 }
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "no", origin: /c/redis.conf }
        - { node: "h:1", name: tls-auth-clients, value: "yes", origin: live }
        - { node: "h:2", name: tls-auth-clients, value: "no", origin: live }
        - { node: "h:3", name: tls-cluster, value: "no", origin: live }
        - { node: "h:4", name: tls-cluster, value: "no", origin: live }
    expect: []
  - name: one node with TLS
    given:
      traffic_unparsed:
        - { client: 10.0.0.2, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: tls, bus: 1, count: 3,
            first_frame: 5 }
      bus_node: [{ node: "10.0.0.2:7001", host: 10.0.0.2 }]
    expect: [{ client: 10.0.0.2, server: "10.0.0.1:7001", count: 3, case: capture }]
  - name: a scanner with TLS, a node's text, a client port
    given:
      traffic_unparsed:
        - { client: 10.0.0.9, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: tls, bus: 1, count: 3 }
        - { client: 10.0.0.2, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: text, bus: 1, count: 3 }
        - { client: 10.0.0.2, server: "10.0.0.1:7001", kind: tls, bus: 0, count: 3 }
      bus_node: [{ node: "10.0.0.2:7001", host: 10.0.0.2 }]
    expect: []
  - name: somebody on the host of a node tries TLS twice; a node would go on
    given:
      traffic_unparsed:
        - { client: 10.0.0.2, server: "10.0.0.1:17001", node: "10.0.0.1:7001", kind: tls, bus: 1, count: 2 }
      bus_node: [{ node: "10.0.0.2:7001", host: 10.0.0.2 }]
    expect: []
  - name: the node with TLS is known from gossip only, and a scanner is not
    given:
      traffic_unparsed:
        - { client: 10.0.0.2, server: "10.0.0.1:17001", kind: tls, bus: 1, count: 3 }
        - { client: 10.0.0.9, server: "10.0.0.1:17001", kind: tls, bus: 1, count: 3 }
      bus_gossip: [{ subject: "10.0.0.2:7001" }]
    expect: [{ client: 10.0.0.2 }]
  - name: replicas switch to TLS one by one, and all nodes have both ports
    given:
      node:
        - { node: a, state: answered, known_nodes: 3, plain_port: 1, tls_port: 2,
            cluster_enabled: 1, version_num: 70200 }
        - { node: b, state: answered, known_nodes: 3, plain_port: 1, tls_port: 2,
            cluster_enabled: 1, version_num: 70200 }
        - { node: c, state: refused }
      config:
        - { node: a, name: tls-replication, value: "yes", origin: live }
        - { node: b, name: tls-replication, value: "no", origin: live }
    expect: []
  - name: both ports do not help the cluster bus
    given:
      node:
        - { node: a, state: answered, known_nodes: 3, plain_port: 1, tls_port: 2,
            cluster_enabled: 1, version_num: 70200 }
        - { node: b, state: answered, known_nodes: 3, plain_port: 1, tls_port: 2,
            cluster_enabled: 1, version_num: 70200 }
        - { node: c, state: refused }
      config:
        - { node: a, name: tls-cluster, value: "yes", origin: live }
        - { node: b, name: tls-cluster, value: "no", origin: live }
    expect: [{ node: b }]
  - name: one node has no TLS port yet
    given:
      node:
        - { node: a, state: answered, known_nodes: 3, plain_port: 1, tls_port: 2,
            cluster_enabled: 1, version_num: 70200 }
        - { node: b, state: answered, known_nodes: 3, plain_port: 1,
            cluster_enabled: 1, version_num: 70200 }
        - { node: c, state: refused }
      config:
        - { node: a, name: tls-replication, value: "yes", origin: live }
        - { node: b, name: tls-replication, value: "no", origin: live }
      replica_link: [{ node: a, master: b, status: up }]
    expect: [{ node: a, usual: "no", case: replication, severity: null }]
  - name: one node runs 7.0
    given:
      node:
        - { node: a, state: answered, known_nodes: 3, plain_port: 1, tls_port: 2,
            cluster_enabled: 1, version_num: 70200 }
        - { node: b, state: answered, known_nodes: 3, plain_port: 1, tls_port: 2,
            cluster_enabled: 1, version_num: 70015 }
        - { node: c, state: refused }
      config:
        - { node: a, name: tls-replication, value: "yes", origin: live }
        - { node: b, name: tls-replication, value: "no", origin: live }
        - { node: a, name: tls-cluster, value: "yes", origin: live }
        - { node: b, name: tls-cluster, value: "yes", origin: live }
      replica_link: [{ node: b, master: a, status: down }]
    expect: [{ node: b, usual: "yes", case: replication, severity: critical }]
  - name: outside a cluster, a replica uses the plain-text port of a master that has both ports
    given:
      node:
        - { node: a, state: answered, known_nodes: 2, plain_port: 1, tls_port: 2, cluster_enabled: 0 }
        - { node: b, state: answered, known_nodes: 2, plain_port: 1, tls_port: 2, cluster_enabled: 0 }
      config:
        - { node: a, name: tls-replication, value: "yes", origin: live }
        - { node: b, name: tls-replication, value: "no", origin: live }
      replica_link: [{ node: b, master: a, status: up }]
    expect: []
