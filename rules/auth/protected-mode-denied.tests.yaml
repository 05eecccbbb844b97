tests:
  - name: one master refuses its replica, and the replica of another has a wrong password
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      member: [{ node: "h:1", role: master }, { node: "a:1", role: replica }]
      broken_connection:
        - { origin: "i:1", target: "h:1", purpose: replication, result: protected }
        - { origin: "i:2", target: "h:2", purpose: replication, result: wrong_password }
    expect: [{ node: "h:1", role: master }]
  - name: rejected connections of a full node, one with a password, one without protected mode, and a few after a start
    given:
      node:
        - { node: "h:1", auth_required: 0, uptime_seconds: 80 }
        - { node: "h:2", auth_required: 1, uptime_seconds: 80 }
        - { node: "h:3", auth_required: 0, uptime_seconds: 80 }
        - { node: "h:4", auth_required: 0, uptime_seconds: 9 }
      config:
        - { node: "h:1", name: protected-mode, value: "yes", origin: live }
        - { node: "h:2", name: protected-mode, value: "yes", origin: live }
        - { node: "h:3", name: protected-mode, value: "no", origin: live }
        - { node: "h:3", name: protected-mode, value: "yes", origin: /3.conf }
        - { node: "h:3", name: appendonly, value: "yes", origin: live }
        - { node: "h:4", name: protected-mode, value: "yes", origin: live }
      client_load:
        - { node: "h:1", connected: 100, limit_clients: 100 }
        - { node: "h:2", connected: 3, limit_clients: 100 }
        - { node: "h:3", connected: 3, limit_clients: 100 }
        - { node: "h:4", connected: 3, limit_clients: 100 }
      activity:
        - { node: "h:1", rejected_connections: 72 }
        - { node: "h:2", rejected_connections: 72 }
        - { node: "h:3", rejected_connections: 72 }
        - { node: "h:4", rejected_connections: 2 }
    expect: []
  - name: one server has stopped rejecting connections, and another has not
    given:
      node:
        - { node: "h:1", state: answered, uptime_seconds: 60, auth_required: 0 }
        - { node: "h:2", state: answered, uptime_seconds: 60, auth_required: 0 }
      config:
        - { node: "h:1", name: protected-mode, value: "yes", origin: live }
        - { node: "h:2", name: protected-mode, value: "yes", origin: live }
      client_load: [{ node: "h:1", connected: 1, limit_clients: 99 }, { node: "h:2", connected: 1, limit_clients: 99 }]
      activity: [{ node: "h:1", rejected_connections: 50 }, { node: "h:2", rejected_connections: 50 }]
      past_failure: [{ node: "h:1", name: rejected_connections }]
    expect: [{ node: "h:2" }]
