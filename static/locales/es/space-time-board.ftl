space-time-board-arrived = Un mensaje de { $from } a { $to } ha llegado.
space-time-board-in-flight = Un mensaje de { $from } a { $to } está en tránsito.
space-time-board-lost = Un mensaje de { $from } a { $to } se perdió.
space-time-board-side = lado { $number }
