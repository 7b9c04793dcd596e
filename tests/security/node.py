"""Test fixture: a node of the binary in GREENROOM_BIN, on loopback, in a temporary folder."""

import http.client
import json
import os
import subprocess
import tempfile
import threading
import unittest
from dataclasses import dataclass
from pathlib import Path

BINARY = os.path.abspath(os.environ["GREENROOM_BIN"])
# The binary refuses GREENROOM_ variables that it does not know.
ENV = {name: value for name, value in os.environ.items() if not name.startswith("GREENROOM_")}
PASSWORD = "a long sentence that nobody guesses"
# Enough for a debug build on a busy machine.
TIMEOUT_SECONDS = 60


@dataclass
class Response:
    status: int
    body: bytes
    cookies: list

    @property
    def json(self):
        return json.loads(self.body)

    def expect(self, status):
        """The JSON body, if the status is the expected one."""
        assert self.status == status, f"expected {status}, got {self.status}: {self.body[:300]}"
        return self.json if self.body else None


def run(data, *words):
    """Runs a command of the binary on a data directory."""
    command = [BINARY, "--data-dir", data, *words]
    options = {"env": ENV, "cwd": data.parent, "timeout": TIMEOUT_SECONDS}
    done = subprocess.run(command, capture_output=True, text=True, check=False, **options)
    assert done.returncode == 0, done.stderr


def proxied(client):
    """The headers that a reverse proxy adds to a request from this client address."""
    return {
        "Host": "interviews.example.org",
        "X-Forwarded-For": client,
        "X-Forwarded-Proto": "https",
    }


class Node:
    def __init__(self, data, settings):
        self.data, self.log = data, data.with_suffix(".log")
        config = data.with_suffix(".toml")
        config.write_text(settings)
        command = [BINARY, "--config", config, "--data-dir", data, "serve"]
        command += ["--listen", "127.0.0.1:0", "--cluster-listen", "127.0.0.1:0"]
        with self.log.open("w") as log:
            self.process = subprocess.Popen(
                command, stdout=subprocess.PIPE, stderr=log, env=ENV, cwd=data.parent, text=True
            )
        self.address = None

    def wait_until_listening(self):
        timer = threading.Timer(TIMEOUT_SECONDS, self.process.kill)
        timer.start()
        line = self.process.stdout.readline()
        timer.cancel()
        assert line.startswith("listening http://"), f"no node started: {self.log.read_text()}"
        self.address = line.split()[1].removeprefix("http://")

    def stop(self):
        self.process.kill()
        self.process.communicate()

    def request(self, method, path, body=None, token=None, headers=None):
        headers = dict(headers or {})
        if token:
            headers["Authorization"] = f"Bearer {token}"
        if body is not None:
            headers["Content-Type"] = "application/json"
        connection = http.client.HTTPConnection(self.address, timeout=TIMEOUT_SECONDS)
        try:
            connection.request(method, path, None if body is None else json.dumps(body), headers)
            response = connection.getresponse()
            cookies = response.headers.get_all("Set-Cookie", [])
            return Response(response.status, response.read(), cookies)
        finally:
            connection.close()

    def api(self, method, path, body=None, token=None, headers=None):
        return self.request(method, f"/api/v1{path}", body, token, headers)

    def set_up(self):
        """Creates the first admin and returns their access token."""
        body = {
            "token": (self.data / "setup-token").read_text().strip(),
            "organisation": "Lighthouse",
            "email": "owner@example.org",
            "display_name": "Owner",
            "password": PASSWORD,
        }
        return self.api("POST", "/setup", body).expect(201)["access_token"]

    def sign_in(self, name, password=PASSWORD, headers=None):
        body = {"email": f"{name}@example.org", "password": password}
        return self.api("POST", "/auth/login", body, headers=headers)

    def invite(self, token, role, **more):
        """Creates the account ROLE@example.org."""
        body = {"email": f"{role}@example.org", "display_name": role, "role": role, **more}
        return self.api("POST", "/people", body, token)

    def add_person(self, admin, role):
        """Creates the account ROLE@example.org and returns its id with the tokens of a session."""
        person = self.invite(admin, role, password=PASSWORD).expect(201)
        return {**self.sign_in(role).expect(200), "id": person["id"]}


class NodeTest(unittest.TestCase):
    """Starts `self.node` with `settings`. `self.admin` is its first admin's access token."""

    settings = ""

    def setUp(self):
        folder = tempfile.TemporaryDirectory(prefix="greenroom-security-")
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.node = self.start_node(self.folder / "data")
        self.admin = self.node.set_up()

    def start_node(self, data):
        node = Node(data, self.settings)
        self.addCleanup(node.stop)
        node.wait_until_listening()
        return node
