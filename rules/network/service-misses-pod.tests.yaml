tests:
  - name: a selector that matches nothing, and a Service that works
    given:
      pod: [{ node: "a:1", pod: a }, { node: "b:1", pod: b }]
      pod_service:
        - { node: "a:1", address: "s:16379", service_name: s, fault: no_pod }
        - { node: "a:1", address: "s:6379", service_name: s, fault: no_pod }
        - { node: "b:1", address: "t:6379", service_name: t }
      broken_connection: [{ origin: "a:1", target: "b:1", purpose: bus, layer: packets, result: refused, source: x }]
    expect: [{ node: "a:1", address: "s:6379", case: null }]
  - name: an unknown address counts only if other nodes fail to connect
    given:
      pod: [{ node: "a:1", pod: a, namespace: x }, { node: "b:1", pod: b, namespace: y }]
      pod_service:
        - { node: "a:1", address: "s:6379", fault: no_service }
        - { node: "b:1", address: "t:6379", fault: no_service }
      broken_connection:
        - { origin: "a:1", target: "b:1", purpose: bus, layer: packets, result: timed_out, source: x }
        - { origin: rcdoctor, target: "a:1", purpose: redirect, layer: packets, result: timed_out, source: x }
        - { origin: "b:1", target: "a:1", purpose: replication, layer: login, result: no_password, source: x }
    expect: [{ node: "b:1", namespace: y, case: gone }]
  - name: a pod that has just started
    given:
      pod: [{ node: "a:1", pod: a }]
      pod_service: [{ node: "a:1", address: "s:6379", service_name: s, fault: not_ready }]
    expect: []
  - name: a pod uses the host's network, and an unrelated LoadBalancer Service lists the same address
    given:
      pod_service: [{ node: "10.0.0.1:1", address: "10.0.0.1:1", service_name: web, fault: other_pods }]
      pod: [{ node: "10.0.0.1:1" }]
    expect: []
