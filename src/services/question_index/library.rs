//! Joins kits, jobs, saved questions, stories and attempts into one entry per question.

use std::cmp::Reverse;
use std::collections::{BTreeMap, HashMap};
use std::sync::{Arc, OnceLock};

use greenroom_domain::id::{JobAdId, QuestionKey, StoryId};
use greenroom_domain::practice::job_ad::JobQuestion;
use greenroom_domain::practice::questions::{
    JobPlan, KeptAnswer, ListedQuestion, SavedKind, SavedQuestion,
};
use greenroom_domain::practice::story::Story;
use greenroom_domain::search::fold;

use super::PersonIndex;
use super::catalog::{self, KitEntry};
use super::history::{Attempt, History, Occurrence, Summary};
use super::recall::Tellings;
use super::search::{SearchTexts, SearchWord};
use super::shared_stories::SharedStories;
use super::wording::{Wording, key_of};

/// A saved question, prepared for search.
pub struct Saved {
    /// With its stories in the form of notes and kept answers.
    pub row: SavedQuestion,
    stories: Vec<(Option<JobAdId>, StoryId)>,
    pub(super) wants_no_story: bool,
    wording: Arc<Wording>,
    folded_notes: String,
}

/// One question, with all that its person has on it.
#[derive(Clone)]
pub struct Entry {
    /// Its id.
    pub id: QuestionKey,
    /// Its text.
    pub wording: Arc<Wording>,
    /// The kits that have it. It is practised with the first.
    pub kits: Vec<Arc<KitEntry>>,
    /// Its notes and chosen key points.
    pub saved: Option<Arc<Saved>>,
    /// `None` if no practice has it.
    pub history: Option<Arc<History>>,
    /// Its grades.
    pub summary: Summary,
    /// Whether the person wrote it.
    pub is_own: bool,
    /// The jobs that list it.
    pub jobs: Vec<JobAdId>,
    /// The job to whose attempts it is limited, because it or a key point is about the job.
    pub only_for: Option<JobAdId>,
    /// The attempts that this leaves out.
    pub other_attempts: usize,
    /// Its row of the library's search texts. `None` if it is in no library.
    search_row: Option<usize>,
}

/// All questions of one person, at one moment.
pub struct Library {
    /// Those of the kits in their order, then the others.
    pub entries: Vec<Entry>,
    /// Newest first.
    pub jobs: Vec<JobPlan>,
    /// Newest first.
    pub stories: Vec<Arc<Story>>,
    /// The tellings of each story.
    pub tellings: Tellings,
    pub(super) shared: SharedStories,
    /// The places of the questions that each story answers, first those that it was chosen for.
    story_questions: HashMap<StoryId, Vec<usize>>,
    places: HashMap<QuestionKey, usize>,
    /// The current id for each earlier wording.
    reworded: BTreeMap<QuestionKey, QuestionKey>,
    order: Vec<usize>,
    /// The questions about the job, once more for each job.
    by_job: HashMap<(JobAdId, QuestionKey), Entry>,
    /// Collected by the first search.
    search_texts: OnceLock<SearchTexts>,
}

impl Saved {
    /// Prepares a stored row, given all of its owner's stories.
    pub fn of(mut row: SavedQuestion, all: &[Arc<Story>]) -> Arc<Saved> {
        let stories: Vec<_> = row.stories().collect();
        let mut words = vec![row.notes.clone()];
        let wants_no_story = row.kept.iter().any(|(_, kept)| *kept == KeptAnswer::NoStory);
        row.kept.retain(|(_, kept)| !matches!(kept, KeptAnswer::Story(_) | KeptAnswer::NoStory));

        for (job, id) in &stories {
            let Some(story) = all.iter().find(|story| story.id == *id) else { continue };
            words.extend([story.title.clone(), story.text(), story.cue_notes()]);
            row.kept.extend(story.kept_answer().map(|answer| (*job, answer)));
            if job.is_none() {
                row.notes = story.cue_notes();
                row.revision = story.revision;
            }
        }

        let wording = Wording::of(&row.text);
        let folded_notes = fold(&words.join(" "));
        Arc::new(Saved { row, stories, wants_no_story, wording, folded_notes })
    }

    pub(super) fn bytes(&self) -> usize {
        let kept = self.row.kept.iter().map(|(_, kept)| match kept {
            KeptAnswer::Edited(text) => text.len(),
            KeptAnswer::Attempt(_) | KeptAnswer::Story(_) | KeptAnswer::NoStory => 0,
        });
        let texts = 4 * self.row.text.len() + 3 * self.folded_notes.len() + kept.sum::<usize>();
        size_of::<Saved>() + texts
    }
}

impl Entry {
    /// A question about which nothing is known.
    pub fn new(id: QuestionKey, wording: Arc<Wording>) -> Entry {
        Entry {
            id,
            wording,
            kits: Vec::new(),
            saved: None,
            history: None,
            summary: Summary::default(),
            is_own: false,
            jobs: Vec::new(),
            only_for: None,
            other_attempts: 0,
            search_row: None,
        }
    }

    /// Oldest first.
    pub fn attempts(&self) -> &[Attempt] {
        self.history.as_ref().map_or(&[], |history| &history.attempts)
    }

    /// The latest of the best attempts.
    pub fn best(&self) -> Option<&Attempt> {
        self.history.as_ref()?.best()
    }

    /// Whether an answer for one job would be wrong for another. Release 0.6.0 thought so of some
    /// questions on a line of an ad, and they stay so while they have an answer for one job.
    pub fn is_about_employer(&self) -> bool {
        let is_kept_by_job = |saved: &Arc<Saved>| {
            saved.row.kept.iter().any(|(job, _)| job.is_some())
                || saved.stories.iter().any(|(job, _)| job.is_some())
        };
        self.wording.asks_about_employer
            || self.wording.names_employer && self.saved.as_ref().is_some_and(is_kept_by_job)
    }

    /// The answer that the person chose to keep. Only a question about the employer has one for
    /// each job.
    pub fn kept(&self) -> Option<&KeptAnswer> {
        let kept_for = self.only_for.filter(|_| self.is_about_employer());
        let mut all = self.saved.as_ref()?.row.kept.iter();
        all.find(|(job, _)| *job == kept_for).map(|(_, kept)| kept)
    }

    /// The attempt that the person chose to keep, unless it was deleted since.
    pub fn kept_attempt(&self) -> Option<&Attempt> {
        let kept = self.kept()?;
        self.attempts().iter().find(|attempt| *kept == KeptAnswer::Attempt(attempt.answer))
    }

    /// The newest practice in which it passes a test.
    pub fn last_where(&self, test: impl Fn(&Occurrence) -> bool) -> Option<&Occurrence> {
        self.history.as_ref()?.occurrences.iter().rfind(|one| test(one))
    }

    /// Whether it has an attempt.
    pub fn is_tried(&self) -> bool {
        self.summary.last_at.is_some()
    }

    /// Whether the person answered it, wrote it, or has a story for it. To decline a story is no
    /// work.
    pub fn has_work(&self) -> bool {
        let only_declines = |saved: &Saved| {
            let SavedQuestion { notes, kept, rubric, .. } = &saved.row;
            let is_empty = notes.is_empty() && kept.is_empty() && rubric.is_none();
            saved.wants_no_story && is_empty && saved.stories.is_empty() && !self.is_own
        };
        self.is_tried() || self.saved.as_deref().is_some_and(|saved| !only_declines(saved))
    }

    /// Whether its best attempt is ready.
    pub fn has_ready_attempt(&self) -> bool {
        self.summary.best.is_some_and(|grade| grade.is_ready)
    }

    /// Empty if it has none.
    pub fn notes(&self) -> &str {
        self.saved.as_ref().map_or("", |saved| &saved.row.notes)
    }

    /// The organisation's kit that a practice needs for its rubric.
    pub fn needed_kit(&self) -> Option<&str> {
        self.kits.first().filter(|kit| !kit.is_built_in).map(|kit| kit.kit_id.as_str())
    }

    fn folded_texts(&self) -> impl Iterator<Item = &str> {
        let titles = self.kits.iter().map(|kit| &*kit.folded_title);
        let notes = self.saved.iter().map(|saved| &*saved.folded_notes);
        let answers = self.attempts().iter().map(|attempt| &*attempt.words);
        [&*self.wording.folded].into_iter().chain(titles).chain(notes).chain(answers)
    }
}

/// A job's questions on its needs, and then its list.
fn made_for(job: &JobPlan) -> impl Iterator<Item = &ListedQuestion> {
    job.on_needs.iter().chain(&job.questions)
}

/// The questions on those of a job's needs that have a story as their evidence.
fn with_evidence(job: &JobPlan) -> impl Iterator<Item = (QuestionKey, StoryId)> {
    let needs = job.needs.iter().flatten().zip(&job.on_needs);
    needs.filter_map(|(need, listed)| Some((listed.id, need.story()?)))
}

impl Library {
    /// Joins the parts of an index. A kit's wording wins, because rubrics are found by text.
    pub fn of(index: &PersonIndex, bank: &[Arc<Wording>]) -> Library {
        let in_kits = catalog::questions(&index.kits);
        let size = in_kits.len() + bank.len() + index.saved.len() + index.practices.histories.len();
        let mut library = Library {
            entries: Vec::with_capacity(size),
            jobs: index.jobs.clone(),
            stories: index.stories.clone(),
            tellings: Tellings::default(),
            shared: SharedStories::default(),
            story_questions: HashMap::new(),
            places: HashMap::with_capacity(size),
            reworded: BTreeMap::new(),
            order: Vec::new(),
            by_job: HashMap::new(),
            search_texts: OnceLock::new(),
        };
        for kit in in_kits {
            library.entry(kit.wording.id, &kit.wording).kits.push(kit.clone());
        }
        for wording in bank {
            library.entry(wording.id, wording);
        }
        for listed in index.jobs.iter().flat_map(made_for) {
            if let Some(made) = &listed.for_ad {
                library.entry(listed.id, &Wording::of(&made.question.text));
            }
        }
        library.add_saved(&index.saved);
        library.add_asked(&index.jobs);
        library.add_histories(index);
        for job in &index.jobs {
            for at in job.questions.iter().filter_map(|listed| library.places.get(&listed.id)) {
                library.entries[*at].jobs.push(job.id);
            }
        }
        library.tellings = Tellings::of(&library);
        library.shared = SharedStories::of(&library);
        library.add_story_questions();
        library.divide_by_job();
        library.order = (0..library.entries.len()).collect();
        library.order.sort_by_cached_key(|at| {
            let entry = &library.entries[*at];
            (Reverse(entry.summary.last_at), !entry.is_own, entry.jobs.is_empty())
        });
        library
    }

    /// The question that has or once had this id.
    pub fn find(&self, id: QuestionKey) -> Option<&Entry> {
        self.current(*self.reworded.get(&id).unwrap_or(&id))
    }

    /// The question that has this id now.
    pub fn current(&self, id: QuestionKey) -> Option<&Entry> {
        self.entries.get(*self.places.get(&id)?)
    }

    /// One of the person's stories, unless it is deleted.
    pub fn story(&self, id: StoryId) -> Option<&Story> {
        self.stories.iter().map(|story| &**story).find(|story| story.id == id)
    }

    /// The story that was chosen for a question, or else the evidence for its need.
    /// Only a question about the employer has one for each job.
    pub(super) fn own_story(&self, entry: &Entry, job: Option<JobAdId>) -> Option<&Story> {
        let job = job.filter(|_| entry.is_about_employer());
        let chosen = entry.saved.iter().flat_map(|saved| &saved.stories);
        let chosen = chosen.filter(|(chosen_for, _)| *chosen_for == job).map(|(_, story)| *story);

        let evidence = self.jobs.iter().flat_map(with_evidence);
        let evidence = evidence.filter(|(id, _)| *id == entry.id).map(|(_, story)| story);
        chosen.chain(evidence).find_map(|story| self.story(story))
    }

    /// The questions that a story was chosen for, and those of the jobs that share it.
    pub fn questions_with(&self, story: StoryId) -> impl Iterator<Item = &Entry> {
        self.story_questions.get(&story).into_iter().flatten().map(|at| &self.entries[*at])
    }

    /// The answered questions from the latest, then own ones, those for a job, and the rest.
    pub fn in_order(&self) -> impl Iterator<Item = &Entry> {
        self.order.iter().map(|at| &self.entries[*at])
    }

    /// Whether each word is in the question, its kit's title, its story or an answer.
    pub fn matches(&self, entry: &Entry, words: &[SearchWord]) -> bool {
        let texts = || self.search_texts.get_or_init(|| self.collect_search_texts());
        words.is_empty() || entry.search_row.is_some_and(|row| texts().has_all(row, words))
    }

    /// A job's list, without questions that are gone or closed.
    pub fn listed(&self, job: &JobPlan) -> Vec<&Entry> {
        let entries = job.questions.iter().filter_map(|listed| self.current(listed.id));
        entries.map(|entry| self.for_job(entry, Some(job.id))).collect()
    }

    /// A question as a job has it: if it is about the job, with only that job's attempts.
    pub fn for_job<'a>(&'a self, entry: &'a Entry, job: Option<JobAdId>) -> &'a Entry {
        job.and_then(|job| self.by_job.get(&(job, entry.id))).unwrap_or(entry)
    }

    /// The line of an ad that a question was made for, if possible from the preferred job.
    pub fn for_ad(
        &self,
        id: QuestionKey,
        preferred: Option<JobAdId>,
    ) -> Option<(JobAdId, &JobQuestion)> {
        let found = self.jobs.iter().filter_map(|job| {
            Some((job.id, made_for(job).find(|listed| listed.id == id)?.for_ad.as_ref()?))
        });
        found.min_by_key(|(job, _)| Some(*job) != preferred)
    }

    /// The questions that a job's practices asked about a line of its ad, as the job has them.
    pub fn on_line(&self, job: JobAdId, line: &str) -> Vec<&Entry> {
        let line = Some((job, key_of(line)));
        let asked =
            self.entries.iter().filter(|it| it.last_where(|one| one.ad_line == line).is_some());
        asked.map(|entry| self.for_job(entry, Some(job))).collect()
    }

    fn entry(&mut self, id: QuestionKey, wording: &Arc<Wording>) -> &mut Entry {
        let at = *self.places.entry(id).or_insert_with(|| {
            let search_row = Some(self.entries.len());
            self.entries.push(Entry { search_row, ..Entry::new(id, wording.clone()) });
            self.entries.len() - 1
        });
        &mut self.entries[at]
    }

    fn collect_search_texts(&self) -> SearchTexts {
        let mut texts = SearchTexts::default();
        for entry in self.in_order().chain(self.by_job.values()) {
            if let Some(row) = entry.search_row {
                texts.put(row, entry.folded_texts());
            }
        }
        texts
    }

    fn add_story_questions(&mut self) {
        let mut pairs: Vec<(StoryId, usize)> = Vec::new();
        for (at, entry) in self.entries.iter().enumerate() {
            let chosen = entry.saved.iter().flat_map(|saved| &saved.stories);
            pairs.extend(chosen.map(|(_, story)| (*story, at)));
        }
        for (question, story) in self.jobs.iter().flat_map(with_evidence) {
            let Some(&at) = self.places.get(&question) else { continue };
            if self.own_story(&self.entries[at], None).is_some_and(|shown| shown.id == story) {
                pairs.push((story, at));
            }
        }

        pairs.sort_unstable();
        pairs.dedup();
        let listed = self.entries.iter().enumerate().filter(|(_, entry)| !entry.jobs.is_empty());
        pairs.extend(listed.filter_map(|(at, entry)| Some((self.shared_story(entry)?.0.id, at))));
        for (story, at) in pairs {
            self.story_questions.entry(story).or_default().push(at);
        }
    }

    /// An attempt counts only for the job that its practice was for.
    fn divide_by_job(&mut self) {
        let known = self.entries.iter().filter(|it| it.history.is_some() || it.saved.is_some());
        let about_job: Vec<Entry> = known.filter(|it| self.is_about_job(it)).cloned().collect();

        for entry in &about_job {
            for job in &self.jobs {
                let only_for = Some(job.id);
                let history = entry.history.as_ref().map(|all| all.only(|it| it.job == only_for));
                let summary = history.as_ref().map(|history| history.summary).unwrap_or_default();
                let history = history.map(Arc::new);

                let mut part = Entry { history, summary, only_for, ..entry.clone() };
                part.other_attempts = entry.attempts().len() - part.attempts().len();
                part.search_row = Some(self.entries.len() + self.by_job.len());
                self.by_job.insert((job.id, entry.id), part);
            }
        }
    }

    fn is_about_job(&self, entry: &Entry) -> bool {
        let in_kit = entry.kits.first().map(|kit| &kit.question);
        let made = self.for_ad(entry.id, None).map(|(_, made)| &made.question);
        let chosen = entry.saved.as_ref().and_then(|saved| saved.row.rubric.as_ref());
        let rubric = in_kit.or(made).or(chosen.map(|chosen| &chosen.question));
        entry.is_about_employer()
            || rubric.is_some_and(|it| greenroom_feedback::is_about_job(&it.looks_for))
    }

    fn add_saved(&mut self, all: &[Arc<Saved>]) {
        for saved in all.iter().filter(|saved| !saved.row.text.is_empty()) {
            let entry = self.entry(saved.row.id, &saved.wording);
            (entry.is_own, entry.saved) = (saved.row.kind == SavedKind::Own, Some(saved.clone()));
        }
        // An earlier wording that is a question by itself keeps its attempts.
        for saved in all {
            let free = saved.row.former_ids.iter().filter(|id| !self.places.contains_key(*id));
            self.reworded.extend(free.map(|former| (*former, saved.row.id)));
        }
    }

    /// The questions of past rounds. They are stored with their job, and go when it is deleted.
    fn add_asked(&mut self, jobs: &[JobPlan]) {
        for asked in jobs.iter().flat_map(|job| job.rounds.asked()) {
            let id = key_of(&asked.text);
            if self.find(id).is_none() {
                self.entry(id, &Wording::of(&asked.text));
            }
        }
    }

    fn add_histories(&mut self, index: &PersonIndex) {
        let deleted = index.saved.iter().filter(|saved| saved.row.kind == SavedKind::Deleted);
        let deleted: BTreeMap<_, _> = deleted.map(|it| (it.row.id, it.row.updated_at)).collect();
        for (id, history) in &index.practices.histories {
            let id = *self.reworded.get(id).unwrap_or(id);
            let is_typed = history.summary.typed_at > deleted.get(&id).copied();
            let is_shown =
                is_typed || !history.attempts.is_empty() || self.places.contains_key(&id);
            let Some(last) = history.occurrences.last().filter(|_| is_shown) else { continue };
            let entry = self.entry(id, &last.wording);
            entry.is_own |= is_typed && entry.kits.is_empty();
            entry.kits.sort_by_key(|kit| Some(&kit.kit_id) != last.kit_id.as_ref());
            if let Some(other) = &mut entry.history {
                Arc::make_mut(other).merge(history);
            }
            entry.summary = entry.history.get_or_insert_with(|| history.clone()).summary;
        }
    }
}
