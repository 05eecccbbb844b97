tests:
  - name: one node was changed at runtime, and neither its file nor the other node
    given:
      config:
        - { node: "h:1", name: dir, value: /root/.ssh, origin: live }
        - { node: "h:1", name: dbfilename, value: authorized_keys, origin: live }
        - { node: "h:1", name: dbfilename, value: dump.rdb, origin: /1.conf }
        - { node: "h:2", name: dbfilename, value: dump.rdb, origin: live }
    expect: [{ path: /root/.ssh/authorized_keys }]
