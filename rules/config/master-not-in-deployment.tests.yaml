tests:
  - name: a service was renamed
    given:
      configured_address: [{ node: a, purpose: replicaof, address: "old:1", target: "new:1", is_dangling: 1 }]
    expect: [{ node: a, host: new }]
  - name: a master of the deployment, and an announced address
    given:
      configured_address: [{ purpose: monitor, is_dangling: 0 }, { purpose: announced, is_dangling: 1 }]
    expect: []
