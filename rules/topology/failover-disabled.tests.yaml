tests:
  - name: a dead replica beside the one that may not, and a second such shard
    given:
      takeover:
        - { eligible: 0, obstacle: failover-disabled, replica: "h:4", master: "h:1" }
        - { eligible: 0, obstacle: not-answering, replica: "h:5", master: "h:1" }
        - { eligible: 0, obstacle: failover-disabled, replica: "h:6", master: "h:2" }
    expect: [{ replica: "h:4", disabled: 1 }, { replica: "h:6", disabled: 1 }]
