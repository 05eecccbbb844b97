tests:
  - name: clients read from a quiet replica without READONLY, beside a busy master
    given:
      error_stat: [{ node: "h:4", error: MOVED, count: 900 }]
      activity: [{ node: "h:1", commands: 900000 }, { node: "h:4", commands: 90 }]
      node: [{ node: "h:1", role: master }, { node: "h:4", role: replica }]
      rate:
        - { node: "h:4", name: errorstat_MOVED, difference: 80, per_second: 40 }
        - { node: "h:4", name: total_commands_processed, difference: 9 }
        - { node: "h:1", name: total_commands_processed, difference: 900 }
    expect: [{ node: "h:4", how: replica }]
