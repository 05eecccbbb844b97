tests:
  - name: cut off for ten minutes
    given:
      takeover:
        - { replica: "h:9004", master: "h:9001", obstacle: too-old, data_age_seconds: 600, allowed_age_seconds: 175 }
    expect: [{ replica: "h:9004", age_seconds: 600, allowed_seconds: 175 }]
  - name: cut off for a moment
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", data_age_seconds: 20, allowed_age_seconds: 175 }]
    expect: []
  - name: another obstacle
    given:
      takeover: [{ replica: "h:9004", master: "h:9001", obstacle: no-data }]
    expect: []
