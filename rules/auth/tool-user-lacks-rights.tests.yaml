tests:
  - name: CONFIG GET is refused on two nodes
    given:
      node: [{ node: "h:1", state: answered }, { node: "h:2", state: answered }]
      collection:
        - { node: "h:1", collector: CONFIG GET, status: denied, detail: NOPERM a }
        - { node: "h:2", collector: CONFIG GET, status: denied, detail: NOPERM b }
        - { node: "h:2", collector: INFO, status: ok }
    expect: [{ what: CONFIG GET, nodes: 2, node: "h:1", detail: NOPERM a }]
  - name: a wrong password is another finding, an old version is not a finding
    given:
      node: [{ node: "h:1", state: wrong_password }, { node: "h:2", state: answered }]
      collection:
        - { node: "h:1", collector: INFO, status: denied, detail: WRONGPASS }
        - { node: "h:2", collector: FUNCTION LIST, status: unsupported, detail: ERR unknown command }
    expect: []
