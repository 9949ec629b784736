# The key that a sharded or leaderless system follows.

## Choosing the key

scene-key-follow = Follow key
scene-key-choose = Follow the key { $key }
scene-key-following = Following the key { $key }

## The map, and boards of the key space

scene-key-role = { $role ->
    [replica] replica of { $key }
    [coordinator] coordinator
   *[both] replica of { $key }, coordinator
}
scene-key-hints-for = { $count ->
    [one] 1 hint for { $node }
   *[other] { $count } hints for { $node }
}
scene-key-role-with-hints = { $role ->
    [replica] replica of { $key }
    [coordinator] coordinator
   *[both] replica of { $key }, coordinator
}, { $count ->
    [one] 1 hint for { $node }
   *[other] { $count } hints for { $node }
}
scene-key-marker = { $key }
    .marker = The key { $key } is at { $place } of the key space.
scene-key-holds = holds { $key }
scene-key-responded = { $action ->
    [read] answered
   *[write] confirmed
}

## The token ring

scene-key-ring = Token ring
scene-key-tokens = { $count ->
    [one] 1 token
   *[other] { $number } tokens
}
scene-key-token-rank = { $rank ->
    [1] first
    [2] second
    [3] third
   *[other] no. { $rank }
}
scene-key-token-skipped = skipped

## What a replica did in the latest request

scene-key-replica-responded = { $action ->
    [read] answered the read
   *[write] confirmed the write
}
scene-key-replica-skipped = marked as down, so { $coordinator } sent it nothing
scene-key-replica-current = up to date
scene-key-replica-not-asked = was not asked
scene-key-replica-silent = { $action ->
    [read] has not answered the read
   *[write] has not confirmed the write
}

## The quorum of the latest request

scene-key-needs = needs { $needed } of { $total }
scene-key-waiting = { $action ->
    [read] The read
   *[write] The write
} is waiting for { $count ->
    [one] 1 more replica.
   *[other] { $count } more replicas.
}
scene-key-replicas-disagree = The replicas disagree, so the read takes another round.
scene-key-hint-suffices = The write at { $time } succeeded with only a hint.
scene-key-read = { $count ->
    [one] 1 replica answered, so the read at { $time } succeeded.
   *[other] { $count } replicas answered, so the read at { $time } succeeded.
}
scene-key-written = { $count ->
    [one] 1 replica confirmed, so the write at { $time } succeeded.
   *[other] { $count } replicas confirmed, so the write at { $time } succeeded.
}
scene-key-failed = { $action ->
    [read] Too few replicas answered, so the read failed.
   *[write] Too few replicas confirmed, so the client got an error.
}
scene-key-rejected = { $action ->
    [read] { $node } rejected the read, because too few replicas were available.
   *[write] { $node } rejected the write, because too few replicas were available.
}
scene-key-abandoned = { $action ->
    [read] { $node } crashed during the read.
   *[write] { $node } crashed during the write.
}
scene-key-no-request = No client has used this key yet.
