tests:
  - name: most links are young
    given:
      bus_link:
        - { observer: "h:9001", peer: "h:9002", direction: to, age_ms: 9000 }
        - { observer: "h:9001", peer: "h:9003", direction: to, age_ms: 4000 }
      node:
        - { node: "h:9001", uptime_seconds: 90000 }
        - { node: "h:9002", uptime_seconds: 90000 }
        - { node: "h:9003", uptime_seconds: 90000 }
    expect: [{ node: "h:9001", young: 2, links: 2, direction: from, youngest_seconds: 4 }]
  - name: the links to one node, and only those
    given:
      bus_link:
        - { observer: "h:9001", peer: "h:9003", direction: to, age_ms: 1000 }
        - { observer: "h:9002", peer: "h:9003", direction: to, age_ms: 700 }
        - { observer: "h:9001", peer: "h:9002", direction: to, age_ms: 90000000 }
        - { observer: "h:9002", peer: "h:9001", direction: to, age_ms: 90000000 }
        - { observer: "h:9003", peer: "h:9001", direction: to, age_ms: 90000000 }
        - { observer: "h:9003", peer: "h:9002", direction: to, age_ms: 90000000 }
        - { observer: "h:9003", peer: "h:9001", direction: from, age_ms: 1000 }
        - { observer: "h:9002", peer: "h:9003", direction: from, age_ms: 90000000 }
      node:
        - { node: "h:9001", uptime_seconds: 90000 }
        - { node: "h:9002", uptime_seconds: 90000 }
        - { node: "h:9003", uptime_seconds: 90000 }
    expect: [{ node: "h:9003", direction: to, young: 2, links: 2, youngest_seconds: 0 }]
  - name: the others were started a moment ago
    given:
      bus_link: [{ observer: "h:9001", peer: "h:9002", direction: to, age_ms: 9000 }]
      node: [{ node: "h:9001", uptime_seconds: 90000 }, { node: "h:9002", uptime_seconds: 12 }]
    expect: []
  - name: one of two links
    given:
      bus_link:
        - { observer: "h:9001", peer: "h:9002", direction: to, age_ms: 9000 }
        - { observer: "h:9001", peer: "h:9003", direction: to, age_ms: 90000000 }
      node:
        - { node: "h:9001", uptime_seconds: 90000 }
        - { node: "h:9002", uptime_seconds: 90000 }
        - { node: "h:9003", uptime_seconds: 90000 }
    expect: []
  - name: a node that has just started, and an incoming link that is the other end's
    given:
      bus_link:
        - { observer: "h:1", peer: "h:2", direction: to, age_ms: 9000 }
        - { observer: "h:2", peer: "h:3", direction: from, age_ms: 9000 }
      node:
        - { node: "h:1", uptime_seconds: 12 }
        - { node: "h:2", uptime_seconds: 90000 }
        - { node: "h:3", uptime_seconds: 90000 }
    expect: []
