title: Slots belong to no master
severity: critical
applies: ">=3.0"
key: [slots]
subjects: []
sql: |
  SELECT c.missing AS slots, c.missing_count AS slot_count, c.masters AS masters, c.frame AS frame
  FROM bus_coverage AS c
  -- Only if every master that anybody names was heard.
  WHERE c.missing_count > 0 AND c.unheard = 0 AND c.masters > 0
message: "{slot_count:plural(slot belongs|slots belong)} to no live master: {slots:slots} ({masters:plural(master)} heard, frame {frame})"
impact: "their keys can't be used; with full coverage required the whole cluster refuses requests"
explain: |
  The slots that all masters claim in their messages, put together, leave some out: they were deleted or never assigned, or their
  master failed and nobody has taken over.
explains:
  - traffic/slot-not-served
  - traffic/cluster-state-down
  - traffic/clusterdown
evidence:
  - { source: "the messages of {masters:plural(master)}", text: "nobody claims {slots}: frame {frame}" }
falsepositives:
  - "A master that is not in the capture: then this can't be determined."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Bring the master back, or give the slots to a node (rcdoctor fix does it with evidence):
        redis-cli --cluster check HOST:PORT
tests:
  - name: a deleted slot
    given:
      bus_coverage: [{ missing: "5", missing_count: 1, masters: 3, unheard: 0, frame: 9 }]
    expect: [{ slots: "5", slot_count: 1, masters: 3 }]
  - name: all there
    given:
      bus_coverage: [{ missing: "", missing_count: 0, masters: 3, unheard: 0, frame: 9 }]
    expect: []
  - name: a master that was not heard
    given:
      bus_coverage: [{ missing: "5", missing_count: 1, masters: 3, unheard: 1, frame: 9 }]
    expect: []
  - name: no master was heard
    given:
      bus_coverage: [{ missing: "0-16383", missing_count: 16384, masters: 0, unheard: 0, frame: 9 }]
    expect: []
