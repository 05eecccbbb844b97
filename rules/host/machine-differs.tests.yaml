tests:
  - name: a stale DNAT rule on the host that nobody reaches
    given:
      host_setting: &settings
        - { node: "a:1", kind: netmask, text: /24 }
        - { node: "b:1", kind: netmask, text: /24 }
        - { node: "c:1", kind: netmask, text: /24 }
        - { node: "c:1", kind: nat, text: "-A DOCKER --dport 1 -j DNAT" }
      node: [{ node: "c:1", state: timed_out }]
      host_process: [{ node: "c:1" }]
      broken_connection: &attempts [{ origin: "a:1", target: "c:1", layer: packets }]
    expect: [{ node: "c:1", kind: nat }]
  - name: the same rule, and everything works
    given:
      host_setting: *settings
      node: [{ node: "c:1", state: answered, reply_ms: 1 }]
      host_process: [{ node: "c:1" }]
    expect: []
  - name: the same rule, and the server is not running
    given: { host_setting: *settings, node: [{ node: "c:1", state: refused }], broken_connection: *attempts }
    expect: []
  - name: NAT does not make a server hang
    given:
      host_setting: *settings
      node: [{ node: "c:1", state: unresponsive }]
      host_process: [{ node: "c:1" }]
      broken_connection: *attempts
    expect: []
  - name: one host lost its address; a node with a host name and one behind NAT need none
    given:
      host_setting: &three
        - { node: "a:1", kind: netmask, text: /24 }
        - { node: "b:1", kind: netmask, text: /24 }
        - { node: "c:1", kind: netmask, text: /24 }
      node:
        - { node: "a:1", host: 10.0.0.1, state: answered }
        - { node: "b:1", host: 10.0.0.2, state: timed_out }
        - { node: "c:1", host: redis-c, state: timed_out }
        - { node: "d:1", host: 192.0.2.4, state: answered }
      host: [{ machine: a, addresses: 127.0.0.1 10.0.0.1 ::1 }, { machine: b, addresses: 127.0.0.1 10.0.0.9 ::1 }]
      host_process: [{ node: "b:1", machine: b }, { node: "c:1", machine: b }, { node: "d:1", machine: b }]
      broken_connection: &lost [{ origin: "a:1", target: "b:1", layer: packets }]
    expect: [{ node: "b:1", case: no_address }]
  - name: all nodes are behind NAT
    given:
      host_setting: *three
      node: [{ node: "b:1", host: 192.0.2.2, state: timed_out }]
      host: [{ machine: b, addresses: 127.0.0.1 10.0.0.2 ::1 }]
      host_process: [{ node: "b:1", machine: b }]
      broken_connection: *lost
    expect: []
  - name: every host has NAT rules of its own, as with Docker
    given:
      host_setting:
        - { node: "a:1", kind: nat, text: DNAT to 172.17.0.2 }
        - { node: "b:1", kind: nat, text: DNAT to 172.17.0.3 }
        - { node: "c:1", kind: nat, text: DNAT to 172.17.0.4 }
        - { node: "c:1", kind: cpu-hog, text: gzip }
      node: [{ node: "b:1", state: timed_out }]
      host_process: [{ node: "b:1" }]
      broken_connection: *lost
    expect: []
  - name: a host with a NAT rule of its own fails to authenticate to one peer, and can't reach a peer that is down
    given:
      host_setting: &route
        - { node: "a:1", kind: nat, text: DNAT to 172.17.0.2 }
        - { node: "b:1", kind: netmask, text: /24 }
        - { node: "c:1", kind: netmask, text: /24 }
      node: [{ node: "b:1", state: timed_out }, { node: "c:1", state: answered }, { node: "d:1", state: answered }]
      host_process: [{ node: "b:1" }, { node: "c:1" }]
      broken_connection: [{ origin: "a:1", target: "b:1", layer: packets }, { origin: "a:1", target: "c:1",
          layer: login }]
    expect: []
  - name: its own firewall drops the packets
    given:
      host_setting: *route
      node: [{ node: "a:1", state: timed_out }]
      host_process: [{ node: "a:1" }]
      broken_connection: [{ origin: "b:1", target: "a:1", layer: packets, filter_node: "a:1" }]
    expect: []
  - name: a node with an I/O limit waits for fsync
    given:
      host_setting: &limited
        - { node: "a:1", kind: io-limit, text: "blkio.throttle.write_iops_device:7:1 4" }
        - { node: "b:1", kind: netmask, text: /24 }
        - { node: "c:1", kind: netmask, text: /24 }
      node: [{ node: "a:1", state: answered, reply_ms: 1 }]
      rate: [{ node: "a:1", name: aof_delayed_fsync, difference: 1 }]
    expect: [{ node: "a:1", kind: io-limit, how: slow, case: null }]
  - name: the same limit, with all nodes far away; it is another node that waits for fsync
    given:
      host_setting: *limited
      node: [{ node: "a:1", state: answered, reply_ms: 150 }, { node: "b:1", state: answered, reply_ms: 140 }]
      rate:
        - { node: "a:1", name: keyspace_hits, difference: 50 }
        - { node: "b:1", name: aof_delayed_fsync, difference: 1 }
    expect: []
  - name: a route and a kernel setting of an unreachable host are only differences, but a missing binary is a fault
    given:
      host_setting:
        - { node: "a:1", kind: route, text: 10.79.0.4/30 dev tun0 scope link linkdown }
        - { node: "a:1", kind: sysctl, text: "net/core/somaxconn:128" }
        - { node: "b:1", kind: start-error, text: /usr/bin/redis-server is missing or not executable }
        - { node: "c:1", kind: netmask, text: /24 }
      node: [{ node: "a:1", state: timed_out }]
      host_process: [{ node: "a:1" }]
      stopped_server: [{ node: "b:1" }]
      broken_connection: [{ origin: "c:1", target: "a:1", layer: packets }]
    expect: [{ node: "b:1", case: not_started }]
