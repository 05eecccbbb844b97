tests:
  - name: one node lacks it
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }, { node: "h:9003" }]
      collection:
        - { node: "h:9001", collector: MODULE LIST, status: ok }
        - { node: "h:9002", collector: MODULE LIST, status: ok }
        - { node: "h:9003", collector: MODULE LIST, status: ok }
      module: [{ node: "h:9001", name: search, version: 20800 }, { node: "h:9002", name: search, version: 20800 }]
    expect: [{ module: search, holders: 2, lacking: 1, different: 0, node: "h:9003" }]
  - name: another version
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }, { node: "h:9003" }]
      collection:
        - { node: "h:9001", collector: MODULE LIST, status: ok }
        - { node: "h:9002", collector: MODULE LIST, status: ok }
        - { node: "h:9003", collector: MODULE LIST, status: ok }
      module: [{ node: "h:9001", name: search, version: 20600 }, { node: "h:9002", name: search, version: 20800 },
        { node: "h:9003", name: search, version: 20800 }]
    expect: [{ module: search, version: 20800, different: 1, node: "h:9001" }]
  - name: a rolling upgrade to a server that brings the module
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }]
      node:
        - { node: "h:9001", state: answered, version: 7.0.15, version_num: 70015 }
        - { node: "h:9002", state: answered, version: 8.2.3, version_num: 80203 }
      collection:
        - { node: "h:9001", collector: MODULE LIST, status: ok }
        - { node: "h:9002", collector: MODULE LIST, status: ok }
      module: [{ node: "h:9002", name: vectorset, version: 1 }]
    expect: []
  - name: the same on all that could be asked
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }, { node: "h:9003" }]
      collection:
        - { node: "h:9001", collector: MODULE LIST, status: ok }
        - { node: "h:9002", collector: MODULE LIST, status: ok }
        - { node: "h:9003", collector: MODULE LIST, status: denied }
      module: [{ node: "h:9001", name: search, version: 20800 }, { node: "h:9002", name: search, version: 20800 }]
    expect: []
  - name: two groups of servers outside of clusters
    given:
      member: [{ node: "h:9001" }, { node: "h:9002" }, { node: "h:9003" }, { id: a1, node: "a:1", role: master },
        { id: b1, node: "b:1", role: master }]
      collection:
        - { node: "h:9001", collector: MODULE LIST, status: ok }
        - { node: "h:9002", collector: MODULE LIST, status: ok }
        - { node: "h:9003", collector: MODULE LIST, status: ok }
      module: [{ node: "h:9001", name: search, version: 20800 }, { node: "h:9002", name: search, version: 20800 }]
      node: [{ node: "a:1", cluster_enabled: 0 }, { node: "b:1", cluster_enabled: 0 }]
    expect: []
  - name: two modules, each on one node; the third node could not be asked
    given:
      member: [{ node: "h:1" }, { node: "h:2" }, { node: "h:3" }]
      collection: [{ node: "h:1", collector: MODULE LIST, status: ok },
        { node: "h:2", collector: MODULE LIST, status: ok }, { node: "h:3", collector: INFO, status: ok }]
      module: [{ node: "h:1", name: json, version: 1 }, { node: "h:2", name: search, version: 1 }]
    expect: [{ module: json, lacking: 1 }, { module: search, lacking: 1 }]
