tests:
  - name: it follows its own address
    given:
      replication: [{ node: "h:9004", master_host: h, master_port: 9004 }]
      node: [{ node: "h:9004", host: h, port: 9004 }]
    expect: [{ node: "h:9004", master_port: 9004 }]
  - name: it follows its master
    given:
      replication: [{ node: "h:9004", master_host: h, master_port: 9001 }]
      node: [{ node: "h:9004", host: h, port: 9004 }]
    expect: []
  - name: the advice names its own master
    given:
      replication: [{ node: "h:4", master_host: h, master_port: 4 }]
      node: [{ node: "h:4", host: h, port: 4 }]
      member: [{ node: "h:4", master_id: aa }, { node: "h:5", master_id: bb }]
    expect: [{ master_id: aa }]
