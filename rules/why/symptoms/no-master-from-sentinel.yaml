title: The Sentinels do not return a master address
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
