# $first to $fourth are t1 to t4. $outward is t2 − t1, and $back is t3 − t4 with its sign as an operator.
# $request and $reply are the true latencies, and $truth is the true offset. All numbers are milliseconds.

practice-clock-offset-title = How far off is the server's clock?
practice-clock-offset-task = Client { $client } asks server { $server } for the time. Each takes two timestamps on its own clock. Estimate the offset of the server's clock as NTP does, and give the error bound.
practice-clock-offset-assumption = The clocks do not drift. The two messages may have different latencies.
practice-clock-offset-offset = Offset
practice-clock-offset-offset-hint = The offset is negative if the server's clock is behind the client's.
practice-clock-offset-bound = Error bound
practice-clock-offset-bound-hint = The error bound is how far the true offset can be from your estimate.

## The picture and the table

practice-clock-offset-client = Client
practice-clock-offset-server = Server
practice-clock-offset-request = request
practice-clock-offset-reply = reply
practice-clock-offset-scale = Times are in ms. The diagram is not to scale.
practice-clock-offset-processing = processing: { $processing } ms
practice-clock-offset-processing-short = { $processing } ms
practice-clock-offset-round-trip = round trip: { $trip } ms
practice-clock-offset-interval = Possible offsets: { $offset } ± { $bound } ms
practice-clock-offset-callout = True offset: { $truth } ms
practice-clock-offset-timestamps = The four timestamps
practice-clock-offset-timestamp = Timestamp
practice-clock-offset-event = Event
practice-clock-offset-clock = Clock
practice-clock-offset-time = Time (ms)
practice-clock-offset-t1 = The client sends the request.
practice-clock-offset-t2 = The server receives the request.
practice-clock-offset-t3 = The server sends the reply.
practice-clock-offset-t4 = The client receives the reply.

## The explanation

practice-clock-offset-ahead = The server's clock is { $size } ms ahead, give or take { $bound } ms.
practice-clock-offset-behind = The server's clock is { $size } ms behind, give or take { $bound } ms.
practice-clock-offset-reason = The offset is (({ $second } − { $first }) + ({ $third } − { $fourth })) / 2 = { $offset } ms. The round trip took { $trip } ms, of which the server spent { $processing } ms processing. The error bound is half of the remaining { $delay } ms.
practice-clock-offset-rule = NTP assumes that both messages take equally long
practice-clock-offset-check-offset = Offset = ((t2 − t1) + (t3 − t4)) / 2
practice-clock-offset-check-offset-text = t2 − t1 is too high by the request's latency, and t3 − t4 is too low by the reply's. Their average is ({ $outward } { $back }) / 2.
practice-clock-offset-check-delay = Network delay = (t4 − t1) − (t3 − t2)
practice-clock-offset-check-delay-text = Subtract the server's processing time from the round-trip time: { $trip } − { $processing }.
practice-clock-offset-check-bound = Error bound = network delay / 2
practice-clock-offset-check-bound-text = NTP assumes { $bound } ms each way, but either message could have taken anything from 0 to { $delay } ms.
practice-clock-offset-check-truth = The true offset, which the client cannot know
practice-clock-offset-check-truth-text = In this run, the request took { $request } ms and the reply { $reply } ms. The estimate is off by { $miss } ms, which is within the bound.

## Mistakes and the run

practice-clock-offset-common-mistake = Common mistake: counting the server's processing time as network delay.
practice-clock-offset-mistake-processing = You counted the server's processing time as network delay.
practice-clock-offset-mistake-sign = You reversed the sign of the offset, which is the server's clock minus the client's.
practice-clock-offset-mistake-whole-delay = You gave the whole network delay as the error bound, instead of half of it.
practice-clock-offset-mistake-one-way = You compared the timestamps of only one message, as if it had arrived instantly.
practice-clock-offset-run-notes = The reply from { $server } is about to reach { $client }. Press Play, or step to the next event, to see { $client }'s estimate.
practice-clock-offset-run-moment = When the reply arrives, { $client } estimates the offset of { $server }'s clock as { $offset } ± { $bound } ms. The true offset is { $truth } ms. An offset is relative, so it does not matter which clock is wrong.
