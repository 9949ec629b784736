why-search-rule = Die Root schickt jede Suche an ein Leaf jedes Shards, daher bestimmt der langsamste Shard die Latenz.
    .rule = { $deadline ->
        [timeout] Sie führt die Treffer zusammen, sobald jeder Shard geantwortet hat oder gescheitert ist, spätestens aber nach { $value }.
       *[none] Sie führt die Treffer zusammen, sobald jeder Shard geantwortet hat oder gescheitert ist. Einen eigenen Timeout hat sie nicht.
    }
why-search-no-root = Clients erhalten keine Antwort von { $awaited }, und jede Suche muss über diesen Knoten laufen.
    .rule = Nur die Root kennt die Shards und führt ihre Treffer zusammen. In diesem Modell sind die Leaves repliziert, die Root aber nicht.
why-search-failover = { $node } bekommt keine Verbindung zu { $awaited } und fragt daher sofort ein anderes Leaf desselben Shards.
    .rule = Eine abgelehnte Verbindung ist ein klarer Fehler, daher muss die Root nicht warten. Alle Leaves eines Shards haben dieselben Dokumente.
why-search-silent = Jede Suche, die { $node } an { $awaited } schickt, wartet auf eine Antwort, die nicht kommt.
    .rule = { $deadline ->
        [timeout] In diesem Modell löst Schweigen keinen Failover aus, daher wartet die Root ihren Timeout von { $value } ab und gibt diesen Shard dann auf.
       *[none] In diesem Modell löst Schweigen keinen Failover aus, und kein Such-Timeout läuft rechtzeitig ab, daher wartet die Root, bis der Client aufgibt.
    }
why-search-silent-shard = Jede Suche wartet auf einen Shard, in dem kein Leaf antwortet: { $awaited }.
    .rule = Die Root kann ein stummes Leaf nicht von einem langsamen unterscheiden. Ohne rechtzeitigen Such-Timeout wartet sie, bis der Client aufgibt.
why-search-missing-shards = Ohne { $awaited } liefern Suchen nur Treffer aus { $have } der { $shards } Shards.
    .rule = Die Root liefert Teilergebnisse, solange die Zahl der antwortenden Shards mindestens { $need } beträgt.
why-search-too-few = { $have ->
    [0] Ohne { $awaited } schlägt jede Suche fehl, weil kein Shard antwortet.
    [one] Ohne { $awaited } schlägt jede Suche fehl, weil nur 1 der { $shards } Shards antwortet.
   *[other] Ohne { $awaited } schlägt jede Suche fehl, weil nur { $have } der { $shards } Shards antworten.
 }
    .rule = Die Root liefert einen Fehler, wenn die Zahl der antwortenden Shards unter { $need } liegt.
why-search-hedged = Hat { $node } nach { $delay } keine Antwort von { $awaited }, fragt sie zusätzlich ein anderes Replikat.
    .rule = Die erste Antwort eines Shards gewinnt, und die Root bricht die andere Abfrage ab.
why-search-slow = { $node } nutzt die Leaves weiter reihum, daher ist jede Suche langsam, die an { $awaited } geht.
    .rule = Eine Suche braucht von jedem Shard eine Antwort, daher verzögert ein langsames Leaf das ganze Ergebnis.
why-search-slow-shard = Jede Suche wartet auf { $awaited }, weil kein schnelleres Leaf dieselben Dokumente hat.
    .rule = Eine Suche braucht von jedem Shard eine Antwort. Hedging und Replikatauswahl helfen nur, wenn ein Shard ein gesundes Leaf hat.
why-search-adaptive = { $node } misst langsame Antworten von { $awaited } und bevorzugt die schnelleren Replikate.
    .rule = Die adaptive Replikatauswahl ordnet die Leaves nach Abfragedauer und Warteschlange und probiert ein langsames nur ab und zu.
why-search-shadowed = { $node } hält { $awaited } auf Probation und nutzt stattdessen die schnelleren Replikate.
    .rule = Ein Leaf auf Probation erhält nur Schattenabfragen. Sie messen seine Latenz, aber keine Suche wartet auf sie.
why-search-allows-partial = Die Root liefert ein Ergebnis, wenn mindestens { $percent } % der Shards geantwortet haben.
    .rule = Einem Teilergebnis fehlen die Treffer der fehlenden Shards, auch wenn es die besten sind.

why-search-on-probation =
    .rule = Die Root vergleicht die Median-Latenzen der Leaves eines Shards und wartet nicht mehr auf eines, das viel langsamer ist.
why-search-off-probation =
    .rule = Schattenabfragen messen ein Leaf auf Probation weiter, daher merkt die Root, wenn es zu den anderen aufgeschlossen hat.

tradeoff-search-enough =
    .higher = Eine Suche schlägt jetzt fehl, wenn weniger als { $value } % der Shards antworten.
    .lower = Den Ergebnissen können die besten Treffer fehlen.
tradeoff-search-replicas =
    .higher = Dieselben Leaves bilden weniger Shards, daher muss jedes Leaf mehr Dokumente halten.
    .lower = Jeder Shard hat weniger Leaves, die für ein ausgefallenes einspringen können.
tradeoff-search-hedge =
    .hedged = Die langsamsten Abfragen werden doppelt gesendet, was die Leaves stärker belastet.
    .tied = Fast jede Abfrage wird doppelt gesendet, was die Leaves stärker belastet.
    .off = Eine Suche wartet auf das gewählte Leaf, egal wie langsam es ist.
tradeoff-search-timeout = Ein Shard, der länger als { $value } braucht, fehlt im Ergebnis.
    .off = Ein stummes Leaf hält eine Suche jetzt auf, bis der Client aufgibt.
tradeoff-search-choice = Die Last ist ungleichmäßiger, und die Root reagiert erst, wenn langsame Antworten eingetroffen sind.
