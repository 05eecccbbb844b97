tests:
  - name: the error is about a connection, not a file
    given: { log_event: [{ node: "h:1", kind: listen-failed, text: "Address family not supported by protocol" }] }
    expect: []
