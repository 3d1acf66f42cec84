"""A plain download by TCP with BBR: what the lab compares kukuri with.

    python3 tools/lab/tcp_download.py serve
    python3 tools/lab/tcp_download.py fetch ADDRESS BYTES

The server says in a line of JSON when it listens, and goes when standard input ends. The client prints
the seconds until the first byte and until the last, from before it connects.
"""

import json
import socket
import sys
import threading
import time

PORT = 8080
CHUNK_BYTES = 1 << 18


def answer(listener):
    """Sends each client as many bytes as it asks for."""
    while True:
        client, _ = listener.accept()
        with client:
            client.sendall(bytes(int(client.recv(32))))


def serve():
    listener = socket.socket()
    listener.setsockopt(socket.IPPROTO_TCP, socket.TCP_CONGESTION, b"bbr")
    listener.bind(("", PORT))
    listener.listen()
    threading.Thread(target=answer, args=(listener,), daemon=True).start()
    print(json.dumps({"type": "ready"}), flush=True)
    sys.stdin.read()


def fetch(address, size):
    started = time.monotonic()
    with socket.create_connection((address, PORT), timeout=60) as server:
        server.sendall(size.encode())
        left = int(size) - len(server.recv(1))
        first = time.monotonic()
        while left > 0:
            chunk = server.recv(CHUNK_BYTES)
            if not chunk:
                sys.exit("the download broke off")
            left -= len(chunk)
    print(json.dumps([first - started, time.monotonic() - started]))


if __name__ == "__main__":
    {"serve": serve, "fetch": fetch}[sys.argv[1]](*sys.argv[2:])
