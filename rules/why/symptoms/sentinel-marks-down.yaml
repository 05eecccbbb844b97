title: A Sentinel gets no valid reply from a server
kind: server
texts: [sdown, odown]
symptom_of: [connections, responses]
candidates: [master-down, replica-down, sentinel-refused, sentinel-impatient, sentinel-trouble]
examples:
  - "+sdown master main 10.0.0.11 6379"
