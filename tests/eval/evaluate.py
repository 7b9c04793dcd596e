#!/usr/bin/env python3
"""Measures the scoring engine on public data sets in a folder that you provide. Needs numpy.

README.md lists the files, their formats and their publishers.
"""

import argparse
import dataclasses
import json
from pathlib import Path

import engine
from public import interviews, labels, perturbations, robustness

# name: (scorer, the files that it needs)
GROUPS = {
    "mit": (interviews.measure, ["mit"]),
    "star": (labels.star, ["star"]),
    "qevasion": (labels.evasion, ["qevasion"]),
    "specificity": (labels.specificity, ["specificity"]),
    "btr": (perturbations.measure, ["btr_bases", "btr_tests"]),
    "sick": (labels.contradictions, ["sick"]),
    "speed": (robustness.speed, ["mit"]),
    "abuse": (robustness.abuse, ["mit", "btr_tests"]),
}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("folder", type=Path, help="the folder with the public data sets")
    parser.add_argument("--cmd", default="greenroom score")
    parser.add_argument("--only", nargs="+", choices=GROUPS, default=list(GROUPS))
    parser.add_argument("--json", type=Path, help="also write the figures to this file")
    args = parser.parse_args()
    files = {name: args.folder / f"{name}.ndjson" for g in args.only for name in GROUPS[g][1]}
    if missing := [file.name for file in files.values() if not file.is_file()]:
        parser.error(
            f"{args.folder} lacks {', '.join(missing)}. tests/eval/README.md says where they "
            "are published; --only selects the sets that you have."
        )
    figures = []
    for scorer, names in (GROUPS[group] for group in args.only):
        for figure in scorer(args.cmd, *(engine.read_rows(files[name]) for name in names)):
            print(figure, flush=True)
            figures.append(dataclasses.asdict(figure))
    if args.json:
        args.json.write_text(json.dumps(figures, indent=1))


if __name__ == "__main__":
    main()
