title: Kubernetes had to restart a server
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.pod AS pod, p.namespace AS namespace, p.container AS container, p.restarts AS restarts,
    p.reason AS reason, p.exit_code AS exit_code, p.age_seconds AS age_seconds
  FROM pod AS p
  WHERE p.restarts > 0 AND p.reason <> 'Completed' AND COALESCE(p.age_seconds, 0) < 86400
message: "the server in pod {pod} was restarted {restarts:plural(time)}"
cause: "{reason}"
impact: "its connections were interrupted, and only what it had written to its disk is left"
explain: |
  Kubernetes restarts a container when it exits, and remembers only the last reason. OOMKilled: it used more memory than
  its limit; copies made during a save count, too. Error: the server exited by itself, and its log says why.
breaks: [process]
explains: [host/killed-for-memory]
evidence:
  - { source: "kubectl get pods", text: "{pod}: {restarts:plural(restart)}, last {reason}" }
  - { source: "kubectl get pods", text: "exit code {exit_code}" }
  - { source: "kubectl get pods", text: "it last ended {age_seconds:duration} ago" }
falsepositives:
  - "Somebody stopped the server on purpose, and it exited with a nonzero code."
references:
  - "https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/"
fix:
  - advice: |
      Read its last output:
        kubectl logs -n {namespace} {pod} -c {container} --previous
      If it was OOMKilled, lower maxmemory to about 60 % of the container limit, or raise the limit.
tests:
  - name: killed for its memory
    given:
      pod:
        - { node: "h:6379", pod: redis-2, namespace: n, container: redis, restarts: 3, reason: OOMKilled,
            exit_code: 137, age_seconds: 60 }
    expect: [{ node: "h:6379", reason: OOMKilled, restarts: 3 }]
  - name: long ago, in order, or never
    given:
      pod:
        - { node: "h:6379", pod: redis-2, namespace: n, container: redis, restarts: 3, reason: OOMKilled,
            age_seconds: 90000 }
        - { node: "i:6379", pod: redis-3, namespace: n, container: redis, restarts: 1, reason: Completed,
            age_seconds: 60 }
        - { node: "j:6379", pod: redis-4, namespace: n, container: redis, restarts: 0, reason: ContainerCreating }
    expect: []
