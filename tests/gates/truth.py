#!/usr/bin/env python3
"""Whether what the engine says is so, as JSON: {measure: value}, by the measures of the evaluation kit.

    truth.py KIT GREENROOM

Of answers that nothing was learned from: `tests/insight/held-out.ndjson`, written without a look at the engine. Only contradictions are looked for
in the kit's own answers: of those nothing is learned.
The kit's own command draws every set 300 times for its intervals; a gate needs the figures alone, in seconds.
"""
import importlib.util
import json
import subprocess
import sys
from pathlib import Path

SENT = ("id", "question", "answer", "cv", "earlier")


HELD_OUT = Path(__file__).parents[1] / "insight" / "held-out.ndjson"


def main(kit, greenroom):
    sys.dont_write_bytecode = True
    spec = importlib.util.spec_from_file_location("truth", Path(kit) / "truth.py")
    truth = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(truth)
    teach(truth)
    own = measured(truth, greenroom, [HELD_OUT])
    known = measured(truth, greenroom, sorted((Path(kit) / "data" / "truth").glob("[a-z].ndjson")))
    print(json.dumps({name: known[name] if name.startswith("T5") else value for name, value in own.items()}))


def teach(truth):
    """Teaches the kit's scorer the hints that came after it."""
    known = truth.wrong_statements
    is_wrong = {
        # "Did you answer this too?"
        "answered.part": lambda row: row["answered"] == "clear",
        # "Say a little more."
        "answered.more": lambda row: row["grade"] >= 4,
    }

    def wrong_statements(row, got):
        codes = [hint["code"] for hint in got.get("hints") or [] if hint["code"] in is_wrong]
        return known(row, got) + [("hint", f"{code}: asks for what is there") for code in codes if is_wrong[code](row)]

    truth.wrong_statements = wrong_statements


def measured(truth, greenroom, files):
    lines = [line for file in files for line in file.read_text(encoding="utf-8").splitlines()]
    rows = [json.loads(line) for line in lines if line.strip()]
    asked = [json.dumps({name: row[name] for name in SENT if row.get(name)}) for row in rows]
    said = subprocess.run([greenroom, "score"], input="\n".join(asked) + "\n", capture_output=True, text=True)
    results = [json.loads(line) for line in said.stdout.splitlines()]
    if [result.get("id") for result in results] != [row["id"] for row in rows]:
        sys.exit(f"greenroom score gave other lines than it got: {said.stderr[-400:]}")
    figures, _ = truth.measure(rows, results)
    return {name: value for name, (_, value, _) in figures.items()}


if __name__ == "__main__":
    main(*sys.argv[1:])
