"""A Pkarr relay over HTTPS that keeps packets in memory. Like the server of iroh's makers, it shares none with the DHT.

    python3 tools/lab/pkarr_server.py CERTIFICATE KEY

One line of JSON says when it listens. It runs until standard input ends.
"""

import json
import ssl
import sys
import threading
from http import HTTPStatus
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

HTTPS_PORT = 443

packets = {}


class Requests(BaseHTTPRequestHandler):
    """Gives back what was put under a path."""

    def do_PUT(self):
        packets[self.path] = self.rfile.read(int(self.headers["Content-Length"]))
        self.answer(HTTPStatus.NO_CONTENT, b"")

    def do_GET(self):
        packet = packets.get(self.path, b"")
        self.answer(HTTPStatus.OK if packet else HTTPStatus.NOT_FOUND, packet)

    def answer(self, status, body):
        self.send_response(status)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        """Keeps requests out of the lab's report."""


def main():
    certificate, key = sys.argv[1:]
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    server = ThreadingHTTPServer(("0.0.0.0", HTTPS_PORT), Requests)
    server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    print(json.dumps({"type": "ready"}), flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
