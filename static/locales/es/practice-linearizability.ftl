practice-linearizability-title = ¿Es linealizable este historial?
practice-linearizability-task = Tres clientes comparten un registro con valor inicial { $initial }. Si el historial es linealizable, da un orden válido. Si no, elige un conjunto minimal de operaciones en conflicto.
practice-linearizability-assumption = Cada barra va desde una petición hasta su respuesta.
practice-linearizability-verdict = Linealizable
practice-linearizability-order = Orden
practice-linearizability-conflict = Conflicto
practice-linearizability-conflict-hint = Incluye la escritura de cada valor que lea tu conjunto, salvo el { $initial } inicial. Omite todo lo que el conflicto no necesite.

practice-linearizability-time = Tiempo
practice-linearizability-gap = { $first } acaba antes de empezar { $second }: { $older } antes que { $newer }
practice-linearizability-history = Historial
practice-linearizability-operation = Operación
practice-linearizability-client = Cliente
practice-linearizability-call = Llamada y resultado
practice-linearizability-start = Inicio (ms)
practice-linearizability-end = Fin (ms)

practice-linearizability-rule = Cada operación debe surtir efecto en un instante entre su petición y su respuesta
practice-linearizability-yes = Este historial es linealizable.
practice-linearizability-yes-reason = El orden { $order } respeta el tiempo real, y en él cada lectura devuelve el último valor. La operación { $first } empieza después que { $second }, pero puede surtir efecto antes porque ambas se solapan.
practice-linearizability-initial = El registro empieza con el valor { $value }
practice-linearizability-written = La operación { $write } escribe { $value }
practice-linearizability-unread = Ninguna lectura devuelve { $value }, lo cual está permitido.
practice-linearizability-reads = { $count ->
    [one] Después surte efecto la lectura { $reads }, que devuelve { $value }.
   *[other] Después surten efecto las lecturas { $reads }, que devuelven { $value }.
}
practice-linearizability-no = Este historial no es linealizable.
practice-linearizability-no-cycle-reason = Las operaciones { $conflict } están en conflicto. Como { $first } acaba antes de que empiece { $second }, el { $older } debe escribirse antes que el { $newer }. Pero { $third } acaba antes de que empiece { $fourth }, lo que exige el orden contrario.
practice-linearizability-no-initial-reason = Las operaciones { $conflict } están en conflicto. Cuando { $first } acaba, el registro ya ha cambiado a { $older }. La lectura { $second } empieza después, así que no puede devolver el valor inicial { $newer }.
practice-linearizability-precedes = La operación { $first } acaba antes de que empiece { $second }
practice-linearizability-precedes-text = Por tanto, el registro debe valer { $older } antes de valer { $newer }.
practice-linearizability-no-cycle = Ningún orden cumple ambas condiciones
practice-linearizability-no-cycle-text = Los valores { $older } y { $newer } se escriben una sola vez, así que ninguno puede reaparecer.
practice-linearizability-no-initial = El valor inicial no puede reaparecer
practice-linearizability-no-initial-text = Ninguna operación vuelve a escribir { $newer }.

practice-linearizability-your-order = Tu orden no es válido.
practice-linearizability-reversed = Has puesto { $second } antes que { $first }, pero { $first } acaba antes de que empiece { $second }.
practice-linearizability-wrong-read = En tu orden, la lectura { $read } devolvería { $expected }, pero devolvió { $value }.
practice-linearizability-your-set = Tu conjunto no es un conflicto minimal.
practice-linearizability-missing-write = Contiene la lectura { $first }, pero no la escritura { $second }, cuyo valor devuelve esa lectura.
practice-linearizability-no-conflict = Tiene un orden válido: { $order }.
practice-linearizability-not-minimal = Las operaciones { $conflict } están en conflicto incluso sin las demás.
practice-linearizability-common-mistake = Error habitual: suponer que la operación que empieza primero también surte efecto primero.
practice-linearizability-mistake-start = Has supuesto que las operaciones surten efecto en el orden en que empiezan.
practice-linearizability-mistake-real-time = Has encontrado un orden que explica las lecturas, pero que no respeta el tiempo real.
practice-linearizability-run-notes = La primera escritura da a x su valor inicial { $initial }, y el historial del problema empieza a los { $start } ms. El cliente { $client } está a punto de iniciar la operación { $operation }. Reproduce la ejecución para ver el resto.
