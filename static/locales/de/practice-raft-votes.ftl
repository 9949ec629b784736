practice-raft-votes-title = Gibst du deine Stimme?
practice-raft-votes-task = Du bist der Raft-Server { $voter }, und gerade ist ein RequestVote von { $candidate } angekommen. Entscheide, und nenne deinen Grund.
practice-raft-votes-assumption = Es gilt Standard-Raft, ohne PreVote und ohne Leader Stickiness.
practice-raft-votes-vote = Stimme
practice-raft-votes-grant = Geben
practice-raft-votes-deny = Verweigern
practice-raft-votes-reason = Grund
practice-raft-votes-reason-hint = Wähle ein Feld, wegen dem du die Stimme verweigerst. Wenn du sie gibst, wähle das Feld, das den Vergleich der Logs entscheidet.
practice-raft-votes-new-term = Neuer Term
practice-raft-votes-new-term-hint = In welchem Term bist du, nachdem du die Anfrage bearbeitet hast?

## The picture and the tables

practice-raft-votes-cluster = Cluster
practice-raft-votes-majority = die Mehrheit sind 2 von 3
practice-raft-votes-board = Term, Stimme und Log
practice-raft-votes-cells = jede Zelle ist ein Eintrag, und die Zahl ist sein Term
practice-raft-votes-cells-short = Die Zahl in jedem Eintrag ist sein Term.
practice-raft-votes-from = von { $candidate } an dich
practice-raft-votes-you = Du
practice-raft-votes-you-named = Du ({ $voter })
practice-raft-votes-log-of = Log von { $server }
practice-raft-votes-index = Index
practice-raft-votes-hidden = Verdeckt, bis du antwortest
practice-raft-votes-nobody = keine
practice-raft-votes-role = { $role ->
    [you] du
    [crashed] abgestürzt
   *[candidate] Kandidat
}
practice-raft-votes-state = { $role ->
    [crashed] abgestürzt
    [candidate] Kandidat, Term { $term }
   *[follower] Follower, Term { $term }
}
practice-raft-votes-new-state = Follower, jetzt Term { $term }
practice-raft-votes-reply = { $vote ->
    [grant] Richtige Antwort: Stimme gegeben, Term { $term }
   *[deny] Richtige Antwort: Stimme verweigert, Term { $term }
}
practice-raft-votes-field = Feld
practice-raft-votes-value = Wert
practice-raft-votes-own-state = Dein Zustand
practice-raft-votes-log-terms = Terms deiner Log-Einträge, ab Index 1

## The three checks

practice-raft-votes-must-grant = Du musst deine Stimme geben.
practice-raft-votes-must-deny = Du musst deine Stimme verweigern.
practice-raft-votes-rule = Gib deine Stimme nur, wenn alle drei Bedingungen erfüllt sind
practice-raft-votes-check-term = Ist der Term von { $candidate } mindestens so hoch wie deiner?
practice-raft-votes-term-lower = { $term } ist kleiner als { $ownterm }, also bleibst du in Term { $ownterm }.
practice-raft-votes-term-equal = Ihr seid beide in Term { $term }.
practice-raft-votes-term-higher = { $term } ist größer als { $ownterm }, also wechselst du in Term { $term }, auch wenn du die Stimme verweigerst.
practice-raft-votes-check-vote = Darfst du in Term { $term } noch für { $candidate } stimmen?
practice-raft-votes-vote-past = Das spielt keine Rolle, weil du Term { $term } schon verlassen hast.
practice-raft-votes-vote-given = Du hast in Term { $term } schon für { $ownvote } gestimmt.
practice-raft-votes-vote-free = Du hast in Term { $term } noch nicht abgestimmt.
practice-raft-votes-vote-expired = Deine Stimme für { $ownvote } galt nur in Term { $ownterm }.
practice-raft-votes-check-log = Ist das Log von { $candidate } mindestens so aktuell wie deines?
practice-raft-votes-log-later = Vergleiche zuerst die Terms der letzten Einträge: { $last } bei { $candidate } und { $ownlast } bei dir. Sein Log ist also aktueller.
practice-raft-votes-log-earlier = Vergleiche zuerst die Terms der letzten Einträge: { $last } bei { $candidate } und { $ownlast } bei dir. Dein Log ist also aktueller.
practice-raft-votes-log-longer = Beide Logs enden in Term { $last }, also entscheidet die Länge. { $candidate } hat { $length } Einträge, und du hast { $ownlength }.
practice-raft-votes-log-equal = Beide Logs enden in Term { $last } und haben { $length } Einträge, also sind sie gleich aktuell.
practice-raft-votes-log-shorter = Beide Logs enden in Term { $last }, also entscheidet die Länge. { $candidate } hat nur { $length } Einträge, und du hast { $ownlength }.

## The deciding check, as a reason and as a callout

practice-raft-votes-term-lower-reason = Die Anfrage gilt für Term { $term }, aber du bist schon in Term { $ownterm }. Aus deiner Antwort erfährt { $candidate } vom neueren Term.
practice-raft-votes-term-lower-callout = Du bist in einem späteren Term
practice-raft-votes-vote-given-reason = Du hast in Term { $term } schon für { $ownvote } gestimmt. Ein Server hat nur eine Stimme pro Term, damit nicht zwei Kandidaten eine Mehrheit bekommen.
practice-raft-votes-vote-given-callout = Deine Stimme in diesem Term ist vergeben
practice-raft-votes-log-later-reason = Das Log von { $candidate } endet in Term { $last } und deines in Term { $ownlast }. Der spätere Term gewinnt, obwohl es bei { $candidate } insgesamt { $length } Einträge sind und bei dir { $ownlength }.
practice-raft-votes-log-later-callout = Dein Log endet in einem früheren Term
practice-raft-votes-log-earlier-reason = Dein Log endet in Term { $ownlast } und das von { $candidate } in Term { $last }. Der spätere Term gewinnt, obwohl es bei { $candidate } insgesamt { $length } Einträge sind und bei dir { $ownlength }.
practice-raft-votes-log-earlier-callout = Dein Log endet in einem späteren Term
practice-raft-votes-log-longer-reason = Beide Logs enden in Term { $last }, und das von { $candidate } ist länger: { $length } Einträge gegen deine { $ownlength }.
practice-raft-votes-log-longer-callout = Gleicher letzter Term, dein Log ist kürzer
practice-raft-votes-log-equal-reason = Beide Logs enden in Term { $last }, also entscheidet lastLogIndex. Beide haben { $length } Einträge, und ein Gleichstand genügt.
practice-raft-votes-log-equal-callout = Gleicher letzter Term, gleiche Länge
practice-raft-votes-log-shorter-reason = Beide Logs enden in Term { $last }, aber { $candidate } hat nur { $length } Einträge gegen deine { $ownlength }. Ihm könnte ein committeter Eintrag fehlen.
practice-raft-votes-log-shorter-callout = Gleicher letzter Term, dein Log ist länger

## Mistakes

practice-raft-votes-common-mistake = Häufiger Fehler: das längere Log vorziehen, ohne die letzten Terms zu vergleichen.
practice-raft-votes-mistake-length = Du hast die Logs nach ihrer Länge verglichen. Sie zählt nur, wenn beide im selben Term enden.
practice-raft-votes-mistake-old-vote = Du hast eine Stimme aus einem früheren Term mitgezählt.
practice-raft-votes-mistake-twice = Du hast in einem Term zweimal abgestimmt.
practice-raft-votes-mistake-term = Du hast den höheren Term des Kandidaten nicht übernommen.
practice-raft-votes-harm = Mit deiner Stimme würde { $candidate } Leader, obwohl ihm der committete Eintrag { $index } fehlt.
practice-raft-votes-run-notes = Das RequestVote von { $candidate } für Term { $term } erreicht gleich { $voter }. Spiele den Lauf ab oder gehe zum nächsten Ereignis, um die Antwort zu sehen.
