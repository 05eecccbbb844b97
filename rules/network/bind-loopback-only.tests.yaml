tests:
  - name: one of two hosts runs a node on loopback, and other services use the other addresses
    given:
      node: [{ node: "a:1", host: a, port: 1, state: refused }, { node: "b:1", host: b, port: 1, state: refused }]
      host_process: [{ node: "a:1", machine: db1 }]
      listener: [{ machine: db1, address: 127.0.0.1, port: 1 }, { machine: db1, address: a, port: 22 }]
    expect: [{ node: "a:1" }]
  - name: nodes that a firewall rejects, that listen on another address, or that are down beside another node
    given:
      node:
        - { node: "a:1", host: a, port: 1, state: refused }
        - { node: "a:2", host: a, port: 2, state: refused }
        - { node: "a:3", host: a, port: 3, state: refused }
        - { node: "a:4", host: a, port: 4, state: answered }
      host_process: [{ node: "a:4", machine: db1 }]
      listener:
        - { machine: db1, address: 127.0.0.1, port: 1 }
        - { machine: db1, address: a, port: 1 }
        - { machine: db1, address: x, port: 2 }
        - { machine: db1, address: 127.0.0.1, port: 3, node: "127.0.0.1:3" }
        - { machine: db1, address: 127.0.0.1, port: 4 }
    expect: []
  - name: a loopback address in another setting
    given:
      config: [{ node: "a:1", name: cluster-announce-ip, value: 127.0.0.1, origin: live }]
      placement: [{ node: "b:1", loopback: 0 }]
    expect: []
  - name: containers of a cluster that is not formed yet
    given:
      config_file:
        - { node: "a:1", host: a, deployment: one, in_container: 1, cluster_enabled: 1, complete: 1 }
        - { node: "b:1", host: b, deployment: one, in_container: 1, cluster_enabled: 1, complete: 1 }
        - { node: "c:1", host: c, deployment: one, in_container: 1, cluster_enabled: 1, complete: 0 }
        - { node: "d:1", host: d, deployment: one, in_container: 1, cluster_enabled: 0, complete: 1 }
        - { node: "e:1", host: e, deployment: one, in_container: 0, cluster_enabled: 1, complete: 1 }
        - { node: "f:1", host: f, deployment: two, in_container: 1, cluster_enabled: 1, complete: 1 }
        - { node: "g:1", host: g, deployment: one, in_container: 1, cluster_enabled: 1, complete: 1 }
        - { node: "g:2", host: g, deployment: one, in_container: 1, cluster_enabled: 1, complete: 1 }
      config:
        - { node: "a:1", name: bind, value: 127.0.0.1, file: /c, line: 2 }
        - { node: "b:1", name: bind, value: 0.0.0.0 }
        - { node: "b:1", name: cluster-announce-ip, value: 127.0.0.1 }
        - { node: "c:1", name: bind, value: 127.0.0.1 }
        - { node: "d:1", name: bind, value: 127.0.0.1 }
        - { node: "e:1", name: bind, value: 127.0.0.1 }
        - { node: "f:1", name: bind, value: 127.0.0.1 }
        - { node: "g:1", name: bind, value: 127.0.0.1 }
        - { node: "g:2", name: bind, value: 127.0.0.1 }
    expect: [{ case: container, node: "a:1", other: "b:1", source: "/c:2" }]
