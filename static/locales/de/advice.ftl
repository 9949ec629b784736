advice-check = Dieser Timeout ist länger als das Health-Check-Intervall ({ $interval }). Die Checks können sich daher überlappen.
advice-check-trip = Dieser Timeout ist kürzer als der mittlere Roundtrip ({ $trip }). Daher bestehen auch gesunde Backends ihre Health Checks nicht.
advice-election = Der Election-Timeout ist kürzer als der mittlere Roundtrip ({ $trip }). Er kann daher ablaufen, bevor ein Kandidat seine Stimmen erhält.
advice-heartbeat = Der Election-Timeout sollte länger sein als das Heartbeat-Intervall ({ $heartbeat }). Sonst starten Follower Wahlen, obwohl der Leader funktioniert.
advice-load = Die Last beträgt das { $load }-Fache der Kapazität, sodass die Server nicht nachkommen.
advice-range = Der maximale Election-Timeout ist kleiner als der minimale.
advice-timeout = Dieser Timeout ist kürzer als der mittlere Roundtrip ({ $trip }). Die meisten Anfragen laufen daher in den Timeout.
