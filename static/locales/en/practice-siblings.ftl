# $first, $second and $third are the surviving versions. $firstnode and so on are the nodes for which they have the highest counter.

practice-siblings-title = Which versions survive?
practice-siblings-task = Dynamo's replicas hold these five versions of one shopping cart. Each version's vector clock counts the writes that n1, n2 and n3 have coordinated. A read repair now collects all five. Choose the versions that the replicas keep.
practice-siblings-assumption = Concurrent versions are kept as siblings, and no client has merged them yet.
practice-siblings-field = Versions kept

## The picture and the table

practice-siblings-clocks = Vector clocks
practice-siblings-counters = each number counts the writes that one node has coordinated
practice-siblings-version = Version
practice-siblings-dominated-by = Dominated by { $successor }
practice-siblings-legend = Higher than in every other version
practice-siblings-legend-wrong = Your mistake

## The explanation

practice-siblings-answer-one = Only { $first } survives.
practice-siblings-answer-two = { $first } and { $second } survive as siblings.
practice-siblings-answer-three = { $first }, { $second } and { $third } survive as siblings.
practice-siblings-reason-one = { $first }'s clock, { $clock }, is at least as high as every other clock in all three entries. So { $first } descends from the other versions and replaces them.
practice-siblings-reason-two = { $first } has the highest counter for { $firstnode } and { $second } for { $secondnode }, so they are concurrent. Each of the other versions is an ancestor: one of these two is at least as high in every entry.
practice-siblings-reason-three = { $first } has the highest counter for { $firstnode }, { $second } for { $secondnode } and { $third } for { $thirdnode }, so they are concurrent. Each of the other versions is an ancestor: one of these three is at least as high in every entry.
practice-siblings-rule = Discard a version only if another dominates it, by being at least as high in every entry
practice-siblings-check = Version { $name }: { $clock }
practice-siblings-kept = Kept
practice-siblings-discarded = Discarded
practice-siblings-highest = Its counter for { $node } is { $counter }, and every other version's is lower.
practice-siblings-dominated = { $successor } is at least as high in every entry: { $comparisons }.

## Mistakes, and the run

practice-siblings-common-mistake = Common mistake: comparing the sums of the clocks instead of each entry.
practice-siblings-mistake-sums = You chose by the highest sum, but a version with a lower sum can include a write that the others lack.
practice-siblings-run-notes = The replicas hold the problem's five versions. The clocks are in brackets, without the entries that are 0. Press Play to see a read collect the versions and repair the replicas.
