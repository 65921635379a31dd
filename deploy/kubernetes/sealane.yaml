# A service of three nodes. README.md has the steps.
apiVersion: v1
kind: Service
metadata:
  name: sealane-nodes
  labels: { app: sealane }
spec:
  # Gives each pod a name of its own. Nodes must find each other before they are ready.
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { app: sealane }
  ports:
    - { name: node, port: 7001 }
    - { name: api, port: 8001 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: sealane
spec:
  # Two of three nodes are a majority.
  maxUnavailable: 1
  selector:
    matchLabels: { app: sealane }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sealane
spec:
  serviceName: sealane-nodes
  # There is no `replicas` here, so Kubernetes begins with one pod. With a number, each later
  # `kubectl apply` would undo `kubectl scale`, and take the majority away.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: sealane }
  template:
    metadata:
      labels: { app: sealane }
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9464"
    spec:
      terminationGracePeriodSeconds: 30
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app: sealane }
      containers:
        - name: node
          image: sealane
          env:
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
          # A pod that finds a node in its directory continues as that node. An empty directory may
          # be that of a lost volume. So the first pod founds a service only while the ConfigMap has
          # the key "found". All other pods join, through any pod that is ready.
          command: [/bin/sh, -c]
          args:
            - |
              set -- --data-dir /data/node --node 0.0.0.0:7001 --api 0.0.0.0:8001 --monitor 0.0.0.0:9464 \
                --published-node "$POD.sealane-nodes:7001" --published-api "$POD.sealane-nodes:8001" \
                --log-level info --log-json
              if [ "$POD" = sealane-0 ] && [ -e /service/found ] && [ ! -e /service/service.pem ]; then
                exec sealane start "$@"
              fi
              ready='fetch(process.argv[1], { signal: AbortSignal.timeout(2000) })
                .then(({ ok }) => process.exit(ok ? 0 : 1), () => process.exit(1))'
              through=
              for peer in sealane-0 sealane-1 sealane-2; do
                if [ "$peer" != "$POD" ] && node -e "$ready" "http://$peer.sealane-nodes:9464/ready"; then
                  through=$peer
                  break
                fi
              done
              certificate=/service/service.pem
              if [ -e /data/node/node.json ] || [ -e /data/node/node.copy.json ]; then
                certificate=/data/node/service.pem
                through=${through:-sealane-0}
              elif [ ! -e "$certificate" ]; then
                echo "This pod has no node, and the ConfigMap sealane-service has no service.pem." >&2
                exit 1
              elif [ -z "$through" ]; then
                echo "This pod has no node, and no other pod is ready to let it join." >&2
                exit 1
              fi
              exec sealane join --url "https://$through.sealane-nodes:8001" --service-cert "$certificate" "$@"
          ports:
            - { name: node, containerPort: 7001 }
            - { name: api, containerPort: 8001 }
            - { name: monitor, containerPort: 9464 }
          livenessProbe:
            httpGet: { path: /live, port: monitor }
            failureThreshold: 6
          readinessProbe:
            httpGet: { path: /ready, port: monitor }
            periodSeconds: 5
          resources:
            requests: { cpu: 500m, memory: 512Mi }
            limits: { memory: 2Gi }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
            - { name: service, mountPath: /service }
            - { name: scratch, mountPath: /tmp }
      volumes:
        - name: scratch
          emptyDir: {}
        - name: service
          configMap: { name: sealane-service, optional: true }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOncePod]
        resources:
          requests: { storage: 20Gi }
