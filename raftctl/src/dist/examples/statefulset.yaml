# Three to seven nodes with TLS. Each pod's certificate is in the Secret with the pod's name.
# To grow, create those Secrets and then scale. To shrink, run `raftctl member remove` and then scale.
# The manual's page kubernetes.md has the commands.

# Gives each pod the name at which the other pods reach it.
apiVersion: v1
kind: Service
metadata:
  name: raftd
spec:
  clusterIP: None
  # A pod is ready only when it knows a leader, so the pods must find each other before that.
  publishNotReadyAddresses: true
  selector: {app: raftd}
  ports:
    - {name: raft, port: 7001}
    - {name: metrics, port: 9101}
---
# Clients use this name, which leads only to pods that are ready.
apiVersion: v1
kind: Service
metadata:
  name: raftd-client
spec:
  selector: {app: raftd}
  ports:
    - {name: raft, port: 7001}
---
# A pod that waits for its admission or its rebuild is not ready, and so uses up this budget.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: raftd
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: raftd}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: raftd
spec:
  serviceName: raftd
  # Keep this equal to the number that you have scaled to.
  replicas: 3
  # With Delete, scaling to 0 would destroy all data.
  persistentVolumeClaimRetentionPolicy: {whenScaled: Retain, whenDeleted: Retain}
  # The first pod cannot become ready alone.
  podManagementPolicy: Parallel
  # A rolling update would delete a pod even while another is down, and so lose the quorum.
  # After a change, run: raftctl restart -- kubectl delete pod {id}
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app: raftd}
  template:
    metadata:
      labels: {app: raftd}
    spec:
      terminationGracePeriodSeconds: 60
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # Two pods on one machine would fail together, and take the quorum with them.
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: raftd}
      containers:
        - name: raftd
          image: registry.example.com/raftd
          env:
            - name: POD
              valueFrom:
                fieldRef: {fieldPath: metadata.name}
            - name: NAMESPACE
              valueFrom:
                fieldRef: {fieldPath: metadata.namespace}
            - name: DOMAIN
              value: raftd.$(NAMESPACE).svc
          args:
            - --id=$(POD)
            - --listen=0.0.0.0:7001
            - --advertise=$(POD).$(DOMAIN):7001
            - --metrics-listen=0.0.0.0:9101
            - --tls=/etc/raftd/tls/$(POD)
            # The top directory of the volume belongs to root, so raftd could not make it private.
            - --data=/var/lib/raftd/data
            - --autopilot
            # These three found the cluster, and every later pod finds it through them.
            - --bootstrap=raftd-0=raftd-0.$(DOMAIN):7001,raftd-1=raftd-1.$(DOMAIN):7001,raftd-2=raftd-2.$(DOMAIN):7001
          ports:
            - {name: raft, containerPort: 7001}
            - {name: metrics, containerPort: 9101}
          # A node has an hour to read its log.
          startupProbe:
            httpGet: {path: /livez, port: metrics}
            periodSeconds: 2
            failureThreshold: 1800
          livenessProbe:
            httpGet: {path: /livez, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            periodSeconds: 2
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/raftd}
            - {name: run, mountPath: /run/raftd}
            - {name: tmp, mountPath: /tmp}
            - {name: tls, mountPath: /etc/raftd/tls, readOnly: true}
      volumes:
        - {name: run, emptyDir: {}}
        - {name: tmp, emptyDir: {}}
        - name: tls
          projected:
            defaultMode: 0440
            sources:
              - secret:
                  name: raftd-0
                  items:
                    - {key: ca.crt, path: raftd-0/ca.crt}
                    - {key: tls.crt, path: raftd-0/tls.crt}
                    - {key: tls.key, path: raftd-0/tls.key}
              - secret:
                  name: raftd-1
                  items:
                    - {key: ca.crt, path: raftd-1/ca.crt}
                    - {key: tls.crt, path: raftd-1/tls.crt}
                    - {key: tls.key, path: raftd-1/tls.key}
              - secret:
                  name: raftd-2
                  items:
                    - {key: ca.crt, path: raftd-2/ca.crt}
                    - {key: tls.crt, path: raftd-2/tls.crt}
                    - {key: tls.key, path: raftd-2/tls.key}
              # Pods start without the following Secrets, so create them only when you grow.
              - secret:
                  name: raftd-3
                  optional: true
                  items:
                    - {key: ca.crt, path: raftd-3/ca.crt}
                    - {key: tls.crt, path: raftd-3/tls.crt}
                    - {key: tls.key, path: raftd-3/tls.key}
              - secret:
                  name: raftd-4
                  optional: true
                  items:
                    - {key: ca.crt, path: raftd-4/ca.crt}
                    - {key: tls.crt, path: raftd-4/tls.crt}
                    - {key: tls.key, path: raftd-4/tls.key}
              - secret:
                  name: raftd-5
                  optional: true
                  items:
                    - {key: ca.crt, path: raftd-5/ca.crt}
                    - {key: tls.crt, path: raftd-5/tls.crt}
                    - {key: tls.key, path: raftd-5/tls.key}
              - secret:
                  name: raftd-6
                  optional: true
                  items:
                    - {key: ca.crt, path: raftd-6/ca.crt}
                    - {key: tls.crt, path: raftd-6/tls.crt}
                    - {key: tls.key, path: raftd-6/tls.key}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
