tests:
  - name: a third is lost to fragmentation
    given:
      memory:
        - { node: "h:9001", used_bytes: 1000000000, rss_bytes: 1700000000, peak_bytes: 1100000000, fragmentation: 1.7 }
    expect: [{ node: "h:9001", wasted_bytes: 700000000 }]
  - name: small, just flushed, being repaired, or compact
    given:
      memory:
        - { node: "h:9001", used_bytes: 2000000, rss_bytes: 14000000, peak_bytes: 2000000, fragmentation: 7.0 }
        - { node: "h:9002", used_bytes: 1000000000, rss_bytes: 4000000000, allocator_fragmentation_bytes: 400000 }
        - { node: "h:9003", used_bytes: 1000000000, rss_bytes: 1700000000, peak_bytes: 1100000000, defragmenting: 1 }
        - { node: "h:9004", used_bytes: 1000000000, rss_bytes: 1100000000, peak_bytes: 1100000000, fragmentation: 1.1 }
    expect: []
  - name: only jemalloc can defragment
    given:
      memory:
        - { node: a, used_bytes: 200000000, peak_bytes: 200000000, rss_bytes: 400000000, allocator: jemalloc-5.3.0 }
        - { node: b, used_bytes: 200000000, peak_bytes: 200000000, rss_bytes: 400000000, allocator: libc }
    expect: [{ node: a, jemalloc: 1 }, { node: b, jemalloc: 0 }]
  - name: two of three keys were deleted
    given:
      memory:
        - { node: a, used_bytes: 141127536, rss_bytes: 420392960, peak_bytes: 404591264,
            allocator_fragmentation_bytes: 263686904 }
    expect: [{ severity: notice, wasted_bytes: 263686904 }]
