why-two-generals-rule = A general attacks only if every message that he expects has arrived by the deadline.
    .rule = The sender of the last message cannot know whether it arrived, so he may attack alone.
why-two-generals-always = n1 always attacks, and n2 attacks only if the plan reaches him by the deadline.
    .rule = Without an acknowledgment, n1 cannot know whether the plan arrived, so he may attack alone.
why-two-generals-absent = { $awaited } is not running, so the generals cannot agree on an attack.
    .past = { $awaited } was not running, so the generals could not agree on an attack.
    .rule = { $acknowledgments ->
        [0] n1 attacks whenever he is running, because he expects no reply. n2 attacks only if the plan arrives.
       *[other] A general cannot tell an absent ally from a captured messenger. If a message is missing at the deadline, he stays in camp.
    }
why-two-generals-cut = No messenger from { $awaited } reaches { $peer }, so { $peer } cannot join a new attack.
    .past = No messenger from { $awaited } reached { $peer }, so { $peer } could not join an attack.
    .rule = A general who lacks a message at the deadline stays in camp. The other one attacks alone unless he lacks one too.
why-two-generals-no-reply-needed = No messenger from n2 can reach n1, but n1 expects none.
    .rule = Without acknowledgments, the only message is the plan, which goes from n1 to n2.
why-two-generals-skew = { $node }'s clock is { $skew } ahead of the other's, so the plan can arrive outside its round.
    .rule = Each general starts a round every { $value } by his own clock, and accepts its messages only during the first half.
why-two-generals-small-skew = { $node }'s clock is { $skew } ahead of the other's, but their rounds still overlap.
    .rule = Each general starts a round every { $value } by his own clock, and accepts its messages only during the first half.
why-two-generals-last-message = The sender of the last message cannot know whether it arrived, so he can attack alone.
    .rule = Another acknowledgment would only move the doubt to the other general. No protocol removes it.

why-two-generals-ignores =
    .rule = A message counts only in its own round and before the deadline, by the receiver's clock.
why-two-generals-too-late =
    .rule = An attack is agreed for one round, so a general who has missed that round does not attack later.

tradeoff-two-generals-messengers =
    .higher = The generals send more messengers, and a lone attack becomes less likely but stays possible.
tradeoff-two-generals-acknowledgments =
    .higher = More messages have to arrive, so joint attacks become rarer.
    .lower = The sender of the last message can still attack alone.
tradeoff-two-generals-round =
    .higher = The generals get fewer chances to attack.
    .lower = A messenger has less time to arrive.

why-two-generals-running = The generals exchange messengers
why-two-generals-out-of-step = The generals' rounds are out of step
why-two-generals-stalled = The generals cannot agree on an attack
