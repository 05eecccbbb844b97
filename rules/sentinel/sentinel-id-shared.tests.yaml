tests:
  - name: in a capture, one that has moved, and others
    given:
      traffic_sentinel:
        - { sentinel: "e:26379", run_id: aa, name: shop, master: "a:6379", first_frame: 4 }
        - { sentinel: "f:26379", run_id: aa, twin: "e:26379", name: shop, master: "a:6379", first_frame: 5 }
        - { sentinel: "g:26379", run_id: bb, name: shop, master: "a:6379", first_frame: 6 }
    expect: []
