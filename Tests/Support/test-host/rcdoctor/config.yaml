# The settings of scheduled tests: these rules would judge the kernel of the host that runs them.
ignore:
  - host/kernel-complains
  - host/overcommit-off
  - host/thp-enabled
