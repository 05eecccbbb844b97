title: The user lacks a permission (NOPERM)
kind: server
error: NOPERM
texts: [NOPERM, "has no permissions to run the '{command}'", no permissions to access]
words: [noperm, no permission, 没有权限, 无权限]
tells: ["NOPERM User {user} has no permissions", ": User {user} has no permissions"]
candidates: [permission-missing, other-servers]
examples:
  - NOPERM User app has no permissions to run the 'cluster|slots' command
