tests:
  - name: the shipped value in a cluster over hosts
    given:
      config: [{ node: "10.0.0.1:7000", name: bind, value: "127.0.0.1 -::1", origin: live }]
      placement: [{ node: "10.0.0.2:7000", loopback: 0 }]
    expect: [{ node: "10.0.0.1:7000", source: CONFIG GET, other: "10.0.0.2:7000" }]
  - name: the other address is one that a replica announces by mistake
    given:
      config: [{ node: "127.0.0.1:7000", name: bind, value: "127.0.0.1", origin: live }]
      placement: [{ node: "172.17.0.2:7000", loopback: 0 }]
      node: [{ node: "172.17.0.2:7000", state: timed_out }]
    expect: []
  - name: a Sentinel whose file says bind 127.0.0.1
    given:
      node:
        - { node: "10.0.0.4:26379", host: 10.0.0.4, port: 26379, state: refused }
        - { node: "10.0.0.4:6379", host: 10.0.0.4, port: 6379, state: answered }
      host_process: [{ node: "10.0.0.4:6379", machine: db4 }]
      listener: [{ machine: db4, address: 127.0.0.1, port: 26379 }]
    expect: [{ node: "10.0.0.4:26379", value: 127.0.0.1, source: sockets, machine: db4, host_ip: 10.0.0.4 }]
  - name: a Sentinel that does not run
    given:
      node:
        - { node: "10.0.0.4:26379", host: 10.0.0.4, port: 26379, state: refused }
        - { node: "10.0.0.4:6379", host: 10.0.0.4, port: 6379, state: answered }
      host_process: [{ node: "10.0.0.4:6379", machine: db4 }]
      listener: [{ machine: db4, address: 127.0.0.1, port: 25 }, { machine: db5, address: 127.0.0.1, port: 26379 }]
    expect: []
  - name: a lab
    given:
      config: [{ node: "127.0.0.1:7000", name: bind, value: "127.0.0.1", origin: live }]
      placement: [{ node: "127.0.0.1:7000", loopback: 1 }]
    expect: []
  - name: a real address too
    given:
      config: [{ node: "10.0.0.1:7000", name: bind, value: "10.0.0.1 127.0.0.1", origin: live }]
      placement: [{ node: "10.0.0.2:7000", loopback: 0 }]
    expect: []
  - name: its own process listens on loopback only
    given:
      node: [{ node: "a:1", host: a, port: 1, state: refused }, { node: "b:1", host: b, port: 1, state: answered }]
      host_process: [{ node: "a:1", machine: a }]
      listener: [{ machine: a, address: 127.0.0.1, port: 1, node: "a:1" }]
    expect: [{ node: "a:1", other: "b:1" }]
  - name: a server of another deployment
    given:
      placement: [{ node: "a:1", loopback: 0 }]
      config: [{ node: "127.0.0.1:2", name: bind, value: 127.0.0.1 }, { node: "b:1", name: bind, value: 127.0.0.1 }]
      config_file:
        - { node: "a:1", deployment: one }
        - { node: "b:1", deployment: one }
        - { node: "127.0.0.1:2", deployment: two }
    expect: [{ node: "b:1" }]
  - name: of a plain file, a container and a cluster node, only the first leaves its host unknown
    given:
      placement: [{ node: "h:9", loopback: 0 }]
      node: [{ node: "h:9", origin: predicted }]
      config_file:
        - { node: "h:1", in_container: 0 }
        - { node: "h:2", in_container: 1 }
        - { node: "h:3", in_container: 0, cluster_enabled: 1 }
      config:
        - { node: "h:1", name: bind, value: 127.0.0.1 }
        - { node: "h:2", name: bind, value: 127.0.0.1 }
        - { node: "h:3", name: bind, value: 127.0.0.1 }
    expect:
      - { node: "h:1", assumption: separate_hosts }
      - { node: "h:2", assumption: null }
      - { node: "h:3", assumption: null }
  - name: the other server was asked, so its host is known
    given:
      placement: [{ node: "h:9", loopback: 0 }]
      node: [{ node: "h:9", origin: observed }, { node: "h:1", origin: predicted }]
      config_file: [{ node: "h:1", in_container: 0 }]
      config: [{ node: "h:1", name: bind, value: 127.0.0.1 }]
    expect: [{ node: "h:1", assumption: null }]
  - name: a single container
    given:
      placement: [{ node: "cache:6379", loopback: 0 }]
      config: [{ node: "cache:6379", name: bind, value: 127.0.0.1 }]
    expect: [{ case: alone, node: "cache:6379" }]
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
  - name: Redis 6.2 connects to a peer on the same host from the first address of bind
    given:
      node:
        - { node: "10.0.0.1:1", host: 10.0.0.1, version_num: 60206 }
        - { node: "10.0.0.1:2", host: 10.0.0.1, version_num: 60206 }
        - { node: "10.0.0.1:3", host: 10.0.0.1, version_num: 70011 }
      config:
        - { node: "10.0.0.1:1", origin: live, name: bind, value: "127.0.0.1 10.0.0.1 10.0.0.11" }
        - { node: "10.0.0.1:2", origin: live, name: bind, value: "10.0.0.1 127.0.0.1" }
        - { node: "10.0.0.1:3", origin: live, name: bind, value: "127.0.0.1 10.0.0.1" }
      address_claim:
        - { id: a, node: "10.0.0.1:1", address: "10.0.0.1:1" }
        - { id: a, node: "10.0.0.1:1", address: "127.0.0.1:1" }
    expect:
      - { case: loopback_first, node: "10.0.0.1:1", effect: mislead, wanted_bind: "10.0.0.1 127.0.0.1 10.0.0.11" }
  - name: with one node on each host, the order of bind is harmless in Redis 6.2 but not in Redis 5
    given:
      node:
        - { node: "10.0.0.1:1", host: 10.0.0.1, version_num: 60206 }
        - { node: "10.0.0.2:1", host: 10.0.0.2, version_num: 50014 }
      config:
        - { node: "10.0.0.1:1", origin: live, name: bind, value: "127.0.0.1 10.0.0.1" }
        - { node: "10.0.0.2:1", origin: live, name: bind, value: "127.0.0.1 10.0.0.2" }
    expect: [{ case: loopback_first, node: "10.0.0.2:1", effect: fail }]
  - name: two members share a host, and only one of them announces its address
    given:
      node:
        - { node: "10.0.0.1:1", host: 10.0.0.1, version_num: 60206, known_nodes: 6 }
        - { node: "10.0.0.1:2", host: 10.0.0.1, version_num: 60206, known_nodes: 6 }
      config:
        - { node: "10.0.0.1:1", origin: live, name: bind, value: "127.0.0.1 10.0.0.1" }
        - { node: "10.0.0.1:2", origin: live, name: bind, value: "127.0.0.1 10.0.0.1" }
        - { node: "10.0.0.1:2", origin: live, name: cluster-announce-ip, value: 10.0.0.1 }
    expect: [{ case: loopback_first, node: "10.0.0.1:1", effect: mislead }]
  - name: a read replica on an application host listens on loopback on purpose
    given:
      placement: [{ node: "10.0.0.1:1", loopback: 0 }]
      node: [{ node: "127.0.0.1:1", cluster_enabled: 0, origin: observed }, { node: "10.0.0.1:1", role: master }]
      member: [{ node: "127.0.0.1:1", role: replica }]
      replica_link: [{ node: "127.0.0.1:1", status: up }]
      config: [{ node: "127.0.0.1:1", name: bind, value: 127.0.0.1 }]
    expect: [{ case: local_replica }]
  - name: Sentinels must be able to reach a replica
    given:
      placement: [{ node: "10.0.0.1:1", loopback: 0 }]
      node: [{ node: "127.0.0.1:1", cluster_enabled: 0, origin: observed }, { node: "10.0.0.1:2", role: sentinel }]
      member: [{ node: "127.0.0.1:1", role: replica }]
      replica_link: [{ node: "127.0.0.1:1", status: up }]
      config: [{ node: "127.0.0.1:1", name: bind, value: 127.0.0.1 }]
    expect: [{ case: unreachable }]
  - name: a Sentinel 6.2 connects from the first address of bind, and a newer one does not
    given:
      node:
        - { node: "s:1", host: s, role: sentinel, version_num: 60206 }
        - { node: "t:1", host: t, role: sentinel, version_num: 70211 }
      config:
        - { node: "s:1", name: bind, value: 127.0.0.1 10.0.0.2, origin: /s.conf, file: /s.conf, line: 2 }
        - { node: "t:1", name: bind, value: 127.0.0.1 10.0.0.3, origin: /s.conf, file: /s.conf, line: 2 }
      sentinel_master:
        - { node: "s:1", master: "m:1", host: m, down: 1 }
        - { node: "t:1", master: "m:1", host: m, down: 1 }
    expect: [{ case: sentinel, node: "s:1" }]
