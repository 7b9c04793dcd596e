"""Checks a few long answers with the real content model. Start it with content-check.sh.

The verdicts are checked against the labels, on answers that the model gets right. The scores are
checked against recorded ones, which shows a numerical fault before it changes a verdict.
"""

import shlex
import sys

import engine
import long
import models
import tellings

# The content score of each row of long.ndjson. After an intended change to the model or the
# scoring, run accuracy.sh and copy the scores that this check prints.
SCORES = {"w-24": 86.045, "w-10": 81.76, "w-37": 0.0, "w-71": 3.455}
# One point is 0.1 in the mean log-odds: twice what tests/bench/content_model.py allows.
DIFFERENCE_MAX = 1.0
# No point is wrongly confirmed, the band fits the answer, an off-topic answer is told so, and a
# sound one gets no warning.
VERDICTS = ("L2", "L5", "L6", "L8", "L9")
# It has told, changed and left-out facts, and none of them is near the threshold.
TELLING = "bakery"


def faults(row: long.Json, result: long.Json) -> list[str]:
    content, recorded = result["content"], SCORES[row["id"]]
    if content["method"] != "model":
        return [f"the method is `{content['method']}`, so the model did not check it"]
    found = []
    if not abs(content["score"] - recorded) <= DIFFERENCE_MAX:
        found.append(f"the recorded score is {recorded}")
    cases = long.count([row], [result])
    found += [f"not among {long.MEASURES[name][0]}" for name in VERDICTS if False in cases[name]]
    if row["kind"] == "sound" and not any(cases["L3"]):
        found.append("no confirmed point has a quote that supports it")
    return found


def main(binary: str) -> None:
    command = shlex.join([binary, "score", "--content-model", models.installed(binary, "content")])
    by_id = {row["id"]: row for row in engine.read_rows(long.ROWS)}
    rows, failed = [by_id[name] for name in SCORES], 0
    for row, result in zip(rows, long.score(command, rows), strict=True):
        found = faults(row, result)
        failed += bool(found)
        summary = f"{row['id']} ({row['kind']}): content score {result['content']['score']}"
        print(f"{'FAIL' if found else 'ok':5} {summary}", *found, sep="\n        ")

    told = [row for row in engine.read_rows(tellings.TUNING_ROWS) if row["id"] == TELLING]
    wrong = tellings.mistakes(tellings.results(command, told)) if told else [f"no row {TELLING}"]
    failed += bool(wrong)
    print(f"{'FAIL' if wrong else 'ok':5} a telling", *wrong, sep="\n        ")
    print(f"{len(rows) + 1 - failed} passed, {failed} failed")
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main(sys.argv[1])
