title:
  en: The server can't verify the client's certificate
  zh: 服务器无法验证客户端的证书
kind: system
texts:
  - alert unknown ca
  - "accepting a client connection ... certificate verify failed"
candidates: [ca-not-loaded, client-certificate]
settings: [tls-auth-clients, tls-ca-cert-file]
examples:
  - "SSL routines::tlsv1 alert unknown ca"
