tests:
  - name: appendonly was edited in one file, and set only at run time on another server
    given:
      outlook:
        - { question: restart, subject: "h:1", node: "h:1", obstacle: data_not_loaded, setting: appendonly,
            value: "yes" }
        - { question: restart, subject: "h:2", node: "h:2", obstacle: data_not_loaded, setting: appendonly,
            value: "no" }
        - { question: restart, subject: "h:3", node: "h:3", obstacle: data_not_loaded, setting: dir, value: /new }
    expect: [{ why: aof_on }, { why: aof_off }, { why: other_file }]
  - name: a cache
    given:
      outlook: [{ question: restart, node: "h:1", obstacle: no_persistence, detail: cache, mitigated: 1 }]
    expect: [{ why: no_persistence, severity: notice }]
  - name: other obstacles and other questions
    given:
      outlook:
        - { question: restart, node: "h:1", obstacle: cannot_start }
        - { question: failover, node: "h:2", obstacle: evicts_keys }
        - { question: restart, node: "h:3", obstacle: data_not_loaded, detail: transactions }
        - { question: restart, node: "h:4", obstacle: data_not_loaded, detail: preload }
    expect: []
