title: The server rejects the client's certificate
kind: system
texts:
  - alert certificate required
  - certificate_required
  - "tls: certificate required"
  - alert bad certificate
  - bad_certificate
  - peer did not return a certificate
candidates: [client-certificate]
proves: [client-certificate]
settings: [tls-auth-clients]
examples:
  - "SSL routines::tlsv13 alert certificate required"
