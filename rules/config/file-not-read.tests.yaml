tests:
  - name: two pods of one workload
    given:
      container:
        - { node: "a-0:1", workload: a, unread_config: /c/redis.conf }
        - { node: "a-1:1", workload: a, unread_config: /c/redis.conf }
    expect: [{ node: "a-0:1", path: /c/redis.conf }]
  - name: it is read
    given: { container: [{ node: "a:1", workload: a }] }
    expect: []
