tests:
  - name: three times
    given: { cluster_info: [{ node: "h:9001", state: ok, links_over_limit: 3 }] }
    expect: [{ node: "h:9001", dropped: 3 }]
  - name: never
    given: { cluster_info: [{ node: "h:9001", state: ok, links_over_limit: 0 }] }
    expect: []
  - name: a version that does not count it
    given: { cluster_info: [{ node: "h:9001", state: ok }] }
    expect: []
