tests:
  - name: a slow DEL of last week, and a file that is not in force
    given:
      slow_entry:
        - { node: "h:1", command: del, duration_us: 1000000, age_seconds: 600000 }
        - { node: "h:2", command: del, duration_us: 1000000, age_seconds: 60 }
      config:
        - { node: "h:1", name: lazyfree-lazy-user-del, value: "no", origin: live }
        - { node: "h:2", name: lazyfree-lazy-user-del, value: "no", origin: "/c/redis.conf" }
    expect: []
