# Alerts for Prometheus about what rcdoctor watch serves at /metrics. Whoever uses --alertmanager gets an alert for each
# cause from the watch itself, with impact and remedy, and needs only the group "rcdoctor-watch" of these.
groups:
  - name: rcdoctor-watch
    rules:
      - alert: RcdoctorWatchSilent
        expr: time() - rcdoctor_last_scan_timestamp_seconds > 300
        labels: { severity: error }
        annotations:
          summary: "Nobody has looked at {{ $labels.cluster }} for {{ $value | humanizeDuration }}"
          description: "What is wrong with the cluster is not noticed. Look after the process: systemctl status 'rcdoctor-watch@*'"
      - alert: RcdoctorWatchGone
        expr: absent(rcdoctor_last_scan_timestamp_seconds)
        for: 5m
        labels: { severity: error }
        annotations:
          summary: "No rcdoctor watch answers Prometheus"
          description: "What is wrong with any cluster is not noticed."
  - name: rcdoctor-clusters
    rules:
      - alert: RedisClusterUnreachable
        expr: rcdoctor_up == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No node of {{ $labels.cluster }} answers"
          description: "The cluster is down, or it can't be reached from the watch."
      - alert: RedisClusterProblem
        expr: rcdoctor_open_problems{severity=~"critical|error"} > 0
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.rule }}"
          description: "{{ $value }} findings. What it means and how to repair it: rcdoctor explain {{ $labels.rule }}"
      - alert: RedisClusterWarning
        expr: rcdoctor_open_problems{severity="warning"} > 0
        for: 30m
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.rule }}"
          description: "A foreseeable event will break something: rcdoctor explain {{ $labels.rule }}"
      - alert: RedisClusterSlotsUnserved
        expr: rcdoctor_cluster_slots_served < 16384
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.cluster }} serves {{ $value }} of 16384 slots"
          description: "Clients get errors for the keys of the others."
