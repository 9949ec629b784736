space-time-board-arrived = Eine Nachricht von { $from } an { $to } ist angekommen.
space-time-board-in-flight = Eine Nachricht von { $from } an { $to } ist unterwegs.
space-time-board-lost = Eine Nachricht von { $from } an { $to } ging verloren.
space-time-board-side = Seite { $number }
