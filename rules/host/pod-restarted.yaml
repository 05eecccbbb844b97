title: A server's container was restarted
severity: warning
basis: observation
data_loss: true
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.pod AS pod, p.namespace AS namespace, p.container AS container, p.restarts AS restarts,
    p.reason AS reason, p.exit_code AS exit_code, p.age_seconds AS age_seconds
  FROM pod AS p
  WHERE p.restarts > 0 AND p.reason NOT IN ('Completed', 'OOMKilled') AND COALESCE(p.age_seconds, 0) < 86400
    AND COALESCE(p.state, 'running') = 'running'
message: "The server in {pod} was restarted {restarts:plural(time)}"
cause: the last termination reason was "{reason}"
impact: "Clients were disconnected, and the server lost any data that it had not saved to disk."
explain: |
  Kubernetes and Docker restart a container when it exits, and keep only the last reason. The reason "Error" means that
  the server exited or was killed. The log of that run has the details.
symptom_of: [startup]
explains: [host/recent-restarts]
evidence:
  - { source: "status of {pod}", text: "{pod}: {restarts:plural(restart)}, last {reason}" }
  - { source: "status of {pod}", text: "exit code {exit_code}" }
  - { source: "status of {pod}", text: "last exited {age_seconds:duration} ago" }
falsepositives:
  - "The server was stopped intentionally and exited with a nonzero code."
references:
  - "https://kubernetes.io/docs/tasks/configure-pod-container/assign-memory-resource/"
fix:
  - advice:
      - text: Read the log of the previous run to see why the server exited.
        server: previous_log
