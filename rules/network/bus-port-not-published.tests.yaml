tests:
  - name: only the client port
    given:
      container:
        - { node: "a:1", cluster_enabled: 1, announces: outside, bus_published: 0, bus_port: 10001,
            published_at: "c:4" }
    expect: [{ node: "a:1", bus_port: 10001 }]
  - name: both ports, an address of the container network, or no cluster
    given:
      container:
        - { node: "a:1", cluster_enabled: 1, announces: outside, bus_published: 1 }
        - { node: "b:1", cluster_enabled: 1, announces: inside, bus_published: 0 }
        - { node: "c:1", cluster_enabled: 0, announces: outside, bus_published: 0 }
    expect: []
