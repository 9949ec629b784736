why-pbft-rule = Eine Anfrage wird ausgeführt, sobald ein Quorum, { $quorum } von { $replicas }, sie vorbereitet und dann committet hat.
    .rule = { $faulty ->
        [0] Mit diesen Größen toleriert PBFT kein byzantinisches Replikat. Backups, die zu lange warten, ersetzen den Primary.
        [one] Je zwei Quoren teilen ein korrektes Replikat, auch wenn eines lügt. Backups, die zu lange warten, ersetzen den Primary.
       *[other] Je zwei Quoren teilen ein korrektes Replikat, auch wenn { $faulty } lügen. Backups, die zu lange warten, ersetzen den Primary.
    }

## Quorums

why-pbft-no-quorum = { $have ->
    [0] Kein Replikat läuft, und das Quorum liegt bei { $need } von { $replicas }.
    [one] Kein Replikat erreicht ein anderes, und das Quorum liegt bei { $need } von { $replicas }.
   *[other] Nur { $have } der { $replicas } Replikate laufen und sind verbunden, und das Quorum liegt bei { $need }.
 }
    .badge = erreicht { $have }, braucht { $need }
    .rule = Anfragen und View-Wechsel brauchen ein Quorum. Eine Mehrheit genügt nicht immer, weil einige ihrer Replikate lügen können.
why-pbft-no-disks = { $have ->
    [0] Kein verbundenes Replikat kann auf die Platte schreiben, und das Quorum liegt bei { $need } von { $replicas }.
    [one] Nur eines der { $replicas } Replikate kann auf die Platte schreiben und abstimmen, das Quorum liegt aber bei { $need }.
   *[other] Nur { $have } der { $replicas } Replikate können auf die Platte schreiben und abstimmen, das Quorum liegt aber bei { $need }.
 }
    .rule = Ein Replikat sendet eine Stimme erst, wenn sie auf der Platte liegt, damit es sich nach einem Neustart nicht widerspricht.
why-pbft-missing = Anfragen warten nicht auf { $awaited }, weil { $have } der { $replicas } Replikate ein Quorum sind.
    .rule = Jede Phase endet, sobald { $need } beliebige Replikate zustimmen. Nur ein fehlerhafter Primary erfordert einen View-Wechsel.
why-pbft-slow-quorum = Jedes Quorum von { $need } enthält jetzt ein langsames Replikat, also wartet jede Phase auf eines.
    .rule = Jede Phase endet, sobald die schnellsten { $need } der { $replicas } Replikate zustimmen.
why-pbft-slow-primary = { $node } ist langsam, bleibt aber Primary, solange Anfragen binnen { $value } ausgeführt werden.
    .rule = Der Primary ordnet jede Anfrage und bestimmt so das Tempo. Backups ersetzen ihn erst, wenn ihre Timer ablaufen.

## View changes

why-pbft-unnoticed = Der Primary { $awaited } bringt keine Anfrage mehr voran, aber die Backups haben es noch nicht bemerkt.
    .rule = Ein Backup startet seinen Timer erst, wenn es eine Anfrage kennt. Ein Client sendet seine Anfrage nach { $value } an alle Replikate.
why-pbft-silent-primary = Die Backups warten, bis der Primary { $awaited } eine Anfrage zur Ausführung bringt: { $elapsed } von { $limit }.
    .past = Die Backups haben gewartet, dass der Primary { $awaited } eine Anfrage zur Ausführung bringt.
    .rule = { $cause ->
        [disk] { $awaited } kann sein Log nicht sichern und sendet kein Pre-prepare. Läuft sein Timer ab, verlangt ein Backup die nächste View.
       *[silence] Ein ausgefallener Primary sieht aus wie ein langsamer oder lügender. Läuft sein Timer ab, verlangt ein Backup die nächste View.
    }
why-pbft-view-change = View { $view } braucht die Unterstützung von { $need } Replikaten und hat bisher { $have }.
    .rule = Ein Replikat, das eine neue View verlangt, stimmt in der alten nicht mehr ab. Der neue Primary braucht ein Quorum solcher Anträge.
why-pbft-new-view = Die Replikate warten, bis { $awaited } als Primary die View { $view } startet: { $elapsed } von { $limit }.
    .past = Die Replikate haben gewartet, dass { $awaited } als Primary die View { $view } startet.
    .rule = Die Replikate werden reihum Primary, auch ausgefallene. Schweigt auch dieser, bekommt der nächste doppelt so viel Zeit.
why-pbft-late-votes = Mit dem Sync auf die Platte dauert der Roundtrip zu einem Quorum { $trip }, also länger als der View-Change-Timeout von { $timeout }.
    .rule = Prepare- und Commit-Phase dauern zusammen einen Roundtrip, also verdächtigen die Backups auch einen korrekten Primary.
why-pbft-lone-backup = Der von { $node } verlangte View-Wechsel bleibt aus, und View { $view } läuft mit { $have } der { $replicas } Replikate weiter.
    .rule = Ein Replikat, das eine neue View verlangt hat, stimmt in der alten nie wieder ab. Es kehrt beim nächsten View-Wechsel zurück.

## Byzantine replicas

why-pbft-lying-primary = Der Primary { $node } ist byzantinisch: Seine zwei Kopien können verschiedenen Anfragen dieselbe Nummer geben.
    .rule = Ein Backup akzeptiert je Nummer eine Anfrage, also erhält höchstens eine { $quorum } Stimmen. Schafft es keine, folgt ein View-Wechsel.
why-pbft-lying-backup = { $node } { $node-count ->
    [one] ist byzantinisch und kann doppelt abstimmen, wird aber von einem Quorum von { $quorum } überstimmt.
   *[other] sind byzantinisch und können doppelt abstimmen, werden aber von einem Quorum von { $quorum } überstimmt.
 }
    .rule = Je zwei Quoren teilen ein korrektes Replikat, das nur einmal abstimmt. Zwei Anfragen können also nicht mit derselben Nummer committen.
why-pbft-too-many-liars = { $node } { $node-count ->
    [one] ist byzantinisch, aber ein Quorum von { $quorum } aus { $replicas } toleriert kein solches Replikat.
   *[other] sind byzantinisch, aber bei einem Quorum von { $quorum } aus { $replicas } liegt die Grenze bei { $faulty }.
 }
    .rule = Jenseits dieser Grenze können Lügner in zwei Quoren abstimmen oder eine falsche Antwort bestätigen. Die Garantien gelten nicht mehr.
why-pbft-overlap = { $faulty ->
    [0] Mit einem Quorum von { $quorum } aus { $replicas } ist PBFT nur sicher, wenn kein Replikat lügt oder vergisst.
    [one] Mit einem Quorum von { $quorum } aus { $replicas } ist PBFT nur sicher, wenn höchstens ein Replikat lügt oder vergisst.
   *[other] Mit einem Quorum von { $quorum } aus { $replicas } ist PBFT nur sicher, wenn höchstens { $faulty } Replikate lügen oder vergessen.
 }
    .rule = Teilen zwei Quoren nur solche Replikate, kann jedes eine andere Anfrage mit derselben Sequenznummer committen.

## Clients

why-pbft-detour = { $node } erreicht den Primary { $awaited } nicht und sendet jede Anfrage nach { $value } an alle Replikate.
    .rule = Die Backups leiten die Anfrage an den Primary weiter und antworten dem Client selbst.
why-pbft-few-replies = { $node } braucht { $need } übereinstimmende Antworten, erreicht aber nur { $have } der Replikate.
    .badge = { $have } von { $need } Antworten
    .rule = Ein Client traut einem Ergebnis erst, wenn f + 1 Replikate es gesendet haben, denn mindestens eines davon ist korrekt.

## Decisions

why-pbft-suspects =
    .rule = Läuft sein Timer ab, stimmt ein Backup nicht mehr ab und verlangt die nächste View. Jede gescheiterte View verdoppelt den Timeout.
why-pbft-joins =
    .rule = Von f + 1 Replikaten ist mindestens eines korrekt. Byzantinische Replikate allein können also keinen View-Wechsel erzwingen.
why-pbft-starts-view =
    .rule = Ein neuer Primary braucht ein Quorum von View-Change-Nachrichten und schlägt jede darin vorbereitete Anfrage erneut vor.
    .phase = View-Change
why-pbft-rejects =
    .rule = Ein Backup akzeptiert je View und Sequenznummer nur eine Anfrage. Ein lügender Primary bekommt also keine zwei Quoren.
why-pbft-installs =
    .rule = Die anderen haben ihre Logs bis zum stabilen Checkpoint verworfen. Ein Replikat, das weiter zurückliegt, holt deshalb den Zustand.
why-pbft-starts-empty =
    .rule = Die anderen senden ihm, was ihm fehlt. Es hat aber seine Stimmen vergessen und zählt deshalb zu den f fehlerhaften Replikaten.

## Trade-offs

tradeoff-pbft-view-change-timeout =
    .lower = Schon eine kürzere Verzögerung genügt jetzt, um einen korrekten Primary zu ersetzen.
    .higher = Ein fehlerhafter Primary kann Anfragen jetzt länger aufhalten.
tradeoff-pbft-resend-interval =
    .lower = Clients senden auch Anfragen, die nur langsam sind, an alle Replikate.
    .higher = Die Backups erfahren später, dass der Primary eine Anfrage ignoriert.
tradeoff-pbft-quorum = Ein kleineres Quorum verträgt weniger byzantinische Replikate, ein größeres weniger stumme. Eine Größe unter der Mehrheit zählt als Mehrheit, eine über der Zahl der Replikate als alle.
