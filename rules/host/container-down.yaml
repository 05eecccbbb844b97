title: A server's container is not running
severity: error
basis: observation
blocks: [start]
key: [node]
subjects: [node]
sql: |
  SELECT p.node AS node, p.pod AS pod, p.state AS state, p.waiting AS waiting, p.detail AS detail,
    p.restarts AS restarts, p.exit_code AS exit_code, p.age_seconds AS age_seconds,
    CASE WHEN p.state = 'paused' THEN 'paused' WHEN p.waiting = 'Terminating' THEN 'deleted'
      WHEN p.waiting <> 'CrashLoopBackOff' AND p.detail IS NOT NULL THEN 'not_started'
      WHEN p.exit_code IS NULL THEN 'starting' WHEN p.state = 'waiting' THEN 'keeps_ending' END AS "case"
  FROM pod AS p
  -- The container's state may be out of date. If the server responded, its container is running.
  LEFT JOIN node AS n ON n.node = p.node AND n.state = 'answered'
  WHERE (p.state <> 'running' OR p.waiting = 'Terminating') AND n.node IS NULL
message: The container "{pod}" exited with code {exit_code}
impact: "The server and its dataset are unavailable to clients."
explain: |
  Kubernetes and Docker report why a container is not running: it can't be scheduled, its image or a Secret is missing,
  a volume can't be mounted, or its server exits soon after each start. In the last case the reason is in the log of
  that run, which rcdoctor reads, too.
symptom_of: [startup, process]
breaks: [process]
explains: [topology/failover-stuck]
evidence:
  - { source: "status of {pod}", text: "{state}, {restarts:plural(restart)}" }
  - { source: "status of {pod}", text: "{waiting}" }
  - { source: "status of {pod}", text: "last exited {age_seconds:duration} ago with code {exit_code}" }
falsepositives:
  - "The container was stopped intentionally."
references:
  - "https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/"
fix:
  - advice:
      - text: Read the last output of the container.
        server: log
      - text: Start the container.
        server: start
cases:
  deleted:
    title: A server's pod is being deleted
    message: The pod "{pod}" is being deleted, and its server does not respond
    fix:
      - advice:
          - text: Wait for the pod that replaces "{pod}". A pod that stays Terminating is probably on a lost host. Force
              its deletion only if that host is certainly off, because otherwise two servers may use one volume.
  being_deleted:
    title: A server's pod is being deleted
    severity: warning
    basis: observation
    blocks: [promotion]
    breaks: []
    explains: []
    sql: |
      SELECT p.node AS node, p.pod AS pod FROM pod AS p
      JOIN node AS n ON n.node = p.node AND n.state = 'answered'
      WHERE p.waiting = 'Terminating'
    message: The pod "{pod}" is being deleted, but its server still runs
    impact: "The server is about to stop, so it is no candidate for a failover."
    evidence: [{ source: "status of {pod}", text: Terminating }]
    fix:
      - advice:
          - text: Wait for the pod that replaces "{pod}", and scan again.
  keeps_ending:
    title: A server's container exits after every start
    message: The container "{pod}" exits repeatedly ({restarts:plural(restart)}, last exit code {exit_code})
    fix:
      - advice:
          - text: Read the log of the last run, and correct the error that it reports.
            server: previous_log
  not_started:
    title: A server's container can't be started
    message: The container "{pod}" can't be started ({waiting})
    cause: "{detail}"
    symptom_of: []
    fix:
      - advice:
          - text: Provide the missing image, Secret, volume or resources. The status of the container has the details.
            server: status
  starting:
    blocks: []
    severity: warning
    message: The container "{pod}" has not started yet
    fix:
      - advice:
          - text: If the container does not start soon, check its status for the reason.
            server: status
  paused:
    blocks: []
    title: A server's container is paused
    message: The container "{pod}" is paused
    symptom_of: []
    breaks: [responses]
    fix:
      - advice:
          - text: Resume the container.
            server: resume
