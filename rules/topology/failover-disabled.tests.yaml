tests:
  - name: the only replica
    given:
      takeover:
        - { replica: "h:9004", master: "h:9001", eligible: 0, obstacle: failover-disabled }
        - { replica: "h:9005", master: "h:9002", eligible: 1 }
    expect: [{ replica: "h:9004", master: "h:9001", disabled: 1 }]
  - name: both replicas
    given:
      takeover:
        - { replica: "h:9004", master: "h:9001", eligible: 0, obstacle: failover-disabled }
        - { replica: "h:9007", master: "h:9001", eligible: 0, obstacle: failover-disabled }
    expect: [{ replica: "h:9004", disabled: 2 }, { replica: "h:9007" }]
  - name: a distant copy beside a replica that may
    given:
      takeover:
        - { replica: "h:9004", master: "h:9001", eligible: 0, obstacle: failover-disabled }
        - { replica: "h:9007", master: "h:9001", eligible: 1 }
    expect: []
  - name: a distant copy beside a replica that is just syncing
    given:
      takeover:
        - { replica: "h:9004", master: "h:9001", eligible: 0, obstacle: failover-disabled }
        - { replica: "h:9007", master: "h:9001", eligible: 0, obstacle: syncing }
    expect: []
  - name: nobody is forbidden anything
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", eligible: 1 }]
    expect: []
  - name: a dead replica beside the one that may not, and a second such shard
    given:
      takeover:
        - { eligible: 0, obstacle: failover-disabled, replica: "h:4", master: "h:1" }
        - { eligible: 0, obstacle: not-answering, replica: "h:5", master: "h:1" }
        - { eligible: 0, obstacle: failover-disabled, replica: "h:6", master: "h:2" }
    expect: [{ replica: "h:4", disabled: 1 }, { replica: "h:6", disabled: 1 }]
