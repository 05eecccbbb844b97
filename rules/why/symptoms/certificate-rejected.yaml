title: The client rejects the server's certificate
kind: system
texts:
  - certificate verify failed
  - PKIX path
  - signed by unknown authority
  - self signed certificate
  - self-signed certificate
  - unable to verify the first certificate
  - certificate has expired
words: [certificate, 证书]
candidates: [certificate-expired, certificate-untrusted, certificate-name]
examples:
  - "x509: certificate signed by unknown authority"
