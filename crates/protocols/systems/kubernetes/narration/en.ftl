why-kubernetes-rule = The Service routes requests to ready pods, and controllers replace the pods that are lost.
    .rule = A node's pods leave the Service once the controller has had no heartbeat from that node for { $value }.
why-kubernetes-two-copies = Kubernetes can replace a pod without knowing that the old one has stopped.
    .rule = A pod on an unreachable node keeps running after it is deleted, so only a fencing token can keep it from writing.

## The waits of requests

why-kubernetes-no-entry = Users cannot reach { $node }, which is the only entry point.
    .rule = Every request passes through the entry point, so healthy pods do not help. In this model, nothing replaces it.
why-kubernetes-empty-proxy = { $node } has not applied the list of endpoints yet, so it rejects every request.
    .rule = A proxy keeps its endpoints in memory. It gets them from the API server, and applies them after a delay.
why-kubernetes-no-ready-pods = The Service has no endpoints, so it rejects every request.
    .rule = A pod is ready if its node is Ready and its readiness probe passes. In this model, proxies never fall back to terminating pods.
why-kubernetes-dead-node = The controller waits for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = The controller waited for a heartbeat from { $awaited }, whose pods stayed in the Service.
    .rule = Until the node is NotReady, its pods stay in the Service, so { $dead } of the { $total } endpoints cannot answer.
why-kubernetes-frozen = { $obstacle ->
    [etcd] The pods on { $worker } cannot answer, but stay in the Service because etcd cannot commit.
    [api] The pods on { $worker } cannot answer, but stay in the Service because the API server is unavailable.
    [controller] The pods on { $worker } cannot answer, but stay in the Service because no controller is active.
   *[proxy] { $node } cannot reach the API server, so it keeps routing to pods on { $worker } that cannot answer.
 }
    .rule = Removing an endpoint takes the controller, the API server and a write to etcd, so a shorter grace period would not help.
why-kubernetes-unseen-cut = { $node } cannot reach { $awaited }, so { $dead } of the { $total } endpoints cannot answer.
    .rule = The kubelet probes its pods locally and still sends heartbeats, so Kubernetes sees nothing wrong.
why-kubernetes-stale-endpoints = The proxies have not caught up yet, so { $dead } of the { $total } endpoints cannot answer.
    .rule = A pod's status goes through the API server and a controller, and each proxy applies it up to { $value } later.
why-kubernetes-ready-too-soon = A pod on { $awaited } counts as ready and gets requests, although it is still starting.
    .rule = Unless a readiness probe holds it back, a pod is ready as soon as its container starts.
why-kubernetes-node-port = The load balancer still sends requests to { $awaited }, which does not answer.
    .rule = It checks each worker every { $interval }, and stops using one that has missed { $checks } checks.
why-kubernetes-overloaded = { $name } has more requests in its queue than it can answer before they time out.
    .rule = The Service spreads requests evenly, whatever a pod's load. Probes wait in the same queue, so they can fail too.
why-kubernetes-slow-worker = { $node } is slow, but its pods get their full share of requests while they are ready.
    .rule = The Service spreads requests evenly. A slow pod leaves it only if its readiness probe keeps timing out.
why-kubernetes-slow-entry = { $node } is slow, and every request has to go through it.
    .rule = In this model there is one entry point, and no probe checks it.
why-kubernetes-no-database = { $node } does not answer, so the probes that query it fail in all pods at once.
    .rule = At the failure threshold, a readiness probe takes its pod out of the Service, and a liveness probe restarts it.
why-kubernetes-slow-database = { $node } is slow, and the probes of all pods wait for it.
    .rule = If its answers exceed the probe timeout too often in a row, all pods fail their probes together.
why-kubernetes-unprobed-database = Only the background jobs use { $node }, so its fault does not affect requests.
    .rule = No liveness or readiness probe queries the database, so the pods stay in the Service.

## The waits for nodes and pods

why-kubernetes-silent = The controller waits for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = The controller waited for a heartbeat from { $awaited }.
    .rule = It cannot tell a dead node from an unreachable one. After this time, the node's pods leave the Service, even if they work.
why-kubernetes-toleration = { $awaited } is NotReady, and the controller waits to evict its pods: { $elapsed } of { $limit }.
    .past = { $awaited } was NotReady, and the controller waited to evict its pods.
    .rule = The pods leave the Service at once. But the node may return, so they are replaced only when their toleration ends.
why-kubernetes-stateful = { $name } is not replaced, because { $awaited } has not confirmed that it has stopped.
    .rule = A StatefulSet never runs two pods with one identity. An operator must delete the node or mark it as out of service.
why-kubernetes-spared = { $awaited } is NotReady, but the controller evicts no pods, because too many nodes are silent.
    .rule = If most nodes go silent together, the network is the likely cause, and evictions would only add to the damage.
why-kubernetes-not-ready = { $awaited } is NotReady, so it gets no new pods and its pods get no requests.
    .rule = The node becomes Ready again as soon as its kubelet reaches the API server.
why-kubernetes-starting = { $name } is starting on { $node } and is not ready yet.
    .rule = The kubelet starts the pods that are assigned to its node. Each joins the Service once it is ready.
why-kubernetes-unprobed = { $name } is running, but gets no requests until its readiness probe passes.
    .rule = The kubelet checks only once per probe period, so a pod can be idle for that long after it has recovered.
why-kubernetes-crash-loop = { $name } keeps exiting, so the kubelet waits before it restarts it (CrashLoopBackOff).
    .rule = The delay doubles with each restart. The pod is not ready, so it leaves the Service and holds up any rollout.
why-kubernetes-no-image = { $name } cannot start, because its image does not exist (ImagePullBackOff).
    .rule = The pod never becomes ready, so a rolling update stops within its limits and keeps the remaining old pods.
why-kubernetes-pending = { $count ->
    [one] { $count } pod stays Pending, because no node can take it.
   *[other] { $count } pods stay Pending, because no node can take them.
 }
    .rule = The scheduler needs a Ready, uncordoned node that has room for the pod's requests and meets its placement rules.

## The waits of the control plane

why-kubernetes-no-etcd = { $have ->
    [0] No etcd member can store a write, so the cluster's state cannot change.
   *[other] Only { $have } of the { $members } etcd members can work together, so the cluster's state cannot change.
 }
    .rule = A write needs a majority of { $need }. Running pods keep serving, but no failed pod is replaced or leaves the Service.
why-kubernetes-no-api = The API server, { $node }, cannot serve the other components, so nothing can change.
    .rule = Requests need only the proxies and the pods, which keep their last state. No failed pod is replaced or leaves the Service.
why-kubernetes-no-controller = The controller manager, { $node }, is out of contact, but requests do not need it.
    .rule = Running pods keep serving. Until it returns, nothing notices a dead node, replaces a pod or updates the endpoints.
why-kubernetes-no-scheduler = The scheduler, { $node }, is out of contact, but requests do not need it.
    .rule = The scheduler only assigns new pods to nodes. Running pods keep serving, and new ones stay Pending.
why-kubernetes-leader-lease = { $node } has restarted, and waits for its old leader lease to expire: { $elapsed } of { $limit }.
    .past = { $node } had restarted, and waited for its old leader lease to expire.
    .rule = Only the holder of the lease may act, so that two copies never work at once. Running pods keep serving.
why-kubernetes-etcd-link = { $node } cannot reach { $awaited }, the etcd member that it uses.
    .rule = In this model, the API server moves to the next member when its connection breaks or a write takes too long.
why-kubernetes-stale-proxy = { $node } cannot reach the API server, so it keeps routing by its last list of endpoints.
    .rule = That works as long as no pod stops or moves.
why-kubernetes-no-admin = { $node } only runs kubectl, so its fault does not affect the cluster.
    .rule = The desired state is stored in etcd, and the controllers maintain it without an operator.
why-kubernetes-slow-control = { $node } is slow, but requests do not pass through the control plane.
    .rule = A slow control plane delays only changes, such as scheduling a pod or updating the endpoints.

## Decisions

why-kubernetes-node-unknown =
    .rule = After { $value } without a heartbeat, a node's pods are marked as not ready, which takes them out of the Service.
why-kubernetes-readiness-failed =
    .rule = A failed readiness probe takes a pod out of the Service, but does not restart it.
why-kubernetes-liveness-failed =
    .rule = A failed liveness probe restarts the container, even if the cause is overload or a dependency that a restart cannot fix.
why-kubernetes-startup-failed =
    .rule = A container that does not pass its startup probe in time is restarted.
why-kubernetes-rollout-stalled =
    .rule = The progress deadline changes only the Deployment's status. An operator has to roll it back.
why-kubernetes-etcd-failover =
    .rule = In this model, the API server tries the next etcd member if its connection breaks, or if a write takes longer than { $timeout }.
why-kubernetes-routes = { $node } applies the new list of endpoints.
    .rule = A proxy routes by its own copy of the endpoints, which follows the API server's up to { $value } later.
why-kubernetes-evictions-stopped =
    .rule = If most nodes go silent together, their pods may well be running, and there would be nowhere to move them.
why-kubernetes-write-fenced =
    .rule = A replacement pod has a higher token, so the database can reject the pod that it replaced.
why-kubernetes-eviction-refused =
    .rule = A drain evicts a pod only if enough others stay ready, so it waits for replacements.
why-kubernetes-evicts =
    .rule = Once a pod's toleration has ended, it is marked for deletion. A Deployment then creates a replacement at once.
why-kubernetes-collects-pod =
    .rule = Kubernetes takes the operator's word that the node is off, and does not wait for its kubelet to confirm.
why-kubernetes-binds =
    .rule = The scheduler assigns each new pod to a Ready node that has room for its requests.
why-kubernetes-autoscales =
    .rule = The autoscaler multiplies the number of replicas by the ratio of the measured usage to the target.
why-kubernetes-node-ready =
    .rule = A kubelet that reaches the API server again corrects its node's status, which cancels any pending evictions.
why-kubernetes-pod-ready =
    .rule = A ready pod is added to the Service's endpoints, and gets requests once the proxies have applied the change.

## Trade-offs

tradeoff-kubernetes-node-monitor-grace-period =
    .lower = A shorter delay of the heartbeats is now enough to take a healthy node's pods out of the Service.
    .higher = The pods of a dead node stay in the Service for longer.
tradeoff-kubernetes-toleration =
    .lower = A node that is only briefly unreachable now has its pods replaced, while the old ones may still run.
    .higher = The pods of a dead node are replaced only after { $value }.
tradeoff-kubernetes-retry-after = Retries add load, and a request that is retried takes up to { $value } longer.
    .off = A request that reaches a dead pod now fails.
tradeoff-kubernetes-pre-stop =
    .higher = Every pod takes { $value } longer to stop, which slows down rollouts and drains.
    .lower = A pod may stop while proxies still send it requests.
tradeoff-kubernetes-readiness-probe = A pod gets requests whenever its process answers the probe, even if it has lost its database.
tradeoff-kubernetes-liveness-probe =
    .none = Nothing restarts a container that really hangs.
    .process = Nothing restarts a container that has lost its own connection to the database.
tradeoff-kubernetes-startup-probe =
    .on = A container that hangs while it starts is restarted later.
tradeoff-kubernetes-failure-threshold =
    .higher = A pod that hangs gets requests for longer, and is restarted later.
    .lower = A shorter stall is now enough for a pod to fail its probes.
tradeoff-kubernetes-probe-timeout =
    .higher = A pod that hangs gets requests for longer, and is restarted later.
    .lower = A shorter stall is now enough for a pod to fail its probes.
tradeoff-kubernetes-probe-period =
    .higher = A pod that hangs gets requests for longer, and is restarted later.
    .lower = A shorter stall is now enough for a pod to fail its probes.
tradeoff-kubernetes-replicas =
    .higher = The additional pods reserve CPU even when they are idle.
tradeoff-kubernetes-min-replicas =
    .higher = The additional pods reserve CPU even when they are idle.
tradeoff-kubernetes-target-utilization =
    .lower = The additional pods reserve CPU even when they are idle.
    .higher = The pods have less spare capacity for a burst.
tradeoff-kubernetes-max-unavailable =
    .lower = A rollout takes longer, because it replaces fewer pods at a time.
    .higher = Fewer pods serve requests during a rollout.
tradeoff-kubernetes-database-writes =
    .fenced = The database has to store the highest token and check it on every write.
