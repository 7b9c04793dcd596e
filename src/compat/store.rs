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
        pub use crate::compat::older_schemas::{
            access_policy_identity as identity, access_policy_is_outdated as is_outdated,
            access_policy_rules as rules,
        };
        pub use greenroom_store::query::accounts::access_policy::{
            ExternalIdentity, ExternalIdentity as OutsideIdentity, trace,
        };
    }
    pub mod applicant_conflicts {
        pub use crate::compat::older_schemas::{
            applicant_conflicts_hidden_interviews as hidden_interviews,
            applicant_conflicts_hidden_positions as hidden_positions,
            applicant_conflicts_is_hidden as is_hidden,
        };
        pub use greenroom_store::query::hiring::applicant_conflicts::barred_members;
    }
    pub mod applicant_status {
        pub use crate::compat::older_schemas::{
            applicant_status_is_abandoned as is_abandoned, applicant_status_of as of,
        };
        pub use greenroom_store::query::hiring::applicant_status::StoredStatus;
    }
    pub mod appointment {
        pub use crate::compat::older_schemas::{
            appointment_ahead as ahead, appointment_calendar as calendar,
            appointment_calendar_of as calendar_of, appointment_due as due,
            appointment_letters as letters, appointment_log as log,
            appointment_log_before as log_before, appointment_of as of,
        };
        pub use greenroom_store::query::hiring::appointment::{
            StoredAppointment as Appointed, StoredAppointment, StoredDelivery, delivery_by_id,
            founders, upcoming,
        };
        pub mod decision_email {
            pub use crate::compat::older_schemas::{
                decision_email_by_id as by_id, decision_email_to_candidate as to_candidate,
            };
            pub use greenroom_store::query::hiring::appointment::decision_email::StoredDecisionEmail;
        }
        pub mod double_booking {
            pub use crate::compat::older_schemas::double_booking_during as during;
            pub use greenroom_store::query::hiring::appointment::double_booking::Booking;
        }
        pub mod invitation {
            pub use crate::compat::older_schemas::invitation_of as of;
            pub use crate::compat::older_schemas::{
                reminders_interview_reminders as interview_reminders,
                reminders_scorecard_reminders as scorecard_reminders,
            };
            pub use greenroom_store::query::hiring::appointment::invitation::{
                Recipient, email_enabled, is_tracked, stale,
            };
        }
    }
    pub mod calibration {
        pub use crate::compat::older_schemas::{
            calibration_activations as activations, calibration_find as find,
            calibration_in_force as in_force, calibration_list as list,
        };
        pub use greenroom_store::query::interviews::calibration::{
            Activation, StoredCalibration as Stored, StoredCalibration, count,
        };
    }
    pub mod candidate_access {
        pub use crate::compat::older_schemas::{
            candidate_access_cv as cv, candidate_access_of as of,
        };
        pub use crate::compat::queries::may_correct;
        pub use greenroom_store::query::hiring::candidate_access::{
            Application, Candidacy, CandidateAccess, Viewer, candidacies,
        };
    }
    pub mod candidate_profile {
        pub use crate::compat::older_schemas::{
            candidate_profile_changes as changes, candidate_profile_comments as comments,
            candidate_profile_cv as cv,
        };
        pub use crate::compat::queries::details;
        pub use greenroom_store::query::hiring::candidate_profile::{
            StoredChange, StoredComment, StoredCv, known,
        };
        pub use greenroom_store::query::uploaded_file::APPLICATION_CV;
    }
    pub mod candidate_retention {
        pub use crate::compat::older_schemas::{
            candidate_retention_blocks_erasure as blocks_erasure,
            candidate_retention_blocks_expiry as blocks_expiry, candidate_retention_due as due,
            candidate_retention_is_comment_held as is_comment_held,
            candidate_retention_is_unused as is_unused,
        };
        pub use greenroom_store::query::hiring::candidate_retention::ProfilesDue;
    }
    pub mod cluster {
        pub use crate::compat::older_schemas::{
            cluster_given_out as given_out, cluster_identity as identity,
        };
        pub use greenroom_store::query::operations::cluster::{
            ClusterIdentity, ClusterIdentity as Identity, CredentialCounts,
            CredentialCounts as GivenOut, SiteCaKey as Site, SiteCaKey, founded_at, newest_time,
        };
    }
    pub mod content_check {
        pub use crate::compat::older_schemas::{
            content_check_is_pending as is_pending, content_check_pending as pending,
            content_check_stale_reports as stale_reports,
        };
        pub use greenroom_store::query::interviews::content_check::{PendingCheck, has_results};
    }
    pub mod conversation {
        pub use crate::compat::older_schemas::conversation_of as of;
        pub use greenroom_store::query::interviews::conversation::{
            Conversation, ConversationLine, ConversationLineKind, ConversationNote,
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
        pub use crate::compat::older_schemas::{
            guest_request_adjustments as adjustments, guest_request_contests as contests,
            guest_request_no_delivery as no_delivery,
        };
        pub use greenroom_store::query::hiring::guest_request::{
            StoredContest as Contest, StoredContest, all_demographics, demographics,
        };
    }
    pub mod guest_session {
        pub use crate::compat::older_schemas::{
            guest_session_hides_demographics as hides_demographics,
            guest_session_link_generation as link_generation,
        };
        pub use greenroom_store::query::interviews::guest_session::consent_reversed;
    }
    pub mod hiring_todos {
        pub use crate::compat::older_schemas::vacancies_understaffed as understaffed;
        pub use crate::compat::older_schemas::{
            hiring_todos_is_moot as is_moot, hiring_todos_owes_card as owes_card,
            hiring_todos_pending as pending,
        };
        pub use greenroom_store::query::hiring::hiring_todos::PendingInterview;
        pub use greenroom_store::query::hiring::staffing::vacancies::UnderstaffedInterview;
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
        pub use crate::compat::older_schemas::{
            job_ad_ad_text as ad_text, job_ad_find as find, job_ad_of as of,
            job_ad_practice as practice,
        };
        pub use greenroom_store::query::practice::job_ad::started;
    }
    pub mod kit {
        pub use crate::compat::older_schemas::{
            kit_draft as draft, kit_drafts as drafts, kit_is_used as is_used,
        };
        pub use greenroom_store::query::interviews::kit::{
            StoredDraft, bytes_by, count, created_by, creator, is_seen_by, list, newest,
            newest_version, version, versions,
        };
    }
    pub mod kit_tag {
        pub use crate::compat::older_schemas::kit_tag_of_draft as of_draft;
        pub use crate::compat::queries::check;
        pub use greenroom_store::query::interviews::kit_tag::{of_content, of_version};
    }
    pub mod legacy_import {
        pub use crate::compat::older_schemas::{
            legacy_import_due as due, legacy_import_unowned as unowned,
            legacy_import_unowned_one as unowned_one, legacy_import_who as who,
        };
        pub use greenroom_store::query::operations::legacy_import::{
            LegacyMatch, LegacyMatch as Who, UnownedRecord as Unowned, UnownedRecord, became,
            has_place, is_known, may_open,
        };
    }
    pub mod legal_hold {
        pub use crate::compat::older_schemas::{
            legal_hold_blocks_erasure as blocks_erasure, legal_hold_holds as holds,
        };
        pub use greenroom_store::query::operations::legal_hold::LegalHold;
    }
    pub mod llm_review {
        pub use crate::compat::older_schemas::llm_review_of as of;
    }
    pub mod metrics_history {
        pub use crate::compat::older_schemas::metrics_history_all as all;
    }
    pub mod node {
        pub use crate::compat::older_schemas::{
            node_active as active, node_authority as authority, node_by_id as by_id,
            node_highest as highest, node_kept_by_nodes as kept_by_nodes,
        };
        pub use greenroom_store::query::operations::node::{
            StoredCa as Authority, StoredCa, StoredNode as Node, StoredNode,
        };
    }
    pub mod outbox {
        pub use crate::compat::older_schemas::{
            outbox_interview_of as interview_of, outbox_stalled as stalled,
        };
        pub use greenroom_store::query::operations::outbox::{StalledTarget, labels};
    }
    pub mod person {
        pub use crate::compat::older_schemas::{
            person_career as career, person_is_elsewhere as is_elsewhere,
        };
        pub use crate::compat::queries::{by_email, by_id, is_last_admin, list, staff};
        pub use greenroom_store::query::accounts::person::{
            LAST_PLACEHOLDER, NOBODY, context, count, only_visited, session, sessions, visit,
        };
    }
    pub mod personal_data {
        pub use crate::compat::older_schemas::{
            personal_data_account as account, personal_data_interviews as interviews,
        };
        pub use greenroom_store::query::operations::personal_data::{
            ExportSection, ExportSection as Part, interview,
        };
    }
    pub mod pipeline {
        pub use crate::compat::older_schemas::pipeline_application as application;
        pub use greenroom_store::query::hiring::pipeline::{Application, ApplicationInterview};
    }
    pub mod pipeline_index {
        pub use greenroom_store::query::hiring::pipeline_index::{
            PipelineFilter, PipelineSort, PipelineView, cards_missing,
        };
    }
    pub mod position {
        pub use crate::compat::older_schemas::application_retention_due as due;
        pub use crate::compat::older_schemas::{
            position_by_id as by_id, position_description as description,
            position_has_applicant as has_applicant, position_list as list,
            position_outcomes as outcomes,
        };
        pub use greenroom_store::query::hiring::position::{
            Applicant, RoundInterview, RoundInterview as Sitting, StoredPosition, applicant_count,
            applicants, count, round_interviews as sittings, round_interviews_of as sittings_of,
            rounds, total,
        };
    }
    pub mod privacy {
        pub use crate::compat::older_schemas::privacy_due as due;
        pub use greenroom_store::query::operations::privacy::{
            ConsentRecord as Consent, ConsentRecord, ErasureReceipt, ErasureReceipt as Receipt,
            LegalHold as Hold, LegalHold, NOBODY, RetentionDue as Due, RetentionDue, consents,
            declined, erased, holds, is_held, left_alone, newest_receipt, receipts, retention,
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
        pub use crate::compat::older_schemas::node_kept_by_nodes as kept_by_nodes;
        pub use greenroom_store::query::schema_version::{
            before, current, has_scorecards, keeps_nodes, losses,
        };
    }
    pub mod scorecard {
        pub use crate::compat::older_schemas::hiring_todos_waiting as waiting;
        pub use crate::compat::older_schemas::{
            scorecard_all as all, scorecard_decisions as decisions,
            scorecard_has_submitted as has_submitted, scorecard_kit as kit, scorecard_of as of,
            scorecard_rated as rated, scorecard_rated_by as rated_by,
            scorecard_standing as standing, scorecard_why_early as why_early,
        };
        pub use greenroom_store::query::hiring::scorecard::{
            LOOKED, OpenInterviewTask, OpenInterviewTask as Waiting, StoredCard,
            StoredDecision as Decided, StoredDecision, TimeRange as Period, TimeRange, amendments,
            known, was_manager_since_first_card, were_open,
        };
    }
    pub mod search {
        pub use crate::compat::older_schemas::search_positions as positions;
        pub use crate::compat::queries::{account_page, candidates};
        pub use greenroom_store::query::hiring::search::{FoundPosition, accounts};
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
        pub use crate::compat::older_schemas::tokens_and_keys_keys as keys;
        pub use greenroom_store::query::accounts::tokens_and_keys::{
            ApiToken, PreparedKey as NextKey, PreparedKey, StoredKeys as Keys, StoredKeys, token,
            tokens,
        };
    }
    pub mod totp {
        pub use crate::compat::older_schemas::totp_of as of;
        pub use greenroom_store::query::accounts::totp::{StoredTotp, StoredTotp as Totp};
    }
    pub mod uploaded_file {
        pub use crate::compat::older_schemas::uploaded_file_of as of;
        pub use greenroom_store::query::uploaded_file::{
            CV, StoredFile as File, StoredFile, content,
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
