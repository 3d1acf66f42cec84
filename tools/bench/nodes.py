"""What the scripts beside this one share: a network namespace, nodes in it, and their control sockets."""

import argparse
import contextlib
import json
import os
import socket
import subprocess
import sys
import time
from pathlib import Path
from typing import Any, Callable

LIMIT_S = 600
QUIET: dict[str, Any] = {"stdout": subprocess.DEVNULL, "stderr": subprocess.DEVNULL}


def make_parser(description: str | None) -> argparse.ArgumentParser:
    parser = argparse.ArgumentParser(description=description, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--program", required=True, type=os.path.abspath, help="an optimised kukuri")
    parser.add_argument("--inside", action="store_true", help=argparse.SUPPRESS)
    return parser


def parse_in_namespace(parser: argparse.ArgumentParser) -> argparse.Namespace:
    """Runs the script again in a network namespace with only a loopback, and returns its arguments there."""
    args = parser.parse_args()
    if not args.inside:
        os.execvp("unshare", ["unshare", "--net", sys.executable, *sys.argv, "--inside"])
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)
    return args


def write_secret(path: Path, text: str) -> str:
    """Writes a file that only its owner can read, and returns its path."""
    path.touch(0o600)
    path.write_text(text)
    return str(path)


def make_env(folder: Path) -> dict[str, str]:
    """Returns the environment of nodes that meet on the loopback. Their passphrase is in `folder`."""
    return {
        "HOME": str(folder),
        "PATH": os.defpath,
        "KUKURI_KEYRING__STORE": "file",
        "KUKURI_KEYRING__PASSPHRASE_FILE": write_secret(folder / "passphrase", "correct horse battery\n"),
        "KUKURI_NETWORK__MODE": "lan",
        "KUKURI_NETWORK__BIND": "127.0.0.1:0",
        "KUKURI_NETWORK__PORT_MAPPING": "false",
    }


def start(stack: contextlib.ExitStack, command: list[Any], **options: Any) -> subprocess.Popen[bytes]:
    process = stack.enter_context(subprocess.Popen(command, **options))
    stack.callback(process.kill)
    return process


def wait_for(attempt: Callable[[], Any], pause_s: float = 0.02) -> Any:
    """Repeats an attempt until it returns something."""
    end = time.monotonic() + LIMIT_S
    while time.monotonic() < end:
        with contextlib.suppress(OSError):
            if result := attempt():
                return result
        time.sleep(pause_s)
    sys.exit("a node is not ready in time")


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


def read_memory_mb(pid: int, field: str) -> float:
    """`VmRSS` is the memory that a process has now, and `VmHWM` its peak."""
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith(field)) * 1024 / 1e6


def reset_peak(pid: int) -> None:
    """Forgets the peak of memory, which opening the key file has set."""
    Path(f"/proc/{pid}/clear_refs").write_text("5")
