title: The consumer group does not exist (NOGROUP)
kind: server
error: NOGROUP
texts: [NOGROUP]
candidates: [group-missing, evicted, flushed, restarted-empty]
examples:
  - NOGROUP No such key 'jobs' or consumer group 'workers'
