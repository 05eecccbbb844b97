tests:
  - name: two masters and a replica in one StatefulSet, and a master in another
    given:
      node:
        - { node: "a:1", cluster_enabled: 0 }
        - { node: "b:1" }
        - { node: "c:1", cluster_enabled: 0 }
        - { node: "d:1", cluster_enabled: 0 }
      replication:
        - { node: "a:1", role: master, replicas: 1 }
        - { node: "b:1", role: master }
        - { node: "c:1", role: replica }
        - { node: "d:1", role: master }
      pod:
        - { node: "a:1", pod: kv-0, workload: kv }
        - { node: "b:1", pod: kv-1, workload: kv }
        - { node: "c:1", pod: kv-2, workload: kv }
        - { node: "d:1", pod: queue-0, workload: queue }
    expect: [{ workload: kv, node: "a:1", masters: 2 }]
  - name: pods without a workload, and masters that may be shards
    given:
      node: [{ node: "a:1" }, { node: "b:1" }, { node: "c:1" }, { node: "d:1" }]
      replication:
        - { node: "a:1", role: master }
        - { node: "b:1", role: master }
        - { node: "c:1", role: master, replicas: 1 }
        - { node: "d:1", role: master, replicas: 1 }
      pod:
        - { node: "a:1", pod: cache }
        - { node: "b:1", pod: queue }
        - { node: "c:1", pod: kv-0, workload: kv }
        - { node: "d:1", pod: kv-1, workload: kv }
    expect: []
  - name: of the pods in manifests, only the standalone servers count
    given:
      container:
        - { node: "a:1", workload: kv, platform: kubernetes, cluster_enabled: 0 }
        - { node: "b:1", workload: kv, platform: kubernetes, cluster_enabled: 0 }
        - { node: "c:1", workload: kv, platform: kubernetes, cluster_enabled: 0 }
        - { node: "d:1", workload: kv, platform: kubernetes }
        - { node: "e:1", workload: kv, platform: docker, cluster_enabled: 0 }
        - { node: "f:1", workload: queue, platform: kubernetes, cluster_enabled: 0 }
        - { node: "g:1", workload: kv, platform: kubernetes, cluster_enabled: 0 }
      config_file:
        - { node: "a:1", role_unknown: 0 }
        - { node: "b:1", role_unknown: 0 }
        - { node: "c:1", role_unknown: 0 }
        - { node: "d:1", role_unknown: 0 }
        - { node: "e:1", role_unknown: 0 }
        - { node: "f:1", role_unknown: 0 }
        - { node: "g:1", role_unknown: 1 }
      configured_address: [{ node: "c:1", purpose: replicaof }, { node: "a:1", purpose: announced }]
    expect: [{ case: manifest, workload: kv, masters: 2 }]
