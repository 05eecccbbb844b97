tests:
  - name: the user may vote, but not PING
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "b:1" }
        - { node: "s:2", name: main, master: "h:1" }
        - { node: "s:2", name: cache, master: "a:1" }
      authentication:
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running,
            name: main, user: peer, result: no_permission, missing: +ping }
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: saved,
            name: main, user: peer, result: no_permission, missing: +ping }
    expect: [{ case: ping_denied, nodes: "s:2", master: "h:1" }]
  - name: the others reach it
    given:
      node: [{ node: "s:3", state: answered, auth_required: 1 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer: [{ node: "s:1", name: main, peer: "s:3", down: 0 }]
      authentication:
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: running, result: unknown, failing: 0 }
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: saved, result: wrong_password }
        - { origin: "s:2", target: "s:3", purpose: sentinel_peer, variant: running, result: wrong_password }
    expect: []
  - name: only those that require it are named, ours or not, with the group that they share
    given:
      node:
        - { node: "s:3", state: answered, auth_required: 1 }
        - { node: "s:4", state: no_password, auth_required: 1 }
        - { node: "s:5", state: answered, auth_required: 0 }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:1", name: cache, master: "a:1" }
        - { node: "s:2", name: main, master: "b:1" }
      sentinel_peer:
        - { node: "s:1", name: main, peer: "s:3", down: 1 }
        - { node: "s:1", name: main, peer: "s:4", down: 1 }
        - { node: "s:1", name: main, peer: "s:5", down: 1 }
      authentication:
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: running, result: wrong_password }
        - { origin: "s:1", target: "s:4", purpose: sentinel_peer, variant: running, result: unknown, failing: 1 }
        - { origin: "s:1", target: "s:5", purpose: sentinel_peer, variant: running, result: no_permission, failing: 1 }
    expect:
      - { node: "s:3", name: main, master: "h:1" }
      - { node: "s:4", name: main, master: "h:1",
          observer_nodes: "s:1" }
  - name: a firewall drops its port, and its hellos still arrive
    given:
      sentinel_peer: [{ node: "s:1", name: m, peer: "t:2", down: 1, hello_age_ms: 900 }]
      sentinel_master: [{ node: "s:1", name: m, master: "h:1" }]
      node: [{ node: "t:2", port: 2, state: timed_out }]
    expect: [{ node: "t:2", blocked: 2 }]
  - name: in a log, unless that Sentinel is asked itself
    given:
      sequence:
        - { kind: peers-unanswered, node: "s:1", peer: "s:2", count: 2 }
        - { kind: peers-unanswered, node: "s:3" }
        - { kind: tilt-loop, node: "s:4" }
      sentinel: [{ node: "s:3" }]
    expect: [{ case: timeline, node: "s:1" }]
  - name: the connection has survived the disabling of its user, and another Sentinel is stopped
    given:
      node: [{ node: "s:2", state: answered }, { node: "s:3", state: refused }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_peer:
        - { node: "s:1", name: main, peer: "s:2", down: 0 }
        - { node: "s:1", name: main, peer: "s:3", down: 1, hello_age_ms: 900 }
      authentication:
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running, user: peer, result: user_off }
        - { origin: "s:1", target: "s:3", purpose: sentinel_peer, variant: running, user: peer, result: user_off }
    expect: [{ case: predicted, node: "s:2", why: user }]
  - name: the user may not ask for votes
    given:
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1" }
        - { node: "s:2", name: main, master: "h:1" }
        - { node: "s:2", name: cache, master: "a:1" }
        - { node: "t:1", name: main, master: "b:1" }
      authentication:
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running,
            name: main, user: peer, result: no_permission, missing: +sentinel|is-master-down-by-addr }
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: saved,
            name: main, user: peer, result: no_permission, missing: +sentinel|is-master-down-by-addr }
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: running, name: main, result: accepted }
    expect: [{ case: no_permission, nodes: "s:2", master: "h:1", user: peer }]
  - name: in files, one Sentinel lacks the password
    given:
      sentinel_monitor: [{ node: "s:1" }, { node: "s:2" }]
      config_file: [{ node: "s:0", file: /0 }, { node: "s:1", file: /1 }, { node: "s:2", file: /2 }]
      authentication:
        - { origin: "s:2", target: "s:1", purpose: sentinel_peer, variant: saved, result: no_password }
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: saved, result: accepted }
        - { origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running, result: no_password }
        - { origin: "s:1", target: "s:2", purpose: client, variant: saved, result: no_password }
        - { origin: "s:1", target: "s:0", purpose: sentinel_peer, variant: saved, result: no_password }
    expect: [{ case: in_files, node: "s:1", other: "s:2", file: /1, other_file: /2 }]
  - name: only ACL LOG shows the denial
    given:
      acl_log:
        - { node: "s:1", user: peer, object: sentinel|is-master-down-by-addr, count: 9, age_seconds: 1 }
        - { node: "s:2", user: peer, object: sentinel|is-master-down-by-addr, count: 9, age_seconds: 1 }
        - { node: "s:3", user: peer, object: sentinel|is-master-down-by-addr, count: 9, age_seconds: 900 }
        - { node: "s:3", user: peer, object: publish, count: 9, age_seconds: 1 }
      authentication: [{ origin: "s:1", target: "s:2", purpose: sentinel_peer, variant: running, result: accepted }]
    expect: [{ case: votes_denied, node: "s:1" }]
