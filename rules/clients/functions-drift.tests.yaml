tests:
  - name: two libraries, each on other masters; the third master could not be asked
    given:
      shard: [{ master: "h:1" }, { master: "h:2" }, { master: "h:3" }]
      collection: [{ node: "h:1", collector: FUNCTION LIST, status: ok },
        { node: "h:2", collector: FUNCTION LIST, status: ok }, { node: "h:3", collector: INFO, status: ok }]
      function_library: [{ node: "h:1", name: a, code_no: 1 }, { node: "h:2", name: b, code_no: 2 }]
    expect: [{ library: a, lacking: 1 }, { library: b, lacking: 1 }]
