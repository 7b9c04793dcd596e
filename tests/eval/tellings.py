#!/usr/bin/env python3
"""Measures how well a telling is checked against the facts of its story.

Each row has `id`, `answer`, `facts`, and for each fact a label: `told`, `left_out` or `changed`.
"""

import argparse
from pathlib import Path

import engine

ROWS = engine.DATA / "content/tellings.ndjson"
TUNING_ROWS = engine.DATA / "content/tellings-tuning.ndjson"

# The name of a figure, the label of its facts, and the field of a result that it counts.
FIGURES = [
    ("told, and heard", "told", "told"),
    ("left out, and ticked", "left_out", "told"),
    ("changed, and shown as changed", "changed", "changed"),
    ("changed, and ticked", "changed", "told"),
    ("told, and shown as changed", "told", "changed"),
    ("left out, and shown as changed", "left_out", "changed"),
]


def outcome(fact: dict) -> str:
    if fact["told"]:
        return "told"
    return "changed" if "changed" in fact else "left_out"


def results(command: str, rows: list[dict]) -> list[tuple[str, str, dict]]:
    """Each fact's result, after the id of its row and its label."""
    requests = [{field: row[field] for field in ("id", "facts", "answer")} for row in rows]
    found = []
    for row, result in zip(rows, engine.score(command, requests), strict=True):
        points = result["content"]["points"]
        for label, fact, point in zip(row["labels"], result["recall"], points, strict=True):
            found.append((row["id"], label, {**fact, "log_odds": point.get("log_odds")}))
    return found


def mistakes(found: list[tuple[str, str, dict]]) -> list[str]:
    return [
        f"{name}: {label}, found {outcome(fact)} ({fact['log_odds']}): {fact['text']}"
        for name, label, fact in found
        if outcome(fact) != label
    ]


def count(found: list[tuple[str, str, dict]]) -> dict[str, list[bool]]:
    """For each figure, whether each of its facts fits the description."""
    return {
        name: [bool(fact.get(field)) for _, given, fact in found if given == label]
        for name, label, field in FIGURES
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cmd", required=True, help="greenroom score --content-model DIR")
    parser.add_argument("--rows", type=Path, default=ROWS)
    args = parser.parse_args()

    found = results(args.cmd, engine.read_rows(args.rows))
    print(*mistakes(found), sep="\n")
    for name, flags in count(found).items():
        print(f"{name}: {sum(flags)} of {len(flags)}")


if __name__ == "__main__":
    main()
