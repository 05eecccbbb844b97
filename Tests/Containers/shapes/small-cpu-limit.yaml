# One idle server with the CPU limit and the probes that Bitnami's chart has by default.
apiVersion: v1
kind: Secret
metadata: { name: redis }
stringData: { password: example-password-0123456789 }
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: redis }
spec:
  serviceName: redis
  selector: { matchLabels: { app: redis } }
  template:
    metadata: { labels: { app: redis } }
    spec:
      securityContext: { runAsUser: 999 }
      containers:
        - name: redis
          image: localhost/redis:local
          command: [redis-server, --appendonly, "yes", --requirepass, $(REDIS_PASSWORD)]
          env: [{ name: REDIS_PASSWORD, valueFrom: { secretKeyRef: { name: redis, key: password } } }]
          ports: [{ name: redis, containerPort: 6379 }]
          resources: { requests: { cpu: 50m }, limits: { cpu: 150m, memory: 192Mi } }
          livenessProbe: &probe
            exec: { command: [sh, -c, '[ "$(REDISCLI_AUTH=$REDIS_PASSWORD redis-cli ping)" = PONG ]'] }
            periodSeconds: 5
            timeoutSeconds: 6
            failureThreshold: 5
          readinessProbe: { <<: *probe, timeoutSeconds: 2 }
          volumeMounts: [{ name: data, mountPath: /data }]
      volumes: [{ name: data, emptyDir: {} }]
