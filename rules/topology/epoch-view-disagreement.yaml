title: Nodes have a stale config epoch for a master
severity: notice
applies: ">=3.0"
key: [node]
subjects: [node]
confirm: 2s
sql: |
  SELECT a.subject AS node, a.config_epoch AS epoch, o.config_epoch AS seen_epoch, SUM(o.observers) AS observers
  FROM belief AS a
  JOIN belief AS o ON o.subject_id = a.subject_id AND o.own = 0 AND o.role = 'master' AND o.config_epoch <> a.config_epoch
    AND o.health IN ('ok', 'pfail')
  WHERE a.own = 1 AND a.role = 'master' AND a.slots <> ''
  GROUP BY a.subject_id
message: "{node:node} has config epoch {epoch}, but {observers:plural(node still has|nodes still have)} {seen_epoch}"
impact: "nothing fails; these nodes would resolve a conflict over its slots with a stale epoch"
explain: |
  A master sends its config epoch with every ping, so a new one is known everywhere after a second or two. Nodes that keep an
  old one have not heard from the master since: look for findings about bus ports and links.
explains: []
evidence:
  - { source: "CLUSTER NODES of {node}, own line", text: "config epoch {epoch}" }
  - { source: "CLUSTER NODES of {observers:plural(other node)}", text: "config epoch {seen_epoch}" }
falsepositives:
  - "A failover or a reshard happened a moment ago."
references:
  - "redis/redis#4335"
  - "redis/redis#10798"
fix:
  - title: "give {node} a new config epoch"
    risk: safe
    on: node
    run: [CLUSTER, BUMPEPOCH]
    check: { gone_within: 10s }
  - advice: |
      First repair the links between the nodes. If it persists, give the master a new epoch, which all must accept:
        redis-cli -u redis://{node} CLUSTER BUMPEPOCH
tests:
  - name: two nodes are behind
    given:
      belief:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 1, observers: 1 }
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 5, own: 0, observers: 2, health: ok }
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 0, observers: 3, health: ok }
    expect: [{ node: "h:9001", epoch: 7, seen_epoch: 5, observers: 2 }]
  - name: all agree
    given:
      belief:
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 1 }
        - { subject_id: aa, subject: "h:9001", role: master, slots: "0-9", config_epoch: 7, own: 0, observers: 5, health: ok }
    expect: []
  - name: a replica's epoch means nothing
    given:
      belief:
        - { subject_id: dd, subject: "h:9004", role: replica, slots: "", config_epoch: 7, own: 1 }
        - { subject_id: dd, subject: "h:9004", role: replica, slots: "", config_epoch: 1, own: 0, observers: 5, health: ok }
    expect: []
