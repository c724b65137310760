"""Handles the messages of a queue without a receive loop: handler.py [PORT]"""

import json
import sys
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer


class Emails(BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        try:
            print("sent to", json.loads(body)["to"], flush=True)
        except (ValueError, KeyError, TypeError):
            self.answer(422, "the message names no recipient")  # tried again, and then the dead letter's reason
        else:
            self.answer(200, "")  # deleted

    def answer(self, status: int, text: str) -> None:
        self.send_response(status)
        self.send_header("Content-Length", str(len(text.encode())))
        self.end_headers()
        self.wfile.write(text.encode())


ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1]) if sys.argv[1:] else 8080), Emails).serve_forever()
