title: The client sent a password, but no password is set on the server
kind: server
texts: [called without any password configured, but no password is set]
candidates: [password-differs, password-not-set]
proves: [password-not-set]
examples:
  - ERR Client sent AUTH, but no password is set
