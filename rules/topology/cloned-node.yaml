title: Two running servers have the same node ID
severity: critical
basis: observation
data_loss: true
fix_kind: repair
blocks: [promotion]
proved_by_files: true
key: [node, clone]
subjects: [node, clone]
sql: |
  -- Sort the two addresses, so that the result does not depend on which server rcdoctor reached first.
  SELECT MIN(c.target, p.target) AS node, MAX(c.target, p.target) AS clone, p.detail AS id,
    c.layer AS layer
  FROM broken_connection AS c
  JOIN probe AS p ON p.node = c.target AND p.result = 'clone'
  WHERE c.result = 'clone'
message: "{node:node} and {clone:node} have the same node ID"
cause: "one server was cloned from the other, including its nodes.conf"
impact: "The cluster treats both servers as one node. Clients are redirected to either server, so their datasets
  diverge."
explain: |
  A node is identified by the ID in its nodes.conf, not by its address. Copying a host, an image or a data directory
  copies the ID, too. Both servers then use the same node ID on the cluster bus, and the other nodes keep the address of
  the most recent sender.
  To check manually: CLUSTER MYID returns the same ID on both servers, but run_id in INFO server differs.
breaks: [address]
explains: [replication/rogue-replica, network/address-lost, topology/node-identity-lost, topology/cluster-not-formed,
  topology/config-epoch-collision, network/announce-ip-wrong, network/announce-bus-port-wrong, topology/node-down,
  topology/replica-node-down]
evidence:
  - { source: "CLUSTER MYID of both", text: "{id}" }
  - { node: node, info: run_id }
falsepositives:
  - "One server has two addresses. Both addresses then report the same run_id."
  - "The node moved to a new address. In that case, the address changes only once."
  - "A capture on both sides of a NAT, which shows each message twice."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - title: "assign a new node ID to each server, if all of them are empty"
    risk: disruptive
    procedure: reset-clones
  - advice:
      - text: "Compare the run_id values to confirm that these are two different servers. Two hosts with the same IP
          address cause similar symptoms."
        run: INFO server
      - if: clone
        on: clone
        run: INFO server
      - text: Find out which server is the clone. It must not run with the same node ID, but may have writes that the
          original lacks. It can join as a new node once it starts without its nodes.conf, AOF and RDB files.
cases:
  logged:
    basis: observation
    optional: [log_event]
    sql: |
      -- When two servers share a node ID, the other nodes keep logging address changes for that ID.
      -- These messages reveal a clone even if rcdoctor did not reach it.
      SELECT n.node AS node, NULL AS clone, n.id AS id, 'address' AS layer, e.file AS file, e.text AS text,
        MAX(e.recent_count) AS times
      FROM node AS n
      JOIN log_event AS e ON e.subject_id = n.id AND e.kind = 'address-changed'
      WHERE e.recent_count >= 10 AND e.age_seconds < 30
        AND NOT EXISTS (SELECT 1 FROM probe AS p WHERE p.result = 'clone' AND p.detail = n.id)
        -- Two nodes that announce the same address cause the same log messages as a cloned node, so skip such nodes.
        AND NOT EXISTS (SELECT 1 FROM address_claim AS a WHERE a.address = n.node AND a.own = 1 AND a.id <> n.id)
      GROUP BY n.node
    message: "{node:node} and another server have the same node ID: one server was cloned from the other, including its
      nodes.conf"
    evidence:
      - { source: "{file}", text: "{text} ({times}x)" }
      - { node: node, info: run_id }
  capture:
    basis: observation
    sql: |
      SELECT c.id AS id, MIN(c.node, c.other_node) AS node, MAX(c.node, c.other_node) AS clone, c.since_at AS at,
        c.since_frame AS frame
      FROM bus_collision AS c
      WHERE c.kind = 'node_id'
    evidence:
      - { source: "the cluster bus, {at}", text: "messages of {id} from {node} and {clone} alternately: frame {frame}" }
    breaks: [bus, election, slot_owners, routing]
    explains: [topology/config-epoch-collision, traffic/moved-loop, network/announce-ip-wrong,
      replication/full-sync-loop]
