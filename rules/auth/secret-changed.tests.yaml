tests:
  - name: one of three pods has restarted since the change
    given:
      member: [{ node: "a:1" }, { node: "b:1" }, { node: "c:1" }]
      pod_secret:
        - { node: "a:1", secret_name: auth, secret_key: password, accepted: 0, changed_seconds: 60 }
        - { node: "b:1", secret_name: auth, secret_key: password, accepted: 1 }
        - { node: "c:1", secret_name: auth, secret_key: password, accepted: 0, changed_seconds: 60 }
    expect: [{ secret: auth, old: "a:1", new: "b:1", outdated: 2, current: 1, case: null }]
  - name: none has restarted
    given:
      member: [{ node: "a:1" }]
      pod_secret: [{ node: "a:1", secret_name: auth, secret_key: password, accepted: 0, changed_seconds: 60 }]
    expect: [{ case: pending }]
  - name: a password that was set by hand, and a Sentinel with its own
    given:
      member: [{ node: "a:1" }, { node: "b:1" }]
      pod_secret:
        - { node: "a:1", secret_name: auth, secret_key: password, accepted: 0 }
        - { node: "b:1", secret_name: auth, secret_key: password, accepted: 1, changed_seconds: 60 }
        - { node: "s:1", secret_name: auth, secret_key: password, accepted: 0, changed_seconds: 60 }
    expect: []
