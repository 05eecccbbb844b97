tests:
  - name: rewriting is switched off
    given:
      persistence: [{ node: "h:1", aof_enabled: 1, aof_bytes: 100000000, aof_rewrite_status: ok }]
      memory: [{ node: "h:1", dataset_bytes: 9000000 }]
      config: [{ node: "h:1", name: auto-aof-rewrite-percentage, value: "0", origin: live }]
    expect: [{ node: "h:1", percentage: "0" }]
  - name: the default setting, and a small file
    given:
      persistence:
        - { node: "h:1", aof_enabled: 1, aof_bytes: 100000000, aof_rewrite_status: ok }
        - { node: "h:2", aof_enabled: 1, aof_bytes: 9000000, aof_rewrite_status: ok }
      memory: [{ node: "h:1", dataset_bytes: 9000000 }, { node: "h:2", dataset_bytes: 9000 }]
      config:
        - { node: "h:1", name: auto-aof-rewrite-percentage, value: "100", origin: live }
        - { node: "h:2", name: auto-aof-rewrite-percentage, value: "0", origin: live }
    expect: []
  - name: rewrites are off, but the data is as large, one is running or has failed, or only the file says so
    given:
      persistence:
        - { node: "h:1", aof_enabled: 1, aof_bytes: 100000000, aof_rewrite_status: ok }
        - { node: "h:2", aof_enabled: 1, aof_bytes: 100000000, aof_rewrite_status: ok, aof_rewriting: 1 }
        - { node: "h:3", aof_enabled: 1, aof_bytes: 100000000, aof_rewrite_status: err }
        - { node: "h:4", aof_enabled: 1, aof_bytes: 100000000, aof_rewrite_status: ok }
      memory:
        - { node: "h:1", dataset_bytes: 90000000 }
        - { node: "h:2", dataset_bytes: 9000 }
        - { node: "h:3", dataset_bytes: 9000 }
        - { node: "h:4", dataset_bytes: 9000 }
      config:
        - { node: "h:1", name: auto-aof-rewrite-percentage, value: "0", origin: live }
        - { node: "h:2", name: auto-aof-rewrite-percentage, value: "0", origin: live }
        - { node: "h:3", name: auto-aof-rewrite-percentage, value: "0", origin: live }
        - { node: "h:4", name: auto-aof-rewrite-percentage, value: "0", origin: /r.conf }
        - { node: "h:4", name: timeout, value: "0", origin: live }
    expect: []
