"""Evaluation on public data sets, which are not part of the repository. See ../README.md."""
