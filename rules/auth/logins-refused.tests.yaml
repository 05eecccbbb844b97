tests:
  - name: a replica without masterauth
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 8, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_replconf, difference: 4, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 2, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_psync, difference: 2, window_ms: 2000 }
    expect: [{ case: replica, why: no_masterauth }]
  - name: a worker with the old password
    given:
      rate:
        - { node: "h:1", name: errorstat_WRONGPASS, difference: 10, window_ms: 2000 }
        - { node: "h:1", name: cmdfailed_auth, difference: 10, window_ms: 2000 }
    expect: [{ why: wrong_login }]
  - name: a worker without a password
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 10, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_get, difference: 10, window_ms: 2000 }
    expect: [{ why: no_password }]
  - name: health checks without a password
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 10, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 10, window_ms: 2000 }
    expect: []
  - name: another scan that has no password
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 5, window_ms: 2000 }
        - { node: "h:1", name: "cmdrejected_cluster|nodes", difference: 1, window_ms: 2000 }
        - { node: "h:1", name: "cmdrejected_cluster|info", difference: 1, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_info, difference: 1, window_ms: 2000 }
        - { node: "h:1", name: "cmdrejected_config|get", difference: 1, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_time, difference: 1, window_ms: 2000 }
    expect: []
  - name: a listed replica retries so fast that the two readings differ
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 9000, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_replconf, difference: 4000, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 2000, window_ms: 2000 }
      node: [{ node: "h:1" }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
    expect: []
  - name: a listed replica falls back to SYNC, as measured on Redis 7.0
    given:
      rate:
        - { node: "h:1", name: errorstat_NOAUTH, difference: 25018, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_ping, difference: 5004, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_replconf, difference: 10008, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_psync, difference: 5003, window_ms: 2000 }
        - { node: "h:1", name: cmdrejected_sync, difference: 5003, window_ms: 2000 }
      node: [{ node: "h:1" }]
      replica_link: [{ node: "h:2", master: "h:1", status: down }]
    expect: []
  - name: a replica or Sentinel that has the right password now
    given:
      acl_log: [{ node: "h:1", reason: auth, user: default, client_host: h, count: 50, age_seconds: 8.5 }]
      past_failure: [{ node: "h:1", name: auth, client: h, ended_by: member }]
    expect: []
  - name: an application with an old password
    given:
      acl_log:
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.7, count: 15, age_seconds: 12.5 }
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.7, count: 15, age_seconds: 80.0 }
    expect: [{ case: acl_log, client: 10.0.0.7, failures: 30, age_seconds: 12, why: wrong_password }]
  - name: a user that was never saved, after a restart
    given:
      acl_log: [{ node: "h:1", reason: auth, user: shop, client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:1", origin: live, user: default, is_on: 1 }]
      node: [{ node: "h:1", uptime_seconds: 30 }]
    expect: [{ case: acl_log, without: "h:1", strict: null, why: lost_user }]
  - name: a password in the place of the user name
    given:
      acl_log: [{ node: "h:1", reason: auth, user: "<secret>", client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }]
    expect: [{ case: acl_log, without: null, strict: "h:1", why: password_as_user }]
  - name: a user that was switched off
    given:
      acl_log: [{ node: "h:1", reason: auth, user: shop, client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:1", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:1", origin: live, user: shop, is_on: 0 }]
    expect: [{ case: acl_log, off_on: "h:1", why: disabled_user }]
  - name: somebody mistyped it, another ran a forbidden command, a third did so yesterday
    given:
      acl_log:
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.7, count: 3, age_seconds: 12.5 }
        - { node: "h:1", reason: command, user: app, client_host: 10.0.0.8, count: 300, age_seconds: 12.5 }
        - { node: "h:1", reason: auth, user: app, client_host: 10.0.0.9, count: 300, age_seconds: 86400.0 }
    expect: []
  - name: a replica with a wrong masterauth
    given:
      acl_log: [{ node: "h:1", reason: auth, user: default, client_host: h, count: 3000, age_seconds: 1.0 }]
      node: [{ node: "h:4", host: h }]
      replica_link: [{ node: "h:4", master: "h:1", status: down }]
    expect: []
  - name: the replicas there are fine, or belong to another master
    given:
      acl_log: [{ node: "h:1", reason: auth, user: default, client_host: h, count: 3000, age_seconds: 1.0 }]
      node: [{ node: "h:4", host: h }, { node: "h:5", host: h }, { node: "g:9006", host: g }]
      replica_link:
        - { node: "h:4", master: "h:1", status: up }
        - { node: "h:5", master: "h:2", status: down }
        - { node: "g:9006", master: "h:1", status: down }
    expect: [{ node: "h:1", failures: 3000, case: acl_log }]
  - name: a client that is locked out now is an error
    given: { acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 0.2 }] }
    expect: [{ severity: error, case: acl_log }]
  - name: it has authenticated since
    given:
      acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 40 }]
      past_failure: [{ node: "h:1", name: auth, client: c, ended_by: client }]
    expect: [{ severity: notice, case: acl_log }]
  - name: the user is missing on one node, and the others let it in
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.2:7001", is_replica: 0, outcome: wrong_password, count: 9, seconds: 8.0,
            first_frame: 5 }
      bus_node: [{ node: "10.0.0.1:7001" }, { node: "10.0.0.2:7001" }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.1:7001", kind: resp, sent_password: 1, replies: 50, errors: 0 }]
    expect: [{ case: wrong_password, client: 10.0.0.9, difference: accepted_elsewhere }]
  - name: three attempts with a wrong password
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: wrong_password, count: 3, seconds: 1.5,
            first_frame: 4 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 3, seconds: 1, case: wrong_password }]
  - name: a typo, a password after the first refusal, and replicas
    given:
      traffic_login:
        - { client: a, node: "h:1", is_replica: 0, outcome: wrong_password, count: 2 }
        - { client: b, node: "h:1", is_replica: 0, outcome: late, count: 5 }
        - { client: c, node: "h:1", is_replica: 1, outcome: wrong_password, count: 9 }
        - { client: d, node: "h:1", is_replica: 1, outcome: no_password, count: 5 }
        - { client: a, node: "h:2", is_replica: 0, outcome: wrong_password, count: 2 }
      flow: [{ client_host: a, server: "h:2", kind: resp, sent_password: 1, replies: 2, errors: 1 }]
    expect: []
  - name: one node of a cluster requires a password, and the others take commands without one
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.2:7001", is_replica: 0, outcome: no_password, count: 1, first_frame: 5 }
      bus_node: [{ node: "10.0.0.1:7001" }, { node: "10.0.0.2:7001" }]
      flow: [{ client_host: 10.0.0.9, server: "10.0.0.1:7001", kind: resp, sent_password: 0, replies: 50, errors: 3 }]
    expect: [{ case: no_password, client: 10.0.0.9, difference: required_only_here }]
  - name: an application that was not given the password
    given:
      traffic_login:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", is_replica: 0, outcome: no_password, count: 5, first_frame: 4 }
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", connections: 5, case: no_password }]
  - name: only a host outside the deployment may be blocked
    given:
      acl_log:
        - { node: "h:1", reason: auth, user: app, client_host: 127.0.0.1, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: app, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: h, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: r, count: 90, age_seconds: 1 }
        - { node: "h:1", reason: auth, user: app, client_host: s, count: 90, age_seconds: 1 }
      node: [{ node: "h:1", host: h }]
      client: [{ host: app, kind: normal }, { host: r, kind: replica }, { host: s, kind: normal, sentinel: ab12 }]
    expect:
      - { case: acl_log, client: 127.0.0.1, is_member: 1 }
      - { case: acl_log, client: app, is_member: 0 }
      - { case: acl_log, client: h, is_member: 1 }
      - { case: acl_log, client: r, is_member: 1 }
      - { case: acl_log, client: s, is_member: 1 }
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
  - name: a first scan has no rate yet, and sees rejected application commands
    given:
      counter: [{ node: "h:1", name: errorstat_NOAUTH, total: 900, increase: 0, trend: recent }]
      command_stat: [{ node: "h:1", command: get, rejected: 900 }]
    expect: [{ case: unmeasured, node: "h:1", total: 900 }]
  - name: only a health check was rejected
    given:
      counter: [{ node: "h:1", name: errorstat_NOAUTH, total: 900, increase: 0, trend: recent }]
      command_stat: [{ node: "h:1", command: ping, rejected: 900 }]
    expect: []
  - name: the application's password is wrong
    given:
      complaint: [{ error: WRONGPASS }]
      acl_log: [{ node: "h:1", reason: auth, count: 1, age_seconds: 5, client_host: app, user: shop }]
      acl_user:
        - { node: "h:1", user: shop, origin: live, is_on: 1, password_no: 1 }
        - { node: "h:2", user: shop, origin: live, is_on: 1, password_no: 1 }
    expect: [{ case: application, why: wrong_password, severity: null }]
  - name: only the node with another password rejects the application
    given:
      complaint: [{ error: WRONGPASS }]
      acl_log: [{ node: "h:1", reason: auth, count: 1, age_seconds: 5, client_host: app, user: shop }]
      acl_user:
        - { node: "h:1", user: shop, origin: live, is_on: 1, password_no: 1 }
        - { node: "h:2", user: shop, origin: live, is_on: 1, password_no: 2 }
    expect: [{ why: differs, severity: null }]
  - name: either of two rejected users may be the application
    given:
      complaint: [{ error: WRONGPASS }]
      acl_log:
        - { node: "h:1", reason: auth, count: 1, age_seconds: 5, client_host: app, user: shop }
        - { node: "h:1", reason: auth, count: 1, age_seconds: 5, client_host: app, user: "<secret>" }
      acl_user: [{ node: "h:1", user: shop, origin: live, is_on: 1, password_no: 1 }]
    expect: [{ why: wrong_password, severity: notice }, { why: password_as_user, severity: notice }]
  - name: the named user is disabled on one node
    given:
      complaint: [{ user: shop }]
      acl_user:
        - { node: "h:1", user: shop, origin: live, is_on: 1, password_no: 1 }
        - { node: "h:2", user: shop, origin: live, is_on: 0, password_no: 1 }
    expect: [{ node: "h:2", why: disabled_user }]
