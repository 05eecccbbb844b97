tests:
  - name: two
    given: { sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 2 }] }
    expect: [{ name: main, master: "h:1", sentinels: 2, node: "s:1" }]
  - name: three
    given: { sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3 }] }
    expect: []
  - name: stated in pasted text or a log (lone-sentinel)
    given:
      reported_fault:
        - { node: "h:1", kind: lone-sentinel, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: two in a compose file, two whose siblings may be elsewhere, and three
    given:
      sentinel_monitor:
        - { name: a, sentinels: 2, all_known: 1 }
        - { name: b, sentinels: 2, all_known: 0 }
        - { name: c, sentinels: 3, all_known: 1 }
    expect: [{ case: in_files, name: a }]
  - name: a script writes the config file of the only Sentinel, and those of three others
    given:
      sentinel_monitor:
        - { deployment: a, name: unnamed-master, sentinels: 1 }
        - { deployment: b, name: unnamed-master, sentinels: 3 }
    expect: [{ case: unknown_master, deployment: a }]
