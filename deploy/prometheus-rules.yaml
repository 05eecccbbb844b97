# Prometheus alerts for the metrics of rcdoctor watch. With --alertmanager, the watch itself sends an alert for each
# root cause, with its impact and fix, so you need only the group "rcdoctor-watch".
groups:
  - name: rcdoctor-watch
    rules:
      - alert: RcdoctorWatchSilent
        expr: time() - rcdoctor_last_scan_timestamp_seconds > 300
        labels: { severity: error }
        annotations:
          summary: "rcdoctor has not scanned {{ $labels.cluster }} for {{ $value | humanizeDuration }}"
          description: "Problems in this cluster are not being detected. Check the service: systemctl status 'rcdoctor-watch@*'"
      - alert: RcdoctorWatchGone
        expr: absent(rcdoctor_last_scan_timestamp_seconds)
        for: 5m
        labels: { severity: error }
        annotations:
          summary: "Prometheus can't scrape any rcdoctor watch"
          description: "Cluster problems are not being detected."
  - name: rcdoctor-clusters
    rules:
      - alert: RedisClusterUnreachable
        expr: rcdoctor_up == 0 unless rcdoctor_blind == 1
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "No node of {{ $labels.cluster }} responds"
          description: "The cluster is down, or rcdoctor watch can't reach it."
      - alert: RedisClusterProblem
        expr: rcdoctor_open_problems{severity=~"critical|error"} > 0
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.rule }}"
          description: "{{ $value }} findings. For details and the fix, run: rcdoctor explain {{ $labels.rule }}"
      - alert: RedisClusterWarning
        expr: rcdoctor_open_problems{severity="warning"} > 0
        for: 30m
        annotations:
          summary: "{{ $labels.cluster }}: {{ $labels.rule }}"
          description: "The cluster is at risk of a failure. For details, run: rcdoctor explain {{ $labels.rule }}"
      - alert: RedisClusterSlotsUnserved
        expr: rcdoctor_cluster_slots_served < 16384
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.cluster }} serves {{ $value }} of 16384 slots"
          description: "Clients get errors for keys in the unserved slots."
