"""Compares the table, a roster and a review in groups of 40 and 400 members with 20 assignments.

    python3 tests/bench/class_roster.py BINARY

Ten members go through the API, and their rows are copied. Times are medians of the node's CPU time,
with the nodes taking turns. A filtered view has as few as 12 rows in the small group, so it is
judged on a page that both groups fill. Its default page of 50 rows is printed too.
The exit code is 1 if a judged ratio is above 2.
"""

import contextlib
import functools
import sqlite3
import statistics
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

from questions import ANSWER

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "chaos"))
from nodes import LOGIN, Admin, Node, until

Json = dict[str, Any]

SIZES = (40, 400)
RATIO_MAX = 2
ROUNDS = 21
ASSIGNMENTS = 20
SAMPLE = ["not_started"] * 2 + ["started"] + ["handed_in"] * 4 + ["reviewed"] * 3
QUESTIONS = [f"Tell me about a time when you {did}." for did in ("led", "failed", "won", "taught")]
TABLES = (
    "person group_member interview member question answer report assigned_practice hand_in "
    "hand_in_receipt coach_comment comment_draft"
)


class Group:
    """A node with one group, which the admin coaches."""

    def __init__(self, node: Node, size: int) -> None:
        self.node, self.coach, self.hand_in = node, Admin(), ""
        node.start()
        self.coach.set_up(node)
        group = self.call("POST", "/groups", {"name": "Spring"})
        self.path = f"/groups/{group['id']}"
        members = [self.add_member(group["join_url"].split("#")[1], n) for n in range(len(SAMPLE))]

        for week in range(ASSIGNMENTS):
            body = {"title": f"Week {week + 1}", "questions": QUESTIONS}
            self.assignment = self.call("POST", f"{self.path}/assignments", body)["id"]
            for member, state in zip(members, SAMPLE, strict=True):
                self.add_work(member, state)

        node.stop()
        multiply(node.data, size // len(SAMPLE))
        node.start()
        assert self.roster("")["counts"]["members"] == size

    def call(self, method: str, path: str, body: Json | None = None) -> Json:
        return dict(self.coach.ok(self.node, method, path, body) or {})

    def add_member(self, token: str, number: int) -> Callable[..., Any]:
        login = LOGIN | {"email": f"member{number}@example.org"}
        self.call("POST", "/people", login | {"display_name": "Sam", "role": "candidate"})
        call = functools.partial(Admin(login=login).ok, self.node)
        call("POST", "/groups/join", {"token": token})
        return call

    def add_work(self, call: Callable[..., Any], state: str) -> None:
        if state == "not_started":
            return
        practice = call("POST", "/me/practices", {"assignment_id": self.assignment})
        if state == "started":
            return
        path = f"/interviews/{practice['id']}"
        for asked in call("POST", f"{path}/start", {})["questions"]:
            call("POST", f"{path}/answers", {"question_id": asked["question_id"], "text": ANSWER})
        self.hand_in = f"{path}/hand-in"
        call("PUT", self.hand_in, {})
        # Otherwise the node would write a missing report for each copy.
        until("the report", lambda: call("GET", path)["report_ready"])
        self.draft()
        if state == "reviewed":
            self.send()

    def table(self) -> Json:
        return self.call("GET", f"{self.path}/table")

    def roster(self, query: str) -> Json:
        return self.call("GET", f"/assignments/{self.assignment}/roster?{query}")

    def open(self) -> None:
        self.call("GET", self.hand_in)

    def draft(self) -> None:
        self.call("POST", f"{self.hand_in}/comments", {"text": "Say what it cost."})

    def send(self) -> None:
        self.call("POST", f"{self.hand_in}/send", {})

    def cpu_ms(self) -> float:
        # The clock id that clock_getcpuclockid(3) returns on Linux.
        return time.clock_gettime(~self.node.process.pid << 3 | 2) * 1_000


def multiply(data: Path, factor: int) -> None:
    """Copies each member of a stopped node, with their work, under new ids and names."""
    with contextlib.closing(sqlite3.connect(data / "state.db")) as db, db:
        ids = {row[0] for row in db.execute("SELECT person FROM group_member WHERE NOT is_coach")}
        for table in ("interview", "question", "answer", "coach_comment", "comment_draft"):
            ids |= {row[0] for row in db.execute(f"SELECT id FROM {table}")}

        def copied(cell: object, copy: int) -> object:
            if cell in ids:
                return f"{copy:04x}{str(cell)[4:]}"
            is_name = cell in ("Sam", "sam") or str(cell).endswith("@example.org")
            return f"c{copy}.{cell}" if is_name else cell

        for table in TABLES.split():
            rows = [row for row in db.execute(f"SELECT * FROM {table}") if ids.intersection(row)]
            copies = ([copied(cell, n) for cell in row] for n in range(1, factor) for row in rows)
            db.executemany(f"INSERT INTO {table} VALUES ({','.join('?' * len(rows[0]))})", copies)


def misses(name: str, groups: list[Group], action: Callable[[Group], object]) -> bool:
    """Prints a row, and returns whether it is above the target."""

    def cost(group: Group) -> float:
        if action is Group.send:
            group.draft()
        before = group.cpu_ms()
        action(group)
        return group.cpu_ms() - before

    times = [[cost(group) for group in groups] for _ in range(ROUNDS)]
    small, large = map(statistics.median, zip(*times, strict=True))
    print(f"{small:8.2f} {large:8.2f} {large / small:6.2f}  {name}", flush=True)
    return bool(large / small > RATIO_MAX)


def main() -> int:
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as running:
        groups = []
        for size in SIZES:
            node = Node(Path(sys.argv[1]).resolve(), Path(folder, str(size)))
            running.callback(node.kill)
            groups.append(Group(node, size))
        print(f"{SIZES[0]:>8} {SIZES[1]:>8}  ratio  (ms)")
        missed = misses("table", groups, Group.table)
        missed |= misses("roster", groups, lambda group: group.roster(""))
        for view in ("to_review", "handed_in", "not_handed_in", "handed_in&question=0"):
            query = f"view={view}"
            filled = f"{query}&limit={len(groups[0].roster(query)['items'])}"
            missed |= misses(filled, groups, functools.partial(Group.roster, query=filled))
            misses(f"{query} (not judged)", groups, functools.partial(Group.roster, query=query))
        for action in (Group.open, Group.draft, Group.send):
            missed |= misses(f"review: {action.__name__}", groups, action)
    return int(missed)


if __name__ == "__main__":
    sys.exit(main())
