# Kinds of message that several systems have, and whose names are plain words. Systems declare the English ones. What the
# field calls the same everywhere (AppendEntries, Heartbeat) has none here.

kind-answer = Antwort
kind-ask-for-the-outcome = Frage nach dem Ausgang
kind-cancel = Abbruch
kind-changes = Änderungen
kind-check = Prüfung
kind-chosen = Gewählt
kind-client-request = Client-Anfrage
kind-connect = Verbindungsaufbau
kind-connection-closed = Verbindung geschlossen
kind-election = Wahl
kind-heartbeat-answer = Heartbeat-Antwort
kind-hello = Hallo
kind-job = Auftrag
kind-membership = Mitglieder
kind-merkle-tree = Merkle-Baum
kind-not-the-leader = Nicht der Leader
kind-prevote-request = PreVote-Anfrage
kind-query = Suchanfrage
kind-refused = Abgelehnt
kind-repair = Reparatur
kind-reply = Antwort
kind-request = Anfrage
kind-response = Antwort
kind-update = Änderung
kind-vote = Stimme
kind-vote-denied = Stimme verweigert
