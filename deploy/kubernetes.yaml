# Watches the clusters of a namespace. Build the image with `make image`, or add the binary to a base image that has
# glibc, libstdc++, libgcc, SQLite and libcrypto (OpenSSL 3).
# kubectl create secret generic rcdoctor --from-file=clusters.yaml --from-file=orders.password --from-file=token
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: rcdoctor-watch
  labels: { app.kubernetes.io/name: rcdoctor-watch }
spec:
  serviceName: rcdoctor-watch
  replicas: 1
  selector:
    matchLabels: { app.kubernetes.io/name: rcdoctor-watch }
  template:
    metadata:
      labels: { app.kubernetes.io/name: rcdoctor-watch }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9188"
    spec:
      automountServiceAccountToken: false
      securityContext: { runAsNonRoot: true, runAsUser: 10001, fsGroup: 10001, seccompProfile: { type: RuntimeDefault } }
      containers:
        - name: rcdoctor
          image: registry.example.com/rcdoctor:latest
          args:
            - watch
            - --clusters=/etc/rcdoctor/clusters.yaml
            - --listen=0.0.0.0:9188
            - --token-file=/etc/rcdoctor/token
            - --no-host
          env:
            - { name: XDG_STATE_HOME, value: /var/lib/rcdoctor }
            - { name: TMPDIR, value: /var/lib/rcdoctor }
          ports: [{ name: http, containerPort: 9188 }]
          livenessProbe: { httpGet: { path: /healthz, port: http }, initialDelaySeconds: 60, periodSeconds: 30 }
          resources:
            requests: { cpu: 50m, memory: 64Mi }
            limits: { memory: 512Mi }
          securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: [ALL] } }
          volumeMounts:
            - { name: settings, mountPath: /etc/rcdoctor, readOnly: true }
            - { name: state, mountPath: /var/lib/rcdoctor }
      volumes:
        - name: settings
          secret: { secretName: rcdoctor, defaultMode: 0440 }
  volumeClaimTemplates:
    - metadata: { name: state }
      spec:
        accessModes: [ReadWriteOnce]
        resources: { requests: { storage: 2Gi } }
---
apiVersion: v1
kind: Service
metadata:
  name: rcdoctor-watch
spec:
  selector: { app.kubernetes.io/name: rcdoctor-watch }
  ports: [{ name: http, port: 9188, targetPort: http }]
