tests:
  - name: an unlisted replica is locked out while its sibling syncs and another shard has a broken link
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 4, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_replconf, difference: 4, window_ms: 2000 }
      replica_link: [{ node: "h:2", master: "h:1", status: up }, { node: "h:4", master: "h:3", status: down }]
    expect: [{ case: replica }]
  - name: a short window, a node without command statistics, and REPLCONF refused for lack of permissions
    given:
      rate:
        - { node: "h:1", name: errorstat_WRONGPASS, difference: 9, window_ms: 100 }
        - { node: "h:1", name: cmdfailed_auth, difference: 9, window_ms: 100 }
        - { node: "h:2", name: errorstat_WRONGPASS, difference: 9, window_ms: 2000 }
        - { node: "h:3", name: cmdrejected_replconf, difference: 4, window_ms: 2000 }
    expect: []
  - name: a client that has paused without authenticating is a warning
    given:
      acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 40 }]
      past_failure:
        - { node: "h:1", name: auth, client: c }
        - { node: "h:1", name: auth, client: d, ended_by: client }
        - { node: "h:2", name: auth, client: c, ended_by: client }
    expect: [{ severity: null }]
  - name: replicas that connected at another time, from another host, as another user or to another master
    given:
      acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 8 }]
      client:
        - { node: "h:1", kind: replica, host: c, user: app, age_seconds: 9000 }
        - { node: "h:1", kind: replica, host: d, user: app, age_seconds: 7 }
        - { node: "h:1", kind: replica, host: c, user: repl, age_seconds: 7 }
        - { node: "h:2", kind: replica, host: c, user: app, age_seconds: 7 }
    expect: [{ failures: 90 }]
  - name: the users of this node could not be listed, and the user is disabled in its file and on another node
    given:
      acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 8 }]
      collection:
        - { node: "h:1", collector: ACL LIST, status: denied }
        - { node: "h:1", collector: ACL LOG, status: ok }
        - { node: "h:2", collector: ACL LIST, status: ok }
      acl_user:
        - { node: "h:1", origin: /u.acl, user: app, is_on: 0 }
        - { node: "h:2", origin: live, user: app, is_on: 0 }
    expect: [{ why: wrong_password }]
  - name: no node of the cluster accepts the password, only a server outside of it
    given:
      traffic_login: [{ client: c, node: "h:1", is_replica: 0, outcome: wrong_password, count: 9 }]
      bus_node: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
      flow:
        - { client_host: c, server: "h:1", kind: resp, sent_password: 1, replies: 50, errors: 1 }
        - { client_host: c, server: "h:2", kind: resp, sent_password: 1, replies: 2, errors: 2 }
        - { client_host: c, server: "h:3", kind: resp, sent_password: 0, replies: 50, errors: 0 }
        - { client_host: c, server: "i:1", kind: resp, sent_password: 1, replies: 50, errors: 0 }
      traffic_pattern: [{ client: d, node: "h:2", access_pattern: names_user }]
    expect: [{ difference: none }]
  - name: other clients of the node send a user name
    given:
      traffic_login: [{ client: c, node: "h:1", is_replica: 0, outcome: wrong_password, count: 9 }]
      traffic_pattern: [{ client: d, node: "h:1", access_pattern: names_user }]
    expect: [{ difference: no_user_name }]
  - name: a client forgets its password when it reconnects
    given:
      traffic_login: [{ client: c, node: "h:1", is_replica: 0, outcome: no_password, count: 2, first_frame: 50 }]
      flow:
        - { client_host: c, server: "h:1", sent_password: 1, replies: 9, errors: 0, first_frame: 1, closed_by: server }
    expect: [{ difference: reconnected }]
  - name: other connections that authenticate are no sign of a reconnect, nor of an open node in the cluster
    given:
      traffic_login: [{ client: c, node: "h:1", is_replica: 0, outcome: no_password, count: 2, first_frame: 50 }]
      bus_node: [{ node: "h:1" }]
      flow:
        - { client_host: d, server: "h:1", sent_password: 1, replies: 9, errors: 0, first_frame: 1, closed_by: client }
        - { client_host: c, server: "h:2", sent_password: 1, replies: 9, errors: 0, first_frame: 2, closed_by: client }
        - { client_host: c, server: "h:1", sent_password: 1, replies: 1, errors: 1, first_frame: 3, closed_by: client }
        - { client_host: c, server: "h:1", sent_password: 1, replies: 9, errors: 0, first_frame: 90, closed_by: client }
        - { client_host: c, server: "h:1", kind: resp, sent_password: 1, replies: 9, errors: 0, first_frame: 4 }
        - { client_host: c, server: "h:1", kind: resp, sent_password: 0, replies: 9, errors: 9, first_frame: 50 }
        - { client_host: c, server: "i:1", kind: resp, sent_password: 0, replies: 9, errors: 0, first_frame: 5 }
    expect: [{ difference: none }]
  - name: the capture begins in the middle of a replica's handshake, and a client elsewhere has no password
    given:
      traffic_login:
        - { client: 10.0.0.4, node: "h:1", is_replica: 0, outcome: no_password, count: 1, first_frame: 1 }
        - { client: 10.0.0.4, node: "h:1", is_replica: 1, outcome: no_password, count: 900, first_frame: 9 }
        - { client: 10.0.0.9, node: "h:1", is_replica: 0, outcome: no_password, count: 1, first_frame: 5 }
    expect: [{ client: 10.0.0.9 }]
  - name: the only AUTH of a client fails, whatever happens on its other connections
    given:
      traffic_login:
        - { client: c, node: "h:1", is_replica: 0, outcome: wrong_password, count: 1 }
        - { client: r, node: "h:1", is_replica: 1, outcome: refused, count: 1 }
      flow:
        - { client_host: c, server: "h:1", kind: resp, sent_password: 1, replies: 1, errors: 1 }
        - { client_host: c, server: "h:1", kind: resp, sent_password: 0, replies: 1, errors: 0 }
        - { client_host: c, server: "h:1", kind: replication, sent_password: 1, replies: 5, errors: 0 }
    expect: [{ case: wrong_password, connections: 1 }]
