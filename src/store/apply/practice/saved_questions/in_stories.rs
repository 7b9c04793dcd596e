//! Stores cue notes, kept answers and a need's evidence in stories, from schema version 35 on.
//!
//! **Invariant:** a kept answer never overwrites facts that were saved as such. It becomes another
//! story, which the question then has.

use greenroom_domain::id::{JobAdId, PersonId, QuestionKey, StoryId};
use greenroom_domain::limit::NAME_BYTES_MAX;
use greenroom_domain::practice::needs::{EvidenceChoice, JobNeed, StoredNeeds};
use greenroom_domain::practice::questions::{KeptAnswer, SavedQuestion};
use greenroom_domain::practice::story::{Fact, Source, Story, StoryText, shortened};
use greenroom_domain::refusal::Refusal;
use greenroom_domain::time::Time;
use rusqlite::{Connection, params};
use sha2::{Digest, Sha256};
use uuid::Builder;

use super::{Rows, stale_notes};
use crate::apply::ApplyResult;
use crate::apply::practice::stories;
use crate::query::practice::{job_ad, saved_question, story};

/// Completes the upgrade to schema version 35. No retention period restarts.
pub(in crate::apply) fn convert_all(db: &Connection) -> ApplyResult<()> {
    let questions: Vec<(PersonId, QuestionKey)> = db
        .prepare(
            "SELECT person, id FROM saved_question WHERE notes <> '' OR kept NOT NULL
             ORDER BY person, id",
        )?
        .query_map([], |row| row.try_into())?
        .collect::<Result<_, _>>()?;
    for (person, question) in questions {
        if let Some(saved) = saved_question::find(db, person, question)? {
            Rows { db, person, at: saved.updated_at.0 }.convert(saved)?;
        }
    }

    let jobs: Vec<(PersonId, JobAdId, i64)> = db
        .prepare(
            r#"SELECT a.person, a.id, a.updated_at FROM job_ad AS a
               JOIN job_plan AS p ON p.job_ad = a.id WHERE instr(p.needs, '"own":') ORDER BY a.id"#,
        )?
        .query_map([], |row| row.try_into())?
        .collect::<Result<_, _>>()?;
    for (person, job, at) in jobs {
        let rows = Rows { db, person, at };
        let stored = job_ad::needs(db, job)?.unwrap_or_default();
        let items = rows.with_evidence_in_stories(&stored.items, &[])?;
        rows.store_needs(job, &StoredNeeds { items, ..stored })?;
    }
    Ok(())
}

impl Rows<'_> {
    /// The notes and the answer for any job become one story, and each job's answer another.
    fn convert(&self, saved: SavedQuestion) -> ApplyResult<()> {
        let question = (saved.id, saved.text.as_str());
        let sql = "UPDATE saved_question SET notes = '', revision = 0, kept = NULL
                   WHERE person = ?1 AND id = ?2";
        self.db.execute(sql, params![self.person, saved.id])?;

        for (job, answer) in &saved.kept {
            if self.still_exists(*job, answer)? {
                self.keep_in_story(question, *job, Some(answer))?;
            }
        }
        if !saved.notes.is_empty() {
            let story = self.chosen_or_new(question, None)?;
            self.write_notes(story, &saved.notes, saved.revision)?;
        }
        self.drop_if_empty(saved.id)
    }

    fn still_exists(&self, job: Option<JobAdId>, answer: &KeptAnswer) -> ApplyResult<bool> {
        let attempt = if let KeptAnswer::Attempt(id) = answer { Some(*id) } else { None };
        let sql = "SELECT (?2 IS NULL OR ?2 IN (SELECT id FROM job_ad WHERE person = ?1))
            AND (?3 IS NULL OR EXISTS (SELECT 1 FROM answer WHERE id = ?3 AND person = ?1))";
        Ok(self.db.query_row(sql, params![self.person, job, attempt], |row| row.get(0))?)
    }

    pub(super) fn set_notes_in_story(
        &self,
        question: (QuestionKey, &str),
        notes: &str,
        read: i64,
    ) -> ApplyResult<()> {
        let chosen = self.chosen(question.0, None)?;
        let (old, revision) = chosen.map(|it| (it.cue_notes(), it.revision)).unwrap_or_default();
        if old == notes {
            return Ok(());
        }
        if read != revision {
            return Err(stale_notes().into());
        }

        let story = self.chosen_or_new(question, None)?;
        self.write_notes(story, notes, self.at.max(revision + 1))?;
        self.renew_or_remove(story)
    }

    pub(super) fn keep_in_story(
        &self,
        question: (QuestionKey, &str),
        job: Option<JobAdId>,
        answer: Option<&KeptAnswer>,
    ) -> ApplyResult<()> {
        if answer == Some(&KeptAnswer::NoStory) {
            return self.keep(question, job, answer);
        }
        if let Some(KeptAnswer::Story(id)) = answer {
            let found = story::find(self.db, self.person, *id)?.filter(|it| it.suits(job));
            found.ok_or_else(|| Refusal::not_found("story"))?;
            self.keep(question, job, answer)?;
            return stories::renew(self.db, self.person, *id, Time(self.at));
        }

        let chosen = self.chosen(question.0, job)?;
        if chosen.as_ref().and_then(Story::kept_answer).as_ref() == answer {
            return Ok(());
        }
        let with_facts = chosen.filter(|story| story.source == Source::Facts);
        if with_facts.is_some() {
            self.unchoose(question.0, job)?;
        }

        let story = self.chosen_or_new(question, job)?;
        if let Some(replaced) = with_facts {
            self.write_notes(story, &replaced.notes, replaced.revision)?;
        }
        self.write_answer(story, answer)
    }

    fn write_answer(&self, story: StoryId, answer: Option<&KeptAnswer>) -> ApplyResult<()> {
        let kept = answer.map(serde_json::to_string).transpose()?;
        self.db.execute("UPDATE story SET kept = ?2 WHERE id = ?1", params![story, kept])?;
        self.renew_or_remove(story)
    }

    /// The needs, each with a story in place of evidence in the person's own words.
    pub(super) fn with_evidence_in_stories(
        &self,
        needs: &[JobNeed],
        before: &[JobNeed],
    ) -> ApplyResult<Vec<JobNeed>> {
        let mut known: Vec<(&str, Story)> = Vec::new();
        for need in before {
            if let Some(id) = need.story() {
                let found = story::find(self.db, self.person, id)?;
                known.extend(found.map(|story| (need.text.as_str(), story)));
            }
        }

        let mut needs = needs.to_vec();
        for need in &mut needs {
            let Some(EvidenceChoice::Own(words)) = &need.choice else { continue };
            let unchanged = known.iter().find(|(_, story)| story.evidence() == *words);
            let edited = known.iter().find(|(text, _)| *text == need.text);
            let id = match (unchanged, edited) {
                (Some((_, story)), _) => story.id,
                (None, Some((_, story))) => self.write_evidence(story, words)?,
                (None, None) => self.new_evidence(&need.text, words)?,
            };
            need.choice = Some(EvidenceChoice::Story(id));
        }
        Ok(needs)
    }

    /// A need that was removed and is put back gets its story again.
    fn new_evidence(&self, need: &str, words: &str) -> ApplyResult<StoryId> {
        let title = shortened(need, NAME_BYTES_MAX);
        let sql = "SELECT min(id) FROM story WHERE person = ?1 AND title = ?2
                   AND kept ->> 'edited' = ?3 AND job_ad IS NULL AND deleted_at IS NULL";
        let values = params![self.person, title, words];
        let earlier: Option<StoryId> = self.db.query_row(sql, values, |row| row.get(0))?;
        if let Some(story) = earlier {
            return Ok(story);
        }

        let story = self.new_story(None, need)?;
        self.write_answer(story, Some(&KeptAnswer::Edited(words.to_owned())))?;
        Ok(story)
    }

    fn write_evidence(&self, story: &Story, words: &str) -> ApplyResult<StoryId> {
        if story.source != Source::Facts {
            self.write_answer(story.id, Some(&KeptAnswer::Edited(words.to_owned())))?;
            return Ok(story.id);
        }

        let mut facts = story.facts.clone();
        match facts.get_mut(story.evidence_place()) {
            Some(fact) => *fact = Fact { part: fact.part, ..uncued(words) },
            None => facts.push(uncued(words)),
        }

        let text = StoryText { title: story.title.clone(), facts, notes: story.notes.clone() };
        self.write_story(story.id, &text)?;
        Ok(story.id)
    }

    fn chosen(&self, question: QuestionKey, job: Option<JobAdId>) -> ApplyResult<Option<Story>> {
        let saved = saved_question::find(self.db, self.person, question)?;
        let Some(id) = saved.and_then(|saved| saved.story(job)) else { return Ok(None) };
        Ok(story::find(self.db, self.person, id)?)
    }

    fn chosen_or_new(
        &self,
        question: (QuestionKey, &str),
        job: Option<JobAdId>,
    ) -> ApplyResult<StoryId> {
        if let Some(story) = self.chosen(question.0, job)? {
            return Ok(story.id);
        }

        let story = self.new_story(job, question.1)?;
        self.keep(question, job, Some(&KeptAnswer::Story(story)))?;
        Ok(story)
    }

    /// These commands carry no id, so it is derived, and every node stores the same. It hashes the
    /// person's other ids, which makes it differ from each of them.
    fn new_story(&self, job: Option<JobAdId>, name: &str) -> ApplyResult<StoryId> {
        let sql =
            "SELECT ifnull(group_concat(id, '' ORDER BY id), '') FROM story WHERE person = ?1";
        let others: String = self.db.query_row(sql, [self.person], |row| row.get(0))?;
        let mut bytes = [0; 10];
        bytes.copy_from_slice(&Sha256::digest(format!("{} {others}", self.person))[..10]);
        let id = Builder::from_unix_timestamp_millis(self.at.unsigned_abs(), &bytes).into_uuid();

        self.insert_story(StoryId(id), job, &shortened(name, NAME_BYTES_MAX))?;
        Ok(StoryId(id))
    }

    fn write_notes(&self, story: StoryId, notes: &str, revision: i64) -> ApplyResult<()> {
        let sql = "UPDATE story SET notes = ?2, revision = ?3 WHERE id = ?1";
        self.db.execute(sql, params![story, notes, revision])?;
        Ok(())
    }

    /// A story that was only notes or an answer ends with them.
    fn renew_or_remove(&self, story: StoryId) -> ApplyResult<()> {
        let sql =
            "SELECT 1 FROM story WHERE id = ?1 AND facts IS NULL AND kept IS NULL AND notes = ''";
        if self.db.prepare_cached(sql)?.exists([story])? {
            self.remove_story(story)
        } else {
            stories::renew(self.db, self.person, story, Time(self.at))
        }
    }
}

/// A fact whose cue words are picked when it is read, so that a replay does not depend on how.
fn uncued(text: &str) -> Fact {
    Fact { text: text.to_owned(), part: None, cue: String::new() }
}
