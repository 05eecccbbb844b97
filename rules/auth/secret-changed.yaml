title: Pods run with different values of the same Secret
severity: critical
basis: observation
fix_kind: repair
blocks: [promotion, any_restart]
key: [secret, entry]
subjects: { new: about, old: about }
sql: |
  SELECT s.secret_name AS secret, s.secret_key AS entry,
    SUM(NOT s.accepted) AS outdated, SUM(s.accepted) AS current, MIN(s.changed_seconds) AS age_seconds,
    MIN(IIF(s.accepted, NULL, s.node)) AS old, MIN(IIF(s.accepted, s.node, NULL)) AS new,
    IIF(SUM(s.accepted) = 0, 'pending', NULL) AS "case"
  FROM pod_secret AS s
  -- Skip Sentinels.
  -- A Sentinel's Secret holds the password of the monitored servers, which may differ from the Sentinel's own password.
  JOIN member AS m ON m.node = s.node
  -- Pods read a Secret at startup.
  -- A pod can have an outdated password only if the Secret changed after the pod started.
  WHERE s.accepted OR s.changed_seconds IS NOT NULL
  GROUP BY s.secret_name, s.secret_key
  HAVING outdated > 0
message: "The pod {new:node} has the new password, but {old:node} still has the old one"
cause: "the Secret \"{secret}\" was changed {age_seconds:duration} ago, and not all pods have restarted since"
impact: >-
  No password works on all nodes. Clients fail on some nodes, and replication fails between pods with different
  passwords.
explain: |
  A server reads its password once, at startup. When the Secret changes, running pods keep the old password, and each
  pod that starts later gets the new one. A chart that generates the password may change it in an upgrade.
  Restarting the remaining pods one by one is not safe: a replica with the new password cannot sync from a master with
  the old one.
breaks: [saved_passwords]
explains: [auth/password-differs-between-nodes, auth/logins-refused, sentinel/login-refused]
evidence:
  - source: "the Secret {secret}, key {entry}"
    text: "accepted by {current:plural(pod)}, rejected by {outdated:plural(pod)}"
falsepositives:
  - "A password rotation is in progress, and the remaining servers are about to get the new one."
references: ["https://kubernetes.io/docs/concepts/configuration/secret/"]
fix:
  - { title: set the same password on all nodes, risk: disruptive, procedure: align-passwords }
  - advice:
      - text: >-
          If the change was not intended, restore the old value in the Secret "{secret}". Also restore the old password
          on the pods that started after the change.
      - text: >-
          To keep the new password, save it in a file (PASSWORD_FILE) and add it to the running servers. Don't
          restart the pods first, because a restarted replica can't sync from a master with the old password.
        rcdoctor: password --new-password-file {PASSWORD_FILE}
cases:
  pending:
    blocks: [any_restart]
    title: A Secret has a new password that the pods don't have yet
    severity: warning
    message: "{old:node} does not accept the password in the Secret \"{secret}\""
    cause: "the Secret was changed {age_seconds:duration} ago, and no pod has restarted since"
    impact: >-
      The servers reject clients that use the Secret's new password. Replication will fail for the next pod that
      restarts.
    fix:
      - advice:
          - text: If the change was not intended, restore the old value in the Secret "{secret}".
          - text: >-
              To keep the new password, save it in a file (PASSWORD_FILE) and add it to the running servers. Don't
              restart the pods first, because a restarted replica can't sync from a master with the old password.
            rcdoctor: password --new-password-file {PASSWORD_FILE}
