spark = Apache Spark
    .summary = A driver splits a batch job into tasks and runs them on executors. If an executor dies, the driver recomputes only the partitions that were lost.
spark-group-job = Tasks and data
spark-group-speculation = Speculation
spark-group-failures = Failures
spark-preset-spark-4 = Spark 4
    .help = With speculation on, a task is copied once 90% of its stage is done and it has run 3 times as long as the median.
spark-preset-spark-3 = Spark before 4.0
    .help = With speculation on, a task is copied once 75% of its stage is done and it has run 1.5 times as long as the median.
spark-param-job = Job
    .help = The word count has the stages Map and Reduce. The join reads Orders and Customers, matches them in Join, and adds up each region’s revenue in Total.
    .word_count = Word count
    .join = Join
spark-param-cores = Cores per executor
    .help = How many tasks an executor runs at once (spark.executor.cores).
spark-param-shuffle-service = External shuffle service
    .help = A separate process on each host serves the map output, so the output survives the executor that wrote it (spark.shuffle.service.enabled).
spark-param-speculation = Speculative execution
    .help = The driver starts a copy of a slow task on another host, and uses whichever finishes first (spark.speculation).
spark-param-repeat = Repeat the job
    .help = The job starts again 3 s after it has succeeded.
spark-param-map-tasks = Map tasks
    .help = The number of input partitions, each with 250 records. The join has one more task for every eight of these, to read the customers.
spark-param-map-time = Time per map task
    .help = How long a task needs for one input partition.
spark-param-reduce-tasks = Reduce tasks
    .help = The number of partitions after the first shuffle (spark.sql.shuffle.partitions). A Total stage has a quarter as many.
spark-param-reduce-time = Time per reduce task
    .help = How long a task needs for an equal share of the records. A task with twice as many takes twice as long.
spark-param-variation = Variation in task time
    .help = With 0.3, each attempt takes between 30% less and 30% more time than usual.
spark-param-skew = Share of the hot key
    .help = The fraction of the records that have the same word or customer. They all go to one reduce task.
spark-param-salts = Salts for the hot key
    .help = Splits the hot key into this many keys. The join then copies that customer’s row for each, and the word count needs a third stage.
spark-param-speculation-quantile = Speculation quantile
    .help = The fraction of a stage’s tasks that must have finished before any is copied (spark.speculation.quantile).
spark-param-speculation-multiplier = Speculation multiplier
    .help = A task is slow once it has run this many times as long as the median (spark.speculation.multiplier).
spark-param-speculation-interval = Speculation interval
    .help = How often the driver looks for slow tasks (spark.speculation.interval).
spark-param-speculation-min-runtime = Minimum task runtime
    .help = A task is never copied before it has run this long (spark.speculation.minTaskRuntime).
spark-param-speculation-efficiency = Check efficiency
    .help = The driver waits twice as long before it copies a task that processes its records at a normal rate (spark.speculation.efficiency.enabled).
spark-param-task-failures = Maximum task failures
    .help = The job is aborted when one task has failed this many times. Fetch failures don’t count (spark.task.maxFailures).
spark-param-stage-attempts = Maximum stage attempts
    .help = The job is aborted when this many attempts of a stage in a row end with a fetch failure (spark.stage.maxConsecutiveAttempts).
spark-param-heartbeat = Heartbeat interval
    .help = How often an executor reports to the driver (spark.executor.heartbeatInterval).
spark-param-network-timeout = Network timeout
    .help = An executor counts as lost after this long without a heartbeat, and a request fails after this long without a reply (spark.network.timeout).
spark-param-timeout-interval = Timeout check interval
    .help = How often the driver looks for executors whose heartbeats have stopped (spark.network.timeoutInterval).
spark-param-fetch-retries = Fetch retries
    .help = How often a task retries a fetch after a network error (spark.shuffle.io.maxRetries).
spark-param-fetch-retry-wait = Wait between retries
    .help = How long a task waits before it retries a fetch (spark.shuffle.io.retryWait).
spark-param-executor-startup = Time to replace an executor
    .help = How long the cluster manager needs to start a new executor after an exit or a reboot.
spark-param-broken =
    .help = Plants a bug for you to find.
    .commits_every_attempt = Commits the output of every attempt
    .counts_late_result = Counts a lost executor’s late result
    .skips_lost_blocks = Skips blocks that it cannot fetch
spark-series-tasks-running = Running tasks
spark-series-tasks-finished = Finished tasks
spark-series-tasks-redone = Tasks redone
spark-series-tasks-failed = Failed attempts
spark-series-speculative-copies = Speculative copies
spark-series-jobs-finished = Finished jobs
spark-series-jobs-failed = Failed jobs
spark-series-job-duration = Job duration
    .unit = s
chart-extra-work = Extra work
chart-batch-jobs = Jobs
spark-lane-stages = Stages
spark-lane-process-faults = Executors
spark-action-kill-executor = Kill the executor
spark-action-submit-job = Submit the job again
spark-promise-correct-result = A job that finishes has the same result as a run without failures, because its tasks are deterministic.
spark-promise-committed-once = The output has exactly one file for each partition, even if a task has run several times.
spark-promise-ignores-late-results = The driver accepts no result from an executor that it has declared lost.
spark-promise-survives-driver-loss = The driver is a single point of failure. If it dies, the job has to be submitted again and starts from the beginning.
outcome-correct-result = The result is correct
    .not = The result is wrong
invariant-correct-result = correct result
outcome-committed-once = Each partition is committed once
    .not = A partition is duplicated or missing
invariant-committed-once = one file per partition
outcome-ignores-late-results = Late results are ignored
    .not = A lost executor’s result is counted
invariant-ignores-late-results = no results from lost executors
outcome-survives-driver-loss = No job is lost with its driver
    .not = A job is lost with its driver
invariant-survives-driver-loss = recovery from a driver failure
members-spark = The number of hosts is fixed during a run. Change it in the settings.

role-spark-driver = Driver
role-spark-host = Executor host
role-spark-store = Output store
phrase-spark-job = job { $job }
phrase-spark-tasks = { $count ->
        [one] { $count } task
       *[other] { $count } tasks
    }
phrase-spark-files = { $count ->
        [one] { $count } file
       *[other] { $count } files
    }
phrase-spark-percent = { $percent }% done
phrase-spark-asking = asking the driver
phrase-spark-fetching = fetching from { $host }
phrase-spark-writing = writing its output
phrase-spark-no-executor = { $host } has no executor
spark-tasks-finished = Finished tasks
spark-tasks-redone = Tasks redone
spark-executors = Registered executors
spark-epoch = Epoch
spark-stage-attempts = Stage attempts
spark-map-files = Map outputs on disk
spark-served-files = Map outputs being served
spark-tasks = Running tasks
spark-committed-files = Files awaiting the job commit
spark-result-rows = Rows in the result
spark-checksum = Checksum of the result
spark-top-rows = Largest values

spark-starts-job = starts job { $job }
spark-finishes-job = finishes the job after { $duration }
spark-forgot-job = cannot resume the job, because its state was only in memory
spark-registers = registers the executor on { $host }
spark-executor-disconnected = loses the executor on { $host }, because its connection closed
spark-executor-timed-out = loses the executor on { $host } after { $silence } without a heartbeat
spark-executor-replaced = loses the executor on { $host }, because a new one has started there
spark-submits-stage = submits attempt { $attempt } of the stage { $stage } with { $count ->
        [one] { $count } task
       *[other] { $count } tasks
    }
spark-finishes-stage = finishes attempt { $attempt } of the stage { $stage }
spark-fails-stage = fails attempt { $attempt } of the stage { $stage }, because some of its input is gone
spark-forgets-output = unregisters { $count ->
        [one] { $count } map output
       *[other] { $count } map outputs
    } on { $host }
spark-launches = launches { $task } on { $host }
spark-launches-again = launches { $task } again, on { $host }
spark-launches-copy = launches a speculative copy of { $task } on { $host }
spark-speculates = decides to copy { $task }, because it has run on { $host } for more than { $threshold }
spark-task-succeeded = learns that { $task } has finished on { $host }
spark-task-failed = marks { $task } on { $host } as failed
spark-task-fetch-failed = receives FetchFailed from { $task } on { $host }
spark-task-canceled = learns that { $task } on { $host } has stopped in favor of another attempt
spark-ignores-late-result = ignores the result of { $task }, because it has given up on the executor on { $host }
spark-ignores-old-epoch = ignores the output of { $task }, because a fetch from { $host } has failed since that task’s epoch
spark-allows-commit = allows { $task } on { $host } to commit
spark-denies-commit = denies the commit of { $task } on { $host }, because that attempt is no longer needed
spark-aborts-task = aborts the job, because { $task } has failed { $count ->
        [one] once
       *[other] { $count } times
    }, last on { $host }
spark-aborts-stage = aborts the job, because the stage { $stage } has failed { $count ->
        [one] once
       *[other] { $count } times in a row
    }
spark-aborts-commit = aborts the job, because the store has not confirmed the job commit
spark-executor-started = starts a new executor
spark-executor-killed = loses its executor, which was killed
spark-executor-stopped = stops its executor, because the driver no longer knows it
spark-executor-orphaned = stops its executor, because the connection to the driver closed
spark-no-location = fails { $task }, because the driver has no location for some of its input
spark-retries-fetch = will fetch the blocks of { $task } from { $host } again in { $delay } (retry { $retry } of { $limit })
spark-gives-up-fetch = gives up fetching the blocks of { $task } from { $host }
spark-commits-task = commits the file of partition { $partition } for { $host }
spark-publishes = commits the job, which publishes its files
spark-remedy-aborted = The job was aborted, and Spark does not retry a whole job. Remove the cause, and submit the job again.
spark-remedy-restarted = The driver has restarted and remembers no job. Submit the job again.
spark-warning-heartbeat = The heartbeat interval must be shorter than the network timeout, or healthy executors count as lost. Spark refuses to start with these settings.
spark-warning-timeout-interval = The timeout check interval is longer than the network timeout, so the driver notices silent executors late. Shorten spark.network.timeoutInterval too.
spark-warning-one-host = Speculation needs at least two hosts, because a copy never runs on the same host as the original.
spark-warning-quantile = With a speculation quantile of 1, the driver looks for slow tasks only after all have finished.
spark-warning-multiplier = With a speculation multiplier below 1, tasks of normal speed count as slow.
spark-warning-salts = There are more salts than reduce tasks, so the extra salts cannot spread the hot key any further.
spark-warning-datagrams = Spark relies on TCP. On datagram links, one lost message can leave a task waiting forever.
breach-spark-files = the output has { $count ->
        [one] { $count } file
       *[other] { $count } files
    } for partition { $partition }
breach-spark-result = the result for “{ $key }” is { $actual }, but should be { $expected }
breach-spark-late-result = the driver counts a result from the executor on { $host }, which it has already declared lost
breach-spark-driver = the driver has died during a job, so all of that job’s work is lost

scene-spark-driver = Driver
scene-spark-host = Host
scene-spark-store = Output store
scene-spark-executor = Executor
scene-spark-runs = runs { $stage }
scene-spark-reruns = reruns { $stage }
scene-spark-job-finished = job finished
scene-spark-job-lost = job lost
scene-spark-output-files = { $part } of { $total ->
        [one] { $total } file
       *[other] { $total } files
    }
scene-spark-silent = silent for { $time }
scene-spark-idle = idle
scene-spark-connecting = connecting
scene-spark-exited = dead
scene-spark-down = down
scene-spark-blocked = waits for { $host }
scene-spark-task-progress = { $task }, { $percent }%
scene-spark-task-running = { $task }, { $percent }% done
scene-spark-stage-failed = stage failed
scene-spark-commits = commits the job
scene-spark-task-blocked = { $task }, waiting for { $host }
scene-spark-task-rows = { $task }, { $rows } rows
scene-spark-tasks = { $tasks } tasks
scene-spark-map-output = map output
scene-spark-service = shuffle service
scene-spark-unreachable = lost
scene-spark-more-lost = { $count } more lost
scene-spark-running-for = Job running for
scene-spark-job-took = Job finished in
scene-spark-failed-after = Job failed after
scene-spark-tasks-done = Tasks done
scene-spark-tasks-redone = Tasks redone
scene-spark-copies = Speculative copies
scene-spark-legend-lost = output lost
scene-spark-legend-failed = failed
scene-spark-legend-redone = redone
scene-spark-legend-copy = speculative copy
scene-spark-legend-canceled = canceled
scene-spark-legend-running = running
scene-spark-timeline = Tasks on each executor
scene-spark-lanes = one lane per core
scene-spark-executor-lost = executor lost
scene-spark-finished = job finished
scene-spark-aborted = job aborted
scene-spark-driver-lost = driver lost
scene-spark-task-lost = { $task }, lost
scene-spark-task-failed = { $task }, failed
scene-spark-task-fetch-failed = { $task }, fetch failed
scene-spark-task-redone = { $task }, again
scene-spark-task-copy = { $task }, copy
scene-spark-task-canceled = { $task }, canceled
scene-spark-copy-canceled = { $task }, copy, canceled
scene-spark-stage = { $stage }, { $time }
scene-spark-stage-again = { $stage } again, { $time }
scene-spark-dataflow = Stages of the job
scene-spark-shuffle = shuffle
scene-spark-output = Output
scene-spark-done = done
scene-spark-redone = redone
scene-spark-running = running
scene-spark-running-again = running again
scene-spark-lost = output lost
scene-spark-failed = failed
scene-spark-waiting = waiting
scene-spark-pending = pending
scene-spark-published = published
scene-spark-no-output = none
