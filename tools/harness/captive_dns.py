"""A name server as a guest network has it before the login: every name has the address of its page.

    python3 tools/harness/captive_dns.py LISTEN_ADDRESS PAGE_ADDRESS

One line of JSON says when it listens. It runs until standard input ends.
"""

import argparse
import json
import socket
import struct
import sys
import threading

DNS_PORT = 53
TYPE_A = 1
TTL_S = 60


def answer(question, page, only):
    """The response to a query with one question (RFC 1035, 4.1)."""
    end = question.index(0, 12) + 5
    kind = struct.unpack("!H", question[end - 4 : end - 2])[0]
    if only and question[12 : end - 4].lower() != only:
        # Response, recursion desired and available, no such name.
        return question[:2] + struct.pack("!5H", 0x8183, 1, 0, 0, 0) + question[12:end]
    # Response, recursion desired and available.
    header = question[:2] + struct.pack("!5H", 0x8180, 1, int(kind == TYPE_A), 0, 0)
    record = b"\xc0\x0c" + struct.pack("!HHIH", TYPE_A, 1, TTL_S, 4) + socket.inet_aton(page)
    return header + question[12:end] + (record if kind == TYPE_A else b"")


def serve(server, page, only):
    """Answers each query."""
    while True:
        question, sender = server.recvfrom(2048)
        server.sendto(answer(question, page, only), sender)


def main():
    parser = argparse.ArgumentParser(description="A name server that leads every name to one address")
    parser.add_argument("listen_address")
    parser.add_argument("page_address")
    parser.add_argument("--only", metavar="NAME", help="know this name, and no other")
    args = parser.parse_args()
    only = args.only and b"".join(bytes([len(label)]) + label.encode() for label in args.only.split(".") + [""])
    server = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    server.bind((args.listen_address, DNS_PORT))
    threading.Thread(target=serve, args=(server, args.page_address, only), daemon=True).start()
    print(json.dumps({"type": "ready"}), flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
