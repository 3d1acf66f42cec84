"""Real DHT nodes for tests: libtorrent's, which most of the public DHT consists of.

They differ from the nodes of `cargo xtask dht` where it matters: of two items with the same
sequence number they keep the first, and answer both puts alike (BEP 44).

    python3 tools/harness/libtorrent_dht.py NODES PORT [--host ADDRESS] [--dead NODES] [--default-limits]

The nodes listen on PORT, on consecutive addresses from ADDRESS (127.0.0.1) on. This machine must have
these addresses. The first node is the bootstrap node of the others. One line of JSON says when they
know each other. Then the dead ones, the last of them, end without a word. The others run until
standard input ends.

With --default-limits the nodes keep libtorrent's ban and upload limit. The script then answers each
line of standard input with the addresses that were banned since the last one, once for each ban.

Each node needs its own address. A client uses at most eight nodes of one public address (BEP 42), so
two clients may use different nodes and never see each other's records.
"""

import argparse
import json
import re
import sys
import time
import warnings
from ipaddress import IPv4Address

import libtorrent

# The newer way to count a node's table is three alerts instead of a call.
warnings.filterwarnings("ignore", category=DeprecationWarning)

# Seconds until the nodes must know each other.
PATIENCE_S = 30

# A node's table counts as filled with so many others.
OTHERS_ENOUGH = 6

QUIET = {
    "enable_lsd": False,
    "enable_upnp": False,
    "enable_natpmp": False,
    "enable_incoming_tcp": False,
    "enable_outgoing_tcp": False,
    "enable_outgoing_utp": False,
}

# All nodes share one subnet, and clients may share an address. The public DHT would refuse both.
ONE_SUBNET = {
    "dht_restrict_routing_ips": False,
    "dht_restrict_search_ips": False,
    "dht_enforce_node_id": False,
    "dht_prefer_verified_node_ids": False,
    "dht_ignore_dark_internet": False,
}

# Every lookup reaches the same few nodes, which would soon ban a busy client.
NO_LIMITS = {
    "dht_block_ratelimit": 1_000_000,
    "dht_upload_rate_limit": 100_000_000,
}

# Only the DHT's log tells of a ban. The queue holds it until somebody asks.
LOG = {
    "alert_mask": libtorrent.alert.category_t.dht_log_notification,
    "alert_queue_size": 1_000_000,
}
BAN = re.compile(r"BANNING PEER \[ ip: (\S+)")


def start(host, port, bootstrap, settings):
    """One node; `bootstrap` is the only other one that it knows."""
    return libtorrent.session(
        {
            **QUIET,
            **ONE_SUBNET,
            **settings,
            "enable_dht": True,
            "listen_interfaces": f"{host}:{port}",
            "dht_bootstrap_nodes": f"{bootstrap}:{port}",
        }
    )


def introduce(nodes, first, port, pause_s):
    """Tells each node of some others until every table is filled."""
    count = len(nodes)
    enough = min(OTHERS_ENOUGH, count - 1)
    deadline = time.monotonic() + PATIENCE_S
    while min(node.status().dht_nodes for node in nodes) < enough:
        if time.monotonic() > deadline:
            sys.exit("the nodes do not get to know each other")
        for place, node in enumerate(nodes):
            for step in (1, 3, 9, 27):
                node.add_dht_node((str(first + (place + step) % count), port))
        time.sleep(pause_s)


def bans(nodes):
    """The address of each ban since the last call."""
    alerts = (alert for node in nodes for alert in node.pop_alerts())
    logged = (alert for alert in alerts if isinstance(alert, libtorrent.dht_log_alert))
    return [ban[1] for alert in logged if (ban := BAN.search(alert.message()))]


def main():
    parser = argparse.ArgumentParser(description="Real DHT nodes, for tests")
    parser.add_argument("nodes", type=int)
    parser.add_argument("port", type=int)
    parser.add_argument("--host", type=IPv4Address, default="127.0.0.1")
    parser.add_argument("--dead", type=int, default=0)
    parser.add_argument("--default-limits", action="store_true")
    args = parser.parse_args()
    if args.nodes < 2:
        parser.error("one node alone is no DHT")
    if not 0 <= args.dead < args.nodes:
        parser.error("one node has to live")
    settings = LOG if args.default_limits else NO_LIMITS
    nodes = [
        start(args.host + place, args.port, args.host if place else args.host + 1, settings)
        for place in range(args.nodes)
    ]
    # At the default limits, a faster introduction would make the nodes ban each other.
    introduce(nodes, args.host, args.port, 1 if args.default_limits else 0.25)
    # A session ends with its last name.
    del nodes[args.nodes - args.dead :]
    print(json.dumps({"type": "ready", "bootstrap": f"{args.host}:{args.port}"}), flush=True)
    for _request in sys.stdin:
        print(json.dumps({"type": "reply", "value": bans(nodes)}), flush=True)


if __name__ == "__main__":
    main()
