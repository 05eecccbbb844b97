title: A password is sent in plain text
severity: warning
harm: later
key: [client, node]
subjects: { node: node, client: about }
sql: |
  SELECT p.client AS client, p.node AS node, SUM(p.count) AS count, MIN(p.first_frame) AS first_frame,
    GROUP_CONCAT(DISTINCT p.command) AS commands
  FROM clear_password AS p
  WHERE p.loopback = 0
  GROUP BY p.client, p.node
message: "{client} sent a password to {node:node} in plain text {count:plural(time)}"
impact: "Anyone who can capture this traffic can read the password. The capture file also contains the password."
explain: |
  AUTH, HELLO with AUTH, CONFIG SET of a password, ACL SETUSER and MIGRATE with AUTH carry the password unencrypted.
  Without TLS anyone on the network path can read it. rcdoctor never stores or displays the password, but the capture
  file contains it. Treat the file as a secret.
evidence: [{ source: "{client} to {node:node}", text: "{commands}: frame {first_frame}" }]
falsepositives: ["Local traffic does not leave the host."]
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/security/encryption/"]
fix:
  - advice:
      - text: Delete the capture, which contains the password. If you have shared the capture, change the password.
      - text: Enable TLS for clients and between nodes, or isolate the network.
