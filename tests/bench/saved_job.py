#!/usr/bin/env python3
"""Times the requests that read a job ad and a CV, with short texts and with ten times as much.

Usage: saved_job.py GREENROOM [CONTROL]

Times are medians of the node's CPU time, with the nodes taking turns. No model is installed. The
ad and the CV are model-written, and the long ones repeat them for other departments and years.
"""

import contextlib
import itertools
import statistics
import sys
import tempfile
from collections.abc import Callable
from pathlib import Path

from pages_seed import Node, set_up

ROUNDS = 3
DEPARTMENTS = ["dairy", "bakery", "fruit", "meat", "fish", "tea", "garden", "toy", "paper", "tool"]
INTRODUCTION = """Warehouse Supervisor
Northwind Logistics is looking for a supervisor for its depot in Leeds. We supply 400 shops.
"""
DUTIES = """
Responsibilities
- Lead a shift of twelve pickers and packers in the {0} section
- Plan the weekly rota for {0} orders, and cover absences at short notice
- Investigate differences in the {0} stock count and report their causes
- Agree delivery times with {0} suppliers and with the transport office
- Train new starters in the safe handling of {0} goods
- Review the figures for {0} returns each month and propose improvements

Requirements
- At least two years of experience in supervising a {0} team
- Working knowledge of a warehouse management system for {0} stock
- Confident with Excel, including pivot tables for {0} reports
- Able to settle disagreements between {0} staff calmly and fairly
- Experience of audits in a {0} warehouse is an advantage
"""
POST = """
Shift Leader, Harbour {0} Ltd, March {1} - February {2}
- Led a team of 14 on the late shift in the {0} warehouse
- Cut picking errors for {0} orders by 30% with a second scan
- Planned the rota and approved holidays for the {0} section
- Counted the {0} stock every quarter and traced each difference
- Trained nine new {0} colleagues on the scanners
- Booked delivery slots with twelve {0} suppliers
- Reported {0} returns to the site manager in Excel
- Passed two external audits of the {0} store without a finding
"""
POSTS_PER_DEPARTMENT = 3


def ad_of(size: int) -> str:
    return INTRODUCTION + "".join(DUTIES.format(name) for name in DEPARTMENTS[:size])


def cv_of(size: int) -> str:
    count = size * POSTS_PER_DEPARTMENT
    names = [f"{DEPARTMENTS[n % size].title()} {n + 1}" for n in range(count)]
    posts = [POST.format(name, 2025 - n, 2026 - n) for n, name in enumerate(names)]
    return "Experience\n" + "".join(posts)


class Person:
    """An admin who practises too. No two of their ads or CVs are equal, so none is cached yet."""

    def __init__(self, node: Node, size: int) -> None:
        self.node = node
        self.size = size
        self.edits = itertools.count()
        self.id = ""
        set_up(node)

    def edited(self, text: str) -> str:
        return f"{text}\nReference {next(self.edits)}"

    def add_job(self) -> None:
        """Also saves a CV, and makes the requests of the job's first page."""
        self.node.call("PUT", "/me/context", {"cv_text": self.edited(cv_of(self.size))})
        ad = self.edited(ad_of(self.size))
        self.id = self.node.call("POST", "/me/job-ads", {"text": ad})["id"]
        self.open_page()

    def open_page(self) -> None:
        parts = [f"/me/job-ads/{self.id}/{part}" for part in ("questions", "needs", "stories")]
        for path in ["/me/job-ads", f"/me/preparation?job={self.id}", *parts]:
            self.node.call("GET", path)

    def start_practice(self) -> None:
        self.node.call("POST", f"/me/job-ads/{self.id}/practices", {"style": "coached"})

    def draft_kit(self) -> None:
        self.node.call("POST", "/kit-suggestions", {"ad": self.edited(ad_of(self.size))})

    def cpu_ms(self, action: Callable[["Person"], None]) -> float:
        before = self.node.cpu_ms()
        action(self)
        return float(self.node.cpu_ms() - before)


ACTIONS = {
    "a new CV and job, with its page": Person.add_job,
    "that page again": Person.open_page,
    "a practice for the job": Person.start_practice,
    "a kit from a new ad": Person.draft_kit,
}


def main() -> None:
    binaries = [Path(name).resolve() for name in sys.argv[1:]]
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as nodes:
        people = []
        for number, binary in enumerate(binaries):
            for size in (1, 10):
                node = nodes.enter_context(Node(binary, Path(folder, f"{number}-{size}")))
                people.append(Person(node, size))

        print("   short     long  (ms), for each binary")
        for name, action in ACTIONS.items():
            times = [[person.cpu_ms(action) for person in people] for _ in range(ROUNDS)]
            medians = map(statistics.median, zip(*times, strict=True))
            print(*(f"{median:8.1f}" for median in medians), f" {name}", flush=True)


if __name__ == "__main__":
    main()
