title:
  en: The health check of a proxy fails
  zh: 代理的健康检查失败
kind: library
texts: ["is DOWN, reason: Layer7"]
symptom_of: [connections, responses]
candidates: [no-password, wrong-password, node-frozen, master-down, slow-command]
examples:
  - "Server redis/one is DOWN, reason: Layer7 timeout, check duration: 2005ms"
