title: A host uses a slow clock source
severity: notice
key: [machine]
subjects: [node]
sql: |
  SELECT h.machine AS machine, h.clocksource AS clocksource, h.clocksources AS clocksources, MIN(p.node) AS node,
    CASE WHEN ' ' || h.clocksources || ' ' LIKE '% tsc %' THEN 'tsc'
      WHEN h.clocksources LIKE '%kvm-clock%' THEN 'kvm-clock' END AS faster
  FROM host AS h
  JOIN host_process AS p ON p.machine = h.machine
  WHERE h.clocksource IN ('xen', 'hpet', 'acpi_pm', 'jiffies')
  GROUP BY h.machine, h.clocksource, h.clocksources
message: Host "{machine}" uses the clock source "{clocksource}", which costs a system call per clock read
impact: "Every command reads the clock several times, so throughput drops by 10% or more."
explain: |
  A server reads the clock for every command. With the clock sources tsc, kvm-clock and arch_sys_counter, a read takes a
  few instructions. With xen, hpet and acpi_pm, it requires a system call or access to a slow device.
evidence:
  - { source: "{machine} current_clocksource", text: "{clocksource}, available: {clocksources}" }
falsepositives:
  - "The hardware has no faster clock source."
references:
  - "src/syscheck.c"
fix:
  - advice:
      - text: As root, switch to the clock source "{faster}". To persist the change, add clocksource={faster} to the
          kernel command line.
        shell: echo {faster} > /sys/devices/system/clocksource/clocksource0/current_clocksource
        where: host
      - text: Move the servers to a host or instance type that offers the clock source tsc or kvm-clock.
        if: not faster
