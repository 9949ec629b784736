role-client = Client
client-timeout = operation { $number } timed out waiting for { $server }
client-refused = operation { $number } failed because a connection to { $server }, or to a server behind it, was refused or lost
client-overload = { $server } rejected operation { $number } because its queue was full
client-unavailable = { $server } could not serve operation { $number }
client-error = { $server } answered operation { $number } with an error
client-crash = the client crashed during operation { $number }
client-in-flight = in flight
client-answered = answered
client-failed = failed
client-unknown = outcome unknown
client-session = version seen

scene-client-idle = idle
scene-client-read = read { $key } = { $value }
scene-client-read-nothing = read { $key }: empty
scene-client-wrote = wrote { $key } = { $value }
scene-client-mismatch = CAS did not match
scene-client-deleted = deleted { $key }
scene-client-locked = got the lock
scene-client-unlocked = released the lock
scene-client-declined = transfer declined
scene-client-committed = committed
scene-client-answered = got a response
scene-client-reading = reading { $key }
scene-client-writing = writing { $key } = { $value }
scene-client-locking = waiting for the lock
scene-client-waiting = waiting for a reply
scene-client-timeout =
    { $action ->
        [read] read timed out
        [write] write timed out
       *[request] request timed out
    }
scene-client-rejected =
    { $action ->
        [read] read rejected
        [write] write rejected
       *[request] request rejected
    }
scene-client-failed =
    { $action ->
        [read] read failed
        [write] write failed
       *[request] request failed
    }
scene-client-read-key = read { $key }
scene-client-wrote-key = wrote { $key }
scene-client-writing-key = writing { $key }
