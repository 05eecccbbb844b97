tests:
  - name: one deployment, and a script for each host
    given:
      configured_address:
        - { node: a, file: /a, purpose: announced, address: "h:1", source: x }
        - { node: b, file: /b, purpose: announced, address: "h:1", source: x }
        - { node: c, file: /c, purpose: announced, address: "h:2", source: c }
        - { node: d, file: /d, purpose: announced, address: "h:2", source: d }
      config_file:
        - { file: /a, node: a, cluster_enabled: 0, deployment: one }
        - { file: /b, node: b, cluster_enabled: 0, deployment: one }
        - { file: /c, node: c, cluster_enabled: 1, deployment: one, start_file: /p/east.sh }
        - { file: /d, node: d, cluster_enabled: 1, deployment: two, start_file: /p/west.sh }
    expect: [{ node: b, other: a }, { node: d, other: c }]
  - name: another project, another script for one file, a Sentinel, a replica, and loopback
    given:
      configured_address:
        - { node: a, file: /a, purpose: announced, address: "h:1", source: a }
        - { node: b, file: /b, purpose: announced, address: "h:1", source: b }
        - { node: c, file: /c, purpose: announced, address: "h:1", source: a }
        - { node: d, file: /d, purpose: announced, address: "h:1" }
        - { node: e, file: /a, purpose: replicaof, address: "h:1" }
        - { node: f, file: /a, purpose: announced, address: "127.0.0.1:1" }
        - { node: g, file: /a, purpose: announced, address: "127.0.0.1:1" }
      config_file:
        - { file: /a, cluster_enabled: 1, deployment: one, start_file: /p/up.sh }
        - { file: /b, cluster_enabled: 1, deployment: two, start_file: /q/up.sh }
        - { file: /c, cluster_enabled: 1, deployment: three, start_file: /p/compose.yaml }
        - { file: /d, deployment: one }
    expect: []
  - name: a master lists two replicas under one address, and another master has an old connection
    given:
      node: [{ node: "h:1", cluster_enabled: 0 }, { node: "i:1", cluster_enabled: 0 }]
      attached_replica:
        - { node: "h:1", host: r, port: 1, state: online, lag_seconds: 0 }
        - { node: "h:1", host: r, port: 1, state: online, lag_seconds: 1 }
        - { node: "i:1", host: s, port: 1, state: online, lag_seconds: 0 }
        - { node: "i:1", host: s, port: 1, state: online, lag_seconds: 40 }
    expect: [{ case: listed, node: "h:1", count: 2 }]
