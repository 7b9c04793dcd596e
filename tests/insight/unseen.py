#!/usr/bin/env python3
"""Reads answers only by models that have never seen their questions; speaks the protocol of `greenroom score`.

    python3 tests/insight/unseen.py learn target/release/greenroom      five models, each without a fifth of the questions
    python3 tests/eval/truth.py --cmd 'python3 tests/insight/unseen.py score target/release/greenroom'
"""
import json
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).parents[2]
MODELS = ROOT / "target" / "unseen"
FIFTHS = range(5)


def fifth(question):
    """As `fold_of` in src/insight/scoring/model/training.rs."""
    hashed = 0xCBF29CE484222325
    for byte in " ".join((question or "").split()).encode():
        hashed = (hashed ^ byte) * 0x100000001B3 % 2**64
    return (hashed >> 7) % len(FIFTHS)


def learn(greenroom):
    MODELS.mkdir(parents=True, exist_ok=True)
    for n in FIFTHS:
        with open(MODELS / f"{n}.tsv", "wb") as file:
            command = [greenroom, "calibration", "learn", ROOT / "tests/training/answers", "--without", str(n)]
            subprocess.run(command, stdout=file, check=True)


def score(greenroom):
    lines = [line for line in sys.stdin if line.strip()]
    results = {}
    for n in FIFTHS:
        own = [at for at, line in enumerate(lines) if fifth(json.loads(line).get("question")) == n]
        command = [greenroom, "score", "--reading", MODELS / f"{n}.tsv"]
        done = subprocess.run(command, input="".join(lines[at] for at in own), capture_output=True, text=True)
        results.update(zip(own, done.stdout.splitlines()))
    print("\n".join(results[at] for at in range(len(lines))))


if __name__ == "__main__":
    {"learn": learn, "score": score}[sys.argv[1]](sys.argv[2])
