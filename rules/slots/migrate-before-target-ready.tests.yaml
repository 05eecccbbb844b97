tests:
  - name: it is the source that reports fail
    given:
      open_slot: [{ node: "h:1", slot: 42, direction: migrating }, { node: "h:2", slot: 42, direction: importing }]
      cluster_info: [{ node: "h:1", state: fail }, { node: "h:2", state: ok }]
    expect: []
