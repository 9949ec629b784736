practice-quorum-reads-title = Was liefert dieser Quorum-Read?
practice-quorum-reads-task = Ein Schlüssel hat N = { $n } Replikate, mit R = { $r } und W = { $w }. Ein Client sendet einen Read an alle, und sie antworten wie gezeigt. Welche Antworten nutzt der Client, und welchen Wert liefert er?
practice-quorum-reads-assumption = Eine höhere Version ist neuer. Der Read endet, sobald ein Quorum geantwortet hat, ohne Read Repair.
practice-quorum-reads-responders = Antworten von

practice-quorum-reads-responses = Antworten
practice-quorum-reads-replica = Replikat
practice-quorum-reads-value = Wert
practice-quorum-reads-version = Version
practice-quorum-reads-arrival = Antwort kommt nach
practice-quorum-reads-legend-used = Erste { $r } Antworten
practice-quorum-reads-legend-returned = Ihre höchste Version

practice-quorum-reads-headline = Der Read liefert { $value }.
practice-quorum-reads-newest-reason = Der Client nutzt die ersten { $r } Antworten ({ $responders }). Ihre höchste Version ist { $version }, mit dem Wert { $value }.
practice-quorum-reads-pending-reason = Der Client nutzt die ersten { $r } Antworten ({ $responders }). Ihre höchste Version ist { $version }, mit dem Wert { $value }. Version { $newest } hat nur { $holders } erreicht, { $count ->
    [one] und dieses Replikat antwortet zu spät.
   *[other] und diese Replikate antworten zu spät.
}
practice-quorum-reads-stale-reason = Der Client nutzt die ersten { $r } Antworten ({ $responders }). Ihre höchste Version ist { $version }, mit dem Wert { $value }. Dieser Wert ist veraltet, denn alle Replikate mit der bestätigten Version { $newest } antworten zu spät.
practice-quorum-reads-rule = Ein Read liefert die höchste Version unter den ersten R Antworten
practice-quorum-reads-check-first = Welche { $r } Antworten kommen zuerst an?
practice-quorum-reads-first = Die von { $responders }. Der Client hat sie nach { $time } ms und ignoriert den Rest.
practice-quorum-reads-check-version = Welche ihrer Versionen ist die höchste?
practice-quorum-reads-highest = Sie haben die Versionen { $versions }, also liefert der Read { $value }. Wie viele Antworten übereinstimmen, spielt keine Rolle.
practice-quorum-reads-check-stale = Verpasst der Read einen bestätigten Write?
practice-quorum-reads-stale = Version { $newest } hat ein Schreibquorum erreicht ({ $holders }). R + W = { $sum } ist nicht größer als N = { $n }, daher kann ein Read alle diese Replikate verfehlen.
practice-quorum-reads-pending = Version { $newest } liegt erst auf { $count } der nötigen W = { $w } Replikate, ihr Write ist also noch nicht bestätigt.
practice-quorum-reads-overlap = R + W = { $sum } ist größer als N = { $n }, daher überlappt sich jedes Lesequorum mit jedem Schreibquorum.
practice-quorum-reads-lucky = Dieser Read findet die neueste Version. Garantiert ist das nicht, denn R + W = { $sum } ist nicht größer als N = { $n }.

practice-quorum-reads-common-mistake = Häufiger Fehler: den häufigsten Wert liefern statt den mit der höchsten Version.
practice-quorum-reads-mistake-majority = Du hast den häufigsten Wert gewählt statt den mit der höchsten Version.
practice-quorum-reads-mistake-late = Du hast den Wert aus einer Antwort genommen, die erst nach dem Ende des Reads ankommt.
practice-quorum-reads-mistake-w = Du hast auf W Antworten gewartet, aber ein Read wartet auf R.
practice-quorum-reads-run-notes = Die Antworten sind unterwegs zu { $client }, der die ersten { $r } nutzen wird. In diesem System heißt eine Versionsnummer Tag. Spiele den Lauf ab oder gehe zum nächsten Ereignis, um sie ankommen zu sehen.
