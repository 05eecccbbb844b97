title: The TLS handshake gets no response, or a non-TLS response
kind: system
texts:
  - handshake timed out
  - handshake operation timed out
  - wrong version number
  - WRONG_VERSION_NUMBER
  - not an SSL/TLS record
  - does not look like a TLS handshake
  - unsupported or unrecognized SSL message
candidates: [tls-to-plain, node-frozen, overloaded]
examples:
  - "SSL: Handshake timed out"
