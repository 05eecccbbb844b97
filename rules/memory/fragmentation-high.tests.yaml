tests:
  - name: only jemalloc can defragment
    given:
      memory:
        - { node: a, used_bytes: 200000000, peak_bytes: 200000000, rss_bytes: 400000000, allocator: jemalloc-5.3.0 }
        - { node: b, used_bytes: 200000000, peak_bytes: 200000000, rss_bytes: 400000000, allocator: libc }
    expect: [{ node: a, jemalloc: 1 }, { node: b, jemalloc: 0 }]
