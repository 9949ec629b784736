# Opening a file from disk. web/openfile.js chooses some of the errors.

file-open = Open file
file-open-tooltip = Open a scenario, a lesson, a Kubernetes manifest or a Prometheus rule file (Ctrl+O). You can also drop the file on this page.
file-open-help = Open a file
file-open-keys = Ctrl+O
file-drop-hint = Drop a scenario, lesson, exercise, trace file, Kubernetes manifest, Prometheus rule file or JavaScript file to open it
file-error-title = Could not open { $name }
file-run-unchanged = Your current run has not changed.
file-invalid = The file has errors. Fix the following and open it again.
file-too-large = The file is too large. The limit is 8 MB.
file-empty = The file is empty.
file-archive = This is a compressed archive. Extract it, then open the JSON or YAML file inside.
file-workbook = This is a spreadsheet’s workbook. Save it as “CSV UTF-8”, then open that file.
file-bad-gzip = The gzip file is damaged or incomplete.
file-encoding = This file is not UTF-8 text. Save it as UTF-8, or a spreadsheet as “CSV UTF-8”, and try again.
file-unreadable = The browser could not read the file. Check that it is not a folder and that it has not been moved.
file-several = You can only open one file at a time.
file-no-scenario = The file contains a link, but the link has no scenario in it.
file-remote-link = The file contains a link to a scenario on another site. Paste that link into the address bar instead.

# Shown in a run that was saved as one HTML file.
file-system-not-saved = This saved page only includes the systems that its run uses. Open the netsplit website to use the others.

# Files of other kinds. crates/lab/src/catalog/import chooses among these.
file-unknown-kind = This is not a scenario, a trace file, a Kubernetes manifest or a Prometheus rule file. netsplit reads traces as JSON, and the others as JSON or YAML.
file-several-documents = A scenario must be the only document in its file. Remove the others, which follow or precede a line with ---.
file-repeated-key = The key “{ $name }” appears twice. Remove one, or merge their values.
file-key-without-value = YAML reads “{ $name }” as a key without a value. Put a colon and a space between the key and its value.
file-rule-duration = Prometheus does not accept “{ $value }” as a duration. Write whole numbers with units and no spaces, such as 90s, 5m or 1h30m.
file-is-compose = This is a Docker Compose file, which netsplit cannot run. Convert it to a Kubernetes manifest with “kompose convert --stdout”, and open that.
file-is-helm = This file is part of a Helm chart. Render the chart with “helm template”, and open the output.
file-is-kustomization = This is a Kustomize file. Render it with “kubectl kustomize”, and open the output.
file-is-prometheus-config = This is the configuration of a Prometheus server. Open one of the rule files that it lists under rule_files instead.
file-is-rule-test = This is a promtool unit test. Open one of the rule files that it lists under rule_files instead.
file-is-bare-rules = These are Prometheus rules without the rest of a rule file. A rule file starts with “groups:”, and each group has a name and a list of rules.
file-has-nested-rules = This file has Prometheus rules inside other settings, as the values of a Helm chart do. Copy the rule groups into a file that starts with “groups:”, and open that.
file-is-alertmanager-config = This is an Alertmanager configuration, which netsplit cannot run. Open a Prometheus rule file instead.
file-is-grafana = This is a Grafana dashboard, which netsplit cannot open. To try one of its queries, paste it into the dashboard of a monitored run.
file-is-grafana-alerting = This is a provisioning file for Grafana Alerting, which netsplit cannot open. To try an alert’s PromQL query, put it in a Prometheus rule file.
file-is-loki-rules = This file has rules for Loki: the expression of “{ $name }” is LogQL. netsplit simulates no logs, and evaluates only Prometheus rules.
file-is-history = This is a history of client operations. Check it with “netsplit check-history”.
file-is-sweep-part = This is a part file of a sweep. Read it with “netsplit merge”.
file-is-search-part = This is the result of a search, or of one part of a search. Read it with “netsplit merge”.
file-is-report = This is the report of a run. Open the scenario that it came from instead.
file-is-program = This is source code. To test a node that you wrote, use “netsplit maelstrom test”, or drop a .js file on the page.
file-is-dockerfile = This is a Dockerfile. netsplit does not build images, but it can run a Kubernetes manifest that uses the image.
file-is-terraform = This is a Terraform configuration, which netsplit cannot run.
file-is-proxy-config = This is the configuration of a proxy such as NGINX or HAProxy. netsplit cannot read it, but its load balancers have many of the same settings.
file-is-openapi = This is an OpenAPI description, which netsplit cannot run.
file-is-pipeline = This is a CI pipeline, which netsplit cannot run.
file-is-package = This is a package description, which netsplit cannot run.
file-is-markup = This is an HTML or XML file. If it is a run that was saved as a page, open it directly in a browser.

# Recordings of real processes.
file-recording-invalid = The file is not a valid recording.
file-recording-too-large = This recording is larger than 256 MB. Record a shorter run, or check this one with netsplit maelstrom replay.
file-recording-fixed = This is a recording of real processes, so it can only be replayed. To try other faults, settings or seeds, run netsplit maelstrom test again.
file-recording-no-link = A recording does not fit in a link or a saved page. Share its recording.jsonl file instead.
file-recording-reopen = Open the recording again
file-recording-reopen-why = This run is a recording, which neither a link nor a reload can restore. Drop its recording.jsonl file on this page.
share-local-lead = This link works only on this computer. To share the run, send the HTML file.
share-local-address = Only this computer can reach { $site }, so this will not work for anyone else. Open netsplit at a public address, and share from there.

## The description of an exported diagram

svg-space-time = Space-time diagram from { $from } to { $to }, with { $nodes ->
    [one] { $nodes } node
   *[other] { $nodes } nodes
 }, { $events ->
    [one] { $events } event
   *[other] { $events } events
 } and { $messages ->
    [one] { $messages } message
   *[other] { $messages } messages
 } ({ $lost } lost). Time runs from left to right. Each node is a line, each message is an arrow, and a cross marks a lost message.
