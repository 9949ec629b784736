# The three kinds of problem about a space-time diagram.

practice-events-assumption = Time runs from left to right. Every dot is an event, including sends and receives.
practice-events-table = Events
practice-events-process = Process
practice-events-in-order = Events in order
practice-events-messages = Messages
practice-events-event = Event
practice-events-message = Message
practice-events-sent-at = Sent at
practice-events-received-at = Received at
practice-events-before = Past of { $name }
practice-events-after = Future of { $name }

## Vector clocks

practice-vector-clocks-title = Fill in the vector clock of each circled event
practice-vector-clocks-task = Each clock starts at [0, 0, 0], with one entry each for A, B and C. Give its value just after the event.
practice-vector-clocks-answer = { $name } has the clock { $vector }.
practice-vector-clocks-receive = At { $name }, { $process } has { $before }, and the message from { $send } carries { $carried }. The maximum of each entry gives { $maximum }. Then { $process } adds 1 to its own entry, which gives { $vector }.
practice-vector-clocks-local = { $name } receives nothing, so { $process } only adds 1 to its own entry of { $before }, which gives { $vector }.
practice-vector-clocks-count = Check it by counting
practice-vector-clocks-past = The shaded area has { $name } and the events that happened before it: { $a } on A, { $b } on B and { $c } on C.
practice-vector-clocks-common-mistake = Common mistake: not counting a receive as an event, or skipping the maximum.
practice-vector-clocks-mistake-increment = You did not count the event itself.
practice-vector-clocks-mistake-maximum = You left out what the process has learned from messages.
practice-vector-clocks-mistake-overwrite = You copied the message's entries instead of taking the maximum.
practice-vector-clocks-mistake-direct = You took only the sender's entry, but a message carries the whole vector.

## Concurrent events

practice-concurrent-events-title = Which events are concurrent with { $name }?
practice-concurrent-events-task = Choose every event that neither happened before { $name } nor after it, in the sense of the happens-before relation.
practice-concurrent-events-field = Events
practice-concurrent-events-answer = { $count ->
    [one] Only { $events } is concurrent with { $name }.
   *[other] The events concurrent with { $name } are { $events }.
}
practice-concurrent-events-reason = { $count ->
    [one] No chain of events and messages leads from { $events } to { $name }, or back. It does not matter which is drawn further left.
   *[other] No chain of events and messages leads from any of { $events } to { $name }, or back. It does not matter which is drawn further left.
}
practice-concurrent-events-rule = An event is concurrent if it is in neither the past nor the future
practice-concurrent-events-past = The past of { $name }
practice-concurrent-events-past-text = { $count ->
    [0] No event leads to { $name }.
   *[other] Following lanes and arrows forward, you can reach { $name } from { $events }.
}
practice-concurrent-events-future = The future of { $name }
practice-concurrent-events-future-text = { $count ->
    [0] { $name } leads to no other event.
   *[other] From { $name }, you can reach { $events }.
}
practice-concurrent-events-ordered = { $first } happened before { $last }, along the red chain { $chain }.
practice-concurrent-events-common-mistake = Common mistake: assuming that an event happened before another because it is earlier in time.
practice-concurrent-events-mistake-earlier = You assumed that every earlier event happened before.
practice-concurrent-events-mistake-process = You overlooked that messages order the events of different processes.

## Consistent cuts

practice-consistent-cuts-title = Is this cut consistent?
practice-consistent-cuts-task = The cut contains every event to the left of the dashed line. If it is not consistent, name a message that proves it.
practice-consistent-cuts-verdict = Consistent
practice-consistent-cuts-proof = Message
practice-consistent-cuts-cut = The cut
practice-consistent-cuts-inside = Inside the cut
practice-consistent-cuts-end-inside = { $name } inside
practice-consistent-cuts-end-outside = { $name } outside
practice-consistent-cuts-yes = This cut is consistent.
practice-consistent-cuts-yes-reason = Every message that is received inside the cut was also sent inside it. { $message } crosses the cut, but it is only in transit.
practice-consistent-cuts-no = This cut is not consistent.
practice-consistent-cuts-no-reason = The cut contains the receipt of { $message } at { $receive }, but not its send at { $send }. A snapshot would show a message that nobody has sent.
practice-consistent-cuts-rule = If a consistent cut contains the receipt of a message, it also contains its send
practice-consistent-cuts-backward = { $message } is received but not sent
practice-consistent-cuts-backward-text = Its receive { $receive } is inside the cut, and its send { $send } is outside.
practice-consistent-cuts-transit = { $message } is in transit, which is allowed
practice-consistent-cuts-transit-text = Its send { $send } is inside the cut, and its receive { $receive } is outside. A snapshot records it as part of the channel's state.
practice-consistent-cuts-common-mistake = Common mistake: naming a message that is only in transit, which a consistent cut allows.
practice-consistent-cuts-mistake-transit = You blamed a message that is only in transit.
