## What a partition cost. $run is the title of a run, and $silent lists or counts servers.

cap-none = Press “Partition” or the P key, and split the network to see what the system gives up.
cap-neither = { $run } gave up neither consistency nor availability: every running node answered, and all operations were linearizable.
cap-consistency = { $run } stayed available but gave up consistency: { $odd } of { $all } operations violated linearizability.
cap-availability = { $run } stayed consistent but gave up availability: { $silent } left clients without an answer.
cap-both = { $run } gave up both consistency and availability: { $odd } of { $all } operations violated linearizability, and { $silent } left clients without an answer.
cap-unreached = { $lost } of { $asked } requests never reached a node.
cap-unanswered = { $lost } of { $asked } requests went unanswered.

## Misconceptions about the CAP theorem (-said) and their corrections (-true)

cap-two-said = Pick two out of three
cap-two-true = You cannot opt out of network partitions. You can only choose what happens during one: reject requests, or answer with data that may be stale. Many runs give up neither consistency nor availability, and some give up both.
cap-c-said = C means that every node has the same data
cap-c-true = C is linearizability. Replicas may differ at any time, as long as clients cannot tell them apart from a single copy.
cap-a-said = A means that the system is up
cap-a-true = A means that every request to a running node gets a response that is not an error. A system in which only the majority keeps working is useful, but it is not available in this sense.
cap-p-said = P means that the system survives crashes
cap-p-true = P is about messages being lost between running nodes. A crash is a different fault, and an easier one, because a crashed node cannot return stale data.
cap-calm-said = CAP covers every trade-off
cap-calm-true = CAP says nothing about a healthy network, which is the usual case. Without a partition, the trade-off is between latency and consistency (PACELC): a node must wait for other nodes to be sure that its answer is current.
cap-copies-said = Replication prevents data loss
cap-copies-true = Replication protects against a lost disk. But an accidental delete is replicated too, and a failover can lose writes that were acknowledged before they were replicated.
cap-agree-said = Consensus means that all nodes agree
cap-agree-true = A majority is enough to decide, and no two nodes decide differently. The remaining nodes may lag behind, and a node that is cut off does not learn the decision until it reconnects.
cap-converge-said = If it converges, it is correct
cap-converge-true = Replicas can converge on the wrong value. A write that loses a conflict is discarded even though it was acknowledged.
cap-more-said = More nodes mean more throughput
cap-more-true = Adding nodes does not speed up a single consensus group, and it does not help with a single hot key.
