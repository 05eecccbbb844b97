# Two servers with the labels and annotations of a Helm release. An init container copies their config to the claim.
# Expected, once one is a replica: masterauth is set, and the advice names the init container and the release.
apiVersion: v1
kind: Secret
metadata: { name: redis }
stringData: { password: example-password-0123456789 }
---
apiVersion: v1
kind: ConfigMap
metadata: { name: redis }
data: { redis.conf: "dir /data\nrepl-diskless-sync-delay 0\n" }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis, annotations: { meta.helm.sh/release-name: shop } }
spec:
  serviceName: redis
  replicas: 2
  podManagementPolicy: Parallel
  selector: { matchLabels: { app.kubernetes.io/instance: shop } }
  template:
    metadata: { labels: { app.kubernetes.io/instance: shop, app.kubernetes.io/managed-by: Helm } }
    spec:
      initContainers:
        - name: config
          image: localhost/redis:local
          command: [cp, /conf/redis.conf, /target/redis.conf]
          volumeMounts: [{ name: conf, mountPath: /conf }, { name: data, mountPath: /target }]
      containers:
        - name: redis
          image: localhost/redis:local
          command: [redis-server, /data/redis.conf, --requirepass, $(REDIS_PASSWORD)]
          env: [{ name: REDIS_PASSWORD, valueFrom: { secretKeyRef: { name: redis, key: password } } }]
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: conf, configMap: { name: redis } }]
  volumeClaimTemplates:
    - metadata: { name: data }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
