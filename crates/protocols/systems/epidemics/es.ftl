# Epidemics.

epidemics = Epidemias
    .purpose = Difunde cambios por gossip
    .summary = Una actualización se propaga por gossip: cada sitio la transmite hasta que sus pares ya la conocen. La antientropía repara los sitios restantes.
epidemics-param-cycle = Ciclo
    .help = Duración de una ronda de gossip. En cada ciclo, un sitio contacta con otro al azar.
epidemics-param-rumors = Difusión de rumores
    .help = Con push, un sitio envía sus rumores a otro. Con pull, se los pide, lo que llega antes a los últimos sitios.
    .push = Push
    .pull = Pull
    .push_pull = Push y pull
    .off = Sin rumores
epidemics-param-k = Límite de contactos (k)
    .help = Tras cuántos contactos innecesarios deja un sitio de difundir un rumor. Un k mayor omite menos sitios, pero genera más tráfico.
epidemics-param-interest = Regla de parada
    .help = Un sitio deja de difundir un rumor tras k contactos innecesarios seguidos, o con probabilidad 1/k tras cada uno.
    .counter = Contador (k contactos)
    .coin = Moneda (probabilidad 1/k)
epidemics-param-feedback = Feedback
    .help = El receptor indica si ya conocía el rumor. Sin feedback, todo contacto cuenta como innecesario.
epidemics-param-minimize = Minimización
    .help = Con push y pull, si ambos sitios ya conocen el rumor, solo incrementa su contador el que lo tiene más bajo.
epidemics-param-connections = Límite de conexiones
    .help = Cuántos contactos entrantes acepta un sitio por ciclo. 0 significa sin límite.
epidemics-param-hunt = Límite de búsqueda
    .help = Cuántos otros pares prueba un sitio en el mismo ciclo tras un rechazo.
epidemics-param-mail = Correo directo
    .help = El sitio que acepta una escritura también la envía una vez a todos los demás.
epidemics-param-anti-entropy = Antientropía
    .help = Dos sitios comparan todos sus datos y reparan las diferencias. Push actualiza el sitio contactado y pull, el que inicia.
    .off = No
    .push = Push
    .pull = Pull
    .push_pull = Push y pull
epidemics-param-anti-entropy-every = Intervalo de antientropía
    .help = Cada cuánto compara un sitio sus datos con otro al azar.
epidemics-param-certificates = Certificados de defunción
    .help = Un borrado deja un certificado de defunción (tombstone) que se propaga como una actualización. Sin él, un sitio que no vio el borrado resucita el elemento.
epidemics-param-certificate-for = Retención de certificados
    .help = Cuánto tiempo guarda cada sitio un certificado de defunción. El artículo usa 30 días.
epidemics-param-dormant-for = Retención en estado latente
    .help = Cuánto tiempo más guardan algunos sitios una copia latente del certificado. Se reactiva si el elemento borrado reaparece.
epidemics-param-keepers = Sitios de retención
    .help = Cuántos sitios guardan un certificado latente.
epidemics-param-distance = Exponente de distancia
    .help = Los sitios forman una cuadrícula y un par a distancia d se elige con probabilidad proporcional a d^-a. Esto fija a. Con 0, todos son igual de probables.
epidemics-param-together = Ciclos sincronizados
    .help = Todos los ciclos empiezan en el mismo instante, como en las simulaciones del artículo.
epidemics-param-sync =
    .help = Cuánto se tarda en sincronizar una escritura en disco. La respuesta al cliente espera a ello.
epidemics-param-broken =
    .help = Introduce un bug: un certificado latente no se reactiva cuando reaparece el elemento borrado.
    .sleeps_on = Los certificados siguen latentes
epidemics-series-told = Sitios alcanzados (%)
epidemics-series-spreading = Sitios que difunden (%)
epidemics-series-copies = Copias enviadas por sitio
epidemics-series-dropped = Escrituras perdidas por conflictos
epidemics-lane-told = Alcanzados (%)
epidemics-lane-spreading = Difundiendo (%)
epidemics-plot-missed = Sitios omitidos según el tráfico
    .along = copias enviadas por sitio, m
    .theory = pares al azar: e^−m
epidemics-promise-eventual = Todos los sitios acaban convergiendo.
epidemics-promise-eventual-never = Un rumor puede extinguirse antes de llegar a todos los sitios. Sin antientropía, los demás quedan desactualizados.
epidemics-promise-deletes = Un elemento borrado no reaparece si todos los sitios conocen el borrado antes de que caduquen los certificados.
epidemics-promise-deletes-never = Sin certificados de defunción, un sitio que no vio un borrado resucita el elemento.
epidemics-promise-linearizable = Las lecturas pueden estar obsoletas y una escritura confirmada puede perder frente a otra con marca de tiempo mayor.
epidemics-promise-available = Aunque las réplicas estén aisladas entre sí, ningún cliente pasa más de 10 s sin ser atendido.

group-rumors = Rumores
group-others = Correo directo y antientropía
group-deletes = Borrados
role-not-told = No alcanzado
role-just-told = Recién alcanzado
role-spreads = Difundiendo
role-silent = Sin difundir
epidemics-awakens = reactiva su certificado de defunción de { $key } porque ha reaparecido una versión anterior
epidemics-repaired = recibe { $count ->
        [one] { $count } elemento más reciente
       *[other] { $count } elementos más recientes
    } de { $peer } por antientropía
epidemics-spreads = rumores activos
epidemics-sent = copias enviadas
invariant-certificate-wakes = reactivación de certificados
breach-epidemics-asleep = { $node } deja latente su certificado de { $key } aunque ha reaparecido una versión anterior
invariant-deleted-stays = durabilidad de los borrados
breach-epidemics-deleted = { $node } vuelve a guardar { $key } después de haber visto el borrado
members-epidemics = Cada sitio tiene una lista fija de pares, así que ninguno puede unirse después.

kind-busy = Ocupado
kind-exchange = Intercambio
kind-feedback = Respuesta
kind-mail = Correo directo
kind-rumors = Rumores
kind-versions = Versiones

phrase-version-dormant = { $value } a los { $time } ms por { $node }, latente
phrase-deleted-version-dormant = borrado a los { $time } ms por { $node }, latente
phrase-version-hot = { $value } a los { $time } ms por { $node }, activo, contador { $misses }
phrase-deleted-version-hot = borrado a los { $time } ms por { $node }, activo, contador { $misses }
phrase-deleted-version = borrado a los { $time } ms por { $node }

# The stage.
scene-epidemics-sites = { $number } sitios
scene-epidemics-site = Sitio
scene-epidemics-no-items = sin datos
scene-epidemics-spreading = difundiendo
    .remark = { $who } está difundiendo el último cambio.
scene-epidemics-has-update = tiene el cambio
    .remark = { $who } tiene el último cambio.
scene-epidemics-not-reached = sin alcanzar
    .remark = { $who } aún no ha recibido el último cambio.
scene-epidemics-missed = no lo recibió
    .remark = { $who } se ha perdido el último cambio.
scene-epidemics-anti-entropy = antientropía
scene-epidemics-reached = Sitios alcanzados
scene-epidemics-still-spreading = Aún difunden
scene-epidemics-copies = Envíos
scene-epidemics-spread = Cuántos sitios tienen el último cambio
    .view = En el ciclo { $place }, el número de sitios en estado «{ $who }» es { $what }.
scene-epidemics-cycle = Ciclo
scene-epidemics-row-new = Nuevos
scene-epidemics-row-reached = Alcanzados
scene-epidemics-row-missed = Sin alcanzar
scene-epidemics-died = ya nadie la difunde
scene-epidemics-versions = Qué guarda cada sitio
    .version = Para { $place }, { $who } guarda esto: { $what }.
scene-epidemics-nothing = nada
scene-epidemics-certificate = certificado de defunción
    .spoken = un certificado de defunción
scene-epidemics-dormant = certificado latente
    .spoken = un certificado de defunción latente
scene-epidemics-deleted = borró { $key }
    .remark = { $who } ha visto el borrado de { $key }.
scene-epidemics-resurrected = el dato ha vuelto
    .remark = { $who } vio el borrado, pero ha vuelto a recibir el dato borrado.
scene-epidemics-missed-deletion = no vio el borrado
    .remark = { $who } no ha visto el borrado.
scene-epidemics-saw-deletion = Vieron el borrado
scene-epidemics-holders = Copias sin borrar
scene-epidemics-legend-spreading = Difunde la actualización
scene-epidemics-legend-item = Dato
    .spoken = { "" }
    .version = { $who } guarda el dato { $what } bajo la clave { $place }.
scene-epidemics-legend-certificate = Certificado de defunción
    .spoken = { "" }
scene-epidemics-legend-deleted = Borrado, pero guardado
    .version = { $who } guarda { $place }, aunque ese dato se borró.
scene-epidemics-timestamp = a los { $time }
    .spoken = marca de tiempo { $time }
scene-epidemics-per-site = por sitio
scene-epidemics-stops-counter =
    { $count ->
        [one] un sitio deja de difundirla en cuanto un par ya la tiene
       *[other] un sitio deja de difundirla cuando { $count } pares seguidos ya la tenían
    }
scene-epidemics-stops-blind-counter =
    { $count ->
        [one] un sitio deja de difundirla tras un contacto
       *[other] un sitio deja de difundirla tras { $count } contactos
    }
scene-epidemics-stops-coin = un sitio deja de difundirla con probabilidad 1/{ $k } si un par ya la tiene
scene-epidemics-stops-blind-coin = un sitio deja de difundirla con probabilidad 1/{ $k } tras cada contacto
scene-epidemics-lacking =
    { $count ->
        [one] al gris le falta esta versión
       *[other] a los { $count } grises les falta esta versión
    }
