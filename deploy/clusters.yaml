# Named clusters: copy this file to ~/.config/rcdoctor or /etc/rcdoctor, or pass it with --clusters.
# Two nodes are enough to discover the others, even if one of the two is down.
clusters:
  - name: orders
    nodes: ["10.0.0.11:7000", "10.0.0.12:7000"]
    user: rcdoctor
    password-file: /etc/rcdoctor/orders.password
  - name: sessions
    nodes: ["10.0.1.11:7000", "10.0.1.12:7000"]
