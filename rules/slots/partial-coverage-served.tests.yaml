tests:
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
