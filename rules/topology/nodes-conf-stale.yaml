title: A nodes.conf does not match its node's state
severity: warning
applies: ">=3.0"
confirm: 2s
key: [node]
subjects: [node]
sql: |
  SELECT f.node AS node, f.file AS file,
    CASE WHEN f.state = 'missing' THEN 'the file is gone'
      WHEN f.state = 'empty' THEN 'the file is empty'
      WHEN f.my_id <> n.id THEN 'it was written by another node'
      WHEN w.role <> b.role THEN 'it says that the node is a ' || w.role
      WHEN COALESCE(w.master_id, '') <> COALESCE(b.master_id, '') THEN 'it names another master'
      WHEN w.slots <> b.slots THEN 'it has different slots'
      ELSE 'it knows ' || f.known_nodes || ' nodes' END AS what,
    COALESCE(w.role || ', slots ' || CASE w.slots WHEN '' THEN 'none' ELSE w.slots END, f.state) AS written,
    b.role || ', slots ' || CASE b.slots WHEN '' THEN 'none' ELSE b.slots END || ', ' || n.known_nodes || ' nodes' AS running
  FROM nodes_conf AS f
  JOIN node AS n ON n.node = f.node AND n.state = 'answered'
  JOIN belief AS b ON b.subject_id = n.id AND b.own = 1
  LEFT JOIN nodes_conf_member AS w ON w.node = f.node AND w.file = f.file AND w.is_self = 1
  WHERE f.state = 'empty'
    -- Only where its name is known: servers before 7.0 don't tell what their command line said.
    OR f.state = 'missing' AND (n.config_file <> '' OR EXISTS (
      SELECT 1 FROM config AS c WHERE c.name = 'cluster-config-file' AND c.node = f.node
    ))
    OR f.state = 'ok' AND f.my_id <> n.id
    -- A file that was written a moment ago is kept up, for example while slots move.
    OR f.state = 'ok' AND COALESCE(f.age_seconds, 60) > 5 AND (w.role <> b.role
      OR w.slots <> b.slots AND NOT EXISTS (SELECT 1 FROM open_slot AS o)
      OR COALESCE(w.master_id, '') <> COALESCE(b.master_id, '')
      -- Who is known from gossip only is written with the next change, and learned again after a restart.
      OR f.known_nodes * 2 < n.known_nodes)
message: "{file} does not match the state of {node:node}: {what}"
impact: "after its next restart the node comes back with a different identity, or with outdated slots and peers"
explain: |
  A node writes nodes.conf at each change of roles, slots or members, so the file and its own line in CLUSTER NODES agree
  within milliseconds. If they don't, writing failed (disk, permissions, a folder that was moved), the file was deleted or
  restored from a backup under the running server, or the server uses a different file.
  Ping times and failure flags are not compared: those are written only occasionally.
explains: []
evidence:
  - { source: "{file}", text: "{written}" }
  - { source: "{node:node} CLUSTER NODES", text: "{running}" }
falsepositives:
  - "The folder that was given is an older copy of the files, and the node runs elsewhere."
references:
  - "bitnami/charts#10774"
  - "src/cluster.c (clusterSaveConfig)"
fix:
  - title: "make {node} rewrite it"
    risk: safe
    on: node
    run: [CLUSTER, SAVECONFIG]
    check: { gone_within: 10s }
  - advice: |
      Make the node write the file now, which changes nothing else:
        redis-cli -u redis://{node} CLUSTER SAVECONFIG
      If that fails, check the disk and the permissions on the folder of {file} before the node is restarted.
tests:
  - name: deleted under a running node
    given:
      nodes_conf: [{ node: "h:9001", origin: /c, file: /d/nodes.conf, real_path: /d/nodes.conf, state: missing }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6, config_file: /c }]
      belief: [{ belief: 1, subject_id: a, subject: "h:9001", role: master, health: ok, slots: "0-5460", own: 1 }]
    expect: [{ node: "h:9001", what: the file is gone, written: missing }]
  - name: nobody knows what the file is called
    given:
      nodes_conf: [{ node: "h:9001", origin: /c, file: /d/nodes.conf, real_path: /d/nodes.conf, state: missing }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6, config_file: "" }]
      belief: [{ belief: 1, subject_id: a, subject: "h:9001", role: master, health: ok, slots: "0-5460", own: 1 }]
    expect: []
  - name: slots are on their way, and the file follows
    given:
      nodes_conf: [{ node: "h:9001", origin: /c, file: /d/1, real_path: /d/1, state: ok, my_id: a, known_nodes: 6, age_seconds: 0 }]
      nodes_conf_member: [{ node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, flags: "myself,master", slots: "20-5460", slot_count: 5441 }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      belief: [{ belief: 1, subject_id: a, subject: "h:9001", role: master, health: ok, slots: "10-5460", own: 1 }]
    expect: []
  - name: other slots, another id
    given:
      nodes_conf:
        - { node: "h:9001", origin: /c, file: /d/1, real_path: /d/1, state: ok, my_id: a, known_nodes: 6 }
        - { node: "h:9002", origin: /c, file: /d/2, real_path: /d/2, state: ok, my_id: x, known_nodes: 6 }
      nodes_conf_member:
        - { node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, flags: "myself,master", slots: "0-100", slot_count: 101 }
        - { node: "h:9002", file: /d/2, id: x, is_self: 1, role: master, flags: "myself,master", slots: 5461-10922, slot_count: 5462 }
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }, { node: "h:9002", id: b, state: answered, known_nodes: 6 }]
      belief:
        - { belief: 1, subject_id: a, subject: "h:9001", role: master, health: ok, slots: "0-5460", own: 1 }
        - { belief: 2, subject_id: b, subject: "h:9002", role: master, health: ok, slots: 5461-10922, own: 1 }
    expect: [{ node: "h:9001", what: it has different slots }, { node: "h:9002", what: it was written by another node }]
  - name: they agree
    given:
      nodes_conf: [{ node: "h:9001", origin: /c, file: /d/1, real_path: /d/1, state: ok, my_id: a, known_nodes: 6 }]
      nodes_conf_member:
        - { node: "h:9001", file: /d/1, id: a, is_self: 1, role: replica, master_id: m, flags: "myself,replica", slots: "", slot_count: 0 }
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      belief: [{ belief: 1, subject_id: a, subject: "h:9001", role: replica, master_id: m, health: ok, slots: "", own: 1 }]
    expect: []
  - name: it was written before the node met the others
    given:
      nodes_conf: [{ node: "h:9001", origin: /c, file: /d/1, real_path: /d/1, state: ok, my_id: a, known_nodes: 1 }]
      nodes_conf_member: [{ node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, flags: "myself,master", slots: "0-1", slot_count: 2 }]
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      belief: [{ belief: 1, subject_id: a, subject: "h:9001", role: master, health: ok, slots: "0-1", own: 1 }]
    expect: [{ node: "h:9001", what: it knows 1 nodes }]
  - name: somebody is being met just now, or is known from gossip only
    given:
      nodes_conf: [{ node: "h:9001", origin: /c, file: /d/1, real_path: /d/1, state: ok, my_id: a, known_nodes: 5 }]
      nodes_conf_member:
        - { node: "h:9001", file: /d/1, id: a, is_self: 1, role: master, flags: "myself,master", slots: "0-1", slot_count: 2 }
      node: [{ node: "h:9001", id: a, state: answered, known_nodes: 6 }]
      belief:
        - { belief: 1, subject_id: a, subject: "h:9001", role: master, health: ok, slots: "0-1", own: 1 }
        - { belief: 2, subject_id: z, subject: "h:9009", role: master, health: handshake, slots: "", own: 0 }
    expect: []
  - name: a node that was never started
    given:
      nodes_conf: [{ node: "h:9001", origin: /c, file: /d/nodes.conf, real_path: /d/nodes.conf, state: missing }]
    expect: []
