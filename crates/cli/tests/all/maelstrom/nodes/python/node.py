#!/usr/bin/env python3
"""A node for every workload, which keeps its state in the lin-kv service. Its argument is the workload's name."""

import itertools
import json
import queue
import sys
import threading

workload = sys.argv[1]
node_id = None
counter = itertools.count(1)
pending_calls = {}
stdout_lock = threading.Lock()


def send(dest, body):
    with stdout_lock:
        print(json.dumps({"src": node_id, "dest": dest, "body": body}), flush=True)


def call_store(body):
    msg_id = next(counter)
    replies = pending_calls[msg_id] = queue.Queue()
    send("lin-kv", {**body, "msg_id": msg_id})
    return replies.get()


def run_step(state, action, key, value):
    if action == "r":
        return [action, key, state.get(str(key))]
    state[str(key)] = value if action == "w" else state.get(str(key), []) + [value]
    return [action, key, value]


def apply(state, body):
    """Applies a request to the state, and returns the reply's fields."""
    kind = body["type"]
    values, commits = state.setdefault("values", []), state.setdefault("commits", {})
    if kind in ("add", "broadcast"):
        values.extend(body[field] for field in ("message", "element", "delta") if field in body)
    elif kind == "read":
        field = "messages" if workload == "broadcast" else "value"
        return {field: sum(values) if workload.endswith("counter") else values}
    elif kind == "txn":
        return {"txn": [run_step(state, *step) for step in body["txn"]]}
    elif kind == "send":
        log = state.setdefault(body["key"], [])
        log.append([len(log), body["msg"]])
        return {"offset": len(log) - 1}
    elif kind == "poll":
        return {"msgs": {key: state.get(key, [])[offset:] for key, offset in body["offsets"].items()}}
    elif kind == "commit_offsets":
        commits.update({key: max(offset, commits.get(key, 0)) for key, offset in body["offsets"].items()})
    elif kind == "list_committed_offsets":
        return {"offsets": {key: commits[key] for key in body["keys"] if key in commits}}
    return {}


def answer(body):
    if body["type"] in ("init", "topology"):
        return {}
    if workload == "echo":
        return {"echo": body["echo"]}
    if workload == "unique-ids":
        # A restart resets the counter, so this fails under the crash nemesis.
        return {"id": f"{node_id}-{next(counter)}"}
    if workload == "lin-kv":
        return call_store(body)
    while True:
        before = call_store({"type": "read", "key": "state"}).get("value", "{}")
        state = json.loads(before)
        fields = apply(state, body)
        swap = {"type": "cas", "key": "state", "from": before, "to": json.dumps(state), "create_if_not_exists": True}
        if call_store(swap)["type"] == "cas_ok":
            return fields


def serve(src, body):
    send(src, {"type": body["type"] + "_ok", **answer(body), "in_reply_to": body["msg_id"]})


for line in sys.stdin:
    if "--trace" in sys.argv:
        print("read", line.strip(), file=sys.stderr, flush=True)
    message = json.loads(line)
    request = message["body"]
    if request["type"] == "init":
        node_id = request["node_id"]
        print(node_id, "is ready", file=sys.stderr, flush=True)
    if "in_reply_to" in request:
        pending_calls.pop(request["in_reply_to"], queue.Queue()).put(request)
    else:
        threading.Thread(target=serve, args=(message["src"], request)).start()
