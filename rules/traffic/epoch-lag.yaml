title: A node has not learned the newest epoch
severity: warning
applies: ">=3.0"
key: [node]
subjects: [node]
parameters:
  seconds: { default: 5, unit: "s", meaning: "time in which an epoch reaches everybody" }
sql: |
  SELECT b.node AS node, b.current_epoch AS epoch, m.current_epoch AS newest, MIN(m.node) AS other, CAST(b.last_s - m.epoch_s AS INTEGER) AS seconds, b.last_frame AS frame
  FROM bus_node AS b
  JOIN bus_node AS m ON m.cluster = b.cluster AND m.current_epoch > b.current_epoch
  WHERE b.last_s - m.epoch_s >= :seconds AND m.current_epoch = (SELECT MAX(x.current_epoch) FROM bus_node AS x WHERE x.cluster = b.cluster)
  GROUP BY b.node
message: "{node:node} still reports epoch {epoch} while {other:node} reported {newest} {seconds:duration} earlier: frame {frame}"
impact: "its vote in an election does not count, and it does not see what the others have agreed on"
explain: |
  The current epoch is the cluster's logical clock. Every message carries it and whoever hears a higher one adopts it, so it is
  everywhere within a second or two. A node that stays behind hears nobody: its bus is cut in one direction, or it belongs
  to another cluster.
explains: []
evidence:
  - { source: "{node:node}", text: "current epoch {epoch} in its last message, frame {frame}; {other} said {newest} {seconds:duration} earlier" }
falsepositives:
  - "Two clusters in one capture, each with an epoch of its own."
  - "The first seconds after an election."
references:
  - "https://redis.io/docs/latest/operate/oss_and_stack/reference/cluster-spec/"
fix:
  - advice: |
      Check whether it receives what others send (CLUSTER LINKS, since 7.0), and whether it is in the same cluster:
        redis-cli -u redis://{node} CLUSTER NODES
tests:
  - name: six seconds behind
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 1, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
        - { node: "10.0.0.3:7001", cluster: 1, current_epoch: 6, epoch_s: 8.0, last_s: 9.0, last_frame: 91 }
    expect: [{ node: "10.0.0.1:7001", epoch: 5, newest: 7, other: "10.0.0.2:7001", seconds: 6 }, { node: "10.0.0.3:7001", epoch: 6 }]
  - name: not heard since, or equal
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 7.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 1, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
        - { node: "10.0.0.3:7001", cluster: 1, current_epoch: 7, epoch_s: 3.5, last_s: 7.5, last_frame: 91 }
    expect: []
  - name: two clusters
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 2, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
    expect: []
  - name: the newest of the own cluster counts
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 1, current_epoch: 7, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
        - { node: "10.0.0.3:7001", cluster: 2, current_epoch: 9, epoch_s: 3.0, last_s: 9.0, last_frame: 91 }
    expect: [{ node: "10.0.0.1:7001", newest: 7 }]
  - name: the same epoch, but in another cluster since long
    given:
      bus_node:
        - { node: "10.0.0.1:7001", cluster: 1, current_epoch: 5, epoch_s: 0.0, last_s: 9.0, last_frame: 90 }
        - { node: "10.0.0.2:7001", cluster: 1, current_epoch: 7, epoch_s: 8.0, last_s: 9.0, last_frame: 91 }
        - { node: "10.0.0.3:7001", cluster: 2, current_epoch: 7, epoch_s: 1.0, last_s: 9.0, last_frame: 91 }
    expect: []
