tests:
  - name: two masters behind one host name
    given:
      probe: [{ kind: shared-name, node: "a:1", target: "db:1" }, { kind: shared-name, node: "b:1", target: "db:1" }]
      node:
        - { node: "a:1", role: master, cluster_enabled: 0 }
        - { node: "b:1", role: master, cluster_enabled: 0 }
    expect: [{ case: name, name: "db:1", masters: 2 }]
  - name: the other servers behind a host name are no independent masters
    given:
      probe:
        - { kind: shared-name, node: "a:1", target: "db:1" }
        - { kind: shared-name, node: "b:1", target: "db:1" }
        - { kind: shared-name, node: "c:1", target: "db:1" }
        - { kind: shared-name, node: "d:1", target: "db:1" }
        - { kind: shared-name, node: "e:1", target: "db:1" }
        - { kind: path, node: "a:1", target: "db:1" }
      node:
        - { node: "a:1", role: master, cluster_enabled: 0 }
        - { node: "b:1", role: replica, cluster_enabled: 0 }
        - { node: "c:1", role: master, cluster_enabled: 1 }
        - { node: "d:1", role: master, cluster_enabled: 0, service: ElastiCache }
        - { node: "e:1", role: master, cluster_enabled: 0 }
      sentinel_master: [{ node: "s:1", name: main, master: "e:1" }]
    expect: []
  - name: a Service in front of three masters
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: master }]
      node: [{ node: "h:1", role: master, state: answered, cluster_enabled: 0 }]
    expect: [{ case: masters }]
  - name: an address for reads
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: slave }]
      node: [{ node: "h:1", role: replica, state: answered, cluster_enabled: 0 }]
    expect: []
  - name: a master shares its address with replicas, and only other errors occur
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: slave }]
      node: [{ node: "h:1", role: master }, { node: "h:2", role: replica }]
      counter: [{ node: "h:1", name: errorstat_WRONGTYPE, total: 3, trend: growing }]
    expect: [{ node: "h:1", severity: notice }]
  - name: the proxies of a managed service
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: master }]
      node: [{ node: "h:1", role: master, service: azure }]
    expect: []
