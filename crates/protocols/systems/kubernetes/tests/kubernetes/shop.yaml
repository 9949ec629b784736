# A shop with a database.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  namespace: production
spec:
  replicas: 3 # one per worker
  selector:
    matchLabels: &labels
      app: shop
  strategy:
    rollingUpdate: {maxSurge: "50%", maxUnavailable: 0}
  template:
    metadata:
      creationTimestamp: null
      labels: *labels
    spec:
      tolerations:
        - {key: gpu, operator: Exists}
        - {key: node.kubernetes.io/unreachable, operator: Exists, tolerationSeconds: 20}
      containers:
        - name: shop
          image: shop:1.4
          resources:
            requests: {cpu: 0.25, memory: 1.5Gi}
          readinessProbe: &probe
            {httpGet: {port: 80}, periodSeconds: 2,
            failureThreshold: 1}
          livenessProbe:
            failureThreshold: 5
            <<: *probe
          lifecycle:
            preStop:
              exec:
                command: ["/bin/sh", "-c", "sleep 5"]
        - name: proxy
          image: proxy:2
          resources: {limits: {cpu: 50m}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
---
apiVersion: v1
kind: List
items:
  - apiVersion: v1
    kind: Service
    metadata: {name: shop}
    spec:
      selector: {app: shop}
      ports: [{port: 80}]
    status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: shop}
    spec:
      scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
      maxReplicas: 8
      metrics:
        - {type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 90}}}
        - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 60}}}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: shop}
    spec:
      minAvailable: 2
      selector: {matchLabels: {app: shop}}
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: db}
    spec:
      selector: {matchLabels: {app: db}}
      template:
        metadata: {labels: {app: db}}
        spec: {containers: [{name: db, image: "postgres:17"}]}
---
