title: A client uses keys as the wrong type
severity: error
applies: ">=3.0"
key: [client, node, command]
subjects: { node: about, client: about }
parameters:
  minimum: { default: 3, unit: "refusals", meaning: "fewer may be typing errors" }
sql: |
  SELECT e.client AS client, e.node AS node, e.command AS command, SUM(e.count) AS count, MIN(e.first_frame) AS first_frame,
    MIN(e.stream) AS stream
  FROM traffic_error AS e
  WHERE e.code = 'WRONGTYPE'
  GROUP BY e.client, e.node, e.command
  HAVING SUM(e.count) >= :minimum
message: "{command} from {client} hits keys of another type on {node:node}: {count:plural(WRONGTYPE)}, first in frame {first_frame}"
impact: "these commands always fail"
explain: |
  A key is a string, a list, a hash, a set, a sorted set or a stream, and each command is for one of them. Two parts of an application
  that use the same name for different things, or two versions of it at the same time, collide like this.
explains: []
evidence:
  - { source: "{client} to {node:node}", text: "{command} answered -WRONGTYPE: first in frame {first_frame}, tcp.stream eq {stream}" }
falsepositives:
  - "A typo."
references:
  - "https://redis.io/docs/latest/develop/data-types/"
fix:
  - advice: |
      Find the key (rcdoctor keeps no key names; Wireshark shows it in frame {first_frame}) and give one of the uses another name.
tests:
  - name: GET of a list
    given:
      traffic_error: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: WRONGTYPE, count: 3, first_frame: 5, stream: 0 }]
    expect: [{ client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, count: 3 }]
  - name: few, another error
    given:
      traffic_error:
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: GET, code: WRONGTYPE, count: 2, first_frame: 5, stream: 0 }
        - { client: 10.0.0.9, node: "10.0.0.1:7001", command: INCR, code: ERR, count: 9, first_frame: 5, stream: 0 }
    expect: []
