"""A folder that five machines mirror: from the start of `kv put --dir` until each has begun its reload.

    python3 tools/bench/mirror.py --program target/release/kukuri

Needs root, for a network namespace with only a loopback. All nodes run, and share this machine's cores and disk.
"""

import contextlib
import os
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

from nodes import QUIET, connect, make_env, make_parser, parse_in_namespace, start, wait_for, write_secret

MACHINES = 5
# The number of files, the bytes of each, and the trials.
FOLDERS = [(15, 20_000, 9), (5_000, 20_000, 3)]


def main() -> None:
    program = parse_in_namespace(make_parser(__doc__)).program
    print(f"at a load of {os.getloadavg()[0]:.1f}", flush=True)
    with tempfile.TemporaryDirectory() as name, contextlib.ExitStack() as stack:
        folder = Path(name)
        env = make_env(folder)
        site = folder / "site"
        site.mkdir()
        kukuri = [program, "--home", folder / "laptop"]
        start(stack, [*kukuri, "up"], env=env, **QUIET)
        laptop = wait_for(lambda: connect(folder / "laptop"))
        laptop("topic.create", name="lab")
        reloads = [folder / f"reload-{number}" for number in range(MACHINES)]
        for number, reload in enumerate(reloads):
            machine = [program, "--home", folder / f"machine-{number}"]
            ticket = write_secret(folder / "invite", laptop("topic.invite", topic="lab", once=True)["ticket"])
            subprocess.run([*machine, "topic", "accept", ticket, "--yes"], env=env, check=True, **QUIET)
            mirror = ["kv", "mirror", "lab", "site", folder / f"live-{number}", "--trust", "admins"]
            start(stack, [*machine, *mirror, "--reload", f"date +%s.%N > {reload}"], env=env, **QUIET)

        def push(files: int, size: int) -> list[float]:
            for number in range(files):
                (site / f"file-{number}").write_bytes(os.urandom(size))
            began = time.time()
            for command in (["put", "lab", "site", "--dir", site], ["mirrors", "lab", "site", "--wait", "300"]):
                subprocess.run([*kukuri, "kv", *command], env=env, check=True, **QUIET)
            return [float(it.read_text()) - began for it in reloads]

        wait_for(lambda: laptop("topic.show", topic="lab")["complete_with"] == MACHINES)
        (site / "file-0").write_text("first")
        subprocess.run([*kukuri, "kv", "put", "lab", "site", "--dir", site], env=env, check=True, **QUIET)
        wait_for(lambda: len(laptop("kv.mirrors", topic="lab", key="site")["mirrors"]) == MACHINES)
        for files, size, trials in FOLDERS:
            pushes = [push(files, size) for _ in range(trials)]
            first, last = [statistics.median(map(pick, pushes)) for pick in (min, max)]
            print(f"{files} files, {files * size / 1e6:g} MB: the first after {first:.2f} s, the last after {last:.2f} s")


if __name__ == "__main__":
    main()
