why-cache-servers-rule = Cada cliente determina la caché de una clave, y consulta la base de datos si no la encuentra.
    .rule = { $placement ->
        [modulo] El servidor es el hash módulo el número de servidores, así que casi todas las claves se mueven si este cambia.
        [plain-ring] Una clave va al siguiente punto del anillo. Cada servidor tiene solo uno, así que el reparto es desigual.
        [ring] Una clave va al siguiente punto del anillo. Cada servidor tiene { $points }, así que solo se mueven arcos pequeños.
        [slots] El hash elige uno de 1024 slots, y un cambio de servidores solo mueve sus propios slots.
        [ranges] Cada servidor tiene un rango de claves, así que las vecinas quedan juntas. Un servidor nuevo divide un rango.
       *[other] El hash elige el servidor, y uno nuevo solo toma su parte de las claves.
    }
