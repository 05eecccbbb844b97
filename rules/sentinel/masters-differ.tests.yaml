tests:
  - name: config files beside pasted replies, one with an unknown address
    given:
      run: [{ kind: pasted, started: "2026-01-01T00:00:00Z", targets: "", tool_version: "", timeout_ms: 0 }]
      sentinel_monitor: &monitors
        - { node: "s:1", name: main, master: "a:1" }
        - { node: "s:2", name: main, master: "b:1" }
        - { node: "s:1", name: jobs, master: "c:1" }
        - { node: "s:2", name: jobs, master: jobs }
    expect: [{ case: reported, name: main, severity: warning }]
  - name: config files beside running Sentinels
    given: { run: [{ kind: live }], sentinel_monitor: *monitors }
    expect: []
  - name: pasted replies give only the addresses
    given:
      reported_fault:
        - { node: "s:1", kind: masters-differ, peer: main, text: "a:1" }
        - { node: "s:2", kind: masters-differ, peer: main, text: "b:1" }
        - { node: "s:2", kind: tilt, peer: main, text: "c:1" }
    expect: [{ case: reported, name: main, one: "a:1", other: "b:1" }]
  - name: two names for two masters
    given:
      sentinel_master: [{ node: "h:26379", name: main, master: "h:1" }, { node: "h:26379", name: cache, master: "h:9" }]
    expect: []
  - name: another group of the same Sentinels is not mentioned
    given:
      sentinel_master:
        - { node: "a:26379", name: cache, master: "h:7" }
        - { node: "h:26379", name: main, master: "h:1" }
        - { node: "h:26380", name: main, master: "h:9" }
    expect: [{ name: main, views: "h:26379 → h:1, h:26380 → h:9", node: "h:26379", quorum: 2 }]
  - name: the leader of a failover lists the old master during a long full sync
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "10.0.0.1:1", failover_state: reconf_slaves }
        - { node: "s:2", name: main, master: "10.0.0.2:1" }
    expect: []
