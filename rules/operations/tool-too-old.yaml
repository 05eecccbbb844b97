title: The command line tool here is too old for what this cluster needs
severity: notice
applies: ">=3.0"
key: [machine, need]
subjects: []
sql: |
  WITH newest AS (SELECT MAX(n.version_num) AS number FROM node AS n WHERE n.flavour = 'redis'),
  need AS (
    SELECT t.machine AS machine, t.name AS tool, t.path AS path, t.version AS version,
      'redis-cli --cluster, which replaces redis-trib.rb, came with 5.0' AS need
    FROM tool AS t JOIN newest AS w
    WHERE t.name = 'redis-cli' AND t.version_num < 50000 AND w.number >= 50000
    UNION ALL
    SELECT t.machine, t.name, t.path, t.version, 'users other than default need the option --user, which came with 6.0'
    FROM tool AS t
    WHERE t.name = 'redis-cli' AND t.version_num < 60000
      AND EXISTS (SELECT 1 FROM node AS n WHERE n.user IS NOT NULL AND n.user <> 'default')
    UNION ALL
    SELECT t.machine, t.name, t.path, t.version,
      'its --cluster commands wait forever for a node that does not answer; the option -t came with 7.4'
    FROM tool AS t
    WHERE t.name = 'redis-cli' AND t.version_num BETWEEN 50000 AND 70399
      AND EXISTS (SELECT 1 FROM node AS n WHERE n.state IN ('timed_out', 'unresponsive'))
    UNION ALL
    SELECT t.machine, t.name, t.path, t.version, 'it refuses servers from 5.0 on, and has no password support'
    FROM tool AS t JOIN newest AS w
    WHERE t.name = 'redis-trib.rb' AND w.number >= 50000
      AND NOT EXISTS (
        SELECT 1 FROM tool AS c WHERE c.machine = t.machine AND c.name IN ('redis-cli', 'valkey-cli') AND c.version_num >= 50000
      )
  )
  SELECT d.machine AS machine, d.tool AS tool, d.path AS path, COALESCE(d.version, 'of an old version') AS version, d.need AS need
  FROM need AS d
  WHERE d.path IS NOT NULL
message: "{tool} {version} on {machine} is too old here: {need}"
impact: "commands suggested by guides and rcdoctor fail there, or hang"
explain: |
  Server and tools are released together. A newer redis-cli works with older servers, an older one with newer servers only as far as
  it knows their commands. valkey-cli works with Redis too.
explains: []
evidence:
  - { source: "{machine} {path}", text: "version {version}" }
falsepositives:
  - "Another, newer tool is first in the operator's PATH."
references:
  - "redis/redis#4288"
fix:
  - advice: |
      Install the tool that matches the server's version, on Debian and Ubuntu:
        apt-get install redis-tools          or          apt-get install valkey-tools
tests:
  - name: redis-cli 3.2 beside Redis 7
    given:
      tool: [{ machine: m, name: redis-cli, path: /usr/bin/redis-cli, version: 3.2.6, version_num: 30206 }]
      node: [{ node: "h:9001", flavour: redis, version_num: 70015, state: answered, user: default }]
    expect: [{ machine: m, tool: redis-cli, version: 3.2.6 }]
  - name: it would hang on a frozen node
    given:
      tool: [{ machine: m, name: redis-cli, path: /usr/bin/redis-cli, version: 7.0.15, version_num: 70015 }]
      node: [{ node: "h:9001", flavour: redis, state: unresponsive }]
    expect: [{ tool: redis-cli, version: 7.0.15 }]
  - name: redis-trib.rb and nothing newer
    given:
      tool: [{ machine: m, name: redis-trib.rb, path: /opt/redis-trib.rb }]
      node: [{ node: "h:9001", flavour: redis, version_num: 60205, state: answered }]
    expect: [{ tool: redis-trib.rb }]
  - name: new enough, nothing hangs, or not there
    given:
      tool:
        - { machine: m, name: redis-cli, path: /usr/bin/redis-cli, version: 7.0.15, version_num: 70015 }
        - { machine: m, name: redis-trib.rb, path: /opt/redis-trib.rb }
        - { machine: i, name: redis-trib.rb }
      node: [{ node: "h:9001", flavour: redis, version_num: 80203, state: answered, user: default }]
    expect: []
