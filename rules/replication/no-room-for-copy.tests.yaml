tests:
  - name: the disk is full
    given:
      broken_connection:
        - { origin: "h:4", target: "h:1", purpose: replication, layer: data, result: no_room, source: x, text: t,
            count: 307 }
      disk: [{ node: "h:4", path: /d, free_bytes: 0 }, { node: "h:1", path: /m, free_bytes: 9000 }]
    expect: [{ replica: "h:4", folder: /d, times: 307 }]
  - name: the link is down for another reason
    given: { broken_connection: [{ origin: "h:4", target: "h:1", purpose: replication, layer: data, result: down }] }
    expect: []
  - name: the received file can't be opened
    given:
      broken_connection:
        - { origin: "h:4", target: "h:1", purpose: replication, layer: data, result: no_room, source: x,
            text: "Failed trying to load the MASTER synchronization DB from disk: Permission denied" }
    expect: [{ case: unreadable, replica: "h:4" }]
