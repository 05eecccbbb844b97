# This file lists the causes that involve passwords, users and permissions.

wrong-password:
  title: A client sends the wrong password
  visible: since_start
  confirmed_by: [auth/logins-refused why=wrong_password|wrong_login]
  suggested_by: [network/client-route-fails what=wrong_password, clients/counted-since-start name=WRONGPASS]
  check:
    - text: "Replace APP_USER with the application's user name, and try to authenticate with its password. In a URI,
        characters such as @, : and # must be percent-encoded."
      cli: --user {APP_USER} --askpass PING
  fix:
    - text: Give the application on {client} the password of the user "{user}". To authenticate as another user, the
        application must also send that user's name.
    - text: "In a URI, percent-encode characters such as @, : and #."
  options: [password]

user-missing:
  title: The user does not exist on a node, or is disabled
  confirmed_by: [auth/logins-refused why=no_user|lost_user|disabled_user]
  suggested_by: [auth/acl-not-persisted]
  check:
    - text: Check that the user exists on every node. Users are not replicated.
      run: ACL USERS
  remaining_check:
    - text: Run rcdoctor again, and name the application's user with --as-user.
  fix:
    - text: Correct the user name in the application, or create and enable the user "{user}" on every node. Users are
        not replicated, and are lost in a restart unless they are saved to the ACL file or config file.
  options: [password]

password-as-user:
  title: A client sends its password as the user name
  confirmed_by: [auth/logins-refused why=password_as_user]
  check:
    - text: Check the application's URI. In redis://PASSWORD@HOST, many libraries treat the password as a user name.
  fix:
    - text: "Put a colon before the password in the URI: redis://:PASSWORD@HOST. Anyone who can read ACL LOG can see
        this password, so consider changing it."
  options: [password]

no-password:
  title: The server requires a password, but the application does not send one
  visible: since_start
  confirmed_by: [clients/counted-since-start name=NOAUTH]
  suggested_by: [network/client-route-fails what=no_password]
  check:
    - text: Check whether the password is set for all nodes of the client, not only in the URI of the seed.
  fix:
    - text: "Give the application the password. In a cluster client, set the password in the options for all nodes. A
        password in a seed URI may apply only to that seed."
  options: [password]

password-differs:
  title: The nodes have different passwords
  visible: now
  confirmed_by:
    - auth/secret-changed
    - auth/password-differs-between-nodes
    - auth/password-not-on-every-node
    - auth/logins-refused why=differs
  suggested_by: [auth/acl-users-drift, auth/password-not-persisted]
  check:
    - text: Try to authenticate to each node with the application's password.
  fix:
    - text: Set APP_PASSWORD to the application's password, and add it to the user "{user}" on the node where
        authentication failed. Users are not replicated, so check the other nodes too.
      run: ACL SETUSER {user} >{APP_PASSWORD}
    - run: ACL SAVE

password-not-set:
  title: The application sends a password, but no password is set on the server
  visible: since_start
  confirmed_by: [clients/setup-mismatch what=no_password]
  suggested_by: [clients/counted-since-start name=needless_auth]
  check:
    - text: Check whether the application has a password, even an empty one, in its settings.
  fix:
    - text: Remove the password from the application, or set it on the server. A server can lose its password if it
        starts without its config file, or if the password was never saved.
  options: [password]

permission-missing:
  title: The application's ACL user lacks a permission
  visible: since_start
  confirmed_by: [clients/user-cannot-start, clients/rights-missing case=application]
  suggested_by: [clients/rights-missing, auth/acl-users-drift, clients/counted-since-start name=NOPERM]
  check:
    - text: Check what the server refused, or run rcdoctor again with the options --as-user and --library.
      run: ACL LOG
  remaining_check:
    - text: Run rcdoctor again, and name the application's user with --as-user and its client library with --library.

protected-mode:
  title: The server is in protected mode, and accepts only local clients
  visible: now
  confirmed_by: [auth/protected-mode-denied, network/client-route-fails what=protected]
  check:
    - text: From the application's host, check whether the server replies with DENIED.
      run: PING
  fix:
    - text: Save a password in a file (PASSWORD_FILE), and run this command on the server's host. Then give the password
        to the application. Do not turn protected mode off on a network that others can reach.
      rcdoctor: password 127.0.0.1:{node.port} --new-password-file {PASSWORD_FILE}
