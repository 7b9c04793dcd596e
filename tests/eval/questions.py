#!/usr/bin/env python3
"""Checks questions with the content model: each example confirms all of its own key points and
gets no warning, and at most 2% of the examples have every point of a neighbouring question."""

import argparse
import hashlib
import shlex
import sys
from pathlib import Path
from typing import Any

import tomllib

import engine
import models

Row = dict[str, Any]

# Requests per run of the command. A stopped check loses at most these from its cache.
BATCH = 100

# A good story can answer two questions, so a few examples may have all of a neighbour's points.
NEIGHBOURS_PERCENT_MAX = 2


def request(role: str, question: Row, answer: str) -> Row:
    rubric = {name: question.get(name) for name in ("looks_for", "reference", "red_flags", "asks")}
    name = f"{role}/{question['id']}"
    return {"id": name, "question": question["text"], "answer": answer} | rubric


def cases(file: Path, distance: int) -> list[tuple[Row, Row, str]]:
    """For each question: its own example, its partner's example, and the partner's id."""
    try:
        questions = tomllib.loads(file.read_text())["questions"]
        if len(questions) < 2:
            sys.exit(f"{file} needs at least two questions")
        step = 1 + (distance - 1) % (len(questions) - 1)
        partners = questions[-step:] + questions[:-step]
        return [
            (
                request(file.stem, question, question["example"]),
                request(file.stem, question, partner["example"]),
                partner["id"],
            )
            for question, partner in zip(questions, partners, strict=True)
        ]
    except (OSError, tomllib.TOMLDecodeError) as error:
        sys.exit(f"cannot read {file}: {error}")
    except KeyError as error:
        sys.exit(f"{file} lacks the field {error}")


def score(command: str, requests: list[Row], cache: Path | None) -> list[Row]:
    """The content check of each request."""
    keys = [hashlib.sha256(command.encode() + engine.encode(one)).hexdigest() for one in requests]
    known = {row["key"]: row for row in engine.read_rows(cache)} if cache and cache.exists() else {}
    missing = [(key, one) for key, one in zip(keys, requests, strict=True) if key not in known]
    for start in range(0, len(missing), BATCH):
        batch = dict(missing[start : start + BATCH])
        for key, result in zip(batch, engine.score(command, list(batch.values())), strict=True):
            if (result.get("content") or {}).get("method") != "model":
                sys.exit(f"no model checked {result['id']}; --cmd needs --content-model DIR")
            known[key] = {"key": key, **result["content"]}
            if cache:
                with cache.open("ab") as file:
                    file.write(engine.encode(known[key]))
    return [known[key] for key in keys]


def points(result: Row, *, confirmed: bool) -> list[str]:
    chosen = [one for one in result["points"] if (one["status"] == "covered") == confirmed]
    return [f"    {point['log_odds']:+.1f} {point['text']}" for point in chosen]


def own_example_passes(name: str, result: Row) -> bool:
    problems = points(result, confirmed=False)
    problems += [f"    warning: {flag['text']}" for flag in result.get("red_flags", [])]
    if problems:
        print(f"FAIL {name}: its example does not confirm", *problems, sep="\n")
    return not problems


def other_example_passes(name: str, partner: str, result: Row) -> bool:
    passes = bool(points(result, confirmed=False))
    if confirmed := points(result, confirmed=True):
        verdict = "note" if passes else "ALL"
        print(f"{verdict} {name}: the example of {partner} confirms", *confirmed, sep="\n")
    return passes


def summary(results: list[Row], passed: list[bool]) -> str:
    confirmed = sum(len(points(result, confirmed=True)) for result in results)
    total = sum(len(result["points"]) for result in results)
    return f"{sum(passed)} of {len(passed)} pass, and confirm {confirmed} of {total} points"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("files", nargs="+", type=Path, help="TOML files with [[questions]]")
    source = parser.add_mutually_exclusive_group(required=True)
    source.add_argument("--cmd", help="greenroom score --content-model DIR")
    source.add_argument("--bin", help="a binary; installs the recommended model in target/models")
    parser.add_argument("--partner", type=int, default=1, help="use the Nth question before each")
    parser.add_argument("--only", nargs="+", metavar="ID", help="check only these questions")
    parser.add_argument("--cache", type=Path, help="keeps results; delete it after a new build")
    parser.add_argument(
        "--at-least", type=float, default=1.0, help="the share of own examples that must pass"
    )
    args = parser.parse_args()
    found = [case for file in args.files for case in cases(file, args.partner)]
    found = [case for case in found if not args.only or case[0]["id"].split("/")[1] in args.only]
    if not found:
        sys.exit("--only names no question of these files")
    command = args.cmd or shlex.join(
        [args.bin, "score", "--content-model", models.installed(args.bin, "content")]
    )
    results = score(command, [one for case in found for one in case[:2]], args.cache)
    own, other = results[::2], results[1::2]
    own_passed, other_passed = [], []
    for (sent, _, partner), of_own, of_other in zip(found, own, other, strict=True):
        own_passed.append(own_example_passes(sent["id"], of_own))
        other_passed.append(other_example_passes(sent["id"], partner, of_other))
    print(f"own examples: {summary(own, own_passed)}")
    print(f"other examples: {summary(other, other_passed)}")
    too_many = 100 * other_passed.count(False) > NEIGHBOURS_PERCENT_MAX * len(other_passed)
    if too_many:
        print(f"FAIL over {NEIGHBOURS_PERCENT_MAX}% have every point of a neighbouring question")
    sys.exit(too_many or sum(own_passed) < args.at_least * len(own_passed))


if __name__ == "__main__":
    main()
