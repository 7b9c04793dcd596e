"""A class that answers at once: the wait for the last verdicts, and each node's share of checks.

    python3 tests/bench/class_checks.py BINARY MODEL_FOLDER [--answers 40] [--control OLD_BINARY]

Each person gives one model-written answer of about 200 words. The wait for verdicts is compared
with checking one whole answer after another, which is the same work in another order: the time for
all feedback, less the mean time that a check takes after its verdicts. With --control, an older
binary gets the same class in alternating rounds, and the waits, the CPU time and the verdicts on
key points are compared. A verdict is confirmed, unsure, open or contradicted.

Needs Linux. Three nodes need 4 GB of memory and 6 GB of disk. The exit code is 1 if a target is
missed.
"""

import argparse
import contextlib
import json
import os
import re
import sys
import tempfile
import time
import urllib.request
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
sys.path.insert(0, str(ROOT / "tests/chaos"))
from nodes import LOGIN, Admin, Node, until  # noqa: E402

Json = dict[str, Any]

RATIO_MAX = 0.7
SHARE_MIN = 0.25
ANSWERS = [ROOT / f"tests/eval/data/content/{name}.ndjson" for name in ("long", "tuning")]
WORDS = 200
WARM_UP_ANSWERS = 2
WARM_UP = {
    "question": "Give me an example of a success metric you chose for a feature, "
    "and explain why you chose it.",
    "answer": "For our saved shopping lists, I chose the share of people who ordered from a list "
    "twice in a month, because they only come back to a list if it saves them time.",
}
TIMEOUT_SECONDS = 900
# Requests take CPU time from the checks, so only one person polls at a time.
POLL_SECONDS = 0.5


@dataclass
class Run:
    """Seconds until everyone had verdicts and feedback, the node's CPU seconds, and the reviews."""

    verdicts: float
    feedback: float
    cpu: float
    answers: list[Json]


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

    def wait(self, for_feedback: bool) -> Json:
        for _ in range(int(TIMEOUT_SECONDS / POLL_SECONDS)):
            seen = self.call("GET", f"{self.path}/review")["answers"][0]
            assert seen["pending"] or seen["method"] == "model", f"not checked: {seen['question']}"
            has_verdicts = all("verdict" in point for point in seen["points"])
            if not seen["pending"] or (has_verdicts and not for_feedback):
                return dict(seen)
            time.sleep(POLL_SECONDS)
        raise TimeoutError("an answer was not checked")


def choose_answers(count: int, files: list[Path]) -> list[Json]:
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


def cpu_seconds(node: Node) -> float:
    """User and system time of all threads."""
    fields = Path(f"/proc/{node.process.pid}/stat").read_text().rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def peak_megabytes(node: Node) -> float:
    status = Path(f"/proc/{node.process.pid}/status").read_text()
    return int(status.partition("VmHWM:")[2].split()[0]) * 1024 / 1e6


def answer_at_once(node: Node, admin: Admin, rows: list[Json], first_number: int) -> Run:
    members = [Member(node, admin, n, row) for n, row in enumerate(rows, first_number)]
    started, cpu = time.monotonic(), cpu_seconds(node)
    for member in members:
        member.answer()
    for member in members:
        member.wait(for_feedback=False)
    verdicts = time.monotonic() - started
    answers = [member.wait(for_feedback=True) for member in members]
    return Run(verdicts, time.monotonic() - started, cpu_seconds(node) - cpu, answers)


@contextlib.contextmanager
def warm_node(binary: Path, model: Path) -> Iterator[tuple[Node, Admin]]:
    with cluster(binary, model, 1) as ((node,), admin):
        # The first answer waits for the model to load, and the second for its warm-up.
        for number in range(WARM_UP_ANSWERS):
            answer_at_once(node, admin, [WARM_UP], number)
        yield node, admin


def meets_ratio(args: argparse.Namespace, rows: list[Json]) -> bool:
    binaries = [args.binary, *([args.control] if args.control else [])]
    runs: list[list[Run]] = [[] for _ in binaries]
    with contextlib.ExitStack() as running:
        nodes = [running.enter_context(warm_node(one, args.model)) for one in binaries]
        for turn in range(args.rounds):
            for binary, (node, admin), own in zip(binaries, nodes, runs, strict=True):
                run = answer_at_once(node, admin, rows, WARM_UP_ANSWERS + turn * len(rows))
                print(
                    f"{binary}: verdicts {run.verdicts:.1f} s, feedback {run.feedback:.1f} s,",
                    f"{run.cpu / len(rows):.2f} CPU s per answer, {peak_megabytes(node):.0f} MB",
                    flush=True,
                )
                if args.save:
                    with args.save.open("a") as file:
                        print(json.dumps({"binary": str(binary), **asdict(run)}), file=file)
                own.append(run)

    verdicts, feedback = total(runs[0], "verdicts"), total(runs[0], "feedback")
    ratio = verdicts / (feedback - (feedback - verdicts) / len(rows))
    print(f"wait for the last verdicts: {ratio:.2f} of checking in one stage; target {RATIO_MAX}")
    if args.control:
        compare(rows, *runs)
    return ratio <= RATIO_MAX


def total(runs: list[Run], figure: str) -> float:
    return float(sum(getattr(run, figure) for run in runs))


def verdicts_of(answer: Json) -> dict[str, str]:
    """By the text of each key point."""
    return {one["text"]: "unsure" if "maybe" in one else one["status"] for one in answer["points"]}


def compare(rows: list[Json], ours: list[Run], control: list[Run]) -> None:
    figures = ("verdicts", "feedback", "cpu")
    ratios = {figure: total(ours, figure) / total(control, figure) for figure in figures}
    print("of the control:", ", ".join(f"{name} {ratio:.2f}" for name, ratio in ratios.items()))

    compared = differing = 0
    for row, answer, expected in zip(rows, ours[0].answers, control[0].answers, strict=True):
        found = verdicts_of(answer)
        for text, verdict in verdicts_of(expected).items():
            compared += 1
            if found.get(text) != verdict:
                differing += 1
                print(f"  {row['id']}: {text} {verdict} became {found.get(text)}")
    print(f"{differing} of {compared} verdicts differ")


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
    parser.add_argument("--file", type=Path, help="other answers to built-in questions")
    parser.add_argument("--save", type=Path, help="appends each run, with its reviews, as JSON")
    parser.add_argument("--rounds", type=int, default=1)
    parser.add_argument("--only", choices=targets)
    args = parser.parse_args()
    rows = choose_answers(args.answers, [args.file] if args.file else ANSWERS)
    words = [len(row["answer"].split()) for row in rows]
    print(f"{len(rows)} answers of {min(words)} to {max(words)} words", flush=True)
    met = [meets(args, rows) for name, meets in targets.items() if args.only in (None, name)]
    return int(not all(met))


if __name__ == "__main__":
    sys.exit(main())
