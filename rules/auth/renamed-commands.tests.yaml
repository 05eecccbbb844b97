tests:
  - name: CONFIG was taken away
    given:
      collection:
        - { node: "h:1", collector: CONFIG GET, status: renamed, detail: "ERR unknown command 'CONFIG'" }
        - { node: "h:1", collector: INFO, status: ok }
    expect: [{ node: "h:1", what: CONFIG GET }]
  - name: an old server, a refusal for lack of permissions
    given:
      collection:
        - { node: "h:1", collector: FUNCTION LIST, status: unsupported, detail: this version has no such command }
        - { node: "h:2", collector: CONFIG GET, status: denied, detail: NOPERM }
    expect: []
  - name: a cloud service keeps CONFIG to itself
    given:
      node: [{ node: "h:1", service: Upstash }, { node: "h:2" }]
      collection: [{ node: "h:1", collector: CONFIG GET, status: renamed, detail: "ERR unknown command 'CONFIG'" }]
    expect: []
  - name: a server outside of clusters
    given:
      collection:
        - { node: "h:1", collector: "CONFIG GET", status: renamed, detail: "ERR unknown command 'CONFIG'" }
        - { node: "h:1", collector: "INFO", status: "ok" }
      node: [{ node: "h:1", cluster_enabled: 0 }]
    expect: []
