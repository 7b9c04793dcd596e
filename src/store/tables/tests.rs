//! Tests that the declarations fit the schema.

use super::*;
use crate::apply::operations::erase;
use crate::query::operations::personal_data;
use crate::schema::{self, FIRST, NEWEST};

/// The names of columns that hold an id, a keyword, a count or a secret. Add no name that another
/// table might give to a time or to free text: declare that column as `Structured`.
const PLAIN: &str = "
    accurate action active allows_other_positions also_kept_by
    answer answer_id answers archived asked_seq asks
    assignee assignment assist_intensity attempts auto_ask band base_version became bits block
    booked browser_language budget by bytes candidate candidates cards certificate claimed class
    cluster conflict_id coverage
    day_bytes days deciders_only deletions delivery denied digest disabled
    dismissed domains done duration_ms earlier_senders end_reason entries event field file
    fingerprint format former_ids generation given group_id guest_session has_hours hash
    is_synced lag_ms unproven_ms
    hidden_from history_bytes hook host http id include_cv include_name interview
    chosen_ids invite_generation invited is_coach is_internal is_listed
    is_added keeps_role other issuer job_ad kept_by key kind kit kit_id
    language last_seq late link_accounts link_generation link_key link_open made mailbox
    masked_edits media_type
    mentions unread_by minutes mode moves node not_told notified number one opinion other_positions
    outcome owner part password_by_link password_hash percent person planned_minutes point
    position practices progress promised_days public_key purpose question_id reached read_only
    recovery_generation used_factor
    is_renamed reader receipt letter told is_emailed
    recovery reference reminded reported request_id requests restricted revision role round
    round_formats saved scope scopes score seats seconds secret segment sender seq sequence
    session sha256 shared sign_in_email_confirmed signing_key skipped_seq span_from span_to
    spoken_language stage stage_order state status step style tier time_zone timed token
    token_hash told_by topic unassigned unchecked unread uploader used version viewer
    window_seconds owner_account legacy_key source entry";

#[test]
fn every_time_and_text_column_is_declared() {
    let mut db = Connection::open_in_memory().unwrap();
    schema::migrate(&mut db, schema::STATE).unwrap();
    let mut names = db.prepare("SELECT name FROM pragma_table_info(?1)").unwrap();

    for Table { name, times, texts, .. } in all() {
        let times = times.iter().flat_map(|clock| clock.columns());
        let texts = texts.iter().flat_map(|text| text.fields()).map(|(column, _)| column);
        let declared: Vec<_> = times.chain(texts).collect();
        for column in &declared {
            assert!(has_column(&db, name, column).unwrap(), "{name} has no column {column}");
        }

        for column in names.query_map([name], |row| row.get::<_, String>(0)).unwrap() {
            let column = column.unwrap();
            let mut known = PLAIN.split_whitespace().chain(declared.iter().copied());
            assert!(known.any(|it| it == column), "declare {name}.{column} in `times` or `texts`");
        }
    }
}

/// Otherwise a foreign key would block an erasure, or a cascade would hide rows from its receipt.
#[test]
fn erasure_handles_every_reference_before_its_target() {
    let mut db = Connection::open_in_memory().unwrap();
    schema::migrate(&mut db, schema::STATE).unwrap();
    let mut keys = db.prepare("SELECT [from], [table] FROM pragma_foreign_key_list(?1)").unwrap();
    let order = in_deletion_order();
    for (n, table @ Table { name, owners, erasure, .. }) in order.iter().enumerate() {
        for key in keys.query_map([name], |row| <(String, String)>::try_from(row)).unwrap() {
            let (column, target) = key.unwrap();
            let is_replaced = erasure.iter().any(|erasure| match erasure {
                Erasure::Clear(it) | Erasure::Reassign(it) => *it == column,
                other => *other == Erasure::Anonymised,
            });
            let is_deleted = table.person_columns().any(|it| it == column)
                || (column == "person" && owners.contains(&Owner::Profile));
            let is_handled = match target.as_str() {
                _ if owners.iter().any(|it| matches!(it, Owner::Via(it) if *it == target)) => true,
                "person" => is_deleted || is_replaced,
                "interview" => owners.contains(&Owner::Interview),
                _ => order[..n].iter().all(|earlier| earlier.name != target),
            };
            assert!(is_handled, "{name}.{column} refers to {target}");
        }
    }
}

#[test]
fn declarations_work_at_every_schema_version() {
    let mut db = Connection::open_in_memory().unwrap();
    schema::open_state(&mut db).unwrap();
    let id = "019a0b1c-2d3e-7f40-8a5b-6c7d8e9f0a01";
    let (person, interview) = (id.parse().unwrap(), id.parse().unwrap());
    for version in FIRST..=NEWEST {
        let (key, same_id) = crate::query::accounts::person::legacy_key(&db).unwrap();
        let add = &format!(
            "INSERT INTO person (id, email, display_name, role, created_at{key})
             VALUES (?1, 'p@example.org', 'P', ?2, 1{same_id})"
        );
        db.execute(add, [id, "manager"]).unwrap();
        erase::person(&db, person, None).unwrap();

        db.execute(add, [id, "candidate"]).unwrap();
        // Erasure reaches old backups, but only a node that serves requests exports.
        if version == NEWEST {
            assert_eq!(personal_data::account(&db, person).unwrap()[0].1.len(), 1);
            personal_data::interview(&db, interview, person).unwrap();
        }
        let mut counts = erase::person(&db, person, None).unwrap();
        erase::interview_rows(&db, id, &mut counts).unwrap();
        assert_eq!(counts["person"], 1, "{version}");
        schema::raise_state(&db, version, NEWEST.min(version + 1)).unwrap();
    }
}
