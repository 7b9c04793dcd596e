//! Routes each command to the module that applies it.

use greenroom_domain::command::{
    AccountCommand, Batch, ClusterCommand, Command, CommandOutcome, CvCommand, Envelope,
    ScoringCommand, SessionCommand,
};
use greenroom_domain::refusal::Refusal;
use rusqlite::Connection;

use super::accounts::access_policies::{set_rate_limits, sign_in_external};
use super::operations::held_versions::preserving;
use super::*;

pub(super) fn dispatch(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
) -> ApplyResult<Applied> {
    schema_version::check_version(db, &envelope.command)?;
    let pending = accounts::applicant_records::pending(db, &envelope.command)?;
    let applied = match &envelope.command {
        // The savepoint rolls back the rows, but cached rooms may reflect earlier parts.
        Command::Batch(all) => revision::guarded(db, all, || batch(db, rooms, envelope, all))
            .inspect_err(|_| rooms.clear()),
        _ => preserving(db, rooms, envelope, single),
    }?;
    accounts::applicant_records::follow(db, rooms, envelope, pending)?;
    hiring::schedule::invitations::reconcile(db, envelope).inspect_err(|_| rooms.clear())?;
    Ok(applied)
}

fn single(db: &Connection, rooms: &mut RoomCache, envelope: &Envelope) -> ApplyResult<Applied> {
    let outcome = match &envelope.command {
        Command::Batch(_) => Err(Refusal::conflict("batches cannot be nested").into()),
        Command::Account(step) => account(db, rooms, envelope, step),
        Command::Acme(step) => operations::acme::apply(db, envelope, step),
        Command::Application(step) => hiring::applications::apply(db, envelope, step),
        Command::Assignment(step) => groups::assignments::apply(db, envelope, step),
        Command::Cluster(step) => cluster(db, rooms, envelope, step),
        Command::Coaching(step) => practice::coaching::apply(db, envelope, step),
        Command::ContentCheck(step) => interviews::content_checks::apply(db, step),
        Command::Cv(step) => cv(db, envelope, step),
        Command::Delivery(step) => operations::mail::apply_delivery(db, envelope.at, step),
        Command::Document(step) => hiring::documents::apply(db, envelope, step),
        Command::Format(step) => hiring::formats::apply(db, envelope, step),
        Command::ClassList(step) => groups::class_list::apply(db, envelope, step),
        Command::Group(step) => groups::apply(db, envelope, step),
        Command::HandIn(step) => groups::hand_ins::apply(db, envelope, step),
        Command::JobAd(step) => practice::job_ads::apply(db, envelope, step),
        Command::Joining(step) => groups::joining::apply(db, rooms, envelope, step),
        Command::Key(step) => accounts::tokens_and_keys::apply(db, envelope, step),
        Command::Kit(step) => interviews::kits::apply(db, envelope, step),
        Command::Language(step) => interviews::spoken_language::apply(db, step),
        Command::LegacyImport(step) => operations::legacy_import::apply(db, envelope, step),
        Command::ListImport(step) => hiring::list_imports::apply(db, envelope, step),
        Command::Locale(step) => language::apply(db, envelope, step),
        Command::Audience(step) => hiring::file_audience::apply(db, envelope, step),
        Command::Offer(step) => hiring::offers::apply(db, envelope, step),
        Command::Operations(step) => operations::installation::apply(db, rooms, envelope, step),
        Command::Outbox(step) => operations::outbox::apply(db, envelope, step),
        Command::Outline(step) => interviews::outlines::apply(db, envelope, step),
        Command::Pad(step) => interviews::pad::apply(db, rooms, envelope, step),
        Command::Pipeline(step) => hiring::pipeline::apply(db, rooms, envelope, step),
        Command::Position(step) => hiring::positions::apply(db, envelope, step),
        Command::Practice(step) => practice::practices::apply(db, envelope, step),
        Command::Privacy(step) => operations::privacy::apply(db, rooms, envelope, step),
        Command::Profile(step) => hiring::candidate_profile::apply(db, envelope, None, step),
        Command::Question(step) => practice::saved_questions::apply(db, envelope, step),
        Command::Story(step) => practice::stories::apply(db, envelope, step),
        Command::Quote(step) => hiring::quotes::apply(db, envelope, step),
        Command::Reminder(step) => practice::reminders::apply(db, envelope, step),
        Command::Round(step) => hiring::rounds::apply(db, envelope, step),
        Command::Schedule(step) => hiring::schedule::apply(db, rooms, envelope, step),
        Command::Scoring(step) => scoring(db, envelope, step),
        Command::Screening(step) => hiring::screening::apply(db, envelope, step),
        Command::Session(step) => session(db, envelope, step),
        Command::ShareLink(step) => interviews::shares::apply(db, envelope, step),
        Command::SignInMethod(step) => accounts::sign_in_methods::apply(db, rooms, envelope, step),
        Command::Staffing(step) => hiring::staffing::apply(db, rooms, envelope, step),
        // These can also return events of a room.
        Command::Room { interview, act } => {
            return interviews::rooms::room_command(db, rooms, envelope, *interview, act);
        }
        Command::Attendance(step) => return hiring::attendance::apply(db, rooms, envelope, step),
        Command::Availability(step) => {
            return hiring::availability::apply(db, rooms, envelope, step);
        }
        Command::Booking(step) => return hiring::booking::apply(db, rooms, envelope, step),
        Command::Intake(step) => return hiring::intake::apply(db, rooms, envelope, step),
        Command::Interview(step) => return interviews::interview::apply(db, rooms, envelope, step),
        Command::Mail(step) => return operations::mail::apply(db, rooms, envelope, step),
        Command::PracticePrivacy(step) => {
            return practice::practice_deletion::apply(db, rooms, envelope, step);
        }
        Command::Revision(step) => return revision::apply(db, rooms, envelope, step),
        Command::Task(step) => return hiring::tasks::apply(db, rooms, envelope, step),
        Command::Speaker(step) => return interviews::speakers::apply(db, rooms, envelope, step),
        Command::TranscriptFile(step) => {
            return interviews::transcript_files::apply(db, rooms, envelope, step);
        }
    };
    Ok(outcome?.into())
}

/// Applies the commands of a batch in order and stops at the first refusal.
fn batch(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    all: &Batch,
) -> ApplyResult<Applied> {
    let mut applied = Applied::default();
    for (n, command) in envelope.command.parts().enumerate() {
        let part = Envelope {
            by: envelope.by,
            request_id: envelope.request_id.clone(),
            from: envelope.from.clone(),
            ..Envelope::own(envelope.at, command.clone())
        };
        let Applied { outcome, events } = preserving(db, rooms, &part, single)?;
        if n == all.before.len() {
            applied.outcome = outcome;
        }
        let Some((interview, events)) = events else { continue };
        let (first, all_events) = applied.events.get_or_insert((interview, Vec::new()));
        if *first != interview {
            return Err(Refusal::conflict("a batch can act in one interview only").into());
        }
        all_events.extend(events);
    }
    Ok(applied)
}

fn cluster(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    command: &ClusterCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        ClusterCommand::Initialize { cluster_id, signing_key, link_key } => {
            accounts::people::bootstrap(db, envelope, *cluster_id, signing_key, link_key)
        }
        ClusterCommand::StoreCa { certificate, key, node, public_key } => {
            operations::nodes::store_ca(db, envelope, certificate, key, *node, public_key)
        }
        ClusterCommand::InviteNode { token, expires_at } => {
            operations::nodes::invite(db, envelope, *token, *expires_at)
        }
        ClusterCommand::AdmitNode { token, public_key, cluster, http } => {
            operations::nodes::admit(db, envelope, *token, public_key, cluster, http)
        }
        ClusterCommand::SetNodeAddress { node, cluster, http } => {
            operations::nodes::update_address(db, envelope, *node, cluster, http)
        }
        ClusterCommand::RemoveNode { node } => operations::nodes::retire(db, envelope, *node),
        ClusterCommand::Reinitialize { cluster_id, reason, loss } => {
            operations::nodes::reinitialize(db, envelope, *cluster_id, reason, loss)
        }
        ClusterCommand::RewindClock(rewind) => {
            rooms.clear();
            operations::observed_time::rewind(db, envelope, rewind.to)
        }
        ClusterCommand::SetRateLimits { rules } => set_rate_limits(db, envelope, rules),
        ClusterCommand::RecordMetrics(minute) => operations::metrics_history::store(db, minute),
        // A room's rows may differ in another schema version.
        ClusterCommand::Upgrade { to } => {
            rooms.clear();
            let outcome = schema_version::raise(db, envelope, *to)?;
            operations::observed_time::start(db, envelope.at)?;
            Ok(outcome)
        }
        ClusterCommand::Downgrade { to } => {
            rooms.clear();
            schema_version::lower(db, envelope, *to)
        }
    }
}

fn account(
    db: &Connection,
    rooms: &mut RoomCache,
    envelope: &Envelope,
    command: &AccountCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        AccountCommand::SetUp { organisation, admin, session } => {
            accounts::people::set_up(db, envelope, organisation, admin, session)
        }
        AccountCommand::Create { person } => accounts::people::add(db, envelope, person),
        AccountCommand::Update { person, display_name, email, role, disabled } => {
            let (name, email) = (display_name.as_deref(), email.as_ref());
            accounts::people::change(db, envelope, *person, name, email, *role, *disabled)
        }
        AccountCommand::RenewInvite { person, expires_at } => {
            accounts::people::renew_invite(db, envelope, *person, *expires_at)
        }
        AccountCommand::AcceptInvite {
            person,
            generation,
            display_name,
            password_hash,
            session,
        } => {
            let name = display_name.as_deref();
            accounts::people::accept(
                db,
                envelope,
                *person,
                *generation,
                name,
                password_hash,
                session,
            )
        }
        AccountCommand::ChangePassword { person, password_hash, keep } => {
            accounts::credentials::change_password(db, envelope, *person, password_hash, *keep)
        }
        AccountCommand::BeginTotp { person, secret } => {
            accounts::credentials::begin(db, envelope, *person, secret)
        }
        AccountCommand::ConfirmTotp { person, step, recovery } => {
            accounts::credentials::confirm(db, envelope, *person, *step, recovery)
        }
        AccountCommand::RemoveTotp { person } => {
            accounts::credentials::remove(db, envelope, *person)
        }
        AccountCommand::SyncExternal { identity, person } => {
            // A new account may get its identity's earlier practices.
            rooms.clear();
            sign_in_external(db, envelope, identity, person)
        }
        AccountCommand::SetDirectoryStatus { person, subject, status } => {
            accounts::directory::set_status(db, envelope, *person, subject, status)
        }
        AccountCommand::CreateCalendarFeed { calendar } => {
            accounts::credentials::set_calendar_feed(db, envelope, Some(*calendar))
        }
        AccountCommand::RevokeCalendarFeed {} => {
            accounts::credentials::set_calendar_feed(db, envelope, None)
        }
    }
}

fn session(
    db: &Connection,
    envelope: &Envelope,
    command: &SessionCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        SessionCommand::SignIn { session } => accounts::people::open_session(db, envelope, session),
        SessionCommand::Refresh { session, generation, expires_at } => {
            accounts::people::refresh_session(db, envelope.at, *session, *generation, *expires_at)
        }
        SessionCommand::Revoke { session } => {
            accounts::people::close_session(db, envelope, *session)
        }
        SessionCommand::SignInWithFactor { session, factor } => {
            accounts::credentials::open_session_with_factor(db, envelope, session, factor)
        }
        SessionCommand::CreateToken { session, name, read_only } => {
            accounts::tokens_and_keys::open(db, envelope, session, name, *read_only)
        }
        SessionCommand::RecordProof { session, method, used_factor } => {
            accounts::sign_in_policy::record_proof(db, envelope, *session, *method, *used_factor)
        }
        SessionCommand::RecordAgent { session, agent } => {
            accounts::sign_in_policy::record_agent(db, *session, agent)
        }
        SessionCommand::Renew { session, expires_at } => {
            accounts::sign_in_policy::renew(db, envelope.at, *session, *expires_at)
        }
        SessionCommand::InitializePolicy { policy } => accounts::sign_in_policy::store(db, policy),
        SessionCommand::SetPolicy { policy, session } => {
            accounts::sign_in_policy::change(db, envelope, policy, *session)
        }
        SessionCommand::AllowRecovery { person } => {
            accounts::sign_in_policy::allow_recovery(db, *person)
        }
        SessionCommand::RecordTokenUse { day, tokens } => {
            accounts::tokens_and_keys::record_uses(db, *day, tokens)
        }
    }
}

fn cv(db: &Connection, envelope: &Envelope, command: &CvCommand) -> ApplyResult<CommandOutcome> {
    match command {
        CvCommand::SetContext { person, context } => {
            accounts::people::set_context(db, envelope.at, *person, context)
        }
        CvCommand::StoreChunk { person, file, number, content } => {
            uploaded_files::store_part(db, envelope, *person, *file, *number, content)
        }
        CvCommand::FinishUpload { person, file, text } => {
            uploaded_files::store_cv(db, envelope, *person, file, text)
        }
        CvCommand::SetCareer(update) => {
            practice::cv_corrections::update_career(db, envelope, update)
        }
    }
}

fn scoring(
    db: &Connection,
    envelope: &Envelope,
    command: &ScoringCommand,
) -> ApplyResult<CommandOutcome> {
    match command {
        ScoringCommand::StoreCalibration { version, sha256, toml, golden } => {
            interviews::calibrations::put(db, envelope, version, sha256, toml, golden)
        }
        ScoringCommand::StoreLlmReview(read) => practice::llm_reviews::store(db, envelope, read),
        ScoringCommand::RateReport { feedback, interview, accurate, note } => {
            interviews::shares::feedback(
                db,
                envelope,
                *feedback,
                *interview,
                *accurate,
                note.as_deref(),
            )
        }
        ScoringCommand::ActivateCalibration { version } => {
            interviews::calibrations::activate(db, envelope, version)
        }
    }
}
