tests:
  - name: a file gives maxmemory with a unit
    given: { config: [{ node: "h:1", name: maxmemory, value: 512mb, origin: /c }] }
    expect: []
