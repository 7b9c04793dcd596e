"""Reads evaluation rows and sends them to a command that speaks the `greenroom score` protocol."""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

DATA = Path(__file__).parent / "data"
INSIGHT = Path(__file__).parents[1] / "insight"
TRUTH_FILES = sorted((DATA / "truth").glob("*.ndjson"))
# Enough for a few thousand answers in a debug build on a busy machine.
TIMEOUT_SECONDS = 1800


def read_rows(*files):
    lines = [line for file in files for line in Path(file).read_bytes().splitlines()]
    return [json.loads(line) for line in lines if line.strip()]


def request(row):
    """The fields of a labelled row that the engine may see."""
    optional = {name: row[name] for name in ("question", "cv", "earlier") if row.get(name)}
    return {"id": row["id"], "answer": row["answer"], **optional}


def encode(row):
    present = {name: value for name, value in row.items() if value is not None}
    return json.dumps(present, ensure_ascii=False).encode() + b"\n"


def run(command, requests, env=None):
    """The output lines as bytes, one per request. Exits if the command fails."""
    try:
        done = subprocess.run(
            shlex.split(command),
            input=b"".join(map(encode, requests)),
            capture_output=True,
            env={**os.environ, **(env or {})},
            timeout=TIMEOUT_SECONDS,
            check=False,
        )
    except (OSError, subprocess.TimeoutExpired) as error:
        sys.exit(f"cannot run `{command}`: {error}. Build Greenroom and name it with --cmd.")
    lines = done.stdout.splitlines()
    if done.returncode != 0 or len(lines) != len(requests):
        errors = [line for line in lines if b'"error":' in line]
        detail = (errors[0] if errors else done.stderr)[-400:].decode(errors="replace")
        sys.exit(
            f"`{command}` exited with {done.returncode} after {len(lines)} of "
            f"{len(requests)} lines: {detail}"
        )
    return lines


def score(command, requests):
    """One result per request, in order. Exits if a request was not scored."""
    if not requests:
        return []
    results = [json.loads(line) for line in run(command, requests)]
    for sent, result in zip(requests, results, strict=True):
        if "error" in result or result.get("id") != sent["id"]:
            sys.exit(f"`{command}` did not score {sent['id']}: {str(result)[:400]}")
    return results
