why-logical-time-both = Cada nodo cuenta sus propios eventos, y solo sabe de los demás por los mensajes.
    .rule = El receptor toma el máximo entre su reloj y la marca del mensaje, y luego cuenta la recepción. El tiempo real no interviene.
why-logical-time-lamport = Cada nodo suma 1 a su reloj de Lamport en cada evento, y envía el valor con cada mensaje.
    .rule = El receptor toma primero el máximo entre su reloj y la marca del mensaje. El tiempo real no interviene.
why-logical-time-vector = Cada nodo suma 1 a su propia entrada en cada evento, y envía su vector con cada mensaje.
    .rule = El receptor toma primero el máximo de cada entrada de los dos vectores. El tiempo real no interviene.
why-logical-time-running = Todos los nodos pueden marcar eventos
