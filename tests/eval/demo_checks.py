#!/usr/bin/env python3
"""Stores the content models' results for the demo's answers in assets/demo/checks.json.

Run it after changing those answers, their rubrics, the models or their thresholds.
It needs Python 3.11.
"""

import argparse
import json
import sys
from pathlib import Path

import tomllib

import engine

ASSETS = Path(__file__).resolve().parents[2] / "assets"
RUBRIC = ("looks_for", "reference", "red_flags")


def read(path: str) -> dict:
    return tomllib.loads((ASSETS / path).read_text("utf-8"))


def samples() -> list[tuple[str, str, str]]:
    """The kit, question and text of each answer: the replayed practice's, then the class's."""
    script, group = read("demo/interview.toml"), read("demo/class.toml")
    own = [(script["interview"]["kit"], it["question"], it["text"]) for it in script["answers"]]
    return own + [
        (group["kit"], name, text)
        for member in group["members"]
        for name, text in zip(group["questions"], member.get("answers", []), strict=False)
    ]


def checks(command: str, answers: list[tuple[str, str, str]]) -> list[dict[str, object]]:
    """Each answer with what it was checked against, so that a test can detect a stale result."""
    requests = [
        {"id": str(n), "kit_id": kit, "question_id": name, "answer": text}
        for n, (kit, name, text) in enumerate(answers)
    ]
    found = []
    for result, (kit, name, text) in zip(engine.score(command, requests), answers, strict=True):
        content = result["content"]
        if content["method"] != "model":
            sys.exit(f"no model checked the answer to `{name}`; add --content-model DIR to --cmd")
        question = next(it for it in read(f"kits/{kit}.toml")["questions"] if it["id"] == name)
        rubric = {field: question[field] for field in RUBRIC if field in question}
        asked = {"question": question["text"], "rubric": rubric, "answer": text}
        found.append({**asked, "content": content})
    return found


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cmd", required=True, help="greenroom score --content-model DIR")
    text = json.dumps(checks(parser.parse_args().cmd, samples()), ensure_ascii=False, indent=2)
    (ASSETS / "demo/checks.json").write_text(text + "\n", "utf-8")


if __name__ == "__main__":
    main()
