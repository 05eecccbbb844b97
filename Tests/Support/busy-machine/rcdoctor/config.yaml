# The settings of scheduled tests without the tag .allRules: these rules would judge the host that runs them.
ignore:
  - clients/connection-churn
  - clients/cpu-saturated
  - clients/event-loop-blocked
  - clients/slow-commands
  - host/disk-nearly-full
  - host/kernel-complains
  - host/main-thread-waits
  - host/overcommit-off
  - host/slow-clocksource
  - host/somaxconn-low
  - host/thp-enabled
  - network/clock-skew
  - network/high-latency
  - topology/node-slow
