title: The master has too few replicas to accept writes (NOREPLICAS)
kind: server
error: NOREPLICAS
texts: [NOREPLICAS, not enough good replicas, not enough good slaves]
words: [noreplicas]
symptom_of: [redundancy]
candidates: [min-replicas, setslot-waits, replica-login, link-down, replica-down, other-servers]
settings: [min-replicas-to-write, min-replicas-max-lag]
examples:
  - NOREPLICAS Not enough good replicas to write.
