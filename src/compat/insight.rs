//! The released paths of `greenroom::insight`.

pub use greenroom_insight::{
    AnswerInput, Calibration, CalibrationError, ContentTask, Engine, EntailmentVerdict,
    FILE_BYTES_MAX, LINE_BYTES_MAX, Ledger, LedgerEntry as Entry, LedgerEntry, Mode,
    StopSignal as Stop, StopSignal, score_line, score_line_with,
};

pub use crate::insight::cv::profile;
pub use crate::insight::reports::{competency_coverage as coverage, progress, readiness, report};
pub use crate::stats as agreement;
pub mod calibration {
    pub use greenroom_insight::calibration::{
        Calibration, CalibrationError, FILE_BYTES_MAX, Mode, ScoreBreakdown,
        ScoreBreakdown as Weighed, UNWEIGHTED, weights_as_written,
    };

    pub use crate::insight::{calibration_drift as drift, golden_set as golden};
    pub mod built_in {
        pub use greenroom_insight::calibration::built_in::{
            ALL, DEFAULT, EARLIER, NEWEST, UNCHOSEN, all, find, reading,
        };
    }
}
pub mod calibration_drift {
    pub use greenroom_insight::calibration_drift::{
        BandMove, Drift, DriftComparison as Comparison, DriftComparison, DriftSample,
        DriftSample as Stored, ShiftStats as Shift, ShiftStats, SignalDrift, compare,
    };
}
pub mod careers {
    pub use greenroom_insight::cv::parser::model_training::{
        CvEvaluation, CvEvaluation as Judged, LabelledCv as Labelled, LabelledCv, judge, learn,
        learn_stays, made, parse,
    };
}
pub mod coach {
    pub use greenroom_insight::coach::{
        BankQuestion, HintSeverity, HintSeverity as Severity, LiveHint, LiveHint as Prompt,
        NextQuestion as Chosen, NextQuestion, PartialAnswer as Partial, PartialAnswer,
        PracticeAnswer as Past, PracticeAnswer, PracticeState as Practice, PracticeState,
        PracticeTurn, PracticeTurn as Turn, ShownHint as Shown, ShownHint, choose, next_hint,
        pause_ms, probe_after,
    };

    pub use self::rephrasing_check as wording;
    pub mod job_questions {
        pub use greenroom_insight::coach::job_questions::{QUESTIONS_MAX, Sources, choose};
    }
    pub mod rephrasing_check {
        pub use greenroom_insight::coach::rephrasing_check::{
            OriginalWording as Original, OriginalWording, WordingFlaw as Flaw, WordingFlaw, check,
            is_plain, place_of,
        };
    }
}
pub mod cv {
    pub mod profile {
        pub use greenroom_insight::cv::profile::{
            CvProfile, CvProfile as Profile, JobProfile as Job, JobProfile,
            MisparsedSpans as Corrected, MisparsedSpans, NamedSpan as Named, NamedSpan,
            ProfileStage, ProfileStage as Stage, Requirement, RequirementWeight,
            RequirementWeight as Weight, Skill,
        };
    }
}
pub mod golden_set {
    pub use greenroom_insight::golden_set::{
        GoldenDifference as Difference, GoldenDifference, GoldenResult as Golden, GoldenResult,
        differences, snapshot,
    };
}
pub mod interviewer {
    pub use greenroom_insight::interviewer::{
        Adherence, AskedQuestion as Asked, AskedQuestion, InterviewTurn, InterviewTurn as Turn,
        InterviewerFigures, QUESTIONS_MAX, QuestionForm as Form, QuestionForm,
        UnlawfulQuestion as Unlawful, UnlawfulQuestion, concerns, figures,
    };
}
pub mod lab {
    pub use greenroom_insight::scoring::model::training::{
        FOLDS, OTHERS, TrainingData as Labelled, TrainingData, fold_of,
    };
}
pub mod reports {
    pub mod competency_coverage {
        pub use greenroom_insight::reports::competency_coverage::{
            CoverageRow, CoverageRow as Covered, CoverageStatus, CoverageStatus as Shown,
            CoverageTarget, CoverageTarget as Wanted, EvidenceSpan, EvidenceSpan as Place,
        };
    }
    pub mod progress {
        pub use greenroom_insight::reports::progress::{
            PRACTICES_MAX, PracticeMetrics as Numbers, PracticeMetrics, Trend,
            TrendDirection as Direction, TrendDirection, is_learned, trends,
        };
    }
    pub mod readiness {
        pub use greenroom_insight::reports::readiness::{
            ImprovementTip as Fix, ImprovementTip, PracticeSummary as Practice, PracticeSummary,
            READ_MAX, Readiness, ReadinessPoint as Point, ReadinessPoint, readiness,
        };

        pub use self::legacy as seed;
        pub mod legacy {
            pub use greenroom_insight::reports::readiness::legacy::{
                ConfidenceBand as Band, ConfidenceBand, LegacyIndex as Index, LegacyIndex,
                LegacyMetrics, LegacyMetrics as Session, LegacyReadiness, LegacyReadiness as Told,
                NAME, from_sessions as told, index, session,
            };
            pub mod record {
                pub use greenroom_insight::reports::readiness::legacy::record::{
                    LegacySession, LegacySession as Record, text, time,
                };
            }
        }
    }
    pub mod report {
        pub use greenroom_insight::reports::report::{
            AnswerText, AnsweredItem, DeliveryStats as Delivery, DeliveryStats, Finding,
            OF_DELIVERY, QuestionText, Report, ReportAnswer, ReportConflict, ReportInput,
            TimelineEntry, build,
        };
    }
}
