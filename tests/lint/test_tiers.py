"""Each test is in exactly one tier, and the lists of tests name only tests that exist."""

import json
import os
import re
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# A test function with all of its attributes.
RUST_TEST = re.compile(r"((?:^ *#\[.*\]\n)+) *(?:async )?fn (\w+)\(", re.MULTILINE)
# These print the tests that the real programs would run.
CARGO = """#!/usr/bin/env python3
import os, sys
arguments = sys.argv[sys.argv.index("--show-output") + 1 :]
skipped = [text.removeprefix("--skip=") for text in arguments if text.startswith("--skip=")]
filters = [text for text in arguments if not text.startswith("--")] or [""]
for name in open(os.path.join(os.path.dirname(sys.argv[0]), "names")).read().split():
    if any(text in name for text in filters) and not any(text in name for text in skipped):
        print(name)
"""
NODE = "#!/bin/sh\necho 'ℹ tests 1'\n"


def rust_tests_in(folder):
    """The test functions that are not ignored, with the module path that their file implies."""
    names = []
    for path in (ROOT / folder).rglob("*.rs"):
        parts = path.relative_to(ROOT / folder).with_suffix("").parts
        module = [part for part in parts if part not in ("mod", "main", "lib")]
        for attributes, name in RUST_TEST.findall(path.read_text()):
            if re.search(r"#\[(tokio::)?test\b", attributes) and "#[ignore" not in attributes:
                names.append("::".join([*module, name]))
    return names


INTEGRATION_TESTS = rust_tests_in("tests/it")
UNIT_TESTS = [name.split("::")[-1] for name in rust_tests_in("src")]


def entries(file):
    return re.findall(r"^[^#\n].*", (ROOT / file).read_text(), re.MULTILINE)


def run_with(programs, *command):
    """Runs a script with these files first in PATH."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in programs.items():
            Path(folder, name).write_text(text)
            Path(folder, name).chmod(0o755)
        env = {"PATH": f"{folder}:{os.environ['PATH']}"}
        return subprocess.run(["bash", *command], cwd=ROOT, env=env, capture_output=True, text=True)


def rust_group(group):
    programs = {"cargo": CARGO, "names": "\n".join(INTEGRATION_TESTS)}
    done = run_with(programs, "tests/rust.sh", group)
    done.check_returncode()
    return done.stdout.split()


def browser_group(group):
    done = run_with({"node": NODE}, "tests/browser/run.sh", group)
    done.check_returncode()
    return re.findall(r"^-- (\S+): ok", done.stdout, re.MULTILINE)


class Rust(unittest.TestCase):
    def test_the_tiers_share_out_all_tests(self):
        first, second = rust_group("first"), rust_group("second")
        self.assertCountEqual(first + second, INTEGRATION_TESTS)
        self.assertLess(set(rust_group("default")), set(first))

    def test_the_lists_name_existing_tests(self):
        names = "\n".join(INTEGRATION_TESTS + UNIT_TESTS)
        for file in ("tests/slow.txt", "tests/nightly.txt"):
            stale = [entry for entry in entries(file) if entry not in names]
            self.assertEqual(stale, [], f"{file} lists tests that do not exist")

    def test_each_guarantee_has_its_tests_in_the_first_tier(self):
        first = set(rust_group("first"))
        missing = []
        for guarantees in json.loads((ROOT / "tests/guarantees.json").read_text()).values():
            for guarantee in guarantees:
                self.assertTrue(guarantee.get("it") or guarantee.get("lib"), guarantee)
                missing += [name for name in guarantee.get("it", []) if name not in first]
                missing += [name for name in guarantee.get("lib", []) if name not in UNIT_TESTS]
        self.assertEqual(missing, [], "tests/guarantees.json lists tests that CI does not run")


class Browser(unittest.TestCase):
    def test_the_tiers_share_out_all_files_and_name_no_others(self):
        files = [path.name for path in ROOT.glob("tests/browser/*.test.mjs")]
        first, second = browser_group("first"), browser_group("second")
        self.assertCountEqual(first + second, files, "correct the lists in tests/browser/run.sh")
        self.assertLess(set(browser_group("journeys")), set(first))

    def test_a_file_without_tests_fails(self):
        done = run_with({"node": "#!/bin/sh\n"}, "tests/browser/run.sh", "first", "shell.test.mjs")
        self.assertEqual(done.returncode, 1)
        self.assertIn("reported no tests", done.stdout)


class Steps(unittest.TestCase):
    def test_the_second_tier_runs_and_describes_each_of_its_steps(self):
        script = (ROOT / "tests/nightly.sh").read_text()
        defined = re.findall(r"^step_(\w+)\(\)", script, re.MULTILINE)
        listed = json.loads(run_with({}, "tests/nightly.sh", "--list").stdout)
        self.assertCountEqual(listed, [name.replace("_", "-") for name in defined])
        self.assertCountEqual(listed, re.findall(r"^#   ([a-z-]+)  ", script, re.MULTILINE))
