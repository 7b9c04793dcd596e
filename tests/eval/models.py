"""Installs the recommended models from their publishers, once, into target/models."""

import hashlib
import json
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "target" / "models"
# This file pins the recommended models. A cached model must not outlive a change to it.
PINS = ROOT / "src" / "config" / "models.rs"
# Enough for 400 MB at 2 Mbit/s.
TIMEOUT_SECONDS = 1800


def installed(binary: str, kind: str) -> str:
    """The path of the `content` or `speech` model. Exits if it cannot be installed."""
    command = [binary, "--data-dir", str(FOLDER), "model"]

    def find() -> str | None:
        # The exit status also covers the other kind of model.
        listed = subprocess.run([*command, "list", "--json"], capture_output=True, check=False)
        items = json.loads(listed.stdout)["items"] if listed.stdout else []
        return next((item["path"] for item in items if item["kind"] == kind), None)

    stamp, pins = FOLDER / f"{kind}.stamp", hashlib.sha256(PINS.read_bytes()).hexdigest()
    if stamp.exists() and stamp.read_text() == pins and (path := find()):
        return path
    done = subprocess.run([*command, "install", kind], timeout=TIMEOUT_SECONDS, check=False)
    if done.returncode != 0 or not (path := find()):
        sys.exit(f"cannot install the {kind} model; check the network, or set HF_ENDPOINT")
    stamp.write_text(pins)
    return path
