title: The server can't verify the client's certificate
kind: system
texts:
  - alert unknown ca
  - "accepting a client connection ... certificate verify failed"
candidates: [ca-not-loaded, client-certificate]
settings: [tls-auth-clients, tls-ca-cert-file]
examples:
  - "SSL routines::tlsv1 alert unknown ca"
