title:
  en: The Sentinels do not return a master address
  zh: Sentinel 没有给出主节点
kind: library
texts:
  - no such master with that name
  - no master found for
  - all sentinels ... unreachable
  - all sentinels down
symptom_of: [sentinel_failover]
candidates: [seed-down, sentinel-trouble, no-password, master-down, application-network]
examples:
  - "MasterNotFoundError: No master found for mymaster"
