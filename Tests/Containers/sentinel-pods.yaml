# Three pods with a server and a Sentinel each, started by scripts, as charts have them.
# They find the first pod by a Service of its own.
apiVersion: v1
kind: Secret
metadata: { name: redis }
stringData: { REDIS_PASSWORD: example-password-0123456789 }
---
apiVersion: v1
kind: Service
metadata: { name: first }
spec: { selector: { statefulset.kubernetes.io/pod-name: redis-0 }, ports: [{ port: 6379 }] }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis }
spec:
  replicas: 3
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
              [ "$HOSTNAME" = redis-0 ] || set -- --replicaof "$FIRST_SERVICE_HOST" 6379
              exec redis-server --appendonly yes --requirepass "$REDIS_PASSWORD" --masterauth "$REDIS_PASSWORD" "$@"
          envFrom: [{ secretRef: { name: redis } }]
          volumeMounts: [{ name: data, mountPath: /data }]
        - name: sentinel
          image: localhost/redis:local
          command: [sh, -c]
          args:
            - |
              master=$FIRST_SERVICE_HOST
              [ "$HOSTNAME" != redis-0 ] || master=$(hostname -i)
              until [ "$HOSTNAME" = redis-0 ] || master=$(REDISCLI_AUTH=$REDIS_PASSWORD redis-cli -h "$FIRST_SERVICE_HOST" client info | grep -oE 'laddr=[0-9.]+'); do sleep 1; done
              printf 'sentinel %s\n' "monitor shop ${master#laddr=} 6379 2" "auth-pass shop $REDIS_PASSWORD" >/tmp/sentinel.conf
              exec redis-server /tmp/sentinel.conf --sentinel --requirepass "$REDIS_PASSWORD"
          envFrom: [{ secretRef: { name: redis } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
