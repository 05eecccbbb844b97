tests:
  - name: a value of two megabytes
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: SET, largest_request: 1048576, first_frame: 7, calls: 1 }
    expect: [{ client: 10.0.0.9, node: "h:1", command: SET, bytes: 1048576 }]
  - name: smaller, and keys that are moved
    given:
      traffic_command:
        - { client: 10.0.0.9, node: "h:1", command: SET, largest_request: 1048575, first_frame: 7, calls: 1 }
        - { client: 10.0.0.9, node: "h:1", command: RESTORE, largest_request: 9048575, first_frame: 7, calls: 1 }
        - { client: 10.0.0.1, node: "h:2", command: RESTORE-ASKING, largest_request: 9048575, first_frame: 7, calls: 1 }
    expect: []
