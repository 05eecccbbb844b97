tests:
  - name: a chain without its head
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOMASTERLINK, frame: 9,
            stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOMASTERLINK, frame: 5,
            stream: 0 }
    expect: [{ replica: "d:7004", master: "a:7001", refusal: NOMASTERLINK, count: 2, frame: 5 }]
  - name: a password is missing, or it was served
    given:
      resync:
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOAUTH, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: refused, refusal: NOPERM, frame: 9, stream: 1 }
        - { replica: d, replica_port: 7004, master: "a:7001", answer: full, refusal: LOADING, frame: 9, stream: 1 }
    expect: []
  - name: a master loads its data, then serves a full and a partial sync
    given:
      resync:
        - { replica: r, replica_port: 4, master: "m:1", answer: refused, refusal: LOADING, frame: 9 }
        - { replica: r, replica_port: 4, master: "m:1", answer: full, frame: 10 }
        - { replica: r, replica_port: 5, master: "m:1", answer: refused, refusal: LOADING, frame: 9 }
        - { replica: r, replica_port: 5, master: "m:1", answer: partial, frame: 10 }
    expect: []
  - name: one replica was served only earlier, and the chain of another was broken for a while
    given:
      resync:
        - { replica: r, replica_port: 4, master: "m:1", answer: full, frame: 8 }
        - { replica: r, replica_port: 4, master: "m:1", answer: refused, refusal: LOADING, frame: 9 }
        - { replica: r, replica_port: 4, master: "m:1", answer: unknown, frame: 10 }
        - { replica: r, replica_port: 5, master: "m:1", answer: full, frame: 12 }
        - { replica: s, replica_port: 4, master: "m:1", answer: refused, refusal: NOMASTERLINK, frame: 9 }
        - { replica: s, replica_port: 4, master: "m:1", answer: full, frame: 13 }
    expect: [{ replica: "r:4", refusal: LOADING }]
