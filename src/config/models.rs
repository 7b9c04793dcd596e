//! The recommended models, pinned by revision and checksum, and where a model comes from.

mod memory;
mod parts;
mod pinned;

use std::collections::BTreeMap;
use std::io::{self, Read};

use greenroom_domain::limit;
use greenroom_domain::time::Time;
pub use memory::memory_limit_bytes;
pub use parts::{Companion, ModelPart, ModelParts};
pub use pinned::{Deployment, PinnedModel};
use serde::{Deserialize, Serialize};

/// What a model is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ModelKind {
    /// Checks what an answer says against its rubric.
    Content,
    /// Turns speech into text.
    Speech,
    /// Reads the questions of a practice aloud.
    Voice,
}

/// A model on Hugging Face that `greenroom model install` uses by default.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecommendedModel {
    /// `OWNER/NAME`.
    pub name: &'static str,
    /// The commit of its repository.
    pub revision: &'static str,
    /// The folder with its files, if the repository holds several models.
    pub folder: Option<&'static str>,
    /// The licence of its weights.
    pub licence: &'static str,
    /// The size of the download.
    pub bytes: u64,
    /// Each file with its SHA-256.
    pub files: &'static [(&'static str, &'static str)],
}

/// Where a model that is being installed comes from.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ModelOrigin {
    /// The model's name.
    pub name: String,
    /// The folder or URL with its files.
    pub from: String,
    /// The SHA-256 that files must have, by file name.
    pub checksums: Vec<(&'static str, String)>,
}

/// Identifies and orders installations. A copy on another node has the stamp of its original.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Stamp {
    /// When an operator installed the model.
    pub at: Time,
    /// The SHA-256 of its weights.
    pub sha256: String,
}

/// An installed model, with all that another node needs to copy it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Installation {
    /// Its name on Hugging Face, or that of its source.
    pub name: String,
    /// When it was installed, and the checksum of its weights.
    pub stamp: Stamp,
    /// The size of its weights, with those of its companions.
    pub bytes: u64,
    /// The folder or URL that an operator installed it from.
    pub from: String,
    /// The SHA-256 of each file except the main weights, by its path in the installation.
    pub checksums: BTreeMap<String, String>,
}

/// Opens a file by its path in an installation.
pub type OpenFile<'a> = &'a mut dyn FnMut(&str) -> io::Result<Box<dyn Read + 'a>>;

/// The file with a model's weights.
pub const WEIGHTS: &str = "model.safetensors";

/// The file with the voice's weights.
pub const VOICE_WEIGHTS: &str = "en_US-ljspeech-medium.onnx";

/// The file with the voice's phonemes and settings.
pub const VOICE_CONFIG: &str = "en_US-ljspeech-medium.onnx.json";

/// The content model, without its companions. `docs/reference/models.md` compares the choices.
pub const CONTENT: RecommendedModel = RecommendedModel {
    name: "MoritzLaurer/deberta-v3-large-zeroshot-v2.0",
    revision: "cf44676c28ba7312e5c5f8f8d2c22b3e0c9cdae2",
    folder: None,
    licence: "MIT; part of its training data is licensed for non-commercial use",
    bytes: 878_834_021,
    files: &[
        ("config.json", "3b0a2a3fb311037ba72670d87cbd16f920581985178547a76936dfdb292e5271"),
        ("tokenizer.json", "05402ffae6dd382a8491b1d29bfc139bec5d332662e86a026f433ce54c25c202"),
        (WEIGHTS, "2031ec34340911b2cecf4f95f5e24db91b2a5d7ea0fa1e704e9cd6d61585e477"),
    ],
};

/// The sentence encoder that is installed with [`CONTENT`].
const ENCODER: RecommendedModel = RecommendedModel {
    name: "sentence-transformers/all-mpnet-base-v2",
    revision: "e8c3b32edf5434bc2275fc9bab85f82640a19130",
    folder: None,
    licence: "Apache-2.0; part of its training data (MS MARCO) is licensed for non-commercial use",
    bytes: 438_438_464,
    files: &[
        ("config.json", "d46a3e04ded82bba22528424480697d394eeda6a27484e08c5bb2bdf5906cfa0"),
        ("tokenizer.json", "b8be2c30ba5dd723a6d5ee26d013da103d5408d92ddcb23747622f9e48f1d842"),
        (WEIGHTS, "78c0197b6159d92658e319bc1d72e4c73a9a03dd03815e70e555c5ef05615658"),
    ],
};

/// The content model for machines with little memory. It is also a companion of [`CONTENT`].
pub const CONTENT_SMALL: RecommendedModel = RecommendedModel {
    name: "MoritzLaurer/DeBERTa-v3-base-mnli-fever-anli",
    revision: "6f5cf0a2b59cabb106aca4c287eed12e357e90eb",
    folder: None,
    licence: "MIT; part of its training data (ANLI) is licensed for non-commercial use",
    bytes: 377_535_382,
    files: &[
        ("config.json", "a6c616d6dabeacf90fd0e776c741d3f0f30a05533ccf0bd3b5b62e94cfaa8d57"),
        ("tokenizer.json", "05402ffae6dd382a8491b1d29bfc139bec5d332662e86a026f433ce54c25c202"),
        (WEIGHTS, "06d6fd89edd4f97816831626daafbdb0b029cf63bae8edc0bccab1d64e2e7707"),
    ],
};

/// The most accurate speech model.
pub const PARAKEET: RecommendedModel = RecommendedModel {
    name: "nvidia/parakeet-tdt-0.6b-v3",
    revision: "541d1f99c6b0c3cd0b11a95167540bb8edefd82b",
    folder: None,
    licence: "CC BY 4.0; by NVIDIA, and Greenroom converts its weights to int8",
    bytes: 2_509_472_233,
    files: &[
        ("config.json", "e747b85e1bdfd300c8b8ac63bac8dd5221f8fe9bc275b48d06c735fcd6971b6e"),
        ("tokenizer.json", "bd321b096832a3f270bd3b2a88823957920f1a5c5ada71114a26ea729d0cbe91"),
        (WEIGHTS, "3a2026366188c8c68598edbbff92f8d11590a08e0ae2e6775544e7b07d6a5e11"),
    ],
};

/// The ISO 639 codes of the languages that [`PARAKEET`] transcribes.
pub const PARAKEET_LANGUAGES: [&str; 25] = [
    "bg", "cs", "da", "de", "el", "en", "es", "et", "fi", "fr", "hr", "hu", "it", "lt", "lv", "mt",
    "nl", "pl", "pt", "ro", "ru", "sk", "sl", "sv", "uk",
];

/// The speech model for machines with little memory, and for other languages.
pub const SPEECH: RecommendedModel = RecommendedModel {
    name: "openai/whisper-base",
    revision: "e37978b90ca9030d5170a5c07aadb050351a65bb",
    folder: None,
    licence: "Apache-2.0",
    bytes: 292_886_385,
    files: &[
        ("config.json", "a153c53883a6799b6f056b4a8d1a515c9926d03994682ba88a7616618d7da0c1"),
        ("tokenizer.json", "27fc476bfe7f17299480be2273fc0608e4d5a99aba2ab5dec5374b4482d1a566"),
        (WEIGHTS, "07cadb9f25677c8d50df603e66a98fbd842cce45047139baeb16e6219a1e807b"),
    ],
};

/// The interviewer's voice, in US English.
pub const VOICE: RecommendedModel = RecommendedModel {
    name: "rhasspy/piper-voices",
    revision: "787e2bde51f316fdd6727dbe37b765f37c766413",
    folder: Some("en/en_US/ljspeech/medium"),
    licence: "MIT; trained on LJ Speech, which is in the public domain",
    bytes: 63_536_351,
    files: &[
        (VOICE_CONFIG, "141d612cc0a95ed7efc1ca936b845c2364967f2e9217c5dbfcf69fc4d6c65860"),
        (VOICE_WEIGHTS, "6f52a751e2349abe7a76735eb09dc1875298c77ea2342ffd2fef79ff81b87f22"),
    ],
};

/// Hugging Face, unless `HF_ENDPOINT` names a mirror.
pub const HUB: &str = "https://huggingface.co";

/// The hub that this process downloads from.
pub fn hub() -> String {
    std::env::var("HF_ENDPOINT").unwrap_or_else(|_| HUB.to_owned())
}

impl ModelKind {
    /// Every kind, in the order of declaration. Nodes report their models in this order.
    pub const ALL: [ModelKind; 3] = [ModelKind::Content, ModelKind::Speech, ModelKind::Voice];

    /// Its name in commands and routes.
    pub const fn as_str(self) -> &'static str {
        match self {
            ModelKind::Content => "content",
            ModelKind::Speech => "speech",
            ModelKind::Voice => "voice",
        }
    }

    /// The name of its publisher's file of weights.
    pub const fn weights(self) -> &'static str {
        match self {
            ModelKind::Content | ModelKind::Speech => WEIGHTS,
            ModelKind::Voice => VOICE_WEIGHTS,
        }
    }

    /// The model that is installed by default on a machine with enough memory, if the spoken
    /// language is unknown.
    pub const fn recommended(self) -> RecommendedModel {
        match self {
            ModelKind::Content => CONTENT,
            ModelKind::Speech => SPEECH,
            ModelKind::Voice => VOICE,
        }
    }
}

impl RecommendedModel {
    /// Its pinned files on a hub.
    pub fn origin(&self, hub: &str) -> ModelOrigin {
        let mut origin = ModelOrigin::on_hub(hub, self.name, self.revision).pinned(self.files);
        if let Some(folder) = self.folder {
            origin.from = format!("{}/{folder}", origin.from);
        }
        origin
    }
}

impl ModelOrigin {
    /// A revision of any model on a hub, without checksums.
    pub fn on_hub(hub: &str, name: &str, revision: &str) -> ModelOrigin {
        let from = format!("{}/{name}/resolve/{revision}", hub.trim_end_matches('/'));
        ModelOrigin { name: name.to_owned(), from, checksums: Vec::new() }
    }

    /// The same origin, with the SHA-256 that each of these files must have.
    pub(crate) fn pinned(self, files: &[(&'static str, &str)]) -> ModelOrigin {
        let checksums = files.iter().map(|(file, sum)| (*file, (*sum).to_owned())).collect();
        ModelOrigin { checksums, ..self }
    }

    /// The SHA-256 that a file must have, if one is known. The last one added counts.
    pub fn sha256_of(&self, file: &str) -> Option<&str> {
        self.checksums
            .iter()
            .rev()
            .find(|(name, _)| *name == file)
            .map(|(_, checksum)| checksum.as_str())
    }
}

impl Installation {
    /// The subfolders with its companions.
    pub fn companions(&self) -> impl Iterator<Item = &str> {
        self.checksums.keys().filter_map(|path| path.strip_suffix(WEIGHTS)?.strip_suffix('/'))
    }

    /// The SHA-256 of a file, by its path in the installation.
    pub fn sha256_of(&self, path: &str) -> Option<&str> {
        match path {
            WEIGHTS => Some(&self.stamp.sha256),
            _ => self.checksums.get(path).map(String::as_str),
        }
    }
}

/// Reads a model's `config.json` or `tokenizer.json`, up to the size limit.
pub fn read_json(source: impl Read) -> io::Result<Vec<u8>> {
    let mut bytes = Vec::new();
    source.take(limit::MODEL_JSON_BYTES_MAX + 1).read_to_end(&mut bytes)?;
    if bytes.len() as u64 > limit::MODEL_JSON_BYTES_MAX {
        let max_mib = limit::MODEL_JSON_BYTES_MAX >> 20;
        return Err(io::Error::other(format!("it is larger than {max_mib} MiB")));
    }
    Ok(bytes)
}
