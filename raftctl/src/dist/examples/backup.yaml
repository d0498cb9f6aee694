# Saves a compressed backup of the cluster in statefulset.yaml every night, and keeps the last seven.
# It needs an admin's certificate in the Secret raftd-backup. The manual's page kubernetes.md has the commands.

# Choose a storage class that does not fail together with the nodes' volumes.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: raftd-backups
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: {storage: 20Gi}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: raftd-backup
spec:
  schedule: "17 3 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 3
      template:
        metadata:
          # With the label of the nodes, this pod would count as one of them.
          labels: {app: raftd-backup}
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          enableServiceLinks: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 10001
            runAsGroup: 10001
            fsGroup: 10001
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile: {type: RuntimeDefault}
          containers:
            - name: backup
              image: registry.example.com/raftd
              env:
                - name: NAMESPACE
                  valueFrom:
                    fieldRef: {fieldPath: metadata.namespace}
                - name: DOMAIN
                  value: raftd.$(NAMESPACE).svc
              command: [raftctl]
              args:
                - --endpoints=raftd-0.$(DOMAIN):7001,raftd-1.$(DOMAIN):7001,raftd-2.$(DOMAIN):7001
                - --tls=/etc/raftd/tls
                - snapshot
                - save
                # The top directory of the volume belongs to root, so raftctl could not make it private.
                - /var/lib/raftd/backups/
                - --keep=7
                - --compress
              resources:
                requests: {cpu: 250m, memory: 512Mi}
                limits: {memory: 512Mi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: backups, mountPath: /var/lib/raftd}
                - {name: tmp, mountPath: /tmp}
                - {name: tls, mountPath: /etc/raftd/tls, readOnly: true}
          volumes:
            - name: backups
              persistentVolumeClaim: {claimName: raftd-backups}
            - {name: tmp, emptyDir: {}}
            - name: tls
              projected:
                defaultMode: 0440
                sources:
                  - secret:
                      name: raftd-backup
                      items:
                        - {key: ca.crt, path: ca.crt}
                        - {key: tls.crt, path: tls.crt}
                        - {key: tls.key, path: tls.key}
