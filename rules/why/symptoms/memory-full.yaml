title: The server's memory is full
kind: complaint
words: [memory, OOMKilled, 内存]
measure: memory
symptom_of: [memory]
candidates: [buffers-take-memory, keys-take-memory, memory-full, memory-wasted, evicted, machine-memory]
settings: [maxmemory, maxmemory-policy]
examples:
  - memory full
  - 内存满了
