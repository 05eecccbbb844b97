title: The server is loading its dataset (LOADING)
kind: server
error: LOADING
texts: [is loading the dataset in memory]
symptom_of: [process, full_sync]
candidates: [loading, sync-fails, recent-restart, other-servers]
examples:
  - LOADING Redis is loading the dataset in memory
