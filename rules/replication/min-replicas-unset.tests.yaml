tests:
  - name: two of three require a replica
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }, { master: "h:9003" }]
      config:
        - { node: "h:9001", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:9002", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:9003", name: min-replicas-to-write, value: "0", origin: live }
        - { node: "h:9004", name: min-replicas-to-write, value: "0", origin: live }
    expect: [{ node: "h:9003", usual: 1, masters_with: 2, masters: 3 }]
  - name: nobody, or everybody
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }, { master: "h:9003" }]
      config:
        - { node: "h:9001", name: min-replicas-to-write, value: "0", origin: live }
        - { node: "h:9002", name: min-replicas-to-write, value: "0", origin: live }
        - { node: "h:9003", name: min-replicas-to-write, value: "1", origin: live }
    expect: []
  - name: a file that differs and the lag setting are not counted
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }]
      config:
        - { node: "h:1", name: min-replicas-to-write, value: "1", origin: live }
        - { node: "h:1", name: min-replicas-max-lag, value: "10", origin: live }
        - { node: "h:2", name: min-replicas-to-write, value: "0", origin: live }
        - { node: "h:2", name: min-replicas-to-write, value: "1", origin: /2.conf }
    expect: []
