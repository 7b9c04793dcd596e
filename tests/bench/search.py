"""Compares the server time of Ctrl-K and the search on People at 2,000 and at 20,000 candidates.

    python3 tests/bench/search.py BINARY

Names are generated, and a few of them are common, as real ones are. An admin searches, so Ctrl-K
looks among both candidates and accounts. Times are medians of the node's CPU time, with the nodes
taking turns. The exit code is 1 if a ratio is above 2 and both nodes returned as many people.
"""

import contextlib
import random
import statistics
import sys
import tempfile
import urllib.parse
from pathlib import Path

from pages_seed import Node, set_up

SIZES = (2_000, 20_000)
LIST_ROWS = 2_000
RATIO_MAX = 2
ROUNDS = 15
FIRST_NAMES = "Maria James Wei Ahmed Anna David Priya Sofia Jan Fatima Lucas Emma Omar Yuki Nia Tom"
LAST_NAMES = "Smith Garcia Nguyen Müller Khan Wang Silva Kowalski Okafor Martin Patel Rossi"
SYLLABLES = "ba ber cho da del fin gor han ja ki lo mar ne or pe ra son ti ul van wes ya zu"
DOMAINS = ("mail.example", "post.example", "inbox.example")
QUERIES = ("m", "ma", "ng", "maria", "smith", "maria s", "maria smith", "mail.example", "qzx")
PAGES = {"Ctrl-K": "/search?", "People": "/people?staff=false&"}


def name(generator: random.Random, common: str) -> str:
    """A third of the names are common ones, of which the first is the most frequent."""
    if generator.randrange(3) > 0:
        return "".join(generator.choices(SYLLABLES.split(), k=3)).title()
    names = common.split()
    return generator.choices(names, [1 / (place + 1) for place in range(len(names))])[0]


def seed(node: Node, size: int) -> None:
    generator = random.Random(1)
    rounds = [{"id": "first", "title": "First", "minutes": 45, "interviewers": [set_up(node)]}]
    for start in range(0, size, LIST_ROWS):
        rows = ["Name,Email"]
        for number in range(start, start + LIST_ROWS):
            first = name(generator, FIRST_NAMES)
            domain = generator.choice(DOMAINS)
            rows.append(f"{first} {name(generator, LAST_NAMES)},{first.lower()}{number}@{domain}")
        position = node.call("POST", "/positions", {"title": "Baker", "rounds": rounds})["id"]
        node.call("POST", f"/positions/{position}/candidates", {"csv": "\n".join(rows)})


def measure(node: Node, path: str) -> tuple[float, int]:
    """The CPU milliseconds of a search, and how many people it returned."""
    before = node.cpu_ms()
    found = node.call("GET", path)
    elapsed = node.cpu_ms() - before
    return elapsed, sum(len(found.get(key, [])) for key in ("candidates", "people", "items"))


def compare(sides: list[Node], page: str, query: str) -> bool:
    """Prints a row, and returns whether it misses the target."""
    path = PAGES[page] + urllib.parse.urlencode({"q": query})
    rounds = [[measure(node, path) for node in sides] for _ in range(ROUNDS)]
    small, large = (statistics.median(turn[side][0] for turn in rounds) for side in (0, 1))
    few, many = (count for _, count in rounds[0])
    print(f"{small:8.2f} {large:8.2f} {large / small:6.2f} {few:4} {many:4}  {page}: {query}")
    return large / small > RATIO_MAX and few == many


def main() -> int:
    binary = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as folder, contextlib.ExitStack() as nodes:
        sides = [nodes.enter_context(Node(binary, Path(folder, str(size)))) for size in SIZES]
        for node, size in zip(sides, SIZES, strict=True):
            seed(node, size)
            node.wait_for_index()

        print(f"{SIZES[0]:>8} {SIZES[1]:>8}  ratio   results  (ms)")
        misses = sum(compare(sides, page, query) for page in PAGES for query in QUERIES)
    print(f"above the target ratio of {RATIO_MAX}: {misses}")
    return int(misses > 0)


if __name__ == "__main__":
    sys.exit(main())
