title: The certificate does not match the host name
kind: system
texts:
  - certificate verify failed ... mismatch
  - "certificate is not valid for '{host}'"
  - "did not match expected name '{host}'"
  - ERR_TLS_CERT_ALTNAME_INVALID
  - does not match certificate's altnames
  - no subject alternative
  - "x509: certificate is valid for"
  - doesn't contain any IP SANs
  - RemoteCertificateNameMismatch
candidates: [certificate-name]
examples:
  - certificate verify failed (hostname mismatch)
