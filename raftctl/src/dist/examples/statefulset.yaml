# Three nodes with TLS. The secrets raftd-0, raftd-1 and raftd-2 hold their certificates.
# Nothing here changes the membership: use `raftctl member` before you change the number of pods.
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
  replicas: 3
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
            # Once the cluster exists, replace this with --join and the three addresses.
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
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
