tests:
  - name: a scan with TLS, where a master and a replica have no TLS port
    given:
      advertised_endpoint:
        - { id: a, observer: "h:11", endpoint: h, role: master, port: 11, plain_port: 1, tls_port: 11 }
        - { id: b, observer: "h:11", endpoint: h, role: master, port: 0 }
        - { id: b, observer: "h:11", endpoint: h, role: master, port: 2, plain_port: 2 }
        - { id: c, observer: "h:11", endpoint: h, role: replica, port: 0 }
        - { id: c, observer: "h:11", endpoint: h, role: replica, port: 3, plain_port: 3 }
        - { id: without-address, observer: "h:11", endpoint: "", role: master, port: 0 }
      node_view: [{ subject_id: b, health: ok }, { subject_id: without-address, health: noaddr }]
    expect: [{ node: "h:2", setting: tls-port, clients: tls }, { node: "h:3", case: no_tls_port }]
  - name: a scan without TLS, where one master has only a TLS port, and one has none
    given:
      advertised_endpoint:
        - { id: a, observer: "h:1", endpoint: h, role: master, port: 1, plain_port: 1 }
        - { id: b, observer: "h:1", endpoint: h, role: master, port: 0 }
        - { id: b, observer: "h:1", endpoint: h, role: master, port: 12, tls_port: 12 }
        - { id: c, observer: "h:1", endpoint: h, role: master, port: 3 }
    expect: [{ node: "h:12", setting: port, clients: plain }, { node: "h:1", case: no_tls_port }]
  - name: no node uses TLS
    given:
      advertised_endpoint: [{ id: a, observer: "h:1", endpoint: h, role: master, port: 1, plain_port: 1 }]
    expect: []
  - name: a master that is flagged noaddr still reports its own port
    given:
      advertised_endpoint:
        - { id: b, observer: "h:1", endpoint: "", role: master, port: 0 }
        - { id: b, observer: "h:2", endpoint: h, role: master, port: 2, plain_port: 2 }
      node_view: [{ subject_id: b, health: noaddr }, { subject_id: b, health: ok }]
    expect: []
  - name: a cluster that uses only TLS is scanned through the plain-text port of one node
    given:
      advertised_endpoint:
        - { source: CLUSTER SLOTS, id: a, role: master, endpoint: a, port: 1 }
        - { source: CLUSTER SLOTS, id: b, role: master, endpoint: b, port: 0 }
        - { source: CLUSTER SLOTS, id: c, role: master, endpoint: c, port: 0 }
        - { source: CLUSTER SHARDS, id: b, role: master, node: "b:2", tls_port: 2, port: 2 }
        - { source: CLUSTER SHARDS, id: c, role: master, node: "c:2", tls_port: 2, port: 2 }
    expect: [{ node: "b:2", severity: warning }, { node: "c:2", severity: warning }]
