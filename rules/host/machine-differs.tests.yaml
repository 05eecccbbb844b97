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
    expect: [{ node: "b:1", kind: address }]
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
  - name: a host with a route of its own fails to authenticate to one peer, and can't reach a peer that is down
    given:
      host_setting: &route
        - { node: "a:1", kind: route, text: blackhole 10.9.0.0/16 }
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
  - name: a backup takes the CPU of a replica that lags
    given:
      host_setting: &busy
        - { node: "a:1", kind: cpu-hog, text: gzip }
        - { node: "a:1", kind: disk-wait, text: state D }
        - { node: "b:1", kind: netmask, text: /24 }
        - { node: "c:1", kind: netmask, text: /24 }
      node: [{ node: "a:1", state: answered, reply_ms: 1 }]
      attached_replica: [{ replica: "a:1", state: online, lag_bytes: 9000000 }]
    expect: [{ node: "a:1", kind: cpu-hog, how: slow }]
  - name: the same backup during a full sync, with all nodes far away; it is another node that lags and waits for fsync
    given:
      host_setting: *busy
      node: [{ node: "a:1", state: answered, reply_ms: 150 }, { node: "b:1", state: answered, reply_ms: 140 }]
      attached_replica:
        - { replica: "a:1", state: send_bulk, lag_bytes: 9000000 }
        - { replica: "b:1", state: online, lag_bytes: 9000000 }
      rate:
        - { node: "a:1", name: keyspace_hits, difference: 50 }
        - { node: "b:1", name: aof_delayed_fsync, difference: 1 }
    expect: []
