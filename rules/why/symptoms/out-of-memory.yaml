title: The server rejects writes because it is out of memory (OOM)
kind: server
error: OOM
texts: [OOM command not allowed, not allowed when used memory, "server:OutOfMemoryError"]
words: [OOM, maxmemory]
measure: memory
symptom_of: [memory]
candidates: [buffers-take-memory, keys-take-memory, memory-full, memory-wasted, other-servers]
settings: [maxmemory, maxmemory-policy]
examples:
  - OOM command not allowed when used memory > 'maxmemory'.
