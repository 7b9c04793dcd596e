"""Runs the accuracy measurements, and compares their figures with bounds.json.

Start it with accuracy.sh, which installs the Python packages. README.md describes the steps.
"""

import argparse
import json
import math
import shlex
import subprocess
import sys
import tempfile
import traceback
from dataclasses import dataclass
from pathlib import Path
from typing import Any

import advice
import content
import engine
import feedback
import llm_judge
import long
import models
import outline
import scripted_llm
import tellings
from stats import share

Figures = dict[str, float | None]

HERE = Path(__file__).resolve().parent
TESTS = HERE.parent
HELD_OUT = engine.INSIGHT / "held-out.ndjson"
# The slowest script trains five sets of weights, in about an hour.
TIMEOUT_SECONDS = 3 * 3600


def run(*command: str | Path) -> str:
    done = subprocess.run(command, stdout=subprocess.PIPE, text=True, timeout=TIMEOUT_SECONDS)
    print(done.stdout, end="")
    done.check_returncode()
    return done.stdout


def report(*command: str | Path) -> Any:
    """What a script writes with `--json`."""
    with tempfile.NamedTemporaryFile() as file:
        run(*command, "--json", file.name)
        return json.loads(Path(file.name).read_text())


@dataclass
class Steps:
    """Has a method for each step in bounds.json."""

    binary: str
    public_folder: Path | None

    def long(self) -> Figures:
        rows = engine.read_rows(long.ROWS)
        cases = long.count(rows, long.score(self._with_model(), rows))
        return {name: share(flags) for name, flags in cases.items()}

    def advice(self) -> Figures:
        rows = engine.read_rows(advice.ROWS)
        cases = advice.count(rows, long.score(self._with_model(), rows))
        return {name: share(flags) for name, flags in cases.items()}

    def feedback(self) -> Figures:
        cases = feedback.measure(self._with_model(), engine.read_rows(feedback.ROWS))
        return {name: share(flags) for name, flags in cases.items()}

    def tellings(self) -> Figures:
        found = tellings.results(self._with_model(), engine.read_rows(tellings.ROWS))
        return {name: share(flags) for name, flags in tellings.count(found).items()}

    def content(self) -> Figures:
        return self._content(self._with_model(), engine.DATA / "content")

    def lexical(self) -> Figures:
        return self._content(self._without_model(), engine.DATA / "content")

    def outline(self) -> Figures:
        rows = engine.read_rows(outline.ROWS)
        by_model = outline.measure(self.binary, models.installed(self.binary, "content"), rows)
        return by_model | {"O1 by words": outline.measure(self.binary, None, rows)["O1"]}

    def truth(self) -> Figures:
        return self._truth(self._without_model())

    def style(self) -> Figures:
        table = run(sys.executable, engine.INSIGHT / "same.py", self.binary, "score")
        figures = {}
        for style, mean, _, p90, *_ in map(str.split, table.splitlines()[1:]):
            figures |= {f"{style} mean": float(mean), f"{style} p90": float(p90)}
        return figures

    def abuse(self) -> Figures:
        """evaluate.py's measures that need no labels, with our answers in the public sets' form."""
        answers = [engine.request(row) for row in engine.read_rows(HELD_OUT)]
        with tempfile.TemporaryDirectory() as folder:
            Path(folder, "mit.ndjson").touch()
            Path(folder, "btr_tests.ndjson").write_bytes(b"".join(map(engine.encode, answers)))
            return self._evaluate(folder, "--only", "abuse")

    def llm(self) -> Figures:
        with scripted_llm.serve() as url, llm_judge.start_node(self.binary, url, "mock") as node:
            return llm_judge.measure(node, [], scripted_llm.PAIRS)

    def speech(self) -> Figures:
        corpus = run("node", TESTS / "speech/corpus.mjs").strip()
        options = ["--bin", self.binary, "--model", models.installed(self.binary, "speech")]
        found = report("node", TESTS / "speech/measure.mjs", corpus, *options)["all"]
        return {name: found[name] for name in ("files", "wer")}

    def pytorch(self) -> Figures:
        """The script has its own bound for the difference in log-odds."""
        model = models.installed(self.binary, "content")
        script = TESTS / "bench/content_model.py"
        run(sys.executable, script, model, "--bin", self.binary, "--repeats", "1")
        return {}

    def unseen(self) -> Figures:
        script = [sys.executable, str(engine.INSIGHT / "unseen.py")]
        run(*script, "learn", self.binary)
        return self._truth(shlex.join([*script, "score", self.binary]))

    def public(self) -> Figures:
        folder = self.public_folder
        return self._content(self._without_model(), folder) | self._evaluate(folder)

    def _without_model(self) -> str:
        return shlex.join([self.binary, "score"])

    def _with_model(self) -> str:
        model = models.installed(self.binary, "content")
        return shlex.join([self.binary, "score", "--content-model", model])

    def _content(self, command: str, folder: Path) -> Figures:
        sets = {name: content.load([folder], name) for name in content.SETS}
        found = content.measure(command, sets, with_rubric=True)
        return {name: value for name, (value, _) in found.items()}

    def _truth(self, command: str) -> Figures:
        options = ["--cmd", command, "--data", HELD_OUT, "--draws", "0"]
        found = report(sys.executable, HERE / "truth.py", *options)
        return {name: figure["value"] for name, figure in found.items()}

    def _evaluate(self, *options: str | Path) -> Figures:
        script = HERE / "evaluate.py"
        found = report(sys.executable, script, *options, "--cmd", self._without_model())
        return {figure["id"]: figure["value"] for figure in found}


def failures(figures: Figures, bounds: dict[str, dict[str, float]]) -> list[str]:
    """The names of the figures that are missing or out of bounds, to the published precision."""
    return [
        name
        for name, bound in bounds.items()
        if (figure := figures.get(name)) is None
        or not bound.get("least", -math.inf) <= round(figure, 3) <= bound.get("most", math.inf)
    ]


def passes(steps: Steps, step: str, bounds: dict[str, dict[str, float]]) -> bool:
    print(f"== {step}")
    try:
        figures = getattr(steps, step)()
    except (Exception, SystemExit):
        # The other steps still run, so that one night shows every failure.
        traceback.print_exc()
        return False
    failed = failures(figures, bounds)
    for name, bound in bounds.items():
        value = "not measured" if figures.get(name) is None else f"{figures[name]:.3f}"
        wanted = ", ".join(f"at {side} {limit}" for side, limit in bound.items())
        print(f"{'FAIL' if name in failed else 'ok':5} {name}: {value} ({wanted})")
    return not failed


def main() -> None:
    bounds = json.loads((HERE / "bounds.json").read_text())
    parser = argparse.ArgumentParser(prog="accuracy.sh", description=__doc__)
    parser.add_argument("binary", type=Path)
    parser.add_argument("--only", nargs="+", choices=bounds)
    parser.add_argument("--public", type=Path, help="the folder with the public data sets")
    args = parser.parse_args()
    chosen = args.only or list(bounds)
    if "public" in chosen and not args.public:
        if args.only:
            parser.error("the step `public` needs --public FOLDER")
        chosen.remove("public")
        print("left out: the public data sets, which need --public FOLDER (tests/eval/README.md)")
    steps = Steps(str(args.binary.resolve()), args.public)
    failed = [step for step in chosen if not passes(steps, step, bounds[step])]
    print(f"{len(chosen) - len(failed)} passed, {len(failed)} failed")
    if failed:
        sys.exit(f"to repeat them, add: --only {' '.join(failed)}")


if __name__ == "__main__":
    main()
