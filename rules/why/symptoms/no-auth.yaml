title: The server requires a password (NOAUTH)
kind: server
error: NOAUTH
texts:
  - NOAUTH
  - HELLO must be called with the client already authenticated
  - "AuthenticationError: Authentication required"
words: [noauth, authentication required, requirepass, 需要密码]
candidates: [password-differs, wrong-password, no-password]
proves: [no-password]
examples:
  - NOAUTH Authentication required.
