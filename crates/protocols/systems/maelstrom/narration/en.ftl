why-maelstrom-rule = Each client sends its requests to one node, and waits up to { $timeout } for your program to reply.
    .rule = { $requirement ->
        [echo] Each reply must have the payload of its request, which needs no other node.
        [ids] No two replies may have the same ID, even if they come from nodes that cannot reach each other.
        [set] Every acknowledged value must be in every final read, so the nodes have to make up for lost messages by then.
        [counter] Every final read must count each acknowledged addition exactly once, even if messages were lost.
        [register] The nodes must behave like a single copy of the data. One that cannot be sure of the latest value has to wait or refuse.
        [log] Each offset of a log must hold one record, and a poll must not skip a record that was acknowledged.
       *[transactions] Transactions must meet the chosen isolation level, even if they run on nodes that cannot reach each other.
    }
why-maelstrom-failure = A node stops as soon as its program fails, for example with an uncaught exception or an invalid message.
why-maelstrom-down = { $awaited } { $awaited-count ->
    [one] is down, so messages to it are lost, including its clients’ requests.
   *[other] are down, so messages to them are lost, including their clients’ requests.
 }
    .rule = A client never switches to another node. After a restart, the program has only what is on its disk.
why-maelstrom-halted = Your program has failed on { $awaited }, so the messages that are sent there are lost.
    .rule = A node whose program fails stays down until a fault restarts it. The console has the error.
why-maelstrom-paused = { $awaited } { $awaited-count ->
    [one] is paused, so it handles no messages and its timers do not fire.
   *[other] are paused, so they handle no messages and their timers do not fire.
 }
    .rule = A paused node keeps its memory and handles its messages when it resumes, even if their senders have given up.
why-maelstrom-cut = The network drops messages from { $node } to { $awaited }. Clients still reach their nodes.
    .rule = { $requirement ->
        [echo] Each reply must have the payload of its request, which needs no other node.
        [ids] No two replies may have the same ID, even if they come from nodes that cannot reach each other.
        [set] Every acknowledged value must be in every final read, so the nodes have to make up for lost messages by then.
        [counter] Every final read must count each acknowledged addition exactly once, even if messages were lost.
        [register] The nodes must behave like a single copy of the data. One that cannot be sure of the latest value has to wait or refuse.
        [log] Each offset of a log must hold one record, and a poll must not skip a record that was acknowledged.
       *[transactions] Transactions must meet the chosen isolation level, even if they run on nodes that cannot reach each other.
    }
why-maelstrom-cut-unused = The links from { $node } to { $awaited } are cut, but your nodes have sent each other nothing.
    .rule = Network faults affect only the links between nodes. Clients and services can always be reached.
