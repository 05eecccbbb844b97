tests:
  - name: loaded on one of three
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }, { master: "h:9003" }]
      collection:
        - { node: "h:9001", collector: FUNCTION LIST, status: ok }
        - { node: "h:9002", collector: FUNCTION LIST, status: ok }
        - { node: "h:9003", collector: FUNCTION LIST, status: ok }
      function_library: [{ node: "h:9002", name: lib, code_no: 1 }, { node: "h:9004", name: lib, code_no: 1 }]
    expect: [{ library: lib, holder: "h:9002", holders: 1, masters: 3, lacking: 2, different: 0, node: "h:9001" }]
  - name: old code on one of three
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }, { master: "h:9003" }]
      collection:
        - { node: "h:9001", collector: FUNCTION LIST, status: ok }
        - { node: "h:9002", collector: FUNCTION LIST, status: ok }
        - { node: "h:9003", collector: FUNCTION LIST, status: ok }
      function_library: [{ node: "h:9001", name: lib, code_no: 1 }, { node: "h:9002", name: lib, code_no: 2 },
        { node: "h:9003", name: lib, code_no: 2 }]
    expect: [{ library: lib, holder: "h:9002", holders: 2, lacking: 0, different: 1, node: "h:9001" }]
  - name: the same on all masters that could be asked
    given:
      shard: [{ master: "h:9001" }, { master: "h:9002" }, { master: "h:9003" }]
      collection:
        - { node: "h:9001", collector: FUNCTION LIST, status: ok }
        - { node: "h:9002", collector: FUNCTION LIST, status: ok }
        - { node: "h:9003", collector: FUNCTION LIST, status: denied }
      function_library: [{ node: "h:9001", name: lib, code_no: 1 }, { node: "h:9002", name: lib, code_no: 1 },
        { node: "h:9004", name: lib, code_no: 2 }]
    expect: []
  - name: two libraries, each on other masters; the third master could not be asked
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
      collection: [{ node: "h:1", collector: FUNCTION LIST, status: ok },
        { node: "h:2", collector: FUNCTION LIST, status: ok }, { node: "h:3", collector: INFO, status: ok }]
      function_library: [{ node: "h:1", name: a, code_no: 1 }, { node: "h:2", name: b, code_no: 2 }]
    expect: [{ library: a, lacking: 1 }, { library: b, lacking: 1 }]
