"""A relay that lets every node connect, without TLS, and forwards nothing.

    python3 tests/mock_relay.py PORT

One line of JSON says when it listens. It runs until standard input ends.
"""

import base64
import hashlib
import json
import sys
import threading
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

WEBSOCKET_GUID = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
FINAL_BINARY_FRAME = 0x82
# The frame types of iroh's relay protocol.
SERVER_CONFIRMS_AUTH = 2
PING = 9
PONG = 10


class Relay(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_GET(self):
        key = self.headers["Sec-WebSocket-Key"]
        if key is None:
            # A node measures the latency before it chooses its relay.
            self.send_response(200)
            self.send_header("Content-Length", "0")
            self.end_headers()
            return
        accept = base64.b64encode(hashlib.sha1((key + WEBSOCKET_GUID).encode()).digest())
        self.send_response(101)
        self.send_header("Upgrade", "websocket")
        self.send_header("Connection", "upgrade")
        self.send_header("Sec-WebSocket-Accept", accept.decode())
        self.send_header("Sec-WebSocket-Protocol", "iroh-relay-v2")
        self.end_headers()
        self.send_message(bytes([SERVER_CONFIRMS_AUTH]))
        while message := self.read_message():
            if message[0] == PING:
                self.send_message(bytes([PONG]) + message[1:])
        self.close_connection = True

    def send_message(self, message):
        self.wfile.write(bytes([FINAL_BINARY_FRAME, len(message)]) + message)

    def read_message(self):
        """The next message (RFC 6455, 5.2), or None at the end of the connection."""
        head = self.rfile.read(2)
        if len(head) < 2:
            return None
        length = head[1] & 0x7F
        if length >= 126:
            length = int.from_bytes(self.rfile.read(2 if length == 126 else 8), "big")
        mask = self.rfile.read(4)
        return bytes(byte ^ mask[at % 4] for at, byte in enumerate(self.rfile.read(length)))

    def log_message(self, *_):
        pass


class Server(ThreadingHTTPServer):
    def server_bind(self):
        # The default looks up the machine's name, which takes seconds without a name server.
        self.socket.bind(self.server_address)


def main():
    server = Server(("0.0.0.0", int(sys.argv[1])), Relay)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(json.dumps({"type": "ready"}), flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
