tests:
  - name: stopped, failing, without its image, new, and paused
    given:
      pod:
        - { node: "a:6379", pod: a, namespace: n, container: c, restarts: 0, state: exited, exit_code: 0 }
        - { node: "b:6379", pod: b, namespace: n, container: c, restarts: 4, state: waiting, exit_code: 1,
            waiting: CrashLoopBackOff, detail: back-off 40s }
        - { node: "c:6379", pod: c, namespace: n, container: c, restarts: 0, state: waiting, waiting: ErrImagePull,
            detail: not found }
        - { node: "d:6379", pod: d, namespace: n, container: c, restarts: 0, state: waiting }
        - { node: "e:6379", pod: e, namespace: n, container: c, restarts: 0, state: paused }
      node: [{ node: "b:6379", state: refused }, { node: "f:6379", state: answered }]
    expect:
      - { pod: a, case: null }
      - { pod: b, case: keeps_ending }
      - { pod: c, case: not_started }
      - { pod: d, case: starting }
      - { pod: e, case: paused }
  - name: running, or just started
    given:
      pod:
        - { node: "a:6379", pod: a, namespace: n, container: c, restarts: 2, state: running }
        - { node: "b:6379", pod: b, namespace: n, container: c, restarts: 0, state: waiting }
      node: [{ node: "b:6379", state: answered }]
    expect: []
  - name: pods that are being deleted
    given:
      pod:
        - { node: "h:1", pod: a-0, state: running, waiting: Terminating }
        - { node: "h:2", pod: a-1, state: running, waiting: Terminating }
        - { node: "h:3", pod: a-2, state: running }
      node: [{ node: "h:2", state: answered }, { node: "h:3", state: answered }]
    expect: [{ pod: a-0, case: deleted }, { pod: a-1 }]
