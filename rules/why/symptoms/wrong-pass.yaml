title: The server rejects the user name or password (WRONGPASS)
kind: server
error: WRONGPASS
texts: [WRONGPASS, invalid username-password pair, ERR invalid password]
words: [wrongpass, wrong password, invalid password, 密码错误]
candidates: [wrong-password, password-differs, user-missing, password-as-user, other-servers]
examples:
  - WRONGPASS invalid username-password pair or user is disabled.
