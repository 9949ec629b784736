why-logical-time-both = Each node counts its own events, and learns of other events only from messages.
    .rule = A receiver takes the maximum of its clock and the message's timestamp, and then counts the receipt. Real time plays no part.
why-logical-time-lamport = Each node adds 1 to its Lamport clock at every event, and sends the value with each message.
    .rule = A receiver first takes the maximum of its clock and the message's timestamp. Real time plays no part.
why-logical-time-vector = Each node adds 1 to its own entry at every event, and sends its vector with each message.
    .rule = A receiver first takes the maximum of each entry in the two vectors. Real time plays no part.
why-logical-time-running = Every node can stamp events
