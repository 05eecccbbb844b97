tests:
  - name: each has its own
    given: { sentinel: [{ node: "h:26379", id: cc }, { node: "h:26380", id: dd }] }
    expect: []
  - name: two that did not tell theirs
    given: { sentinel: [{ node: "h:26379" }, { node: "h:26380" }] }
    expect: []
  - name: a configuration file was copied, and only its group is named
    given:
      sentinel: [{ node: "h:26379", id: cc }, { node: "h:26380", id: cc }]
      sentinel_master: [{ node: "h:26379", name: main, master: "h:1" }, { node: "g:1", name: cache, master: "a:1" }]
    expect: [{ node: "h:26379", sentinels: 2, places: "h:26379, h:26380", master: "h:1", name: main }]
  - name: in a capture, three from one image
    given:
      traffic_sentinel:
        - { sentinel: "e:26379", run_id: aa, twin: "g:26379", name: shop, master: "a:6379", first_frame: 4 }
        - { sentinel: "f:26379", run_id: aa, twin: "e:26379", name: shop, master: "a:6379", first_frame: 5 }
        - { sentinel: "g:26379", run_id: aa, twin: "f:26379", name: shop, master: "a:6379", first_frame: 6 }
    expect: [{ case: capture, id: aa, sentinels: 3, master: "a:6379", frame: 4 }]
  - name: in their logs
    given: { sequence: [{ kind: shared-id, node: "s:1", peer: aa, count: 3 }, { kind: tilt-loop, node: "s:2" }] }
    expect: [{ case: timeline, id: aa }]
  - name: a config file that was copied after its first start
    given:
      sentinel_monitor:
        - { node: "s:1", my_id: a }
        - { node: "s:2", my_id: a }
        - { node: "s:3", my_id: b }
        - { node: "s:4" }
        - { node: "s:5" }
    expect: [{ case: in_files, node: "s:1", other: "s:2" }]
  - name: one config file for two Sentinels, a file for one, and files that are not rewritten
    given:
      sentinel_monitor:
        - { node: "s:1", real_path: /a }
        - { node: "s:2", real_path: /a }
        - { node: "s:3", real_path: /b }
        - { node: "s:4" }
        - { node: "s:5" }
    expect: [{ case: shared_file, real_path: /a, sentinels: 2 }]
  - name: in a capture, one that has moved, and others
    given:
      traffic_sentinel:
        - { sentinel: "e:26379", run_id: aa, name: shop, master: "a:6379", first_frame: 4 }
        - { sentinel: "f:26379", run_id: aa, twin: "e:26379", name: shop, master: "a:6379", first_frame: 5 }
        - { sentinel: "g:26379", run_id: bb, name: shop, master: "a:6379", first_frame: 6 }
    expect: []
