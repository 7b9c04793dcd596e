"""Writes what each layer of Parakeet gives in Transformers, for the port's unit tests.

    python3 tests/speech/parakeet_reference.py FOLDER RECORDING.wav
    python3 tests/speech/parakeet_reference.py tests/speech/parakeet

FOLDER has the publisher's files. Without a recording, a tiny model with random weights is
generated there first. The results are `reference.safetensors` and `reference.txt`.
"""

import json
import sys
from pathlib import Path

import soundfile
import torch
from safetensors.torch import save_file
from transformers import ParakeetFeatureExtractor, ParakeetForTDT, ParakeetTDTConfig

PIECES = ["<unk>", "<|de|>", "<pad>", "▁we", "▁led", "▁a", "▁team", "▁Kafker", "s", "▁it", "▁won"]


def generate(folder: Path) -> torch.Tensor:
    """Saves the tiny model, and returns a sound for it."""
    torch.manual_seed(3)
    encoder = {"hidden_size": 16, "intermediate_size": 24, "num_hidden_layers": 2}
    encoder |= {"num_attention_heads": 2, "num_mel_bins": 16, "subsampling_conv_channels": 4}
    encoder |= {"attention_bias": False, "convolution_bias": False, "scale_input": False}
    blank = len(PIECES)
    decoder = {"vocab_size": blank + 1, "blank_token_id": blank, "decoder_hidden_size": 12}
    model = ParakeetForTDT(ParakeetTDTConfig(encoder_config=encoder, **decoder))
    for name, tensor in model.state_dict().items():
        if tensor.dim() > 1:
            # Values that 8 bits hold exactly, so that the comparison can be strict.
            rows = torch.randint(-127, 128, tensor.flatten(1).shape)
            rows[:, 0] = 127 * (2 * (rows[:, 0] > 0) - 1)
            tensor.copy_(rows.view_as(tensor) / (50 * rows.shape[1] ** 0.5))
        elif tensor.dim() == 1:
            tensor.uniform_(*((0.5, 1.5) if name.endswith(("weight", "var")) else (-0.2, 0.2)))
    model.joint.head.bias[:3] = -20
    model.joint.head.bias[blank + 1] -= 2
    model.save_pretrained(folder)
    (folder / "generation_config.json").unlink()
    vocabulary = {piece: n for n, piece in enumerate(PIECES)}
    (folder / "tokenizer.json").write_text(json.dumps({"model": {"vocab": vocabulary}}) + "\n")
    time = torch.arange(35_450) / 16_000
    return 0.3 * torch.sin(9_000 * time**2) + 0.1 * torch.randn_like(time) * torch.sin(9 * time)


@torch.no_grad()
def main(folder: Path, recording: str | None = None) -> None:
    sound = torch.tensor(soundfile.read(recording)[0]) if recording else generate(folder)
    model, found = ParakeetForTDT.from_pretrained(folder).eval(), {"samples": sound.half()}
    extractor = ParakeetFeatureExtractor(feature_size=model.config.encoder_config.num_mel_bins)
    inputs = extractor(sound.half().float().numpy(), sampling_rate=16_000, return_tensors="pt")
    # The last frame is padding.
    features = inputs["input_features"][:, :-1]
    found["0"] = features.flatten()
    stages = [model.encoder.subsampling, *model.encoder.layers, model.encoder_projector]
    for n, stage in enumerate(stages, 1):
        stage.register_forward_hook(lambda _, __, out, n=n: found.update({str(n): out.flatten()}))
    size = model.config.vocab_size
    tokens = model.generate(
        input_features=features,
        attention_mask=torch.ones(features.shape[:2], dtype=torch.long),
        decoder_start_token_id=size - 1,
        suppress_tokens=list(range(size, size + len(model.config.durations))),
        return_dict_in_generate=True,
    ).sequences[0]
    vocabulary = json.loads((folder / "tokenizer.json").read_bytes())["model"]["vocab"]
    pieces = {n: piece.replace("▁", " ") for piece, n in vocabulary.items() if piece[0] != "<"}
    text = "".join(pieces.get(token, "") for token in tokens.tolist())
    (folder / "reference.txt").write_text(text.strip() + "\n")
    save_file(found, folder / "reference.safetensors")


if __name__ == "__main__":
    if not 2 <= len(sys.argv) <= 3:
        sys.exit(__doc__)
    main(Path(sys.argv[1]), *sys.argv[2:])
