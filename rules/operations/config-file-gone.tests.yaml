tests:
  - name: one file is missing, one may not be read, one node never had one, and one is on another host
    given:
      node:
        - { node: "h:1", state: answered, config_file: /1.conf }
        - { node: "h:2", state: answered, config_file: /2.conf }
        - { node: "h:3", state: answered, config_file: "" }
        - { node: "i:1", state: answered, config_file: /1.conf }
      host_process:
        - { node: "h:1", machine: h }
        - { node: "h:2", machine: h }
        - { node: "h:3", machine: h }
        - { node: "h:4", machine: h }
        - { node: "i:1", machine: i }
      config_file: [{ node: "h:4", file: /4.conf }]
      collection:
        - { node: "h:1", collector: ACL LIST, status: denied }
        - { node: "h:2", collector: config file, status: denied }
    expect: [{ node: "h:1" }]
