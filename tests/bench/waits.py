#!/usr/bin/env python3
"""Measures how long another client's writes wait during each large change.

Usage: waits.py GREENROOM [CANDIDATES]

The organisation has 20,000 candidates by default. Each has a comment of 500 bytes, and one comment
in a thousand names the erased colleague. The control is the 99th percentile of the same write on
the idle node. The exit code is 1 if a write fails, or waits longer than docs/performance.md allows.
"""

import contextlib
import json
import sqlite3
import sys
import tempfile
import time
import urllib.request
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from pages_seed import SAMPLE, TIMEOUT_SECONDS, Node, multiply, seed

# The ratio is no bound: one stall of a shared disk takes up to 200 ms, also on an idle node.
WAIT_MS_MAX = 400
LIST_ROWS = 3_000
SESSIONS = 2_000
IDLE_SECONDS = 10
PAUSE_SECONDS = 0.01
COLLEAGUE = {"email": "mona@example.org", "display_name": "Mona Marsh", "role": "manager"}
RULES = {"staff_requirement": "none", "single_sign_on_seconds": None, "password_seconds": 86_400}
COMMENT = "Baked rye on the night shift, and trained others. " * 10
ADD_COMMENTS = """INSERT INTO candidate_comment (id, person, position, by, at, text)
    SELECT person, person, position, ?1, at, ?2 || iif(row_number() OVER () % 1000, '', ?3)
    FROM applicant"""
ADD_SESSIONS = """INSERT INTO session (id, person, generation, created_at, expires_at)
    WITH numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ?2)
    SELECT format('019a0b1c-2d3e-7f40-8a5b-%012d', n), ?1, 0, unixepoch() * 1000,
        (unixepoch() + 7 * 86400) * 1000 FROM numbers"""
CLOSE = "UPDATE position SET closed_at = (unixepoch() - 400 * 86400) * 1000 WHERE id = ?1"
CLOCK_AHEAD = "UPDATE clock SET newest_at = newest_at + 40 * 86400000"


def sql(data: str, statement: str, *values: object) -> list[tuple[object, ...]]:
    with contextlib.closing(sqlite3.connect(Path(data, "state.db"))) as db, db:
        return db.execute(statement, values).fetchall()


def send(node: Node, method: str, path: str, body: object = None) -> None:
    data = None if body is None else json.dumps(body).encode()
    request = urllib.request.Request(node.url + path, data, node.headers, method=method)
    urllib.request.urlopen(request, timeout=TIMEOUT_SECONDS).close()


def wait_until_empty(data: str, query: str, *values: object) -> None:
    for _ in range(4 * TIMEOUT_SECONDS):
        if not sql(data, f"{query} LIMIT 1", *values):
            return
        time.sleep(0.5)
    raise TimeoutError(query)


def waits_ms(node: Node, work: Callable[[], object]) -> list[float]:
    """The sorted durations of another client's writes, for as long as the work lasts."""
    waits: list[float] = []
    with ThreadPoolExecutor(1) as pool:
        running = pool.submit(work)
        while not waits or not running.done():
            start = time.perf_counter()
            send(node, "PUT", "/me/time-zone", {"time_zone": "Asia/Tokyo"})
            waits.append((time.perf_counter() - start) * 1_000)
            time.sleep(PAUSE_SECONDS)
        running.result()
    return sorted(waits)


def p99(waits: list[float]) -> float:
    return waits[len(waits) * 99 // 100]


def compare(node: Node, name: str, work: Callable[[], object]) -> float:
    """Prints the waits during some work, and returns the longest."""
    idle = p99(waits_ms(node, lambda: time.sleep(IDLE_SECONDS)))
    start, cpu = time.monotonic(), node.cpu_ms()
    waits = waits_ms(node, work)
    print(
        f"{name}: {time.monotonic() - start:.1f} s, {(node.cpu_ms() - cpu) / 1_000:.1f} s of CPU; "
        f"{len(waits)} writes, median {waits[len(waits) // 2]:.0f} ms, p99 {p99(waits):.0f} ms, "
        f"longest {waits[-1]:.0f} ms; idle p99 {idle:.1f} ms; ratio {waits[-1] / idle:.1f}",
        flush=True,
    )
    return waits[-1]


def import_list(node: Node, position: str) -> None:
    rows = [f"Porter {n},p{n}@example.org,Board" for n in range(LIST_ROWS)]
    body = {"csv": "\n".join(["Name,Email,Source", *rows])}
    send(node, "POST", f"/positions/{position}/candidates", body)
    wait_until_empty(node.data, "SELECT 1 FROM list_import_part")


def expire(node: Node, position: str) -> None:
    send(node, "PUT", "/admin/retention", {"rules": [], "application_days": 365})
    wait_until_empty(node.data, "SELECT 1 FROM applicant WHERE position = ?1", position)


def measure(binary: str, data: str, colleague: str) -> list[float]:
    with Node(binary, data) as node:
        admin = node.sign_in()
        wait_until_empty(data, "SELECT 1 FROM person_entry WHERE keys IS NULL")
        position = node.call("POST", "/positions", {"title": "Porter"})["id"]
        longest = [compare(node, "import a list", lambda: import_list(node, position))]
    sql(data, ADD_COMMENTS + " WHERE position <> ?4", admin, COMMENT, "Mona Marsh", position)
    sql(data, ADD_SESSIONS, admin, SESSIONS)
    sql(data, CLOSE, position)

    with Node(binary, data) as node:
        node.sign_in()
        changes: dict[str, Callable[[], object]] = {
            "shorten all sessions": lambda: send(node, "PUT", "/admin/sign-in-policy", RULES),
            "expire a position": lambda: expire(node, position),
            "erase a colleague": lambda: send(node, "DELETE", f"/people/{colleague}"),
        }
        longest += [compare(node, name, work) for name, work in changes.items()]
    sql(data, CLOCK_AHEAD)

    with Node(binary, data) as node:
        node.sign_in()
        today = {"date": time.strftime("%Y-%m-%d", time.gmtime())}
        path = "/admin/clock/confirm"
        # It is one command by design, so it has no target.
        compare(node, "correct the clock", lambda: send(node, "POST", path, today))
    return longest


def main(binary: str, candidates: str = "20000") -> bool:
    with tempfile.TemporaryDirectory() as data:
        with Node(binary, data) as node:
            seed(node)
            colleague = node.call("POST", "/people", COLLEAGUE)["id"]
        multiply(data, int(candidates) // SAMPLE)
        return max(measure(binary, data, colleague)) > WAIT_MS_MAX


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
