//! Applies a position's access rules to the routes of its interviews.

use greenroom_domain::accounts::person::Role;
use greenroom_domain::refusal::Refusal;
use greenroom_services::app::App;
use greenroom_store::query::Connection;
use greenroom_store::query::accounts::address;
use greenroom_store::query::hiring::position_access;

use crate::auth::caller::Caller;
use crate::auth::guest_session::interview_segment;
use crate::error::ApiError;

/// Responds 404 for a hidden interview, and makes a manager outside its hiring team an interviewer.
/// An account whose applicant's record is the candidate acts as that record.
/// It runs before every route below an interview, so that no handler can forget it.
pub(crate) async fn check(app: &App, mut caller: Caller, path: &str) -> Result<Caller, ApiError> {
    let (Caller::Person(person, _), Some(segment)) = (&mut caller, interview_segment(path)) else {
        return Ok(caller);
    };
    let not_found = || Refusal::not_found("interview").into();
    let interview = match segment.parse() {
        Ok(interview) => interview,
        // The router would decode it, and the handler would then see an id that was not checked.
        Err(_) if segment.contains('%') => return Err(not_found()),
        Err(_) => return Ok(caller),
    };
    let (id, role) = (person.id, person.role);
    let read = move |db: &Connection| {
        if let Some(record) = address::candidate_record(db, id, interview)? {
            return Ok((Some(record), false, false));
        }

        let is_hidden = position_access::hides_interview(db, interview, id)?;
        Ok((None, is_hidden, position_access::is_demoted(db, interview, (id, role))?))
    };
    match app.replica.read(read).await? {
        (Some(record), ..) => **person = record,
        (None, true, _) => return Err(not_found()),
        (None, false, true) => person.role = Role::Interviewer,
        (None, false, false) => {}
    }
    Ok(caller)
}
