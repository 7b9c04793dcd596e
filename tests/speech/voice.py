"""Measures the interviewer's voice: CPU time against ONNX Runtime, and what Parakeet reads back.

    python3 tests/speech/voice.py VOICE_FOLDER BINARY PARAKEET_FILE [--questions FILE]

Both runtimes get the same phonemes and one thread, and take turns question by question.
Greenroom's time also includes making the phonemes. It exits with 1 if a target is missed.

Word errors are counted twice. "As written" counts "twenty fifteen" for "2015" as wrong. "Written
out" passes both texts through the voice's normaliser, so it cannot show that normaliser's own
mistakes: read the printed lines for those.
"""

import argparse
import json
import subprocess
import sys
import tempfile
import time
import wave
from pathlib import Path

import numpy as np
import onnxruntime

HERE = Path(__file__).parent
MODEL = "en_US-ljspeech-medium.onnx"
SCALES = ("noise_scale", "length_scale", "noise_w")
RATIO_MAX = 2.0
COUNT = """
import { readFileSync } from 'node:fs';
import { errors, wordsOf } from './words.mjs';
const pairs = JSON.parse(readFileSync(0, 'utf8')).map((pair) => pair.map(wordsOf));
console.log(JSON.stringify(pairs.map(([said, heard]) => [said.length, errors(said, heard)])));
"""


class Control:
    """The same voice in ONNX Runtime."""

    def __init__(self, folder: Path) -> None:
        self.config = json.loads((folder / f"{MODEL}.json").read_text(encoding="utf-8"))
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = options.inter_op_num_threads = 1
        self.session = onnxruntime.InferenceSession(
            folder / MODEL, options, ["CPUExecutionProvider"]
        )

    def seconds(self, phonemes: str) -> float:
        symbols = "_".join(f"^{phonemes}$")
        ids = [number for symbol in symbols for number in self.config["phoneme_id_map"][symbol]]
        inputs = {
            "input": np.array([ids], np.int64),
            "input_lengths": np.array([len(ids)], np.int64),
            "scales": np.array([self.config["inference"][name] for name in SCALES], np.float32),
        }

        before = time.process_time()
        self.session.run(None, inputs)
        return time.process_time() - before


def build_bench() -> str:
    command = ["cargo", "build", "--locked", "--release", "--bench", "voice"]
    output = subprocess.check_output([*command, "--message-format=json-render-diagnostics"])
    built = [one for one in map(json.loads, output.splitlines()) if one.get("executable")]
    return next(str(one["executable"]) for one in built if one["target"]["name"] == "voice")


def write_wav(path: Path, samples: list[int], rate: int) -> None:
    with wave.open(str(path), "wb") as file:
        file.setparams((1, 2, rate, 0, "NONE", ""))
        file.writeframes(np.array(samples, "<i2").tobytes())


def speak(bench: str, voice: Path, questions: list[str], folder: Path) -> float:
    """Writes each question's sound, and returns the ratio of the CPU times."""
    control = Control(voice)
    rate = control.config["audio"]["sample_rate"]
    ours = theirs = sound = 0.0
    pipe = subprocess.PIPE
    with subprocess.Popen([bench, voice], stdin=pipe, stdout=pipe, encoding="utf-8") as child:
        assert child.stdout
        for number, question in enumerate(questions):
            print(question, file=child.stdin, flush=True)
            spoken = json.loads(child.stdout.readline())
            ours += spoken["seconds"]
            theirs += sum(map(control.seconds, spoken["phonemes"]))
            sound += len(spoken["samples"]) / rate
            write_wav(folder / f"{number:06}.wav", spoken["samples"], rate)

    print(f"{len(questions)} questions, {sound:.0f} s of sound")
    print(f"CPU seconds per second: {ours / sound:.3f}, and {theirs / sound:.3f} in ONNX Runtime")
    print(f"ratio {ours / theirs:.2f}, at most {RATIO_MAX}", flush=True)
    return ours / theirs


def transcribe(binary: str, model: str, file: Path) -> str:
    output = subprocess.check_output([binary, "speech", "read", file, "--model", model])
    return str(json.loads(output)["text"])


def count(said: list[str], heard: list[str]) -> np.ndarray:
    """The words and the word errors of each text."""
    command = ["node", "--input-type=module", "--eval", COUNT]
    pairs = json.dumps(list(zip(said, heard, strict=True)))
    return np.array(json.loads(subprocess.check_output(command, input=pairs, text=True, cwd=HERE)))


def written_out(bench: str, texts: list[str]) -> list[str]:
    output = subprocess.check_output([bench], input="\n".join(texts) + "\n", encoding="utf-8")
    return [" ".join(json.loads(line)["pieces"]) for line in output.splitlines()]


def compare(bench: str, questions: list[str], heard: list[str]) -> float:
    """Prints the word errors, and returns their share in the written-out texts."""
    as_written = count(questions, heard)
    said = written_out(bench, questions)
    as_spoken = count(said, written_out(bench, heard))
    for number in np.flatnonzero(as_written[:, 1] + as_spoken[:, 1]):
        print(f"\n{as_spoken[number, 1]} wrong: {questions[number]}")
        print(f"   said: {said[number]}\n  heard: {heard[number]}")

    print()
    for name, counts in (("as written", as_written), ("written out", as_spoken)):
        words, wrong = counts.sum(axis=0)
        print(f"{name}: {wrong} of {words} words wrong, {wrong / words:.1%}")
    return float(as_spoken[:, 1].sum() / as_spoken[:, 0].sum())


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("voice", type=Path)
    parser.add_argument("binary")
    parser.add_argument("parakeet")
    parser.add_argument("--questions", type=Path, default=HERE / "voice-questions.txt")
    parser.add_argument("--bench", help="a build of tests/bench/voice.rs, to run without Cargo")
    parser.add_argument("--at-most", type=float, default=0.03, help="the share of wrong words")
    args = parser.parse_args()
    lines = args.questions.read_text(encoding="utf-8").splitlines()
    questions = [line for line in lines if line and not line.startswith("#")]
    bench = args.bench or build_bench()

    with tempfile.TemporaryDirectory() as folder:
        ratio = speak(bench, args.voice, questions, Path(folder))
        files = sorted(Path(folder).glob("*.wav"))
        heard = [transcribe(args.binary, args.parakeet, file) for file in files]
    return int(compare(bench, questions, heard) > args.at_most or ratio > RATIO_MAX)


if __name__ == "__main__":
    sys.exit(main())
