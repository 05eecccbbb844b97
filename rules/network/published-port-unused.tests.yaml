tests:
  - name: the default port is published for a server on another port
    given:
      configured_address: [{ node: "a:7000", purpose: published, address: "a:6379", target: "a:7000" }]
    expect: [{ node: "a:7000", published: 6379, port: 7000 }]
  - name: an address for another purpose
    given:
      configured_address: [{ node: "a:7000", purpose: announced, address: "a:6379", target: "a:7000" }]
    expect: []
