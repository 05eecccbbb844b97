tests:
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
    expect: [{ node: b }]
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
    expect: [{ node: b }]
