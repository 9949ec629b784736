"""A netsplit node. It needs Python 3.9 or later. Your code goes at the end of this file.

Only one handler runs at a time, but other handlers can run during an `await`.
`print` writes to standard error, because standard output carries the messages.
"""

from __future__ import annotations

import asyncio
import itertools
import json
import os
import sys
import tempfile
import traceback
from collections.abc import Awaitable, Callable, Coroutine
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Body = dict[str, Any]

TIMEOUT = 0
NOT_SUPPORTED = 10
TEMPORARILY_UNAVAILABLE = 11
KEY_DOES_NOT_EXIST = 20
PRECONDITION_FAILED = 22
TRANSACTION_CONFLICT = 30


@dataclass
class Message:
    src: str
    dest: str
    body: Body


Handler = Callable[[Message], Awaitable[None]]
Action = Callable[[], Coroutine[Any, Any, None]]


class RpcError(Exception):
    """An error reply or a timeout. If a request's handler raises it, the sender gets it."""

    def __init__(self, code: int, text: str = "") -> None:
        super().__init__(f"error {code}: {text}")
        self.code = code
        self.text = text


class Disk:
    """JSON values that survive a restart. Each write adds a line to one file."""

    def __init__(self, folder: str) -> None:
        self._path = Path(folder, "disk.jsonl")
        # netsplit simulates a power failure by cutting the data to the length of this file.
        self._synced = Path(folder, "disk.jsonl.synced")
        self._synced.touch()
        self._path.touch()
        # A crash can leave the last line incomplete.
        lines = self._path.read_bytes().split(b"\n")[:-1]
        os.truncate(self._path, sum(len(line) + 1 for line in lines))
        self._lines = {json.loads(line)[0]: line for line in lines}

    def get(self, key: str, default: Any = None) -> Any:
        """Return a copy of the key's value, or `default` if it has none."""
        return json.loads(self._lines[key])[1] if key in self._lines else default

    def set(self, key: str, value: Any) -> None:
        """Store a value. Until the next sync, a power failure can erase it."""
        self._lines[key] = json.dumps([key, value]).encode()
        with self._path.open("ab") as file:
            file.write(self._lines[key] + b"\n")

    async def sync(self) -> None:
        """Make all earlier writes durable."""
        size = self._path.stat().st_size
        while os.path.exists(os.environ.get("NETSPLIT_STALL_FILE", "")):
            await asyncio.sleep(0.005)
        await asyncio.to_thread(self._fsync)
        os.truncate(self._synced, max(size, self._synced.stat().st_size))

    def _fsync(self) -> None:
        with self._path.open("ab") as file:
            os.fsync(file.fileno())


class Node:
    """Exchanges messages as lines of JSON on standard input and standard output."""

    def __init__(self) -> None:
        self._output, sys.stdout = sys.stdout, sys.stderr
        self._loop = asyncio.new_event_loop()
        asyncio.set_event_loop(self._loop)
        self._handlers: dict[str, Handler] = {}
        self._tasks: set[asyncio.Task[None]] = set()
        self._replies: dict[int, asyncio.Future[Body]] = {}
        # A late reply to a request from before a restart must not match a new request.
        self._msg_ids = itertools.count(int.from_bytes(os.urandom(6), "big"))

        self._init = self._parse(sys.stdin.buffer.readline())
        self.id: str = self._init.body["node_id"]
        self.ids: list[str] = self._init.body["node_ids"]
        self.peers = [name for name in self.ids if name != self.id]
        self.disk = Disk(os.environ.get("NETSPLIT_DATA_DIR") or tempfile.mkdtemp())

    def on(self, message_type: str) -> Callable[[Handler], Handler]:
        """Register the decorated function as the handler for one type of message."""

        def register(handler: Handler) -> Handler:
            self._handlers[message_type] = handler
            return handler

        return register

    def send(self, dest: str, body: Body) -> None:
        """Send a message, which the network may lose."""
        message = {"src": self.id, "dest": dest, "body": body}
        print(json.dumps(message), file=self._output, flush=True)

    def reply(self, request: Message, body: Body) -> None:
        """Answer a request. The type defaults to the request's type plus `_ok`."""
        body = {"type": request.body["type"] + "_ok", **body}
        if "msg_id" in request.body:
            body["in_reply_to"] = request.body["msg_id"]
        self.send(request.src, body)

    async def rpc(self, dest: str, body: Body, timeout: float = 1.0) -> Body:
        """Send a request once, and return the reply's body or raise an RpcError."""
        msg_id = next(self._msg_ids)
        future: asyncio.Future[Body] = self._loop.create_future()
        self._replies[msg_id] = future
        self.send(dest, {**body, "msg_id": msg_id})
        try:
            reply = await asyncio.wait_for(future, timeout)
        except asyncio.TimeoutError:
            raise RpcError(TIMEOUT, f"{dest} did not reply in {timeout} s") from None
        finally:
            del self._replies[msg_id]
        if reply["type"] == "error":
            raise RpcError(reply["code"], reply.get("text", ""))
        return reply

    def spawn(self, work: Coroutine[Any, Any, None]) -> asyncio.Task[None]:
        """Run a coroutine in the background. An uncaught exception crashes the node."""
        task = self._loop.create_task(work)
        # The event loop keeps only a weak reference to a task.
        self._tasks.add(task)
        task.add_done_callback(self._finish)
        return task

    def after(self, seconds: float, action: Action) -> asyncio.TimerHandle:
        """Call an async function once, unless you call `cancel()` on the result first."""
        return self._loop.call_later(seconds, lambda: self.spawn(action()))

    def every(self, seconds: float, action: Action) -> None:
        """Call an async function at regular intervals."""

        async def tick() -> None:
            self.after(seconds, tick)
            await action()

        self.after(seconds, tick)

    def run(self) -> None:
        """Answer `init`, and handle messages until standard input ends."""
        self.reply(self._init, {"type": "init_ok"})
        self._loop.run_until_complete(self._receive())

    def _finish(self, task: asyncio.Task[None]) -> None:
        self._tasks.remove(task)
        if not task.cancelled() and (error := task.exception()):
            traceback.print_exception(type(error), error, error.__traceback__)
            os._exit(1)

    async def _receive(self) -> None:
        while line := await asyncio.to_thread(sys.stdin.buffer.readline):
            self.spawn(self._handle(self._parse(line)))

    async def _handle(self, message: Message) -> None:
        body = message.body
        future = self._replies.get(body.get("in_reply_to", -1))
        if future and not future.done():
            future.set_result(body)
            return
        try:
            if body["type"] in self._handlers:
                await self._handlers[body["type"]](message)
            elif "msg_id" in body and "in_reply_to" not in body:
                raise RpcError(NOT_SUPPORTED, f"no handler for {body['type']}")
        except RpcError as error:
            if "msg_id" not in body:
                raise
            reply = {"type": "error", "code": error.code, "text": error.text}
            self.reply(message, reply)

    @staticmethod
    def _parse(line: bytes) -> Message:
        fields = json.loads(line)
        return Message(fields["src"], fields["dest"], fields["body"])


node = Node()

# Your code starts here. Every node runs its own copy, and runs it again after a restart.

# HANDLERS


node.run()
