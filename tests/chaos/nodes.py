"""Runs nodes of the real binary and calls their API, for the fault run and benchmarks."""

import http.client
import json
import os
import re
import subprocess
import time
import uuid
from pathlib import Path

LOGIN = {"email": "ada@example.org", "password": "a long sentence that nobody guesses"}
TIMEOUT_SECONDS = 90


def until(what, check, seconds=TIMEOUT_SECONDS):
    """Polls until `check` returns something, and returns that."""
    deadline = time.monotonic() + seconds
    while not (found := check()):
        if time.monotonic() > deadline:
            raise TimeoutError(f"timed out waiting for {what}")
        time.sleep(0.05)
    return found


class Node:
    """A data directory, and the process that serves it. The log is kept beside the directory."""

    def __init__(self, binary, data, listen="127.0.0.1:0", group=None, **settings):
        self.binary, self.data, self.listen, self.group = binary, Path(data), listen, group
        self.env = {"PATH": os.environ["PATH"], "RATE_LIMIT_ENABLED": "false", **settings}
        self.log = self.data.with_suffix(".log")
        self.process = self.address = None

    def command(self, *args):
        return [self.binary, "--data-dir", self.data, *args]

    def run(self, *args, **env):
        done = subprocess.run(
            self.command(*args), env=self.env | env, capture_output=True, text=True
        )
        assert done.returncode == 0, f"{args}: {done.stderr}"
        return done.stdout

    def spawn(self):
        with self.log.open("a") as log:
            serve = self.command("serve", "--listen", self.listen)
            self.process = subprocess.Popen(
                serve, env=self.env, stdout=subprocess.PIPE, stderr=log, text=True, group=self.group
            )

    def wait_until_up(self):
        """Returns false if it exits instead."""
        found = re.match(r"listening http://(\S+)", self.process.stdout.readline())
        self.address = found[1] if found else self.address
        return bool(found)

    def start(self):
        self.spawn()
        assert self.wait_until_up(), f"the node did not start; see {self.log}"

    def stop(self):
        self.process.terminate()
        self.process.wait()

    def kill(self):
        if self.process:
            self.process.kill()
            self.process.wait()

    def join(self, member):
        """Returns its id."""
        token = member.run("cluster", "token").strip()
        joined = self.run("cluster", "join", f"http://{member.address}", "--token", token, "--json")
        return json.loads(joined)["node"]


class Admin:
    """The admin's client. It signs in again when its token has expired."""

    def __init__(self, timeout=TIMEOUT_SECONDS, login=LOGIN):
        self.timeout, self.login, self.token = timeout, login, ""

    def set_up(self, node):
        token = (node.data / "setup-token").read_text().strip()
        names = {"organisation": "Lighthouse", "display_name": "Ada"}
        self.ok(node, "POST", "/setup", {"token": token, **names, **LOGIN})

    def send(self, node, method, path, body=None, kind="application/json", timeout=None):
        """Returns the status and the body; status 0 if there was no response."""
        data = json.dumps(body).encode() if isinstance(body, dict) else body
        headers = {"Content-Type": kind, "Idempotency-Key": str(uuid.uuid4())}
        if self.token and path != "/auth/login":
            headers["Authorization"] = f"Bearer {self.token}"
        connection = http.client.HTTPConnection(node.address, timeout=timeout or self.timeout)
        try:
            connection.request(method, f"/api/v1{path}", data, headers)
            response = connection.getresponse()
            status, reply = response.status, response.read()
        except (OSError, http.client.HTTPException):
            return 0, b""
        finally:
            connection.close()
        if status == 401 and path != "/auth/login":
            status, reply = self.send(node, "POST", "/auth/login", self.login)
            if status == 200:
                self.token = json.loads(reply)["access_token"]
                return self.send(node, method, path, body, kind, timeout)
        return status, reply

    def ok(self, node, method, path, body=None):
        status, reply = self.send(node, method, path, body)
        assert 200 <= status < 300, f"{method} {path}: {status} {reply}"
        return json.loads(reply or "null")

    def add_by_cv(self, node, position, email, content):
        """Returns the new candidate's id if the upload was acknowledged."""
        head = '--cut\r\nContent-Disposition: form-data; name="{}"{}\r\n\r\n'
        options = head.format("options", "") + json.dumps({"name": "Sam", "email": email})
        start = f"{options}\r\n" + head.format("file", '; filename="cv.txt"')
        form = start.encode() + content + b"\r\n--cut--\r\n"
        path, kind = f"/positions/{position}/cvs", "multipart/form-data; boundary=cut"
        status, reply = self.send(node, "POST", path, form, kind)
        return json.loads(reply)["person_id"] if status == 201 else None

    def is_healthy(self, node, count):
        """Whether the cluster has this many nodes, and each votes, is current and has its files."""
        status, reply = self.send(node, "GET", "/admin/cluster")
        nodes = json.loads(reply)["nodes"] if status == 200 else []
        return len(nodes) == count and all(
            one["role"] in ("leader", "voter") and one["state"] == "healthy" and one["lag"] < 50
            for one in nodes
        )
