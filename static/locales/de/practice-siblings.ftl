# $first, $second and $third are the surviving versions. $firstnode and so on are the nodes for which they have the highest counter.

practice-siblings-title = Welche Versionen bleiben erhalten?
practice-siblings-task = Die Replikate von Dynamo speichern diese fünf Versionen eines Warenkorbs. Die Vektoruhr jeder Version zählt die Schreibvorgänge, die n1, n2 und n3 koordiniert haben. Ein Read Repair sammelt jetzt alle fünf ein. Wähle die Versionen, die die Replikate behalten.
practice-siblings-assumption = Nebenläufige Versionen bleiben als Siblings erhalten, und noch hat kein Client sie zusammengeführt.
practice-siblings-field = Behaltene Versionen

## The picture and the table

practice-siblings-clocks = Vektoruhren
practice-siblings-counters = jede Zahl zählt die Schreibvorgänge, die ein Knoten koordiniert hat
practice-siblings-version = Version
practice-siblings-dominated-by = Von { $successor } dominiert
practice-siblings-legend = Höher als in jeder anderen Version
practice-siblings-legend-wrong = Dein Fehler

## The explanation

practice-siblings-answer-one = Nur { $first } bleibt erhalten.
practice-siblings-answer-two = { $first } und { $second } bleiben als Siblings erhalten.
practice-siblings-answer-three = { $first }, { $second } und { $third } bleiben als Siblings erhalten.
practice-siblings-reason-one = Die Uhr von { $first }, { $clock }, ist in allen drei Einträgen mindestens so hoch wie jede andere. Also stammt { $first } von den anderen Versionen ab und ersetzt sie.
practice-siblings-reason-two = { $first } hat den höchsten Zähler für { $firstnode } und { $second } den für { $secondnode }, also sind sie nebenläufig. Jede andere Version ist ein Vorgänger: Eine der beiden ist in jedem Eintrag mindestens so hoch.
practice-siblings-reason-three = { $first } hat den höchsten Zähler für { $firstnode }, { $second } den für { $secondnode } und { $third } den für { $thirdnode }, also sind sie nebenläufig. Jede andere Version ist ein Vorgänger: Eine der drei ist in jedem Eintrag mindestens so hoch.
practice-siblings-rule = Verwirf eine Version nur, wenn eine andere sie dominiert, also in jedem Eintrag mindestens so hoch ist
practice-siblings-check = Version { $name }: { $clock }
practice-siblings-kept = Behalten
practice-siblings-discarded = Verworfen
practice-siblings-highest = Ihr Zähler für { $node } ist { $counter }, und der jeder anderen Version ist niedriger.
practice-siblings-dominated = { $successor } ist in jedem Eintrag mindestens so hoch: { $comparisons }.

## Mistakes, and the run

practice-siblings-common-mistake = Häufiger Fehler: die Summen der Uhren vergleichen statt der einzelnen Einträge.
practice-siblings-mistake-sums = Du hast nach der höchsten Summe gewählt, aber eine Version mit kleinerer Summe kann einen Schreibvorgang enthalten, der den anderen fehlt.
practice-siblings-run-notes = Die Replikate speichern die fünf Versionen der Aufgabe. Die Uhren stehen in Klammern, ohne die Einträge mit dem Wert 0. Drücke „Abspielen“, um zu sehen, wie ein Lesevorgang die Versionen einsammelt und die Replikate repariert.
