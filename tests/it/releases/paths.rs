//! The public Rust paths of the releases. If one is lost, this file no longer compiles.

#![allow(unused_imports, reason = "importing a path is the check")]

/// Imports each list in a scope of its own, because names repeat.
macro_rules! paths {
    ($($($module:ident)::+ { $($name:ident),* })*) => {
        $(const _: () = { use greenroom::$($module::)+{$($name),*}; };)*
    };
}

paths! {
    domain::limit {ACCESS_TOKEN_SECONDS, ACTS_BEHIND_SPEECH_MAX, ACTS_WAITING_MAX,
        ADDED_BYTES_A_DAY_MAX, ADDED_BY_STAFF_FACTOR, ADDED_SHARE_OF_DISK, AMENDMENTS_MAX,
        ANSWER_BYTES_MAX, ANSWER_PAUSE_SECONDS, ANSWER_WAITS_SECONDS, APPEND_BYTES,
        AUDIT_PAGE_ITEMS_MAX, AWAY_SECONDS, BACKUPS_LAST_MAX, BACKUPS_LISTED_MAX,
        BACKUPS_UNVERIFIED_MAX, BACKUPS_WEEKLY_MAX, BACKUP_HOURS_MAX, BACKUP_MANIFEST_BYTES_MAX,
        BACKUP_RETRY_SECONDS, BACKUP_SECONDS, BACKUP_SPACE_FACTOR, BACKUP_STALL_SECONDS,
        BACKUP_TURN_SECONDS, BAD_FRAMES_MAX, BAD_FRAMES_SECONDS, BODY_BYTES_MAX,
        BODY_OF_STRANGER_BYTES_MAX, BURST_SECONDS, CALIBRATIONS_MAX, CANDIDATES_MAX,
        CANDIDATES_PER_UPLOAD_MAX, CARD_TEXT_BYTES_MAX, CAREER_WORDS_MAX, CHAT_BYTES_MAX,
        CHAT_CV_CHARS_MAX, CHAT_FAILURES_MAX, CHAT_MODEL_BYTES_MAX, CHAT_QUOTES_MAX,
        CHAT_REST_SECONDS, CHAT_SECONDS_MAX, CHAT_TOKENS_MAX, CLIENT_ID_CHARS_MAX, CLOCK_DOUBT_MS,
        CLOCK_EARLIEST_MS, CLOCK_LEAP_MS, CLOCK_LOOK_MS, CLOCK_REST_MS, CLOCK_STEP_MS,
        CLOSE_SECONDS, CONFLICTS_MAX, CONSENTS_MAX, CONSENT_TEXT_BYTES_MAX, CONTESTS_MAX,
        CONTEST_BYTES_MAX, CORES_SPARED, CV_BYTES_MAX, CV_FILE_BYTES_MAX, DECISIONS_MAX,
        DELIVERIES_A_LOOK, DELIVERIES_MAX, DELIVERY_ERROR_CHARS_MAX, DELIVERY_LOOK_SECONDS,
        DELIVERY_WAITS_SECONDS, DISK_FREE_BYTES_MIN, DISK_FREE_BYTES_VITAL, DRAIN_SECONDS,
        DRIFT_ANSWERS_MAX, DRIFT_BYTES_MAX, DRIFT_PAGE, EARLIER_ANSWERS_MAX, ELECTION_MS,
        EMAIL_BYTES_MAX, ENTRY_BYTES_MAX, EVENTS_PAGE, EVENTS_PAGE_BYTES, EVENTS_PAGE_MAX,
        EVENTS_PER_INTERVIEW_MAX, EXPIRED_PER_COMMAND_MAX, EXPORT_BYTES_MAX, FEEDBACK_BYTES_MAX,
        FILE_PART_BYTES, FLOOD_SECONDS, FORM_BYTES_MAX, FORWARD_TRIES_MAX, FRAMES_PER_SECOND,
        FRAMES_PER_SECOND_MAX, FRAME_BYTES_MAX, GOODBYE_SECONDS, GROUP_MIN, HELLO_SECONDS,
        HINT_EARLIER_MAX, HOLDS_MAX, HOLD_REASON_BYTES_MAX, IDEMPOTENCY_COUNTS_MAX,
        IDEMPOTENCY_COUNT_SECONDS, IDEMPOTENCY_KEY_CHARS_MAX, IDEMPOTENCY_MS, IDEMPOTENCY_PRUNE_MAX,
        IDEMPOTENCY_RESULTS_MAX, IDEMPOTENCY_RESULTS_OF_PERSON_MAX,
        IDEMPOTENCY_RESULTS_OF_PERSON_SURE, IDEMPOTENCY_RESULT_BYTES_MAX, INTERVIEWERS_MAX,
        INTERVIEWER_BYTES_MAX, INTERVIEW_MINUTES_MAX, INTERVIEW_MINUTES_MIN, INVITE_SECONDS,
        JOB_DESCRIPTION_BYTES_MAX, JOIN_TOKENS_MAX, JOIN_TOKEN_SECONDS, KEPT_BYTES_MAX,
        KEPT_TEXTS_MAX, KITS_MAX, KITS_OF_PERSON_BYTES_MAX, KIT_BYTES_MAX, KIT_COMPETENCIES_MAX,
        KIT_DRAFTS_MAX, LAPSE_SECONDS_MAX, LEADER_RETRY_MS, LEADER_WAIT_MS, LEARNER_LAG_ENTRIES,
        LEDGER_ENTRIES_MAX, LETTER_GOODBYE_SECONDS, LETTER_SECONDS, LEVEL_COPY_DAYS,
        LINEARIZE_SECONDS, LOGIN_SECONDS_MAX, LOG_TAIL_ENTRIES, MAILBOX_INPUTS_MAX, MEMBERS_MAX,
        NAME_BYTES_MAX, NODES_MAX, NOTE_BYTES_MAX, OUTBOX_ANSWERS_MAX, OUTBOX_BEHIND_FRAMES,
        OUTBOX_BYTES_MAX, OUTBOX_EPHEMERAL_BYTES_MAX, OUTBOX_EPHEMERAL_MAX, OUTBOX_FRAMES_MAX,
        OWN_SKILLS_MAX, OWN_STAGES_MAX, PAGE_ITEMS, PAGE_ITEMS_MAX, PASSWORD_BYTES_MAX,
        PASSWORD_CHARS_MIN, PEER_CONNECTIONS_MAX, PEER_DIAL_SECONDS, PEER_LINES_MAX,
        PEER_LINE_IDLE_SECONDS, PEER_SILENCE_SECONDS, PEOPLE_MAX, PERIODS_MAX, PERSON_RATE_FACTOR,
        PING_SECONDS, PLACE_BYTES_MAX, POSITIONS_MAX, PRACTICES_REMEMBERED_MAX, PRESENCE_MS,
        PROBES_MAX, PROPOSAL_SECONDS, QUESTIONS_AT_START_MAX, QUESTIONS_PER_INTERVIEW_MAX,
        QUESTION_BYTES_MAX, QUESTION_MINUTES_MAX, RATED_INTERVIEWS_MAX, READING_PHRASES_MAX,
        READING_PHRASE_CHARS_MAX, REASON_BYTES_MAX, RECORDING_ANSWER_SECONDS, RECORDING_BYTES_MAX,
        RECORDING_SECONDS_MAX, REDIALS_MAX, REDIAL_MS, REFUSAL_CHARS_MAX, REPHRASED_CHARS_MAX,
        REPHRASE_ANSWER_CHARS_MAX, REPHRASE_SECONDS_MAX, REPHRASE_TOKENS_MAX,
        REQUEST_BODY_PAUSE_SECONDS, REQUEST_HEADERS_MAX, REQUEST_HEAD_BYTES_MAX,
        REQUEST_HEAD_SECONDS, REQUEST_SECONDS, REQUIREMENTS_MAX, RETENTION_DAYS_MAX,
        RETENTION_LOOK_SECONDS, RING_BYTES_MAX, RING_EVENTS, ROOM_IDLE_SECONDS, ROUNDS_MAX,
        SCRUB_WAIT_SECONDS, SENTENCES_COMPARED_MAX, SHARES_PER_INTERVIEW_MAX, SHARE_SECONDS,
        SHARE_SECONDS_MAX, SHARE_SECONDS_MIN, SILENCE_ACKNOWLEDGED_MS, SILENCE_SECONDS,
        SKILLS_FOUND_MAX, SNAPSHOT_BYTES, SNAPSHOT_ENTRIES, SOCKETS_MAX, SOCKETS_PER_PERSON_MAX,
        SOUND_BURST_MS, SOUND_BYTES_MAX, SOUND_FRAME_MS, SOUND_LOOK_MS, SOUND_SPEED_MAX,
        SOUND_WAITING_MS, SOURCES_MAX, SPEECH_JOBS_MAX, SPEECH_RETRY_MS, SPEECH_RETRY_MS_MAX,
        SPEECH_RETRY_SECONDS, SPOKEN_BEFORE_CHARS, SPOKEN_LOOK_BACK, STALE_READ_SECONDS, STEPS_MAX,
        TICKET_SECONDS, TOTAL_OF_MIN, TUNNEL_DIALS_MAX, TUNNEL_FRAME_BYTES_MAX,
        TUNNEL_KEPT_BYTES_MAX, TUNNEL_KEPT_FRAMES_MAX, Terms, UNWANTED_BODY_SECONDS,
        UPLOAD_FORGOTTEN_MS, VISIT_AFTER_END_SECONDS, WAY_SECONDS, WEBHOOK_SECONDS,
        WEBHOOK_SECRET_BYTES_MIN, WORDS_MAX, WRITE_STALL_SECONDS}
    domain::limit::door {ADDED_BY_SIGNING_IN_FACTOR, CODE_ATTEMPTS, CONNECTIONS_PER_ADDRESS_MAX,
        FAILURE_ROWS_MAX, HSTS_SECONDS_MAX, ISSUER_KEYS_MAX, ISSUER_KEYS_SECONDS, ISSUER_LOOKS_MAX,
        ISSUER_LOOKS_SECONDS, ISSUER_RETRY_MS, LOGINS_PER_PERSON_MAX, LOGIN_ATTEMPTS,
        LOGIN_ATTEMPTS_OF_ADDRESS, NOTICED_MAX, OIDC_MINUTES, OUTSIDE_ANSWER_BYTES_MAX,
        OUTSIDE_ANSWER_SECONDS, OUTSIDE_TOKEN_BYTES_MAX, PROXY_HOPS_MAX, RATE_KEYS_MAX,
        RATE_LOOK_MS, RATE_WINDOW_SECONDS_MAX, SHARE_ATTEMPTS, SIGNING_KEY_DAYS,
        SIGNING_KEY_LOOK_SECONDS, SIGNING_KEY_NOTICE_DAYS, SUBJECT_BYTES_MAX, TLS_FILE_BYTES_MAX,
        TLS_LOOK_SECONDS, TLS_NAMES_LEARNED_MAX, TLS_NAMES_MAX, TOKENS_PER_PERSON_MAX,
        TOKEN_SECONDS, TOKEN_SECONDS_MAX, TOKEN_USES_MAX, TOKEN_USES_SECONDS, UNTRUSTED_CLIENTS}
    domain::limit::import {AHEAD_MS, EXPIRED_MAX, NAME_BYTES_MAX, ROWS_BYTES, ROWS_MAX,
        ROW_BYTES_MAX, ROW_DEPTH_MAX}
    domain::limit::operation {BACKUP_LATE_FACTOR, CERTIFICATE_WARNING_DAYS, HISTORY_MS, MINUTE_MS,
        NODE_SILENT_MS, OPEN_FILES_PERCENT, ROUTES_SHOWN_MAX, SPANS_IN_ONE_MAX, SPANS_SECONDS,
        SPANS_WAITING_MAX, SPEECH_WAITING_SECONDS}
    domain::limit::pools {BODIES, CHATS, DOCUMENTS, EXPORTS, EXPORTS_KEPT, FORWARDS, HASHES,
        PROPOSALS, READERS, READERS_OF_NODE, RECORDINGS, RESULTS, SEATS, SPEECH, SPEECH_OUTSIDE,
        TEXTS, TICKETS, Terms, UNWANTED}
    domain::id {NotAnId}
    domain::number {Milli}
    domain::time {Day, Time}
    domain::refusal {Code, FieldError, Refusal}
    domain::text {Email, in_one_line, key, name, optional_name, optional_prose, prose, slug, title,
        wrong}
    domain::analysis {Analysis, Answered, AnsweredLabel, Asks, CalibrationId, Conflict,
        ConflictState, Driver, Evidence, Hint, Quote, SIGNAL_NAMES, Sentence, Severity, Signal,
        Star, Status, TimedWord}
    domain::career {Career, Kind, Stage, moment}
    domain::file {NewFile}
    domain::kit {Competency, Kit, KitQuestion}
    domain::kit::changes {Change, ChangeKind, ChangeOf, changes}
    domain::minute {Minute, beginning}
    domain::person {BY_INTERVIEW, CandidateContext, Person, Role, Session}
    domain::privacy {Counts, Expired, Kept, Rule, Subject, check}
    domain::rate {Class, Policy, Rule, Tier, by_default, check}
    domain::reading {ReadAnswer, Reading, Strong}
    domain::visit {Adjustments, Demographics}
    domain::event {Event, Happening, Spoken}
    domain::interview {Because, Kind, Member, Part, Plan, Question, State, Turn}
    domain::room {Act, Room, decide, declined, fold, follow_up_id}
    domain::appointment {Appointment}
    domain::position {PinnedKit, Position, Round, minutes}
    domain::scorecard {Amendment, Card, CardPatch, Outcome, Rating, RatingPatch, Recommendation,
        State}
    domain::may {Action, InRoom, OnCards, Permission, Standing, Who, may}
    domain::command {Command, Delivery, ENVELOPE_VERSION, Envelope, Factor, Hire, KeyStep, Locks,
        NewPerson, Once, Outcome, Outsider, Rate, Rotation, Told, TurnBack, Visit, Witnessed}
    domain::import {Import, Item, Judgement, NO_ADDRESS, NO_NAME, Newcomer, PastPractice}
    domain::level {CALIBRATIONS, CAREERS, DOORS, HIRING, KEYS, KINDS, LOCKS, OPERATIONS, SPEECH,
        SUCCESSORS, TRUST, TURNS, needed_by, too_low}
    insight {AnswerInput, Calibration, CalibrationError, Engine, Entry, FILE_BYTES_MAX,
        LINE_BYTES_MAX, Ledger, Mode, Stop, careers, lab, score_line}
    insight::agreement {Agreement, Estimate, Intraclass, Rated, Selected, Severity, Table,
        Undefined}
    insight::calibration {Calibration, CalibrationError, FILE_BYTES_MAX, Mode, Weighed}
    insight::calibration::built_in {ALL, EARLIER, NEWEST, UNCHOSEN, all, find, reading}
    insight::calibration::drift {BandMove, Comparison, Drift, Shift, SignalDrift, Stored}
    insight::calibration::golden {Difference, Golden, differences, snapshot}
    insight::coach {BankQuestion, Chosen, Partial, Past, Practice, Prompt, Severity, Shown, Turn,
        choose, next_hint, pause_ms}
    insight::coach::wording {Flaw, Original, check, is_plain, place_of}
    insight::coverage {Covered, Place, Shown, Wanted}
    insight::interviewer {Adherence, Asked, Form, InterviewerFigures, QUESTIONS_MAX, Turn, Unlawful}
    insight::profile {Corrected, Job, Named, Profile, Requirement, Skill, Stage, Weight}
    insight::progress {Direction, Numbers, PRACTICES_MAX, Trend, is_learned, trends}
    insight::readiness {Fix, Point, Practice, READ_MAX, Readiness, readiness}
    insight::readiness::seed {Band, Index, NAME, Session, Told, index, session, told}
    insight::readiness::seed::record {Record, text, time}
    insight::report {AnswerText, AnsweredItem, Delivery, Finding, OF_DELIVERY, QuestionText, Report,
        ReportAnswer, ReportConflict, ReportInput, TimelineEntry, build}
    config::settings {ConfigError, Environment, Flags, Origin, Problem, Settings, Speech}
    config::mail {MailServer, Security}
    config::network {Network}
    config::outside {Issuer, Provider, is_safe_url}
    config::tls {Schemes, Tls}
    config::webhook {EVENTS, Webhook}
    config::table {SETTINGS, Setting, Takes}
    config::load {environment, new_file}
    config::show {help, reference_markdown, show, show_json}
    config::site {Site, file}
    config::kit_file {FILE_BYTES_MAX, Format, draft, read, write}
    config::kits {built_in}
    config::people_file {Known, read, with_ids}
    config::questions {bank}
    telemetry {LogError, LogFormat, check_filter, crash_on_panic, init, keep_crashes_in}
    telemetry::metrics {BackupResult, Closed, Counts, Direction, LoginResult, MEDIA_TYPE, Metrics,
        ModelResult, Present, ResumeSource, Seconds, Seen, Served, ShareLink, SpanResult,
        SpeechRead, Traffic}
    telemetry::process {memory_bytes, number, open_files, open_files_max}
    pool {Asker, Full, Network, Place, Pool, Who}
    speech {Heard, PASSAGE_SECONDS_MAX, Passage, RATE, Wish, Word}
    speech::desk {Desk, Figures, State, Unread}
    speech::ear {Ear, Trouble, passages}
    speech::model {About, Model, Unreadable, look}
    speech::models {FOLDER, Installed, NotInstalled, Unusable, current, folder, install}
    speech::outside {Answer, Ask, Failure, Outside, Request}
    speech::sound {BadSound, RATE_MAX, RATE_MIN, RECORDING_SECONDS_MAX, to_wav, wav}
    store {Fault, pin}
    store::directory {Directory, DirectoryError, check_folder, keeper, restrict, socket_path}
    store::schema {FIRST, Loss, NEWEST, Step, lower_journal, steps_above}
    store::journal {Done, Journal, OnWritten, PURGED, Written}
    store::plain {PlainRows}
    store::backup {AuditHead, Check, Draft, Manifest, Payload, SchemaStep, Unfit, Verdict,
        check_sum, clean, create, empty_work, header, keep, make, make_folder, manifest,
        sync_folder, unpack, verify, without}
    store::backup::shelf {Kept, Policy, Shelf}
    store::digest {digest, dump}
    store::query {Connection, audit}
    store::query::appointment {Appointed, StoredDelivery, ahead, calendar, calendar_of, due,
        letters, log, of}
    store::query::calibration {Activation, Stored, activations, count, find, in_force, list}
    store::query::cluster {GivenOut, Identity, Site, founded_at, given_out, identity, newest_time}
    store::query::doors {OutsideIdentity, identity, is_outdated, rules, trace}
    store::query::event {Said, StoredEvent, Whole, Words, after, begun, chosen, heard, heard_until,
        said, speaker, words_of}
    store::query::feedback {StoredFeedback, of_person}
    store::query::file {CV, File, content, of}
    store::query::imported {Unowned, Who, became, due, has_place, is_known, may_open, unowned,
        unowned_one, who}
    store::query::interview {Forgotten, OwnAnswer, StoredAnswer, StoredNote, Summary, WholeAnswer,
        analysis, answers, answers_before, forgotten, named, notes, of_member, own_answers,
        unreported}
    store::query::keys {ApiToken, Keys, NextKey, keys, token, tokens}
    store::query::kit {StoredDraft, bytes_by, count, draft, drafts, is_seen_by, list, newest,
        newest_version, version, versions}
    store::query::level {before, current, keeps_nodes, kept_by_nodes, losses}
    store::query::minute {all}
    store::query::node {Authority, Node, active, authority, by_id, highest}
    store::query::once {count, count_of, find}
    store::query::person {by_email, by_id, career, context, count, is_elsewhere, is_last_admin,
        list, only_visited, session, sessions, staff, visit}
    store::query::position {Applicant, Sitting, StoredPosition, applicants, by_id, count, due,
        has_applicant, list, outcomes, sittings, total}
    store::query::privacy {Consent, Due, Hold, NOBODY, Receipt, consents, declined, due, erased,
        holds, is_held, left_alone, newest_receipt, receipts, retention}
    store::query::reading {of}
    store::query::report {body, of_practices}
    store::query::room {after_act, load}
    store::query::scorecard {Decided, LOOKED, Period, StoredCard, Waiting, all, amendments,
        decisions, kit, known, of, rated, standing, waiting, were_open, why_early}
    store::query::share {StoredShare, by_token_hash, list}
    store::query::stats {Feedback, Stats, stats}
    store::query::takeout {Part, account, interview, interviews}
    store::query::totp {Totp, of}
    store::query::visit {Contest, adjustments, all_demographics, contests, demographics,
        no_delivery}
    store::snapshot {Snapshot, build, copy, current, exists, receive, remove, remove_damaged}
    store::space {Room, Space, file_bytes, folder_bytes, free_bytes, read_from_disk, size_bytes}
    store::state {Applied, Entry, Markers, Payload, State, time_after}
    store::mend {note_unsynced, open, remove_damaged}
    cluster {Admission, Build, Capability, Ended, Guest, NodeView, Obstacle, Oddity, OnApplied,
        OnGuest, Overview, Replica, ReplicaOptions, Role, Seat, Standing, Status, Unavailable, Undo,
        Way, fresh}
    cluster::authority {MachineKey, certify, fingerprint, found, machine_key}
    cluster::identity {Anew, Identity, Neighbour, Papers}
    cluster::anew {Remains, begin_anew, remains}
    auth::fault {Fault}
    auth::ring {KeyNames, new_signing_key, public_half}
    auth::secret {Named, Purpose, Secrets, hash_token, random_token}
    auth::join {Side, is_proven, prove, token_id}
    auth::outside {Claims, Expected, Failure, Keys, Stranger, peek, read_unverified, role, stranger}
    auth::password {DIGEST_SALT_BYTES, PasswordError, Passwords, check_strength}
    auth::token {AUDIENCE, Claims}
    auth::totp {NoChance, RECOVERY_CODES, plain, recovery_codes, secret, step_by, uri}
    auth::ticket {Holder, TicketBook}
    auth::webhook {Signer}
    auth::rate {Attempt, Limiter, Network, Origin, Standing, Who}
    auth::failures {Failures}
    room::protocol {BadFrame, Bye, ClientFrame, Heard, Hello, Listen, SUBPROTOCOL, Welcome, Wish,
        ack, bye, check_duration, check_words, heard, hearing, hello, hint, hushed, partial, pong,
        read, refused, signal, welcome}
    room::protocol::peer {Keeping, Opening, Passing, Rehello, Seated, frame, keeping, opening,
        passing}
    room::view {InterviewView, MemberView, Names, QuestionView, interview, names}
    room::answer {Analyst, Draft, Unfit, simple}
    room::calibrations {Calibrations, effective_mode}
    room::desk {Desk}
    room::gate {Gate, Received, SharedRate}
    room::hub {Hub, OnFinished, Parting, Rules, Seat}
    room::member {closing, come_back_ms}
    room::outbox {NotTaken, Outbox, Outgoing, Subject, WayOut, outbox}
    room::voice {Floor, Murmur, Voice}
    jobs::backup {Backups, NotMade, Standing, needed_bytes, run}
    jobs::calendar {FeedEvent, Invite, feed, in_zone, invite, is_zone}
    jobs::document {COMMAND, Extract, Kind, extract, read, text_of}
    jobs::export {Format, render, table}
    jobs::export::record {page, rows}
    jobs::keys {command, run}
    jobs::lapse {Patience, run}
    jobs::minutes {run}
    jobs::report {Finished, Maker, channel, run}
    jobs::retention {expire, run}
    jobs::scrub {run}
    jobs::takeout {Archive, NotMade, Takeout}
    jobs::uses {Uses, run}
    http::app {App, Parts, Shared}
    http::chat {Chat, Endpoint}
    http::courier {run}
    http::crowd {Crowd}
    http::interfaces {reached, reaching}
    http::listener {way_out}
    http::outside {Outside}
    http::post {Post}
    http::provider {SignIn}
    http::route {Routes}
    http::serve {Door, bind_unix, peer, tcp, unix}
    http::tls {Place, Site, Tls}
    media {answer_for_fuzzing}
    api {router}
    api::practice::cv {sort}
    api::openapi {document}
    cli {Cli, Command, main}
    cli::exit {Error, Exit}
    cli::serve {Passed, Running, check, run, start}
}

include!("../../golden/releases/ff91c03-paths.in");
