title: A host has lost its network link several times
severity: warning
basis: observation
blocks: [promotion]
key: [node]
subjects: [node]
sql: |
  -- The nodes that their peers have recently marked as failed, although they kept running.
  WITH missed AS (
    SELECT n.node AS node FROM log_event AS e JOIN node AS n ON n.id = e.subject_id
    WHERE e.kind = 'node-failing' AND e.age_seconds < MIN(600, n.uptime_seconds)
  )
  SELECT c.node AS node, p.machine AS machine, c.device AS device, c.link_losses AS times,
    COALESCE(k.text, c.link_losses) AS text,
    COALESCE(k.source, '/sys/class/net/' || c.device || '/carrier_down_count') AS source,
    IIF(k.kind IS NOT NULL OR h.uptime_seconds < 3600 OR c.node IN missed, NULL, 'undated') AS "case",
    k.age_seconds AS last_seconds, k.age_seconds > 600 AND c.node NOT IN missed AS is_over
  FROM network_card AS c
  JOIN host_process AS p ON p.node = c.node
  LEFT JOIN host AS h ON h.machine = p.machine
  LEFT JOIN kernel_trouble AS k ON k.machine = p.machine AND k.kind = 'link-down' AND k.age_seconds < 3600
  -- A network link normally goes down once or twice while a host is set up.
  WHERE c.link_losses >= 3
message: "Interface {device} of host \"{machine}\" has lost its link {times:plural(time)} since the host started"
impact: "{node:node} is unreachable for clients and other nodes while the link is down. A longer outage can trigger a
  failover."
explain: |
  With a loose cable, a bad switch port, or trouble with the driver or the virtual switch, an interface goes down for
  seconds and comes back. TCP connections survive a short outage, but a longer outage causes the other nodes to mark the
  node PFAIL.
  To check manually: ip -s link, carrier_changes in /sys/class/net, "Link is Down" in the kernel's log.
breaks: [network]
evidence:
  - { source: "{machine} {source}", text: "{text}" }
falsepositives:
  - "The cabling or the switch is under maintenance."
references: ["https://docs.kernel.org/admin-guide/abi-testing.html"]
fix:
  - advice:
      - text: Check whether the number of carrier transitions still grows. If so, replace the cable or the switch port
          of host "{machine}". For a VM, check the virtual switch.
        shell: ip -s -s link show dev {device}
        where: host
        read_only: true
      - text: If the link keeps failing, plan a failover to a replica, so that the shard does not depend on this link.
        if: node.replica
        rcdoctor: drain {all.seed} {node}
cases:
  # The counter may be months old, so it matters only beside outages that come and go.
  undated:
    basis: inference
    rests_on: a counter without times
    suspect: true
    breaks: []
    may_cause: [topology/node-comes-and-goes, topology/failover-churn, replication/link-flapping]
