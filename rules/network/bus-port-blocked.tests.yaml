tests:
  - name: a firewall drops the bus port for everybody
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered, bus_port: 19001, known_nodes: 6,
            node_timeout_ms: 2000 }
        - { node: "h:9002", host: h, port: 9002, state: answered, bus_port: 19002, known_nodes: 6,
            node_timeout_ms: 2000 }
      member:
        - { node: "h:9001", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 2 }
        - { node: "h:9002", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }
      probe:
        - { kind: bus-port, node: "h:9001", result: timed_out }
        - { kind: bus-port, node: "h:9002", result: open }
        - { kind: replication-login, origin: "h:9004", node: "h:9001", result: accepted }
        - { kind: replication-login, origin: "h:9004", node: "h:9002", result: timed_out }
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 8300 }]
    expect: [{ node: "h:9001", bus_port: 19001, host: h, probe: timed_out, waiting: 1, ping_age_seconds: 8, votes: 0 }]
  - name: the path is blocked between the nodes only, here the port is open
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered }
        - { node: "h:9002", host: h, port: 9002, state: answered, known_nodes: 6, node_timeout_ms: 2000 }
      probe: [{ kind: bus-port, node: "h:9001", result: open }]
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 1100 }]
    expect: [{ node: "h:9001", bus_port: 19001, probe: open }]
  - name: a wrong bus port is announced, the others have lost their links
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered, bus_port: 1 }]
      member: [{ node: "h:9001", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 5 }]
      probe: [{ kind: bus-port, node: "h:9001", result: refused }]
    expect: [{ node: "h:9001", bus_port: 1, probe: refused }]
  - name: the probe failed and a peer has waited for a second already
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered }
        - { node: "h:9002", host: h, port: 9002, state: answered, known_nodes: 6, node_timeout_ms: 15000 }
      member: [{ node: "h:9001", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      probe: [{ kind: bus-port, node: "h:9001", result: timed_out }, { kind: bus-port, node: "h:9002", result: open }]
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 1000 }]
    expect: [{ node: "h:9001" }]
  - name: the hosts of most others fail to reach it
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered, bus_port: 19001 }]
      member: [{ node: "h:9001", observers: 3, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      broken_connection:
        - { origin: "h:9002", target: "h:9001", purpose: bus, layer: packets, result: timed_out, probed: 1, source: x }
        - { origin: "h:9003", target: "h:9001", purpose: bus, layer: packets, result: timed_out, probed: 1, source: x }
        - { origin: rcdoctor, target: "h:9001", purpose: bus, layer: packets, result: timed_out, probed: 1, source: x }
    expect: [{ node: "h:9001", tried: 2 }]
  - name: a single node before the cluster is formed
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered, known_nodes: 1 }]
      member: [{ node: "h:9001", observers: 0, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      probe: [{ kind: bus-port, node: "h:9001", result: timed_out }]
    expect: [{ case: from_here, node: "h:9001", waiting: 0, ping_age_seconds: 0 }]
  - name: the majority marks a node fail that answers clients, its bus port could not be tried
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      member: [{ node: "h:9001", observers: 5, fail_votes: 2, pfail_votes: 1, disconnected_votes: 0 }]
    expect: [{ node: "h:9001", votes: 3, observers: 5, probe: null }]
  - name: rcdoctor runs outside the firewall, and the nodes reach each other
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered, known_nodes: 6 }]
      member: [{ node: "h:9001", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      probe: [{ kind: bus-port, node: "h:9001", result: timed_out }]
    expect: []
  - name: the node is frozen
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: unresponsive }
        - { node: "h:9002", host: h, port: 9002, state: answered, known_nodes: 6, node_timeout_ms: 2000 }
      member: [{ node: "h:9001", observers: 5, fail_votes: 5, pfail_votes: 0, disconnected_votes: 0 }]
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 8300 }]
    expect: []
  - name: a ping has waited for a moment only
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered }
        - { node: "h:9002", host: h, port: 9002, state: answered, known_nodes: 6, node_timeout_ms: 15000 }
      probe: [{ kind: bus-port, node: "h:9001", result: open }]
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 7500 }]
    expect: []
  - name: one of five complains, the others hear it well
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered }
        - { node: "h:9002", host: h, port: 9002, state: answered, known_nodes: 6, node_timeout_ms: 2000 }
      member: [{ node: "h:9001", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      probe: [{ kind: bus-port, node: "h:9001", result: open }]
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 8300 }]
    expect: []
  - name: the observer is cut off itself, it waits for everybody
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered }
        - { node: "h:9002", host: h, port: 9002, state: answered }
        - { node: "h:9003", host: h, port: 9003, state: answered, known_nodes: 3, node_timeout_ms: 2000 }
      probe: [{ kind: bus-port, node: "h:9001", result: open }, { kind: bus-port, node: "h:9002", result: open }]
      bus_silence:
        - { observer: "h:9003", node: "h:9001", ping_age_ms: 8300 }
        - { observer: "h:9003", node: "h:9002", ping_age_ms: 8300 }
    expect: []
  - name: the only complaint comes from a node that does not answer any more
    given:
      node:
        - { node: "h:9001", host: h, port: 9001, state: answered }
        - { node: "h:9002", host: h, port: 9002, state: loading, known_nodes: 6, node_timeout_ms: 2000 }
      probe: [{ kind: bus-port, node: "h:9001", result: open }]
      bus_silence: [{ observer: "h:9002", node: "h:9001", ping_age_ms: 8300 }]
    expect: []
  - name: a fail mark that stays after the node came back
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      member: [{ node: "h:9001", observers: 5, fail_votes: 5, pfail_votes: 0, disconnected_votes: 0 }]
      probe: [{ kind: bus-port, node: "h:9001", result: open }]
    expect: []
  - name: two of four suspect it, which is not a majority
    given:
      node: [{ node: "h:9001", host: h, port: 9001, state: answered }]
      member: [{ node: "h:9001", observers: 4, fail_votes: 1, pfail_votes: 1, disconnected_votes: 0 }]
    expect: []
  - name: in a capture, a firewall
    given:
      connect_failure:
        - { client: h1, server: "h2:17001", node: "h2:7001", outcome: unanswered, bus: 1, count: 30, syns: 30,
            first_frame: 5 }
      bus_node: [{ node: "h2:7001", last_frame: 90 }, { node: "h3:7001", last_frame: 90 }]
    expect: [{ case: capture, node: "h2:7001", count: 30, hosts: 1, itself: sending }]
  - name: stated in pasted text or a log (join-hangs)
    given:
      reported_fault:
        - { node: "h:1", kind: join-hangs, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: in a capture, a client port, refused, few
    given:
      connect_failure:
        - { client: h1, server: "h2:7001", outcome: unanswered, bus: 0, count: 30, syns: 30, first_frame: 5 }
        - { client: h1, server: "h2:17001", node: "h2:7001", outcome: refused, bus: 1, count: 30, syns: 30,
            first_frame: 5 }
        - { client: h1, server: "h3:17001", node: "h3:7001", outcome: unanswered, bus: 1, count: 2, syns: 2,
            first_frame: 5 }
      bus_node: [{ node: "h2:7001", last_frame: 90 }]
    expect: []
  - name: in a capture, the host is down
    given:
      connect_failure:
        - { client: h1, server: "h2:17001", node: "h2:7001", outcome: unanswered, bus: 1, count: 1, syns: 3,
            first_frame: 5 }
        - { client: h9, server: "h2:7001", outcome: unanswered, bus: 0, count: 1, syns: 4, first_frame: 6 }
      bus_node: [{ node: "h2:7001", last_frame: 4 }, { node: "h3:7001", last_frame: 90 }]
    expect: []
  - name: in a capture, the node speaks
    given:
      connect_failure:
        - { client: h1, server: "h2:17001", node: "h2:7001", outcome: unanswered, bus: 1, count: 1, syns: 3,
            first_frame: 5 }
        - { client: h9, server: "h2:7001", outcome: unanswered, bus: 0, count: 1, syns: 4, first_frame: 6 }
      bus_node: [{ node: "h2:7001", last_frame: 90 }, { node: "h3:7001", last_frame: 90 }]
    expect: [{ node: "h2:7001" }]
  - name: in a capture, the node is silent, but its client port refuses connections or was tried only once
    given:
      connect_failure:
        - { client: a, server: "b:17001", node: "b:7001", outcome: unanswered, bus: 1, syns: 3, first_frame: 5 }
        - { client: c, server: "b:7001", outcome: refused, syns: 4 }
        - { client: c, server: "b:7001", outcome: unanswered, syns: 1 }
        - { client: c, server: "d:7001", outcome: unanswered, syns: 4 }
      bus_node: [{ node: "b:7001", last_frame: 4 }, { node: "d:7001", last_frame: 90 }]
    expect: [{ node: "b:7001", itself: silent }]
  - name: a replaced master is blocked, while its replication and the link to another node connect
    given:
      node:
        - { node: "h:1", port: 1, state: answered }
        - { node: "h:2", port: 2, state: answered, known_nodes: 6, node_timeout_ms: 2000 }
      member: [{ node: "h:1", role: master, slot_count: 0, observers: 1 }]
      shard: [{ master: "h:2", live_replicas: 1 }, { master: "h:4", live_replicas: 0 }]
      bus_silence: [{ observer: "h:2", node: "h:1", ping_age_ms: 8300 }]
      broken_connection:
        - { origin: "h:4", target: "h:1", purpose: replication, holds: packets }
        - { origin: "h:2", target: "h:3", purpose: bus, holds: packets }
    expect: [{ node: "h:1", successor: "h:4" }]
  - name: the failed connections are for replication, on a higher layer, not probed, or to another node
    given:
      node: [{ node: "h:1", port: 1, state: answered }]
      member: [{ node: "h:1", observers: 1 }]
      broken_connection:
        - { origin: "h:2", target: "h:1", purpose: replication, layer: packets, probed: 1 }
        - { origin: "h:2", target: "h:1", purpose: bus, layer: tls, probed: 1 }
        - { origin: "h:3", target: "h:1", purpose: bus, layer: packets, probed: 0 }
        - { origin: "h:2", target: "h:3", purpose: bus, layer: packets, probed: 1 }
    expect: []
  - name: in a capture, the host that fails to connect is cut off itself
    given:
      connect_failure:
        - { client: a, node: "b:1", outcome: unanswered, bus: 1, syns: 9, first_frame: 9, last_frame: 90 }
      bus_message: [{ source: a, last_frame: 8 }, { source: c, last_frame: 90 }]
    expect: []
  - name: a firewall rejects the bus port with an ICMP error, before the cluster is created
    given:
      node: [{ node: "a:1", host: a, port: 1, state: answered, keys: 0 }]
      member: [{ node: "a:1", observers: 0 }]
      cluster_info: [{ node: "a:1", size: 1, slots_assigned: 5461 }]
      probe: [{ kind: bus-port, node: "a:1", result: unreachable }]
    expect: [{ case: creation, node: "a:1", probe: unreachable }]
  - name: the probe fails for a reason on rcdoctor's own host
    given:
      node: [{ node: "a:1", host: a, port: 1, state: answered }]
      probe: [{ kind: bus-port, node: "a:1", result: error }]
    expect: []
  - name: during the creation, only the two nodes of one host have met
    given:
      node:
        - { node: "a:1", host: a, port: 1, state: answered, keys: 0 }
        - { node: "a:2", host: a, port: 2, state: answered, keys: 0 }
      member: [{ node: "a:1", observers: 1 }, { node: "a:2", observers: 1 }]
      cluster_info: [{ node: "a:1", size: 1, slots_assigned: 5461 }]
      probe: [{ kind: bus-port, node: "a:1", result: timed_out }, { kind: bus-port, node: "a:2", result: refused }]
    expect: [{ case: creation, node: "a:1" }, { case: creation, node: "a:2" }]
  - name: two nodes of one host have met before any slot is assigned, and the node of another host knows neither
    given:
      node:
        - { node: "a:1", host: a, port: 1, state: answered }
        - { node: "a:2", host: a, port: 2, state: answered }
        - { node: "b:1", host: b, port: 1, state: answered }
      member: [{ node: "a:1", observers: 1 }]
      cluster_info: [{ node: "a:1", size: 0, slots_assigned: 0 }]
      probe: [{ kind: bus-port, node: "a:1", result: timed_out }]
    expect: [{ case: creation, node: "a:1" }]
  - name: during the creation, a node of another host has reached the port that rcdoctor can't reach
    given:
      node: [{ node: "a:1", host: a, port: 1, state: answered }, { node: "b:1", host: b, port: 1, state: answered }]
      member: [{ node: "a:1", observers: 1 }]
      cluster_info: [{ node: "a:1", size: 1, slots_assigned: 5461 }]
      probe: [{ kind: bus-port, node: "a:1", result: timed_out }]
    expect: []
  - name: a cluster on one host has lost some slots, and rcdoctor runs outside the firewall
    given:
      node: [{ node: "a:1", host: a, port: 1, state: answered }, { node: "a:2", host: a, port: 2, state: answered }]
      member: [{ node: "a:1", observers: 1 }]
      cluster_info: [{ node: "a:1", size: 3, slots_assigned: 16000 }]
      probe: [{ kind: bus-port, node: "a:1", result: timed_out }]
    expect: []
  - name: a cluster with keys on one host has lost a master, and rcdoctor runs outside the firewall
    given:
      node:
        - { node: "a:1", host: a, port: 1, state: answered, keys: 5 }
        - { node: "a:2", host: a, port: 2, state: answered }
      member: [{ node: "a:1", observers: 1 }]
      cluster_info: [{ node: "a:1", size: 2, slots_assigned: 10923 }]
      probe: [{ kind: bus-port, node: "a:1", result: timed_out }]
    expect: []
  - name: the node has restarted at a new address, and still announces the old one
    given:
      node: [{ node: "new:1", host: new, port: 1, state: answered, forwarded: 0 }]
      member: [{ node: "new:1", observers: 0 }]
      probe: [{ kind: bus-port, node: "new:1", target: "10.0.0.9:10001", result: timed_out }]
      address_claim: [{ id: x, node: "new:1", address: "10.0.0.9:1", result: timed_out }]
    expect: []
  - name: the other nodes look for a node at its old address, which another node has now
    given:
      node: [{ node: "new:1", host: new, port: 1, state: answered }]
      member: [{ node: "new:1", observers: 5, fail_votes: 0, pfail_votes: 5 }]
      address_claim: [{ id: x, node: "new:1", address: "10.0.0.9:1", result: other_node, answers_id: y }]
    expect: []
  - name: the bus port is blocked, and the host name for clients does not resolve
    given:
      node: [{ node: "a:1", host: a, port: 1, state: answered }]
      probe: [{ kind: bus-port, node: "a:1", target: "a:10001", result: timed_out }]
      address_claim: [{ id: x, node: "a:1", address: "name:1", result: unresolvable }]
    expect: [{ node: "a:1" }]
  - name: the bus port is blocked, and rcdoctor reaches the node through a forwarded port
    given:
      node: [{ node: "a:1", host: a, port: 1, state: answered, forwarded: 1 }]
      member: [{ node: "a:1", observers: 5, fail_votes: 0, pfail_votes: 5 }]
      address_claim: [{ id: x, node: "a:1", address: "172.17.0.2:1", result: timed_out }]
    expect: [{ node: "a:1" }]
  - name: a pod announces its new address, and the other nodes still use the old one
    given:
      node: [{ node: "10.0.0.2:1", host: 10.0.0.2, port: 1, state: answered, forwarded: 1 }]
      member: [{ node: "10.0.0.2:1", observers: 5, fail_votes: 0, pfail_votes: 5 }]
      advertised_endpoint: [{ endpoint: 10.0.0.2 }, { endpoint: 10.0.0.9 }]
      address_claim: [{ id: x, node: "10.0.0.2:1", address: "10.0.0.9:1", result: unreachable }]
    expect: []
  - name: the bus port is blocked, and the address for clients is in another network
    given:
      node: [{ node: "a:1", host: a, port: 1, state: answered }]
      probe: [{ kind: bus-port, node: "a:1", result: timed_out }]
      config: [{ node: "a:1", origin: live, name: cluster-announce-client-ipv4, value: 10.0.0.9 }]
      address_claim: [{ id: x, node: "a:1", address: "10.0.0.9:1", result: timed_out }]
    expect: [{ node: "a:1" }]
  - name: the bus ports are open only to the nodes, one link is broken, and a new node has not been added yet
    given:
      node:
        - { node: "a:1", host: a, state: answered, node_timeout_ms: 3000, known_nodes: 6, keys: 5 }
        - { node: "b:1", host: b, state: answered, node_timeout_ms: 3000, known_nodes: 6 }
        - { node: "c:1", host: c, state: answered, known_nodes: 1 }
      member:
        - { node: "a:1", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }
        - { node: "b:1", observers: 5, fail_votes: 0, pfail_votes: 0, disconnected_votes: 1 }
        - { node: "c:1", observers: 0, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }
      bus_silence: [{ observer: "a:1", node: "b:1", ping_age_ms: 6000 }]
      probe:
        - { kind: bus-port, node: "a:1", result: timed_out }
        - { kind: bus-port, node: "b:1", result: timed_out }
        - { kind: bus-port, node: "c:1", result: timed_out }
        - { kind: announced-address, node: "a:1", result: open }
    expect: [{ case: from_here, node: "c:1" }]
  - name: the bus ports are closed to rcdoctor, and nobody has tried to create the cluster yet
    given:
      node: [{ node: "c:1", host: c, state: answered, known_nodes: 1 }]
      member: [{ node: "c:1", observers: 0, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      cluster_info: [{ node: "c:1", size: 0, slots_assigned: 0, known_nodes: 1 }]
      probe: [{ kind: bus-port, node: "c:1", result: timed_out }]
    expect: [{ case: from_here, node: "c:1" }]
  - name: a cluster of one node runs in a container that publishes only the client port
    given:
      node: [{ node: "c:1", host: c, state: answered, known_nodes: 1, slots_owned: 16384 }]
      member: [{ node: "c:1", observers: 0, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      probe: [{ kind: bus-port, node: "c:1", result: refused }]
    expect: []
  - name: redis-cli has tried to add a future replica, which has never received a bus message
    given:
      node: [{ node: "c:1", host: c, state: answered, known_nodes: 1 }]
      member: [{ node: "c:1", observers: 0, fail_votes: 0, pfail_votes: 0, disconnected_votes: 0 }]
      cluster_info: [{ node: "c:1", size: 0, slots_assigned: 0, known_nodes: 1, my_epoch: 6, messages_received: 0 }]
      probe: [{ kind: bus-port, node: "c:1", result: unreachable }]
    expect: [{ case: creation, node: "c:1" }]
  - name: in a capture, a connection to another node of the silent host hangs too
    given:
      connect_failure: [{ client: a, node: "b:1", outcome: unanswered, bus: 1, syns: 9, first_frame: 9 }]
      flow: [{ server: "b:2", kind: replication, client_unheard_s: 3 }]
    expect: []
  - name: in a capture, an unreachable host comes back
    given:
      connect_failure:
        - { client: a, server: "b:10001", node: "b:1", outcome: unanswered, bus: 1, syns: 9, first_frame: 9 }
      bus_node: [{ node: "b:1", last_frame: 90 }]
      flow:
        - { server: "b:1", kind: resp, client_unheard_s: 3 }
        - { server: "b:10001", client_host: a, first_frame: 50, server_bytes: 9 }
    expect: []
  - name: in a capture on the blocked host, two other hosts fail to connect
    given:
      connect_failure:
        - { client: a, node: "b:1", outcome: unanswered, bus: 1, syns: 9, first_frame: 9, last_frame: 90 }
        - { client: c, node: "b:1", outcome: unanswered, bus: 1, syns: 9, first_frame: 9, last_frame: 90 }
      bus_message: [{ source: a, last_frame: 8 }, { source: c, last_frame: 8 }]
    expect: [{ node: "b:1", hosts: 2 }]
