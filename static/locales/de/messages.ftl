# Names of message types that several systems share. The systems declare the English names. Protocol terms such as
# AppendEntries and Heartbeat are the same in every language, so they are not listed.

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
