title: A server that may belong to the deployment was not examined
severity: notice
basis: inference
rests_on: the addresses and ports of the other servers
key: [address]
subjects: { address: about }
sql: |
  SELECT g.address AS address, g.sought AS sought, IIF(g.requires_password = 1, 'locked', 'open') AS reply
  FROM guessed_address AS g
  WHERE g.sought IS NOT NULL
message: "{address} may be {sought}. rcdoctor only guessed this address, and therefore sent no password to it"
impact: "If the server belongs to this deployment, the report is incomplete, and rcdoctor will not repair that server."
words:
  sought:
    lost_member: a node whose address the cluster has lost
    moved_member: a node that is not at its announced address
    sentinel: a Sentinel of this deployment
    other_port: the second client port of a node
  reply: { locked: requires a password, open: responds without a password }
explain: |
  When a node is missing, rcdoctor tries likely addresses, such as nearby ports and the default port of Sentinel. Any
  process could be listening there. Passwords are therefore sent only to addresses that you, a member, a member's files
  or the last scan named. After you have named the address once, the next scan uses it as well.
evidence: [{ source: "{address} INFO", text: "{reply}" }]
falsepositives:
  - The server belongs to another deployment on the same hosts.
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/"]
fix:
  - advice:
      - text: If {address} belongs to this deployment, pass that address to rcdoctor too.
        rcdoctor: scan {all.seed} {address}
