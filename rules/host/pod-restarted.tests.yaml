tests:
  - name: ended with an error
    given:
      pod:
        - { node: "h:6379", pod: redis-2, namespace: n, container: redis, restarts: 3, reason: Error,
            exit_code: 1, age_seconds: 60 }
    expect: [{ node: "h:6379", reason: Error, restarts: 3 }]
  - name: long ago, in order, or never
    given:
      pod:
        - { node: "h:6379", pod: redis-2, namespace: n, container: redis, restarts: 3, reason: Error,
            age_seconds: 90000 }
        - { node: "i:6379", pod: redis-3, namespace: n, container: redis, restarts: 1, reason: Completed,
            age_seconds: 60 }
        - { node: "j:6379", pod: redis-4, namespace: n, container: redis, restarts: 0, reason: ContainerCreating }
        - { node: "k:6379", pod: redis-5, namespace: n, container: redis, restarts: 2, reason: Error, state: waiting }
    expect: []
