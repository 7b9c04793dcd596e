"""Compares Parakeet's CPU time in Greenroom, PyTorch and ONNX Runtime, each on one thread.

    python3 tests/speech/parakeet_speed.py BINARY DATA_DIR FOLDER RECORDING.wav

DATA_DIR has the model installed, and FOLDER has its publisher's files.
The controls get Greenroom's passages, and int8 linear layers in the encoder. ONNX Runtime runs
only the encoder. Loading does not count.
"""

import json
import resource
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

import librosa
import onnxruntime
import soundfile
import torch
from onnxruntime.quantization import quantize_dynamic
from transformers import AutoProcessor, ParakeetForTDT

RATE, ROUNDS, MARGIN_S = 16_000, 3, 0.2


def onnx_encoder(model: ParakeetForTDT, folder: Path) -> onnxruntime.InferenceSession:
    file = folder / "encoder-int8.onnx"
    if not file.exists():
        with tempfile.TemporaryDirectory(dir=folder) as scratch:
            names = {"input_names": ["features"], "dynamic_axes": {"features": {1: "time"}}}
            example, floats = (torch.zeros(1, 99, 128),), f"{scratch}/encoder.onnx"
            torch.onnx.export(model.encoder, example, floats, dynamo=False, **names)
            quantize_dynamic(floats, file, op_types_to_quantize=["MatMul"])
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = 1
    return onnxruntime.InferenceSession(file, options)


def cpu_seconds(work) -> float:
    def used() -> float:
        return time.process_time() + sum(resource.getrusage(resource.RUSAGE_CHILDREN)[:2])

    before = used()
    work()
    return used() - before


@torch.no_grad()
def main(binary: str, data: str, folder: str, recording: str) -> None:
    def read(file: str) -> dict:
        command = [binary, "speech", "read", "--data-dir", data, file]
        return json.loads(subprocess.check_output(command))

    torch.set_num_threads(1)
    model = ParakeetForTDT.from_pretrained(folder).eval()
    session, processor = onnx_encoder(model, Path(folder)), AutoProcessor.from_pretrained(folder)
    torch.ao.quantization.quantize_dynamic(model.encoder, {torch.nn.Linear}, inplace=True)
    sound, inputs = librosa.load(recording, sr=RATE)[0], []
    for segment in read(recording)["segments"]:
        start, end = max(segment["from_s"] - MARGIN_S, 0), segment["to_s"] + MARGIN_S
        inputs.append(processor(sound[int(start * RATE) : int(end * RATE)], sampling_rate=RATE))
    features = [{"features": item["input_features"].numpy()} for item in inputs]
    silence = f"{folder}/silence.wav"
    soundfile.write(silence, [0.0] * RATE, RATE)
    rounds = [
        {
            "Greenroom": cpu_seconds(lambda: read(recording)) - cpu_seconds(lambda: read(silence)),
            "PyTorch": cpu_seconds(lambda: [model.generate(**item) for item in inputs]),
            "ONNX Runtime": cpu_seconds(lambda: [session.run(None, item) for item in features]),
        }
        for _ in range(ROUNDS)
    ]
    for name in rounds[0]:
        cost = statistics.median(times[name] for times in rounds) * 60 * RATE / len(sound)
        ratios = ", ".join(f"{times['Greenroom'] / times[name]:.2f}" for times in rounds)
        print(f"{name}: {cost:.1f} CPU seconds per minute; Greenroom against it: {ratios}")


if __name__ == "__main__":
    if len(sys.argv) != 5:
        sys.exit(__doc__)
    main(*sys.argv[1:])
