//! Numbers each kind of command, so that the golden file has a sample of every one.

use greenroom_domain::command::{Command, KeyStep, RecruitingCommand};
use greenroom_domain::outline::OutlineCommand;
use greenroom_domain::pad::PadCommand;
use greenroom_domain::quote::QuoteCommand;
use greenroom_domain::room::RoomCommand;
use greenroom_domain::spoken_language::LanguageCommand;

use super::{
    application, availability, booking, candidate_profile, code_pad, intake, mail, outbox,
    pipeline, practices, revision, schedule, tasks,
};

const PROFILE: usize = 102;
const PIPELINE: usize = PROFILE + candidate_profile::KINDS;
const ROUNDS: usize = PIPELINE + pipeline::KINDS;
const SCHEDULE: usize = ROUNDS + super::rounds::KINDS;
const OUTBOX: usize = SCHEDULE + schedule::KINDS;
const APPLICATION: usize = OUTBOX + outbox::KINDS;
const PRACTICE: usize = APPLICATION + application::KINDS;
const PAD: usize = PRACTICE + practices::KINDS;
const INTAKE: usize = PAD + code_pad::KINDS;
const AVAILABILITY: usize = INTAKE + intake::KINDS;
const BOOKING: usize = AVAILABILITY + availability::KINDS;
const MAIL: usize = BOOKING + booking::KINDS;
const DELIVERY: usize = MAIL + mail::KINDS;
const TASKS: usize = DELIVERY + super::delivery::KINDS;
const STAFFING: usize = TASKS + tasks::KINDS;
const ACME: usize = STAFFING + super::staffing::KINDS;
const TRANSCRIPT_FILE: usize = ACME + super::acme::KINDS;
const REVISION: usize = TRANSCRIPT_FILE + super::transcript_import::KINDS;
const COACHING: usize = REVISION + revision::KINDS;
const EVIDENCE: usize = COACHING + super::coaching::KINDS;
const MASK_CODE: usize = EVIDENCE + super::evidence::KINDS;
const OPERATIONS: usize = MASK_CODE + 1;

/// The number of kinds of command.
pub(super) const KINDS: usize = OPERATIONS + super::operations::KINDS;

/// A command's index. A new command fails to compile here, and then fails the test until it has a
/// sample.
pub(super) fn variant_index(command: &Command) -> usize {
    match command {
        Command::Found { .. } => 0,
        Command::SetUp { .. } => 1,
        Command::AddPerson { .. } => 2,
        Command::ChangePerson { .. } => 3,
        Command::RenewInvite { .. } => 4,
        Command::AcceptInvite { .. } => 5,
        Command::OpenSession { .. } => 6,
        Command::RefreshSession { .. } => 7,
        Command::CloseSession { .. } => 8,
        Command::SetContext { .. } => 9,
        Command::PutKit { .. } => 10,
        Command::CreateInterview { .. } => 11,
        Command::Share { .. } => 12,
        Command::Unshare { .. } => 13,
        Command::GiveFeedback { .. } => 14,
        Command::Act { act, .. } => index_of_room_command(act),
        Command::KeepAuthority { .. } => 25,
        Command::InviteNode { .. } => 26,
        Command::AdmitNode { .. } => 27,
        Command::PlaceNode { .. } => 28,
        Command::RetireNode { .. } => 29,
        Command::Refound { .. } => 30,
        Command::RaiseLevel { .. } => 31,
        Command::LowerLevel { .. } => 32,
        Command::KeepFilePart { .. } => 33,
        Command::KeepCv { .. } => 34,
        Command::PutCalibration { .. } => 37,
        Command::ActivateCalibration { .. } => 38,
        Command::SetRateLimits { .. } => 39,
        Command::Welcome { .. } => 40,
        Command::Consent { .. } => 42,
        Command::SetRetention { .. } => 43,
        Command::Hold { .. } => 44,
        Command::Release { .. } => 45,
        Command::Erase { .. } => 46,
        Command::Expire(_) => 47,
        Command::Witness { .. } => 48,
        Command::ChangePassword { .. } => 49,
        Command::BeginTotp { .. } => 50,
        Command::ConfirmTotp { .. } => 51,
        Command::DropTotp { .. } => 52,
        Command::OpenSessionWith { .. } => 53,
        Command::OpenToken { .. } => 54,
        Command::RotateKey { .. } => 55,
        Command::NextKey { step: KeyStep::Prepare { .. } } => 56,
        Command::NextKey { step: KeyStep::Turn { .. } } => 57,
        Command::NoteUses { .. } => 58,
        Command::ChangeLocks(_) => 59,
        Command::TurnBack(_) => 60,
        Command::TellCareer(_) => 61,
        Command::KeepReading(_) => 62,
        Command::Hire(step) => super::hiring::variant_index(step),
        Command::KeepMinute(_) => 84,
        Command::Access(step) => super::access::variant_index(step),
        Command::Operations(step) => OPERATIONS + super::operations::variant_index(step),
        Command::Acme(step) => ACME + super::acme::variant_index(step),
        Command::Coaching(step) => COACHING + super::coaching::variant_index(step),
        Command::Batch(_) => 93,
        Command::CheckContent(step) => super::content::variant_index(step),
        Command::JobAd(step) => super::job_ads::variant_index(step),
        Command::Practice(step) => PRACTICE + practices::variant_index(step),
        Command::Recruit(step) => index_of_recruiting(step),
        Command::Import(step) => super::imports::variant_index(step),
        Command::Pad(step) => index_of_pad(step),
        Command::SaveNotebook(_) => PAD + 2,
    }
}

fn index_of_pad(step: &PadCommand) -> usize {
    match step {
        PadCommand::Edit { .. } => PAD,
        PadCommand::SetKitCode { .. } => PAD + 1,
    }
}

fn index_of_recruiting(step: &RecruitingCommand) -> usize {
    match step {
        RecruitingCommand::Kit(_) => 100,
        RecruitingCommand::Transcript(_) => 101,
        RecruitingCommand::TranscriptFile(step) => {
            TRANSCRIPT_FILE + super::transcript_import::variant_index(step)
        }
        RecruitingCommand::Profile(step) => PROFILE + candidate_profile::variant_index(step),
        RecruitingCommand::Pipeline(step) => PIPELINE + pipeline::variant_index(step),
        RecruitingCommand::Round(step) => ROUNDS + super::rounds::variant_index(step),
        RecruitingCommand::Schedule(step) => SCHEDULE + schedule::variant_index(step),
        RecruitingCommand::Intake(step) => INTAKE + intake::variant_index(step),
        RecruitingCommand::Availability(step) => AVAILABILITY + availability::variant_index(step),
        RecruitingCommand::Booking(step) => BOOKING + booking::variant_index(step),
        RecruitingCommand::Mail(step) => MAIL + mail::variant_index(step),
        RecruitingCommand::Staffing(step) => STAFFING + super::staffing::variant_index(step),
        RecruitingCommand::Delivery(step) => DELIVERY + super::delivery::variant_index(step),
        RecruitingCommand::Task(step) => TASKS + tasks::variant_index(step),
        RecruitingCommand::Revision(step) => REVISION + revision::variant_index(step),
        RecruitingCommand::Outbox(step) => OUTBOX + outbox::variant_index(step),
        RecruitingCommand::Application(step) => APPLICATION + application::variant_index(step),
        RecruitingCommand::Outline(OutlineCommand::Store { .. }) => EVIDENCE,
        RecruitingCommand::Outline(OutlineCommand::Correct { .. }) => EVIDENCE + 1,
        RecruitingCommand::Quote(QuoteCommand::Add { .. }) => EVIDENCE + 2,
        RecruitingCommand::Quote(QuoteCommand::Remove { .. }) => EVIDENCE + 3,
        RecruitingCommand::Language(LanguageCommand::Position { .. }) => EVIDENCE + 4,
        RecruitingCommand::Language(LanguageCommand::Interview { .. }) => EVIDENCE + 5,
        RecruitingCommand::PadDraft(_) => EVIDENCE + 6,
        RecruitingCommand::MaskCode(_) => MASK_CODE,
    }
}

fn index_of_room_command(act: &RoomCommand) -> usize {
    match act {
        RoomCommand::Start {} => 15,
        RoomCommand::Finish {} => 16,
        RoomCommand::Cancel {} => 17,
        RoomCommand::Ask { .. } => 18,
        RoomCommand::Say { .. } => 19,
        RoomCommand::Answer { .. } => 20,
        RoomCommand::Note { .. } => 21,
        RoomCommand::AddMember { .. } => 22,
        RoomCommand::RemoveMember { .. } => 23,
        RoomCommand::ReportReady { .. } => 24,
        RoomCommand::Skip { .. } => 35,
        RoomCommand::Lapse { .. } => 36,
        RoomCommand::Next { .. } => 41,
        RoomCommand::Correct { .. } => 83,
        RoomCommand::UndoStart {} => PAD + 3,
        RoomCommand::MarkHeld { .. } => PAD + 4,
        RoomCommand::Chat { .. } => PAD + 5,
        RoomCommand::RecordRun { .. } => PAD + 6,
    }
}

/// The samples of the commands that schema version 20 adds.
pub(super) fn of_version_20() -> Vec<Command> {
    [
        intake::commands(),
        availability::commands(),
        booking::commands(),
        mail::commands(),
        tasks::commands(),
        super::staffing::commands(),
        revision::commands(),
    ]
    .concat()
}
