//! Passes each applied command on to the open rooms that it affects.

use greenroom_domain::accounts::address::Proof;
use greenroom_domain::accounts::sign_in_method::SignInMethodCommand;
use greenroom_domain::command::{
    AccountCommand, ClusterCommand, Command, CommandOutcome, CvCommand, Envelope, InterviewCommand,
    PositionCommand, PrivacyCommand, SessionCommand, ShareLinkCommand,
};
use greenroom_domain::groups::joining::JoiningCommand;
use greenroom_domain::id::{InterviewId, PersonId, SessionId};
use greenroom_domain::interviews::event::EventKind;
use greenroom_domain::interviews::interview::MemberRole;
use greenroom_domain::interviews::pad::PadCommand;
use greenroom_domain::interviews::room::RoomCommand;
use greenroom_domain::operations::mail::MailCommand;
use greenroom_domain::practice::practice_privacy::PracticePrivacyCommand;
use greenroom_runtime::telemetry::metrics::ShareLink;
use greenroom_store::query;
use greenroom_store::query::interviews::pad::StoredEdit;
use greenroom_store::state::Applied;

use super::super::task_messages::{RoomCommit, RoomInput};
use super::{Hub, send_input};

fn changes_session_terms(command: &Command) -> bool {
    matches!(
        command,
        Command::Session(SessionCommand::SetPolicy { .. })
            | Command::SignInMethod(_)
            | Command::Account(
                AccountCommand::Update { role: Some(_), .. }
                    | AccountCommand::SyncExternal { .. }
                    | AccountCommand::RemoveTotp { .. }
            )
    )
}

impl Hub {
    /// Called for every applied command, in log order; it must not block.
    pub(super) fn applied(&self, envelope: &Envelope, applied: &Applied) {
        if let Some((interview, events)) = &applied.events {
            for event in events {
                self.metrics().event(event.what.kind());
                if matches!(event.what, EventKind::Answered { .. }) {
                    self.inner.answers.notify_one();
                }
                if let (EventKind::Finished {}, Some(callback)) =
                    (&event.what, self.inner.on_finished.get())
                    && self.replica().leader_location() == greenroom_cluster::LeaderLocation::Here
                {
                    callback(*interview);
                }
            }
            let handle = self.lock_rooms().get(interview).cloned();
            if let Some(handle) = handle {
                // If the queue is full, the room detects the gap and reads the store.
                let _ = handle.commits.try_send(RoomCommit::Events(events.clone()));
                let request_id = envelope.request_id.as_deref();
                tracing::debug!(request_id, %interview, events = events.len(), "notified a room");
            }
        }
        let refused = matches!(applied.outcome, None | Some(CommandOutcome::Refused { .. }));
        if !refused {
            if envelope.command.parts().any(changes_session_terms) {
                self.inner.session_terms.send_replace(());
            }
            for command in envelope.command.parts() {
                self.command_applied(command, applied);
                if let Some(account) = command.may_make_account() {
                    self.follow_new_record(account);
                }
            }
            if !is_replayed(applied) {
                envelope.command.parts().for_each(|command| self.relay_writing(envelope, command));
                self.relay_deletion(envelope, applied);
            }
        }
    }

    /// Closes the room of a deleted practice. One that only lost an attempt got an event.
    fn relay_deletion(&self, envelope: &Envelope, applied: &Applied) {
        if let Command::PracticePrivacy(PracticePrivacyCommand::Delete { interview, .. }) =
            &envelope.command
            && let Some(by) = envelope.by
        {
            self.send_to_all(|| RoomInput::AnswersDeleted(by));
            if applied.events.is_none() {
                self.send_to_room(*interview, RoomInput::Erased(None));
            }
        }
    }

    /// Passes on what a member wrote without an event: an edit, or a change to shared notes.
    fn relay_writing(&self, envelope: &Envelope, command: &Command) {
        match (command, envelope.by) {
            (Command::Pad(PadCommand::Edit { interview, edit }), Some(by)) => {
                let Some(handle) = self.lock_rooms().get(interview).cloned() else { return };
                let edit = Box::new(StoredEdit::new(edit.clone(), by, envelope.at));
                // If the queue is full, clients detect the gap at the next edit.
                let _ = handle.commits.try_send(RoomCommit::Edit(edit));
            }
            (Command::Interview(InterviewCommand::SaveNotebook(save)), Some(by))
                if save.shared || save.was_shared =>
            {
                self.send_to_room(save.interview, RoomInput::NotebookShared(by));
            }
            _ => {}
        }
    }

    fn command_applied(&self, command: &Command, applied: &Applied) {
        match command {
            Command::Session(SessionCommand::Revoke { session }) => self.end_session(*session),
            Command::Session(SessionCommand::Refresh { session, .. })
                if applied.outcome == Some(CommandOutcome::Done) =>
            {
                self.end_session(*session);
            }
            Command::Account(AccountCommand::Update { person, disabled: Some(true), .. }) => {
                self.end_person(*person, None);
            }
            Command::Cv(CvCommand::SetContext { person, context }) => {
                let (person, intensity) = (*person, context.assist_intensity);
                self.send_to_all(|| RoomInput::Assist(person, intensity));
            }
            Command::Privacy(PrivacyCommand::Consent { interview, person, given, .. }) => {
                self.consent(*interview, *person, *given);
            }
            Command::Privacy(PrivacyCommand::GuestConsent { interview, person, given, .. })
                if !is_replayed(applied) =>
            {
                self.consent(*interview, *person, *given)
            }
            Command::Interview(InterviewCommand::ReissueLink { interview, person, .. })
                if !is_replayed(applied) =>
            {
                self.send_to_room(*interview, RoomInput::PersonGone(*person, None))
            }
            // A promotion or a new address can end the sessions of a guest.
            Command::Account(AccountCommand::Update { role, email, .. })
                if role.is_some() || email.is_some() =>
            {
                if let Some(CommandOutcome::Person { person }) =
                    applied.outcome.as_ref().map(CommandOutcome::untagged)
                    && !person.joined
                {
                    self.end_person(person.id, None);
                }
            }
            Command::Position(PositionCommand::AddCandidates { .. }) => self.remove_applicants(),
            Command::Room { act, .. }
                if matches!(**act, RoomCommand::AddMember { part: MemberRole::Candidate, .. }) =>
            {
                self.remove_applicants();
            }
            Command::ShareLink(step) if !is_replayed(applied) => {
                self.metrics().share_link(match step {
                    ShareLinkCommand::Create { .. } | ShareLinkCommand::CreateWithToken { .. } => {
                        ShareLink::Made
                    }
                    ShareLinkCommand::Revoke { .. } => ShareLink::Revoked,
                })
            }
            Command::Privacy(PrivacyCommand::Erase { person, .. })
            | Command::Joining(JoiningCommand::Combine { from: person, .. }) => {
                self.reload_rooms(Some(*person))
            }
            Command::SignInMethod(step) if step.may_move_work() => {
                self.credentials_changed(command, applied);
                self.reload_rooms(None);
            }
            Command::Privacy(PrivacyCommand::Expire(_)) => self.reload_rooms(None),
            Command::Privacy(PrivacyCommand::ExpireBatch(_)) => self.close_deleted_rooms(),
            // An upgrade can move a candidate's interviews from their account to a record.
            Command::Cluster(ClusterCommand::Upgrade { .. }) => self.reload_rooms(None),
            // Members who join later must see the new time.
            Command::Interview(InterviewCommand::Schedule { .. }) => self.reload_rooms(None),
            Command::Schedule(step) if step.changes_panel() => self.reload_rooms(None),
            Command::Staffing(step) if step.changes_panel() => self.reload_rooms(None),
            Command::Booking(step) if step.changes_appointment() => self.reload_rooms(None),
            _ => self.credentials_changed(command, applied),
        }
    }

    /// Closes the sockets of the sessions that a change of credentials ends.
    fn credentials_changed(&self, command: &Command, applied: &Applied) {
        match command {
            Command::Account(AccountCommand::ChangePassword { person, keep, .. }) => {
                self.end_person(*person, *keep)
            }
            Command::Account(AccountCommand::SetDirectoryStatus {
                person,
                status: greenroom_domain::accounts::directory::DirectoryStatus::Left,
                ..
            }) => self.end_person(*person, None),
            Command::Mail(MailCommand::ResetPassword { person, .. })
            | Command::Joining(JoiningCommand::ProveAddress {
                person,
                proof: Proof::Mailbox { .. },
                ..
            }) if !is_replayed(applied) => self.end_person(*person, None),
            Command::SignInMethod(SignInMethodCommand::ResetSecondFactor { person, keep })
                if !is_replayed(applied) =>
            {
                self.end_person(*person, *keep)
            }
            Command::SignInMethod(
                SignInMethodCommand::Disconnect { person, .. }
                | SignInMethodCommand::Reassign { person, .. }
                | SignInMethodCommand::Separate { leaver: Some(person), .. },
            ) if !is_replayed(applied) => self.end_person(*person, None),
            // A new password ends every older session.
            Command::Account(AccountCommand::AcceptInvite { person, session, .. }) => {
                self.end_person(*person, Some(session.id));
            }
            _ => {}
        }
    }

    /// Reloads each open room after an erasure or a change of appointment. An erased person is
    /// notified first, so that they see "session ended" and not "removed from the room".
    fn reload_rooms(&self, erased: Option<PersonId>) {
        for (interview, handle) in self.lock_rooms().iter() {
            let (interview, inputs) = (*interview, handle.inputs.clone());
            let replica = self.replica().clone();
            tokio::spawn(async move {
                if let Some(person) = erased {
                    let _ = inputs.send(RoomInput::PersonGone(person, None)).await;
                }
                let read =
                    move |db: &query::Connection| query::interviews::room::load(db, interview);
                match replica.read(read).await {
                    Ok(now) => {
                        let _ = inputs.send(RoomInput::Erased(now.map(Box::new))).await;
                    }
                    Err(fault) => tracing::error!(%fault, %interview, "cannot reload a room"),
                }
            });
        }
    }

    /// Closes the rooms whose interview is gone. The others notice nothing, however often it runs.
    fn close_deleted_rooms(&self) {
        for (interview, handle) in self.lock_rooms().iter() {
            let (interview, inputs) = (*interview, handle.inputs.clone());
            let replica = self.replica().clone();
            tokio::spawn(async move {
                let read =
                    move |db: &query::Connection| query::interviews::room::load(db, interview);
                if matches!(replica.read(read).await, Ok(None)) {
                    let _ = inputs.send(RoomInput::Erased(None)).await;
                }
            });
        }
    }

    /// Reloads the rooms if a new account's applications may have moved to a record of their own.
    fn follow_new_record(&self, account: PersonId) {
        if self.lock_rooms().is_empty() {
            return;
        }

        let hub = self.clone();
        tokio::spawn(async move {
            let read = move |db: &query::Connection| {
                query::accounts::applicant_record::of_account(db, account)
            };
            match hub.replica().read(read).await {
                Ok(records) if records.is_empty() => {}
                Ok(_) => hub.reload_rooms(None),
                Err(fault) => tracing::error!(%fault, "cannot read an account's records"),
            }
        });
    }

    fn end_session(&self, session: SessionId) {
        self.send_to_all(|| RoomInput::SessionEnded(session));
    }

    fn end_person(&self, person: PersonId, except: Option<SessionId>) {
        self.send_to_all(|| RoomInput::PersonGone(person, except));
        // A room may know the person only as their applicant's record.
        self.inner.session_terms.send_replace(());
    }

    fn consent(&self, interview: InterviewId, person: PersonId, given: bool) {
        self.send_to_room(interview, RoomInput::Consent(person, given));
    }

    fn send_to_room(&self, interview: InterviewId, input: RoomInput) {
        let handle = self.lock_rooms().get(&interview).cloned();
        if let Some(handle) = handle {
            send_input(handle.inputs, input);
        }
    }

    /// Disconnects members of open rooms who have just become applicants for the same position.
    fn remove_applicants(&self) {
        for (interview, handle) in self.lock_rooms().iter() {
            let (interview, inputs) = (*interview, handle.inputs.clone());
            let replica = self.replica().clone();
            tokio::spawn(async move {
                match replica
                    .read(move |db| query::hiring::position_access::barred_members(db, interview))
                    .await
                {
                    Ok(members) => {
                        members
                            .into_iter()
                            .for_each(|id| send_input(inputs.clone(), RoomInput::Barred(id)));
                    }
                    Err(fault) => {
                        tracing::error!(%fault, %interview, "cannot check a room's members")
                    }
                }
            });
        }
    }
}

/// Whether the command was a replay under the same idempotency key.
fn is_replayed(applied: &Applied) -> bool {
    matches!(applied.outcome, Some(CommandOutcome::Replayed { .. }))
}
