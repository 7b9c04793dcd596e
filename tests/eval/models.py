"""Installs the large content model and Whisper from their publishers, once, into target/models."""

import hashlib
import json
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDER = ROOT / "target" / "models"
# This file pins the recommended models. A cached model must not outlive a change to it.
PINS = ROOT / "src" / "config" / "models" / "pinned.rs"
# Enough for 1.7 GB at 4 Mbit/s.
TIMEOUT_SECONDS = 3600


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
    install = [*command, "install", kind, "large" if kind == "content" else "base"]
    done = subprocess.run(install, timeout=TIMEOUT_SECONDS, check=False)
    if done.returncode != 0 or not (path := find()):
        sys.exit(f"cannot install the {kind} model; check the network, or set HF_ENDPOINT")
    stamp.write_text(pins)
    return path
