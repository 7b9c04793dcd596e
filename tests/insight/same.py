#!/usr/bin/env python3
"""How far a score moves when the same content is said in another way.

    python3 tests/insight/same.py target/release/greenroom score        with `--reading FILE`: by other weights

`same.ndjson` has model-written answers of many trades, each in plain English and four other ways. None is used for training.
"""
import json
import statistics
import subprocess
import sys
from pathlib import Path

WAYS = ["second_language", "nervous", "spoken", "courteous"]


def main():
    rows = [json.loads(line) for line in Path(__file__).with_name("same.ndjson").open()]
    texts = [(row["question"], row[way]) for row in rows for way in ["answer", *WAYS]]
    lines = [json.dumps({"id": str(at), "question": question, "answer": text}) for at, (question, text) in enumerate(texts)]
    done = subprocess.run(sys.argv[1:], input="\n".join(lines), capture_output=True, text=True, check=True)
    scores = [json.loads(line)["score"] for line in done.stdout.splitlines()]
    each = len(WAYS) + 1
    print(f"{'points that a score moves by':30}{'mean':>8}{'half':>8}{'9 of 10':>8}{'most':>8}{'n':>5}")
    for at, way in enumerate(WAYS, 1):
        pairs = zip(scores[::each], scores[at::each])
        moved = [other - plain for plain, other in pairs if None not in (plain, other)]
        far = sorted(map(abs, moved))
        numbers = [statistics.mean(moved), statistics.median(far), far[len(far) * 9 // 10], far[-1]]
        print(f"{way:30}" + "".join(f"{number:8.1f}" for number in numbers) + f"{len(moved):5}")


if __name__ == "__main__":
    main()
