tests:
  - name: killed while it loads, and a probe without the password
    given:
      pod:
        - { node: "a:6379", pod: a, namespace: n, container: c, restarts: 3, probe: liveness, probe_kills: 3,
            probe_age_seconds: 20, probe_text: "LOADING Redis is loading the dataset in memory" }
        - { node: "b:6379", pod: b, namespace: n, container: c, restarts: 0, probe: readiness, probe_kills: 0, ready: 0,
            probe_age_seconds: 5, probe_text: "NOAUTH Authentication required." }
      node: [{ node: "b:6379", state: answered }]
    expect: [{ pod: a, why: loading, case: null }, { pod: b, why: password, case: not_ready }]
  - name: long ago, without a kill, ready since, or not answering
    given:
      pod:
        - { node: "a:6379", pod: a, namespace: n, container: c, restarts: 3, probe: liveness, probe_kills: 3,
            probe_age_seconds: 900 }
        - { node: "b:6379", pod: b, namespace: n, container: c, restarts: 0, probe: liveness, probe_kills: 0,
            probe_age_seconds: 5 }
        - { node: "c:6379", pod: c, namespace: n, container: c, restarts: 0, probe: readiness, ready: 1,
            probe_age_seconds: 5 }
        - { node: "d:6379", pod: d, namespace: n, container: c, restarts: 0, probe: readiness, ready: 0,
            probe_age_seconds: 5 }
      node: [{ node: "c:6379", state: answered }, { node: "d:6379", state: refused }]
    expect: []
