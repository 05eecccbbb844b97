tests:
  - name: two pods wanted for three members
    given:
      pod: &pods
        - { node: "a:6379", pod: r-0, namespace: n, container: c, restarts: 0, workload: r,
            wanted_pods: 2, spare_claims: 1 }
        - { node: "b:6379", pod: r-1, namespace: n, container: c, restarts: 0, workload: r,
            wanted_pods: 2, spare_claims: 1 }
      member: &members [{ id: "1", node: "a:6379" }, { id: "2", node: "b:6379" }, { id: "3", node: "c:6379" }]
      node:
        - { node: "a:6379", state: answered, known_nodes: 3 }
        - { node: "b:6379", state: unreachable }
        - { node: "c:6379", state: unreachable }
    expect: [{ node: "c:6379", former: 3, severity: null }]
  - name: a pod has only changed its address
    given:
      pod: *pods
      member: *members
      node: [{ node: "a:6379", state: answered, known_nodes: 2 }, { node: "c:6379", state: unreachable }]
    expect: []
  - name: a member that runs elsewhere, beside one that is down
    given:
      pod: *pods
      member: *members
      node: [{ node: "b:6379", state: unreachable }, { node: "c:6379", state: answered, known_nodes: 3 }]
    expect: []
  - name: no pod has left a volume
    given:
      pod: [{ node: "a:6379", pod: r-0, namespace: n, container: c, restarts: 0, workload: r,
            wanted_pods: 1, spare_claims: 0 }]
      member: *members
      node: [{ node: "a:6379", state: answered, known_nodes: 3 }, { node: "c:6379", state: unreachable }]
    expect: []
  - name: only rcdoctor can't reach the member
    given:
      member: [{ node: "h:1", elsewhere: 1 }]
      node: [{ node: "h:1", state: timed_out }, { node: "h:2", known_nodes: 6 }]
      pod: [{ node: "h:2", workload: redis, wanted_pods: 5, spare_claims: 1 }]
    expect: []
  - name: the removed pod served slots
    given:
      pod: *pods
      member: [{ node: "c:6379", slot_count: 5461 }]
      node: [{ node: "a:6379", known_nodes: 3 }, { node: "c:6379", state: unreachable }]
    expect: [{ severity: error }]
