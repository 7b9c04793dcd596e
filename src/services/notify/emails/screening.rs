//! Renders the emails about new applications and mentions.
//!
//! **Invariant:** neither has an answer or a comment. A mailbox is outside erasure and retention.

use greenroom_domain::mail::first_name;
use greenroom_domain::pipeline::PipelineStage;
use greenroom_domain::screening::MENTION_EVENT;
use greenroom_store::Fault;
use greenroom_store::query::pipeline_index::{PipelineFilter, PipelineView};
use greenroom_store::query::screening::mentions;
use greenroom_store::query::{self, Connection};

use crate::app::App;
use crate::email_content::{EmailContent, EmailContext, Rendered, base_url};

const DONE: &str = "the task is no longer open";

pub(super) fn render(db: &Connection, app: &App, email: &EmailContext) -> Result<Rendered, Fault> {
    let EmailContext { queued, to, values } = email;
    let stored = queued.position.map_or(Ok(None), |id| query::position::by_id(db, id))?;
    let Some(position) = stored.map(|stored| stored.position) else { return Ok(Err(DONE)) };
    if !query::position_access::manages(db, to.id, Some(position.id))? {
        return Ok(Err(DONE));
    }
    let url = format!("{}/positions/{}/review", base_url(app), position.id);
    let (name, title) = (first_name(&to.display_name), &position.title);
    if let Some(person) = queued.candidate.filter(|_| queued.event == MENTION_EVENT) {
        let mention = mentions::open(db, (position.id, person), to.id)?;
        let author = mention.map_or(Ok(None), |mention| query::person::by_id(db, mention.by))?;
        let Some(author) = author.map(|one| one.display_name) else { return Ok(Err(DONE)) };
        let candidate = &values.candidate;
        let text = format!(
            "Hello {name},\n\n{author} asks for your opinion on {candidate}, a candidate for \
             {title}. Read the comment and the CV, and answer yes or no."
        );
        let content = EmailContent::new(format!("{author} asks you about {candidate}"), text);
        return Ok(Ok(content.button("Read and reply", format!("{url}?candidate={person}"))));
    }
    let new = PipelineFilter { stage: Some(PipelineStage::New), ..PipelineFilter::default() };
    let waiting = match PipelineView::of(db, &position, to.id)?.count(&new)? {
        0 => return Ok(Err(DONE)),
        1 => "A new applicant is".to_owned(),
        count => format!("{count} new applicants are"),
    };
    let text = format!("Hello {name},\n\n{waiting} waiting for your review for {title}.");
    Ok(Ok(EmailContent::new(format!("New applications: {title}"), text)
        .button("Review applicants", url)
        .note("While applicants are waiting, you get at most one such email a day.")))
}
