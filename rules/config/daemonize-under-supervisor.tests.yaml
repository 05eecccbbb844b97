tests:
  - name: the file of a simple service was corrected, and the server still runs in the background
    given:
      config_file: [{ node: "h:1", file: /r.conf }]
      supervisor: [{ source: /s, config: /r.conf, type: simple }]
      config:
        - { node: "h:1", name: daemonize, value: "no", origin: /r.conf }
        - { node: "h:1", name: appendonly, value: "yes", origin: /r.conf }
        - { node: "h:1", name: daemonize, value: "yes", origin: live }
        - { node: "i:1", name: daemonize, value: "yes", origin: /r.conf }
    expect: []
  - name: supervised systemd was removed from the file, and only the running server and another host have it
    given:
      config_file: [{ node: "h:1", file: /r.conf }]
      supervisor: [{ source: /s, config: /r.conf, type: notify, daemonize: "yes" }]
      config:
        - { node: "h:1", name: supervised, value: systemd, origin: live }
        - { node: "i:1", name: supervised, value: systemd, origin: /r.conf }
    expect: [{ type: notify }]
