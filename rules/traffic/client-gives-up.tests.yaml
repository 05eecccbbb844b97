tests:
  - name: a client times out and retries three times
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, unanswered: 1, waited_s: 0.5,
            unanswered_command: KEYS, unanswered_frame: 4, last_frame: 6 }
        - &retry { client_host: c, server: "h:1", kind: resp, closed_by: client, unanswered: 1, waited_s: 0.5,
            unanswered_command: KEYS, unanswered_frame: 10, last_frame: 12 }
        - *retry
    expect: [{ client: c, times: 3, ms: 500, commands: KEYS, frame: 4, severity: null }]
  - name: three connections end at once
    given:
      flow: [*retry, *retry, *retry]
    expect: [{ times: 3, severity: warning }]
  - name: the client did not wait, got its replies, or still waited when the capture ended
    given:
      flow:
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, unanswered: 9, waited_s: 0.002 }
        - { client_host: c, server: "h:1", kind: resp, closed_by: client, unanswered: 0 }
        - { client_host: c, server: "h:1", kind: resp, unanswered: 1, waited_s: 3 }
    expect: []
