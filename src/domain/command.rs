//! Commands: every durable write, with all that applying it needs. Their stored JSON only grows.

mod account;
mod application;
mod candidate_profile;
mod cluster;
mod cv;
mod envelope;
mod interview;
mod key;
mod kit;
mod outbox;
mod outcome;
mod pipeline;
mod position;
mod privacy;
mod rounds;
mod schedule;
mod scoring;
mod session;
mod share_link;
mod stored_form;
mod transcript_import;

use serde::{Deserialize, Serialize};

pub use self::{
    account::*, application::*, candidate_profile::*, cluster::*, cv::*, envelope::*, interview::*,
    key::*, kit::*, outbox::*, outcome::*, pipeline::*, position::*, privacy::*, rounds::*,
    schedule::*, scoring::*, session::*, share_link::*, transcript_import::*,
};
pub use crate::accounts::person::NewPerson;
pub use crate::command_policy::Policy;
use crate::id::{InterviewId, PersonId};
use crate::interviews::room::RoomCommand;
use crate::operations::OperationsCommand;
use crate::practice::questions::{QuestionChange, QuestionCommand};
use crate::practice::story::{StoryChange, StoryCommand};
use crate::schema_version::BATCHES;

/// Declares [`Command`] with one variant for each subject, and `From` for that subject's type.
macro_rules! subjects {
    ($($subject:ident($type:ty),)*) => {
        /// A durable write.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        // `stored_form` implements the traits around the derived functions.
        #[serde(remote = "Self", tag = "do", rename_all = "snake_case")]
        #[allow(missing_docs, reason = "each subject's type is documented")]
        pub enum Command {
            $($subject($type),)*
            Room { interview: InterviewId, act: Box<RoomCommand> },
            Batch(Box<Batch>),
        }

        impl Command {
            /// When the command is accepted.
            pub fn policy(&self) -> Policy {
                match self {
                    $(Self::$subject(command) => command.policy(),)*
                    Self::Room { act, .. } => act.policy(),
                    Self::Batch(_) => {
                        let empty = Policy::since(BATCHES).vital();
                        self.parts().map(Self::policy).fold(empty, Policy::and)
                    }
                }
            }
        }

        $(impl From<$type> for Command {
            fn from(command: $type) -> Self {
                Self::$subject(command)
            }
        })*
    };
}

subjects! {
    // The installation
    Cluster(ClusterCommand),
    Key(KeyCommand),
    Acme(crate::operations::acme::AcmeCommand),
    Operations(OperationsCommand),
    LegacyImport(crate::operations::legacy_import::Import),

    // People
    Account(AccountCommand),
    Joining(crate::groups::joining::JoiningCommand),
    Session(SessionCommand),
    SignInMethod(crate::accounts::sign_in_method::SignInMethodCommand),
    Privacy(PrivacyCommand),
    Locale(crate::language::LocaleCommand),

    // Interviews
    Kit(KitCommand),
    Interview(InterviewCommand),
    Pad(crate::interviews::pad::PadCommand),
    TranscriptFile(TranscriptFileCommand),
    Speaker(crate::interviews::speakers::SpeakerCommand),
    Outline(crate::interviews::outline::OutlineCommand),
    Quote(crate::hiring::quote::QuoteCommand),
    Language(crate::interviews::spoken_language::LanguageCommand),
    Scoring(ScoringCommand),
    ContentCheck(ContentCheck),

    // Practice
    Practice(crate::practice::PracticeCommand),
    PracticePrivacy(crate::practice::practice_privacy::PracticePrivacyCommand),
    Coaching(crate::practice::coaching::CoachingCommand),
    Question(QuestionCommand),
    Story(StoryCommand),
    Cv(CvCommand),
    JobAd(crate::practice::job_ad::JobAdCommand),
    Reminder(crate::practice::reminder::ReminderCommand),
    ShareLink(ShareLinkCommand),

    // Groups
    Group(crate::groups::GroupCommand),
    Assignment(crate::groups::assignment::AssignmentCommand),
    HandIn(crate::groups::hand_in::HandInCommand),
    ClassList(crate::groups::class_list::ClassListCommand),

    // Hiring
    Position(PositionCommand),
    Revision(crate::revision::RevisionCommand),
    Intake(crate::hiring::intake::IntakeCommand),
    Application(ApplicationCommand),
    Profile(ProfileCommand),
    Document(crate::hiring::document::DocumentCommand),
    Audience(crate::hiring::file_audience::AudienceCommand),
    Offer(crate::hiring::offer::OfferCommand),
    ListImport(crate::hiring::list_import::ListImportCommand),
    Pipeline(PipelineCommand),
    Screening(crate::hiring::screening::ScreeningCommand),
    Round(RoundCommand),
    Staffing(crate::hiring::staffing::StaffingCommand),
    Attendance(crate::hiring::attendance::AttendanceCommand),
    Availability(crate::hiring::availability::AvailabilityCommand),
    Booking(crate::hiring::booking::BookingCommand),
    Schedule(ScheduleCommand),
    Format(crate::hiring::appointment::format::FormatCommand),

    // Notifications
    Mail(crate::operations::mail::MailCommand),
    Outbox(OutboxCommand),
    Delivery(crate::operations::mail::DeliveryCommand),
    Task(crate::hiring::tasks::TaskCommand),
}

/// Commands of one request that are applied together or not at all.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Batch {
    /// What the main command depends on, such as new accounts.
    pub before: Vec<Command>,
    /// The command whose outcome is the outcome of the batch.
    pub main: Command,
    /// What completes it, such as the members of a new interview.
    pub after: Vec<Command>,
}

impl Command {
    /// The commands of a batch in the order in which they are applied; otherwise this one alone.
    pub fn parts(&self) -> impl Iterator<Item = &Command> {
        let (before, main, after) = match self {
            Command::Batch(batch) => (&batch.before[..], &batch.main, &batch.after[..]),
            single => (&[][..], single, &[][..]),
        };
        before.iter().chain([main]).chain(after)
    }

    /// The person who gets a sign-in method or a role, and so may turn from an applicant's record
    /// into an account.
    pub fn may_make_account(&self) -> Option<crate::id::PersonId> {
        use crate::accounts::sign_in_method::SignInMethodCommand::{Link, Move};
        use crate::operations::mail::MailCommand::ResetPassword;

        match self {
            Command::Account(
                AccountCommand::AcceptInvite { person, .. }
                | AccountCommand::Update { person, role: Some(_), .. },
            )
            | Command::Mail(ResetPassword { person, .. })
            | Command::SignInMethod(Link { person, .. } | Move { to: person, .. }) => Some(*person),
            _ => None,
        }
    }

    /// The bytes that travel beside the log for this command. They count against the quota too.
    pub fn file_bytes(&self) -> u64 {
        match self {
            Command::Operations(OperationsCommand::BeginFile { bytes, .. }) => (*bytes).into(),
            Command::Batch(_) => self.parts().map(Command::file_bytes).sum(),
            _ => 0,
        }
    }

    /// The person whom the command signs in. The write counts against their quota, although the
    /// request is not authenticated yet.
    pub fn signing_in_person(&self) -> Option<PersonId> {
        match self {
            Command::Session(
                SessionCommand::SignIn { session }
                | SessionCommand::SignInWithFactor { session, .. },
            ) => Some(session.person),
            Command::Batch(batch) => batch.main.signing_in_person(),
            _ => None,
        }
    }
}

impl StoryChange {
    /// The command that makes this change for a person.
    pub fn by(self, person: PersonId) -> Command {
        StoryCommand { person, change: self }.into()
    }
}

impl QuestionChange {
    /// The command that makes this change for a person.
    pub fn by(self, person: PersonId) -> Command {
        QuestionCommand { person, change: self }.into()
    }
}
