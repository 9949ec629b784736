## Importing traces: choosing and reading files

import-page-drop = Suelta aquí los archivos de trazas
import-page-intro = netsplit encuentra los servicios, los endpoints y las llamadas de tus trazas y los convierte en un diseño. Lo mejor son las trazas de un período tranquilo, porque apenas incluyen esperas en cola.
import-page-formats = Usa JSON de OpenTelemetry, Jaeger o Zipkin, con o sin gzip, de hasta { $count } MB sin comprimir. Los archivos no salen de tu navegador.
import-page-choose = Elegir archivos
import-page-another = Elegir otro archivo
import-page-cancel = Cancelar
import-page-private = Tus trazas no salen de tu navegador.
import-page-files = { $count } archivos
import-page-source = { $files }, formato { $format }
import-page-reading = Leyendo las trazas…
import-page-analyzing = Analizando las trazas…
import-page-failed = No se pudieron importar las trazas
import-page-crashed = La importación se detuvo inesperadamente. Puede que el navegador se haya quedado sin memoria, así que prueba con un archivo más pequeño.

## The design that was found

import-page-findings = Lo que muestran las trazas
import-page-notes = { $count ->
    [one] 1 nota
   *[other] { $count } notas
}
import-page-skipped = Lo que se omitió
import-page-assumptions = Qué supone el diseño
import-page-caveats = En qué puede diferir el diseño de tu sistema
import-page-repaired = Lo que se reparó
import-page-design = El diseño encontrado en las trazas
import-page-rates = Las tasas son llamadas por segundo, ajustadas según el muestreo.
import-page-rate = { $rate }/s
import-page-added = Supuesto
import-page-caller = Desde { $part }
import-page-hits = { $percent } de aciertos
import-page-repeats = { $times } llamadas seguidas
import-page-repeats-parallel = { $times } llamadas en paralelo
import-page-repeats-on-miss = { $times } veces por fallo de caché
import-page-on-miss = tras un fallo de caché
import-page-background = en segundo plano
import-page-parallel = en paralelo
import-page-parallel-with = en paralelo con { $part }

## Measured and simulated latency

import-page-match = ¿Coincide la simulación?
import-page-range = Intervalo de p50 a p99
import-page-service = Servicio
import-page-endpoint = Endpoint
import-page-calls = Llamadas
import-page-measured = Medido
import-page-simulated = Simulado
import-page-difference = Diferencia
import-page-consumer = Mensajes consumidos
import-page-simulating = Simulando el diseño…

## Questions

import-page-questions = Lo que las trazas no revelan
import-page-questions-intro = Estos valores determinan cuánta carga soporta el diseño. Sustituye las estimaciones ahora o más tarde en el inspector.
import-page-count-guessed = { $count ->
    [one] 1 estimado
   *[other] { $count } estimados
}
import-page-count-measured = { $count ->
    [one] 1 medido
   *[other] { $count } medidos
}
import-page-count-answered = { $count ->
    [one] 1 introducido
   *[other] { $count } introducidos
}
import-page-part = Componente
import-page-cores = { $count ->
    [one] CPU
   *[other] CPU
}
import-page-pool = Por instancia de { $part }, o 0 si no hay límite
import-page-one-in = 1 de
import-page-load = La carga es de aproximadamente { $rate }/s
import-page-more = { $count } valores más
import-page-whole = Todo el diseño
import-page-guesses = Los workers son por instancia y se estiman para que la carga quede por debajo del 50 %. Un timeout se aplica a las llamadas a ese componente y se estima en al menos el doble de su p99. Cada cambio repite la simulación.
import-page-create = Crear el diseño
