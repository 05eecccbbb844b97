tests:
  - name: one slot is missing
    given:
      cluster_info:
        - { node: "h:9001", state: ok, slots_ok: 16383, slots_pfail: 0, size: 3 }
        - { node: "h:9002", state: ok, slots_ok: 16383, slots_pfail: 0, size: 3 }
      config:
        - { node: "h:9001", name: cluster-require-full-coverage, value: "no", origin: live }
        - { node: "h:9002", name: cluster-require-full-coverage, value: "no", origin: live }
    expect: [{ nodes: 2, slots_ok: 16383, missing: 1 }]
  - name: the cluster stops, as it should by default
    given:
      cluster_info: [{ node: "h:9001", state: fail, slots_ok: 16383, slots_pfail: 0, size: 3 }]
      config: [{ node: "h:9001", name: cluster-require-full-coverage, value: "yes", origin: live }]
    expect: []
  - name: all slots are served
    given:
      cluster_info: [{ node: "h:9001", state: ok, slots_ok: 16384, slots_pfail: 0, size: 3 }]
      config: [{ node: "h:9001", name: cluster-require-full-coverage, value: "no", origin: live }]
    expect: []
  - name: no cluster yet
    given:
      cluster_info: [{ node: "h:9001", state: ok, slots_ok: 0, slots_pfail: 0, size: 0 }]
      config: [{ node: "h:9001", name: cluster-require-full-coverage, value: "no", origin: live }]
    expect: []
  - name: nodes that report fail, only suspect a master, or require full coverage and have not noticed yet
    given:
      cluster_info:
        - { node: "h:1", state: fail, slots_ok: 5461, slots_pfail: 0, size: 3 }
        - { node: "h:2", state: ok, slots_ok: 10923, slots_pfail: 5461, size: 3 }
        - { node: "h:3", state: ok, slots_ok: 16383, slots_pfail: 0, size: 3 }
      config:
        - { node: "h:1", name: cluster-require-full-coverage, value: "no", origin: live }
        - { node: "h:2", name: cluster-require-full-coverage, value: "no", origin: live }
        - { node: "h:3", name: cluster-require-full-coverage, value: "yes", origin: live }
        - { node: "h:3", name: cluster-require-full-coverage, value: "no", origin: /redis.conf }
        - { node: "h:3", name: appendonly, value: "no", origin: live }
    expect: []
