#!/usr/bin/env python3
"""Measures how often Greenroom's statements about an answer match its model-made labels.

README.md describes the rows and the measures.
"""

import argparse
import collections
import json
import random
import re
import sys
from pathlib import Path

import engine
from stats import central, macro_f1, share, spearman

# Hints that ask for a part of a story, with the label that says the part is already there.
PART_HINTS = {
    "structure.result": "result",
    "structure.action": "action",
    "structure.situation": "setting",
    "ownership.own_part": "own_part",
    "trade_off.weigh": "alternative",
}
STORY_HINTS = {*PART_HINTS, "length.short", "quantified.measure"}
KNOWN_HINTS = STORY_HINTS | {
    "answered.declined",
    "answered.more",
    "answered.part",
    "ownership.limited",
    "quantified.implausible",
    "relevance.focus",
    "specificity.vague",
}
# id: (description, goal)
MEASURES = {
    "T1": ("answers with no wrong statement", 0.90),
    "T2": ("wrong statements per answer", 0.15),
    "T3": ("answered clear/partial/declined, macro-F1", 0.70),
    "T4p": ("sentence labels, precision", 0.92),
    "T4r": ("sentence labels, recall", 0.65),
    "T5p": ("contradictions, precision", 0.95),
    "T5r": ("contradictions, recall", 0.50),
    "T6": ("score against the model-labelled grade, Spearman", 0.75),
    "T7": ("incomplete answers that get a hint for a missing part", 0.60),
    "T8": ("pairs two or more grades apart in the wrong order", 0.08),
}
LOWER_IS_BETTER = ("T2", "T8")


def sentence_spans(text):
    """A sentence ends at . ! ? before a space or the end, and at a line end."""
    spans, start = [], 0
    for end in [m.end() for m in re.finditer(r"[.!?]+(?=\s|$)|\n+", text)] + [len(text)]:
        piece = text[start:end]
        if re.search(r"\w", piece):
            spans.append((end - len(piece.lstrip()), start + len(piece.rstrip())))
        start = end
    return spans


def labelled_sentences(row):
    """(span, acceptable labels) for each sentence of the answer."""
    labels = [label.split("|") for label in row["sentences"]]
    return list(zip(sentence_spans(row["answer"]), labels, strict=False))


def label_at(result, span):
    """The label of the engine's sentence that covers most of the span; None for `other`."""
    best, label = 0, None
    for sentence in result.get("sentences") or []:
        overlap = min(sentence["to"], span[1]) - max(sentence["from"], span[0])
        if overlap > best:
            best, label = overlap, sentence.get("star")
    return None if label == "other" else label


def hint_error(row, hint):
    """Why the hint is wrong for this answer, or None."""
    code = hint["code"]
    if code == "answered.declined" and row["answered"] != "declined":
        return "treats an answer as a refusal"
    if code in ("relevance.focus", "answered.part") and row["answered"] == "clear":
        return "the question was answered in full"
    if code in STORY_HINTS and row["kind"] != "story":
        return "asks for a story, but the question does not"
    if code in PART_HINTS and row["has"].get(PART_HINTS[code]):
        return "asks for a part that is there"
    if code in ("length.short", "answered.more") and row["grade"] >= 4:
        return "asks a good answer for more"
    if code == "quantified.measure" and hint.get("from") is not None:
        for (start, end), labels in labelled_sentences(row):
            if start <= hint["from"] < end and "result" not in labels:
                return "asks for a number on a sentence that is not a result"
    return None


def wrong_statements(row, result):
    """(kind, explanation) for each statement of the result that the labels contradict."""
    wrong = []
    answered = result.get("answered") or {}
    if answered.get("label") not in (None, row["answered"]):
        wrong.append(("answered", f"says {answered['label']}, expected {row['answered']}"))
    if answered.get("missed") and not row["missing"]:
        wrong.append(("missed", f"reports {answered['missed'][:6]}, but nothing is missing"))
    for span, labels in labelled_sentences(row):
        label = label_at(result, span)
        if label is not None and label not in labels:
            quote = row["answer"][span[0] : span[1]][:70]
            wrong.append(("label", f"says {label}, expected {'|'.join(labels)}: {quote!r}"))
    for hint in result.get("hints") or []:
        if error := hint_error(row, hint):
            wrong.append(("hint", f"{hint['code']}: {error}"))
    if result.get("conflicts") and not row["conflict"]:
        wrong.append(("conflict", f"reports {result['conflicts'][0].get('rule')}, expected none"))
    return wrong


def got_needed_hint(row, result):
    """Whether a hint asks for something that the answer lacks; None if it lacks nothing."""
    needed = set()
    if row["answered"] == "declined":
        needed = {"answered.declined"}
    elif row["kind"] == "story":
        missing = [part for part in ("result", "action", "own_part") if not row["has"].get(part)]
        needed = {code for code, part in PART_HINTS.items() if part in missing}
    codes = {hint["code"] for hint in result.get("hints") or []}
    return bool(codes & needed) if needed else None


def measure(pairs):
    """{id: (value, n)} for pairs of a row and its result."""

    def rate(flags):
        return share(flags) or 0.0, len(flags)

    errors = [len(wrong_statements(row, result)) for row, result in pairs]
    answered = [(r["answered"], (g.get("answered") or {}).get("label")) for r, g in pairs]
    labels = [(label_at(g, span), ok) for r, g in pairs for span, ok in labelled_sentences(r)]
    with_context = [(r, g) for r, g in pairs if r.get("cv") or r.get("earlier")]
    conflicts = [(bool(r["conflict"]), bool(g.get("conflicts"))) for r, g in with_context]
    graded = [(-1.0 if g.get("score") is None else g["score"], r["grade"]) for r, g in pairs]
    hinted = [got_needed_hint(row, result) for row, result in pairs]
    apart = [(a, b) for n, a in enumerate(graded) for b in graded[:n] if abs(a[1] - b[1]) >= 2]
    return {
        "T1": rate([count == 0 for count in errors]),
        "T2": (sum(errors) / len(pairs), len(pairs)),
        "T3": (macro_f1(answered, ("clear", "partial", "declined")), len(pairs)),
        "T4p": rate([label in ok for label, ok in labels if label is not None]),
        "T4r": rate([label in ok for label, ok in labels if "other" not in ok]),
        "T5p": rate([real for real, reported in conflicts if reported]),
        "T5r": rate([reported for real, reported in conflicts if real]),
        "T6": (spearman(*zip(*graded, strict=True)), len(pairs)),
        "T7": rate([flag for flag in hinted if flag is not None]),
        "T8": rate([(a[0] - b[0]) * (a[1] - b[1]) <= 0 for a, b in apart]),
    }


def intervals(pairs, draws):
    draw = random.Random(7)
    samples = [measure([draw.choice(pairs) for _ in pairs]) for _ in range(draws)]
    return {name: central([s[name][0] for s in samples]) if draws else None for name in MEASURES}


def print_table(figures):
    print(f"{'':4} {'measure':54} {'result':>7} {'95 %':>11} {'goal':>5} {'n':>6}")
    for name, (what, goal) in MEASURES.items():
        value, n, span = (figures[name][key] for key in ("value", "n", "interval"))
        met = value <= goal if name in LOWER_IS_BETTER else value >= goal
        shown = f"{span[0]:.2f}..{span[1]:.2f}" if span else ""
        verdict = "met" if met else "MISSED"
        print(f"{name:4} {what:54} {value:7.3f} {shown:>11} {goal:5.2f} {n:6}  {verdict}")


def print_errors(pairs, examples):
    wrong = [(row, found) for row, result in pairs if (found := wrong_statements(row, result))]
    kinds = collections.Counter(kind for _, found in wrong for kind, _ in found)
    print("wrong statements by kind:", dict(kinds.most_common()))
    codes = {hint["code"] for _, result in pairs for hint in result.get("hints") or []}
    if unknown := sorted(c for c in codes - KNOWN_HINTS if not c.startswith("wording.")):
        print("hints that are not judged (add a rule to hint_error):", ", ".join(unknown))
    for row, found in wrong[:examples]:
        print(f"\n{row['id']} ({row['kind']}, grade {row['grade']}) {row['question'][:100]}")
        print(f"  {row['answer'][:160]}")
        for kind, text in found:
            print(f"  - {kind}: {text}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--cmd", default="greenroom score")
    parser.add_argument("--data", action="append", help="NDJSON file; default: data/truth")
    parser.add_argument("--kind", help="only this kind of question")
    parser.add_argument("--show", type=int, default=0, help="print this many wrong examples")
    parser.add_argument("--draws", type=int, default=300, help="bootstrap draws; 0 for none")
    parser.add_argument("--json", type=Path, help="also write the figures to this file")
    args = parser.parse_args()
    rows = engine.read_rows(*(args.data or engine.TRUTH_FILES))
    rows = [row for row in rows if args.kind in (None, row["kind"])]
    if not rows:
        sys.exit("no rows to measure; check --data and --kind")
    results = engine.score(args.cmd, [engine.request(row) for row in rows])
    pairs = list(zip(rows, results, strict=True))
    spans = intervals(pairs, args.draws)
    figures = {
        name: {"value": value, "n": n, "interval": spans[name]}
        for name, (value, n) in measure(pairs).items()
    }
    print_table(figures)
    print_errors(pairs, args.show)
    if args.json:
        args.json.write_text(json.dumps(figures, indent=1))


if __name__ == "__main__":
    main()
