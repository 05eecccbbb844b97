tests:
  - name: two modules, each on one node; the third node could not be asked
    given:
      member: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
      collection: [{ node: "h:1", collector: MODULE LIST, status: ok },
        { node: "h:2", collector: MODULE LIST, status: ok }, { node: "h:3", collector: INFO, status: ok }]
      module: [{ node: "h:1", name: json, version: 1 }, { node: "h:2", name: search, version: 1 }]
    expect: [{ module: json, lacking: 1 }, { module: search, lacking: 1 }]
