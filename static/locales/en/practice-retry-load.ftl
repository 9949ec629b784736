# In a layer, $caller gets $incoming calls and makes $attempts attempts for each, so $count calls reach $service.
# $retries is at least 1, and $total is at least 2.

practice-retry-load-title = How many calls reach each service?
practice-retry-load-task = The client sends one request, and { $failing } answers every call with an error. Each caller retries a failed call up to its limit, and then fails too. Count the calls that reach each service.
practice-retry-load-task-fallback = The client sends one request, and { $failing } answers every call with an error. Each caller retries a failed call up to its limit, and then fails too. The exception is { $fallback }, which then returns a fallback response that counts as a success. Count the calls that reach each service.
practice-retry-load-assumption = Each limit applies per incoming call. There are no timeouts, retry budgets or circuit breakers.
practice-retry-load-calls-to = Calls to { $service }

## The picture and the table

practice-retry-load-one-request = sends 1 request
practice-retry-load-always-fails = always fails
practice-retry-load-has-fallback = has a fallback
practice-retry-load-up-to = { $retries ->
    [one] up to 1 retry
   *[other] up to { $retries } retries
}
practice-retry-load-factor = { $retries ->
    [one] 1 retry: × { $attempts }
   *[other] { $retries } retries: × { $attempts }
}
practice-retry-load-unused = { $retries ->
    [one] 1 retry, unused
   *[other] { $retries } retries, unused
}
practice-retry-load-first-attempt = First attempt
practice-retry-load-retry = Retry
practice-retry-load-chain = Call chain
practice-retry-load-caller = Caller
practice-retry-load-service = Called service
practice-retry-load-limit = Retry limit
practice-retry-load-afterward = If every attempt fails
practice-retry-load-fails = Fails
practice-retry-load-returns-fallback = Returns a fallback response

## The explanation

practice-retry-load-headline = One request causes { $total } calls to { $failing }.
practice-retry-load-reason = For each call that it gets, a caller makes a first attempt and all of its retries. The attempts multiply along the chain, so { $failing } gets { $factors } = { $total } calls.
practice-retry-load-reason-fallback = The fallback response from { $fallback } counts as a success, so nothing above { $fallback } retries. From there on, each caller makes a first attempt and all of its retries, so { $failing } gets { $factors } = { $total } calls.
practice-retry-load-rule = Multiply the calls that a caller gets by the attempts that it makes for each
practice-retry-load-check-success = The first attempt from { $caller } succeeds because of the fallback, so there is no retry.
practice-retry-load-check-one = Every attempt from { $caller } fails, so it makes the first attempt and { $retries } { $retries ->
    [one] retry
   *[other] retries
}: 1 + { $retries } = { $count }.
practice-retry-load-check-many = For each of its { $incoming } calls, { $caller } makes 1 + { $retries } attempts: { $incoming } × { $attempts } = { $count }.
practice-retry-load-run-notes = The client is about to send its only request. Press Play to follow the calls to { $failing }.

## Mistakes

practice-retry-load-common-mistake = Common mistake: adding the layers' retries instead of multiplying their attempts.
practice-retry-load-mistake-added = You added the layers instead of multiplying them, but every call to a service gets its own retries.
practice-retry-load-mistake-fallback = You counted retries above the fallback, but those callers never see an error.
practice-retry-load-mistake-first-attempt = You multiplied the retries and left out each first attempt.
practice-retry-load-mistake-one-call = You counted each service's attempts for only one of the calls that it gets.
