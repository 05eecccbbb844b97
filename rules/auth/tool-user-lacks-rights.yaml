title: The ACL user for this scan lacks permissions
severity: notice
basis: observation
applies: ">=6.0"
key: [what]
subjects: [node]
sql: |
  SELECT c.collector AS what, COUNT(*) AS nodes, MIN(c.node) AS node, MIN(c.detail) AS detail
  FROM collection AS c
  JOIN node AS n ON n.node = c.node AND n.state = 'answered'
  WHERE c.status = 'denied'
  GROUP BY c.collector
message: "rcdoctor's ACL user is not allowed to run {what} on {nodes:plural(node)}, so some rules were not evaluated"
impact: "The scan may have missed problems. The affected rules are listed as not evaluated."
explain: |
  The user that rcdoctor authenticated as lacks a permission. That is not a fault of the cluster, but a clean report may
  then be incomplete. The permissions that rcdoctor needs are all read-only. The ACL line that grants them is printed at
  the end of the report.
evidence: [{ source: "{node:node} {what}", text: "{detail}" }]
falsepositives:
  - The user is restricted on purpose, and the remaining checks are run as another user.
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/acl/"]
fix:
  - advice:
      - text: As an administrator, run the ACL SETUSER command from the end of this report on every node. Then persist
          the ACL users.
