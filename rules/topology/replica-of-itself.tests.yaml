tests:
  - name: the advice names its own master
    given:
      replication: [{ node: "h:4", master_host: h, master_port: 4 }]
      node: [{ node: "h:4", host: h, port: 4 }]
      member: [{ node: "h:4", master_id: aa }, { node: "h:5", master_id: bb }]
    expect: [{ master_id: aa }]
