title: The target version has a known bug that affects this upgrade
severity: warning
basis: observation
key: [bug]
subjects: [node]
tables:
  known:
    columns: [flavour, low, high, before, setting, pattern, bug, what, instead]
    rows:
      - [redis, 70200, 70299, 70200, cluster-enabled, "yes", "redis/redis#12761", nodes_conf, Redis 7.4.3]
      - [redis, 70400, 70402, 70200, cluster-enabled, "yes", "redis/redis#12761", nodes_conf, Redis 7.4.3]
      - [valkey, 70200, 80102, 70200, cluster-enabled, "yes", "valkey-io/valkey#774", nodes_conf, Valkey 8.1.3]
      - [redis, 70409, 70409, 999999, cluster-announce-ip, "*[g-z]*", "redis/redis#15183", host_name, Redis 7.4.10]
      - [redis, 80603, 80603, 999999, cluster-announce-ip, "*[g-z]*", "redis/redis#15183", host_name, Redis 8.6.4]
      - [valkey, 80000, 80002, 999999, aclfile, "?*", "valkey-io/valkey#1832", acl_load, Valkey 8.0.3]
      - [valkey, 90100, 90100, 999999, aclfile, "?*", "valkey-io/valkey#3915", alldbs, Valkey 9.1.1]
      - [valkey, 90100, 90100, 999999, dual-channel-replication-enabled, "yes", "valkey-io/valkey#4103", hash_expiry,
        Valkey 9.1.1]
sql: |
  -- The table "known" was last updated in December 2026.
  SELECT k.bug AS bug, k.what AS what, k.instead AS instead, u.name AS target, MIN(n.node) AS node,
    k.setting AS setting, c.value AS value
  FROM upgrade AS u
  -- A target version such as 9.1 means the newest patch release, so it is compared as 9.1.99.
  JOIN known AS k ON k.flavour = u.flavour AND u.version_num BETWEEN k.low AND k.high
  JOIN node AS n ON n.version_num < k.before
  JOIN config AS c ON c.name = k.setting AND c.node = n.node AND c.value GLOB k.pattern
  GROUP BY k.bug
message: "{target} has a known bug: {what} ({bug})"
impact: "The upgrade may fail partway through, or a rollback may be impossible."
words:
  what:
    nodes_conf: a node may fail to load its nodes.conf on restart while the cluster still contains older versions
    host_name: the server does not start if cluster-announce-ip is a hostname
    acl_load: replicas crash on ACL LOAD
    alldbs: ACL SAVE writes the alldbs rule to the aclfile, so the file must be converted for a rollback
    hash_expiry: replicas never finish syncing if hash field expiration is used
explain: |
  Some releases have bugs that appear only during an upgrade. They are listed here by version, with the settings that
  trigger them.
topics: [upgrade]
evidence: [{ source: "{node} CONFIG GET {setting}", text: "{value}" }]
falsepositives:
  - "The distribution backports fixes without changing the version number."
references:
  - "redis/redis#12761"
  - "redis/redis#13468"
  - "redis/redis#15183"
  - "valkey-io/valkey#774"
  - "valkey-io/valkey#3915"
  - "valkey-io/valkey#4103"
fix:
  - advice:
      - text: Upgrade to {instead} or later instead.
