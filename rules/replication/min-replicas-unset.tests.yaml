tests:
  - name: a file that differs and the lag setting are not counted
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      config:
        - { node: "h:1", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:1", name: min-replicas-max-lag, value: "10", origin: live }
        - { node: "h:2", name: min-replicas-to-write, value: "0", origin: live }
        - { node: "h:2", name: min-replicas-to-write, value: "1", origin: /2.conf }
    expect: []
