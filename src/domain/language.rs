//! The languages of pages and emails. What is spoken in an interview is in `spoken_language`.

mod accept;
mod command;

pub use command::LocaleCommand;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

macro_rules! languages {
    ($($(#[$attribute:meta])* $name:ident $code:tt,)*) => {
        /// A language of pages and emails.
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
        #[derive(Serialize, Deserialize, ToSchema)]
        #[allow(missing_docs, reason = "each variant is the name of its language")]
        pub enum Language {
            $($(#[$attribute])* #[serde(rename = $code)] $name,)*
        }

        impl Language {
            /// Every language, with English first.
            pub const ALL: [Language; [$($code),*].len()] = [$(Language::$name),*];

            /// Its ISO 639-1 code.
            pub const fn code(self) -> &'static str {
                match self {
                    $(Language::$name => $code,)*
                }
            }
        }
    };
}

languages! {
    #[default]
    English "en",
    German "de",
    French "fr",
    Spanish "es",
}

impl Language {
    /// The language with exactly this code.
    pub fn from_code(code: &str) -> Option<Language> {
        Language::ALL.into_iter().find(|language| language.code() == code)
    }
}
