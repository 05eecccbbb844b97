tests:
  - name: a replica outside of a cluster is open, and has neither password, also in its file
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica }]
      node: [{ node: "h:1", cluster_enabled: 0 }, { node: "h:2", cluster_enabled: 0 }]
      secret:
        - { node: "h:1", name: requirepass, is_set: 1 }
        - { node: "h:2", name: requirepass, is_set: 0 }
        - { node: "h:2", name: masterauth, is_set: 0 }
        - { node: "h:2", name: requirepass, is_set: 0, origin: /2.conf }
    expect: [{ node: "h:2" }]
  - name: a password was written into the file, and is not in effect yet
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }]
      node: [{ node: "h:1", auth_required: 0 }]
      secret: [{ node: "h:1", name: requirepass, is_set: 0 }, { node: "h:1", name: requirepass, is_set: 1, origin: /c }]
    expect: []
  - name: files of a pair without Sentinels
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica }]
      node: [{ node: "h:2", cluster_enabled: 0, origin: predicted }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }, { node: "h:2", name: requirepass, is_set: 0 }]
    expect: [{ node: "h:2", severity: warning }]
  - name: files of a pair with Sentinels
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica, master: "h:1" }]
      node: [{ node: "h:2", cluster_enabled: 0, origin: predicted }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }, { node: "h:2", name: requirepass, is_set: 0 }]
      sentinel_monitor: [{ node: "s:1", master: "h:1" }]
    expect: [{ node: "h:2", severity: null }]
  - name: files of a cluster
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica }]
      node: [{ node: "h:2", cluster_enabled: 1, origin: predicted }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }, { node: "h:2", name: requirepass, is_set: 0 }]
    expect: [{ node: "h:2", severity: null }]
  - name: a running pair
    given:
      member: [{ node: "h:1", role: master, slot_count: 16384 }, { node: "h:2", role: replica }]
      node: [{ node: "h:2", cluster_enabled: 0, origin: observed }]
      secret: [{ node: "h:1", name: requirepass, is_set: 1 }, { node: "h:2", name: requirepass, is_set: 0 }]
    expect: [{ node: "h:2", severity: null }]
