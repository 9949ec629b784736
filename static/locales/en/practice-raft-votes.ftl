# $term, $length and $last are the request's term, lastLogIndex and lastLogTerm. Those that start with "own" are the voter's.

practice-raft-votes-title = Do you grant this vote?
practice-raft-votes-task = You are Raft server { $voter }, and a RequestVote from { $candidate } has just arrived. Grant or deny your vote, and give the reason.
practice-raft-votes-assumption = This is standard Raft, without PreVote or leader stickiness.
practice-raft-votes-vote = Vote
practice-raft-votes-grant = Grant
practice-raft-votes-deny = Deny
practice-raft-votes-reason = Reason
practice-raft-votes-reason-hint = Choose a field that makes you deny the vote. If you grant it, choose the field that settles the comparison of the logs.
practice-raft-votes-new-term = New term
practice-raft-votes-new-term-hint = What is your term after you have handled the request?

## The picture and the tables

practice-raft-votes-cluster = Cluster
practice-raft-votes-majority = a majority is 2 of 3
practice-raft-votes-board = Term, vote and log
practice-raft-votes-cells = one cell is one entry, and its number is the entry's term
practice-raft-votes-cells-short = The number in each entry is its term.
practice-raft-votes-from = from { $candidate } to you
practice-raft-votes-you = You
practice-raft-votes-you-named = You ({ $voter })
practice-raft-votes-log-of = Log of { $server }
practice-raft-votes-index = Index
practice-raft-votes-hidden = Hidden until you answer
practice-raft-votes-nobody = none
practice-raft-votes-role = { $role ->
    [you] you
    [crashed] crashed
   *[candidate] candidate
}
practice-raft-votes-state = { $role ->
    [crashed] crashed
    [candidate] candidate, term { $term }
   *[follower] follower, term { $term }
}
practice-raft-votes-new-state = follower, now term { $term }
practice-raft-votes-reply = { $vote ->
    [grant] Correct reply: vote granted, term { $term }
   *[deny] Correct reply: vote denied, term { $term }
}
practice-raft-votes-field = Field
practice-raft-votes-value = Value
practice-raft-votes-own-state = Your state
practice-raft-votes-log-terms = Terms of your log entries, from index 1

## The three checks

practice-raft-votes-must-grant = You have to grant this vote.
practice-raft-votes-must-deny = You have to deny this vote.
practice-raft-votes-rule = Grant a vote only if all three checks pass
practice-raft-votes-check-term = Is { $candidate }'s term at least as high as yours?
practice-raft-votes-term-lower = { $term } is lower than { $ownterm }, so you stay in term { $ownterm }.
practice-raft-votes-term-equal = You are both in term { $term }.
practice-raft-votes-term-higher = { $term } is higher than { $ownterm }, so you move to term { $term }, whether or not you grant the vote.
practice-raft-votes-check-vote = Are you free to vote for { $candidate } in term { $term }?
practice-raft-votes-vote-past = This does not matter, because you have left term { $term }.
practice-raft-votes-vote-given = You have already voted for { $ownvote } in term { $term }.
practice-raft-votes-vote-free = You have not voted in term { $term }.
practice-raft-votes-vote-expired = Your vote for { $ownvote } counted only in term { $ownterm }.
practice-raft-votes-check-log = Is { $candidate }'s log at least as up to date as yours?
practice-raft-votes-log-later = Compare the last entries' terms first. { $candidate }'s is { $last } and yours is { $ownlast }, so its log is more up to date.
practice-raft-votes-log-earlier = Compare the last entries' terms first. { $candidate }'s is { $last } and yours is { $ownlast }, so your log is more up to date.
practice-raft-votes-log-longer = Both logs end in term { $last }, so their lengths decide. { $candidate } has { $length } entries, and you have { $ownlength }.
practice-raft-votes-log-equal = Both logs end in term { $last } and have { $length } entries, so they are equally up to date.
practice-raft-votes-log-shorter = Both logs end in term { $last }, so their lengths decide. { $candidate } has only { $length } entries, and you have { $ownlength }.

## The deciding check, as a reason and as a callout

practice-raft-votes-term-lower-reason = The request is for term { $term }, but you are already in term { $ownterm }. Your reply tells { $candidate } about the newer term.
practice-raft-votes-term-lower-callout = You are in a later term
practice-raft-votes-vote-given-reason = You have already voted for { $ownvote } in term { $term }. A server has one vote per term, so that two candidates cannot both get a majority.
practice-raft-votes-vote-given-callout = Your vote in this term is taken
practice-raft-votes-log-later-reason = { $candidate }'s log ends in term { $last } and yours in term { $ownlast }. The later term wins, although { $candidate } has { $length } entries and you have { $ownlength }.
practice-raft-votes-log-later-callout = Your log ends in an earlier term
practice-raft-votes-log-earlier-reason = Your log ends in term { $ownlast } and { $candidate }'s in term { $last }. The later term wins, although { $candidate } has { $length } entries and you have { $ownlength }.
practice-raft-votes-log-earlier-callout = Your log ends in a later term
practice-raft-votes-log-longer-reason = Both logs end in term { $last }, and { $candidate }'s is longer, with { $length } entries against your { $ownlength }.
practice-raft-votes-log-longer-callout = Same last term, and yours is shorter
practice-raft-votes-log-equal-reason = Both logs end in term { $last }, so lastLogIndex decides. Both have { $length } entries, and a tie is good enough.
practice-raft-votes-log-equal-callout = Same last term, and same length
practice-raft-votes-log-shorter-reason = Both logs end in term { $last }, but { $candidate } has only { $length } entries against your { $ownlength }. It may lack a committed entry.
practice-raft-votes-log-shorter-callout = Same last term, and yours is longer

## Mistakes

practice-raft-votes-common-mistake = Common mistake: preferring the longer log without comparing the last terms.
practice-raft-votes-mistake-length = You compared the logs by length, which matters only if they end in the same term.
practice-raft-votes-mistake-old-vote = You counted a vote from an earlier term.
practice-raft-votes-mistake-twice = You voted twice in one term.
practice-raft-votes-mistake-term = You did not adopt the candidate's higher term.
practice-raft-votes-harm = If you granted this vote, { $candidate } would become the leader without committed entry { $index }.
practice-raft-votes-run-notes = The RequestVote from { $candidate } for term { $term } is about to reach { $voter }. Press Play, or step to the next event, to see the reply.
