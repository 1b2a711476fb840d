# Fills an empty database from a backup, while no hub runs. Put in your image and the backup's name.
# The steps are in docs/operate/backup.md.
apiVersion: batch/v1
kind: Job
metadata:
  name: hub-restore
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: restore
          image: registry.example.cn/hub:0.6.0
          # Or [restore, --from-offsite].
          args: [restore, /backups/hub-2027-01-02-020000.zip]
          env:
            - name: HUB__Database__FILE
              value: /secrets/database
            - name: HUB__Backups__Secret__FILE
              value: /secrets/backup-key
          envFrom:
            - secretRef: { name: hub-offsite, optional: true }
          securityContext:
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
            capabilities:
              drop: [ALL]
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: backups, mountPath: /backups, readOnly: true }
            - { name: secrets, mountPath: /secrets, readOnly: true }
      volumes:
        - name: data
          emptyDir: {}
        - name: backups
          persistentVolumeClaim:
            claimName: hub-backups
        - name: secrets
          secret:
            secretName: hub
