"""Prints 100 published questions for `voice.py`, from a clone of github.com/adidoit/socratify.

    python3 tests/speech/voice_questions.py CLONE [ROUND]

A third each have a number, an abbreviation and a job title. They are taken in the order of their
hashes. Round 0 is the test set: develop on another.
"""

import csv
import hashlib
import re
import subprocess
import sys

COMMIT = "b28dc3097e32f575d4d1b1fcf6d1e9bf4276c7fd"
FOLDER = "socratify-yolo/interview_questions"
TITLES = (
    "manager|engineer|analyst|director|auditor|accountant|scientist|designer|developer|consultant"
    "|officer"
)
KINDS = [(r"\d", 34), (r"\b[A-Z]{2,}", 33), (rf"(?i)\b({TITLES})s?\b", 33)]


def git(*words: str) -> list[str]:
    command = ["git", "-C", sys.argv[1], *words]
    return subprocess.check_output(command, encoding="utf-8").splitlines()


files = git("ls-tree", "-r", "--name-only", COMMIT, FOLDER)
tables = (git("show", f"{COMMIT}:{name}") for name in files if name.endswith(".csv"))
questions = {row.get("question") or "" for table in tables for row in csv.DictReader(table)}
left = sorted(questions, key=lambda question: hashlib.sha256(question.encode()).digest())

round_number = int(sys.argv[2]) if len(sys.argv) > 2 else 0
for pattern, size in KINDS:
    matching = [question for question in left if re.search(pattern, question)]
    left = [question for question in left if not re.search(pattern, question)]
    print(*matching[round_number * size :][:size], sep="\n")
