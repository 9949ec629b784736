# Beschriftungen und Werte, die mehrere Systeme anzeigen.

phrase-none = keine
phrase-no-ballot = keine Ballot
phrase-ballot = Runde { $ballot }
phrase-part-of-total = { $part } von { $total }
phrase-read-key = { $key } lesen
phrase-term = Amtszeit { $term }
phrase-nobody = niemand
phrase-unknown = unbekannt
phrase-stored = { $number } gespeichert
phrase-node-term = { $node }, Amtszeit { $term }
phrase-one-key = { $number } Schlüssel
phrase-keys = { $number } Schlüssel
phrase-version = { $value } bei { $time } ms von { $node }
phrase-all-agree = alle einig
phrase-replicas-differ = Replikate weichen ab
phrase-value-at-time = { $value } bei { $time } s
phrase-answers = { $received } von { $needed } Antworten
phrase-deleted = gelöscht
phrase-up = läuft
phrase-down = unten
phrase-epoch = Epoche { $epoch }
phrase-nothing = nichts
phrase-leads = führt { $partitions }
phrase-dead = tot
phrase-works-on = arbeitet an { $work }
phrase-commits = committet
phrase-waits = wartet
phrase-alive = am Leben
phrase-shard = Shard { $shard }
phrase-node-epoch = { $node }, Epoche { $epoch }
# Noch nicht übersetzt.
phrase-joint-configuration = { $old } and { $new }
