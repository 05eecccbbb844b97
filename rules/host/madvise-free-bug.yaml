title: A kernel that can corrupt data during saves on ARM
severity: error
applies: ">=3.0"
key: [machine]
subjects: [node]
sql: |
  SELECT h.machine AS machine, h.kernel AS kernel, h.architecture AS architecture, MIN(p.node) AS node,
    MAX(c.value IS NOT NULL) AS ignored
  FROM host AS h
  JOIN host_process AS p ON p.machine = h.machine
  LEFT JOIN config AS c ON c.node = p.node AND c.origin = 'live' AND c.name = 'ignore-warnings'
    AND c.value LIKE '%ARM64-COW-BUG%'
  WHERE h.architecture = 'aarch64'
    AND (
      h.kernel_num < 50480
      OR h.kernel_num BETWEEN 50500 AND 50911
      -- The server tests for the bug itself at the start (6.2.1 on) and gives up; with this setting it goes on.
      OR c.value IS NOT NULL
    )
  GROUP BY h.machine, h.kernel, h.architecture
message: "{machine} runs Linux {kernel} on {architecture}, in which memory released with MADV_FREE may lose its contents after a fork"
impact: "an RDB or a full sync may contain zeros instead of data, and nobody notices until it is loaded"
explain: |
  On 64-bit ARM older kernels lost a page's dirty bit when the page had been released lazily before and the process
  forked: the child's and the parent's copies could be thrown away. The server frees memory that way and forks for every save.
  Servers from 6.2.1 on test for it at startup and refuse to run, unless ignore-warnings ARM64-COW-BUG is set.
explains: []
evidence:
  - { source: "{machine} /proc/sys/kernel/osrelease", text: "{kernel}" }
  - { node: node, config: ignore-warnings }
falsepositives:
  - "Distribution kernels that backport the fix under an old number: the server's own startup test is the proof."
  - "Other processors are not affected."
references:
  - "src/syscheck.c (checkLinuxMadvFreeForkBug)"
  - "redis/redis#8405"
fix:
  - advice: |
      Upgrade the kernel (5.4.80, 5.9.12, 5.10 or later) and reboot the machines one by one, then remove ARM64-COW-BUG from ignore-warnings.
      To test by hand (7.0+): redis-server --check-system
tests:
  - name: an old kernel
    given:
      host: [{ machine: m, kernel: 5.4.0-42-generic, kernel_num: 50400, architecture: aarch64 }]
      host_process: [{ node: "h:9001", machine: m }]
    expect: [{ machine: m, node: "h:9001", ignored: 0 }]
  - name: the server's warning was silenced
    given:
      host: [{ machine: m, kernel: 5.10.0, kernel_num: 51000, architecture: aarch64 }]
      host_process: [{ node: "h:9001", machine: m }]
      config: [{ node: "h:9001", name: ignore-warnings, value: ARM64-COW-BUG, origin: live }]
    expect: [{ machine: m, ignored: 1 }]
  - name: a newer kernel, another processor, unknown
    given:
      host:
        - { machine: m, kernel: 6.1.0, kernel_num: 60100, architecture: aarch64 }
        - { machine: i, kernel: 5.4.0, kernel_num: 50400, architecture: x86_64 }
        - { machine: k, architecture: aarch64 }
      host_process: [{ node: "h:9001", machine: m }, { node: "i:9001", machine: i }, { node: "k:9001", machine: k }]
    expect: []
