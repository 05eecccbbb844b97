title: Jobs are not being processed
kind: library
texts: [celery.exceptions.TimeoutError]
words: [stuck, stuck jobs, jobs, queue, tasks, 队列, 任务]
measure: queues
candidates:
  - queue-unread
  - group-unread
  - group-unacknowledged
  - consumer-dead
  - queue-grows
  - consumer-elsewhere
  - evicted
  - flushed
  - memory-full
  - other-servers
settings: [maxmemory-policy]
examples:
  - stuck jobs
  - "celery.exceptions.TimeoutError: The operation timed out."
