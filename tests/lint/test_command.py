"""tests/all.sh reports missing prerequisites together, and no failed or skipped step is lost."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
STEPS = """set -euo pipefail
. tests/prerequisites.sh
. tests/steps.sh
logs=$1 strict=$2 selected=("${@:3}")
step_good() { true; }
step_bad() { echo "the cause"; false; true; }
step_toolless() { echo "skipped: pebble is not installed"; }
step_empty() { return 77; }
clear_logs
side_by_side toolless empty "bad good"
finish
"""
RERUN = r"""set -euo pipefail
. tests/prerequisites.sh
. tests/steps.sh
logs=$1/logs pending=$1/pending broken=$2
step_lint() { [ "$broken" != lint ]; }
step_unit() {
  echo "unit repeats: [$(failed_tests unit)]"
  [ -n "$broken" ] || return 0
  [ "$broken" != crash ] || echo "process didn't exit successfully: it (signal: 6)"
  printf 'FAIL\t9.5\tquick\nok\t12.1\tslow\n' >>"$TEST_RESULTS"
  false
}
[ -d "$pending" ] || expect_steps lint unit
mapfile -t selected < <(pending_steps)
clear_logs
in_order lint
stop_if_failed lint
in_order unit
finish
"""


def bash(*arguments, env=None):
    command = [shutil.which("bash"), *arguments]
    done = subprocess.run(command, cwd=ROOT, env=env, input="", capture_output=True, text=True)
    return done.returncode, done.stdout + done.stderr


def on_bare_machine(*arguments, **outputs):
    """Runs tests/all.sh with the basic tools, and commands that only print their `outputs`."""
    # Some systems keep every program in /usr/sbin too, which the script adds to PATH.
    outputs = {"uname": "Linux", "id": "1000", "cargo": "", "apt-get": "", **outputs}
    with tempfile.TemporaryDirectory() as folder:
        for name in ("dirname", "sed", "sort", "cut", "grep"):
            Path(folder, name).symlink_to(shutil.which(name))
        for name, output in outputs.items():
            Path(folder, name).write_text(f"#!/bin/sh\n[ -n '{output}' ] && echo '{output}'\n")
            Path(folder, name).chmod(0o755)
        return bash("tests/all.sh", *arguments, env={"PATH": folder})


def steps(*names, strict=""):
    with tempfile.TemporaryDirectory() as folder:
        return bash("-c", STEPS, "steps", f"{folder}/logs", strict, *names)


class Prerequisites(unittest.TestCase):
    def test_all_that_is_missing_is_named_with_its_command(self):
        status, output = on_bare_machine("--full", node="v18.19.0", python3="", sudo="")
        self.assertEqual(status, 1, output)
        for text in ("rustup", "v18.19.0", "sudo apt-get install python3", "root or sudo"):
            self.assertIn(text, output)

    def test_the_default_needs_no_root_and_takes_each_supported_node(self):
        versions = {"20.9.0": 0, "20.19.0": 1, "21.7.0": 0, "22.13.0": 1, "24.0.0": 1}
        for version, is_supported in versions.items():
            _, output = on_bare_machine(node=f"v{version}", sudo="")
            self.assertEqual(version not in output, is_supported, output)
            self.assertNotIn("root or sudo", output)

    def test_another_system_is_refused(self):
        status, output = on_bare_machine(uname="Darwin")
        self.assertEqual(status, 1, output)
        self.assertIn("only on Linux, and this is Darwin", output)


class Results(unittest.TestCase):
    def test_a_failure_in_any_lane_fails_the_run_but_not_the_next_step(self):
        status, output = steps("bad", "good")
        self.assertEqual(status, 1, output)
        self.assertRegex(output, r"the cause\n\n== Results.*\nFAIL +bad .*\nok +good ")

    def test_a_rerun_has_what_failed_and_what_was_not_reached(self):
        with tempfile.TemporaryDirectory() as folder:
            runs = [bash("-c", RERUN, "all", folder, broken) for broken in ("lint", "unit", "", "")]
        statuses, outputs = zip(*runs, strict=True)

        self.assertEqual(statuses, (1, 1, 0, 0), outputs)
        self.assertNotIn("== unit", outputs[0])
        self.assertIn("unit repeats: []", outputs[1])
        self.assertRegex(outputs[1], r"Slowest.*\n +12 s  slow\n +9 s  quick")
        self.assertIn("unit repeats: [quick]", outputs[2])
        self.assertNotIn("== lint", outputs[2])
        self.assertNotIn("== unit", outputs[3])

    def test_a_crash_makes_the_rerun_repeat_its_whole_step(self):
        with tempfile.TemporaryDirectory() as folder:
            bash("-c", RERUN, "all", folder, "crash")
            self.assertIn("unit repeats: []", bash("-c", RERUN, "all", folder, "")[1])

    def test_skips_are_listed_and_fail_only_a_strict_run(self):
        status, output = steps("toolless", "empty")
        self.assertEqual(status, 0, output)
        self.assertIn("== Left out\ntoolless: pebble is not installed", output)
        for name, expected in (("toolless", 1), ("empty", 1), ("good", 0)):
            self.assertEqual(steps(name, strict="yes")[0], expected, name)
