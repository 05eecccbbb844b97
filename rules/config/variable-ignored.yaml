title: A container image ignores an environment variable
severity: warning
basis: observation
key: [deployment, workload]
subjects: [node]
sql: |
  SELECT c.deployment AS deployment, c.workload AS workload, MIN(c.node) AS node, c.source AS place,
    c.ignored_variable AS variable
  FROM container AS c
  WHERE c.ignored_variable IS NOT NULL
  GROUP BY c.deployment, c.workload
message: '{place}: "{workload}" sets the environment variable {variable}, which the official image does not read'
impact: "The password or master address in the variable has no effect on the server."
explain: |
  Bitnami's images turn variables such as REDIS_PASSWORD into settings. The official images of Redis and Valkey do not:
  they take settings only from arguments and from a config file.
evidence: [{ source: "{place}", text: "{variable} is set" }]
falsepositives: ["The variable is meant for something else, such as a health check."]
references: ["https://hub.docker.com/_/redis"]
fix:
  - advice:
      - text: Pass the setting as an option in the command of "{workload}", such as --requirepass or --replicaof, or
          mount a config file.
cases:
  undefined:
    title: An argument refers to a variable that the pod does not define
    basis: observation
    key: [place, variable]
    sql: |
      SELECT MIN(p.node) AS node, p.file || ':' || p.line AS place, p.text AS variable
      FROM config_problem AS p
      WHERE p.kind = 'undefined-variable'
      GROUP BY p.file, p.line, p.text
    message: >-
      {place}: $({variable}) is not defined for this container. The reference works only if another tool adds the
      variable before the pod starts
    impact: "Kubernetes passes the unexpanded reference to the server as a literal value."
    evidence: [{ source: "{place}", text: "neither env nor envFrom has {variable}" }]
    fix:
      - advice:
          - text: Add {variable} to the container's env, or correct the name at {place}.
  unexpanded:
    title: A config file refers to an environment variable
    basis: observation
    key: [place]
    sql: |
      SELECT MIN(p.node) AS node, p.file || ':' || p.line AS place, p.text AS directive
      FROM config_problem AS p
      WHERE p.kind = 'unexpanded-variable'
      GROUP BY p.file, p.line
    message: "{place}: {directive} refers to a variable, but the server does not expand variables in a config file"
    impact: "The server takes the variable reference literally, or refuses to start."
    evidence: [{ source: "{place}", text: "{directive}" }]
    fix:
      - advice:
          - text: Remove the line at {place}, and pass --{directive} in the command of the container. Kubernetes expands
              $(NAME). Compose takes variables from the host or the .env file, not from the service's environment.
