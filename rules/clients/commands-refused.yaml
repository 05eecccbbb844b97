title: Clients keep sending commands that a node rejects
severity: error
basis: observation
client_effect: requests_fail
blocks: [promotion]
applies: ">=6.2"
key: [node, error]
subjects: [node]
topics: ["{error}", "{command}", "{meaning}"]
confirm: 2s
optional: [command_stat, config_drift]
tables:
  # The column "ran" is 1 if the error occurs while the command runs, and 0 if the server rejects the command first.
  # The column "by_monitoring" is 1 if rcdoctor and other monitoring tools can also cause the error.
  error_code:
    columns: [error, ran, by_monitoring]
    rows:
      - [ERR, 1, 1]
      - [WRONGTYPE, 1, 0]
      - [EXECABORT, 1, 0]
      - [NOGROUP, 1, 0]
      - [NOPERM, 0, 1]
      - [CROSSSLOT, 0, 0]
      - [NOPROTO, 0, 0]
      - [UNBLOCKED, 0, 0]
      - [DENIED, 0, 0]
      - [MISCONF, 0, 0]
      - [NOREPLICAS, 0, 0]
      - [MASTERDOWN, 0, 0]
      - [OOM, 0, 0]
  # This table gives the likely meaning of ERR for each command. The matching row with the lowest rank is used.
  hint:
    columns: [rank, command, ran, role, meaning]
    rows:
      - [1, select, null, null, no_database]
      - [1, move, null, null, no_database]
      - [1, swapdb, null, null, no_database]
      - [1, "cluster|*", null, null, no_cluster]
      - [1, fcall_ro, null, null, read_only_function]
      - [2, "fcall*", null, null, function_fails]
      - [1, auth, null, null, no_password]
      - [1, hello, null, null, no_password]
      - [1, psync, null, null, no_save]
      - [1, sync, null, null, no_save]
      - [1, "bg*", null, null, no_save]
      - [1, "wait*", null, replica, replica]
      - [2, waitaof, null, null, no_aof]
      - [1, "eval*", null, replica, script_on_replica]
      - [2, "eval*", null, null, script_fails]
      - [3, "*", 0, null, rejected]
      - [4, "*incr*", null, null, no_number]
      - [4, "decr*", null, null, no_number]
      - [5, "*", null, null, arguments]
  monitoring:
    columns: [command]
    rows: [[cluster], [acl], [config], [client], [command], [commandlog], [slowlog], [latency], [memory], [module],
      [function], [time]]
  # Ignore these error codes in a capture, because other rules or cases report the errors.
  # BUSYGROUP is ignored because consumers routinely try to create an existing group at startup.
  other_code:
    columns: [code]
    rows: [["(null)"], [NOAUTH], [WRONGPASS], [NOPERM], [DENIED], [CLUSTERDOWN], [TRYAGAIN], [CROSSSLOT], [LOADING],
      [BUSY], [MISCONF], [OOM], [READONLY], [MASTERDOWN], [NOREPLICAS], [NOMASTERLINK], [EXECABORT], [NOSCRIPT],
      [WRONGTYPE], [BUSYGROUP], [NOPROTO]]
  other_reason:
    columns: [reason]
    rows: [[unknown command], [unknown subcommand], [max number of clients reached],
      [max number of clients + cluster connections reached], [invalid password],
      ["Client sent AUTH, but no password is set"], ["AUTH <password> called without any password configured"],
      [Protocol error]]
# The server does not report which command caused an error, so the query picks a command with a similar failure rate.
# If the rates per command were not measured, the query estimates the rates from the totals since startup.
# A failing CLUSTER SLOTS or CLUSTER SHARDS is named even at a low rate, because a cluster client stops at the first
# error. The finding is only a notice if the server has keys, because some clients just test for cluster mode.
# Three ERR replies per new connection are tolerated, because libraries try optional commands such as CLIENT SETINFO.
sql: |
  WITH measured AS MATERIALIZED (
    SELECT r.node AS node, SUBSTR(r.name, INSTR(r.name, '_') + 1) AS command, r.name GLOB 'cmdfailed_*' AS ran,
      r.difference AS times FROM rate AS r WHERE r.name GLOB 'cmd*'
    UNION ALL
    SELECT c.node, c.command, c.failed > c.rejected,
      r.difference * (c.failed + c.rejected) / (SELECT TOTAL(e.count) FROM error_stat AS e WHERE e.node = c.node)
    FROM rate AS r JOIN command_stat AS c ON c.node = r.node
    WHERE r.name = 'total_error_replies' AND r.node NOT IN (SELECT m.node FROM rate AS m WHERE m.name GLOB 'cmd*')
  ),
  failing AS (
    SELECT m.*, SUBSTR(m.command, 1, INSTR(m.command || '|', '|') - 1) IN (SELECT o.command FROM monitoring AS o)
      AND m.command NOT IN ('cluster|slots', 'cluster|shards') AS monitors FROM measured AS m
  )
  SELECT r.node AS node, k.error AS error, e.count AS count, CAST(r.difference AS INTEGER) AS now, f.command AS command,
    r.window_ms AS window_ms, COALESCE(UPPER(REPLACE(f.command, '|', ' ')), 'clients') AS asked,
    IIF(f.command LIKE 'cluster|%' AND n.keys > 0, 'notice', NULL) AS severity,
    CASE WHEN k.error <> 'ERR' THEN LOWER(k.error)
      WHEN f.command IS NOT 'select' AND EXISTS (SELECT 1 FROM command_stat AS s JOIN command_stat AS i
        WHERE s.node = r.node AND (s.command LIKE 'eval%' OR s.command LIKE 'fcall%') AND s.failed * 2 >= e.count
          AND i.node = r.node AND i.rejected * 2 >= e.count) THEN 'script_rejected'
      WHEN f.command IS NOT NULL THEN (SELECT h.meaning FROM hint AS h WHERE f.command GLOB h.command
        AND (h.ran IS NULL OR h.ran = f.ran) AND (h.role IS NULL OR h.role = n.role) ORDER BY h.rank LIMIT 1)
      ELSE IIF(n.command_count < (SELECT MAX(o.command_count) FROM node AS o), 'lacks_commands', 'err') END AS meaning
  FROM rate AS r
  CROSS JOIN error_code AS k ON r.name = 'errorstat_' || k.error
  JOIN error_stat AS e ON e.node = r.node AND e.error = k.error
  LEFT JOIN node AS n ON n.node = r.node
  LEFT JOIN failing AS f ON f.node = r.node AND f.command = (
    SELECT c.command FROM failing AS c WHERE c.node = r.node AND NOT c.monitors
      -- XGROUP CREATE and EVALSHA routinely fail with their own error codes.
      AND NOT EXISTS (SELECT 1 FROM rate AS o WHERE o.node = r.node AND o.difference * 2 >= c.times
        AND (c.command GLOB 'xgroup*' AND o.name = 'errorstat_BUSYGROUP'
          OR c.command GLOB 'evalsha*' AND o.name = 'errorstat_NOSCRIPT'))
      AND (c.times * 2 >= r.difference OR k.error = 'ERR' AND c.times >= 3 AND c.command LIKE 'cluster|%')
      AND (c.ran OR NOT k.ran OR c.times > 2 * (SELECT TOTAL(o.difference) FROM rate AS o
        WHERE o.node = r.node AND o.name GLOB 'errorstat_*' AND o.name <> r.name))
    ORDER BY c.times LIMIT 1)
  WHERE e.count >= 20 AND r.difference >= IIF(r.window_ms < 2000, 3, 5)
    AND (NOT k.by_monitoring OR r.difference >= IIF(r.window_ms < 2000, 6, 10)
      + (SELECT TOTAL(c.times) FROM failing AS c WHERE c.node = r.node AND c.monitors))
    AND NOT (k.error = 'ERR' AND f.command IS NULL
      AND NOT EXISTS (SELECT 1 FROM config_drift AS d WHERE d.node = r.node AND d.name = 'proto-max-bulk-len')
      AND r.difference <= 5 + 3 * (SELECT TOTAL(o.difference) FROM rate AS o
        WHERE o.node = r.node AND o.name = 'total_connections_received'))
message: "{node:node} replies to {asked} with {error}: {meaning}"
impact: "The affected requests fail, and many applications only log the error."
words:
  asked: { clients: clients }
  meaning:
    wrongtype: the key holds the wrong type for the command
    execabort: a transaction was aborted because one of its commands was rejected
    crossslot: the keys of one command are in different slots
    nogroup: the stream or consumer group does not exist
    noproto: the client requests a protocol version that the server does not support
    unblocked: a blocked client was forcibly unblocked
    denied: protected mode rejects clients from other hosts
    misconf: the node rejects writes because it can't save to disk
    noreplicas: too few replicas are in sync to accept writes
    masterdown: the replica rejects reads while it is disconnected from its master
    oom: the node has reached maxmemory
    noperm: the user lacks a permission
    err: the command is unknown on this node or has invalid arguments
    no_database: clients select a database that does not exist (by default, a cluster has only database 0)
    script_rejected: a command in a script is rejected, usually because it uses an undeclared key in another slot
    no_cluster: a cluster client is connected to a server that is not in cluster mode
    read_only_function: the function fails, is not loaded on this node, or lacks the no-writes flag
    function_fails: the function fails or is not loaded on this node
    no_password: clients send a password, but the node has no password set
    no_save: the node can't start a background save
    replica: the command can't be used on a replica
    no_aof: the command requires appendonly yes
    script_fails: a script fails
    script_on_replica: a script fails, possibly because it writes to this replica
    rejected: >-
      the command has the wrong number of arguments for this server version, or is not allowed on that connection
    no_number: the value is not a plain number, often because another client serializes it
    arguments: the arguments are probably invalid, or the key is missing or holds an unsuitable value
    lacks_commands: >-
      the node supports fewer commands than other nodes, because it runs an older version or lacks a module
  lead_up:
    subscribed: ". The connection is still in subscriber mode"
    arity: ". The server may be too old for an option, or an argument list may be empty"
    syntax: ". The server may be too old for an option"
  why:
    sentinel: ". The server is a Sentinel and stores no data"
    disabled: ". The command was probably disabled with rename-command or by the provider"
explain: |
  The first word of an error reply is its code. Servers count errors by code (INFO errorstats) and by command (INFO
  commandstats). An increase during the scan means that the errors are ongoing. A capture also shows the client.
  WRONGTYPE means that two parts or versions of an application use one key name for different data types. An unknown
  command is newer than the server, belongs to a module that is not loaded, or was renamed. Other errors usually come
  with a new version of the application, or with an application that was written for another kind of server. Keys,
  values and words that are not known commands are never shown.
symptom: true
symptom_of: [commands]
evidence:
  - source: "{node:node} INFO errorstats"
    text: "errorstat_{error}:count={count}, {now:number} of them within {window_ms:number} ms"
  - { source: "{node:node} INFO commandstats", text: "command that fails most often: {command}" }
falsepositives:
  - "An application that tests whether something exists, and expects the error."
  - "Client probes of older servers: HELLO, CLIENT SETINFO, COMMAND DOCS."
  - "A typo."
references:
  - "https://redis.io/docs/latest/commands/info/"
  - "https://redis.io/docs/latest/commands/"
  - "https://redis.io/docs/latest/develop/data-types/"
fix:
  - advice:
      - text: Capture the traffic to see which client sends the failing commands. Run this as root on the host of
          {node}.
        if: not in container
        rcdoctor: scan {node} --capture 5s
      - text: Look for the failing commands in the cmd field of the client list.
        run: CLIENT LIST TYPE normal
cases:
  capture:
    basis: observation
    key: [client, node, command, code]
    subjects: { node: about, client: about }
    topics: ["{code}"]
    optional: [flow]
    parameters:
      failures:
        default: 10
        unit: errors
        meaning: minimum number of failures of a command; fewer may be typos or probes
    sql: |
      -- A client may give up after a single failure of a startup command such as CLUSTER SLOTS.
      WITH given_up AS MATERIALIZED (
        SELECT DISTINCT f.client_host AS client, f.last_refused AS command FROM flow AS f
        WHERE f.last_refused IN ('CLUSTER SLOTS', 'CLUSTER SHARDS', 'CLUSTER NODES', 'SELECT')
          AND f.client_host NOT IN (SELECT o.client_host FROM flow AS o WHERE o.served > 0)
      ),
      failed AS (
        SELECT e.client AS client, e.node AS node, e.command AS command, e.code AS error, MIN(e.reason) AS text,
          SUM(e.count) AS count, c.calls AS calls, MIN(e.first_frame) AS first_frame, MIN(e.stream) AS stream
        FROM traffic_error AS e
        JOIN traffic_command AS c ON c.client = e.client AND c.node = e.node AND c.command = e.command
        WHERE e.code NOT IN (SELECT o.code FROM other_code AS o)
          AND NOT (e.code = 'ERR' AND COALESCE(e.reason, '') IN (SELECT o.reason FROM other_reason AS o))
          AND e.command NOT IN ('(unknown)', 'HELLO', 'CLIENT', 'CLIENT SETINFO', 'COMMAND DOCS', 'PSYNC', 'SYNC',
            'REPLCONF') AND e.optional IS NOT 1
        GROUP BY e.client, e.node, e.command, e.code
        HAVING SUM(e.count) >= :failures AND (SUM(e.count) * 2 >= c.calls
          -- These errors indicate a connection that is stuck in SUBSCRIBE or MULTI.
          -- That is a bug even if the client's other connections work.
          OR e.reason IN ('Can''t execute', 'MULTI calls can not be nested'))
          OR (e.client, e.command) IN (SELECT g.client, g.command FROM given_up AS g)
      )
      SELECT f.client AS client, f.node AS node, f.command AS command, f.error AS code, f.count AS count,
        f.calls AS calls, f.first_frame AS first_frame, f.stream AS stream,
        f.error || COALESCE(' ' || f.text, '') AS reason,
        CASE WHEN f.text = 'Can''t execute' THEN 'subscribed'
          WHEN f.text = 'wrong number of arguments' THEN 'arity' WHEN f.text = 'syntax error' THEN 'syntax'
          ELSE '' END AS lead_up
      FROM failed AS f
    message: "{command} from {client} failed {count:plural(time)} on {node:node} with \"{reason}\"{lead_up}"
    evidence:
      - source: "{client} to {node:node}"
        text: >-
          {command} returned -{reason}: first in frame {first_frame}, tcp.stream eq {stream}; {count} of
          {calls:plural(call)}
    fix:
      - advice:
          - text: >-
              Open the capture in Wireshark and read the full error in frame {first_frame}. Check what changed at that
              time in the application on {client}, its data or its scripts.
    symptom_of: []
  wrong_type:
    title: A client runs commands on keys of the wrong type
    basis: observation
    key: [client, node, command]
    subjects: { node: about, client: about }
    topics: ["{error}"]
    parameters:
      minimum: { default: 3, unit: refusals, meaning: minimum number of errors; fewer may be typos }
    sql: |
      SELECT e.client AS client, e.node AS node, e.command AS command, e.code AS error, SUM(e.count) AS count,
        MIN(e.first_frame) AS first_frame, MIN(e.stream) AS stream
      FROM traffic_error AS e
      WHERE e.code = 'WRONGTYPE'
      GROUP BY e.client, e.node, e.command
      HAVING SUM(e.count) >= :minimum
    message: "{command} from {client} accesses keys of the wrong type on {node:node} ({count:plural(WRONGTYPE error)})"
    evidence:
      - source: "{client} to {node:node}"
        text: "{command} returned -WRONGTYPE: first in frame {first_frame}, tcp.stream eq {stream}"
    fix:
      - advice:
          - text: >-
              Open the capture in Wireshark and find the key name in the request before frame {first_frame}. Make the
              application use a separate key for each data type.
    symptom_of: []
  unknown_command:
    title: A client sends commands that the node does not recognize
    basis: observation
    key: [client, node]
    subjects: { node: about, client: about }
    topics: ["{error}"]
    parameters:
      minimum: { default: 3, unit: refusals, meaning: minimum number of errors; fewer may be typos }
    sql: |
      SELECT e.client AS client, e.node AS node, e.code AS error, SUM(e.count) AS count,
        MIN(e.first_frame) AS first_frame, GROUP_CONCAT(DISTINCT e.command) AS commands,
        CASE WHEN EXISTS (SELECT 1 FROM traffic_sentinel AS s WHERE s.sentinel = e.node)
            OR EXISTS (SELECT 1 FROM traffic_command AS s
              WHERE s.node = e.node AND s.command LIKE 'SENTINEL%' AND s.errors < s.replies) THEN 'sentinel'
          -- Every server version has these commands, so "unknown command" means that the command was disabled.
          WHEN MAX(e.reason = 'unknown command' AND e.command IN ('CONFIG', 'CONFIG GET', 'CONFIG SET', 'KEYS', 'SCAN',
            'FLUSHDB', 'FLUSHALL', 'INFO', 'EVAL', 'EVALSHA', 'DEL')) THEN 'disabled'
          ELSE '' END AS why
      FROM traffic_error AS e
      WHERE e.code = 'ERR' AND e.reason IN ('unknown command', 'unknown subcommand')
        -- Skip optional commands that client libraries try on older servers, and HTTP or PROXY protocol headers.
        AND e.command NOT IN ('HELLO', 'COMMAND', 'COMMAND DOCS', 'CLIENT', 'CLIENT SETINFO', 'CLIENT NO-EVICT',
          'CLUSTER SHARDS', 'READONLY', 'POST', 'HOST:', 'PROXY')
        -- Client libraries expect some optional commands to fail. An unidentified command may be one of those.
        AND e.command <> '(unknown)' AND e.optional IS NOT 1
      GROUP BY e.client, e.node
      HAVING SUM(e.count) >= :minimum
    message: "{node:node} rejected {count:plural(request)} from {client} with \"unknown command\" ({commands}){why}"
    evidence:
      - { source: "{client} to {node:node}", text: "{commands}: unknown, first in frame {first_frame}" }
    fix:
      - advice:
          - text: Use the Sentinel class of the client library. That class looks up the master and sends all commands
              there.
            if: why = sentinel
          - text: Make the application avoid the disabled commands, or remove their rename-command lines from the config
              file.
            if: why = disabled
          - text: >-
              Open the capture in Wireshark and read the error in frame {first_frame}. If the command name is correct,
              compare the node's version, modules and rename-command lines with those of the other nodes.
            if: not why
    symptom_of: []
