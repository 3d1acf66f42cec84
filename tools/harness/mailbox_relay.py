"""A real Nostr relay for the tests of mailboxes.

    PYTHON tools/harness/mailbox_relay.py nostr-sdk|nostr-relay PORT FOLDER [OPTIONS]

PYTHON must have the packages of mailbox_relay.txt; `cargo xtask ci mailbox` puts them into target/relays.
`nostr-sdk` is that package's LocalRelay, which is written in Rust and stores in LMDB. `nostr-relay` is written
in Python and stores in SQLite. Both keep their events in FOLDER. PORT 0 takes a free one.

One line with the relay's URL says that it listens. Its log goes to standard error. With --until-eof, the script
answers each line of standard input with the parcels that the relay hands out, as a JSON list.
"""

import argparse
import asyncio
import json
import logging
import os
import signal
import socket
import sys
import threading
from pathlib import Path

PARCEL_KIND = 39_481

# Above the 50 kB of the largest parcel.
EVENT_CHARS_MAX = 65_536

# LocalRelay's limit of open requests on a connection, as it has it by default.
REQUESTS_MAX = 500


async def serve_nostr_sdk(options: argparse.Namespace) -> None:
    """Runs LocalRelay."""
    from nostr_sdk import LocalRelayBuilder, NostrLmdb, RateLimit, uniffi_set_event_loop

    # The relay calls its database from threads that have no loop of their own.
    uniffi_set_event_loop(asyncio.get_running_loop())
    database = await NostrLmdb.open(str(options.folder))
    builder = LocalRelayBuilder().addr(options.host).database(database)
    if options.port:
        builder = builder.port(options.port)
    if options.events_per_minute:
        limit = RateLimit(max_reqs=REQUESTS_MAX, notes_per_minute=options.events_per_minute)
        builder = builder.rate_limit(limit)
    relay = builder.build()
    await relay.run()
    announce(str(await relay.url()).rstrip("/"), options)
    await asyncio.Event().wait()


async def serve_nostr_relay(options: argparse.Namespace) -> None:
    """Runs nostr-relay with its packaged configuration."""
    import uvicorn
    from nostr_relay.config import Config

    Config.load()
    Config.logging = None
    Config.storage["sqlalchemy.url"] = f"sqlite+aiosqlite:///{options.folder / 'nostr.sqlite3'}"
    if not options.default_size:
        Config.max_event_size = EVENT_CHARS_MAX
    logging.basicConfig(level=logging.WARNING)

    # These read the configuration when they are imported.
    from nostr_relay.storage import get_metadata, get_storage
    from nostr_relay.web import create_app
    from sqlalchemy import create_engine

    get_metadata().create_all(create_engine(f"sqlite:///{options.folder / 'nostr.sqlite3'}"))
    listener = socket.create_server((options.host, options.port))
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    server = uvicorn.Server(uvicorn.Config(create_app(storage=get_storage()), log_level="warning"))
    announce(f"ws://{options.host}:{listener.getsockname()[1]}", options)
    await server.serve([listener])


def announce(url: str, options: argparse.Namespace) -> None:
    """Says that the relay listens."""
    print(url, flush=True)
    if options.until_eof:
        threading.Thread(target=answer_input, args=[url], daemon=True).start()


def answer_input(url: str) -> None:
    """Serves the test that started the process, and ends with it, even if that is killed."""
    for _line in sys.stdin:
        print(json.dumps(fetch_parcels(url)), flush=True)
    os._exit(0)


def fetch_parcels(url: str) -> list[object]:
    """Lists the parcels, as any visitor can."""
    from websockets.sync.client import connect

    parcels: list[object] = []
    with connect(url, proxy=None) as relay:
        relay.send(json.dumps(["REQ", "all", {"kinds": [PARCEL_KIND], "limit": 500}]))
        while (message := json.loads(relay.recv()))[0] == "EVENT":
            parcels.append(message[2])
    return parcels


def main() -> None:
    """Reads the arguments, and runs the relay."""
    programs = {"nostr-sdk": serve_nostr_sdk, "nostr-relay": serve_nostr_relay}
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawTextHelpFormatter)
    parser.add_argument("program", choices=programs)
    parser.add_argument("port", type=int)
    parser.add_argument("folder", type=Path)
    parser.add_argument("--host", default="127.0.0.1", help="the IPv4 address to listen on")
    parser.add_argument("--until-eof", action="store_true", help="end when standard input does")
    parser.add_argument("--events-per-minute", type=int, help="nostr-sdk: in place of its 60 for a connection")
    parser.add_argument("--default-size", action="store_true", help="nostr-relay: keep its 4,096 characters")
    options = parser.parse_args()
    options.folder.mkdir(parents=True, exist_ok=True)
    # Ctrl-C in the lab reaches the relays too, and needs no traceback.
    signal.signal(signal.SIGINT, signal.SIG_DFL)
    asyncio.run(programs[options.program](options))


if __name__ == "__main__":
    main()
