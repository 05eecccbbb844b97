title: Several replicas announce the same address to their master
severity: error
for: replication
key: [master, address]
subjects: { master: shard }
confirm: 2s
sql: |
  SELECT a.node AS master, a.host || ':' || a.port AS address, COUNT(*) AS count
  FROM attached_replica AS a
  -- Count only replicas with a recent ACK, because the master may still list the old connection of
  -- a reconnected replica.
  WHERE a.state = 'online' AND COALESCE(a.lag_seconds, 0) <= 3
  GROUP BY a.node, a.host, a.port
  HAVING COUNT(*) > 1
message: >-
  {count} replicas of {master:node} announce the same address, {address}, so Sentinels and clients see only one of them
impact: "The Sentinels cannot promote the hidden replicas. All requests to the shared address reach the same server."
explain: |
  replica-announce-ip and replica-announce-port replace the address under which a master lists a replica. If the
  configuration file was copied from another host, these settings still point to that host.
  To check manually: INFO replication of the master shows two lines with the same ip and port.
explains: [sentinel/replica-address-wrong]
evidence:
  - { source: "{master:node} INFO replication", text: "{count} lines with {address}" }
falsepositives:
  - "A replica that has just reconnected."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/replication/"
fix:
  - advice:
      - text: List the hosts that the replicas really connect from.
        on: master
        run: CLIENT LIST TYPE slave
      - text: >-
          Clear the announced address on the replica that wrongly announces {address}. Replace WRONG_REPLICA with that
          replica's real address. The change takes effect when the replica reconnects.
        on: WRONG_REPLICA
        set: replica-announce-ip ""
      - on: WRONG_REPLICA
        set: replica-announce-port 0
