# The password is hunter2-comment.
apiVersion: v1
kind: Secret
metadata:
  name: login
  annotations:
    kubectl.kubernetes.io/last-applied-configuration: |
      {"stringData":{"password":"hunter2-applied"}}
data: {name: hunter2-data}
stringData:
  hunter2-key.pem: &shared hunter2-anchor
  config: |
    token: hunter2-block
---
apiVersion: v1
kind: SecretList
items:
  - {metadata: {name: other}, stringData: {image: hunter2-list}}
---
{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "settings"}, "data": {"url": "db://ann:hunter2-json@db"}}
---
apiVersion: example.org/v1
kind: Database
metadata: {name: db}
spec: {resources: [{name: hunter2-custom}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate}
spec: {template: {spec: {containers: [{name: job, image: job, env: [{name: KEY, value: hunter2-job}]}]}}}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: shop, annotations: {example.org/login.service.name: hunter2-dotted}}
spec:
  gateways: [hunter2-gateway]
  rules: [{host: hunter2.example.org, http: {paths: [{backend: {service: {name: store}}}]}}]
---
apiVersion: v1
kind: List
items:
  - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: shop}, ports: [{port: 80}]}}
  - {apiVersion: v1, kind: Service, metadata: {name: store}, spec: {selector: {app: shop}, ports: [{port: 81}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
  annotations:
    kubernetes.io/change-cause: kubectl set env deployment/shop PASSWORD=hunter2-cause
    kubectl.kubernetes.io/last-applied-configuration: '{"env":[{"value":"hunter2-applied"}]}'
spec:
  replicas: 2
  selector: {matchLabels: {app: shop}}
  template:
    metadata:
      labels: {app: shop, env: "yes"}
      annotations: {name: hunter2-annotation, kubectl.kubernetes.io/default-container: web}
    spec:
      securityContext: {windowsOptions: {gmsaCredentialSpec: hunter2-context}}
      nodeSelector: {hunter2-pool: hunter2-node}
      tolerations: [{key: hunter2-taint, value: hunter2-team}]
      initContainers:
        - name: setup
          image: setup:v1
          command: [login, --password=hunter2-command]
          env: &variables
            - {name: COMMA, value: a,hunter2-comma}
            - name: FOLDED
              value: >
                hunter2-folded
      containers:
        - {name: proxy, image: "proxy:v1", ports: [{containerPort: 80}], env: *variables, args: [hunter2-argument]}
        - name: web
          image: shop:v1
          args:
            - curl -u ann:hunter2-colon -H "Accept: text/plain" http://config
          env:
            - {name: PASSWORD, value: hunter2-v1} # hunter2-trailing
          resources:
            env: [{name: MISPLACED, value: hunter2-misplaced}]
          evn: {image2: hunter2-misspelled}
          startupProbe:
            exec: {command: [cat, /tmp/hunter2-file]}
            periodSeconds: 1
          livenessProbe:
            exec: {command: [redis-cli, -a, hunter2-probe, ping]}
          readinessProbe:
            periodSeconds: 1
            httpGet:
              port: 80
              path: /ready?token=hunter2-query
              httpHeaders: [{name: Authorization, value: Bearer hunter2-header}]
          lifecycle:
            preStop:
              exec: {command: [sh, -c, "sleep 1.5; logout hunter2-hook; sleep 1"]}
