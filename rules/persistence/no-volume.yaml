title: A container does not store its data on a persistent volume
severity: warning
basis: observation
data_loss: true
harm: later
key: [deployment, what]
subjects: [node]
sql: |
  SELECT c.deployment AS deployment, MIN(c.node) AS node, COUNT(*) AS nodes, c.source AS place,
    IIF(c.nodes_kept = 0, 'identity', 'data') AS what, IIF(c.nodes_kept = 0, c.nodes_path, c.data_path) AS path,
    c.unused_volume AS volume, IIF(c.unused_volume IS NULL, NULL, 'beside') AS "case"
  FROM container AS c
  WHERE c.nodes_kept = 0 OR c.persists = 1 AND c.data_kept = 0 OR c.unused_volume IS NOT NULL
  GROUP BY c.deployment, what
message: "{place}: {node:node} stores its data in {path}, which is not on a persistent volume ({nodes:plural(server)}
  affected)"
impact: "A recreated container {what}."
words:
  what:
    identity: "starts as a new node without slots, while the other nodes keep trying to reach the old node"
    data: "starts empty, although persistence is enabled"
explain: |
  Files in a container, in an anonymous volume or in an emptyDir are lost after docker compose down, or when the pod
  moves. nodes.conf holds the node ID and slots, so a cluster node needs a volume even if it is only a cache.
evidence: [{ source: "{place}", text: "no named volume, bind mount or claim holds {path}" }]
falsepositives: ["A test cluster that is created from scratch each time."]
references: ["https://docs.docker.com/engine/storage/volumes/"]
fix:
  - advice:
      - text: Copy the files out of the running containers first, because a new volume starts empty.
      - text: Give each server its own volume for {path}, either a named volume or one from volumeClaimTemplates in a
          StatefulSet.
cases:
  beside:
    title: A volume is not mounted at the server's data directory
    message: "{place}: {node:node} writes to {path}, but its persistent volume is mounted at {volume}"
    fix:
      - advice:
          - text: Copy the files of the running servers to {volume} first, because the files are lost when a container
              is recreated.
          - text: Then set dir to {volume}, or mount the volume so that it contains {path}.
