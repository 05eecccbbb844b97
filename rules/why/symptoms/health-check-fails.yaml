title: The health check of a proxy fails
kind: library
texts: ["is DOWN, reason: Layer7"]
symptom_of: [connections, responses]
candidates: [no-password, wrong-password, node-frozen, master-down, slow-command]
examples:
  - "Server redis/one is DOWN, reason: Layer7 timeout, check duration: 2005ms"
