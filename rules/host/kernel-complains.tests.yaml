tests:
  - name: a security module forbids something
    given:
      kernel_trouble:
        - { machine: m, kind: denied, age_seconds: 60, source: dmesg, text: 'apparmor="DENIED" comm="redis-server"' }
      stopped_server: [{ node: "h:1", machine: m }]
    expect: [{ node: "h:1", kind: denied }]
  - name: long ago, about another process, or on a host without nodes
    given:
      kernel_trouble:
        - { machine: m, kind: lockup, age_seconds: 90000, source: dmesg, text: x }
        - { machine: m, kind: denied, age_seconds: 60, source: dmesg, text: 'apparmor="DENIED" comm="cupsd"' }
        - { machine: n, kind: lockup, age_seconds: 60, source: dmesg, text: x }
      host_process: [{ node: "h:1", machine: m }]
    expect: []
