tests:
  - name: a password that nothing reads
    given: { container: [{ node: "a:1", workload: a, ignored_variable: REDIS_PASSWORD }] }
    expect: [{ workload: a, variable: REDIS_PASSWORD }]
  - name: no such variable
    given: { container: [{ node: "a:1", workload: a }] }
    expect: []
  - name: a reference that nothing defines, next to another problem
    given:
      config_problem:
        - { node: "a:1", file: /pod.yaml, line: 9, kind: undefined-variable, text: POD_IP }
        - { node: "a:1", file: /pod.yaml, line: 4, kind: bad-value, text: x }
    expect: [{ case: undefined, place: "/pod.yaml:9", variable: POD_IP }]
  - name: a variable in a mounted config file
    given: { config_problem: [{ file: /c, line: 2, kind: unexpanded-variable, text: requirepass }, { kind: conflict }] }
    expect: [{ case: unexpanded, place: "/c:2" }]
