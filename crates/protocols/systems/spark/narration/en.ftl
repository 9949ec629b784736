why-spark-rule = The driver runs one task per partition, and recomputes whatever a failure destroys.
    .rule = A stage starts only when all tasks before it have finished. Their output stays on their hosts' disks, without a copy.
why-spark-risk-driver = The driver keeps a job's state only in memory, so the job dies with it.
    .rule = Its event log is only for people to read. The job has to be submitted again, and starts from the beginning.
why-spark-risk-store = Spark trusts the output store to keep each file that a task has committed.
    .rule = The driver never reruns a task of the last stage that has succeeded, so it does not notice a lost file.

## Waits

why-spark-driver-down = { $node } is down, so no job can run.
    .rule = The driver is a single point of failure. It keeps a job's state only in memory, so no other process can resume the job.
why-spark-driver-restarted = { $node } has restarted without a job, and waits for a new one to be submitted.
    .rule = The driver keeps a job's state only in memory, so a job has to start from the beginning after a driver crash.
why-spark-driver-paused = { $node } is paused, so no new task can start.
    .rule = Only the driver launches tasks and allows commits. It keeps its state, and handles the executors' reports when it resumes.
why-spark-heartbeat = The driver waits for a heartbeat from { $awaited }: { $elapsed } of { $limit }.
    .past = The driver waited for a heartbeat from { $awaited }.
    .rule = Without word from the cluster manager, it reruns an executor's tasks only if the connection closes, or if its check every { $interval } finds { $limit } of silence.
why-spark-fetch = { $count ->
    [one] 1 task waits for its shuffle blocks from { $awaited }.
   *[other] { $count } tasks wait for their shuffle blocks from { $awaited }.
 }
    .rule = { $retries ->
        [0] Map output has no copy. A fetch times out after { $value }, and the driver then recomputes that output.
        [one] Map output has no copy. A fetch times out after { $value }, and is retried at most once before that output is recomputed.
       *[other] Map output has no copy. A fetch times out after { $value }, and is retried up to { $retries } times before that output is recomputed.
    }
why-spark-output = Tasks of the last stage cannot write their output to { $awaited }.
    .rule = In this model, a task fails if its write is refused or gets no reply for { $timeout }. { $value ->
        [one] The first failure of a task aborts the job.
       *[other] The job is aborted once one task has failed { $value } times.
    }
why-spark-output-later = Executors cannot write to { $awaited }, but no running task needs it yet.
    .rule = Only the last stage writes to the output store. The earlier ones write to their hosts' disks.
why-spark-job-commit = All tasks have finished, and the driver waits for { $awaited } to confirm the job commit.
    .rule = The job commit publishes all files. In this model, the driver aborts the job if the store refuses it, or does not reply within { $value }.
why-spark-stalled-disk = Tasks on { $node } cannot finish, because their shuffle output does not reach the disk.
    .rule = { $speculation ->
        [on] In this model, a task waits for its disk sync, and no timeout applies. The driver copies a stuck task only once enough other tasks have finished.
       *[off] In this model, a task waits for its disk sync, and no timeout applies. Without speculation, the stage waits for as long as the disk does.
    }
why-spark-full-disk = Tasks on { $node } fail, because there is no disk space for their shuffle output.
    .rule = The driver retries a task on any free core, even on the same host. { $value ->
        [one] The first failure of a task aborts the job.
       *[other] The job is aborted once one task has failed { $value } times.
    }
why-spark-executors-lost = { $count ->
    [0] The driver has no executor, so no task can run.
   *[other] The driver goes on without { $awaited }, and gives all tasks to { $count } of its { $hosts } executors.
 }
    .rule = { $host ->
        [reachable] The job has fewer cores and must recompute any lost shuffle output. A new executor needs { $startup } to start.
       *[silent] The job has fewer cores and must recompute any lost shuffle output. A host gets no new tasks until it is back.
    }
why-spark-slow-host = Tasks run slowly on { $node }, and a stage ends only when its last task does.
    .rule = { $speculation ->
        [on] Speculation copies a task only once about { $percent }% of its stage has finished, and only if it is slow compared with the median.
       *[off] Tasks stay on a slow host. Even with speculation, a slow task is copied only once about { $percent }% of its stage has finished.
    }
why-spark-no-job = No job is running, so the fault holds up no task at the moment.
    .rule = The last job has published its result in the output store, and no longer needs the driver or the executors.
why-spark-unused-disk = No running task needs to write to disk on { $node }.
    .rule = Only the stages before a shuffle write to their hosts' disks. The last stage writes to the output store.
why-spark-driver-disk = { $node } keeps scheduling, although it cannot sync to disk.
    .rule = The driver's disk holds only the event log, and the driver never waits for it.
why-spark-no-work = Slowing down { $node } has no effect, because only tasks take CPU time in this model.
    .rule = The executors do all of a job's computation.

## Aborted jobs

why-spark-task-limit = The job was aborted, because task { $task } failed { $count ->
        [one] once,
       *[other] { $count } times, last
    } { $cause ->
        [disk] on { $host }, whose disk was full.
        [executor] on { $host }, whose executor was lost.
       *[error] on { $host }, with an I/O error.
    }
    .rule = The driver retries a task on any free core, even on the same host. { $value ->
        [one] The first failure of a task aborts the job.
       *[other] The job is aborted once one task has failed { $value } times.
    }
why-spark-stage-limit = The job was aborted, because the stage { $stage } { $count ->
        [one] could not fetch its input.
       *[other] could not fetch its input in { $count } attempts in a row.
    }
    .rule = After each failed attempt, the driver recomputes the missing input, until the stage has used up its attempts.
why-spark-commit-failed = The job was aborted, because the output store did not confirm the job commit.
    .rule = In this model, the driver does not retry a job commit that is refused, loses its connection, or gets no reply within { $value }.

## Decisions

why-spark-executor-timed-out =
    .rule = The driver cannot tell a dead executor from a silent one, so it gives up on any that has been silent for over { $value }.
why-spark-executor-disconnected =
    .rule = A closed connection needs no heartbeat timeout. The driver takes back the executor's tasks at once.
why-spark-executor-replaced =
    .rule = A host that loses power closes no connections, so the driver may learn of the loss only when a new executor registers.
why-spark-gives-up-fetch =
    .rule = A task gives up if the files are gone, if it has used up its retries, or if it cannot connect and the executor is known to be dead.
why-spark-fails-stage =
    .rule = A fetch failure blames the missing input instead of the task, so the driver reruns the tasks that produced it.
why-spark-forgets-output =
    .rule = Map output has no copy. If it can no longer be fetched, the driver recomputes it from its lineage.
why-spark-launches-again =
    .rule = Tasks are deterministic, so any executor can repeat one that has failed or whose output is lost.
why-spark-speculates =
    .rule = A task that runs over { $value } times as long as the median gets a copy on another host, and the first to finish counts.
why-spark-submits-stage =
    .rule = A new attempt of a stage runs only the tasks whose output is missing.
why-spark-ignores-late-result =
    .rule = The driver has already taken back the tasks of a lost executor, so it accepts no more results from it.
why-spark-executor-stopped =
    .rule = An executor that has been declared lost cannot rejoin, so its host starts a new one.
why-spark-executor-orphaned =
    .rule = An executor belongs to one driver process, so it exits with its tasks when that connection closes.
why-spark-executor-started =
    .rule = The cluster manager needs { $value } to replace an executor. The new one gets tasks once it has registered with the driver.
why-spark-forgot-job =
    .rule = The event log is only for people to read. The job has to be submitted again, and starts from the beginning.
why-spark-store-restarts =
    .rule = The store keeps only what is on its disk. The driver never checks the files again, so it would not notice a lost one.

tradeoff-spark-network-timeout =
    .lower = A shorter pause, such as a long garbage collection, is now enough to lose an executor and its work.
    .higher = The driver takes longer to notice a silent executor.
tradeoff-spark-fetch-retries =
    .lower = A shorter network outage is enough to have map output recomputed.
    .higher = Tasks wait longer for map output that is really gone.
tradeoff-spark-shuffle-service =
    .on = Each host runs one more process, and it helps only if the host itself stays reachable.
tradeoff-spark-speculation =
    .on = Copies use cores for work that is then thrown away.
    .off = A stage waits for its slowest task.
tradeoff-spark-speculation-quantile =
    .lower = More tasks are copied needlessly.
    .higher = A slow task is copied later.
tradeoff-spark-speculation-multiplier =
    .lower = More tasks are copied needlessly.
    .higher = A slow task is copied later.
tradeoff-spark-task-failures =
    .higher = A task that can never succeed wastes more attempts before the job is aborted.
tradeoff-spark-stage-attempts =
    .higher = A stage that can never succeed wastes more attempts before the job is aborted.
tradeoff-spark-executor-startup =
    .lower = The cluster needs spare capacity that is ready to start an executor.

why-spark-starting = The driver is starting
why-spark-running = Job { $job } is making progress
why-spark-impaired = A fault holds up part of the work
why-spark-stalled = No task is making progress
why-spark-finished = The last job succeeded
why-spark-aborted = Job { $job } was aborted
why-spark-driver-lost = The driver has crashed, and no job is running
