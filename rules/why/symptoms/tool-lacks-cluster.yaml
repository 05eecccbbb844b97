title: redis-cli does not recognize --cluster
kind: server
texts:
  - "bad number of args for: '--cluster'"
candidates: [cli-too-old, tool-arguments]
examples:
  - "Unrecognized option or bad number of args for: '--cluster'"
