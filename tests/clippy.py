"""Fails unless Clippy has compiled every target of the workspace, without a warning.

    python3 tests/clippy.py [--benchmarks]

Clippy runs inside the quick build, through the wrapper in .cargo/config.toml. Cargo repeats the
warnings of targets that it built earlier, but a target that Clippy never saw has none either. So
each target needs evidence: Clippy adds its configuration to the dep-info file of what it compiles.
"""

import filecmp
import json
import re
import subprocess
import sys
from pathlib import Path

NOT_LINTED = """\
The wrapper in .cargo/config.toml runs Clippy. Check that `clippy-driver --version` works, and that
no Cargo setting replaces the wrapper or caps the lints. Then run: cargo clean --workspace"""


def cargo(*arguments):
    """Returns Cargo's JSON messages and its own warnings, such as those of build scripts."""
    command = ["cargo", "--color", "never", *arguments]
    done = subprocess.run(command, capture_output=True, text=True, check=False)
    messages = [json.loads(line) for line in done.stdout.splitlines() if line.startswith("{")]
    if done.returncode != 0:
        sys.exit("".join(diagnostics(messages)) + done.stderr)

    lines = done.stderr.splitlines(keepends=True)
    return messages, [line for line in lines if line.startswith("warning")]


def diagnostics(messages):
    """The compiler's warnings and errors, each once."""
    reported = [item["message"] for item in messages if item.get("reason") == "compiler-message"]
    return list(dict.fromkeys(item["rendered"] for item in reported if item["level"] != "note"))


def outputs_of_clippy(build_folder):
    """The files that Clippy has written anywhere in this folder."""
    outputs = []
    for dep_info in Path(build_folder).rglob("*.d"):
        text = dep_info.read_text(errors="replace") if dep_info.is_file() else ""
        if "\n# env-dep:CLIPPY_ARGS\n" not in text or ".clippy.toml:\n" not in text:
            continue

        # Each rule with prerequisites names an output.
        rules = re.findall(r"^([^#\n].*?): ", text, re.MULTILINE)
        outputs += [dep_info.with_name(Path(rule).name) for rule in rules]
    return [output for output in outputs if output.is_file()]


def is_linted(target, messages, outputs):
    artifacts = [item for item in messages if item.get("reason") == "compiler-artifact"]
    own = [item for item in artifacts if item["target"]["src_path"] == target["src_path"]]
    files = [file for artifact in own for file in artifact["filenames"]]
    # Cargo reports a link to some outputs, or a copy.
    return any(filecmp.cmp(file, output) for file in files for output in outputs)


def main():
    if sys.argv[1:] not in ([], ["--benchmarks"]):
        sys.exit(__doc__)
    with_benchmarks = len(sys.argv) > 1

    [workspace], _ = cargo("metadata", "--no-deps", "--format-version", "1")
    targets = [target for package in workspace["packages"] for target in package["targets"]]
    targets = [target for target in targets if with_benchmarks or target["kind"] != ["bench"]]

    selection = ["--bins", "--tests", *(["--bench", "*"] if with_benchmarks else [])]
    messages, cargo_warnings = cargo("build", *selection, "--message-format", "json")
    warnings = diagnostics(messages) + cargo_warnings
    print("".join(warnings), end="", flush=True)

    outputs = outputs_of_clippy(workspace["build_directory"])
    missed = [target for target in targets if not is_linted(target, messages, outputs)]
    if missed:
        names = "".join(f"  {target['src_path']}\n" for target in missed)
        sys.exit(f"error: Clippy did not lint these targets:\n{names}{NOT_LINTED}")
    if warnings:
        sys.exit("error: the Rust code must compile without warnings")
    print(f"Clippy linted all {len(targets)} targets")


if __name__ == "__main__":
    main()
