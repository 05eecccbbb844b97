tests:
  - name: a nearby port requires a password
    given:
      guessed_address: [{ address: "h:2", sought: lost_member, requires_password: 1 }]
    expect: [{ address: "h:2", reply: locked }]
  - name: a Sentinel without a password
    given:
      guessed_address: [{ address: "h:26379", sought: sentinel, requires_password: 0 }]
    expect: [{ address: "h:26379", reply: open }]
  - name: a deployment without passwords has examined the server
    given:
      guessed_address: [{ address: "h:2", requires_password: 0 }]
    expect: []
