tests:
  - name: keepalive is off
    given: { config: [{ node: "h:1", name: tcp-keepalive, value: "0", origin: live }] }
    expect: [{ node: "h:1", name: tcp-keepalive, value: "0" }]
  - name: clients are cut after ten seconds
    given: { config: [{ node: "h:1", name: timeout, value: "10", origin: live }] }
    expect: [{ name: timeout, case: timeout }]
  - name: the defaults
    given:
      config:
        - { node: "h:1", name: tcp-keepalive, value: "300", origin: live }
        - { node: "h:1", name: timeout, value: "0", origin: live }
    expect: []
  - name: an hour is not harm, and a file is not what runs
    given:
      config:
        - { node: "h:1", name: timeout, value: "3600", origin: live }
        - { node: "h:1", name: timeout, value: "10", origin: /c/redis.conf, shadowed: 1 }
        - { node: "h:1", name: repl-timeout, value: "10", origin: live }
    expect: []
