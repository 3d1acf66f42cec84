"""The part of a home router that opens ports for programs which ask: UPnP IGD 1, as most have it.

    python3 tools/lab/upnp_router.py LAN_ADDRESS WAN_ADDRESS WAN_INTERFACE

Runs on the router, in its network namespace. Each mapping becomes a rule of `iptables` there. One
line of JSON says when it listens. It runs until standard input ends, and the rules stay.
"""

import argparse
import http.server
import json
import re
import socket
import struct
import subprocess
import sys
import threading

GROUP = "239.255.255.250"
SSDP_PORT = 1900
HTTP_PORT = 5000
SERVICE = "urn:schemas-upnp-org:service:WANIPConnection:1"

DESCRIPTION = f"""<?xml version="1.0"?>
<root xmlns="urn:schemas-upnp-org:device-1-0"><device>
<deviceType>urn:schemas-upnp-org:device:InternetGatewayDevice:1</deviceType>
<serviceList><service><serviceType>{SERVICE}</serviceType>
<SCPDURL>/actions.xml</SCPDURL><controlURL>/control</controlURL></service></serviceList>
</device></root>"""

# The actions with the names of what goes in.
ACTIONS = {
    "GetExternalIPAddress": [],
    "AddPortMapping": [
        "NewRemoteHost",
        "NewExternalPort",
        "NewProtocol",
        "NewInternalPort",
        "NewInternalClient",
        "NewEnabled",
        "NewPortMappingDescription",
        "NewLeaseDuration",
    ],
    "DeletePortMapping": ["NewRemoteHost", "NewExternalPort", "NewProtocol"],
}


def actions():
    """The description of the service."""

    def argument(name):
        return f"<argument><name>{name}</name><direction>in</direction></argument>"

    listed = "".join(
        f"<action><name>{name}</name><argumentList>{''.join(map(argument, names))}</argumentList></action>"
        for name, names in ACTIONS.items()
    )
    return (
        '<?xml version="1.0"?><scpd xmlns="urn:schemas-upnp-org:service-1-0">'
        f"<actionList>{listed}</actionList></scpd>"
    )


class Control(http.server.BaseHTTPRequestHandler):
    """Answers the requests of programs."""

    wan_address = ""
    wan_interface = ""

    def do_GET(self):
        page = {"/root.xml": DESCRIPTION, "/actions.xml": actions()}.get(self.path)
        self.answer(200 if page else 404, page or "")

    def do_POST(self):
        text = self.rfile.read(int(self.headers["Content-Length"])).decode()
        action = self.headers["SOAPAction"].strip('"').rpartition("#")[2]
        given = dict(re.findall(r"<(New\w+)>([^<]*)</", text))
        result = ""
        if action == "GetExternalIPAddress":
            result = f"<NewExternalIPAddress>{self.wan_address}</NewExternalIPAddress>"
        elif action in ("AddPortMapping", "DeletePortMapping"):
            self.change(action == "AddPortMapping", given)
        else:
            self.answer(500, "")
            return
        self.answer(
            200,
            '<?xml version="1.0"?><s:Envelope xmlns:s="http://schemas.xmlsoap.org/soap/envelope/">'
            f'<s:Body><u:{action}Response xmlns:u="{SERVICE}">{result}</u:{action}Response></s:Body>'
            "</s:Envelope>",
        )

    def change(self, adds, given):
        """Opens a port, or closes it."""
        protocol, port = given["NewProtocol"].lower(), str(int(given["NewExternalPort"]))
        rule = ["PREROUTING", "-i", self.wan_interface, "-p", protocol, "--dport", port]
        listed = subprocess.run(
            ["iptables", "--wait", "-t", "nat", "-S", "PREROUTING"],
            check=True,
            capture_output=True,
            text=True,
        ).stdout
        for line in listed.splitlines():
            if line.startswith("-A") and f"--dport {port} " in line and f"-p {protocol} " in line:
                old = ["-D", *line.split()[1:]]
                subprocess.run(["iptables", "--wait", "-t", "nat", *old], check=True)
        if adds:
            place = f"{given['NewInternalClient']}:{int(given['NewInternalPort'])}"
            to = ["-j", "DNAT", "--to-destination", place]
            subprocess.run(["iptables", "--wait", "-t", "nat", "-A", *rule, *to], check=True)

    def answer(self, status, text):
        """Sends a page."""
        body = text.encode()
        self.send_response(status)
        self.send_header("Content-Type", "text/xml")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_args):
        """Says nothing: nobody reads it."""


def tell(lan_address, searches):
    """Tells each who searches for a router where the description is."""
    answer = (
        "HTTP/1.1 200 OK\r\nST: urn:schemas-upnp-org:device:InternetGatewayDevice:1\r\n"
        f"LOCATION: http://{lan_address}:{HTTP_PORT}/root.xml\r\nEXT:\r\n\r\n"
    ).encode()
    while True:
        text, sender = searches.recvfrom(2048)
        if text.startswith(b"M-SEARCH"):
            searches.sendto(answer, sender)


def main():
    parser = argparse.ArgumentParser(description="A home router that opens ports on request")
    parser.add_argument("lan_address")
    parser.add_argument("wan_address")
    parser.add_argument("wan_interface")
    args = parser.parse_args()
    Control.wan_address, Control.wan_interface = args.wan_address, args.wan_interface
    server = http.server.ThreadingHTTPServer((args.lan_address, HTTP_PORT), Control)
    searches = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
    searches.bind(("", SSDP_PORT))
    group = struct.pack("4s4s", socket.inet_aton(GROUP), socket.inet_aton(args.lan_address))
    searches.setsockopt(socket.IPPROTO_IP, socket.IP_ADD_MEMBERSHIP, group)
    # What passes through a mapping is let in.
    passes = ["-i", args.wan_interface, "-m", "conntrack", "--ctstate", "DNAT", "-j", "ACCEPT"]
    subprocess.run(["iptables", "--wait", "-I", "FORWARD", *passes], check=True)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    threading.Thread(target=tell, args=(args.lan_address, searches), daemon=True).start()
    print(json.dumps({"type": "ready"}), flush=True)
    sys.stdin.read()


if __name__ == "__main__":
    main()
