# The settings of scheduled tests: these rules would judge the kernel of the host that runs them.
ignore:
  - host/kernel-complains
  - host/overcommit-off
  - host/thp-enabled
  # Test servers have no persistence unless a test needs it.
  - persistence/no-persistence-in-shard
