## The waits and decisions that etcd adds to Raft's

why-etcd-no-disks = { $have ->
    [0] Ningún miembro de etcd puede guardar en disco, y la mayoría es { $need } de { $voters }.
   *[other] Los miembros de etcd que pueden participar y guardar en disco son solo { $have } de { $voters }, y la mayoría es { $need }.
 }
    .rule = Un miembro guarda en disco cada entrada y cada voto antes de responder, así que etcd no puede confirmar nada ni elegir un líder.
why-etcd-fsync = { $node } { $node-count ->
    [one] está atascado en fsync, así que no envía mensajes de Raft.
   *[other] están atascados en fsync, así que no envían mensajes de Raft.
 }
    .rule = El bucle Raft de etcd espera a cada fsync, lo que detiene hasta los heartbeats. Bastan { $need } de los { $voters } miembros para seguir.
why-etcd-stuck-leader = { $awaited } está atascado en fsync, y los seguidores esperan sus heartbeats: { $elapsed } de { $limit }.
    .past = { $awaited } estaba atascado en fsync, y los seguidores esperaron a sus timeouts de elección.
    .rule = El bucle Raft de etcd espera a cada fsync, así que un líder con el disco atascado calla y es sustituido.
why-etcd-bad-disk = El disco de { $node } no admite escrituras, así que la próxima causará allí un fallo.
    .rule = Un disco atascado bloquea el bucle Raft, y uno lleno termina el proceso. Bastan { $need } de los { $voters } miembros para seguir.
why-etcd-exits-disk-full = { $node } termina porque no puede escribir su log en el disco lleno.
    .rule = Un fallo al escribir el log es fatal. systemd reinicia el miembro, que vuelve a terminar mientras el disco siga lleno.
