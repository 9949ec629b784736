space-time-board-arrived = A message from { $from } to { $to } has arrived.
space-time-board-in-flight = A message from { $from } to { $to } is in flight.
space-time-board-lost = A message from { $from } to { $to } was lost.
space-time-board-side = side { $number }
