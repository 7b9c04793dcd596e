"""M1 to M3: the engine's signals against crowd workers' ratings of the MIT interviews."""

import math
import statistics

import numpy as np

import engine
from public import ridge
from public.figure import Figure
from stats import interval, pearson, spearman

SPLITS = 1000
# (id, rating, goal)
FITTED = (
    ("M1", "Overall", 0.68),
    ("M1b", "RecommendHiring", 0.68),
    ("M2", "StructuredAnswers", 0.70),
    ("M3", "NoFillers", 0.78),
)
# (id, rating, feature, sign)
UNFITTED = (
    ("M1.raw", "Overall", "score", 1),
    ("M2.raw", "StructuredAnswers", "structure", 1),
    ("M3.raw", "NoFillers", "filler_rate", -1),
)


def requests(interviews):
    return [
        {
            "id": f"{interview['id']}-q{answer['q']}",
            **{field: answer[field] for field in ("question", "answer", "duration_s")},
        }
        for interview in interviews
        for answer in interview["answers"]
    ]


def mean(values):
    known = [value for value in values if value is not None]
    return statistics.fmean(known) if known else math.nan


def features(answers, results):
    """The mean of each signal and of the score, the total length and the pace."""
    names = results[0]["signals"]
    found = {name: mean(r["signals"][name]["value"] for r in results) for name in names}
    words = [result["signals"]["length_words"]["value"] or 0 for result in results]
    timed = [(n, a["duration_s"]) for n, a in zip(words, answers, strict=True) if a["duration_s"]]
    return found | {
        "score": mean(result["score"] for result in results),
        "total_words": sum(words),
        "log_total_words": math.log1p(sum(words)),
        "pace": 60 * sum(n for n, _ in timed) / sum(s for _, s in timed) if timed else math.nan,
    }


def cross_validate(x, y, people):
    """Mean r per target over 80/20 splits by person, and the mean held-out predictions."""
    rng, unique = np.random.default_rng(20), np.unique(people)
    total, times, correlations = np.zeros_like(y), np.zeros(len(y)), []
    for _ in range(SPLITS):
        test = np.isin(people, rng.choice(unique, max(2, len(unique) // 5), replace=False))
        guess = ridge.predict(x[~test], y[~test], people[~test], x[test], rng)
        columns = zip(guess.T.tolist(), y[test].T.tolist(), strict=True)
        correlations.append([pearson(predicted, rated) for predicted, rated in columns])
        total[test] += guess
        times[test] += 1
    return np.mean(correlations, axis=0).tolist(), total / np.maximum(times, 1)[:, None]


def measure(command, interviews):
    results = iter(engine.score(command, requests(interviews)))
    table = [features(i["answers"], [next(results) for _ in i["answers"]]) for i in interviews]
    people = [interview["person"] for interview in interviews]
    x = np.array([list(row.values()) for row in table], float)
    y = np.array([[i["ratings"][rating] for _, rating, _ in FITTED] for i in interviews], float)
    mean_r, held_out = cross_validate(x, y, np.array(people))
    for n, (name, rating, goal) in enumerate(FITTED):
        pairs = list(zip(held_out[:, n].tolist(), y[:, n].tolist(), strict=True))
        span = interval(lambda some: pearson(*zip(*some, strict=True)), pairs, people)
        yield Figure(name, f"MIT {rating}, r by person", mean_r[n], len(pairs), goal, span)

    def rho(pairs):
        return spearman(*zip(*pairs, strict=True))

    for name, rating, feature, sign in UNFITTED:
        known = [n for n, row in enumerate(table) if math.isfinite(row[feature])]
        pairs = [(sign * table[n][feature], interviews[n]["ratings"][rating]) for n in known]
        span = interval(rho, pairs, [people[n] for n in known])
        what = f"unfitted: {feature} with {rating}, rho"
        yield Figure(name, what, rho(pairs), len(pairs), None, span)
