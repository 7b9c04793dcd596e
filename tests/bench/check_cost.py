#!/usr/bin/env python3
"""Compares the CPU time and the verdicts of whole content checks in two binaries. Needs Linux.

    python3 tests/bench/check_cost.py BINARY CONTROL MODEL_FOLDER [--answers FILE]

Each line of the file is a request for `greenroom score`. Both binaries stay loaded and check each
answer in turn, so a change in the machine's speed affects them alike. A first answer of each is
not timed, because it pays for loading. A verdict is confirmed, unsure, not heard or contradicted
for a key point, and told, changed or left out for a fact.
"""

import argparse
import json
import os
import subprocess
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

Json = dict[str, Any]

ANSWERS = Path(__file__).resolve().parents[1] / "eval/data/content/long.ndjson"
FIELDS = ("id", "question", "answer", "kit_id", "question_id", "looks_for", "facts")
WARM_UP = {"id": 0, "answer": "I rang the customer the next day.", "looks_for": ["I called."]}


@dataclass
class Scorer:
    """A running `greenroom score`, with the CPU seconds and the result of each answer."""

    process: subprocess.Popen[str]
    seconds: list[float] = field(default_factory=list)
    results: list[Json] = field(default_factory=list)

    def score(self, request: Json) -> Json:
        assert self.process.stdin
        assert self.process.stdout
        print(json.dumps(request), file=self.process.stdin, flush=True)
        result: Json = json.loads(self.process.stdout.readline() or '{"error": "it ended"}')
        if "error" in result:
            sys.exit(f"{self.process.args!r} did not score {request['id']}: {result['error']}")
        return result

    def measure(self, request: Json) -> None:
        before = self.cpu_seconds()
        self.results.append(self.score(request))
        self.seconds.append(self.cpu_seconds() - before)

    def cpu_seconds(self) -> float:
        """User and system time of all threads."""
        fields = Path(f"/proc/{self.process.pid}/stat").read_text().rpartition(")")[2].split()
        return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")

    def peak_megabytes(self) -> float:
        status = Path(f"/proc/{self.process.pid}/status").read_text()
        return int(status.partition("VmHWM:")[2].split()[0]) * 1024 / 1e6


def start(binary: str, model: str) -> Scorer:
    command = [binary, "score", "--content-model", model]
    process = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
    scorer = Scorer(process)
    scorer.score(WARM_UP)
    return scorer


def verdicts(result: Json) -> dict[str, tuple[object, bool]]:
    """By the text of each fact or key point."""
    if result.get("recall"):
        return {fact["text"]: (fact["told"], "changed" in fact) for fact in result["recall"]}
    points = (result.get("content") or {}).get("points", [])
    return {point["text"]: (point["status"], "maybe" in point) for point in points}


def report(ours: Scorer, control: Scorer) -> None:
    for name, scorer in (("binary", ours), ("control", control)):
        mean = sum(scorer.seconds) / len(scorer.seconds)
        print(f"{name:8} {mean:6.2f} CPU s per answer {scorer.peak_megabytes():5.0f} MB")
    ratio = sum(ours.seconds) / sum(control.seconds)
    print(f"ratio    {ratio:6.2f} on {len(ours.seconds)} answers")

    compared = 0
    differing = 0
    for result, expected in zip(ours.results, control.results, strict=True):
        found = verdicts(result)
        for text, verdict in verdicts(expected).items():
            compared += text in found
            if found.get(text, verdict) != verdict:
                differing += 1
                print(f"  {result['id']}: {text} {verdict} became {found[text]}")
    print(f"{differing} of {compared} verdicts differ")


def main() -> None:
    options = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    options.add_argument("binary")
    options.add_argument("control", help="for example, the last release")
    options.add_argument("model", help="the folder that `greenroom model list` prints")
    options.add_argument("--answers", type=Path, default=ANSWERS)
    args = options.parse_args()

    scorers = [start(binary, args.model) for binary in (args.binary, args.control)]
    for number, row in enumerate(map(json.loads, args.answers.read_text().splitlines())):
        request = {name: row[name] for name in FIELDS if row.get(name) is not None}
        for scorer in reversed(scorers) if number % 2 else scorers:
            scorer.measure(request)
        print(row["id"], *(f"{scorer.seconds[-1]:.2f}" for scorer in scorers), file=sys.stderr)

    report(*scorers)
    for scorer in scorers:
        scorer.process.communicate()


if __name__ == "__main__":
    main()
