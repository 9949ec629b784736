# Etiquetas y valores que muestran varios sistemas.

phrase-none = ninguno
phrase-no-ballot = sin ballot
phrase-ballot = ronda { $ballot }
phrase-part-of-total = { $part } de { $total }
phrase-read-key = leer { $key }
phrase-term = mandato { $term }
phrase-nobody = nadie
phrase-unknown = desconocido
phrase-stored = { $number } guardados
phrase-node-term = { $node }, mandato { $term }
phrase-one-key = { $number } clave
phrase-keys = { $number } claves
phrase-version = { $value } a los { $time } ms por { $node }
phrase-all-agree = todas coinciden
phrase-replicas-differ = las réplicas difieren
phrase-value-at-time = { $value } a los { $time } s
phrase-answers = { $received } de { $needed } respuestas
phrase-deleted = borrado
phrase-up = en marcha
phrase-down = caído
phrase-epoch = época { $epoch }
phrase-nothing = nada
phrase-leads = lidera { $partitions }
phrase-dead = muerto
phrase-works-on = trabaja en { $work }
phrase-commits = confirma
phrase-waits = espera
phrase-alive = vivo
phrase-shard = shard { $shard }
phrase-node-epoch = { $node }, época { $epoch }
# Aún sin traducir.
phrase-joint-configuration = { $old } and { $new }
