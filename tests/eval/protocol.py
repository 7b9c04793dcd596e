"""Checks one result of `greenroom score` against the documented output format."""

import math
import re

SIGNALS = {
    "causal",
    "filler_rate",
    "length_words",
    "ownership",
    "pause_share",
    "quantified_evidence",
    "relevance",
    "specificity",
    "structure",
    "trade_off",
    "words_per_minute",
}
SENTENCE_LABELS = {"situation", "task", "action", "result", "reflection", "other"}


def is_number(value):
    return type(value) in (int, float) and math.isfinite(value)


def evidence(result):
    return [span for signal in result["signals"].values() for span in signal["evidence"]]


def is_inside(span, text):
    """Spans count Unicode code points."""
    start, end = span["from"], span["to"]
    return type(start) is int and type(end) is int and 0 <= start < end <= len(text)


def splits_word(span, text):
    edges = [at for at in (span["from"], span["to"]) if at > 0]
    return any(re.fullmatch(r"[A-Za-z0-9]{2}", text[at - 1 : at + 1]) for at in edges)


def adds_up(result):
    points = math.fsum(driver["points"] for driver in result["drivers"])
    return abs(result["baseline"] + points - result["score"]) <= 1e-6


def violations(request, result):
    """The names of the fields that break the format."""
    checks = {
        "id": lambda: result["id"] == request["id"] and "error" not in result,
        "status": lambda: result["status"] in ("scored", "insufficient"),
        "score": lambda: (
            is_number(result["score"]) and 0 <= result["score"] <= 100
            if result["status"] == "scored"
            else result["score"] is None
        ),
        "baseline": lambda: result["status"] != "scored" or is_number(result["baseline"]),
        "calibration": lambda: (
            isinstance(result["calibration"]["version"], str)
            and re.fullmatch(r"[0-9a-f]{64}", result["calibration"]["sha256"])
        ),
        "signals": lambda: (
            result["signals"].keys() >= SIGNALS
            and all(s["value"] is None or is_number(s["value"]) for s in result["signals"].values())
            and all(isinstance(s["evidence"], list) for s in result["signals"].values())
            and all(isinstance(span["rule"], str) for span in evidence(result))
        ),
        "sentences": lambda: is_list_of(result["sentences"], is_sentence),
        "drivers": lambda: is_list_of(result["drivers"], is_driver),
        "answered": lambda: result["answered"]["label"] in ("clear", "partial", "declined", None),
        "conflicts": lambda: is_list_of(result["conflicts"], is_conflict),
    }
    return [name for name, check in checks.items() if not passes(check)]


def passes(check):
    """A missing field or a wrong type fails the check."""
    try:
        return bool(check())
    except (KeyError, TypeError, AttributeError):
        return False


def is_list_of(items, is_valid):
    return isinstance(items, list) and all(map(is_valid, items))


def is_sentence(sentence):
    return sentence["star"] in SENTENCE_LABELS and isinstance(sentence["weak"], list)


def is_driver(driver):
    return isinstance(driver["signal"], str) and is_number(driver["points"])


def is_conflict(conflict):
    return (
        isinstance(conflict["a"], dict)
        and isinstance(conflict["b"], dict)
        and isinstance(conflict["rule"], str)
        and conflict["severity"] in ("minor", "material")
    )
