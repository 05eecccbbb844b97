title: A node accepts connections but does not respond
severity: error
basis: observation
client_effect: requests_hang
key: [node]
subjects: { node: node, master: about, successor: shard }
optional: [absent_member, attached_replica]
sql: |
  SELECT n.node AS node, n.port AS port, m.role AS role, m.master AS master, m.slot_count AS slot_count,
    COALESCE(m.fail_votes, 0) AS fail_votes, NULLIF(m.observers, 0) AS observers,
    -- A failover often leaves the new master without a live replica.
    -- A master that has no live replica is therefore the best guess for the node that was promoted.
    CASE WHEN m.role = 'master' AND m.slot_count = 0 THEN MIN(s.master) END AS successor,
    -- A frozen process also stops replying to cluster bus pings, whereas a node under CLIENT PAUSE still replies.
    IIF(m.fail_votes > 0 OR b.node IS NOT NULL, 'frozen', 'frozen_or_paused') AS why,
    CASE WHEN n.state <> 'unresponsive' THEN 'full_backlog'
      -- While a replica discards its old dataset, it sends only newlines to its master, which count as ACKs.
      WHEN n.node IN (SELECT a.replica FROM attached_replica AS a
        WHERE a.state = 'online' AND a.offset = 0 AND a.lag_seconds <= 2) THEN 'syncing'
      WHEN COALESCE(m.fail_votes, 0) = 0 AND b.node IS NULL THEN 'unexplained' END AS "case"
  FROM node AS n
  LEFT JOIN member AS m ON m.node = n.node
  LEFT JOIN shard AS s ON s.live_replicas = 0
  LEFT JOIN bus_silence AS b ON b.node = n.node
  WHERE n.state = 'unresponsive' OR n.node IN (SELECT a.node FROM absent_member AS a WHERE a.reason = 'hung')
  GROUP BY n.node
message: "{node:node} accepts connections but does not respond"
cause: "{why}"
impact: "Requests to the node hang until the client times out.{#cluster} A frozen node is marked as failed after
  cluster-node-timeout, and a master then fails over if it has an eligible replica.{/cluster}"
words:
  why:
    frozen_or_paused: "the process is frozen, CLIENT PAUSE is in effect, or a proxy does not forward the requests"
    frozen: "the process is frozen"
explain: |
  The operating system accepts a connection on behalf of the process, so connecting works even when the process itself
  is stalled. A server runs all commands in one thread: as long as that thread is stuck, the server responds to neither
  clients nor the cluster bus. Usually the process was stopped (SIGSTOP, a debugger, a frozen container or virtual
  machine), its memory was swapped out, the disk hangs, or one command runs for minutes, such as KEYS or DEL of a huge
  key. A busy script is different: after a while it makes the server reply with BUSY.
  To check manually: redis-cli PING connects and hangs. On the host, ps shows the process state: T (stopped), D (waiting
  for disk I/O) or R (running).
symptom_of: [responses, connections]
breaks: [replication, migration]
evidence:
  - { source: "connect to {node:address}", text: "accepted, then no response to any command" }
  - { source: "CLUSTER NODES of the other nodes", text: "{fail_votes} of {observers} mark it as failed" }
falsepositives:
  - "An unrelated process listens on the port. In that case, no cluster node or replica refers to this address."
  - "A node behind a slow link responds late: raise --timeout."
  - "A node that replies BUSY or LOADING is not frozen."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/management/optimization/latency/"
  - "redis/redis#6205"
fix:
  - advice:
      - text: "Check the process state. T means suspended, and D means waiting for the disk or swap."
        if: not in container
        shell: ps -C redis-server,valkey-server -o pid,stat,wchan:24,etime,cmd
        read_only: true
      - text: Check whether the container is paused, is at its CPU or memory limit, or is waiting for its volume.
        if: in container
        server: status
      - text: >-
          If the server is suspended, resume it. A master that was already replaced in a failover will lose its
          unreplicated writes.
        server: resume
      - text: Once the server responds, look for slow commands.
        rcdoctor: why slow {node}
cases:
  syncing:
    title: A replica does not respond during its full sync
    severity: warning
    basis: inference
    rests_on: the acknowledgements that its master still receives
    message: "{node:node} does not respond, but its master still hears from it at the end of a full sync"
    cause: "the replica is probably discarding its old dataset"
    impact: "Reads from the replica hang until it starts loading the new dataset."
    fix:
      - advice:
          - text: Wait, and scan again. With replica-lazy-flush yes, a replica discards its dataset in the background.
  full_backlog:
    title: A node does not respond, although its host is up
    basis: inferred_cause
    rests_on: a bus port that accepts connections while the client port does not
    message: "{node:node} does not respond, although its host accepts connections on the cluster bus port"
    cause: "the process is probably frozen, and waiting clients have filled its accept queue"
    evidence:
      - { source: "connect to {node:address}", text: "timed out, but its bus port is open" }
      - { source: "CLUSTER NODES of the other nodes", text: "{fail_votes} of {observers} mark it as failed" }
  unexplained:
    symptom: true
    message: "{node:node} accepts connections but does not respond: {why}"
