tests:
  - name: a DEL of a second
    given:
      slow_entry: [{ node: "h:9001", kind: slow, command: del, duration_us: 1000000, age_seconds: 60 }]
      config: [{ node: "h:9001", name: lazyfree-lazy-user-del, value: "no", origin: live }]
    expect: [{ node: "h:9001", what: del, longest_ms: 1000, setting: lazyfree-lazy-user-del }]
  - name: it is on, or nothing is slow, or another setting
    given:
      slow_entry:
        - { node: "h:9001", kind: slow, command: del, duration_us: 1000000, age_seconds: 60 }
        - { node: "h:9002", kind: slow, command: del, duration_us: 10000, age_seconds: 60 }
      config:
        - { node: "h:9001", name: lazyfree-lazy-user-del, value: "yes", origin: live }
        - { node: "h:9001", name: lazyfree-lazy-expire, value: "no", origin: live }
        - { node: "h:9002", name: lazyfree-lazy-user-del, value: "no", origin: live }
    expect: []
  - name: a slow DEL of last week, and a file that is not in force
    given:
      slow_entry:
        - { node: "h:1", command: del, duration_us: 1000000, age_seconds: 600000 }
        - { node: "h:2", command: del, duration_us: 1000000, age_seconds: 60 }
      config:
        - { node: "h:1", name: lazyfree-lazy-user-del, value: "no", origin: live }
        - { node: "h:2", name: lazyfree-lazy-user-del, value: "no", origin: "/c/redis.conf" }
    expect: []
