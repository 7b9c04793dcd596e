"""M4, M5, M6 and M8: single outputs of the engine against the labels of public sets."""

import collections

import engine
from public.figure import Figure
from stats import interval, macro_f1, pearson, share


def score_texts(command, rows):
    return engine.score(command, [{"id": row["id"], "answer": row["text"]} for row in rows])


def figure(name, what, goal, statistic, items, groups=None):
    return Figure(
        name, what, statistic(items), len(items), goal, interval(statistic, items, groups)
    )


def main_label(result):
    """The label that covers most characters. The STAR set counts a task as a situation."""
    characters = collections.Counter()
    for sentence in result["sentences"]:
        label = "situation" if sentence["star"] == "task" else sentence["star"]
        characters[label] += sentence["to"] - sentence["from"]
    return max(characters, key=characters.get, default=None)


def star(command, rows):
    def f1(pairs):
        return macro_f1(pairs, ("situation", "action", "result"))

    results = score_texts(command, rows)
    pairs = [(row["label"], main_label(got)) for row, got in zip(rows, results, strict=True)]
    yield figure("M4", "STAR sentence label, macro-F1", 0.85, f1, pairs)


def evasion(command, rows):
    def f1(pairs):
        return macro_f1(pairs, ("clear", "partial", "declined"))

    results = engine.score(command, [engine.request(row) for row in rows])
    pairs = [(r["clarity"], g["answered"]["label"]) for r, g in zip(rows, results, strict=True)]
    answers = [row["answer"] for row in rows]
    yield figure("M5", "answered clear/partial/declined, macro-F1", 0.55, f1, pairs, answers)


def specificity(command, rows):
    def correlation(pairs):
        return pearson(*zip(*pairs, strict=True))

    domains = collections.defaultdict(list)
    for row, result in zip(rows, score_texts(command, rows), strict=True):
        domains[row["domain"]].append((result["signals"]["specificity"]["value"] or 0, row["mean"]))
    for domain, pairs in sorted(domains.items()):
        yield figure(
            f"M6.{domain}", "specificity with the mean rating, r", 0.78, correlation, pairs
        )


def contradictions(command, rows):
    requests = [{"id": row["id"], "answer": row["b"], "earlier": [row["a"]]} for row in rows]
    results = zip(rows, engine.score(command, requests), strict=True)
    pairs = [(row["label"] == "contradiction", bool(got["conflicts"])) for row, got in results]
    correct = [real for real, reported in pairs if reported]
    found = [reported for real, reported in pairs if real]
    yield figure("M8p", "contradictions in SICK, precision", 0.90, share, correct)
    yield figure("M8r", "contradictions in SICK, recall", None, share, found)
