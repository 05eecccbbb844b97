tests:
  - name: too small
    given:
      traffic_command:
        - { client: 10.0.0.7, node: "h:1", command: GET, calls: 1000, replies: 1000, misses: 900, first_frame: 4 }
        - { client: 10.0.0.7, node: "h:1", command: SET, calls: 890 }
    expect: [{ client: 10.0.0.7, percent: 90, misses: 900, sets: 890 }]
  - name: keys that are written for other reasons, most are found, few
    given:
      traffic_command:
        - { client: 10.0.0.7, node: "h:1", command: GET, calls: 1000, replies: 1000, misses: 900, first_frame: 4 }
        - { client: 10.0.0.7, node: "h:1", command: SET, calls: 400 }
        - { client: 10.0.0.8, node: "h:1", command: GET, calls: 1000, replies: 1000, misses: 400, first_frame: 4 }
        - { client: 10.0.0.8, node: "h:1", command: SET, calls: 400 }
        - { client: 10.0.0.9, node: "h:1", command: GET, calls: 100, replies: 100, misses: 90, first_frame: 4 }
        - { client: 10.0.0.9, node: "h:1", command: SET, calls: 90 }
    expect: []
