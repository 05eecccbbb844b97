title: A host keeps losing its network link
severity: error
blocks: [promotion]
key: [node]
subjects: [node]
sql: |
  WITH trouble AS (
    SELECT e.node AS node, e.recent_count AS times FROM log_event AS e
    WHERE e.kind IN ('cluster-fail', 'node-failing', 'master-link-lost', 'replica-link-lost', 'sync-timeout',
        'replica-timeout')
      AND e.age_seconds < 600
    UNION
    SELECT m.node, e.recent_count FROM log_event AS e JOIN member AS m ON m.id = e.subject_id
    WHERE e.kind = 'node-failing' AND e.age_seconds < 600
  )
  SELECT c.node AS node, p.machine AS machine, c.device AS device,
    MAX(c.link_losses, COALESCE(k.count, 0)) AS times, COALESCE(k.text, c.link_losses) AS text,
    COALESCE(k.source, '/sys/class/net/' || c.device || '/carrier_down_count') AS source
  FROM network_card AS c
  JOIN host_process AS p ON p.node = c.node
  LEFT JOIN host AS h ON h.machine = p.machine
  LEFT JOIN kernel_trouble AS k ON k.machine = p.machine AND k.kind = 'link-down' AND k.age_seconds < 3600
  -- A network link normally goes down a few times while a host is set up.
  -- That is harmless unless the losses are less than an hour old, or the node recently lost contact with other nodes.
  -- If the losses may be older than a day, one loss of contact is probably a coincidence.
  WHERE k.kind IS NOT NULL
    OR c.link_losses >= 3 AND (h.uptime_seconds < 3600
      OR c.node IN (SELECT t.node FROM trouble AS t WHERE t.times >= IIF(h.uptime_seconds < 86400, 1, 2)))
message: "Host \"{machine}\" keeps losing its network link: {device} went down {times:plural(time)}"
impact: "{node:node} is unreachable for clients and other nodes while the link is down. A longer outage can trigger a
  failover."
explain: |
  With a loose cable, a bad switch port, or trouble with the driver or the virtual switch, an interface goes down for
  seconds and comes back. TCP connections survive a short outage, but a longer outage causes the other nodes to mark the
  node PFAIL.
  To check manually: ip -s link, carrier_changes in /sys/class/net, "Link is Down" in the kernel's log.
breaks: [network]
explains: [slots/slot-uncovered]
evidence:
  - { source: "{machine} {source}", text: "{text}" }
falsepositives:
  - "The cabling or the switch is under maintenance."
references: ["https://docs.kernel.org/admin-guide/abi-testing.html"]
fix:
  - advice:
      - text: Plan a failover to a replica, so that the shard does not depend on this link.
        if: node.replica
        rcdoctor: drain {all.seed} {node}
      - text: Replace the cable or the switch port of host "{machine}". For a VM, check the virtual switch. Then check
          that the number of carrier transitions stops growing.
        shell: ip -s -s link show dev {device}
        where: host
        read_only: true
