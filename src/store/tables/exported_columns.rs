//! The columns that an export takes from whole rows: `Rows`, `RoomRows` and `SELECT *`.
//!
//! **Invariant:** a column that is not listed here is not exported. List one only if the person
//! wrote it, was told it, or can see it on their pages.

/// Each line has a table and its columns.
const COLUMNS: &str = "
    person: id email display_name role disabled created_at invite_expires_at demoted_at \
        sign_in_email sign_in_email_confirmed language browser_language recovery_generation \
        owner_account
    former_address: person email at
    session: id person generation created_at expires_at revoked_at interview method used_factor \
        browser device
    api_token: session person name read_only last_used_on
    outside_identity: issuer subject person role said_at claimed_email keeps_role container \
        status name email aliases invited_name
    context: person cv_text job_description target_role mode assist_intensity updated_at
    career: person at body
    job_ad: id person title text updated_at
    job_plan: job_ad person interview_on body chosen_ids needs interview_minute reminder_set_at \
        job_rounds
    practice_reminder: person minutes time_zone next_at sent_at
    saved_question: person id text kind former_ids notes revision body created_at updated_at kept
    story: id person job_ad title facts notes kept created_at updated_at deleted_at
    cv_question: person id
    file: id owner purpose name media_type bytes sha256 at
    interview: id owner kind state title role mode auto_ask created_at scheduled_at started_at \
        finished_at last_seq spoken_language promised_days
    question: id interview position text asked_seq answer_id skipped_seq
    event: interview seq at by kind data
    note: id interview by at text question_id
    notebook: interview person question_id revision shared saved_at ticks text
    pad_edit: interview version id by at changes language question_id
    pad_draft: interview base_version by late at changes
    outline_correction: interview number by at body
    share: id interview by created_at expires_at revoked_at token include_cv include_name
    feedback: id interview person at accurate note
    reading: answer interview at body
    content_check: answer interview at analysis detail unchecked revision
    job_practice: interview job_ad ad_text body
    practice_style: interview style
    point_claim: interview answer point claimed at denied
    chosen_rubric: interview question_id revision at body
    practice_retry: interview answer
    conflict_dismissal: interview answer conflict_id dismissed at
    coach: person
    assignment_extension: assignment person due_at
    hand_in: interview assignment person seq handed_in_at withdrawn_at reviewed_at unread chosen \
        unseen is_suspended
    coach_comment: id interview by answer span_from span_to text band at
    comment_draft: id interview by answer span_from span_to text band at
    saved_comment: id person text
    candidate_comment: id person position by at text mentions opinion
    application_form: person position number at name body allows_other_positions language \
        agreement notice
    demographics: person body at
    retention_promise: position person days
    invitation: interview person email part starts_at minutes time_zone place event sequence \
        changed_at reminded
    adjustment: interview person body at
    adjustment_request: person position body at
    scorecard: interview person state body private_note reason saved_at submitted_at
    scorecard_quote: interview person id at parts
    amendment: interview person number body
    decision: interview number by at outcome reason anyway
    contest: id interview person seq passage text at
    consent: interview person number given text sha256 at guest_session language
    held_version: person interview field number replaced_at text";

/// The exported columns of a table.
pub fn of(table: &str) -> Vec<&'static str> {
    let lines = COLUMNS.lines().filter_map(|line| line.trim().split_once(':'));
    lines.filter(|(name, _)| *name == table).flat_map(|(_, list)| list.split_whitespace()).collect()
}
