tests:
  - name: a crontab
    given:
      config:
        - { node: "h:1", name: dir, value: /var/spool/cron, origin: live }
        - { node: "h:1", name: dbfilename, value: root, origin: live }
    expect: [{ path: /var/spool/cron/root }]
  - name: a data directory
    given:
      config:
        - { node: "h:1", name: dir, value: /data, origin: live }
        - { node: "h:1", name: dbfilename, value: dump.rdb, origin: live }
    expect: []
  - name: in a log
    given: { reported_fault: [{ node: a, kind: saves-to-system }, { node: b, kind: exits }] }
    expect: [{ node: a }]
  - name: one node was changed at runtime, and neither its file nor the other node
    given:
      config:
        - { node: "h:1", name: dir, value: /root/.ssh, origin: live }
        - { node: "h:1", name: dbfilename, value: authorized_keys, origin: live }
        - { node: "h:1", name: dbfilename, value: dump.rdb, origin: /1.conf }
        - { node: "h:2", name: dbfilename, value: dump.rdb, origin: live }
    expect: [{ path: /root/.ssh/authorized_keys }]
