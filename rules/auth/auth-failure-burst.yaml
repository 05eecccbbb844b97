title: A client keeps failing to log in
severity: warning
applies: ">=6.0"
key: [node, client_host]
subjects: [node]
sql: |
  WITH locked_out AS (
    SELECT DISTINCT r.master AS master, n.host AS host
    FROM replica_link AS r
    JOIN node AS n ON n.node = r.node
    WHERE r.status = 'down'
  ),
  logged_in AS (
    SELECT c.node AS node, c.host AS host, c.user AS user, MIN(c.age_seconds) AS age_seconds FROM client AS c
    WHERE c.own IS NOT 1 AND c.command NOT IN ('auth', 'hello', 'NULL') GROUP BY 1, 2, 3
  ),
  listed AS (
    SELECT c.node AS node FROM collection AS c WHERE c.collector = 'ACL LIST' AND c.status = 'ok'
  )
  SELECT l.node AS node, l.client_host AS client_host, SUM(l.count) AS failures, MIN(l.user) AS user,
    CAST(MIN(l.age_seconds) AS INTEGER) AS age_seconds,
    -- It is over if the same user has logged in from there since, or nobody has tried for minutes.
    CASE WHEN MIN(l.age_seconds) > 300 OR MIN(l.age_seconds) > MAX(5, MIN(i.age_seconds)) THEN 'notice'
      WHEN MIN(l.age_seconds) < 3 THEN 'error' END AS severity,
    CASE WHEN MIN(a.node) IS NOT NULL AND MAX(u.user) IS NULL
        THEN CASE WHEN MAX(n.uptime_seconds) < 86400 THEN 'there is no such user; one that was not saved is lost in a restart'
          ELSE 'there is no such user' END
      WHEN MAX(u.is_on) = 0 THEN 'the user is disabled'
      ELSE 'the password is wrong' END AS why,
    CASE WHEN MIN(a.node) IS NOT NULL AND MAX(u.user) IS NULL THEN l.node END AS without,
    CASE WHEN MAX(u.is_on) = 0 THEN l.node END AS off_on,
    CASE WHEN MAX(u.is_on) = 1 OR MIN(a.node) IS NULL THEN l.node END AS strict,
    CASE WHEN MIN(a.node) IS NOT NULL AND MAX(u.user) IS NULL THEN MAX(n.uptime_seconds) END AS uptime_seconds
  FROM acl_log AS l
  LEFT JOIN listed AS a ON a.node = l.node
  LEFT JOIN acl_user AS u ON u.node = l.node AND u.user = l.user AND u.origin = 'live'
  LEFT JOIN node AS n ON n.node = l.node
  LEFT JOIN logged_in AS i ON i.node = l.node AND i.host = l.client_host AND i.user = l.user
  -- A replica that connected right after the last failure was the one that failed, and has been repaired.
  LEFT JOIN client AS r ON r.node = l.node AND r.kind = 'replica' AND r.host = l.client_host AND r.user = l.user
    AND l.age_seconds - r.age_seconds BETWEEN -1 AND 3
  WHERE r.node IS NULL AND l.reason = 'auth'
    -- ACL LOG folds equal failures of a minute; an hour is "now" for somebody who looks at it.
    AND l.age_seconds < 3600
    AND NOT EXISTS (
      SELECT 1 FROM locked_out AS o WHERE o.master = l.node AND o.host = l.client_host
    )
  GROUP BY l.node, l.client_host
  -- A person mistypes a password a few times; a program with an old one fails at every connect.
  HAVING SUM(l.count) >= CASE MAX(u.is_on) WHEN 0 THEN 10 ELSE 20 END
message: "{client_host} failed to log in to {node:node} as {user}, last {age_seconds:duration} ago: {why}"
impact: "{failures:number} attempts failed: a client is locked out while this lasts, or someone is guessing passwords"
explain: |
  ACL LOG keeps the last refusals with user, address and count. Twenty failures from one host within an hour are not a
  typo: usually one instance of an application was not restarted after a password change, or its user exists on some
  nodes only, or was created with ACL SETUSER and never saved. If nobody knows the host, somebody is guessing passwords.
explains: [auth/logins-refused]
evidence:
  - { source: "{node:node} ACL LOG", text: "reason=auth, user {user}, {failures:number} times from {client_host}" }
  - { source: "{without:node} ACL LIST", text: "without {user}" }
  - { source: "{without:node} INFO server", text: "started {uptime_seconds:duration} ago" }
falsepositives:
  - "It is a replica with a wrong masterauth: that is replication/masterauth-wrong."
  - "The burst is more than an hour old."
references:
  - "https://redis.io/docs/latest/commands/acl-log/"
fix:
  - advice: |
      Recreate the user with its old permissions, and persist it: ACL SAVE if there is an aclfile, else CONFIG REWRITE:
        redis-cli -u redis://{without} ACL SETUSER {user} on '>PASSWORD' '~KEYS*' '&*' +@all -@dangerous
        redis-cli -u redis://{without} ACL SAVE         or CONFIG REWRITE
      If the user is still needed, enable it:
        redis-cli -u redis://{off_on} ACL SETUSER {user} on
      Identify the client and give it the right password:
        redis-cli -u redis://{strict} ACL LOG 20
      If nobody knows {client_host}, block it in the firewall.
tests:
  - name: a replica that has the right password now
    given:
      acl_log: [{ node: "h:9001", reason: auth, user: default, client_host: h, count: 50, age_seconds: 8.5 }]
      client: [{ node: "h:9001", kind: replica, user: default, host: h, age_seconds: 7 }]
    expect: []
  - name: an application with an old password
    given:
      acl_log:
        - { node: "h:9001", reason: auth, user: app, client_host: 10.0.0.7, count: 15, age_seconds: 12.5 }
        - { node: "h:9001", reason: auth, user: app, client_host: 10.0.0.7, count: 15, age_seconds: 80.0 }
    expect: [{ node: "h:9001", client_host: 10.0.0.7, failures: 30, age_seconds: 12, why: the password is wrong }]
  - name: a user that was never saved, after a restart
    given:
      acl_log: [{ node: "h:9001", reason: auth, user: shop, client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:9001", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:9001", origin: live, user: default, is_on: 1 }]
      node: [{ node: "h:9001", uptime_seconds: 30 }]
    expect: [{ node: "h:9001", without: "h:9001", strict: null, why: "there is no such user; one that was not saved is lost in a restart" }]
  - name: a user that was switched off
    given:
      acl_log: [{ node: "h:9001", reason: auth, user: shop, client_host: 10.0.0.7, count: 22, age_seconds: 1.0 }]
      collection: [{ node: "h:9001", collector: ACL LIST, status: ok }]
      acl_user: [{ node: "h:9001", origin: live, user: shop, is_on: 0 }]
    expect: [{ node: "h:9001", off_on: "h:9001", why: the user is disabled }]
  - name: somebody mistyped it, another ran a forbidden command, a third did so yesterday
    given:
      acl_log:
        - { node: "h:9001", reason: auth, user: app, client_host: 10.0.0.7, count: 3, age_seconds: 12.5 }
        - { node: "h:9001", reason: command, user: app, client_host: 10.0.0.8, count: 300, age_seconds: 12.5 }
        - { node: "h:9001", reason: auth, user: app, client_host: 10.0.0.9, count: 300, age_seconds: 86400.0 }
    expect: []
  - name: a replica with a wrong masterauth
    given:
      acl_log: [{ node: "h:9001", reason: auth, user: default, client_host: h, count: 3000, age_seconds: 1.0 }]
      node: [{ node: "h:9004", host: h }]
      replica_link: [{ node: "h:9004", master: "h:9001", status: down }]
    expect: []
  - name: the replicas there are fine, or belong to another master
    given:
      acl_log: [{ node: "h:9001", reason: auth, user: default, client_host: h, count: 3000, age_seconds: 1.0 }]
      node: [{ node: "h:9004", host: h }, { node: "h:9005", host: h }, { node: "g:9006", host: g }]
      replica_link:
        - { node: "h:9004", master: "h:9001", status: up }
        - { node: "h:9005", master: "h:9002", status: down }
        - { node: "g:9006", master: "h:9001", status: down }
    expect: [{ node: "h:9001", failures: 3000 }]
  - name: a client that is locked out now is an error
    given:
      acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 0.2 }]
    expect: [{ severity: error }]
  - name: it has logged in since
    given:
      acl_log: [{ node: "h:1", reason: auth, user: app, client_host: c, count: 90, age_seconds: 40 }]
      client: [{ node: "h:1", host: c, user: app, kind: normal, command: get, age_seconds: 30 }]
    expect: [{ severity: notice }]
