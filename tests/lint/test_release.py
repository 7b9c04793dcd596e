"""packaging/release.sh refuses a mislabelled release, and the release configuration is sound."""

import os
import re
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
NOTES = "## 1.2.0\n\n- New.\n\n## 1.1.0\n\n- Old.\n"
UNRELEASED = "## Unreleased\n\n- Newer.\n\n" + NOTES


@unittest.skipUnless(shutil.which("git"), "git is not installed")
class Preflight(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.folder)
        for name in ["packaging/release.sh", "packaging/notes.sh", "tests/prerequisites.sh"]:
            (self.folder / name).parent.mkdir(exist_ok=True)
            shutil.copy(ROOT / name, self.folder / name)
        self.git("init")
        self.commit("1.2.0", NOTES)

    def execute(self, *command: str) -> subprocess.CompletedProcess[str]:
        # Without the user's git configuration.
        env = {"PATH": os.environ["PATH"]}
        return subprocess.run(command, cwd=self.folder, env=env, capture_output=True, text=True)

    def git(self, *arguments: str) -> None:
        author = ["-c", "user.name=Ada", "-c", "user.email=ada@example.org"]
        self.execute("git", *author, *arguments).check_returncode()

    def commit(self, version: str, changelog: str) -> None:
        (self.folder / "Cargo.toml").write_text(f'version = "{version}"\n')
        (self.folder / "CHANGELOG.md").write_text(changelog)
        self.git("add", ".")
        self.git("commit", "--allow-empty", "--message", "Change")

    def accepts(self, version: str, *options: str) -> None:
        result = self.execute("packaging/release.sh", "--preflight", *options)
        expected = (0, f"{version} is ready to build\n")
        self.assertEqual((result.returncode, result.stdout), expected, result.stderr)

    def refuses(self, reason: str, *options: str) -> None:
        result = self.execute("packaging/release.sh", "--engine", "none", *options)
        self.assertEqual(result.returncode, 1)
        self.assertIn(reason, result.stderr)

    def test_a_release_is_accepted_before_and_after_it_is_tagged(self) -> None:
        self.accepts("1.2.0")
        self.git("tag", "--annotate", "--message", "Release", "v1.2.0")
        self.accepts("1.2.0", "--tag", "v1.2.0")

    def test_a_source_archive_is_accepted(self) -> None:
        shutil.rmtree(self.folder / ".git")
        self.accepts("1.2.0")

    def test_the_tag_must_be_the_version(self) -> None:
        self.refuses("the tag is v1.1.0", "--tag", "v1.1.0")
        self.git("tag", "v1.3.0")
        self.refuses("the tag is v1.3.0")

    def test_the_newest_notes_must_be_those_of_the_version(self) -> None:
        for version in ["1.1.0", "1.3.0", "1.2.0-rc.1"]:
            self.commit(version, NOTES)
            self.refuses("CHANGELOG.md starts with 1.2.0")
        self.commit("1.3.0", "## 1.3.0\n\n" + NOTES)
        self.refuses("is empty")

    def test_unreleased_changes_make_only_a_snapshot(self) -> None:
        self.commit("1.2.0", UNRELEASED)
        self.refuses("has unreleased changes")
        self.accepts("1.2.0+snapshot", "--snapshot")

    def test_a_dev_version_is_a_snapshot_even_with_uncommitted_changes(self) -> None:
        self.commit("1.3.0-dev", NOTES)
        (self.folder / "CHANGELOG.md").write_text(UNRELEASED)
        self.accepts("1.3.0-dev+snapshot")
        self.accepts("1.3.0-dev+snapshot", "--snapshot")

    def test_a_dev_version_cannot_be_released(self) -> None:
        self.commit("1.3.0-dev", UNRELEASED)
        self.refuses("between releases", "--tag", "v1.3.0-dev")
        self.refuses("the tag is v1.3.0", "--tag", "v1.3.0")

    def test_an_empty_unreleased_section_is_accepted(self) -> None:
        self.commit("1.2.0", "## Unreleased\n\n" + NOTES)
        self.accepts("1.2.0")

    def test_changes_after_the_tag_are_refused(self) -> None:
        self.git("tag", "v1.2.0")
        (self.folder / "CHANGELOG.md").write_text(NOTES + "- Older.\n")
        self.refuses("uncommitted changes")
        self.commit("1.2.0", NOTES)
        self.refuses("the tag of another commit")


@unittest.skipUnless(shutil.which("cc"), "cc is not installed")
class Glibc(unittest.TestCase):
    def check(self, version: str) -> subprocess.CompletedProcess[str]:
        """Checks a binary that calls a function from this version of glibc."""
        folder = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, folder)
        (folder / "versions").write_text(f"GLIBC_{version} {{ global: recent; }};")
        (folder / "library.c").write_text("void recent(void) {}")
        (folder / "caller.c").write_text("void recent(void); void call(void) { recent(); }")

        for arguments in [
            ["library.c", "-Wl,--version-script=versions", "-o", "library.so"],
            ["caller.c", "library.so", "-o", "caller"],
        ]:
            subprocess.run(["cc", "-shared", "-fPIC", *arguments], cwd=folder, check=True)

        command = [ROOT / "packaging/glibc.sh", folder / "caller"]
        return subprocess.run(command, capture_output=True, text=True)

    def test_the_promised_version_and_older_ones_are_accepted(self) -> None:
        self.assertIn("glibc 2.34 or newer", (ROOT / "docs/handbook/install.md").read_text())
        for version in ["2.34", "2.9"]:
            self.assertEqual(self.check(version).returncode, 0, version)

    def test_a_newer_version_is_refused_with_the_function_that_needs_it(self) -> None:
        result = self.check("2.35")
        self.assertEqual(result.returncode, 1)
        self.assertRegex(result.stderr, r"(?s)needs glibc 2\.35.*  recent")


class Configuration(unittest.TestCase):
    def test_actions_are_pinned_by_commit(self) -> None:
        text = "".join(path.read_text() for path in ROOT.glob(".github/workflows/*.yml"))
        self.assertEqual(re.findall(r"uses: \S+@(?![0-9a-f]{40} # v)\S+", text), [])

    def test_the_notices_accept_every_allowed_licence(self) -> None:
        def licences(file: str, key: str) -> set[str]:
            text = (ROOT / file).read_text().split(f"\n{key} = [")[1].split("]")[0]
            return set(re.findall(r'"(.+?)"', text))

        missing = licences(".cargo/deny.toml", "allow")
        missing -= licences("packaging/about.toml", "accepted")
        self.assertEqual(missing, set(), "add these to packaging/about.toml")
