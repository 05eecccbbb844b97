tests:
  - name: an old VM
    given:
      host: [{ machine: m, clocksource: xen, clocksources: xen tsc hpet }]
      host_process: [{ node: "h:9001", machine: m }]
    expect: [{ machine: m, clocksource: xen }]
  - name: a fast clock, an unknown one
    given:
      host: [{ machine: m, clocksource: tsc }, { machine: n, clocksource: kvm-clock }, { machine: o }]
      host_process: [{ node: "h:9001", machine: m }, { node: "h:9002", machine: n }, { node: "h:9003", machine: o }]
    expect: []
  - name: only an available clock source is advised
    given:
      host:
        - { machine: a, clocksource: xen, clocksources: xen tsc }
        - { machine: b, clocksource: hpet, clocksources: kvm-clock hpet }
        - { machine: c, clocksource: hpet, clocksources: hpet }
      host_process: [{ node: a, machine: a }, { node: b, machine: b }, { node: c, machine: c }]
    expect: [{ faster: tsc }, { faster: kvm-clock }, { faster: null }]
