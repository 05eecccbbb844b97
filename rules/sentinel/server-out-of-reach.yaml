title: A Sentinel cannot reach a running server
severity: error
basis: observation
for: replication
key: [server]
subjects: { server: node, master: about, watched: shard }
confirm: 2s
optional: [authentication, sentinel_replica]
sql: |
  SELECT c.target AS server, COUNT(DISTINCT c.origin) AS sentinels, MIN(c.origin) AS node, MIN(m.master) AS master,
    MIN(m.name) AS name,
    -- Sentinels must reach each other to fail over.
    -- An unreachable Sentinel therefore also puts the monitored master at risk.
    CASE WHEN n.role = 'sentinel' THEN MIN(m.master) END AS watched,
    c.purpose AS purpose, c.layer AS layer, MAX(c.since_seconds) AS since_seconds, c.source AS source,
    CASE WHEN n.state = 'tls' THEN 'tls' WHEN t.node IS NOT NULL THEN 'tls_port'
      WHEN c.result = 'silent' THEN 'silent'
      WHEN c.result = 'protected' THEN 'protected' ELSE 'errors' END AS how,
    CASE WHEN n.state = 'tls' OR t.node IS NOT NULL THEN n.node END AS encrypted,
    CASE WHEN n.state <> 'tls' THEN n.node END AS plain,
    CASE WHEN c.result = 'silent' AND n.state <> 'tls' THEN MIN(c.origin) END AS blocked,
    CASE WHEN c.result = 'silent' AND n.state <> 'tls' THEN n.host END AS host, n.port AS port,
    CASE WHEN c.result = 'silent' AND is_loopback(n.host) THEN n.host END AS loopback,
    CASE WHEN n.role = 'master' AND MAX(m.master = c.target) = 0 THEN c.target END AS deposed,
    CASE WHEN n.role = 'master' AND MAX(m.master = c.target) = 0 THEN 'replaced' ELSE '' END AS split,
    IIF(n.state = 'tls' OR t.node IS NOT NULL, GROUP_CONCAT(DISTINCT host_of(c.origin)), NULL) AS client_host
  FROM broken_connection AS c
  JOIN node AS n ON n.node = c.target AND n.state IN ('answered', 'tls')
  LEFT JOIN sentinel_master AS m ON m.node = c.origin AND (m.master = c.target OR n.role IS 'sentinel'
    OR (m.node, m.name, c.target) IN (SELECT r.node, r.name, r.replica FROM sentinel_replica AS r))
  LEFT JOIN config AS t ON t.name = 'tls-port' AND t.node = n.node AND t.origin = 'live' AND t.value + 0 = n.port
    AND c.result = 'silent'
  -- Skip authentication failures, because sentinel/login-refused and sentinel/peer-refused report these failures.
  WHERE c.purpose = 'watch' AND c.layer <> 'login'
    AND (c.origin, c.target, 'sentinel_peer', 'running', '+ping') NOT IN (
      SELECT a.origin, a.target, a.purpose, a.variant, COALESCE(a.missing, '') FROM authentication AS a)
  GROUP BY c.target
message: "{server:node} is up, but {sentinels:plural(Sentinel)} cannot reach it"
cause: "{how}{split}"
impact: >-
  Each affected Sentinel considers the server down. This can cause a needless failover or prevent a necessary one.
words:
  how:
    tls: the server requires TLS, which the Sentinels do not use
    tls_port: Sentinel requests get no response on this TLS-only port
    silent: "requests to the server time out"
    protected: the server is in protected mode
    errors: the server replies with errors
  split:
    replaced: . The server runs as a master, but the Sentinels list it as a replica
explain: |
  Sentinels rely on their own connections. A firewall between their hosts and the server, a bind address that they
  cannot reach, protected mode, or TLS on one side only makes a healthy server appear down to the Sentinels, while other
  clients are served.
  To check manually: SENTINEL MASTER NAME shows s_down, and redis-cli PING from the host of the Sentinel fails.
breaks: [sentinel_discovery]
explains: [replication/two-masters]
may_cause: [auth/clients-fail-tls]
evidence:
  - { source: "{source}", text: "{server} s_down for {since_seconds:duration}" }
  - { source: "connect to {plain:address}", text: "responds to rcdoctor" }
falsepositives:
  - "The server was frozen until a moment ago. rcdoctor checks twice to rule this out."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/sentinel/"
fix:
  - advice:
      - text: First move the clients away from that server, and back up its dataset. As soon as the Sentinels reach the
          server, they make it a replica, which discards its recent writes.
        if: deposed
        on: deposed
        cli: --rdb old-master.rdb
      - text: Enable tls-replication in each Sentinel's config file, and set tls-port, tls-cert-file, tls-key-file and
          tls-ca-cert-file.
        if: encrypted
      - text: Then restart the Sentinels one at a time.
        if: encrypted
        server: restart
        optional: true
        on: all.sentinels
      - text: Sentinels in containers or on other hosts can't reach the server at {loopback}. Give them the server's
          network address.
      - text: Test the server's port from the Sentinel. If the test fails, check the firewall and the server's bind
          setting.
        if: blocked
        on: blocked
        shell: nc -zv -w 3 {host} {port}
        read_only: true
      - text: Set a password on the server, and give that password to its Sentinels, replicas and clients. Protected
          mode refuses other hosts only while no password is set. PASSWORD_FILE is a file with the password.
        if: how = protected
        rcdoctor: password {all.seed} {server} --new-password-file {PASSWORD_FILE}
      - text: Run this on a Sentinel's host to see which error the server returns.
        if: how = errors
        on: server
        run: PING
