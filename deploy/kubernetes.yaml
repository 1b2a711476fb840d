# Two hubs as one cluster, on a PostgreSQL server that you have, with max_connections=150 or more.
# Put in your own image (deploy/Dockerfile), host name and network of the ingress controller, then:
#   kubectl create secret generic hub --from-literal=database='Host=…;Username=hub;Password=…;Database=hub' --from-file=backup-key
#   kubectl apply -f kubernetes.yaml
# ingress.yaml lets people in. See docs/operate/containers.md.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: hub
spec:
  replicas: 2
  # Clients of the last pod have settled before the next one goes.
  minReadySeconds: 10
  # This is for restarts. Before a new release, scale to 0: two releases cannot run together (docs/operate/upgrading.md).
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  selector:
    matchLabels:
      app: hub
  template:
    metadata:
      labels:
        app: hub
    spec:
      # Five seconds of preStop, and the hub drains within ten.
      terminationGracePeriodSeconds: 20
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: hub
      containers:
        - name: hub
          image: registry.example.cn/hub:0.6.0
          env:
            - name: HUB__Url
              value: https://hub.example.cn
            - name: HUB__Proxies
              value: 10.244.0.0/16
            - name: HUB__Database__FILE
              value: /secrets/database
            - name: HUB__Backups__Folder
              value: /backups
            - name: HUB__Backups__Secret__FILE
              value: /secrets/backup-key
            - name: HUB__ClusterJoin
              value: "true"
            - name: HUB__ClusterAddress
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: HUB__MetricsToken
              valueFrom:
                secretKeyRef: { name: hub, key: metrics-token, optional: true }
          # HUB__Offsite__Endpoint and the other settings of off-site backups (docs/operate/backup.md).
          envFrom:
            - secretRef: { name: hub-offsite, optional: true }
          ports:
            - { name: http, containerPort: 5080 }
            - { name: silo, containerPort: 11111 }
            - { name: gateway, containerPort: 30000 }
          # The first start after an upgrade brings the schema up to date.
          startupProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 2
            failureThreshold: 300
          livenessProbe:
            httpGet: { path: /health/live, port: http }
            periodSeconds: 10
            timeoutSeconds: 5
          # Not /health/ready: while the database is away, that would take every pod out of the service.
          readinessProbe:
            httpGet: { path: /health/open, port: http }
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          # The ingress learns that a pod is going only after the pod does.
          lifecycle:
            preStop:
              exec:
                command: [sleep, "5"]
          resources:
            requests: { cpu: "1", memory: 1Gi }
            # Converters share what the hub leaves of 80 % of this.
            limits: { memory: 2Gi }
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: verification, mountPath: /data/verification, readOnly: true }
            - { name: backups, mountPath: /backups }
            - { name: tmp, mountPath: /tmp }
            - { name: secrets, mountPath: /secrets, readOnly: true }
      volumes:
        # Uploads and exports stand there while they are made; what lasts is in PostgreSQL.
        - name: data
          emptyDir: {}
        # The files by which 企业微信 and 微信 check who owns the domain.
        - name: verification
          configMap:
            name: hub-verification
            optional: true
        - name: backups
          persistentVolumeClaim:
            claimName: hub-backups
        # LibreOffice does not start without it.
        - name: tmp
          emptyDir: {}
        - name: secrets
          secret:
            secretName: hub
---
# Any pod may make the daily backup, so its storage class has to be shared, as NFS is.
# fsGroup is not usually applied to such a volume: its folder has to belong to user 10001.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: hub-backups
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 50Gi
---
apiVersion: v1
kind: Service
metadata:
  name: hub
spec:
  selector:
    app: hub
  ports:
    - { name: http, port: 80, targetPort: http }
---
# For Prometheus, which asks each pod, and above all one that is not ready.
apiVersion: v1
kind: Service
metadata:
  name: hub-pods
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app: hub
  ports:
    - { name: http, port: 5080, targetPort: http }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: hub
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: hub
---
# The cluster's own ports are for the hubs alone.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: hub
spec:
  podSelector:
    matchLabels:
      app: hub
  ingress:
    - ports:
        - port: http
    - from:
        - podSelector:
            matchLabels:
              app: hub
      ports:
        - port: silo
        - port: gateway
