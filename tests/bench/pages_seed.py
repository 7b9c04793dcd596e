"""Builds the data for pages.py: a sample goes through the API, then its rows are copied."""

import contextlib
import json
import os
import sqlite3
import subprocess
import time
import urllib.error
import urllib.request
from pathlib import Path

LOGIN = {"email": "ada@example.org", "password": "a long sentence that nobody guesses"}
POSITIONS = 4
STATUSES = ["new"] * 5 + [None] * 3 + ["rejected"] * 8 + ["withdrawn"]
INTERVIEWS = ["scheduled", "finished", "rated", "advance", "advance", "decline", "decline", "offer"]
SAMPLE = POSITIONS * (len(STATUSES) + len(INTERVIEWS))
# Triggers and the next command derive the other tables from these.
TABLES = (
    "person applicant applicant_status application_event candidate_profile interview member "
    "appointment scorecard decision report"
)
TIMEOUT_SECONDS = 240


class Node:
    """A node on loopback, without rate limits."""

    def __init__(self, binary, data):
        self.data = data
        self.headers = {"Content-Type": "application/json"}
        self.process = subprocess.Popen(
            [binary, "--data-dir", data, "serve", "--listen", "127.0.0.1:0"],
            env={"PATH": os.environ["PATH"], "RATE_LIMIT_ENABLED": "false"},
            stdout=subprocess.PIPE,
            stderr=subprocess.DEVNULL,
            text=True,
        )
        line = self.process.stdout.readline()
        assert line.startswith("listening "), f"the node did not start in {data}"
        self.url = f"{line.split()[1]}/api/v1"

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.terminate()
        self.process.wait()

    def call(self, method, path, body=None):
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(self.url + path, data, self.headers, method=method)
        with urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS) as response:
            return json.load(response)

    def sign_in(self):
        """Returns the admin's id. The node answers 503 while this command indexes the copies."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while True:
            try:
                session = self.call("POST", "/auth/login", LOGIN)
                self.headers["Authorization"] = f"Bearer {session['access_token']}"
                return session["person"]["id"]
            except urllib.error.HTTPError as error:
                if error.code != 503 or time.monotonic() > deadline:
                    raise
                time.sleep(int(error.headers.get("Retry-After", 1)))

    def wait_for_reports(self):
        for _ in range(TIMEOUT_SECONDS):
            stats = self.call("GET", "/admin/stats")
            if stats["reports"] == stats["interviews"]["live.finished"]:
                return
            time.sleep(1)
        raise TimeoutError("a finished interview has no report")

    def wait_for_index(self):
        """Until then the node works in the background, and a search compares more people."""
        with contextlib.closing(sqlite3.connect(Path(self.data, "state.db"))) as db:
            for _ in range(TIMEOUT_SECONDS):
                if not db.execute("SELECT 1 FROM person_entry WHERE keys IS NULL").fetchone():
                    return
                time.sleep(1)
        raise TimeoutError("some people are not indexed")

    def cpu_ms(self):
        # The clock id that clock_getcpuclockid(3) returns on Linux.
        return time.clock_gettime(~self.process.pid << 3 | 2) * 1_000


def set_up(node):
    """Creates the organisation, and returns the id of its signed-in admin."""
    token = Path(node.data, "setup-token").read_text().strip()
    names = {"organisation": "Lighthouse", "display_name": "Ada"}
    node.call("POST", "/setup", {"token": token, **names, **LOGIN})
    return node.sign_in()


def seed(node):
    """Returns the ids of the positions, and of an interviewed candidate for the first."""
    plan = {"minutes": 45, "interviewers": [set_up(node)]}
    rounds = [{"id": name, "title": name, **plan} for name in ("first", "second")]
    body = {"title": "Baker", "rounds": rounds}
    positions = [node.call("POST", "/positions", body)["id"] for _ in range(POSITIONS)]
    people = [fill(node, f"/positions/{position}", n) for n, position in enumerate(positions)]
    # Otherwise the node would write a missing report for each copy.
    node.wait_for_reports()
    return positions, people[0][-1]


def fill(node, position, number):
    count = SAMPLE // POSITIONS
    rows = [f"Applicant {n},a{number}.{n}@example.org,Board {n % 3}" for n in range(count)]
    node.call("POST", f"{position}/candidates", {"csv": "\n".join(["Name,Email,Source", *rows])})
    people = [one["person_id"] for one in node.call("GET", position)["people"]]
    for person, status in zip(people, STATUSES, strict=False):
        node.call("PUT", f"{position}/pipeline/status", {"people": [person], "status": status})
    for person, progress in zip(people[len(STATUSES) :], INTERVIEWS, strict=True):
        interview(node, position, person, progress)
    return people


def interview(node, position, person, progress):
    starts_at = time.strftime("%Y-%m-%dT%H:00:00Z", time.gmtime(time.time() + 3 * 86_400))
    body = {"candidate": person, "round": "first", "starts_at": starts_at, "time_zone": "Etc/UTC"}
    path = "/interviews/" + node.call("POST", f"{position}/interviews", body)["interview_id"]
    steps = [
        ("POST", "start", {}),
        ("POST", "finish", {}),
        ("PUT", "scorecards/me", {"recommendation": "yes"}),
        ("POST", "scorecards/me/submit", {}),
        ("POST", "decision", {"outcome": progress, "reason": "As seen", "anyway": "No kit"}),
    ]
    for method, step, body in steps[: {"scheduled": 0, "finished": 2, "rated": 4}.get(progress)]:
        node.call(method, f"{path}/{step}", body)


def multiply(data, factor):
    """Copies each candidate of a stopped node, with their interviews, under new ids."""
    with contextlib.closing(sqlite3.connect(Path(data, "state.db"))) as db, db:
        found = db.execute("SELECT person FROM applicant UNION SELECT id FROM interview")
        ids = {row[0] for row in found}

        def copied(cell, copy):
            if cell in ids:
                return f"{cell[:-4]}{int(cell[-4:], 16) ^ copy:04x}"
            return f"c{copy}.{cell}" if str(cell).endswith("@example.org") else cell

        for table in TABLES.split():
            rows = [row for row in db.execute(f"SELECT * FROM {table}") if ids.intersection(row)]
            copies = ([copied(cell, n) for cell in row] for n in range(1, factor) for row in rows)
            db.executemany(f"INSERT INTO {table} VALUES ({','.join('?' * len(rows[0]))})", copies)
