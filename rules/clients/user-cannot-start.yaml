title: An ACL user lacks permissions that its client library needs to start
severity: error
basis: observation
blocks: [promotion]
applies: ">=7.0"
key: [user]
subjects: [node]
topics: [NOPERM]
sql: |
  SELECT p.user AS user, MIN(p.node) AS node, COUNT(DISTINCT p.node) AS nodes, p.library AS library,
    REPLACE(GROUP_CONCAT(DISTINCT UPPER(REPLACE(p.command, '|', ' '))), ',', ', ') AS commands,
    GROUP_CONCAT(DISTINCT IIF(is_dangerous(p.command), NULL, '+' || p.command)) AS grant,
    IIF(p.library IS NULL, 'unnamed', 'named') AS needs
  FROM user_permission AS p
  LEFT JOIN node AS n ON n.node = p.node
  -- Only cluster clients need COMMAND, which tells them where the keys of a request are.
  WHERE p.allowed = 0 AND (p.command <> 'command' OR n.cluster_enabled IS NOT 0)
  GROUP BY p.user
message: "User \"{user}\" lacks permission to run {commands} on {nodes:plural(node)}. {needs}"
impact: "The client fails at startup, often with an error that does not mention permissions."
words:
  needs:
    named: "Without this permission, {library} can't start"
    unnamed: Without this permission, most cluster clients can't start
explain: |
  A cluster client reads the slot map before it sends any command, and some libraries also send COMMAND or PING. None of
  these commands is in the ACL categories read or write. With --as-user NAME and --library NAME, rcdoctor checks each
  node with ACL DRYRUN. It skips commands that the library can work without, such as CLIENT SETINFO.
breaks: [commands]
explains: [clients/rights-missing]
evidence:
  - { source: "{node:node} ACL DRYRUN {user}", text: "refused: {commands}" }
falsepositives:
  - "Another version of the library, or one that is configured not to send the command."
references:
  - "https://redis.io/docs/latest/commands/acl-dryrun/"
fix:
  - advice:
      - text: Grant the commands on all nodes.
        on: all.servers
        run: ACL SETUSER {user} {grant:words}
      - on: all.servers
        run: ACL SAVE
