#!/usr/bin/env python3
"""Compares the server time of the hiring pages at 2,000 and at 20,000 candidates.

Usage: pages.py GREENROOM

Both organisations have four positions and the same mix of stages, so every queue is ten times as
long in the large one. A page is the requests that the web app makes for it. Server time is the
node's CPU time, which other work on the machine disturbs less than elapsed time. The two nodes take
turns. The exit code is 1 if a page's ratio is above 2, or if a page that reads every row grows
faster than the data.
"""

import contextlib
import shutil
import statistics
import sys
import tempfile
import time
from pathlib import Path

from pages_seed import SAMPLE, Node, multiply, seed

SIZES = (2_000, 20_000)
RATIO_MAX = 2
# These read every row (docs/performance.md). Ten times the rows, and half as much again for noise.
FULL_SCAN_RATIO_MAX = {"agreement, all time": 15, "fairness": 15}
ROUNDS = 15
IDLE_SECONDS = 5
POSITION = "/positions/{position}?people=false"
LIST = "/positions/{position}/pipeline?limit=50"
ACTIVE = f"{LIST}&group=active"
PAGES = {
    "Today": ["/me/today"],
    "positions": ["/positions?state=open"],
    "pipeline": [POSITION, f"{ACTIVE}&sort=active"],
    "pipeline, a round": [POSITION, f"{ACTIVE}&sort=active&round=first"],
    "pipeline, new": [POSITION, f"{ACTIVE}&sort=active&stage=new"],
    "pipeline, by name": [POSITION, f"{ACTIVE}&sort=name"],
    "pipeline, by stage": [POSITION, f"{ACTIVE}&sort=stage"],
    "pipeline, by waiting": [POSITION, f"{ACTIVE}&sort=waiting"],
    "pipeline, by interview": [POSITION, f"{ACTIVE}&sort=interview"],
    "pipeline, archived": [POSITION, f"{LIST}&sort=active&group=archived"],
    "pipeline, last page": [POSITION, LIST + "&sort=active&cursor={last}"],
    "pipeline, broad search": [POSITION, f"{LIST}&sort=active&q=applicant"],
    "pipeline, one match": [POSITION, f"{LIST}&sort=active&q=c7.a0.12@"],
    "candidate": ["/candidates/{person}", POSITION, LIST + "&people={person}"],
    "settings": [POSITION, "/interviewers"],
    "candidates": ["/candidates"],
    "candidates, search": ["/candidates?q=applicant"],
    "People": ["/people?staff=true"],
    "funnel": ["/funnel"],
    "agreement": ["/reliability?latest=200"],
    "agreement, all time": ["/reliability"],
    "fairness": ["/fairness"],
}


def measure(node, paths, values):
    """The CPU milliseconds that the node spends on these requests."""
    before = node.cpu_ms()
    for path in paths:
        node.call("GET", path.format(**values))
    return node.cpu_ms() - before


def compare(sides):
    """Prints each page's medians, and returns its ratio by name."""
    print(f"{SIZES[0]:>8} {SIZES[1]:>8}  ratio  (ms)")
    before = [node.cpu_ms() for node, _ in sides]
    time.sleep(IDLE_SECONDS)
    idle = [(sides[n][0].cpu_ms() - before[n]) / IDLE_SECONDS for n in (0, 1)]
    print(f"{idle[0]:8.2f} {idle[1]:8.2f}         background work, per second", flush=True)
    ratios = {}
    for name, paths in PAGES.items():
        rounds = [[measure(node, paths, values) for node, values in sides] for _ in range(ROUNDS)]
        small, large = map(statistics.median, zip(*rounds, strict=True))
        ratios[name] = large / small
        print(f"{small:8.2f} {large:8.2f} {ratios[name]:6.2f}  {name}", flush=True)
    return ratios


def main():
    binary = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as nodes:
        sample = Path(folder, "sample")
        with Node(binary, sample) as node:
            positions, person = seed(node)
        sides = []
        for size in SIZES:
            data = shutil.copytree(sample, Path(folder, str(size)))
            multiply(data, size // SAMPLE)
            node = nodes.enter_context(Node(binary, data))
            node.sign_in()
            node.wait_for_index()
            listed = node.call("GET", "/positions")["items"]
            assert sum(one["candidates"] for one in listed) == size, listed
            last = size // len(positions) - 50
            sides.append((node, {"position": positions[0], "person": person, "last": last}))
        misses = {name: ratio for name, ratio in compare(sides).items() if ratio > RATIO_MAX}
    print(f"above the target ratio of {RATIO_MAX}: {'; '.join(misses) or 'none'}")
    return int(any(misses[name] > FULL_SCAN_RATIO_MAX.get(name, RATIO_MAX) for name in misses))


if __name__ == "__main__":
    sys.exit(main())
