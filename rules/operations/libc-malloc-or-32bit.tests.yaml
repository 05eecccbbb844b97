tests:
  - name: libc with fragmentation, and 32 bits
    given:
      process: [{ node: "h:1", word_bits: 64 }, { node: "h:2", word_bits: 32 }]
      memory:
        - { node: "h:1", allocator: libc, used_bytes: 2000000000, rss_bytes: 3000000000 }
        - { node: "h:2", allocator: jemalloc-5.3.0, used_bytes: 2000000000, rss_bytes: 2000000000 }
    expect: [{ node: "h:1", word_bits: 64 }, { node: "h:2", what: bits_32 }]
  - name: small, compact, or jemalloc
    given:
      process: [{ node: "h:1", word_bits: 64 }, { node: "h:2", word_bits: 64 }, { node: "h:3", word_bits: 64 }]
      memory:
        - { node: "h:1", allocator: libc, used_bytes: 2000000, rss_bytes: 9000000 }
        - { node: "h:2", allocator: libc, used_bytes: 2000000000, rss_bytes: 2100000000 }
        - { node: "h:3", allocator: jemalloc-5.3.0, used_bytes: 2000000000, rss_bytes: 3000000000 }
    expect: []
