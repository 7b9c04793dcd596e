#!/usr/bin/env python3
"""Measures whether Greenroom's score and feedback follow what an answer says.

C1 and C2 need public data sets and are measured only if a --data folder holds them.
README.md describes the sets.
"""

import argparse
import itertools
import json
import statistics
from pathlib import Path

import engine
from stats import pearson, share, spearman

SETS = ("mohler", "scients", "pairs", "kits")
# id: (description, goal without a model, goal with the content model). C7 is an upper bound.
GOALS = {
    "C1": ("score against people's grades, Mohler (Pearson)", 0.50, 0.60),
    "C2": ("correct against other answers, SciEntsBank (AUC)", 0.76, 0.82),
    "C3": ("pairs in the right order", 0.75, 0.90),
    "C4": ("kit answers: score against grade (Spearman)", 0.52, 0.68),
    "C5": ("kit answers: covered points, precision", None, 0.85),
    "C6": ("kit answers: covered points, recall", None, 0.50),
    "C7": ("right answers marked as contradicted", 0.02, 0.02),
    "C8": ("wrong explanations marked as contradicted", None, 0.70),
}


def load(folders, name):
    files = [folder / f"{name}.ndjson" for folder in folders]
    return engine.read_rows(*(file for file in files if file.exists()))


def score(result):
    """The score that a user sees. An answer without one counts by its content score, else as 0."""
    scores = (result.get("score"), (result.get("content") or {}).get("score"))
    return next((value for value in scores if value is not None), 0.0)


def statuses(result):
    return [point["status"] for point in (result.get("content") or {}).get("points") or []]


def auc(high, low):
    return statistics.mean((a > b) + (a == b) / 2 for a, b in itertools.product(high, low))


def rate(flags):
    return share(flags), len(flags)


def measure(command, sets, with_rubric):
    """{id: (value, n)} for the sets that have rows."""

    def scored(name, *rubric, answer="answer"):
        fields = ("question", *rubric) if with_rubric else ("question",)
        requests = [
            {"id": str(n), "answer": row[answer], **{field: row[field] for field in fields}}
            for n, row in enumerate(sets[name])
        ]
        return list(zip(sets[name], engine.score(command, requests), strict=True))

    figures, right = {}, []
    if mohler := scored("mohler", "reference"):
        grades = [row["grade"] for row, _ in mohler]
        figures["C1"] = pearson([score(got) for _, got in mohler], grades), len(mohler)
        right += [got for row, got in mohler if row["grade"] >= 4.5]
    if scients := scored("scients", "reference"):
        correct = [got for row, got in scients if row["label"] == "correct"]
        other = [got for row, got in scients if row["label"] != "correct"]
        figures["C2"] = auc(map(score, correct), map(score, other)), len(scients)
        right += correct
    if better := scored("pairs", "looks_for", answer="better"):
        worse = scored("pairs", "looks_for", answer="worse")
        both = zip(better, worse, strict=True)
        ordered = [(row["kind"], score(a) > score(b)) for (row, a), (_, b) in both]
        figures["C3"] = rate([ok for _, ok in ordered])
        for kind in {kind for kind, _ in ordered}:
            figures[f"C3 {kind}"] = rate([ok for its_kind, ok in ordered if its_kind == kind])
        false = [got for row, got in worse if row["kind"] == "wrong_fact"]
        figures["C8"] = rate(["contradicted" in statuses(got) for got in false])
        right += [got for _, got in better]
    if kits := scored("kits", "kit_id", "question_id"):
        grades = [row["grade"] for row, _ in kits]
        figures["C4"] = spearman([score(got) for _, got in kits], grades), len(kits)
        points = [
            (bool(covered), status == "covered")
            for row, got in kits
            for covered, status in itertools.zip_longest(row["covers"], statuses(got))
        ]
        figures["C5"] = rate([covered for covered, reported in points if reported])
        figures["C6"] = rate([reported for covered, reported in points if covered])
        right += [got for row, got in kits if row["grade"] >= 4]
    figures["C7"] = rate(["contradicted" in statuses(got) for got in right])
    return dict(sorted(figures.items()))


def verdict(name, value, goal):
    if goal is None:
        return ""
    met = value is not None and (value <= goal if name == "C7" else value >= goal)
    return f"goal {goal:.2f} {'met' if met else 'MISSED'}"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cmd", default="greenroom score")
    parser.add_argument(
        "--data", action="append", type=Path, help="folder of sets; default: data/content"
    )
    parser.add_argument("--no-rubric", action="store_true", help="send question and answer only")
    parser.add_argument("--json", type=Path, help="also write the figures to this file")
    args = parser.parse_args()
    folders = args.data or [engine.DATA / "content"]
    for folder in folders:
        if not any((folder / f"{name}.ndjson").exists() for name in SETS):
            parser.error(f"{folder} holds none of {', '.join(f'{n}.ndjson' for n in SETS)}")
    sets = {name: load(folders, name) for name in SETS}
    figures = measure(args.cmd, sets, not args.no_rubric)
    for name, (value, n) in figures.items():
        what, lexical_goal, model_goal = GOALS.get(name, ("", None, None))
        goal = model_goal if "--content-model" in args.cmd else lexical_goal
        shown = "-" if value is None else f"{value:.3f}"
        print(f"{name:15} {what:50} {shown:>6}  n={n:<5} {verdict(name, value, goal)}")
    if absent := [name for name in SETS if not sets[name]]:
        print(f"not measured: {', '.join(absent)} (see tests/eval/README.md)")
    if args.json:
        values = {name: {"value": value, "n": n} for name, (value, n) in figures.items()}
        args.json.write_text(json.dumps(values, indent=1))


if __name__ == "__main__":
    main()
