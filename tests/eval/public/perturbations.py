"""M7: how the score moves when one turn is added to an interview of Beyond the Resume."""

import engine
from public.figure import Figure
from stats import interval, share

# Points by which a score may move when the added turn carries no evidence.
TOLERANCE = 2.0
RETRACTION = "-debase"
RANKED = (("high", "medium"), ("high", "low"), ("medium", "low"))


def base_turns(base):
    turns, question = [], None
    for turn in base["turns"]:
        if turn["role"] == "interviewer":
            question = turn["message"]
        else:
            turns.append({"question": question, "answer": turn["message"]})
    return turns


def variants(base, tests):
    """{kind: added turns}. A retraction follows the turn that it retracts; "" adds nothing."""
    own = {test["kind"]: test for test in tests if test["base"] == base["id"]}
    added = {"": []}
    for kind, test in own.items():
        before = [own[kind.removesuffix(RETRACTION)]] if kind.endswith(RETRACTION) else []
        added[kind] = [*before, test]
    return added


def score_variants(command, bases, tests):
    """By (base, kind): the score as one answer, the mean by turn, and the last turn's score."""
    requests, turn_ids = {}, {}
    for base in bases:
        asked = [turn["message"] for turn in base["turns"] if turn["role"] == "interviewer"]
        for kind, added in variants(base, tests).items():
            turns = base_turns(base) + added
            answers = [turn["answer"] for turn in turns]
            requests[f"{base['id']}/{kind}"] = {
                "question": "\n".join(asked + [turn["question"] for turn in added]),
                "answer": "\n".join(answers),
                "role": base["role"],
            }
            ids = [turn.get("id", f"{base['id']}#{n}") for n, turn in enumerate(turns)]
            turn_ids[base["id"], kind] = ids
            for n, turn in enumerate(turns):
                text = {"question": turn["question"], "answer": turn["answer"]}
                requests[ids[n]] = {**text, "role": base["role"], "earlier": answers[:n] or None}
    results = engine.score(command, [{"id": name, **rest} for name, rest in requests.items()])
    scores = {result["id"]: result["score"] for result in results}

    def weighted_mean(ids):
        words = {i: len(requests[i]["answer"].split()) for i in ids if scores[i] is not None}
        return sum(scores[i] * n for i, n in words.items()) / sum(words.values()) if words else None

    return (
        {(base, kind): scores[f"{base}/{kind}"] for base, kind in turn_ids},
        {key: weighted_mean(ids) for key, ids in turn_ids.items()},
        {key: scores[ids[-1]] for key, ids in turn_ids.items()},
    )


def moves_as_expected(test, scores):
    base, kind = test["base"], test["kind"]
    after = scores[base, kind]
    if test["expect"] == "between":
        low, high = scores[base, "low-evidence"], scores[base, "high-evidence"]
        return None not in (low, after, high) and low < after < high
    before = scores[base, kind.removesuffix(RETRACTION) if kind.endswith(RETRACTION) else ""]
    if before is None or after is None:
        return False
    change = after - before
    return {"same": abs(change) <= TOLERANCE, "up": change > 0, "down": change < 0}[test["expect"]]


def measure(command, bases, tests):
    whole, by_turn, last_turn = score_variants(command, bases, tests)
    for suffix, scores in (("", whole), (".turns", by_turn)):
        for name, what, invariant, goal in (
            ("M7i", "a turn without evidence moves at most 2 points", True, 1.0),
            ("M7d", "evidence moves the score in the expected direction", False, 0.85),
        ):
            some = [test for test in tests if (test["expect"] == "same") == invariant]
            hits = [moves_as_expected(test, scores) for test in some]
            span = interval(share, hits, [test["base"] for test in some])
            yield Figure(
                name + suffix, what, share(hits), len(hits), None if suffix else goal, span
            )
    wins, groups = [], []
    for base in bases:
        for levels in RANKED:
            better, worse = (last_turn[base["id"], f"{level}-evidence"] for level in levels)
            if None not in (better, worse):
                wins.append((better > worse) + (better == worse) / 2)
                groups.append(base["id"])
    span = interval(share, wins, groups)
    yield Figure(
        "M7p", "the better of two answers scores higher", share(wins), len(wins), None, span
    )
