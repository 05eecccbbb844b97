title: A mounted config file is not read
severity: warning
basis: observation
key: [deployment, workload]
subjects: [node]
sql: |
  SELECT c.deployment AS deployment, c.workload AS workload, MIN(c.node) AS node, c.source AS place,
    c.unread_config AS path
  FROM container AS c
  WHERE c.unread_config IS NOT NULL
  GROUP BY c.deployment, c.workload
message: '{place}: {path} is mounted into "{workload}" but has no effect, because the server is not started with this
  file'
impact: "All settings in the file are ignored, including passwords, limits and persistence."
explain: |
  A server has no default path for its config file. It reads only the file passed as its first argument, and the
  official images do not pass one.
  To check manually: config_file in INFO server.
evidence: [{ source: "{place}", text: "neither the command nor an include refers to {path}" }]
falsepositives: ["The file is meant for another process in the container."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/"]
fix:
  - advice:
      - text: Review {path} first. If it changes dir or dbfilename, or enables appendonly, the server will not load its
          existing RDB file. With "bind 127.0.0.1", as in the stock file, other containers can't connect.
      - text: Make {path} the first argument of the server, in command or args.
