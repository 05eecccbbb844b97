tests:
  - name: the votes are missing because the peers refuse this Sentinel
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3, quorum: 2, down: 0 }]
      sentinel_vote: [{ node: "s:1", name: main, votes: 1, votes_needed: 2, can_lead: 0, refusing_peers: "s:2, s:3" }]
    expect: []
  - name: three of six are permanently lost, and the master dies
    given:
      sentinel_vote:
        - { node: "s:1", name: main, votes: 3, votes_needed: 4, can_lead: 0, down_peers: "s:4, s:5, s:6" }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 6, quorum: 2, down: 1,
            quorum_word: NOQUORUM }
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
    expect:
      - { name: main, master: "h:1", usable: 3, needed: 4, sentinels: 6, why: down, replica: "h:2", reset_on: null,
          case: master_down }
  - name: one of two has no majority
    given:
      sentinel_vote:
        - { node: "s:1", name: main, votes: 1, votes_needed: 2, can_lead: 0, down_peers: "s:2" }
        - { node: "s:2", name: main, votes: 2, votes_needed: 2, can_lead: 1 }
        - { node: "s:1", name: cache, votes: 2, votes_needed: 2, can_lead: 1 }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 2, quorum: 1, down: 0,
            quorum_word: NOQUORUM }
      member: [{ node: "h:2", role: replica, master: "h:1", answered: 1 }]
    expect:
      - { name: main, master: "h:1", node: "s:1", usable: 1, needed: 2, why: two, answer: NOQUORUM, replica: null,
          reset_on: "s:1" }
  - name: the quorum is as high as the number of Sentinels
    given:
      sentinel_vote:
        - { node: "s:1", name: main, votes: 2, votes_needed: 3, can_lead: 0, down_peers: "s:3" }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 3, quorum: 3, down: 1,
            quorum_word: NOQUORUM }
    expect: [{ name: main, usable: 2, needed: 3, why: quorum, majority: 2, nodes: "s:1" }]
  - name: all have one
    given:
      sentinel_master: [{ node: "s:1", name: main, master: "h:1" }]
      sentinel_vote: [{ node: "s:1", name: main, can_lead: 1 }]
    expect: []
  - name: stated in pasted text or a log (no-quorum)
    given:
      reported_fault:
        - { node: "h:1", kind: no-quorum, text: x }
        - { node: "h:9", kind: other, text: x }
    expect: [{ case: reported, node: "h:1" }]
  - name: two groups have lost their quorum, and only one has a running replica
    given:
      sentinel_vote:
        - { node: "s:1", name: main, votes: 1, votes_needed: 2, can_lead: 0, down_peers: "t:1" }
        - { node: "s:1", name: cart, votes: 1, votes_needed: 2, can_lead: 0 }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 2, quorum: 2, down: 1 }
        - { node: "s:1", name: cart, master: "g:1", sentinels: 1, quorum: 2, down: 1 }
      member:
        - { node: "h:2", master: "h:1", answered: 1 }
        - { node: "h:3", master: "h:1", answered: 1 }
        - { node: "g:2", master: "g:1", answered: 0 }
      replication: [{ node: "h:2", applied_offset: 10 }, { node: "h:3", applied_offset: 20 }]
    expect: [{ name: main, replica: "h:3" }, { name: cart, replica: null, missing: none }]
  - name: a log with three votes and no majority
    given: { reported_fault: [{ node: a, kind: no-majority, count: 3 }, { node: b, kind: exits }] }
    expect: [{ node: a, known: 6 }]
  - name: files with a quorum of four, in a compose file and in a directory
    given:
      sentinel_monitor:
        - { node: "s:1", deployment: c, name: a, quorum: 4, sentinels: 3, all_known: 1 }
        - { node: "t:1", deployment: f, name: b, quorum: 4, sentinels: 3, all_known: 0 }
    expect: [{ case: in_files, name: a, assumption: null }, { case: in_files, name: b, assumption: no_other_sentinels }]
  - name: the file of one Sentinel, and files that reach their quorum
    given:
      sentinel_monitor: [{ name: a, quorum: 2, sentinels: 1 }, { name: b, quorum: 3, sentinels: 3 }]
    expect: []
  - name: one container that can't be scaled
    given: { sentinel_monitor: [{ name: a, quorum: 2, sentinels: 1, all_known: 1 }] }
    expect: [{ case: in_files, assumption: no_other_sentinels }]
  - name: one Sentinel is cut off, but the others can elect a leader
    given:
      sentinel_vote:
        - { node: "s:1", name: main, can_lead: 0 }
        - { node: "s:2", name: main, can_lead: 1 }
      sentinel_master:
        - { node: "s:1", name: main, master: "h:1", sentinels: 3, quorum: 2 }
        - { node: "s:2", name: main, master: "h:1", sentinels: 3, quorum: 2 }
    expect: []
  - name: CKQUORUM counts running Sentinels that no longer monitor the master
    given:
      sentinel_vote:
        - { node: "s:1", name: main, votes: 1, votes_needed: 2, can_lead: 0, former_peers: "s:2, s:3" }
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3, quorum: 2, down: 0 }]
    expect: [{ why: left, usable: 1, former: "s:2, s:3" }]
  - name: all three Sentinels respond, and the quorum is four
    given:
      sentinel_vote:
        - { node: "s:1", name: main, votes: 3, votes_needed: 4, can_lead: 0 }
      sentinel_master: [{ node: "s:1", name: main, master: "h:1", sentinels: 3, quorum: 4, down: 0 }]
    expect: [{ case: quorum_too_high, why: quorum }]
