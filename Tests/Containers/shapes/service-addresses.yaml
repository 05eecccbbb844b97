# Six nodes that each announce a Service of their own, whose address outlives the pod.
# Fault: one Service no longer selects its pod. Expected: that address is named, and the node counts once.
apiVersion: v1
kind: List
items:
  - { apiVersion: v1, kind: Service, metadata: { name: redis-0 }, spec: { selector: { apps.kubernetes.io/pod-index: "0" },
      ports: &ports [{ name: redis, port: 6379 }, { name: bus, port: 16379 }] } }
  - { apiVersion: v1, kind: Service, metadata: { name: redis-1 }, spec: { selector: { apps.kubernetes.io/pod-index: "1" }, ports: *ports } }
  - { apiVersion: v1, kind: Service, metadata: { name: redis-2 }, spec: { selector: { apps.kubernetes.io/pod-index: "2" }, ports: *ports } }
  - { apiVersion: v1, kind: Service, metadata: { name: redis-3 }, spec: { selector: { apps.kubernetes.io/pod-index: "3" }, ports: *ports } }
  - { apiVersion: v1, kind: Service, metadata: { name: redis-4 }, spec: { selector: { apps.kubernetes.io/pod-index: "4" }, ports: *ports } }
  - { apiVersion: v1, kind: Service, metadata: { name: redis-5 }, spec: { selector: { apps.kubernetes.io/pod-index: "5" }, ports: *ports } }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis }
spec:
  replicas: 6
  podManagementPolicy: Parallel
  selector: { matchLabels: { app: redis } }
  template:
    metadata: { labels: { app: redis } }
    spec:
      securityContext: { runAsUser: 999 }
      containers:
        - name: redis
          image: localhost/redis:local
          command: [sh, -c]
          args:
            - |
              eval address=\$REDIS_${HOSTNAME##*-}_SERVICE_HOST
              exec redis-server --cluster-enabled yes --cluster-node-timeout 5000 --cluster-announce-ip "$address" \
                --appendonly yes --requirepass "$PASSWORD" --masterauth "$PASSWORD"
          env: [{ name: PASSWORD, value: example-password-0123456789 }]
          volumeMounts: [{ name: data, mountPath: /data }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
