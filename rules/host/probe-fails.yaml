title: A server is killed because its container probe fails
severity: error
basis: observation
blocks: [promotion, start]
key: [node]
subjects: [node]
parameters:
  within: { default: 600, unit: seconds, meaning: "a probe whose last failure is older than this is considered passing"
    }
sql: |
  SELECT p.node AS node, p.pod AS pod, p.probe AS probe, p.probe_text AS text, p.probe_kills AS kills,
    p.probe_age_seconds AS age_seconds,
    CASE WHEN p.probe IN ('readiness', 'health') THEN 'not_ready' END AS "case",
    CASE WHEN p.probe_text LIKE '%LOADING%' OR s.loading THEN 'loading'
      WHEN p.probe_text LIKE '%NOAUTH%' OR p.probe_text LIKE '%WRONGPASS%' THEN 'password' ELSE 'other' END AS why
  FROM pod AS p
  LEFT JOIN node AS n ON n.node = p.node
  LEFT JOIN server_status AS s ON s.node = p.node
  WHERE p.probe_age_seconds < :within
    AND IIF(p.probe IN ('readiness', 'health'), p.ready = 0 AND n.state = 'answered', p.probe_kills > 0)
message: The container "{pod}" was killed {kills:plural(time)} because its {probe} probe failed
cause: "{why}"
impact: "Each restart disconnects the clients of the server."
words:
  why:
    loading: "the probe does not wait until the server has loaded its data"
    password: "the probe does not authenticate with the server's password"
    other: ""
explain: |
  Kubernetes restarts a container whose liveness or startup probe fails, and takes a pod whose readiness probe fails out
  of its Services. A server that loads a large dataset replies with LOADING for minutes; a probe that expects PONG then
  kills it before it becomes ready.
breaks: [startup, process]
explains: [host/restart-loop, persistence/loading-long, topology/failover-stuck]
evidence:
  - { source: "the {probe} probe of {pod}, {age_seconds:duration} ago", text: "{text}" }
falsepositives:
  - "The server was actually unresponsive, so the probe failed correctly."
references:
  - "https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/"
fix:
  - advice:
      - text: Make the liveness probe accept LOADING, or add a startup probe that allows enough time to load the
          dataset.
        if: why = loading
      - text: Give the probe the server's password in the environment variable REDISCLI_AUTH.
        if: why = password
      - text: Check the command, timeout and last output of the probe.
        server: status
cases:
  not_ready:
    blocks: []
    title: A server responds, but its container probe fails
    severity: warning
    message: The container "{pod}" is marked not ready because its {probe} probe fails
    impact: "Anything that waits for the container to be ready is blocked, such as a rollout or a Kubernetes Service."
    symptom_of: [service, replication]
    breaks: []
    explains: []
