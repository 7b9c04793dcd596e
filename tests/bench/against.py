#!/usr/bin/env python3
"""Another commit of this program beside the one that is checked out: both are built alike, then measured in turns.

    python3 tests/bench/against.py COMMIT [--rounds N] [--least RATIO] [--only propose,http]

It prints the median of each figure and the ratio of the two, and exits with 1 if a rate has fallen below RATIO of the
other commit's. Turns, because a machine is faster in one minute than in the next; medians, because some rounds are hit
by something else. Run it on a machine that does nothing else."""

import argparse
import json
import os
import pathlib
import statistics
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]

# Alike, or the profile in the older commit's own Cargo.toml would be measured instead of its code.
ALIKE = {
    "CARGO_PROFILE_RELEASE_LTO": "off",
    "CARGO_PROFILE_RELEASE_CODEGEN_UNITS": "1",
    "GREENROOM_UI": "skip",
}


def git(*words):
    return subprocess.run(["git", *words], cwd=ROOT, check=True, capture_output=True, text=True).stdout.strip()


def build(tree, name):
    """Builds the program of a source tree; where it lies. Each tree keeps its target folder, so the next time is short."""
    target = ROOT / "target" / "against" / name
    say(f"building {name}")
    environment = {**os.environ, **ALIKE, "CARGO_TARGET_DIR": str(target)}
    subprocess.run(["cargo", "build", "--release", "--quiet"], cwd=tree, env=environment, check=True)
    return target / "release" / "greenroom"


def measure(program, only, folder):
    """One round of `greenroom bench`; the figures by what was measured and how many wrote."""
    if "," in only:
        return {key: figure for what in only.split(",") for key, figure in measure(program, what, folder).items()}
    command = [program, "--data-dir", folder, "bench", "--rounds", "1", "--only", only, "--json"]
    environment = {key: value for key, value in os.environ.items() if not key.startswith("GREENROOM_")}
    done = subprocess.run(command, cwd=folder, env=environment, check=True, stdout=subprocess.PIPE,
                          stderr=subprocess.DEVNULL)
    return {(figure["what"], figure["writers"]): figure for figure in json.loads(done.stdout)["figures"]}


def say(text):
    print(text, file=sys.stderr, flush=True)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("commit", help="what to compare with: a tag, a branch or a commit")
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--least", type=float, default=0.0, help="fail below this ratio of a rate")
    parser.add_argument("--only", default="propose,http", help="what `greenroom bench --only` takes, with commas")
    args = parser.parse_args()
    commit = git("rev-parse", "--verify", "--short=12", f"{args.commit}^{{commit}}")
    # Always the same place, or all of it would be compiled again the next time.
    tree = ROOT / "target" / "against" / f"{commit}-tree"
    git("worktree", "add", "--detach", "--force", str(tree), commit)
    try:
        programs = {"there": build(tree, commit), "here": build(ROOT, "here")}
    finally:
        git("worktree", "remove", "--force", str(tree))
    with tempfile.TemporaryDirectory(prefix="against-", dir=ROOT / "target") as folder:
        runs = {"there": [], "here": []}
        for turn in range(args.rounds):
            # Who goes first changes, so that neither always finds the other's warm disk.
            for side in sorted(programs, reverse=turn % 2 == 1):
                say(f"round {turn + 1} of {args.rounds}: {side}")
                figures = {}
                for only in args.only.split(","):
                    figures.update(measure(programs[side], only, folder))
                runs[side].append(figures)
    return report(commit, runs, args.least)


def report(commit, runs, least):
    """Prints the table; 1 if a rate is too low."""
    print(f"{'what':<10}{'writers':>8}{commit:>14}{'here':>10}{'ratio':>8}{'CPU us there':>14}{'here':>8}{'ratio':>8}")
    slow = []
    for key in runs["here"][0]:
        rate, cost = ({side: statistics.median(run[key][what] for run in runs[side]) for side in runs}
                      for what in ("per_second", "cpu_us"))
        ratio = rate["here"] / rate["there"]
        print(f"{key[0]:<10}{key[1]:>8}{rate['there']:>14.0f}{rate['here']:>10.0f}{ratio:>8.2f}"
              f"{cost['there']:>14.0f}{cost['here']:>8.0f}{cost['here'] / cost['there']:>8.2f}")
        if ratio < least:
            slow.append(f"{key[0]} with {key[1]} writers: {ratio:.2f}")
    if slow:
        say(f"slower than {least} of {commit}: " + "; ".join(slow))
    return 1 if slow else 0


if __name__ == "__main__":
    sys.exit(main())
