tests:
  - name: one node does not know the new CA
    given:
      broken_connection:
        - { origin: "h:1", target: "h:2", purpose: bus, layer: data, result: silent }
        - { origin: "h:3", target: "h:1", purpose: bus, layer: data, result: silent }
      node: [{ node: "h:1", port: 1, state: answered }, { node: "h:2", port: 2, state: answered }]
      member: [{ node: "h:1", observers: 2 }, { node: "h:2", observers: 2 }]
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:1", name: tls-cert-file, value: /old.crt, origin: /redis.conf }
        - { node: "h:0", name: tls-cert-file, value: /other.crt, origin: live }
        - { node: "h:1", name: tls-cert-file, value: /s.crt, origin: live }
      probe: [{ kind: bus-port, node: "h:1", result: open }, { kind: bus-port, node: "h:2", result: open }]
    expect: [{ node: "h:1", peers: 2, bus_port: 10001, cert_file: /s.crt }]
  - name: the bus speaks no TLS
    given:
      broken_connection: [{ origin: "h:2", target: "h:1", purpose: bus, layer: data, result: silent }]
      node: [{ node: "h:1", port: 1, state: answered }]
      member: [{ node: "h:1", observers: 1 }]
      config: [{ node: "h:1", name: tls-cluster, value: "no", origin: live }]
      probe: [{ kind: bus-port, node: "h:1", result: open }]
    expect: []
  - name: only the replication of a TLS node and the connections from here fail
    given:
      broken_connection:
        - { origin: "h:1", target: "h:2", purpose: replication }
        - { origin: "h:3", target: "h:1", purpose: replication }
        - { origin: rcdoctor, target: "h:1", purpose: bus }
      node: [{ node: "h:1", port: 1, state: answered }]
      member: [{ node: "h:1", observers: 1 }]
      config: [{ node: "h:1", name: tls-cluster, value: "yes", origin: live }]
      probe: [{ kind: bus-port, node: "h:1", result: open }]
    expect: []
  - name: nodes that are frozen, have a closed bus port, or have TLS only in their file
    given:
      broken_connection: [{ origin: "h:1", target: "h:2", purpose: bus }, { origin: "h:1", target: "h:3",
          purpose: bus }]
      node: [{ node: "h:1", state: unresponsive }, { node: "h:2", state: answered }, { node: "h:3", state: answered }]
      member: [{ node: "h:1", observers: 1 }, { node: "h:2", observers: 1 }, { node: "h:3", observers: 1 }]
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:3", name: tls-cluster, value: "yes", origin: /redis.conf }
      probe:
        - { kind: bus-port, node: "h:1", result: open }
        - { kind: bus-port, node: "h:2", result: timed_out }
        - { kind: bus-port, node: "h:3", result: open }
    expect: []
  - name: old TLS errors and those of other nodes are not quoted
    given:
      broken_connection: [{ origin: "h:2", target: "h:1", purpose: bus }]
      node: [{ node: "h:1", port: 1, state: answered }]
      member: [{ node: "h:1", observers: 1 }]
      config: [{ node: "h:1", name: tls-cluster, value: "yes", origin: live }]
      probe: [{ kind: bus-port, node: "h:1", result: open }]
      log_event:
        - { node: "h:1", kind: accept-failed, age_seconds: 9000, text: wrong version number }
        - { node: "h:2", kind: accept-failed, age_seconds: 5, text: certificate verify failed }
    expect: [{ node: "h:1", text: null }]
  - name: certificates are suspected only where the running peer also has tls-cluster
    given:
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: bus }
        - { origin: "h:4", target: "h:3", purpose: bus }
      node: [{ node: "h:1", port: 1, state: answered }, { node: "h:3", port: 3, state: answered }]
      member: [{ node: "h:1", observers: 1 }, { node: "h:3", observers: 1 }]
      config:
        - { node: "h:1", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:2", name: tls-cluster, value: "no", origin: live }
        - { node: "h:3", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:4", name: tls-cluster, value: "yes", origin: live }
        - { node: "h:4", name: tls-cluster, value: "no", origin: /redis.conf }
        - { node: "h:4", name: appendonly, value: "no", origin: live }
      probe: [{ kind: bus-port, node: "h:1", result: open }, { kind: bus-port, node: "h:3", result: open }]
    expect: [{ node: "h:3" }]
