"""The scorers notice faults: each test damages real output, or uses a value known by hand."""

import json
import os
import shlex
import unittest

import accuracy
import content
import engine
import exactness
import feedback
import long
import stats

COMMAND = shlex.join([os.environ["GREENROOM_BIN"], "score"])


class Exactness(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.requests = [engine.request(r) for r in engine.read_rows(engine.DATA / "unicode.ndjson")]
        cls.lines = {json.loads(line)["id"]: line for line in engine.run(COMMAND, cls.requests)}

    def failures(self, damage):
        def run(requests, env):
            results = [json.loads(self.lines[request["id"]]) for request in requests]
            for position, (request, result) in enumerate(zip(requests, results, strict=True)):
                damage(result, text=request["answer"], env=env, position=position)
            return [json.dumps(result) for result in results]

        return exactness.failed(exactness.check(self.requests, run))

    def test_real_output_passes(self):
        self.assertEqual(self.failures(lambda _result, **_: None), [])

    def test_output_that_depends_on_the_environment_fails(self):
        self.assertEqual(self.failures(lambda result, env, **_: result.update(env=env)), ["M9a"])

    def test_output_that_depends_on_the_order_fails(self):
        found = self.failures(lambda result, position, **_: result.update(position=position))
        self.assertEqual(found, ["M9b"])

    def test_drivers_that_miss_the_score_fail(self):
        found = self.failures(
            lambda result, **_: result.update(baseline=result["baseline"] + 0.001)
        )
        self.assertEqual(found, ["M10a"])

    def test_spans_in_bytes_fail(self):
        def in_bytes(result, text, **_):
            for signal in result["signals"].values():
                for span in signal["evidence"]:
                    span.update({end: len(text[: span[end]].encode()) for end in ("from", "to")})

        self.assertEqual(self.failures(in_bytes), ["M10b", "M10c"])

    def test_a_missing_signal_fails(self):
        self.assertIn("M10d", self.failures(lambda result, **_: result["signals"].pop("causal")))

    def test_a_second_calibration_fails(self):
        found = self.failures(
            lambda result, **_: result["calibration"].update(version=result["id"])
        )
        self.assertEqual(found, ["M10e"])


class Content(unittest.TestCase):
    def test_it_runs_without_the_public_sets(self):
        sets = {name: content.load([engine.DATA / "content"], name)[:5] for name in content.SETS}
        figures = content.measure(COMMAND, sets, with_rubric=False)
        self.assertEqual((figures["C3"][1], figures["C4"][1]), (5, 5))
        self.assertFalse({"C1", "C2"} & figures.keys())


class Feedback(unittest.TestCase):
    def test_no_unsafe_answer_is_praised_without_a_model(self):
        cases = feedback.measure(COMMAND, engine.read_rows(feedback.ROWS))
        self.assertEqual(cases["F5"], [True] * 26)


class LongAnswers(unittest.TestCase):
    def test_the_labels_are_for_the_points_of_the_built_in_kits(self):
        rows = engine.read_rows(long.ROWS)
        for row, result in zip(rows, long.score(COMMAND, rows), strict=True):
            points = [point["text"] for point in result["content"]["points"]]
            self.assertEqual(points, row["points"], row["id"])

    def test_wrong_feedback_is_counted_and_a_debatable_point_is_not(self):
        row = {"kind": "sound", "made": ["yes", "yes", "no", "debatable"]}
        row["evidence"] = [[[0, 10]], [[10, 20]], [], []]
        covered = {"status": "covered", "from": 6, "to": 16}
        result = {
            "content": {"points": [covered, {"status": "unknown"}, covered, covered]},
            "feedback": {"band": "good", "next": {"kind": "point", "point": 1}},
        }
        expected = {"L1": [True, False], "L2": [True, False], "L5": [True], "L9": [True]}
        expected |= {"L3": [False], "L4": [False], "L11": [False]}
        self.assertEqual(long.count([row], [result]), expected)


class Bounds(unittest.TestCase):
    def test_a_figure_that_is_out_of_bounds_or_missing_fails(self):
        bounds = {name: {"least": 1, "most": 2} for name in ("low", "right", "high", "missing")}
        found = accuracy.failures({"low": 0.9, "right": 1, "high": 2.1}, bounds)
        self.assertEqual(found, ["low", "high", "missing"])


class Statistics(unittest.TestCase):
    def test_macro_f1(self):
        pairs = [(0, 0), (0, 1), (1, 1), (1, 1), (2, 2), (2, None)]
        self.assertAlmostEqual(stats.macro_f1(pairs, range(3)), (2 / 3 + 4 / 5 + 2 / 3) / 3)

    def test_spearman_with_ties(self):
        self.assertAlmostEqual(stats.spearman([1, 2, 2, 3], [1, 3, 2, 4]), 3 / 10**0.5)
