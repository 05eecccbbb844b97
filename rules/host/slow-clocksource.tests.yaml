tests:
  - name: only an available clock source is advised
    given:
      host:
        - { machine: a, clocksource: xen, clocksources: xen tsc }
        - { machine: b, clocksource: hpet, clocksources: kvm-clock hpet }
        - { machine: c, clocksource: hpet, clocksources: hpet }
      host_process: [{ node: a, machine: a }, { node: b, machine: b }, { node: c, machine: c }]
    expect: [{ faster: tsc }, { faster: kvm-clock }, { faster: null }]
