"""Runs a person's Python and its example tests inside Pyodide."""

import builtins
import importlib
import linecache
import math
import sys
import traceback
import types
from collections.abc import Callable

CODE_FILE = "main.py"
TESTS_FILE = "tests.py"
TRACEBACK_FRAMES_MAX = 1000

# The C version of `functools.cache` recurses on the browser's stack, which ends at a depth of
# about 400. Without it, `functools` uses its Python version.
vars(importlib.import_module("_functools")).pop("_lru_cache_wrapper", None)
importlib.reload(importlib.import_module("functools"))


def same(actual: object, expected: object) -> bool:
    """Equality that takes a tuple for a list and allows for rounding."""
    if isinstance(actual, list | tuple) and isinstance(expected, list | tuple):
        return len(actual) == len(expected) and all(map(same, actual, expected))
    if isinstance(actual, int | float) and isinstance(expected, float):
        return math.isclose(actual, expected, abs_tol=1e-9)
    return actual == expected


def execute(source: str, file: str, names: dict[str, object]) -> None:
    linecache.cache[file] = (len(source), None, source.splitlines(keepends=True), file)
    exec(compile(source, file, "exec", dont_inherit=True), names)


def print_error(error: BaseException) -> None:
    """Prints the traceback with only the frames that the person can see."""
    report = traceback.TracebackException.from_exception(error, limit=-TRACEBACK_FRAMES_MAX)
    report.stack[:] = [frame for frame in report.stack if frame.filename in (CODE_FILE, TESTS_FILE)]
    print("".join(report.format()), end="", file=sys.__stdout__)


def run(
    code: str,
    tests: str,
    begin_tests: Callable[[], None],
    record: Callable[[bool, str, str, str, str], None],
) -> str:
    """Returns the status of the run."""

    def check(actual: object, expected: object, name: str = "") -> None:
        caller = sys._getframe(1)
        line = linecache.getline(caller.f_code.co_filename, caller.f_lineno)
        flush()
        record(bool(same(actual, expected)), str(name), line, repr(actual), repr(expected))

    vars(builtins)["check"] = check
    main = sys.modules["__main__"] = types.ModuleType("__main__")
    try:
        execute(code, CODE_FILE, vars(main))
        if tests:
            flush()
            begin_tests()
            # A copy, so that a function of the person's that is named `check` keeps working.
            execute(tests, TESTS_FILE, {**vars(main), "check": check})
    except MemoryError:
        return "out_of_memory"
    except BaseException as error:
        if isinstance(error, SystemExit) and not error.code:
            return "ok"
        print_error(error)
        return "error"
    finally:
        flush()
    return "ok"


def flush() -> None:
    for stream in (sys.__stdout__, sys.__stderr__):
        if stream and not stream.closed:
            stream.flush()
