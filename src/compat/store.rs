//! The released paths of `greenroom::store`.

pub use greenroom_store::{Fault, pin};

pub use self::{
    benchmark_control as plain, crash_recovery as mend, data_dir as directory, disk_space as space,
    state_checksum as digest,
};
pub mod audit {
    pub use greenroom_store::audit::{
        AuditChain, AuditChain as Chain, AuditEntry, AuditEntry as Entry, entries, newest,
    };
}
pub mod backup {
    pub use greenroom_store::backup::{
        AuditHead, BackupCheck, BackupCheck as Check, BackupError, BackupError as Unfit,
        BackupManifest, BackupManifest as Manifest, BackupPayload, BackupPayload as Payload,
        PendingBackup as Draft, PendingBackup, SchemaStep, Verification as Verdict, Verification,
        check_sum, clean, create, empty_work, header, keep, make, make_folder, manifest,
        sync_folder, unpack, verify, without,
    };

    pub use self::directory as shelf;
    pub mod directory {
        pub use greenroom_store::backup::directory::{
            BackupDir, BackupDir as Shelf, BackupFile, BackupFile as Kept, BackupRetention,
            BackupRetention as Policy,
        };
    }
}
pub mod benchmark_control {
    pub use greenroom_store::benchmark_control::{SqliteBaseline as PlainRows, SqliteBaseline};
}
pub mod crash_recovery {
    pub use greenroom_store::crash_recovery::{note_unsynced, remove_damaged};
    pub use greenroom_store::state::open_or_recover as open;
}
pub mod data_dir {
    pub use greenroom_store::data_dir::{
        DataDir, DataDir as Directory, DirectoryError, check_folder, responsible_user as keeper,
        restrict, socket_path,
    };
}
pub mod disk_space {
    pub use greenroom_store::disk_space::{
        DiskMonitor, DiskMonitor as Room, FreeSpace, FreeSpace as Space, file_bytes, folder_bytes,
        free_bytes, read_from_disk, size_bytes,
    };
}
pub mod journal {
    pub use greenroom_store::journal::{
        CommitTiming, CommitTiming as Written, Journal, OnWritten, PURGED, WriteCallback as Done,
        WriteCallback, lower,
    };
}
pub mod query {
    pub use greenroom_store::query::{ALL, Connection, audit};

    pub use self::{
        access_policy as doors, guest_request as visit, idempotency as once,
        legacy_import as imported, llm_review as reading, metrics_history as minute,
        personal_data as takeout, schema_version as level, tokens_and_keys as keys,
        uploaded_file as file,
    };
    pub mod access_policy {
        pub use greenroom_store::query::accounts::access_policy::{
            ExternalIdentity, ExternalIdentity as OutsideIdentity, identity, is_outdated, rules,
            trace,
        };
    }
    pub mod applicant_conflicts {
        pub use greenroom_store::query::hiring::applicant_conflicts::{
            barred_members, hidden_interviews, hidden_positions, is_hidden,
        };
    }
    pub mod applicant_status {
        pub use greenroom_store::query::hiring::applicant_status::{
            StoredStatus, is_abandoned, of,
        };
    }
    pub mod appointment {
        pub use greenroom_store::query::hiring::appointment::{
            StoredAppointment as Appointed, StoredAppointment, StoredDelivery, ahead, calendar,
            calendar_of, delivery_by_id, due, founders, letters, log, log_before, of, upcoming,
        };
        pub mod decision_email {
            pub use greenroom_store::query::hiring::appointment::decision_email::{
                StoredDecisionEmail, by_id, to_candidate,
            };
        }
        pub mod double_booking {
            pub use greenroom_store::query::hiring::appointment::double_booking::{
                Booking, during,
            };
        }
        pub mod invitation {
            pub use greenroom_store::query::hiring::appointment::invitation::{
                Recipient, email_enabled, is_tracked, of, stale,
            };
            pub use greenroom_store::query::hiring::reminders::{
                interview_reminders, scorecard_reminders,
            };
        }
    }
    pub mod calibration {
        pub use greenroom_store::query::interviews::calibration::{
            Activation, StoredCalibration as Stored, StoredCalibration, activations, count, find,
            in_force, list,
        };
    }
    pub mod candidate_access {
        pub use crate::compat::queries::may_correct;
        pub use greenroom_store::query::hiring::candidate_access::{
            Application, Candidacy, CandidateAccess, Viewer, candidacies, cv, of,
        };
    }
    pub mod candidate_profile {
        pub use crate::compat::queries::details;
        pub use greenroom_store::query::hiring::candidate_profile::{
            StoredChange, StoredComment, StoredCv, changes, comments, cv, known,
        };
        pub use greenroom_store::query::uploaded_file::APPLICATION_CV;
    }
    pub mod candidate_retention {
        pub use greenroom_store::query::hiring::candidate_retention::{
            ProfilesDue, blocks_erasure, blocks_expiry, due, is_comment_held, is_unused,
        };
    }
    pub mod cluster {
        pub use greenroom_store::query::operations::cluster::{
            ClusterIdentity, ClusterIdentity as Identity, CredentialCounts,
            CredentialCounts as GivenOut, SiteCaKey as Site, SiteCaKey, founded_at, given_out,
            identity, newest_time,
        };
    }
    pub mod content_check {
        pub use greenroom_store::query::interviews::content_check::{
            PendingCheck, has_results, is_pending, pending, stale_reports,
        };
    }
    pub mod conversation {
        pub use greenroom_store::query::interviews::conversation::{
            Conversation, ConversationLine, ConversationLineKind, ConversationNote, of,
        };
    }
    pub mod event {
        pub use greenroom_store::query::interviews::event::{
            AssembledAnswer, AssembledAnswer as Whole, StoredEvent, TranscriptPassage,
            TranscriptPassage as Words, Utterance as Said, Utterance, after, begun, chosen, heard,
            heard_until, said, speaker, words_after, words_of,
        };
    }
    pub mod feedback {
        pub use greenroom_store::query::interviews::feedback::{StoredFeedback, of_person};
    }
    pub mod guest_request {
        pub use greenroom_store::query::hiring::guest_request::{
            StoredContest as Contest, StoredContest, adjustments, all_demographics, contests,
            demographics, no_delivery,
        };
    }
    pub mod guest_session {
        pub use greenroom_store::query::interviews::guest_session::{
            consent_reversed, hides_demographics, link_generation,
        };
    }
    pub mod hiring_todos {
        pub use greenroom_store::query::hiring::hiring_todos::{
            PendingInterview, is_moot, owes_card, pending,
        };
        pub use greenroom_store::query::hiring::staffing::vacancies::{
            UnderstaffedInterview, understaffed,
        };
    }
    pub mod idempotency {
        pub use crate::compat::adapters::find;
        pub use greenroom_store::query::idempotency::{count, count_of};
    }
    pub mod interview {
        pub use greenroom_store::query::interviews::interview::{
            AbandonedInterview, AbandonedInterview as Forgotten, InterviewSummary,
            InterviewSummary as Summary, OwnAnswer, ScoredAnswer, ScoredAnswer as WholeAnswer,
            StoredAnswer, StoredNote, analysis, answers, answers_before, forgotten, named, notes,
            of_member, own_answers, reported_practices, unreported,
        };
    }
    pub mod job_ad {
        pub use greenroom_store::query::practice::job_ad::{ad_text, find, of, practice, started};
    }
    pub mod kit {
        pub use greenroom_store::query::interviews::kit::{
            StoredDraft, bytes_by, count, created_by, creator, draft, drafts, is_seen_by, is_used,
            list, newest, newest_version, version, versions,
        };
    }
    pub mod kit_tag {
        pub use crate::compat::queries::check;
        pub use greenroom_store::query::interviews::kit_tag::{of_content, of_draft, of_version};
    }
    pub mod legacy_import {
        pub use greenroom_store::query::operations::legacy_import::{
            LegacyMatch, LegacyMatch as Who, UnownedRecord as Unowned, UnownedRecord, became, due,
            has_place, is_known, may_open, unowned, unowned_one, who,
        };
    }
    pub mod legal_hold {
        pub use greenroom_store::query::operations::legal_hold::{
            LegalHold, blocks_erasure, holds,
        };
    }
    pub mod llm_review {
        pub use greenroom_store::query::practice::llm_review::of;
    }
    pub mod metrics_history {
        pub use greenroom_store::query::operations::metrics_history::all;
    }
    pub mod node {
        pub use greenroom_store::query::operations::node::{
            StoredCa as Authority, StoredCa, StoredNode as Node, StoredNode, active, authority,
            by_id, highest, kept_by_nodes,
        };
    }
    pub mod outbox {
        pub use greenroom_store::query::operations::outbox::{
            StalledTarget, interview_of, labels, stalled,
        };
    }
    pub mod person {
        pub use crate::compat::queries::{by_email, by_id, is_last_admin, list, staff};
        pub use greenroom_store::query::accounts::person::{
            LAST_PLACEHOLDER, NOBODY, career, context, count, is_elsewhere, only_visited, session,
            sessions, visit,
        };
    }
    pub mod personal_data {
        pub use greenroom_store::query::operations::personal_data::{
            ExportSection, ExportSection as Part, account, interview, interviews,
        };
    }
    pub mod pipeline {
        pub use greenroom_store::query::hiring::pipeline::{
            Application, ApplicationInterview, application,
        };
    }
    pub mod pipeline_index {
        pub use greenroom_store::query::hiring::pipeline_index::{
            PipelineFilter, PipelineSort, PipelineView, cards_missing,
        };
    }
    pub mod position {
        pub use greenroom_store::query::hiring::application_retention::due;
        pub use greenroom_store::query::hiring::position::{
            Applicant, RoundInterview, RoundInterview as Sitting, StoredPosition, applicant_count,
            applicants, by_id, count, description, has_applicant, list, outcomes,
            round_interviews as sittings, round_interviews_of as sittings_of, rounds, total,
        };
    }
    pub mod privacy {
        pub use greenroom_store::query::operations::privacy::{
            ConsentRecord as Consent, ConsentRecord, ErasureReceipt, ErasureReceipt as Receipt,
            LegalHold as Hold, LegalHold, NOBODY, RetentionDue as Due, RetentionDue, consents,
            declined, due, erased, holds, is_held, left_alone, newest_receipt, receipts, retention,
        };
    }
    pub mod quota_checks {
        pub use crate::compat::adapters::{of_batch, of_panel};
        pub use crate::compat::queries::{of_organisation, of_position};
    }
    pub mod report {
        pub use greenroom_store::query::interviews::report::{body, of_practices};
    }
    pub mod room {
        pub use greenroom_store::query::interviews::room::{after_act, load};
    }
    pub mod schema_version {
        pub use greenroom_store::query::operations::node::kept_by_nodes;
        pub use greenroom_store::query::schema_version::{
            before, current, has_scorecards, keeps_nodes, losses,
        };
    }
    pub mod scorecard {
        pub use greenroom_store::query::hiring::hiring_todos::waiting;
        pub use greenroom_store::query::hiring::scorecard::{
            LOOKED, OpenInterviewTask, OpenInterviewTask as Waiting, StoredCard,
            StoredDecision as Decided, StoredDecision, TimeRange as Period, TimeRange, all,
            amendments, decisions, has_submitted, kit, known, of, rated, rated_by, standing,
            was_manager_since_first_card, were_open, why_early,
        };
    }
    pub mod search {
        pub use crate::compat::queries::{account_page, candidates};
        pub use greenroom_store::query::hiring::search::{FoundPosition, accounts, positions};
    }
    pub mod share {
        pub use greenroom_store::query::interviews::share::{StoredShare, by_token_hash, list};
    }
    pub mod speech {
        pub use crate::compat::queries::may_import;
        pub use greenroom_store::query::interviews::speech::{has_source, is_transcribed};
    }
    pub mod stats {
        pub use greenroom_store::query::operations::stats::{
            FeedbackCounts as Feedback, FeedbackCounts, UsageStats as Stats, UsageStats, stats,
        };
    }
    pub mod tokens_and_keys {
        pub use greenroom_store::query::accounts::tokens_and_keys::{
            ApiToken, PreparedKey as NextKey, PreparedKey, StoredKeys as Keys, StoredKeys, keys,
            token, tokens,
        };
    }
    pub mod totp {
        pub use greenroom_store::query::accounts::totp::{StoredTotp, StoredTotp as Totp, of};
    }
    pub mod uploaded_file {
        pub use greenroom_store::query::uploaded_file::{
            CV, StoredFile as File, StoredFile, content, of,
        };
    }
}
pub mod schema {
    pub use greenroom_store::journal::lower as lower_journal;
    pub use greenroom_store::schema::{
        DowngradeLoss, DowngradeLoss as Loss, FIRST, NEWEST, UpgradeStep as Step, UpgradeStep,
        steps_above,
    };
}
pub mod snapshot {
    pub use greenroom_store::snapshot::{
        Snapshot, build, copy, current, exists, receive, remove, remove_damaged,
    };
}
pub mod state {
    pub use crate::compat::adapters::time_after;
    pub use greenroom_store::compat::{
        Applied, StateEntry as Entry, StateEntry, StatePayload as Payload, StatePayload,
    };
    pub use greenroom_store::state::{
        RaftMarkers as Markers, RaftMarkers, StateDb as State, StateDb, open_or_recover,
    };
}
pub mod state_checksum {
    pub use greenroom_store::state_checksum::{digest, dump};
}
