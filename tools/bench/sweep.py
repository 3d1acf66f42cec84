"""Times every request on a profile of a usual size, and on one of ten times that.

    cargo xtask bench sweep [--seed N] [--only PREFIX]

Needs root, for a network namespace with only a loopback. Each row of `sweep.txt` goes through the control socket, the
page's HTTP API and, without a running node, its command. The worst rows come first, and a missed aim ends with 1.
"""

import contextlib
import http.client
import itertools
import json
import os
import random
import re
import signal
import statistics
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from string import Template
from typing import Any, Callable
from urllib.parse import urlsplit

from nodes import QUIET, connect, make_env, make_parser, parse_in_namespace, read_memory_mb, reset_peak, start
from nodes import wait_for, write_secret

ROOT = Path(__file__).resolve().parents[2]
SCALES = (1, 10)
USUAL = {
    "topics": 20,
    "members": 10,
    "posts": 2_000,
    "values": 10_000,
    "reactions": 200,
    "timed messages": 1_000,
    "files": 100,
    "approvals": 200,
}
# The topic `small` has this much in both profiles.
SMALL = {"posts": 60, "values": 100, "reactions": 3, "files": 2}

# The aims. A request about `small` should not grow at all, and the rest of its factor is left to noise.
GROWTH_MAX = 12
SMALL_GROWTH_MAX = 1.5
SCREEN_MS_MAX = 100
MEMORY_MB_MAX = 150
# A difference below this is noise.
NOISE_MS = {"socket": 1, "page": 1, "command": 15}

TRIALS = 5
# No further trial begins after this time.
TRIALS_S_MAX = 1.5
WRITERS = 16
VALUES_PER_WRITE = 100
WORDS = ["lake", "dinner", "train", "garden", "school", "rain", "music", "bread", "川", "写真"]

Names = dict[str, str]
Call = Callable[..., Any]
# A method, its topic if the row takes both, and the interface.
Case = tuple[str, str, str]


@dataclass
class Row:
    method: str
    params: str
    command: str
    preparation: list[str]

    def list_topics(self) -> list[str]:
        is_about_one = "$topic" in " ".join([self.params, self.command, *self.preparation])
        return ["small", "large"] if is_about_one else [""]


def read_rows() -> list[Row]:
    rows = []
    for line in Path(__file__).with_suffix(".txt").read_text().splitlines():
        method, _, rest = line.partition(" ")
        if rest and method != "#" and not rest.startswith("exempt:"):
            params, command, preparation = [*map(str.strip, rest.split("|")), "", ""][:3]
            rows.append(Row(method, params, command, [it.strip() for it in preparation.split(";") if it]))
    return rows


def list_page_methods() -> set[str]:
    table = (ROOT / "crates/application/src/client/request.rs").read_text()
    return set(re.findall(r'"([a-z_.]+)" \[[^]]*Browser', table))


class Profile:
    """The measured profile, and what rows can name of it."""

    def __init__(self, stack: contextlib.ExitStack, program: str, seed: int) -> None:
        self.stack = stack
        self.program = program
        self.random = random.Random(seed)
        self.folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        self.home = self.folder / "owner"
        self.numbers = itertools.count()
        self.names: dict[str, Names] = {"": {"folder": str(self.folder)}}
        # A node serves browsers only if it has a page, and the program may be built without one.
        page = self.folder / "page"
        page.mkdir()
        (page / "index.html").touch()
        self.env = make_env(self.folder) | {"KUKURI_WEB__PAGE": str(page)}

    def start(self) -> None:
        command = [self.program, "--home", str(self.home), "up"]
        self.node = start(self.stack, command, env=self.env, **QUIET)
        self.call: Call = wait_for(lambda: connect(self.home))

    def stop(self) -> None:
        self.node.send_signal(signal.SIGINT)
        self.node.wait()

    def run(self, args: list[str], home: str = "owner") -> None:
        command = [self.program, "--home", str(self.folder / home), *args]
        ended = subprocess.run(command, env=self.env, stdin=subprocess.DEVNULL, capture_output=True)
        if ended.returncode != 0:
            sys.exit(f"{' '.join(args)[:80]}: {ended.stderr.decode()}")

    def draw_text(self) -> str:
        return " ".join(self.random.choices(WORDS, k=self.random.randint(3, 20)))

    def call_all(self, method: str, requests: list[dict[str, Any]]) -> None:
        """Several connections share the wait for the disk."""

        def call_some(first: int) -> None:
            call = connect(self.home)
            for params in requests[first::WRITERS]:
                call(method, **params)

        with ThreadPoolExecutor(WRITERS) as pool:
            list(pool.map(call_some, range(WRITERS)))

    def post_texts(self, topic: str, count: int) -> None:
        self.call_all("post", [{"topic": topic, "text": self.draw_text()} for _ in range(count)])

    def admit(self, topic: str, count: int) -> None:
        for number in range(count):
            invite = self.call("topic.invite", topic=topic, once=True)
            ticket = write_secret(self.folder / "invite", invite["ticket"])
            self.run(["topic", "accept", ticket, "--yes"], f"member-{number}")

    def fill_topic(self, topic: str, counts: dict[str, int]) -> None:
        self.post_texts(topic, counts["posts"])
        for first in range(0, counts["values"], VALUES_PER_WRITE):
            keys = [f"key/{first + it}" for it in range(VALUES_PER_WRITE)]
            self.call("kv.write", topic=topic, writes=[{"key": key, "value": self.draw_text()} for key in keys])
        for _ in range(counts["files"]):
            (self.folder / "file").write_bytes(b"\0" + self.random.randbytes(16_000))
            post = self.call("post", topic=topic, text="", files=[{"path": str(self.folder / "file")}])
        names = {"topic": topic, "post": post["event"]["id"], "file": post["files"][0]["id"]}
        self.names[topic] = names
        reactions = [{"topic": topic, "id": names["post"], "content": f"r{it}"} for it in range(counts["reactions"])]
        self.call_all("react", reactions)

    def fill(self, scale: int) -> None:
        counts = {name: count * scale for name, count in USUAL.items()}
        status = self.call("status")
        me = status["author"]["pubkey"]
        for topic in ["small", "large", "timed"]:
            self.call("topic.create", name=topic)
        self.admit("small", 1)
        self.admit("large", counts["members"] - 1)
        people = [it["author"]["pubkey"] for it in self.call("topic.members", topic="small")["members"]]
        for number in range(counts["topics"] - 4):
            self.call("topic.create", name=f"other-{number}")
            self.call("post", topic=f"other-{number}", text=self.draw_text())
        self.fill_topic("small", SMALL)
        self.fill_topic("large", counts)
        self.call("topic.set_timer", topic="timed", duration_ms=24 * 3_600_000)
        self.post_texts("timed", counts["timed messages"])
        club = self.call("topic.join", topic="club", public=True)
        self.names[""]["link"] = f"kukuri:topic/club/{club['id']}"
        approved = [self.random.randbytes(32).hex() for _ in range(counts["approvals"])]
        self.call("community.found", topic="club", people=approved)
        self.names[""] |= {"me": me, "peer": status["peer_id"], "ken": next(it for it in people if it != me)}

    def sign_in(self) -> Call:
        """Returns a function that calls methods as a browser does."""
        offer = self.call("web.add", reach="machine", asks=False)
        origin = urlsplit(offer["url"])
        connection = http.client.HTTPConnection(origin.netloc)
        headers = {"Content-Type": "application/json", "Origin": f"http://{origin.netloc}"}
        connection.request("POST", "/api/sign-in", json.dumps({"code": offer["code"]}), headers)
        answer = connection.getresponse()
        headers["Cookie"] = answer.headers["Set-Cookie"].split(";")[0]
        headers["Kukuri-Token"] = json.load(answer)["result"]["token"]

        def call(method: str, **params: Any) -> Any:
            request = {"method": method, "params": params, "id": f"{next(self.numbers):032x}"}
            connection.request("POST", "/api", json.dumps(request).encode(), headers)
            answer = json.load(connection.getresponse())
            return answer["result"] if "result" in answer else sys.exit(f"{method}: {answer}")

        return call

    def draw_names(self, topic: str) -> Names:
        fresh = {"n": str(next(self.numbers)), "key": self.random.randbytes(32).hex(), "text": self.draw_text()}
        return self.names[""] | self.names[topic] | fresh

    def time_request(self, call: Call, row: Row, topic: str) -> float:
        names = self.draw_names(topic)
        for step in row.preparation:
            method, _, params = step.partition(" ")
            result = self.call(method, **json.loads(Template(params).substitute(names)))
            if isinstance(result, dict):
                names["it"] = result.get("ticket") or result.get("event", result).get("id", names.get("it"))
            elif isinstance(result, str):
                names["it"] = result
        return time_of(call, row.method, **json.loads(Template(row.params).substitute(names)))

    def time_command(self, row: Row, topic: str) -> float:
        return time_of(self.run, Template(row.command).substitute(self.draw_names(topic)).split())


def time_of(act: Callable[..., Any], /, *args: Any, **params: Any) -> float:
    began = time.monotonic()
    act(*args, **params)
    return (time.monotonic() - began) * 1e3


def take_median(trial: Callable[..., float], *args: Any) -> float:
    end = time.monotonic() + TRIALS_S_MAX
    times = [trial(*args)]
    while len(times) < TRIALS and time.monotonic() < end:
        times.append(trial(*args))
    return statistics.median(times)


def measure(program: str, seed: int, scale: int, rows: list[Row]) -> tuple[dict[Case, float], float]:
    """Returns the milliseconds of each case, and the node's most memory in MB."""
    cases = [(row, topic) for row in rows for topic in row.list_topics()]
    page_methods = list_page_methods()
    times = {}
    with contextlib.ExitStack() as stack:
        profile = Profile(stack, program, seed)
        profile.start()
        profile.fill(scale)
        profile.stop()
        for row, topic in cases:
            if row.command:
                times[row.method, topic, "command"] = take_median(profile.time_command, row, topic)
        profile.start()
        profile.call("topic.list")
        reset_peak(profile.node.pid)
        page = profile.sign_in()
        for row, topic in cases:
            for interface, call in [("socket", profile.call), ("page", page)]:
                if row.params and (interface == "socket" or row.method in page_methods):
                    times[row.method, topic, interface] = take_median(profile.time_request, call, row, topic)
        return times, read_memory_mb(profile.node.pid, "VmHWM")


def rate(case: Case, usual: float, large: float) -> float:
    """How far a case is from its aims. Above 1, it misses one."""
    _, topic, interface = case
    growth_max = SMALL_GROWTH_MAX if topic == "small" else GROWTH_MAX
    wait = large / SCREEN_MS_MAX if interface == "page" else 0
    return max(wait, large / (usual * growth_max + NOISE_MS[interface]))


def main() -> None:
    parser = make_parser(__doc__)
    parser.add_argument("--seed", type=int, default=1)
    parser.add_argument("--only", default="", help="time only the methods that begin with this")
    args = parse_in_namespace(parser)
    sizes = ", ".join(f"{count} {name}" for name, count in USUAL.items())
    print(f"{sizes}, and ten times that; seed {args.seed}, at a load of {os.getloadavg()[0]:.1f}", flush=True)

    rows = [row for row in read_rows() if row.method.startswith(args.only)]
    (usual, usual_mb), (large, large_mb) = [measure(args.program, args.seed, scale, rows) for scale in SCALES]
    rates = {case: rate(case, usual[case], large[case]) for case in usual}
    print(f"{'request':28}{'topic':7}{'through':9}{'usual ms':>10}{'ten times':>11}{'growth':>8}")
    for case in sorted(rates, key=lambda it: -rates[it]):
        figures = f"{usual[case]:10.1f}{large[case]:11.1f}{large[case] / usual[case]:8.1f}"
        print(f"{case[0]:28}{case[1]:7}{case[2]:9}{figures}{'  missed' * (rates[case] > 1)}")
    missed = sum(it > 1 for it in rates.values())
    print(f"{missed} of {len(rates)} cases miss an aim")
    print(f"the node's most memory: {usual_mb:.0f} MB and {large_mb:.0f} MB (aim: at most {MEMORY_MB_MAX})")
    sys.exit(missed > 0 or large_mb > MEMORY_MB_MAX)


if __name__ == "__main__":
    main()
