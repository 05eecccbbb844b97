sentinel-majority:
  title: Too few Sentinels are available to vote for a failover
  for: replication
  confirmed_by:
    - sentinel/quorum-unreachable
    - sentinel/peer-refused
    - sentinel/sentinels-unaware
    - sentinel/sentinel-id-shared
  check:
    - text: Set SENTINEL_ADDRESS to a Sentinel's address and MASTER_NAME to the master's name, and check whether a
        failover is possible. A failover needs both the quorum and a majority of all known Sentinels. Sentinels in
        deleted pods still count as known.
      on: SENTINEL_ADDRESS
      run: SENTINEL CKQUORUM {MASTER_NAME}

sentinel-no-replica:
  title: The Sentinels have no replica that is eligible for promotion
  for: replication
  confirmed_by: [sentinel/no-replica-to-promote, sentinel/replica-address-wrong]
  check:
    - text: Set SENTINEL_ADDRESS to a Sentinel's address and MASTER_NAME to the master's name, and list the replicas. A
        failover needs a replica that has synced, has a slave-priority above 0, and is not s_down.
      on: SENTINEL_ADDRESS
      run: SENTINEL REPLICAS {MASTER_NAME}

sentinel-refused:
  title: A server rejects the Sentinels' credentials or commands
  for: replication
  visible: now
  confirmed_by: [sentinel/login-refused, sentinel/commands-refused]
  check:
    - text: Compare sentinel auth-pass with the password of each server. SLAVEOF, CONFIG and CLIENT must be neither
        renamed nor denied.

sentinel-stalls:
  title: A Sentinel has entered TILT mode, in which it takes no action
  for: replication
  confirmed_by: [sentinel/tilt]
  check:
    - text: First check whether Sentinel uses a host name that resolves slowly or no longer exists. Then check for a CPU
        limit or a clock jump.

sentinel-impatient:
  title: down-after-milliseconds is too short to tolerate stalls of the master
  for: replication
  confirmed_by: [sentinel/down-after-too-short]
  check:
    - text: Set SENTINEL_ADDRESS to a Sentinel's address. Compare down-after-milliseconds with the longest entry in the
        master's slow log.
      on: SENTINEL_ADDRESS
      run: SENTINEL MASTERS
