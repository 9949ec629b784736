# $first, $second and $third are the active requests at b1, b2 and b3 when $request arrives. $errors is 2, 3 or 4.

practice-backend-choice-title = Where does each request go?
practice-backend-choice-task = You are a load balancer that uses least connections. Choose the backends for requests A to E. A backend responds to new requests after the time shown.
practice-backend-choice-task-broken = You are a load balancer that uses least connections. Choose the backends for requests A to E. A backend responds to new requests after the time shown. { $broken } has just broken, and fails new requests after { $errortime } ms.
practice-backend-choice-assumption = Backends have equal weights and handle requests in parallel. There are no health checks, retries or network delays.
practice-backend-choice-request = Request { $request }

## The picture and the tables

practice-backend-choice-name = Request
practice-backend-choice-time = Time (ms)
practice-backend-choice-milliseconds = { $time } ms
practice-backend-choice-broken = broken
practice-backend-choice-legend-bar = Active request and its end time
practice-backend-choice-legend-count = Number active
practice-backend-choice-backends = Backends
practice-backend-choice-backend = Backend
practice-backend-choice-response-time = Response time for a new request (ms)
practice-backend-choice-response = Response
practice-backend-choice-success = Success
practice-backend-choice-error = Error
practice-backend-choice-ends = End times of the requests that are already active (ms)
practice-backend-choice-new-requests = New requests
practice-backend-choice-arrival = Arrival time (ms)

## The explanation

practice-backend-choice-headline = The requests go to { $backends } and { $last }.
practice-backend-choice-reason = When request { $request } arrives at { $time } ms, the number of active requests is { $first } at b1, { $second } at b2 and { $third } at b3. { $backend } has the fewest, so it gets the request.
practice-backend-choice-reason-broken = When request { $request } arrives at { $time } ms, the number of active requests is { $first } at b1, { $second } at b2 and { $third } at b3. { $backend } has the fewest, so it gets the request. A failed request is active for only { $errortime } ms, so { $broken } attracts { $errors } of the 5 requests although it is broken.
practice-backend-choice-rule = Each request goes to the backend with the fewest active requests
practice-backend-choice-check = Active requests at { $time } ms
practice-backend-choice-check-text = b1 has { $first }, b2 has { $second } and b3 has { $third }.
practice-backend-choice-run-notes = The client is about to send request A, at { $time } ms. Press Play, or step through the events, to see which backends lb1 chooses.

## Mistakes

practice-backend-choice-common-mistake = Common mistake: overlooking that a request stops counting as soon as it ends, even if it ends with an error.
practice-backend-choice-mistake-avoided = You avoided the broken backend, but least connections counts only active requests and ignores errors.
practice-backend-choice-mistake-errors = You counted requests that had already failed as active.
practice-backend-choice-mistake-ended = You counted requests that had already ended as active.
practice-backend-choice-mistake-round-robin = You chose the backends in turn, which is round robin.
