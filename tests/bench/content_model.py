#!/usr/bin/env python3
"""Compares the content model's time, memory and output with PyTorch and ONNX Runtime in one run.

    python3 tests/bench/content_model.py MODEL_FOLDER --bin target/release/greenroom --onnx

Needs tests/eval/requirements-pytorch.txt, and Cargo to build content_pass.rs. The input is the
answer in tests/eval/data/content/kits.ndjson that is nearest to 200 words, with the points of its
question. One pass reads the answer with one point. The whole check is all of `greenroom score`,
with quotes and warnings. Greenroom's CPU time is that of all its threads. The controls use 32-bit
floats and one thread, which costs them the least CPU time. --onnx also needs `onnx` and
`onnxruntime`, and 2 GB of temporary space for an export of the same weights.
"""

import argparse
import json
import math
import multiprocessing
import os
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path
from typing import Any

Json = dict[str, Any]
Rows = list[list[float]]
Forward = Callable[[list[int]], list[float]]

ROOT = Path(__file__).resolve().parents[2]
WORDS = 200
# Greenroom keeps its weights in 8 bits. Log-odds typically differ by 0.04, and rarely by over 0.5.
LOG_ODDS_DIFFERENCE_MAX = 1.0
COSINE_DIFFERENCE_MAX = 0.02


@dataclass
class Cost:
    """CPU seconds, elapsed seconds and peak memory."""

    seconds: float
    wait: float
    megabytes: float


@dataclass
class Passes:
    """The CPU seconds and the logits of each pass, and the peak memory."""

    seconds: list[float]
    logits: Rows
    megabytes: float


def run(command: list[str], lines: list[Json]) -> tuple[list[Json], Cost]:
    """Runs a program that reads and prints lines of JSON."""
    with tempfile.TemporaryFile("w+") as source, tempfile.TemporaryFile("w+") as sink:
        source.writelines(json.dumps(line) + "\n" for line in lines)
        source.seek(0)
        started = time.monotonic()
        process = subprocess.Popen(command, stdin=source, stdout=sink)
        _, status, usage = os.wait4(process.pid, 0)
        cost = Cost(usage.ru_utime + usage.ru_stime, time.monotonic() - started, peak(usage))
        sink.seek(0)
        if status != 0:
            sys.exit(f"{' '.join(command)} failed: {sink.read()}")
        return [json.loads(line) for line in sink], cost


def peak(usage: resource.struct_rusage) -> float:
    return usage.ru_maxrss * 1024 / 1e6


def build_driver() -> str:
    command = ["cargo", "build", "--locked", "--release", "--bench", "content_pass"]
    options = [f"--manifest-path={ROOT}/Cargo.toml", "--message-format=json-render-diagnostics"]
    built = [message for message in run(command + options, [])[0] if message.get("executable")]
    return next(str(one["executable"]) for one in built if one["target"]["name"] == "content_pass")


def choose_input(binary: str) -> tuple[Json, list[str]]:
    """A line for `greenroom score`, and the points of its question."""
    rows = (ROOT / "tests/eval/data/content/kits.ndjson").read_text().splitlines()
    row = min(map(json.loads, rows), key=lambda row: abs(len(row["answer"].split()) - WORDS))
    line = {"id": 0} | {name: row[name] for name in ("question", "answer", "kit_id", "question_id")}
    (result,), _ = run([binary, "score"], [line])
    return line, [point["text"] for point in result["content"]["points"]]


def whole_check(binary: str, folder: str, line: Json, repeats: int) -> Cost:
    """The cost per answer. The first answer pays for loading, so it is subtracted."""
    command = [binary, "score", "--content-model", folder]
    one, many = (run(command, [line] * count)[1] for count in (1, 1 + repeats))
    seconds, wait = many.seconds - one.seconds, many.wait - one.wait
    return Cost(seconds / repeats, wait / repeats, max(one.megabytes, many.megabytes))


def token_ids(folder: str, inputs: list[Any]) -> list[list[int]]:
    from tokenizers import Tokenizer

    tokenizer = Tokenizer.from_file(f"{folder}/tokenizer.json")
    tokenizer.no_padding()
    tokenizer.no_truncation()
    return [encoding.ids for encoding in tokenizer.encode_batch(inputs)]


def load_pytorch(folder: str) -> Forward:
    import torch
    from transformers import AutoModelForSequenceClassification

    torch.set_num_threads(1)
    model = AutoModelForSequenceClassification.from_pretrained(folder, dtype=torch.float32).eval()

    def forward(ids: list[int]) -> list[float]:
        with torch.inference_mode():
            return list(map(float, model(torch.tensor([ids])).logits[0]))

    return forward


def export_onnx(folder: str, file: str) -> None:
    import torch
    from transformers import AutoModelForSequenceClassification

    torch.set_num_threads(1)
    model = AutoModelForSequenceClassification.from_pretrained(folder, dtype=torch.float32).eval()
    example, axes = (torch.ones(1, 8, dtype=torch.long),), {"ids": {1: "tokens"}}
    torch.onnx.export(model, example, file, input_names=["ids"], dynamic_axes=axes, dynamo=False)


def load_onnx(file: str) -> Forward:
    import onnxruntime

    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    session = onnxruntime.InferenceSession(file, options, providers=["CPUExecutionProvider"])

    def forward(ids: list[int]) -> list[float]:
        return list(map(float, session.run(None, {"ids": [ids]})[0][0]))

    return forward


def control_passes(load: Callable[[str], Forward], path: str, request: Json) -> Passes:
    forward, seconds, logits = load(path), [], []
    pairs = [(request["answer"], point) for point in request["points"]]
    for ids in token_ids(request["model"], pairs) * request["repeats"]:
        started = time.process_time()
        logits.append(forward(ids))
        seconds.append(time.process_time() - started)
    return Passes(seconds, logits, peak(resource.getrusage(resource.RUSAGE_SELF)))


def control_encoder(folder: str, texts: list[str], vectors: Rows) -> tuple[float, float]:
    """PyTorch's CPU seconds, and the largest difference in the cosine of any two texts."""
    import torch
    from transformers import AutoModel

    torch.set_num_threads(1)
    model = AutoModel.from_pretrained(folder, dtype=torch.float32).eval()
    with torch.inference_mode():
        inputs = [torch.tensor([ids]) for ids in token_ids(folder, texts)]
        # The first pass reads the weights from the disk.
        model(inputs[0])
        started = time.process_time()
        outputs = list(map(model, inputs))
        seconds = time.process_time() - started
        means = torch.cat([output.last_hidden_state.mean(1) for output in outputs])
        ours, control = torch.tensor(vectors), torch.nn.functional.normalize(means)
        return seconds, float((ours @ ours.T - control @ control.T).abs().max())


def in_own_process(function: Callable[..., Any], *arguments: object) -> Any:
    """Keeps each control's peak memory apart."""
    with multiprocessing.get_context("spawn").Pool(1) as pool:
        return pool.apply(function, arguments)


def log_odds(passes: Passes) -> list[float]:
    """Those of every label in every pass."""
    return [
        own - math.log(sum(map(math.exp, row[:n] + row[n + 1 :])))
        for row in passes.logits
        for n, own in enumerate(row)
    ]


def compare_passes(ours: Passes, controls: dict[str, Passes]) -> None:
    own = statistics.median(ours.seconds)
    print(f"one pass (median)\n  {'Greenroom':12} {own:5.2f} CPU s {ours.megabytes:5.0f} MB")
    for name, control in controls.items():
        seconds = statistics.median(control.seconds)
        difference = max(abs(a - b) for a, b in zip(log_odds(ours), log_odds(control), strict=True))
        print(
            f"  {name:12} {seconds:5.2f} CPU s {control.megabytes:5.0f} MB: Greenroom takes"
            f" {own / seconds:.2f} of the time and {ours.megabytes / control.megabytes:.2f} of the"
            f" memory; log-odds differ by at most {difference:.4f}"
        )
        if difference > LOG_ODDS_DIFFERENCE_MAX:
            sys.exit(f"the log-odds differ by more than {LOG_ODDS_DIFFERENCE_MAX}")


def compare_encoder(driver: str, folder: str, request: Json) -> None:
    """On the lines of one interview. PyTorch reads one at a time, so it has no padding."""
    rows = (ROOT / "tests/eval/data/outline/held-out.ndjson").read_text().splitlines()
    texts = [request["answer"], *(line["text"] for line in json.loads(rows[0])["lines"])]
    (ours,), _ = run([driver], [request | {"points": [], "encoder": folder, "texts": texts}])
    seconds, difference = in_own_process(control_encoder, folder, texts, ours["vectors"])
    own = statistics.median(ours["seconds"])
    print(f"encoder: {own:.2f} CPU s, {own / seconds:.2f} of PyTorch's")
    print(f"encoder: cosines of {len(texts)} texts differ from PyTorch by at most {difference:.5f}")
    if difference > COSINE_DIFFERENCE_MAX:
        sys.exit(f"the cosines differ by more than {COSINE_DIFFERENCE_MAX}")


def main() -> None:
    options = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    options.add_argument("model", help="the folder that `greenroom model list` prints")
    options.add_argument("--bin", default="greenroom")
    options.add_argument("--onnx", action="store_true", help="also measure ONNX Runtime")
    options.add_argument("--driver", help="a build of content_pass.rs, to run without Cargo")
    options.add_argument("--repeats", type=int, default=3)
    args = options.parse_args()
    driver = args.driver or build_driver()
    line, points = choose_input(args.bin)
    request = line | {"model": args.model, "points": points, "repeats": args.repeats, "texts": []}
    print(f"{len(line['answer'].split())} words, {len(points)} points")
    (ours,), cost = run([driver], [request])
    controls = {"PyTorch": in_own_process(control_passes, load_pytorch, args.model, request)}
    if args.onnx:
        with tempfile.TemporaryDirectory() as folder:
            file = f"{folder}/model.onnx"
            in_own_process(export_onnx, args.model, file)
            controls["ONNX Runtime"] = in_own_process(control_passes, load_onnx, file, request)
    compare_passes(Passes(ours["seconds"], ours["logits"], cost.megabytes), controls)
    verdicts = Cost(sum(ours["seconds"]) / args.repeats, ours["wait"], cost.megabytes)
    check = whole_check(args.bin, args.model, line, args.repeats)
    for name, used in (("all verdicts", verdicts), ("whole check", check)):
        print(f"{name:14} {used.seconds:5.2f} CPU s {used.megabytes:5.0f} MB {used.wait:5.2f} s")
    if Path(args.model, "encoder").is_dir():
        compare_encoder(driver, f"{args.model}/encoder", request)


if __name__ == "__main__":
    main()
