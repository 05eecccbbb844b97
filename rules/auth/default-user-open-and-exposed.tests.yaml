tests:
  - name: an open node on the network
    given:
      node: [{ node: "10.0.0.1:7000", host: 10.0.0.1, state: answered, auth_required: 0 }]
      placement: [{ node: "10.0.0.1:7000", loopback: 0 }]
    expect: [{ node: "10.0.0.1:7000" }]
  - name: a lab on loopback
    given:
      node: [{ node: "127.0.0.1:9001", host: 127.0.0.1, state: answered, auth_required: 0 }]
      placement: [{ node: "127.0.0.1:9001", loopback: 1 }]
    expect: []
  - name: two servers reached by their Unix sockets, of which one also has a port
    given:
      node:
        - { node: /run/a.sock, state: answered, auth_required: 0 }
        - { node: /run/b.sock, state: answered, auth_required: 0, tls_port: 6380 }
      placement: [{ node: /run/a.sock, loopback: 0 }, { node: /run/b.sock, loopback: 0 }]
      config:
        - { node: /run/a.sock, name: protected-mode, value: "no", origin: live }
        - { node: /run/a.sock, name: bind, value: "* -::*", origin: live }
    expect: [{ node: /run/b.sock }]
  - name: a password is needed, or nobody knows
    given:
      node:
        - { node: "10.0.0.1:7000", host: 10.0.0.1, state: answered, auth_required: 1 }
        - { node: "10.0.0.2:7000", host: 10.0.0.2, state: answered }
        - { node: "10.0.0.3:7000", host: 10.0.0.3, state: protected, auth_required: 0 }
      placement:
        - { node: "10.0.0.1:7000", loopback: 0 }
        - { node: "10.0.0.2:7000", loopback: 0 }
        - { node: "10.0.0.3:7000", loopback: 0 }
    expect: []
  - name: open to all addresses
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "* -::*", origin: live }
    expect: [{ node: "h:1", bind: "* -::*", case: protected_mode_off }]
  - name: protected mode is off on loopback
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "127.0.0.1", origin: live }
    expect: []
  - name: a password guards it
    given:
      node: [{ node: "h:1", state: answered, auth_required: 1 }, { node: "h:2", state: answered, auth_required: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "", origin: live }
        - { node: "h:2", name: protected-mode, value: "no", origin: live }
        - { node: "h:2", name: bind, value: "", origin: live }
      acl_password: [{ node: "h:2", origin: live, user: default }]
    expect: []
  - name: protected mode is on
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "yes", origin: live }
        - { node: "h:1", name: protected-mode, value: "no", origin: /c/redis.conf }
        - { node: "h:1", name: lazyfree-lazy-expire, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "", origin: live }
    expect: []
  - name: the file binds another address than the running server
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "127.0.0.1", origin: live }
        - { node: "h:1", name: bind, value: "", origin: /c/redis.conf }
        - { node: "h:1", name: bind-source-addr, value: "", origin: live }
    expect: []
  - name: a busy node did not answer
    given:
      node: [{ node: "h:1", state: busy, auth_required: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "", origin: live }
    expect: []
  - name: stated in pasted text or a log (follows-internet)
    given:
      reported_fault:
        - { node: "h:1", kind: follows-internet, peer: "m:1", text: x }
        - { node: "h:9", kind: other, peer: "m:1", text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: the files of an open server, a protected server, a Sentinel, a running server and a stopped member
    given:
      config_file:
        - { node: a, remote_access: open, deployment: d, cluster_enabled: 0 }
        - { node: b, remote_access: protected, deployment: d, cluster_enabled: 0 }
        - { node: c, remote_access: open, deployment: d }
        - { node: d, remote_access: open, deployment: d, cluster_enabled: 0 }
        - { node: e, remote_access: open, cluster_enabled: 0 }
      runs_from: [{ node: d }]
      node: [{ node: b, state: answered, auth_required: 0, origin: predicted }]
      placement: [{ node: b, loopback: 0 }]
    expect: [{ case: in_files, node: a }]
  - name: a running server whose file differs, and the files of a server whose aclfile leaves the default user open
    given:
      config_file: [{ node: a, remote_access: protected }, { node: b, remote_access: authenticated }]
      node:
        - { node: a, state: answered, auth_required: 0, origin: observed }
        - { node: b, state: answered, auth_required: 0, origin: predicted }
      placement: [{ node: a, loopback: 0 }, { node: b, loopback: 0 }]
    expect: [{ node: a }, { node: b }]
  - name: the files of an open Sentinel and of a protected one
    given:
      sentinel_monitor: [{ node: "s:1", admits_all: 1 }, { node: "s:2", admits_all: 0 }]
      config_file: [{ node: "s:1", file: /2 }, { node: "s:2", file: /1 }]
    expect: [{ case: sentinel_file, node: "s:1", file: /2 }]
  - name: only a running password of the default user protects a node that has accepted this scan's certificate
    given:
      node:
        - { node: a, state: answered, auth_required: 0 }
        - { node: b, state: answered, auth_required: 0 }
        - { node: c, state: answered, auth_required: 0 }
      placement: [{ node: a, loopback: 0 }, { node: b, loopback: 0 }]
      config:
        - { node: c, name: protected-mode, value: "no", origin: live }
        - { node: c, name: bind, value: "", origin: live }
      acl_password:
        - { node: a, origin: live, user: default }
        - { node: b, origin: live, user: app }
        - { node: b, origin: /users.acl, user: default }
        - { node: c, origin: live, user: app }
        - { node: c, origin: /users.acl, user: default }
    expect: [{ node: b }, { node: c, case: protected_mode_off }]
  - name: one node listens on loopback without protected mode, another everywhere with it
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0 }, { node: "h:2", state: answered, auth_required: 0 }]
      placement: [{ node: "i:1", loopback: 0 }]
      config:
        - { node: "h:1", name: protected-mode, value: "no", origin: live }
        - { node: "h:1", name: bind, value: "127.0.0.1 -::1", origin: live }
        - { node: "h:2", name: protected-mode, value: "yes", origin: live }
        - { node: "h:2", name: bind, value: "* -::*", origin: live }
      secret: [{ node: "h:1", name: requirepass, is_set: 0 }, { node: "h:2", name: requirepass, is_set: 0 }]
    expect: []
  - name: told to replicate from a public address, which the scan does not list as a node
    given:
      node:
        - { node: "h:1", origin: observed, auth_required: 0 }
        - { node: "h:2", origin: observed, auth_required: 0 }
        - { node: "h:3", origin: pasted, auth_required: 0 }
        - { node: "h:4", origin: observed, auth_required: 1 }
        - { node: "h:5", origin: observed, auth_required: 0 }
        - { node: "198.18.0.2:6379", state: refused }
      replica_link:
        - { node: "h:1", master: "198.18.0.1:8886" }
        - { node: "h:2", master: "198.18.0.2:6379" }
        - { node: "h:3", master: "198.18.0.1:8886" }
        - { node: "h:4", master: "198.18.0.1:8886" }
        - { node: "h:5", master: "10.0.0.1:8886" }
    expect: [{ case: follows_stranger, node: "h:1", peer: "198.18.0.1:8886" }]
  - name: a scan as another user sees that the default user is open
    given:
      node: [{ node: "h:1", state: answered }]
      placement: [{ node: "h:1", loopback: 0 }]
      acl_user: [{ node: "h:1", origin: live, user: default, is_on: 1, nopass: 1, dangerous: 1 }]
    expect: [{ node: "h:1" }]
  - name: client certificates replace the password
    given:
      node: [{ node: "h:1", state: answered, auth_required: 0, tls_port: 1 }]
      placement: [{ node: "h:1", loopback: 0 }]
      config: [{ node: "h:1", name: tls-auth-clients, value: "yes", origin: live }]
    expect: []
