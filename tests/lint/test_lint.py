"""tests/lint.sh fails on a bad new file of each language, in a small copy of the repository."""

import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# path: (content, the rule that must report it)
BAD = {
    "assets/web/src/new.ts": ("export const a: any = 1;\n", "no-explicit-any"),
    "assets/web/src/New.svelte": (
        '<script lang="ts">\n  let { text }: { text: string } = $props();\n</script>\n\n'
        "{@html text}\n",
        "svelte/no-at-html-tags",
    ),
    "assets/web/src/parts/misplaced.ts": ("export {};\n", "Put a new file into"),
    "assets/web/src/ui/up.ts": ("import '../app/a.ts';\n", "`ui` may not import `app`"),
    "assets/web/src/admin/sideways.ts": (
        "await import('../kits/edit.ts');\n",
        "`admin` may not import `hiring`",
    ),
    "assets/web/src/lib/stored.ts": ("localStorage.clear();\n", "Use lib/storage.ts"),
    "assets/web/src/lib/untyped.ts": (
        "export { send } from './api/send.ts';\n",
        "typed by route",
    ),
    "assets/web/src/lib/untidy.ts": ("export const a=1\n", "Code style issues"),
    "tests/new.mjs": ("missing();\n", "no-undef"),
    "tests/new.py": ("import os\n", "F401"),
    "packaging/untyped.py": ("def double(n):\n    return 2 * n\n", "ANN001"),
    "packaging/mistyped.py": ('COUNT: int = "one"\n', "[assignment]"),
    "tests/new.sh": ("#!/bin/sh\necho $1\n", "SC2086"),
    "packaging/hook": ("#!/bin/sh\ncd /var\nls\n", "SC2164"),
}
COPIED = (
    ".prettierrc.json",
    "assets/web/package-lock.json",
    "tests/lint/layers.mjs",
    "tests/lint/package-lock.json",
    "tests/passed.sh",
)
NO_INSTALL = "\ninstall_npm() { :; }\ninstall_pip() { :; }\n"


def lint(legacy):
    with tempfile.TemporaryDirectory(prefix="greenroom-lint-") as folder:
        copy = Path(folder)
        for name, (content, _) in BAD.items():
            (copy / name).parent.mkdir(parents=True, exist_ok=True)
            (copy / name).write_text(content)
        (copy / "tests/lint").mkdir()
        for name in ("lint.sh", "prerequisites.sh", "lint/eslint.config.mjs", "lint/ruff.toml"):
            shutil.copy(ROOT / "tests" / name, copy / "tests" / name)
        for name in COPIED:
            shutil.copy(ROOT / name, copy / name)
        (copy / "assets/web/svelte.config.js").write_text("export default {};\n")
        # The copy borrows the tools that the repository has installed.
        install = (ROOT / "tests/install.sh").read_text() + NO_INSTALL
        (copy / "tests/install.sh").write_text(install)
        (copy / "target/lint").mkdir(parents=True)
        for name in ("target/lint/venv", "tests/lint/node_modules"):
            (copy / name).symlink_to(ROOT / name)
        listed = ["tests/install.sh", *legacy]
        (copy / "tests/lint/legacy.txt").write_text("".join(f"{name}\n" for name in listed))
        command = ["bash", copy / "tests/lint.sh"]
        done = subprocess.run(command, capture_output=True, text=True, timeout=600, check=False)
        return done.returncode, done.stdout + done.stderr


@unittest.skipUnless(shutil.which("shellcheck"), "shellcheck is not installed")
class Lint(unittest.TestCase):
    def test_bad_new_files_and_a_stale_list_fail(self):
        status, output = lint(["deleted.py"])
        self.assertEqual(status, 1, output)
        for tool in ("legacy list", "eslint", "prettier", "ruff", "mypy", "shellcheck"):
            self.assertIn(f"FAIL  {tool}", output)
        for name, (_, rule) in BAD.items():
            self.assertIn(name, output)
            self.assertIn(rule, output)

    def test_the_same_files_pass_when_they_are_listed(self):
        status, output = lint(BAD)
        self.assertEqual(status, 0, output)
