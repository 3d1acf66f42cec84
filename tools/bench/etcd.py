"""A burst of entries among three kukuri nodes, beside three etcd members in the same run.

    python3 tools/bench/etcd.py --program target/release/kukuri

Needs root, for a network namespace with only a loopback, and Debian's etcd-server. One client writes batch
after batch to the first member, in JSON: over the control socket, and to etcd's HTTP gateway. A watcher
follows each of the other two. Each round has fresh members. The exit code is 1 if a ratio is above its target.
"""

import argparse
import base64
import contextlib
import http.client
import itertools
import json
import os
import socket
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path
from typing import Any, Callable, Iterable

BATCH = 100
VALUE_BYTES = 100
RATIO_MAX = 2.0
LIMIT_S = 180

Batch = list[tuple[str, str]]
# A function that writes a batch, and for each watcher the numbers of entries that it reports.
Cluster = tuple[Callable[[Batch], None], list[Iterable[int]]]


def start(stack: contextlib.ExitStack, command: list[str], **options: Any) -> subprocess.Popen:
    process = stack.enter_context(subprocess.Popen(command, **options))
    stack.callback(process.kill)
    return process


def wait_for(attempt: Callable[[], Any]) -> Any:
    """Repeats an attempt until it returns something."""
    end = time.monotonic() + LIMIT_S
    while time.monotonic() < end:
        with contextlib.suppress(OSError):
            if result := attempt():
                return result
        time.sleep(0.05)
    sys.exit("a member is not ready in time")


def connect(home: Path) -> Callable[..., Any]:
    """Returns a function that calls methods of a node."""
    with socket.socket(socket.AF_UNIX) as connection:
        connection.connect(str(home / "control.sock"))
        stream = connection.makefile("rwb")

    def call(method: str, **params: Any) -> Any:
        stream.write(json.dumps({"jsonrpc": "2.0", "id": 1, "method": method, "params": params}).encode() + b"\n")
        stream.flush()
        answer = json.loads(stream.readline())
        return answer["result"] if "result" in answer else sys.exit(f"{method}: {answer}")

    call("hello", protocol=1, program="bench")
    return call


def start_kukuri(stack: contextlib.ExitStack, folder: Path, program: str) -> Cluster:
    passphrase = folder / "passphrase"
    passphrase.write_text("correct horse\n")
    passphrase.chmod(0o600)
    env = {
        "HOME": str(folder),
        "KUKURI_KEYRING__STORE": "file",
        "KUKURI_KEYRING__PASSPHRASE_FILE": str(passphrase),
        "KUKURI_NETWORK__MODE": "lan",
        "KUKURI_NETWORK__BIND": "127.0.0.1:0",
        "KUKURI_NETWORK__PORT_MAPPING": "false",
    }
    homes = [folder / name for name in "abc"]
    for home in homes:
        start(stack, [program, "--home", str(home), "up"], env=env, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
    writer, *others = [wait_for(lambda: connect(home)) for home in homes]
    writer("topic.create", name="lab")
    watchers = []
    for home, node in zip(homes[1:], others):
        node("topic.accept", ticket=writer("topic.invite", topic="lab", once=True)["ticket"])
        wait_for(lambda: node("topic.show", topic="lab")["complete_with"])
        watch = [program, "--home", str(home), "--json", "kv", "watch", "lab", "room/", "--current"]
        lines = start(stack, watch, env=env, stdout=subprocess.PIPE).stdout
        watchers.append(line.count(b'"revision"') for line in lines)

    def write(batch: Batch) -> None:
        writer("kv.write", topic="lab", writes=[{"key": key, "value": value} for key, value in batch])

    return write, watchers


def start_etcd(stack: contextlib.ExitStack, folder: Path) -> Cluster:
    ports = [2381, 2382, 2383]
    peers = {port: f"http://127.0.0.1:{port + 100}" for port in ports}
    for port, peer in peers.items():
        client = f"http://127.0.0.1:{port}"
        command = ["etcd", f"--name={port}", f"--data-dir={folder}/{port}"]
        command += [f"--listen-client-urls={client}", f"--advertise-client-urls={client}"]
        command += [f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}"]
        command += ["--initial-cluster=" + ",".join(f"{name}={url}" for name, url in peers.items())]
        start(stack, command, env={"PATH": os.environ["PATH"]}, stderr=subprocess.DEVNULL)

    def post(connection: http.client.HTTPConnection, path: str, body: Any) -> http.client.HTTPResponse:
        connection.request("POST", f"/v3/{path}", json.dumps(body))
        response = connection.getresponse()
        if response.status != 200:
            raise OSError(response.read())
        return response

    def encoded(text: str) -> str:
        return base64.b64encode(text.encode()).decode()

    def to(port: int) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", port, timeout=LIMIT_S)

    for port in ports:
        wait_for(lambda: post(to(port), "kv/range", {"key": encoded("none")}).read())
    watch = {"create_request": {"key": encoded("room/"), "range_end": encoded("room0"), "start_revision": 1}}
    watchers = [(line.count(b'"mod_revision"') for line in post(to(port), "watch", watch)) for port in ports[1:]]
    writer = to(ports[0])

    def write(batch: Batch) -> None:
        puts = [{"request_put": {"key": encoded(key), "value": encoded(value)}} for key, value in batch]
        post(writer, "kv/txn", {"success": puts}).read()

    return write, watchers


def await_entries(watcher: Iterable[int], entries: int) -> float:
    """Returns the time at which a watcher has reported so many."""
    if not any(total >= entries for total in itertools.accumulate(watcher)):
        sys.exit("a watcher has ended")
    return time.monotonic()


def measure(start_cluster: Callable[[contextlib.ExitStack, Path], Cluster], entries: int) -> tuple[float, float]:
    """Returns the seconds until all entries are written, and until both watchers have reported them."""
    pairs = [(f"room/{n % 1000:03}/sensor/{n:06}", str(n).ljust(VALUE_BYTES)) for n in range(entries)]
    # The processes end first, which ends the threads that read from them.
    with ThreadPoolExecutor() as pool, tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        write, watchers = start_cluster(stack, Path(folder))
        write([("room/ready", "yes")])
        for ready in [pool.submit(await_entries, watcher, 1) for watcher in watchers]:
            ready.result(LIMIT_S)
        arrivals = [pool.submit(await_entries, watcher, entries) for watcher in watchers]
        began = time.monotonic()
        for first in range(0, entries, BATCH):
            write(pairs[first : first + BATCH])
        written = time.monotonic()
        return written - began, max(arrival.result(LIMIT_S) for arrival in arrivals) - began


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--program", required=True, type=os.path.abspath, help="an optimised kukuri")
    parser.add_argument("--entries", type=int, default=10_000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    args = parser.parse_args()
    if not args.inside:
        os.execvp("unshare", ["unshare", "--net", sys.executable, *sys.argv, "--inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    print(f"{args.entries} entries in batches of {BATCH}, at a load of {os.getloadavg()[0]:.1f}", flush=True)
    ours = []
    theirs = []
    for _ in range(args.rounds):
        theirs.append(measure(start_etcd, args.entries))
        ours.append(measure(lambda stack, folder: start_kukuri(stack, folder, args.program), args.entries))
        print("written, arrived: kukuri {:.2f} s, {:.2f} s; etcd {:.2f} s, {:.2f} s".format(*ours[-1], *theirs[-1]), flush=True)
    ratios = []
    for name, kukuri, etcd in zip(["written", "arrived"], zip(*ours), zip(*theirs)):
        ratios.append(statistics.median(kukuri) / statistics.median(etcd))
        print(f"{name}: median {statistics.median(kukuri):.2f} s, {ratios[-1]:.2f} times etcd (target: at most {RATIO_MAX})")
    return int(max(ratios) > RATIO_MAX)


if __name__ == "__main__":
    sys.exit(main())
