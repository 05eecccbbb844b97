tests:
  - name: a key that the server's user can't read, and a deleted script
    given:
      outlook:
        - { question: restart, subject: "h:1", node: "h:1", obstacle: cannot_start, setting: tls-key-file,
            value: /k.pem, detail: not_readable }
        - { question: restart, subject: "h:2", node: "h:2", obstacle: cannot_start, setting: notification-script,
            value: /n.sh, detail: missing }
    expect: [{ why: not_readable, case: stays_down }, { why: no_path, case: stays_down }]
  - name: an unsaved REPLICAOF, and a maxmemory without its unit
    given:
      outlook:
        - { question: restart, subject: "h:1", node: "h:1", obstacle: role_changes, setting: replicaof, detail: master }
        - { question: restart, subject: "h:2", node: "h:2", obstacle: rejects_writes, setting: maxmemory, value: "512" }
    expect: [{ why: master, case: null }, { why: out_of_memory, case: null }]
  - name: a blocked connection concerns the restart of either end, and refused credentials are one finding
    given:
      outlook:
        - { question: restart, subject: "h:1", node: "h:1", peer: "h:2", obstacle: no_connection, detail: client,
            value: "h:2" }
        - { question: restart, subject: "h:2", node: "h:1", peer: "h:2", obstacle: no_connection, detail: client,
            value: "h:2" }
        - { question: restart, subject: "h:3", node: "h:3", peer: "h:4", obstacle: link_refused, detail: user_off }
        - { question: restart, subject: "h:4", node: "h:3", peer: "h:4", obstacle: link_refused, detail: user_off }
    expect: [{ server: "h:1" }, { server: "h:2" }, { server: "h:3", why: link_refused }]
  - name: a passed check, a gap, a loss of keys and another question
    given:
      outlook:
        - { question: restart, subject: "h:1", node: "h:1" }
        - { question: restart, subject: "h:2", node: "h:2", gap: files_unread }
        - { question: restart, subject: "h:3", node: "h:3", obstacle: no_persistence }
        - { question: failover, subject: "h:4", node: "h:4", obstacle: rejects_writes }
    expect: []
