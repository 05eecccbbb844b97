title: Two nodes share a data directory
severity: error
data_loss: true
blocks: [start]
key: [file, other_file]
subjects: [node, other]
sql: |
  SELECT f.node AS node, g.node AS other, f.file AS file, g.file AS other_file, f.data_folder AS folder,
    'same_directory' AS assumption
  FROM config_file AS f
  JOIN config_file AS g ON g.data_folder = f.data_folder AND g.host = f.host AND g.file > f.file
    AND g.deployment IS f.deployment
  WHERE f.cluster_enabled = 1 AND g.cluster_enabled = 1 AND f.folder_assumed IS NOT 1
    -- Two nodes can start in the same directory if their nodes.conf files have different names.
    -- Another rule reports a shared RDB or AOF file.
    AND f.nodes_file IS g.nodes_file
    -- Without a "dir" setting, each server uses its working directory, so the data directories may well differ.
    AND EXISTS (SELECT 1 FROM config AS c WHERE c.origin IN (f.file, g.file) AND c.name = 'dir')
message: "{file} and {other_file} both use {folder} as their data directory"
impact: "Both nodes are configured to use the same cluster config file (nodes.conf), so only one can run at a time. They
  may also overwrite each other's RDB and AOF files."
explain: |
  A node keeps nodes.conf, its RDB and its AOF in the directory set by dir, by default its working directory. Two nodes
  in one directory can coexist only if all of these settings differ: cluster-config-file, dbfilename, appendfilename
  and, since 7.0, appenddirname. Sharing any of these files causes data loss. A separate directory for each node avoids
  this risk.
breaks: [startup]
explains: [topology/nodes-conf-shared]
evidence: [{ source: "{file}", text: "{folder}" }, { source: "{other_file}", text: "{folder}" }]
falsepositives:
  - >-
    The files belong to different hosts. Set cluster-announce-ip or an address in bind so that rcdoctor can distinguish
    them.
references: ["redis/redis#8273"]
fix:
  - advice:
      - text: Give the server that uses {other_file} its own data directory (NEW_DIRECTORY). While that server is
          stopped, move only the files that it has written. The shared nodes.conf belongs to the node that ran last.
        on: other
        config: dir {NEW_DIRECTORY}
