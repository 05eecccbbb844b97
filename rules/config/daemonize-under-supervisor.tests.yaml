tests:
  - name: the main process of a container, one that stays in the foreground, and one that a script starts
    given:
      container:
        - { node: "a:1", is_main_process: 1 }
        - { node: "b:1", is_main_process: 1 }
        - { node: "c:1" }
      config:
        - { node: "a:1", name: daemonize, value: "yes", origin: /a, file: /a, line: 1 }
        - { node: "b:1", name: daemonize, value: "no", origin: /b, file: /b, line: 1 }
        - { node: "b:1", name: appendonly, value: "yes", origin: /b, file: /b, line: 2 }
        - { node: "c:1", name: daemonize, value: "yes", origin: /c, file: /c, line: 1 }
    expect: [{ node: "a:1", place: "/a:1" }]
  - name: in the background under a simple service
    given:
      config_file: [{ node: "h:1", file: /c/redis.conf }]
      config: [{ node: "h:1", name: daemonize, value: "yes", origin: /c/redis.conf }]
      supervisor: [{ source: /etc/systemd/system/r.service, config: /c/redis.conf, type: simple }]
    expect: [{ daemonize: "yes", type: simple }]
  - name: in the foreground under a forking one
    given:
      config_file: [{ node: "h:1", file: /c/redis.conf }]
      supervisor: [{ source: /s, config: /c/redis.conf, type: forking }]
    expect: [{ daemonize: "no" }]
  - name: as Debian has it, and a server that knows its supervisor
    given:
      config_file: [{ node: "h:1", file: /c/1 }, { node: "h:2", file: /c/2 }, { node: "h:3", file: /c/3 }]
      config:
        - { node: "h:1", name: daemonize, value: "yes", origin: /c/1 }
        - { node: "h:2", name: daemonize, value: "yes", origin: /c/2 }
        - { node: "h:2", name: supervised, value: systemd, origin: /c/2 }
        - { node: "h:3", name: daemonize, value: "yes", origin: /c/3 }
      supervisor:
        - { source: /s1, config: /c/1, type: notify, daemonize: "no", supervised: systemd }
        - { source: /s2, config: /c/2, type: notify }
        - { source: /s3, config: /c/3, type: forking }
    expect: []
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
