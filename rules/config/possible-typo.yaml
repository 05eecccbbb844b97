title: A config or ACL file has a line that the server may reject
severity: warning
basis: observation
fix_kind: choice
key: [node, origin, file, line]
subjects: [node]
optional: [config]
sql: |
  SELECT p.node AS node, p.origin AS origin, p.file AS file, p.line AS line, p.text AS text, p.nearest AS nearest,
    CASE WHEN p.kind = 'doubtful-value' THEN 'value' WHEN p.nearest IS NULL THEN 'unnamed' ELSE 'named' END AS fault
  FROM config_problem AS p
  WHERE p.kind IN ('doubtful-directive', 'doubtful-value')
    -- A running server that lists a setting accepts the directive.
    AND NOT EXISTS (SELECT 1 FROM config AS c WHERE c.node = p.node AND c.origin = 'live' AND c.name = p.text)
  GROUP BY p.node, p.origin, p.file, p.line
message: "Line {line} of {file} may be invalid: {fault}"
impact: "If the server rejects the line, it will not start. Its version is unknown, or newer than this rcdoctor."
words:
  fault:
    named: the directive "{text}" is unknown, and may be a typo for "{nearest}"
    unnamed: the line does not begin with a known directive (not shown, because it may contain a password)
    value: "{text}"
explain: |
  New releases add directives, values and ACL rules. A line that rcdoctor does not know is therefore an error only if
  the server that will read the file is known to reject the line. The version comes from the running server, from the
  tag of an image, or from --server. If no version is known, prose and obvious typos are still errors.
  To check manually: start the same server version with a copy of the file, in an empty directory and on another port.
evidence: [{ source: "{file}:{line}", text: "{fault}" }]
falsepositives:
  - "A newer server, a fork or a module accepts the line."
references: ["https://redis.io/docs/latest/operate/oss_and_stack/management/config/", "src/config.c"]
fix:
  - title: correct the name of the directive
    risk: disruptive
    procedure: correct-file
  - advice:
      - text: Compare line {line} of {file} with the documentation of your server's version.
        shell: sed -n {line}p {file}
        read_only: true
