tests:
  - name: a near miss, an unknown word and an unknown value
    given:
      config_problem:
        - { node: "h:1", origin: /a.conf, file: /a.conf, line: 1, kind: doubtful-directive, text: apendonly,
            nearest: appendonly }
        - { node: "h:1", origin: /a.conf, file: /a.conf, line: 2, kind: doubtful-directive, text: not_shown }
        - { node: "h:1", origin: /a.conf, file: /a.conf, line: 3, kind: doubtful-value, text: loglevel takes debug }
    expect: [{ line: 1, fault: named }, { line: 2, fault: unnamed }, { line: 3, fault: value }]
  - name: the server is known to reject the line
    given:
      config_problem:
        - { node: "h:1", origin: /a.conf, file: /a.conf, line: 1, kind: unknown-directive, text: apendonly }
    expect: []
  - name: only the server that lists the setting accepts it
    given:
      config_problem:
        - { node: "h:1", origin: /a.conf, file: /a.conf, line: 1, kind: doubtful-directive, text: io-thread,
            nearest: io-threads }
        - { node: "h:2", origin: /b.conf, file: /b.conf, line: 1, kind: doubtful-directive, text: io-thread,
            nearest: io-threads }
      config:
        - { node: "h:1", origin: live, name: io-thread, value: "1" }
        - { node: "h:2", origin: live, name: io-threads, value: "1" }
        - { node: "h:2", origin: /b.conf, name: io-thread, value: "1" }
    expect: [{ node: "h:2" }]
