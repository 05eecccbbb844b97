tests:
  - name: one waits for its next try
    given:
      sentinel: [{ node: "s:1", queued_scripts: 1, running_scripts: 0 }]
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", notification_script: /n.sh }]
    expect: [{ node: "s:1", queued: 1, running: 0, script: /n.sh }]
  - name: one runs
    given: { sentinel: [{ node: "s:1", queued_scripts: 1, running_scripts: 1 }] }
    expect: []
  - name: the script is its own
    given:
      sentinel: [{ node: "s:1", queued_scripts: 1, running_scripts: 0 }]
      sentinel_master: [{ node: "s:2", name: main, master: "h:1", notification_script: /n.sh }]
    expect: [{ node: "s:1", queued: 1, script: unknown }]
