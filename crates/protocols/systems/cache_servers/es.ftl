# Cache servers before a database, with a choice of who has which key.

cache-servers = Servidores de caché
    .summary = Los clientes calculan con la clave qué servidor la tiene: con un anillo, hash módulo N, rendezvous o jump. Si no está, va a una base de datos.
cache-servers-param-placement = Ubicación
    .help = Cómo calcula un cliente qué servidor tiene una clave.
    .ring = Anillo
    .modulo = Hash módulo N
    .rendezvous = Rendezvous
    .jump = Jump
cache-servers-param-virtual-nodes = Nodos virtuales
    .help = Puntos de cada servidor en el anillo. Con más puntos, las partes son más iguales.
    .unit = por nodo
cache-servers-param-copies = Copias
    .help = En cuántos servidores está cada clave. Las lecturas se reparten entre ellos, y una escritura tiene que borrar en todos.
cache-servers-param-warm-up = Copiar del sitio viejo
    .help = Tras un cambio en la lista, un cliente busca un valor que falta donde estaba antes, y lo copia.
cache-servers-param-leases = Leases
    .help = Quien va a buscar un valor que falta solo puede ponerlo si nadie ha borrado la clave mientras tanto.
cache-servers-param-eject = Apartar a los que callan
    .help = Tras dos fallos seguidos, un cliente saca a un servidor de su lista durante 30 s.
cache-servers-param-silence = Esperar a la caché
    .help = Después de eso, un cliente pregunta a la base de datos.
cache-servers-param-query = Tiempo de una consulta
    .help = Lo que necesita la base de datos para una lectura o una escritura.
cache-servers-param-connections = Consultas a la vez
    .help = Cuántas puede atender a la vez la base de datos. Las demás esperan.
cache-servers-param-sync =
    .help = Tiempo hasta que la base de datos tiene una escritura en disco.
cache-servers-group-database = Base de datos
cache-servers-series-hits = Aciertos
cache-servers-series-misses = Fallos de caché
cache-servers-series-queries = Consultas a la base de datos
cache-servers-series-moved-share = Parte de claves trasladadas
cache-servers-action-add-node = Añadir un servidor de caché
cache-servers-action-decommission = Sacar de la lista
    .short = Sacar
cache-servers-promise-linearizable = Una caché puede responder con un valor que se sobrescribió hace un momento.
cache-servers-promise-fresh = Ningún servidor de caché conserva un valor más viejo que una escritura de la que le avisaron.
cache-servers-promise-fresh-with-copies = Donde estaba antes una clave, su valor puede ser más viejo que una escritura de la que avisaron al nuevo servidor.
cache-servers-promise-fresh-without-leases = Sin leases, un cliente que llega tarde puede volver a poner un valor viejo, y ahí se queda.
cache-servers-promise-durable = Una escritura confirmada está en el disco de la base de datos.
cache-servers-promise-live = Las respuestas llegan a tiempo solo mientras la base de datos puede con los fallos de caché.

chart-cache = Lecturas de caché
role-cache = Caché
role-cache-source = Base de datos
cache-joins = entra con la memoria vacía, y avisa a todos los clientes
cache-leaves = sale de la lista, y avisa a todos los clientes
cache-has-left = ya no está en la lista
cache-places = reparte ahora las claves { $servers ->
    [one] en { $servers } servidor
   *[other] entre { $servers } servidores
 }: el { $share } % está en otro sitio
cache-ejects = saca de su lista a { $server }, que no ha respondido dos veces
cache-refuses = rechaza un valor viejo de { $key }: alguien ha escrito la clave desde que se fue a buscar
cache-breach-old = { $server } conserva un valor de { $key } de la escritura { $made } después de que le avisaran de la escritura { $told }
cache-list = servidores
cache-hits = aciertos
cache-misses = fallos de caché
cache-queries = consultas
cache-writes = escrituras
cache-hash = hash
cache-way-computes = Un cliente lo calcula él mismo, con la clave y su lista de servidores.
cache-way-asks = Pregunta a { $server }, y a la base de datos si ese no tiene valor.

kind-deleted = Borrado
kind-server-list = Lista de servidores
kind-updated = Actualizado

phrase-writes = { $number } escrituras
