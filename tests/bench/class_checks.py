"""A class that answers at once: the wait for the last verdicts, and each node's share of checks.

    python3 tests/bench/class_checks.py BINARY MODEL_FOLDER [--answers 40] [--control OLD_BINARY]

Each person gives one model-written answer of about 200 words. The wait for verdicts is compared
with checking one whole answer after another, which is the same work in another order: the time for
all feedback, less the mean time that a check takes after its verdicts. With --control, the wait for
the last feedback is compared with the older binary's, in alternating rounds.
Three nodes need 4 GB of memory and 6 GB of disk. The exit code is 1 if a target is missed.
"""

import argparse
import contextlib
import json
import re
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/chaos"))
from nodes import LOGIN, Admin, Node, until  # noqa: E402

Json = dict[str, Any]

RATIO_MAX = 0.7
FEEDBACK_RATIO_MAX = 0.6
SHARE_MIN = 0.25
WORDS = 200
WARM_UP_ANSWERS = 2
TIMEOUT_SECONDS = 900
# Requests take CPU time from the checks, so only one person polls at a time.
POLL_SECONDS = 0.2


@dataclass
class Run:
    """Seconds until everyone had verdicts and feedback."""

    verdicts: float
    feedback: float


class Member:
    """A person whose practice has started."""

    def __init__(self, node: Node, admin: Admin, number: int, row: Json) -> None:
        login = LOGIN | {"email": f"member{number}@example.org"}
        self.node, self.client, self.text = node, Admin(login=login), row["answer"]
        person = {"email": login["email"], "display_name": "Sam", "role": "candidate"}
        link = admin.ok(node, "POST", "/people", person | {"send_email": False})["invite_url"]
        accept = {"token": link.split("#")[1], "password": LOGIN["password"]}
        self.client.token = self.call("POST", "/auth/accept", accept)["access_token"]
        plan = {"kind": "practice", "questions": [row["question"]]}
        self.path = f"/interviews/{self.call('POST', '/interviews', plan)['id']}"
        self.question = self.call("POST", f"{self.path}/start", {})["questions"][0]["question_id"]

    def call(self, method: str, path: str, body: Json | None = None) -> Json:
        return dict(self.client.ok(self.node, method, path, body))

    def answer(self) -> None:
        self.call("POST", f"{self.path}/answers", {"question_id": self.question, "text": self.text})

    def wait(self, for_feedback: bool) -> None:
        for _ in range(int(TIMEOUT_SECONDS / POLL_SECONDS)):
            seen = self.call("GET", f"{self.path}/review")["answers"][0]
            assert seen["pending"] or seen["method"] == "model", f"not checked: {seen['question']}"
            has_verdicts = all("verdict" in point for point in seen["points"])
            if not seen["pending"] or (has_verdicts and not for_feedback):
                return
            time.sleep(POLL_SECONDS)
        raise TimeoutError("an answer was not checked")


def choose_answers(count: int) -> list[Json]:
    files = (ROOT / f"tests/eval/data/content/{name}.ndjson" for name in ("long", "tuning"))
    rows = [json.loads(line) for file in files for line in file.read_text().splitlines()]
    rows = [row for row in rows if row.get("answer") and row.get("kit_id")]
    rows.sort(key=lambda row: abs(len(row["answer"].split()) - WORDS))
    return [rows[n % len(rows)] for n in range(count)]


@contextlib.contextmanager
def cluster(binary: Path, model: Path, size: int) -> Iterator[tuple[list[Node], Admin]]:
    """Nodes that all have the model."""
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as running:
        nodes, admin = [Node(binary, Path(folder, str(n))) for n in range(size)], Admin()
        for node in nodes:
            running.callback(node.kill)
        nodes[0].start()
        admin.set_up(nodes[0])
        nodes[0].run("model", "install", "content", model)
        for node in nodes[1:]:
            node.join(nodes[0])
            node.start()
        manifests = [node.data / "content/model.json" for node in nodes]
        until("the model's copies", lambda: all(map(Path.exists, manifests)), TIMEOUT_SECONDS)
        until("every node", lambda: size == 1 or admin.is_healthy(nodes[0], size))
        yield nodes, admin


def answer_at_once(node: Node, admin: Admin, rows: list[Json], first_number: int) -> Run:
    members = [Member(node, admin, n, row) for n, row in enumerate(rows, first_number)]
    started = time.monotonic()
    for member in members:
        member.answer()
    for member in members:
        member.wait(for_feedback=False)
    verdicts = time.monotonic() - started
    for member in members:
        member.wait(for_feedback=True)
    return Run(verdicts, time.monotonic() - started)


@contextlib.contextmanager
def warm_node(binary: Path, model: Path, rows: list[Json]) -> Iterator[tuple[Node, Admin]]:
    with cluster(binary, model, 1) as ((node,), admin):
        # The first answer waits for the model to load, and the second for its warm-up.
        for number in range(WARM_UP_ANSWERS):
            answer_at_once(node, admin, rows[:1], number)
        yield node, admin


def meets_ratio(args: argparse.Namespace, rows: list[Json]) -> bool:
    binaries = [args.binary, *([args.control] if args.control else [])]
    runs: list[list[Run]] = [[] for _ in binaries]
    with contextlib.ExitStack() as running:
        nodes = [running.enter_context(warm_node(one, args.model, rows)) for one in binaries]
        for turn in range(args.rounds):
            for binary, (node, admin), own in zip(binaries, nodes, runs, strict=True):
                run = answer_at_once(node, admin, rows, WARM_UP_ANSWERS + turn * len(rows))
                print(f"{binary}: verdicts {run.verdicts:.1f} s, feedback {run.feedback:.1f} s")
                own.append(run)

    verdicts = sum(run.verdicts for run in runs[0])
    feedback = [sum(run.feedback for run in own) for own in runs]
    ratio = verdicts / (feedback[0] - (feedback[0] - verdicts) / len(rows))
    print(f"wait for the last verdicts: {ratio:.2f} of checking in one stage; target {RATIO_MAX}")
    if not args.control:
        return ratio <= RATIO_MAX

    share = feedback[0] / feedback[1]
    print(f"wait for the last feedback: {share:.2f} of the control; target {FEEDBACK_RATIO_MAX}")
    return ratio <= RATIO_MAX and share <= FEEDBACK_RATIO_MAX


def checks_of(node: Node) -> int:
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
    with opener.open(f"http://{node.address}/metrics") as response:
        found = re.search(rb"^greenroom_content_checks_total (\d+)", response.read(), re.M)
    assert found, "this binary does not count its content checks"
    return int(found[1])


def meets_shares(args: argparse.Namespace, rows: list[Json]) -> bool:
    with cluster(args.binary, args.model, 3) as (nodes, admin):
        answer_at_once(nodes[0], admin, rows, 0)
        counts = [checks_of(node) for node in nodes]
    share = min(counts) / len(rows)
    print(f"three nodes: {counts} checks, smallest share {share:.2f}; target {SHARE_MIN}")
    return share >= SHARE_MIN


def main() -> int:
    targets = {"ratio": meets_ratio, "shares": meets_shares}
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("binary", "model", "--control"):
        parser.add_argument(name, type=lambda path: Path(path).resolve())
    parser.add_argument("--answers", type=int, default=40)
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--only", choices=targets)
    args = parser.parse_args()
    rows = choose_answers(args.answers)
    words = [len(row["answer"].split()) for row in rows]
    print(f"{len(rows)} answers of {min(words)} to {max(words)} words", flush=True)
    met = [meets(args, rows) for name, meets in targets.items() if args.only in (None, name)]
    return int(not all(met))


if __name__ == "__main__":
    sys.exit(main())
