"""Files through a mailbox, between two kukuri nodes that never run together.

    python3 tools/bench/file_servers.py --program target/release/kukuri

Needs root, for a network namespace with only a loopback, curl, and the relays' Python, which `cargo xtask ci mailbox`
installs. It takes about five minutes. A real Nostr relay and a Blossom server in memory lie behind one line, which
this script delays and paces. The line has no TLS, so it holds each new connection back for two round trips instead.
"""

import asyncio
import contextlib
import hashlib
import os
import signal
import statistics
import subprocess
import tempfile
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any, Callable

from nodes import QUIET, connect, make_env, make_parser, parse_in_namespace, read_memory_mb, reset_peak, start, wait_for

ROOT = Path(__file__).resolve().parents[2]
TOPIC = "family"
RELAY_PORT, FILES_PORT = 7001, 7002
# The line leads from each port to this one.
INNER = {RELAY_PORT: 7101, FILES_PORT: 7102}
RELAY = f"ws://127.0.0.1:{RELAY_PORT}"
FILES = f"http://127.0.0.1:{FILES_PORT}"
SLICE_BYTES = 16 << 10
# What the line takes before it has sent it, like a router's buffer.
BUFFER_S = 0.05
# A relay takes one parcel in this time once the first five are spent.
PARCEL_PAUSE_S = 12.5


class Line:
    """Both directions have the same delay and rate, which all connections share."""

    def __init__(self) -> None:
        self.delay_s = 0.0
        self.bytes_per_s = float("inf")
        self.free_at = {"up": 0.0, "down": 0.0}

    async def carry(self, direction: str, source: asyncio.StreamReader, sink: asyncio.StreamWriter) -> None:
        loop = asyncio.get_running_loop()
        with contextlib.suppress(OSError):
            while data := await source.read(SLICE_BYTES):
                sent_at = max(loop.time(), self.free_at[direction]) + len(data) / self.bytes_per_s
                self.free_at[direction] = sent_at
                loop.call_at(sent_at + self.delay_s, lambda data=data: sink.is_closing() or sink.write(data))
                await asyncio.sleep(sent_at - loop.time() - BUFFER_S)
        await asyncio.sleep(BUFFER_S + 2 * self.delay_s)
        sink.close()

    async def serve(self, port: int) -> None:
        async def join(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
            await asyncio.sleep(4 * self.delay_s)
            inner_reader, inner_writer = await asyncio.open_connection("127.0.0.1", INNER[port])
            await asyncio.gather(self.carry("up", reader, inner_writer), self.carry("down", inner_reader, writer))

        await (await asyncio.start_server(join, "127.0.0.1", port)).serve_forever()

    async def run(self) -> None:
        await asyncio.gather(*map(self.serve, INNER))


class FileServer(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    parts: dict[str, bytes] = {}

    def answer(self, body: bytes | None) -> None:
        self.send_response(404 if body is None else 200)
        self.send_header("Content-Length", str(len(body or b"")))
        self.end_headers()
        with contextlib.suppress(OSError):
            self.wfile.write(body or b"")

    def do_PUT(self) -> None:
        part = self.rfile.read(int(self.headers["Content-Length"]))
        self.parts[hashlib.sha256(part).hexdigest()] = part
        self.answer(b"")

    def do_GET(self) -> None:
        self.answer(self.parts.get(self.path[1:]))

    def do_DELETE(self) -> None:
        self.answer(self.parts.pop(self.path[1:], None) and b"")

    def log_message(self, *_: Any) -> None:
        pass


class Node:
    def __init__(self, stack: contextlib.ExitStack, program: str, folder: Path, name: str) -> None:
        self.stack = stack
        self.folder = folder
        self.home = folder / name
        self.command = [program, "--home", str(self.home), "up"]
        self.env = make_env(folder) | {
            "KUKURI_NETWORK__MODE": "serverless",
            "KUKURI_DISCOVERY__DHT__ENABLED": "false",
            "KUKURI_MAILBOX__SUGGESTED": RELAY,
            "KUKURI_MAILBOX__FILE_SERVERS": FILES,
            "KUKURI_MAILBOX__ALLOW": f"{RELAY},{FILES}",
        }

    def start(self) -> None:
        self.process = start(self.stack, self.command, env=self.env, **QUIET)
        self.call = wait_for(lambda: connect(self.home))

    def start_and_settle(self) -> None:
        self.start()
        wait_for(lambda: self.call("mailbox.show", topic=TOPIC)["missing"] == [])
        self.call("mailbox.flush_files", topic=TOPIC, timeout_ms=20_000)

    def stop(self) -> None:
        self.process.send_signal(signal.SIGINT)
        self.process.wait()

    def write_file(self, size: int) -> dict[str, str]:
        path = self.folder / f"file-{time.monotonic_ns()}.bin"
        path.write_bytes(b"\0" + os.urandom(size - 1))
        return {"path": str(path)}

    def post(self, text: str = "", files: tuple[dict[str, str], ...] = ()) -> dict[str, Any]:
        return self.call("post", topic=TOPIC, text=text, files=files)

    def read_delivery(self, post: dict[str, Any]) -> dict[str, Any]:
        return self.call("receipts", topic=TOPIC, id=post["event"]["id"])["delivery"]

    def has_uploaded(self, post: dict[str, Any]) -> bool:
        return self.read_delivery(post).get("files") == "in_mailbox"

    def has_file(self, post: dict[str, Any]) -> bool:
        newest = self.call("file.list", topic=TOPIC, limit=1, before=None)
        return any(it["event"]["id"] == post["event"]["id"] and it["files"][0]["state"] == "here" for it in newest)

    def read_memory_mb(self, field: str) -> float:
        return read_memory_mb(self.process.pid, field)

    def reset_peak_mb(self) -> float:
        """Forgets the peak of memory, and returns the present use."""
        reset_peak(self.process.pid)
        return self.read_memory_mb("VmRSS")


def time_of(act: Callable[[], Any]) -> float:
    began = time.monotonic()
    act()
    return time.monotonic() - began


def time_fetch(reader: Node, post: dict[str, Any]) -> tuple[float, float]:
    """Returns the times from the reader's start until it answers, and until it has the post's file."""
    started = time_of(reader.start)
    fetched = time_of(lambda: wait_for(lambda: reader.has_file(post)))
    reader.stop()
    return started, started + fetched


def time_texts(writer: Node) -> str:
    """Posts three texts, and gives the median times until they are stored, and in the mailbox."""
    stored, deposited = [], []
    for _ in range(3):
        time.sleep(PARCEL_PAUSE_S)
        began = time.monotonic()
        post = writer.post("meanwhile")
        stored.append(time.monotonic() - began)
        wait_for(lambda: writer.read_delivery(post).get("is_in_mailbox"), 0.005)
        deposited.append(time.monotonic() - began)
    return f"stored in {statistics.median(stored) * 1e3:.1f} ms, in the mailbox in {statistics.median(deposited):.2f} s"


def measure_voice(line: Line, writer: Node, reader: Node) -> None:
    line.delay_s = 0.05
    sent, started, heard = [], [], []
    for _ in range(3):
        writer.start_and_settle()
        voice = writer.write_file(24_000)
        began = time.monotonic()
        post = writer.post(files=(voice,))
        wait_for(lambda: writer.has_uploaded(post))
        sent.append(time.monotonic() - began)
        writer.stop()
        for times, seconds in zip((started, heard), time_fetch(reader, post)):
            times.append(seconds)
    print(f"a voice message, until it is in the mailbox, with a round trip of 100 ms: {statistics.median(sent):.2f} s")
    print(f"from the reader's start until it has that file: {statistics.median(heard):.2f} s,", end=" ")
    print(f"of which the start takes {statistics.median(started):.2f} s", flush=True)


def measure_video(line: Line, writer: Node, reader: Node, size: int) -> None:
    line.delay_s = 0.025
    line.bytes_per_s = 20e6 / 8
    writer.start_and_settle()
    post = writer.post(files=(writer.write_file(size),))
    wait_for(lambda: writer.has_uploaded(post))
    writer.stop()
    started, ours = time_fetch(reader, post)
    FileServer.parts["plain"] = os.urandom(size)
    curl = time_of(lambda: subprocess.run(["curl", "-sf", "-o", os.devnull, f"{FILES}/plain"], check=True, env={}))
    print(f"a video of {size / 1e6:.0f} MB at 20 Mbit/s, from the reader's start: {ours:.2f} s; curl {curl:.2f} s;", end=" ")
    print(f"{curl / ours:.2f} of its speed, and {curl / (ours - started):.2f} without the start", flush=True)


def measure_load(writer: Node, reader: Node, size: int) -> None:
    """Keeps the line of `measure_video`."""
    reader.start_and_settle()
    reader_idle = reader.read_memory_mb("VmRSS")
    reader.stop()
    writer.start_and_settle()
    print(f"a text without a file: {time_texts(writer)}", flush=True)
    large = writer.write_file(size)
    idle = writer.reset_peak_mb()
    post = writer.post(files=(large,))
    texts = time_texts(writer)
    remark = " (the upload ended too early for this figure)" if writer.has_uploaded(post) else ""
    print(f"a text while a file goes up: {texts}{remark}")
    wait_for(lambda: writer.has_uploaded(post), 0.5)
    print(f"memory while {size >> 20} MiB go up: {writer.read_memory_mb('VmHWM') - idle:.0f} MB more than {idle:.0f} MB")
    writer.stop()
    reader.start()
    reader.reset_peak_mb()
    wait_for(lambda: reader.has_file(post), 0.5)
    print(f"and while they come down: {reader.read_memory_mb('VmHWM') - reader_idle:.0f} MB more than {reader_idle:.0f} MB")


def main() -> None:
    parser = make_parser(__doc__)
    usual = os.environ.get("NOSTR_RELAY_PYTHON", ROOT / "target/relays/bin/python")
    parser.add_argument("--relay-python", default=usual, help="a Python that runs mailbox_relay.py")
    parser.add_argument("--video-bytes", type=int, default=20_000_000)
    parser.add_argument("--large-bytes", type=int, default=100 << 20)
    args = parse_in_namespace(parser)
    print(f"at a load of {os.getloadavg()[0]:.1f}", flush=True)

    line = Line()
    files = ThreadingHTTPServer(("127.0.0.1", INNER[FILES_PORT]), FileServer)
    threading.Thread(target=files.serve_forever, daemon=True).start()
    threading.Thread(target=asyncio.run, args=[line.run()], daemon=True).start()
    with tempfile.TemporaryDirectory() as name, contextlib.ExitStack() as stack:
        folder = Path(name)
        (folder / "relay").mkdir()
        script = ROOT / "tools/harness/mailbox_relay.py"
        relay = [args.relay_python, script, "nostr-sdk", str(INNER[RELAY_PORT]), folder / "relay"]
        start(stack, relay, stdout=subprocess.PIPE, stderr=subprocess.DEVNULL).stdout.readline()

        writer, reader = [Node(stack, args.program, folder, name) for name in ("writer", "reader")]
        writer.start()
        reader.start()
        writer.call("topic.create", name=TOPIC)
        reader.call("topic.accept", ticket=writer.call("topic.invite", topic=TOPIC, once=True)["ticket"])
        wait_for(lambda: reader.call("topic.show", topic=TOPIC)["complete_with"])
        for node in (writer, reader):
            node.call("mailbox.add", topic=TOPIC)
        for node in (writer, reader):
            wait_for(lambda: node.call("mailbox.show", topic=TOPIC)["missing"] == [])
        writer.stop()
        reader.stop()

        measure_voice(line, writer, reader)
        measure_video(line, writer, reader, args.video_bytes)
        measure_load(writer, reader, args.large_bytes)


if __name__ == "__main__":
    main()
