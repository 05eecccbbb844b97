tests:
  - name: a master shares its address with replicas, and only other errors occur
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: slave }]
      node: [{ node: "h:1", role: master }, { node: "h:2", role: replica }]
      error_stat: [{ node: "h:1", error: WRONGTYPE, count: 3 }]
    expect: [{ node: "h:1", severity: notice }]
  - name: the proxies of a managed service
    given:
      probe: [{ kind: same-server, node: "h:1", ok: 0, detail: master }]
      node: [{ node: "h:1", role: master, service: azure }]
    expect: []
