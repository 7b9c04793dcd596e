//! Gives a question the story that was chosen for another question of its theme.
//!
//! **Invariant:** the person's own choice for a question comes first, even the choice of no story.
//! **Invariant:** a story is shared only from a choice, and never from a question that borrows it.

use std::collections::HashMap;

use greenroom_domain::id::{JobAdId, QuestionKey, StoryId};
use greenroom_domain::practice::story::Story;
use greenroom_insight::coach::theme::{self, Relation, Theme};

use super::library::{Entry, Library};

/// The story of each question's theme, whether or not the question has one of its own.
#[derive(Default)]
pub(super) struct SharedStories(HashMap<QuestionKey, Choice>);

/// A story, and the question that it was chosen for.
#[derive(Clone, Copy)]
struct Choice {
    story: StoryId,
    question: QuestionKey,
}

impl SharedStories {
    /// A theme's story is a ready one if possible, and else the oldest, so that it seldom changes.
    pub(super) fn of(library: &Library) -> SharedStories {
        let chosen = library.entries.iter().filter(|entry| entry.saved.is_some());
        let mut chosen: Vec<(&Story, &Entry)> =
            chosen.filter_map(|it| Some((library.story_to_tell(it, None)?, it))).collect();
        chosen.sort_by_cached_key(|(it, _)| (!library.recall(it.id).ready, it.created_at));

        let mut by_theme: HashMap<Theme, Vec<Choice>> = HashMap::new();
        for (story, entry) in chosen {
            let choice = Choice { story: story.id, question: entry.id };
            for theme in entry.relations().flat_map(|relation| &relation.shows) {
                by_theme.entry(*theme).or_default().push(choice);
            }
        }
        if by_theme.is_empty() {
            return SharedStories::default();
        }

        let of_theme = |entry: &Entry| {
            let themes = asked_for(library, entry);
            let mut choices = themes.iter().filter_map(|theme| by_theme.get(theme)).flatten();
            let choice = choices.find(|choice| choice.question != entry.id).copied();
            Some((entry.id, choice?))
        };
        SharedStories(library.entries.iter().filter_map(of_theme).collect())
    }
}

/// The themes whose stories answer a question.
fn asked_for(library: &Library, entry: &Entry) -> Vec<Theme> {
    if entry.is_about_employer() {
        return Vec::new();
    }
    if !entry.kits.is_empty() {
        return entry.theme().into_iter().collect();
    }
    library.for_ad(entry.id, None).map(|(_, made)| theme::of_line(made)).unwrap_or_default()
}

impl Entry {
    /// The theme of a built-in question that any story of that theme answers.
    pub fn theme(&self) -> Option<Theme> {
        self.relations().find_map(|relation| relation.asks_for)
    }

    /// Whether the person chose no story for it, although its theme had one.
    pub fn wants_no_story(&self) -> bool {
        self.saved.as_ref().is_some_and(|saved| saved.wants_no_story)
    }

    fn relations(&self) -> impl Iterator<Item = &'static Relation> {
        let built_in = self.kits.iter().filter(|kit| kit.is_built_in);
        built_in.filter_map(|kit| theme::of_question(&kit.kit_id, &kit.question.id))
    }
}

impl Library {
    /// A question's own story, or else that of its theme.
    pub fn story_for(&self, entry: &Entry, job: Option<JobAdId>) -> Option<&Story> {
        self.own_story(entry, job).or_else(|| Some(self.shared_story(entry)?.0))
    }

    /// Whether the person has made no choice for a question, not even that of no story.
    pub fn follows_theme(&self, entry: &Entry, job: Option<JobAdId>) -> bool {
        !entry.wants_no_story() && self.own_story(entry, job).is_none()
    }

    /// Whether another question of this one's theme has a story.
    pub fn has_story_of_theme(&self, entry: &Entry) -> bool {
        self.shared.0.contains_key(&entry.id)
    }

    /// For a question without a choice of its own: its theme's story, and the question that it was
    /// chosen for. A story that is still being learned takes no answer's readiness away.
    pub fn shared_story(&self, entry: &Entry) -> Option<(&Story, &Entry)> {
        let choice = self.shared.0.get(&entry.id)?;
        let is_answered =
            entry.has_ready_attempt() && entry.attempts().iter().all(|it| it.told.is_none());

        let stays_ready = !is_answered || self.recall(choice.story).ready;
        if entry.wants_no_story() || !stays_ready || self.own_story(entry, None).is_some() {
            return None;
        }
        self.story(choice.story).zip(self.current(choice.question))
    }
}
