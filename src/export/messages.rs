//! The texts that the server writes for people, from the Fluent files in `assets/messages`.
//!
//! **Invariant:** an argument is inserted as it is. It is neither escaped nor read as a message.

mod formats;

use std::collections::BTreeMap;
use std::sync::LazyLock;

pub use fluent_bundle::FluentValue;
use fluent_bundle::concurrent::FluentBundle;
use fluent_bundle::{FluentArgs, FluentResource};
pub use formats::{date, label, list, time_in_zone, yes_or_no};
use greenroom_domain::language::Language;
use greenroom_domain::operations::mail::{EmailTemplate, TemplateText};
use greenroom_domain::text_validation::in_one_line;

/// The language code and the content of each file.
const FILES: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/messages.rs"));

static BUNDLES: LazyLock<BTreeMap<Language, FluentBundle<FluentResource>>> =
    LazyLock::new(|| Language::ALL.into_iter().map(|one| (one, bundle(one))).collect());

/// A message as a `String`. It takes a language, an id, and arguments as `name = value` or `name`.
/// The id is a literal, so that a test can compare each use with the catalogue.
#[macro_export]
macro_rules! message {
    (@value $name:ident) => { $name };
    (@value $name:ident = $value:expr) => { $value };
    ($language:expr, $id:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {
        $crate::messages::format($language, $id, vec![$((
            stringify!($name),
            $crate::messages::FluentValue::from($crate::message!(@value $name $(= $value)?)),
        )),*])
    };
}

fn sources(language: Language) -> impl Iterator<Item = &'static str> {
    FILES.iter().filter(move |(code, _)| *code == language.code()).map(|(_, source)| *source)
}

fn bundle(language: Language) -> FluentBundle<FluentResource> {
    let locale = language.code().parse().unwrap_or_default();
    let mut bundle = FluentBundle::new_concurrent(vec![locale]);
    // Isolation marks would end up in subjects and links.
    bundle.set_use_isolating(false);
    for source in sources(language) {
        let parsed = FluentResource::try_new(source.to_owned());
        bundle.add_resource_overriding(parsed.unwrap_or_else(|(valid_part, _)| valid_part));
    }
    bundle
}

/// What the `message` macro calls. A missing or broken translation falls back to English.
#[doc(hidden)]
pub fn format<'a>(
    language: Language,
    id: &str,
    arguments: Vec<(&'a str, FluentValue<'a>)>,
) -> String {
    let arguments: FluentArgs<'a> = arguments.into_iter().collect();
    try_format(language, id, &arguments)
        .or_else(|| try_format(Language::English, id, &arguments))
        .unwrap_or_else(|| id.to_owned())
}

fn try_format(language: Language, id: &str, arguments: &FluentArgs<'_>) -> Option<String> {
    let bundle = BUNDLES.get(&language)?;
    let pattern = bundle.get_message(id)?.value()?;
    let mut errors = Vec::new();
    let text = bundle.format_pattern(pattern, Some(arguments), &mut errors).into_owned();
    errors.is_empty().then_some(text)
}

/// The text of an email template that was not edited, with its placeholders.
pub fn default_template(language: Language, template: EmailTemplate) -> TemplateText {
    template_text(language, template.as_str(), template.placeholders())
}

/// A greeting and a signature, between which staff write their own message.
pub fn blank_template(language: Language) -> TemplateText {
    template_text(language, "blank", EmailTemplate::Rejection.placeholders())
}

/// The proposed message to the remaining candidates of a position that closes.
pub fn closing_template(language: Language) -> TemplateText {
    template_text(language, "closing", EmailTemplate::Rejection.placeholders())
}

fn template_text(language: Language, template: &str, names: &[&str]) -> TemplateText {
    let [subject, text] = template_ids(template).map(|id| {
        let placeholders =
            names.iter().map(|name| (*name, FluentValue::from(format!("{{{name}}}"))));
        format(language, &id, placeholders.collect())
    });
    // As in a saved subject, so that saving the default text resets a template.
    TemplateText { subject: in_one_line(&subject), text }
}

fn template_ids(template: &str) -> [String; 2] {
    let name = template.replace('_', "-");
    ["subject", "text"].map(|part| format!("template-{name}-{part}"))
}

#[cfg(test)]
mod tests;
