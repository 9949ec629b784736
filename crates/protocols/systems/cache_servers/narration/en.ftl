why-cache-servers-rule = Each client finds a key's cache server, and queries the database on a miss.
    .rule = { $placement ->
        [modulo] The server is the key's hash modulo the number of servers, so most keys move if that number changes.
        [plain-ring] A key goes to the next point on the hash ring. Each server has only one, so their shares are uneven.
        [ring] A key goes to the next point on the hash ring. Each server has { $points }, so a change moves only small arcs.
        [slots] A key's hash selects one of 1,024 slots, and a change of servers moves only their own slots.
        [ranges] Each server has one range of keys, so neighboring keys stay together. A new server splits one range.
       *[other] The key's hash selects the server, and a new server takes only its own share of the keys.
    }
