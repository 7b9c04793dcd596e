"""Prints the English words that a name from a CV must never replace in a transcript.

    python3 tests/speech/ordinary_words.py > assets/speech/ordinary-words.txt

They are the words that the model-written training texts usually have in lower case.
"""

import re
from collections import Counter
from pathlib import Path

counts = Counter()
for file in (Path(__file__).parents[1] / "training").rglob("*.txt"):
    for line in file.read_text(encoding="utf-8").replace("’", "'").splitlines():
        # A line without capitals has its names in lower case too.
        if not line.islower():
            counts.update(re.findall(r"(?<=[a-z,] )[A-Za-z]+(?:'[a-z]+)?(?=[,.]? )", line))
folded = Counter()
for word, count in counts.items():
    folded[word.lower()] += count
print(*sorted(word for word, count in folded.items() if 3 * counts[word] >= count), sep="\n")
