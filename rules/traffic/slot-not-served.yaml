title: A slot has no owner
severity: critical
applies: ">=3.0"
key: [node]
subjects: [node]
sql: |
  SELECT e.node AS node, SUM(e.count) AS count, COUNT(DISTINCT e.client) AS clients, MIN(e.first_frame) AS first_frame
  FROM traffic_error AS e
  WHERE e.code = 'CLUSTERDOWN' AND e.reason = 'Hash slot not served'
    -- A cluster that is being made: the slots came afterwards.
    AND NOT EXISTS (
      SELECT 1 FROM traffic_command AS c
      WHERE c.node = e.node AND c.command IN ('CLUSTER ADDSLOTS', 'CLUSTER ADDSLOTSRANGE') AND c.last_frame > e.last_frame
    )
  GROUP BY e.node
message: "{node:node} knows no owner for slots that clients ask for: {count:plural(refusal)} for {clients:plural(client)}, first in frame {first_frame}"
impact: "the keys of these slots can't be used"
explain: |
  The rest of the cluster works (cluster-require-full-coverage is no, or only this node lacks the slot), but the slot of the key
  has no owner: it was deleted with DELSLOTS, never assigned, or its owner was forgotten.
explains: []
evidence:
  - { source: "{node:node}", text: "-CLUSTERDOWN Hash slot not served: first in frame {first_frame}" }
falsepositives:
  - "Before slots are assigned to a new cluster."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      See which slots are missing, and give them back to the node with their keys; rcdoctor fix does it with evidence:
        redis-cli --cluster check {node}
tests:
  - name: a deleted slot
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2, first_frame: 5 }]
    expect: [{ node: "10.0.0.1:7001", count: 2, clients: 1 }]
  - name: the whole cluster is down, another code
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: The cluster is down, count: 2, first_frame: 5 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: ERR, reason: Hash slot not served, count: 2, first_frame: 5 }
    expect: []
  - name: slots are assigned afterwards
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2, first_frame: 5, last_frame: 7 }]
      traffic_command: [{ client: 10.0.0.8, node: "10.0.0.1:7001", command: CLUSTER ADDSLOTSRANGE, last_frame: 8 }]
    expect: []
  - name: before, at another node, another command
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: CLUSTERDOWN, reason: Hash slot not served, count: 2, first_frame: 5, last_frame: 7 }]
      traffic_command:
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: CLUSTER ADDSLOTS, last_frame: 7 }
        - { client: 10.0.0.8, node: "10.0.0.2:7001", command: CLUSTER ADDSLOTS, last_frame: 8 }
        - { client: 10.0.0.8, node: "10.0.0.1:7001", command: CLUSTER SLOTS, last_frame: 8 }
    expect: [{ count: 2 }]
