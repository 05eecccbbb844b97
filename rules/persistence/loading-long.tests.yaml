tests:
  - name: a client on a replica's host, a PING from elsewhere, and a replica of another master are all refused
    given:
      traffic_error:
        - { client: b, node: "a:1", command: GET, code: LOADING, count: 1, seconds: 3.0 }
        - { client: c, node: "a:1", command: PING, code: LOADING, count: 2, seconds: 3.0 }
        - { client: d, node: "a:1", command: PING, code: LOADING, count: 4, seconds: 3.0 }
      resync: [{ replica: b, master: "a:1" }, { replica: d, master: "e:1" }]
    expect: [{ count: 7 }]
  - name: the Sentinels already count it as down, and watch another master too
    given:
      node: [{ node: "h:1", state: loading }]
      sentinel_master:
        - { node: "s:1", name: shop, master: "h:1", down: 1 }
        - { node: "s:1", name: cart, master: "h:2", down: 0 }
    expect: [{ effect: master, sentinel: null }]
