"""Statistics that the scorers share. Standard library only."""

import collections
import math
import random
import statistics


def pearson(a, b):
    """0 where a side is constant."""
    return statistics.correlation(a, b) if len(set(a)) > 1 and len(set(b)) > 1 else 0.0


def ranks(values):
    """Tied values share the mean of their ranks."""
    rank, below = {}, 0
    for value, count in sorted(collections.Counter(values).items()):
        rank[value] = below + (count - 1) / 2
        below += count
    return [rank[value] for value in values]


def spearman(a, b):
    return pearson(ranks(a), ranks(b))


def macro_f1(pairs, labels):
    """Pairs are (expected, predicted). A prediction outside `labels` counts as wrong."""
    scores = []
    for label in labels:
        hits = sum(a == b == label for a, b in pairs)
        wrong = sum((a == label) != (b == label) for a, b in pairs)
        scores.append(2 * hits / (2 * hits + wrong) if hits + wrong else 1.0)
    return statistics.mean(scores)


def share(flags):
    """The share of true flags, or None if there are no flags."""
    return sum(flags) / len(flags) if flags else None


def interval(statistic, items, groups=None, draws=1000):
    """Seeded 95 % bootstrap interval. Items of one group are drawn together."""
    members = collections.defaultdict(list)
    for item, group in zip(items, groups or range(len(items)), strict=True):
        members[group].append(item)
    clusters, draw, values = list(members.values()), random.Random(7), []
    for _ in range(draws):
        picked = draw.choices(clusters, k=len(clusters))
        value = statistic([item for cluster in picked for item in cluster])
        if value is not None and math.isfinite(value):
            values.append(value)
    return central(values) if len(values) >= draws / 2 else None


def central(values):
    """The range that holds the middle 95 % of the values."""
    ordered = sorted(values)
    return ordered[int(0.025 * len(ordered))], ordered[int(0.975 * len(ordered)) - 1]
