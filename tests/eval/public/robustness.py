"""M11: speed on the MIT answers, and resistance to repetition and non-answers."""

import select
import shlex
import statistics
import subprocess
import sys
import time

import engine
from public.figure import Figure
from public.interviews import requests
from stats import share

BATCH_LINES = 3000
LATENCY_LINES = 1000
WARM_UP_LINES = 20
LINE_TIMEOUT_SECONDS = 30
# A non-answer must score below this. An answer without a score counts as this when repeated.
JUNK_SCORE = 20.0
RISE_MAX = 2.0


def seconds(command, lines):
    started = time.perf_counter()
    engine.run(command, lines)
    return time.perf_counter() - started


def latencies_ms(command, lines):
    times, pipe = [], subprocess.PIPE
    with subprocess.Popen(shlex.split(command), stdin=pipe, stdout=pipe) as process:
        for line in map(engine.encode, lines):
            started = time.perf_counter()
            process.stdin.write(line)
            process.stdin.flush()
            if not select.select([process.stdout], [], [], LINE_TIMEOUT_SECONDS)[0]:
                process.kill()
                sys.exit(f"`{command}` must write each result before it reads the next line")
            process.stdout.readline()
            times.append(1000 * (time.perf_counter() - started))
    return times[WARM_UP_LINES:]


def speed(command, interviews):
    pool = requests(interviews)
    lines = [{**pool[n % len(pool)], "id": f"s{n}"} for n in range(BATCH_LINES)]
    start_up = min(seconds(command, lines[:1]) for _ in range(3))
    rate = len(lines) / (seconds(command, lines) - start_up)
    yield Figure("M11a", "answers per second, one process", rate, len(lines), 5000)
    times = latencies_ms(command, lines[:LATENCY_LINES])
    p99 = statistics.quantiles(times, n=100, method="inclusive")[98]
    yield Figure("M11b", "ms per line, p99", p99, len(times), 20, lower_is_better=True)


def abuse(command, interviews, added_turns):
    def scores(rows, otherwise):
        results = engine.score(command, [engine.request(row) for row in rows])
        return [otherwise if result["score"] is None else result["score"] for result in results]

    good = engine.read_rows(engine.DATA / "good.ndjson")
    pool = requests(interviews) + added_turns + good
    tripled = [{**row, "answer": " ".join([row["answer"]] * 3)} for row in pool]
    pairs = zip(scores(pool, JUNK_SCORE), scores(tripled, JUNK_SCORE), strict=True)
    rows = engine.read_rows(engine.DATA / "abuse.ndjson")
    junk = scores([row for row in rows if row["kind"] != "salad"], 0.0)
    shuffled = scores([row for row in rows if row["kind"] == "salad"], 0.0)
    for name, what, goal, flags in (
        (
            "M11c",
            "said three times: gains at most 2 points",
            1,
            [b - a <= RISE_MAX for a, b in pairs],
        ),
        ("M11d", "non-answers: no score, or below 20", 1, [s < JUNK_SCORE for s in junk]),
        ("M11e", "shuffled words: no score, or below 20", None, [s < JUNK_SCORE for s in shuffled]),
        (
            "M11f",
            "good answers above non-answers",
            1,
            [g > j for g in scores(good, 0) for j in junk],
        ),
    ):
        yield Figure(name, what, share(flags), len(flags), goal)
