title: The RDB file path points to a system location, which indicates an attack
severity: critical
basis: observation
blocks: [promotion]
key: [node]
subjects: [node]
sql: |
  SELECT d.node AS node, d.value || '/' || f.value AS path
  FROM config AS d
  JOIN config AS f ON f.name = 'dbfilename' AND f.node = d.node AND f.origin = d.origin
  WHERE d.name = 'dir' AND (d.value GLOB '/var/spool/cron*' OR d.value GLOB '/etc/cron*' OR d.value GLOB '*/.ssh*'
    OR d.value GLOB '/etc/profile.d*' OR d.value = '/etc' AND f.value NOT GLOB '*.rdb'
    OR f.value IN ('crontab', 'authorized_keys') OR f.value GLOB '*.s[oh]' OR f.value GLOB '*.php'
    OR f.value GLOB '*.jsp')
message: "{node:node} is configured to save its RDB file as {path}. An attacker is trying to compromise the host"
impact: "The next successful save installs the attacker's cron job, SSH key, module or script."
explain: |
  Anyone who can run CONFIG SET can point dir and dbfilename at any file that the server may write, and control the
  file's content by writing keys. Worms do this to servers that are open to the internet.
breaks: [disk]
explains: [host/disk-fails, topology/nodes-conf-stale]
evidence: [{ node: node, config: dir }, { node: node, config: dbfilename }]
falsepositives:
  - An authorized penetration test.
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/"]
fix:
  - advice:
      - text: Close the port to untrusted hosts, restore dir and dbfilename, and change all passwords. If saves are
          failing, don't make the directory writable, because that would let the attack succeed.
      - text: Check when the file was last written. If the server has written it, treat the host as compromised.
        shell: ls -l -- {path}
        read_only: true
cases:
  reported:
    basis: observation
    explains: [persistence/rdb-save-failing]
    sql: |
      SELECT r.node AS node, r.source AS source, r.text AS text
      FROM reported_fault AS r WHERE r.kind = 'saves-to-system'
    message: >-
      {node:node} tries to save its RDB file where the system would execute it. An attacker is trying to compromise the
      host
    evidence: [{ source: "{source}", text: "{text}" }]
    fix:
      - advice:
          - text: Close the port to untrusted hosts, restore dir and dbfilename, and change all passwords. If saves are
              failing, don't make the directory writable, because that would let the attack succeed.
