#!/usr/bin/env python3
"""Checks that scoring is deterministic (M9) and exact (M10). Exits with 1 if a line fails."""

import argparse
import functools
import json
import random
import sys

import engine
import protocol

ENVIRONMENTS = ({"TZ": "Asia/Tokyo", "LC_ALL": "C"}, {"TZ": "UTC", "LC_ALL": "C.UTF-8"})
STYLES = ("answer", "second_language", "nervous", "spoken", "courteous")
UNICODE_PREFIX = "uni-"
MEASURES = {
    "M9a": "same bytes in another time zone and locale",
    "M9b": "same bytes with the lines shuffled",
    "M10a": "baseline + drivers = score, within 1e-6",
    "M10b": "spans lie inside the answer",
    "M10c": "evidence ends on word boundaries among emoji, accents and CJK",
    "M10d": "results follow the output format",
    "M10e": "one calibration for all lines",
}


def all_requests():
    """Model-written answers: with and without a CV, earlier answers and a duration."""
    edge_cases = [engine.DATA / f"{name}.ndjson" for name in ("unicode", "abuse", "good")]
    rows = engine.read_rows(*edge_cases, *engine.TRUTH_FILES, engine.INSIGHT / "held-out.ndjson")
    requests = [engine.request(row) for row in rows]
    for n, row in enumerate(engine.read_rows(engine.INSIGHT / "same.ndjson")):
        requests += [
            {
                "id": f"same-{n}-{style}",
                "question": row["question"],
                "answer": row[style],
                "duration_s": 20.25 + n,
            }
            for style in STYLES
        ]
    return requests


def reject_constant(name):
    raise ValueError(f"{name} is not JSON")


def check(requests, run):
    """{measure: [(request id, passed)]}. `run(requests, env)` returns the output lines."""
    found = {name: [] for name in MEASURES}
    ids = [request["id"] for request in requests]
    first = run(requests, None)
    for env in ENVIRONMENTS:
        found["M9a"] += [
            (i, a == b) for i, a, b in zip(ids, first, run(requests, env), strict=True)
        ]
    order = random.Random(9).sample(range(len(requests)), len(requests))
    shuffled = run([requests[n] for n in order], None)
    found["M9b"] = [(ids[n], first[n] == line) for n, line in zip(order, shuffled, strict=True)]
    results = [json.loads(line, parse_constant=reject_constant) for line in first]
    for request, result in zip(requests, results, strict=True):
        name, text = request["id"], request["answer"]
        broken = protocol.violations(request, result)
        found["M10d"].append((f"{name} {broken}", not broken))
        if broken:
            continue
        if result["status"] == "scored":
            found["M10a"].append((name, protocol.adds_up(result)))
        evidence = protocol.evidence(result)
        spans = evidence + result["sentences"]
        found["M10b"] += [(name, protocol.is_inside(span, text)) for span in spans]
        if name.startswith(UNICODE_PREFIX):
            found["M10c"] += [(name, not protocol.splits_word(span, text)) for span in evidence]
        found["M10e"].append((name, result["calibration"] == results[0].get("calibration")))
    return found


def failed(found):
    """A measure that checked nothing has failed too."""
    return [name for name, cases in found.items() if not cases or not all(ok for _, ok in cases)]


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cmd", default="greenroom score")
    found = check(all_requests(), functools.partial(engine.run, parser.parse_args().cmd))
    failures = failed(found)
    for name, cases in found.items():
        wrong = [case for case, ok in cases if not ok]
        mark = "FAIL" if name in failures else "ok"
        print(f"{mark:4} {name:4} {MEASURES[name]}: {len(cases) - len(wrong)} of {len(cases)}")
        if wrong:
            print(f"     first failure: {wrong[0]}")
    print(f"{len(found) - len(failures)} passed, {len(failures)} failed")
    sys.exit(1 if failures else 0)


if __name__ == "__main__":
    main()
