//! Brings a person's question index up to date.
//!
//! **Invariant:** an index records its revision last, so a request that is cancelled half-way
//! leaves work for the next one, and never a wrong result.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use std::time::{Duration, Instant};

use greenroom_cluster::LeaderLocation;
use greenroom_domain::accounts::person::Person;
use greenroom_domain::id::{InterviewId, PersonId};
use greenroom_domain::interviews::kit::KitQuestion;
use greenroom_room::rubrics::Rubrics;
use greenroom_services::app::SharedApp;
use greenroom_services::question_index::PersonIndex;
use greenroom_services::question_index::catalog::OrganisationKit;
use greenroom_services::question_index::history::{Attempt, Occurrence, PracticeRecord};
use greenroom_services::question_index::library::{Library, Saved};
use greenroom_services::question_index::wording::{Wording, key_of};
use greenroom_store::query::practice::practice_change::{self, Revision};
use greenroom_store::{Fault, query};

use super::suggestion;
use crate::practice::answers::AnswerReader;

/// Practices in one read, so that a long history does not keep a reader from others.
const PRACTICES_PER_READ: usize = 10;

/// People whose index the leader builds before they ask for it.
const WARM_PEOPLE_MAX: usize = 50;

/// People whose index it keeps current once they have asked for it: more than its memory holds.
const KEPT_PEOPLE_MAX: u32 = 512;

const WARM_INTERVAL: Duration = Duration::from_secs(1);

/// After each index the job rests this many times as long, so it takes a quarter of a core at most.
const REST_FACTOR: u32 = 3;

/// A person's questions, with every write that was applied before this call.
pub(crate) async fn library(app: &SharedApp, person: &Person) -> Result<Arc<Library>, Fault> {
    let (role, person) = (person.role, person.id);
    let mut guard = app.question_indexes.of(person).lock_owned().await;
    let index = &mut *guard;
    let read = move |db: &query::Connection| {
        let hidden = query::interviews::kit_access::hidden_from(db, person)?;
        let mut kits = OrganisationKit::load(db, role)?;
        kits.retain(|id, _| !hidden.contains(id));
        Ok((
            practice_change::revision(db, person)?,
            query::interviews::calibration::in_force(db)?,
            kits,
        ))
    };
    let (revision, calibration, kits) = app.replica.read(read).await?;
    if calibration != index.calibration {
        *index = PersonIndex { calibration, ..PersonIndex::default() };
    }
    if kits != index.kits {
        index.practices.retain(|_, kit| kit.is_none_or(|id| kits.get(id) == index.kits.get(id)));
        (index.kits, index.revision) = (kits, None);
    }
    let known = index.revision.map(|old| (old, revision));
    if let Some(library) = &index.library
        && known.is_some_and(|(old, new)| old == new)
    {
        return Ok(library.clone());
    }
    index.library = None;
    let after = known.filter(|(old, new)| old.deletions == new.deletions);
    read_practices(app, person, index, after.map(|(old, _)| old.practices)).await?;
    if known.is_none_or(|(old, new)| old.saved != new.saved) {
        read_saved(app, person, index).await?;
    }
    let library = Arc::new(Library::of(index, app.question_indexes.bank(&app.bank)));
    (index.library, index.revision) = (Some(library.clone()), Some(revision));
    app.question_indexes.resize(person, index);
    Ok(library)
}

/// Keeps the longest histories indexed on the leader, so that their first request is fast too.
pub async fn warm_question_indexes(app: SharedApp) {
    let mut warm = BTreeMap::new();
    let mut leader = app.replica.watch_leader_location();
    while !app.is_stopping() {
        if *leader.borrow_and_update() != LeaderLocation::Here {
            warm.clear();
        } else if let Err(fault) = warm_once(&app, &mut warm).await {
            tracing::warn!(%fault, "cannot prepare a question index");
        }
        app.question_indexes.drop_idle(|person| warm.contains_key(person));
        if let Ok(Err(_)) = tokio::time::timeout(WARM_INTERVAL, leader.changed()).await {
            return;
        }
    }
}

async fn warm_once(app: &SharedApp, warm: &mut BTreeMap<PersonId, Revision>) -> Result<(), Fault> {
    let active = app.replica.read(|db| practice_change::most_active(db, KEPT_PEOPLE_MAX)).await?;
    let (first, others) = active.split_at(active.len().min(WARM_PEOPLE_MAX));
    let others = others.iter().filter(|(id, _)| app.question_indexes.has(*id));
    let active: Vec<_> = first.iter().chain(others).copied().collect();
    warm.retain(|person, _| active.iter().any(|(id, _)| id == person));
    for (id, revision) in active {
        if warm.insert(id, revision) != Some(revision)
            && let Some(person) =
                app.replica.read(move |db| query::accounts::person::by_id(db, id)).await?
        {
            let began = Instant::now();
            library(app, &person).await?;
            tokio::time::sleep(began.elapsed() * REST_FACTOR).await;
        }
    }
    Ok(())
}

/// Reads the practices that changed after a revision. Without one, it compares all.
async fn read_practices(
    app: &SharedApp,
    person: PersonId,
    index: &mut PersonIndex,
    after: Option<i64>,
) -> Result<(), Fault> {
    let mut changed = app.replica.read(move |db| practice_change::since(db, person, after)).await?;
    if after.is_none() {
        let existing: BTreeSet<InterviewId> = changed.iter().map(|(id, _)| *id).collect();
        index.practices.retain(|id, _| existing.contains(&id));
    }
    changed.retain(|(id, revision)| !index.practices.is_current(*id, *revision));
    for batch in changed.chunks(PRACTICES_PER_READ) {
        let (reader, rubrics) = (AnswerReader::of(app), app.analyser.rubrics.clone());
        let practices = batch.to_vec();
        let read = move |db: &query::Connection| {
            practices.into_iter().map(|(id, _)| record(db, &reader, &rubrics, id)).collect()
        };
        let records: Vec<PracticeRecord> = app.replica.read(read).await?;
        for ((id, revision), record) in batch.iter().zip(records) {
            index.practices.put(*id, *revision, record);
        }
    }
    Ok(())
}

async fn read_saved(
    app: &SharedApp,
    person: PersonId,
    index: &mut PersonIndex,
) -> Result<(), Fault> {
    let read = move |db: &query::Connection| {
        let stories = query::practice::story::of(db, person)?;
        let stories: Vec<_> = stories.into_iter().map(Arc::new).collect();
        let rows = query::practice::saved_question::of(db, person)?;
        let saved: Vec<_> = rows.into_iter().map(|row| Saved::of(row, &stories)).collect();
        Ok((saved, stories, query::practice::saved_question::job_plans(db, person)?))
    };
    let (saved, stories, mut jobs) = app.replica.read(read).await?;
    for job in &mut jobs {
        let old = index.jobs.iter().find(|old| old.id == job.id && old.needs == job.needs);
        job.on_needs = match old {
            Some(old) => old.on_needs.clone(),
            None => suggestion::on_needs(app, person, job).await?,
        };
        job.questions = match old.filter(|old| old.title == job.title) {
            _ if job.is_stored => continue,
            Some(old) => old.questions.clone(),
            None => suggestion::for_job(app, person, job.id).await?,
        };
    }
    index.saved = saved;
    index.stories = stories;
    index.jobs = jobs;
    Ok(())
}

/// A practice's questions and attempts. Unanswered questions of a kit or an ad are left out.
fn record(
    db: &query::Connection,
    reader: &AnswerReader,
    rubrics: &Rubrics,
    interview: InterviewId,
) -> Result<PracticeRecord, Fault> {
    let Some(room) = query::interviews::room::load(db, interview)? else {
        return Ok(Default::default());
    };
    // Only the owner reads the index, and “ready” must agree with the feedback that they see.
    let practice = reader.read(db, room)?.for_owner()?;
    let (room, relations) = (&practice.room, &practice.attempts);
    let (job, kit_id) =
        (query::practice::job_ad::practice(db, interview)?, room.plan.kit_id.clone());
    let place = (interview, job.as_ref().map(|job| job.job_ad));
    let mut answered: BTreeMap<_, Vec<Attempt>> = BTreeMap::new();
    let analysed = practice.all.iter().filter(|one| one.analysis.is_some());
    for answer in analysed.filter(|one| !relations.is_follow_up(one.question_id)) {
        let review = if practice.can_have_grade(answer)? {
            practice.review(answer, KitQuestion::default())?
        } else {
            None
        };
        let attempt = Attempt::of(place, answer, practice.reply(answer), review.as_ref());
        answered.entry(relations.original(answer.question_id)).or_default().push(attempt);
    }
    // A practice with a style saves the questions that were typed for it.
    let is_free =
        kit_id.is_none() && job.is_none() && query::practice::style(db, interview)?.is_none();
    let by_coach =
        if is_free { query::interviews::event::chosen(db, interview)? } else { BTreeMap::new() };
    let mut questions = Vec::new();
    for question in &room.questions {
        let attempts = answered.remove(&question.id).unwrap_or_default();
        let is_typed = is_free
            && !by_coach.contains_key(&question.id)
            && rubrics.built_in(&question.text).is_none();
        if attempts.is_empty() && !is_typed {
            continue;
        }
        let mut for_job = job.iter().flat_map(|job| &job.questions);
        let made = for_job.find(|one| one.question.text == question.text);
        let ad_line = made.filter(|made| made.reason.is_in_ad()).map(|made| key_of(&made.quote));
        let chosen = query::practice::coaching::chosen_rubric(db, interview, question.id)?;
        let occurrence = Occurrence {
            interview,
            question: question.id,
            wording: Wording::of(&question.text),
            typed_at: is_typed.then_some(room.plan.created_at),
            has_chosen_points: chosen.is_some(),
            is_for_job: made.is_some(),
            ad_line: place.1.zip(ad_line),
            kit_id: kit_id.clone(),
        };
        questions.push((occurrence, attempts));
    }
    Ok(PracticeRecord { kit_id, questions })
}
