"""Writes among three kukuri nodes, beside three etcd members in the same run.

    python3 tools/bench/etcd.py --program target/release/kukuri

Needs root, for a network namespace with only a loopback, and Debian's etcd-server. One client writes to the
first member, in JSON: over the control socket, and to etcd's HTTP gateway. A watcher follows each of the other
two. The client puts single entries, and then a burst in batches. Each round has fresh members.

`--profile` also reports the share of signing and checking. It needs `perf`, and a program that was built with
CARGO_PROFILE_RELEASE_STRIP=false.
"""

import base64
import contextlib
import http.client
import itertools
import json
import os
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Callable, Iterator

from nodes import QUIET, connect, make_env, make_parser, parse_in_namespace, start, wait_for

BATCH = 100
VALUE_BYTES = 100
PUTS = 200
# Between two single puts. It keeps them below the rate at which kukuri takes them for a burst.
PUT_PAUSE_S = 0.025
# After a burst, until the members have confirmed it and have nothing left to do.
SETTLE_S = 1.0
LIMIT_S = 180

Batch = list[tuple[str, str]]


@dataclass
class Cluster:
    write: Callable[[Batch], None]
    # For each watcher, the number of entries in each of its reports.
    watchers: list[Iterator[int]]
    # The process of each member, the writer's first.
    pids: list[int]


@dataclass
class Round:
    """Times are in seconds. Costs are for one entry of the burst."""

    put: float
    written: float
    arrived: float
    writer_cpu: float
    member_cpu: float
    writer_bytes: float
    member_bytes: float


# For each field of a round: what it is, its unit, and the factor to that unit.
ROWS = {
    "put": ("one put, until a watcher has it", "ms", 1e3),
    "written": ("the burst, until it is written", "s", 1),
    "arrived": ("the burst, until both watchers have it", "s", 1),
    "writer_cpu": ("processor time for an entry, at the writer", "ms", 1e3),
    "member_cpu": ("processor time for an entry, at a member", "ms", 1e3),
    "writer_bytes": ("bytes written for an entry, by the writer", "kB", 1e-3),
    "member_bytes": ("bytes written for an entry, by a member", "kB", 1e-3),
}


def start_kukuri(stack: contextlib.ExitStack, folder: Path, program: str) -> Cluster:
    env = make_env(folder)
    homes = [folder / name for name in "abc"]
    pids = [start(stack, [program, "--home", str(home), "up"], env=env, **QUIET).pid for home in homes]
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

    return Cluster(write, watchers, pids)


def start_etcd(stack: contextlib.ExitStack, folder: Path) -> Cluster:
    ports = [2381, 2382, 2383]
    peers = {port: f"http://127.0.0.1:{port + 100}" for port in ports}
    pids = []
    for port, peer in peers.items():
        client = f"http://127.0.0.1:{port}"
        command = ["etcd", f"--name={port}", f"--data-dir={folder}/{port}"]
        command += [f"--listen-client-urls={client}", f"--advertise-client-urls={client}"]
        command += [f"--listen-peer-urls={peer}", f"--initial-advertise-peer-urls={peer}"]
        command += ["--initial-cluster=" + ",".join(f"{name}={url}" for name, url in peers.items())]
        pids.append(start(stack, command, env={"PATH": os.environ["PATH"]}, stderr=subprocess.DEVNULL).pid)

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

    return Cluster(write, watchers, pids)


def await_entries(watcher: Iterator[int], entries: int) -> float:
    """Returns the time at which a watcher has reported so many."""
    if not any(total >= entries for total in itertools.accumulate(watcher)):
        sys.exit("a watcher has ended")
    return time.monotonic()


def read_costs(pid: int) -> tuple[float, int]:
    """Returns the processor time of a process so far, and the bytes that it has passed to write calls."""
    user, system = Path(f"/proc/{pid}/stat").read_text().rpartition(") ")[2].split()[11:13]
    counters = dict(line.split(": ") for line in Path(f"/proc/{pid}/io").read_text().splitlines())
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK"), int(counters["wchar"])


def measure_puts(pool: ThreadPoolExecutor, cluster: Cluster) -> float:
    """Returns the median time from a put until a watcher reports it."""
    times = []
    for n in range(PUTS):
        arrivals = [pool.submit(await_entries, watcher, 1) for watcher in cluster.watchers]
        time.sleep(PUT_PAUSE_S)
        began = time.monotonic()
        cluster.write([(f"room/single/{n:06}", str(n).ljust(VALUE_BYTES))])
        times += [arrival.result(LIMIT_S) - began for arrival in arrivals]
    return statistics.median(times)


def run_burst(pool: ThreadPoolExecutor, cluster: Cluster, entries: int) -> tuple[float, float]:
    """Returns the seconds until all entries are written, and until both watchers have reported them."""
    pairs = [(f"room/{n % 1000:03}/sensor/{n:06}", str(n).ljust(VALUE_BYTES)) for n in range(entries)]
    arrivals = [pool.submit(await_entries, watcher, entries) for watcher in cluster.watchers]
    began = time.monotonic()
    for first in range(0, entries, BATCH):
        cluster.write(pairs[first : first + BATCH])
    written = time.monotonic()
    arrived = max(arrival.result(LIMIT_S) for arrival in arrivals)
    time.sleep(SETTLE_S)
    return written - began, arrived - began


@contextlib.contextmanager
def open_cluster(
    start_cluster: Callable[[contextlib.ExitStack, Path], Cluster],
) -> Iterator[tuple[ThreadPoolExecutor, Cluster]]:
    """Yields fresh members whose watchers are ready, and threads to read from those."""
    # The processes end first, which ends the threads that read from them.
    with ThreadPoolExecutor() as pool, tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as stack:
        cluster = start_cluster(stack, Path(folder))
        cluster.write([("room/ready", "yes")])
        for ready in [pool.submit(await_entries, watcher, 1) for watcher in cluster.watchers]:
            ready.result(LIMIT_S)
        yield pool, cluster


def measure(pool: ThreadPoolExecutor, cluster: Cluster, entries: int) -> Round:
    put = measure_puts(pool, cluster)
    before = [read_costs(pid) for pid in cluster.pids]
    written, arrived = run_burst(pool, cluster, entries)
    after = [read_costs(pid) for pid in cluster.pids]
    cpu = [(end[0] - begin[0]) / entries for begin, end in zip(before, after)]
    size = [(end[1] - begin[1]) / entries for begin, end in zip(before, after)]
    return Round(put, written, arrived, cpu[0], statistics.mean(cpu[1:]), size[0], statistics.mean(size[1:]))


def report_signatures(pool: ThreadPoolExecutor, cluster: Cluster, entries: int) -> None:
    """Prints how much of each node's processor time in a burst is spent in libsecp256k1."""
    with tempfile.NamedTemporaryFile() as data:
        record = ["perf", "record", "--quiet", f"--output={data.name}", "--pid=" + ",".join(map(str, cluster.pids))]
        with subprocess.Popen(record) as perf:
            wait_for(lambda: os.path.getsize(data.name))
            run_burst(pool, cluster, entries)
            perf.send_signal(signal.SIGINT)
        script = ["perf", "script", f"--input={data.name}", "--fields=pid,ip,sym"]
        samples = subprocess.run(script, check=True, capture_output=True, text=True).stdout.splitlines()
    for name, pids in [("the writer", cluster.pids[:1]), ("a member", cluster.pids[1:])]:
        is_signature = ["secp256k1" in sample for sample in samples if int(sample.split()[0]) in pids]
        if not any(is_signature):
            sys.exit("the program has no symbols: build it with CARGO_PROFILE_RELEASE_STRIP=false")
        print(f"signing and checking, at {name}: {statistics.mean(is_signature):.0%} of the processor time")


def main() -> None:
    parser = make_parser(__doc__)
    parser.add_argument("--entries", type=int, default=10_000)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--profile", action="store_true", help="add a burst under perf")
    args = parse_in_namespace(parser)

    def start_ours(stack: contextlib.ExitStack, folder: Path) -> Cluster:
        return start_kukuri(stack, folder, args.program)

    print(f"{args.entries} entries in batches of {BATCH}, at a load of {os.getloadavg()[0]:.1f}", flush=True)
    ours: list[Round] = []
    theirs: list[Round] = []
    for number in range(1, args.rounds + 1):
        for rounds, start_cluster in [(theirs, start_etcd), (ours, start_ours)]:
            with open_cluster(start_cluster) as (pool, cluster):
                rounds.append(measure(pool, cluster, args.entries))
        print(f"round {number}: kukuri {ours[-1].arrived:.2f} s, etcd {theirs[-1].arrived:.2f} s", flush=True)
    for field, (name, unit, factor) in ROWS.items():
        kukuri, etcd = [statistics.median(getattr(it, field) for it in rounds) * factor for rounds in (ours, theirs)]
        print(f"{name}: {kukuri:.3g} {unit}; etcd {etcd:.3g} {unit}; {kukuri / etcd:.2f} times as much")
    if args.profile:
        with open_cluster(start_ours) as (pool, cluster):
            report_signatures(pool, cluster, args.entries)


if __name__ == "__main__":
    main()
