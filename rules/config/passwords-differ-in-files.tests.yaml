tests:
  - name: the files that differ belong to a running node, to a single server, or could not be read completely
    given:
      config_file:
        - { node: "h:1", file: /1.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:2", file: /2.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:3", file: /3.conf, cluster_enabled: 0, complete: 1 }
        - { node: "h:4", file: /4.conf, cluster_enabled: 1, complete: 0 }
      runs_from: [{ node: "h:2", origin: /2.conf }]
      secret:
        - { node: "h:1", origin: /1.conf, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "h:2", origin: /2.conf, name: masterauth, is_set: 1, value_no: 2 }
        - { node: "h:3", origin: /3.conf, name: masterauth, is_set: 1, value_no: 2 }
        - { node: "h:4", origin: /4.conf, name: masterauth, is_set: 1, value_no: 2 }
    expect: []
  - name: two stopped nodes have different passwords, and only a node on another host has an aclfile
    given:
      config_file:
        - { node: "h:1", file: /r.conf, cluster_enabled: 1, complete: 1 }
        - { node: "i:1", file: /i.conf, cluster_enabled: 1, complete: 1 }
      runs_from: [{ node: "j:1", origin: /j.conf }]
      config:
        - { node: "h:1", name: aclfile, value: "", origin: /r.conf }
        - { node: "h:1", name: port, value: "1", origin: /r.conf }
        - { node: "k:1", name: aclfile, value: /u.acl, origin: /r.conf }
      secret:
        - { node: "h:1", origin: /r.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:1", origin: /r.conf, name: requirepass, is_set: 1, value_no: 1 }
        - { node: "i:1", origin: /i.conf, name: masterauth, is_set: 1, value_no: 2 }
        - { node: "i:1", origin: /i.conf, name: requirepass, is_set: 1, value_no: 2 }
    expect: [{ node: "h:1", target: "i:1", targets: 1 }, { node: "i:1", target: "h:1", targets: 1 }]
  - name: all passwords are equal, and each file has a passphrase for its TLS key
    given:
      config_file:
        - { node: "h:1", file: /1.conf, cluster_enabled: 1, complete: 1 }
        - { node: "h:2", file: /2.conf, cluster_enabled: 1, complete: 1 }
      secret:
        - { node: "h:1", origin: /1.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:1", origin: /1.conf, name: tls-key-file-pass, is_set: 1, value_no: 2 }
        - { node: "h:2", origin: /2.conf, name: masterauth, is_set: 1, value_no: 1 }
        - { node: "h:2", origin: /2.conf, name: tls-key-file-pass, is_set: 1, value_no: 3 }
    expect: []
