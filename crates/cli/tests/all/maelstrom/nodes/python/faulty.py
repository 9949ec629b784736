#!/usr/bin/env python3
"""An echo node that misbehaves in the way that its argument names."""

import json
import os
import signal
import subprocess
import sys
import time

mode = sys.argv[1]


def log(text):
    os.write(2, f"{text}\n".encode())


if mode in ("children", "daemon"):
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    child = subprocess.Popen(["sleep", "120"], start_new_session=mode == "daemon")
    log(f"pids {os.getpid()} {child.pid}")
elif mode == "lifecycle":
    signal.signal(signal.SIGCONT, lambda *_: log("continued"))
elif mode == "stderr-flood":
    for _ in range(70):
        sys.stderr.write("e" * 2**20)

for line in sys.stdin:
    message = json.loads(line)
    request = message["body"]
    body = {"type": request["type"] + "_ok", "in_reply_to": request["msg_id"]}
    if "echo" in request:
        body["echo"] = "wrong" if mode == "wrong" else request["echo"]
    reply = json.dumps({"src": message["dest"], "dest": message["src"], "body": body})
    if mode == "no-newline":
        print(reply, end="")
        continue
    if request["type"] == "echo":
        if mode == "text":
            print("\x1b[31mgot a request", flush=True)
        elif mode == "bytes":
            os.write(1, b"caf\xe9\n")
        elif mode == "exit":
            raise KeyError("oops")
        elif mode in ("deaf", "full-pipe"):
            if mode == "full-pipe":
                print(json.dumps({"src": "n0", "dest": "n0", "body": {"type": "big", "data": "x" * 2**21}}), flush=True)
            time.sleep(120)
        while mode == "flood":
            print("\n".join([reply] * 1000))
        while mode == "endless-line":
            sys.stdout.write("x" * 2**16)
    print(reply, flush=True)
