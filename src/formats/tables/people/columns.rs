//! Decides what each column of a table contains, by its heading and its values.

mod contacts;
mod guesses;
mod names;
mod table;

use std::cmp::Reverse;

use ColumnField::{Email, FirstName, Id, LastName, Name, Other, Phone, Source};
use contacts::{Contacts, EmailColumn, Owner};
use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::limit::NAME_BYTES_MAX;
use greenroom_domain::text_validation::in_one_line;
use table::Table;

use super::addresses::{AT_SIGNS, has_address, is_bare_address};
use super::headings::{ColumnField, Rank, is_household, is_relative, is_role};
use super::list::ListPurpose;
use super::preview::{ColumnChoice, ColumnOption};
use super::values::{is_blank, resembles};
use crate::tables::Row;

/// The values shown with each answer to a choice: enough to see whose they are.
const EXAMPLES: usize = 3;

/// The field of each column, with the doubts about it.
#[derive(Debug, Default)]
pub(super) struct Mapping {
    pub(super) fields: Vec<ColumnField>,
    /// Guesses that the user should check.
    pub(super) warnings: Vec<Explanation>,
    /// A choice that only the user can make.
    pub(super) question: Option<Explanation>,
    /// The answers to the question or to one of the warnings.
    pub(super) choice: Option<ColumnChoice>,
    /// The readings of a name that was guessed.
    pub(super) name_choice: Option<ColumnChoice>,
    /// Why the addresses may be other people's. Such a guess is not emailed.
    pub(super) owner_doubt: Option<Explanation>,
    /// The doubt is only that the one email column is headed like "Contact email". A preview asks
    /// about that, and an invitation accepts it.
    pub(super) is_doubt_weak: bool,
}

impl Mapping {
    /// Keeps `owner_doubt` only if it rejects the rows. The user then has to name the email column.
    pub(super) fn settle_doubt(&mut self, purpose: ListPurpose) {
        match purpose {
            ListPurpose::Import => self.owner_doubt = None,
            ListPurpose::InvitationPreview if self.choice.is_some() => self.owner_doubt = None,
            ListPurpose::Invitation if self.is_doubt_weak => self.owner_doubt = None,
            _ => self.question = None,
        }
        let Some(doubt) = &self.owner_doubt else { return };

        let options = self.name_choice.iter_mut().flat_map(|choice| &mut choice.options);
        let fields = options.flat_map(|option| &mut option.columns).chain(&mut self.fields);
        fields.filter(|field| **field == Email).for_each(|field| *field = Other);
        if !self.warnings.contains(doubt) {
            self.warnings.push(doubt.clone());
        }
    }
}

pub(super) fn row_has_address(row: &Row) -> bool {
    row.filled().any(has_address)
}

/// Whether rows without a header form a table: all have their one address in the same column.
pub(super) fn is_regular(rows: &[Row]) -> bool {
    let column = |row: &Row| {
        let mut columns = (0..row.cells.len()).filter(|column| has_address(row.cell(*column)));
        columns.next().filter(|only| is_bare_address(row.cell(*only)) && columns.next().is_none())
    };
    let mut columns = rows.iter().filter(|row| row_has_address(row)).map(column);
    columns.next().flatten().is_some_and(|first| columns.all(|other| other == Some(first)))
}

/// Whether rows without a header form a table with a name and several addresses for each person.
pub(super) fn has_address_columns(rows: &[Row]) -> bool {
    let rows: Vec<&Row> = rows.iter().filter(|row| row_has_address(row)).collect();
    let addresses = |row: &Row| row.filled().filter(|cell| is_bare_address(cell)).count();
    let Some(fullest) = rows.iter().max_by_key(|row| addresses(row)) else { return false };

    let fits = |(column, cell): (usize, &String)| {
        is_blank(cell) || has_address(cell) == is_bare_address(fullest.cell(column))
    };
    rows.len() > 1
        && (2..fullest.filled().count()).contains(&addresses(fullest))
        && rows.iter().all(|row| row.cells.iter().enumerate().all(fits))
}

/// The heading of a column, or its number if it has none.
pub(super) fn label(header: Option<&Row>, column: usize) -> String {
    match header.map(|header| header.cell(column)).filter(|heading| !heading.is_empty()) {
        Some(heading) => in_one_line(&heading[..heading.floor_char_boundary(NAME_BYTES_MAX)]),
        None => format!("Column {}", column + 1),
    }
}

/// Maps the columns of a table.
pub(super) fn map(header: Option<&Row>, rows: &[Row]) -> Mapping {
    let table = Table::new(header, rows);
    let names = table.name_columns();
    let mut mapping = table.map_with_name(names.first().copied(), &names);
    let fits = |column: &usize| *column == names[0] || table.is_rival_name(names[0], *column);
    let rivals: Vec<usize> = names.iter().copied().filter(fits).collect();
    if rivals.len() > 1 {
        let detail = table.first_is_used(&rivals, "names");
        let option = |&n: &usize| table.option(n, table.map_with_name(Some(n), &names).fields);
        let (columns, used) = (table.references(&rivals), table.reference(rivals[0]));
        mapping.warnings.push(ErrorKey::SeveralNameColumns { columns, used }.explain(&detail));
        let options: Vec<ColumnOption> = rivals.iter().map(option).collect();

        let email = |fields: &[ColumnField]| fields.iter().position(|field| *field == Email);
        let chosen = email(&mapping.fields);
        // Beside "Name", a "Contact name" that fits the addresses better may be a parent's.
        let is_contact = |column: &usize| is_household(table.heading(*column));
        let is_open = options.iter().any(|option| email(&option.columns) != chosen)
            || is_contact(&rivals[0]) && !rivals.iter().all(is_contact)
            || rivals[1..].iter().any(|column| is_role(table.heading(*column)));
        if let Some(column) = chosen.filter(|_| is_open) {
            mapping.owner_doubt = Some(table.third_party_doubt(column));
            mapping.is_doubt_weak = false;
        }

        mapping.name_choice = None;
        mapping.choice = Some(ColumnChoice { field: Name, options, detail });
    }
    mapping
}

impl Table<'_> {
    /// Maps all columns, given the one of `names` that has the listed people.
    fn map_with_name(&self, name: Option<usize>, names: &[usize]) -> Mapping {
        let mut mapping = Mapping { fields: self.name_fields(name), ..Mapping::default() };
        let contacts = Contacts::new(self, &mapping.fields, names);
        for field in [Source, Id] {
            let order = |n: &usize| (self.is_empty(*n), Reverse(self.rank(*n)));
            if let Some(column) = self.headed(field).into_iter().min_by_key(order) {
                mapping.fields[column] = field;
            }
        }
        contacts.phones().into_iter().for_each(|column| mapping.fields[column] = Phone);
        let emails = contacts.emails();
        let rivals = self.rival_emails(&contacts, &emails, &mut mapping);
        let with_email = |main: Option<&EmailColumn>| {
            let mut result = Mapping { fields: mapping.fields.clone(), ..Mapping::default() };
            let used = main.map(|main| {
                let more = emails.iter().filter(|other| contacts.is_fallback(main, other));
                more.chain([main]).map(|one| one.index).collect()
            });
            // Without any address, the rows report what is in the email column.
            let used = used.unwrap_or_else(|| self.email_headings_without_addresses());
            used.into_iter().for_each(|column| result.fields[column] = Email);
            self.complete(&mut result);
            result
        };
        let mut best = with_email(rivals.first());
        best.owner_doubt =
            mapping.owner_doubt.clone().or_else(|| self.owner_doubt(&contacts, &rivals));
        best.is_doubt_weak = emails.len() == 1
            && self.headed(Email).len() == 1
            && rivals.first().is_some_and(|only| contacts.is_only_household(only));
        if rivals.len() > 1 {
            let columns: Vec<usize> = rivals.iter().map(|one| one.index).collect();
            let mut detail = self.first_is_used(&columns, "addresses");
            let is_unknown = self.header.is_some() && self.known.iter().all(Option::is_none);
            if rivals[0].rank.is_some() || self.has_email_heading() || is_unknown {
                detail += " unless you choose the email column";
                let (columns, used) = (self.references(&columns), self.reference(columns[0]));
                best.warnings
                    .push(ErrorKey::SeveralEmailColumns { columns, used }.explain(&detail));
            } else {
                let question = self.email_question(&columns);
                detail.clone_from(&question.detail);
                best.question = Some(question);
            }
            let option = |one: &EmailColumn| self.option(one.index, with_email(Some(one)).fields);
            let options = rivals.iter().map(option).collect();
            best.choice = Some(ColumnChoice { field: Email, options, detail });
        }
        best.warnings.extend(mapping.warnings);
        let guessed = name.filter(|column| self.known[*column].is_none());
        best.warnings.extend(guessed.map(|column| self.guessed_name(&[column])));
        best
    }

    /// Why the first of `rivals` may not have the listed people's addresses. A choice between two
    /// of their own, such as "Work email" and "Personal email", is no such doubt.
    fn owner_doubt(&self, contacts: &Contacts<'_>, rivals: &[EmailColumn]) -> Option<Explanation> {
        let (best, others) = rivals.split_first()?;
        let heading = self.heading(best.index);
        let is_twin = |other: &EmailColumn| {
            other.rank == best.rank && self.have_same_heading(other.index, best.index)
        };
        let is_named =
            best.rank > Some(Rank::Loose) && !is_household(heading) && !others.iter().any(is_twin);
        let is_own = is_named || contacts.is_personal(best);

        if !is_own && others.iter().any(|other| contacts.conflict(best.index, other.index)) {
            let columns: Vec<usize> = rivals.iter().map(|one| one.index).collect();
            return Some(self.email_question(&columns));
        }
        contacts.is_doubtful(best).then(|| self.third_party_doubt(best.index))
    }

    fn email_question(&self, columns: &[usize]) -> Explanation {
        let key = ErrorKey::ChooseEmailColumn { columns: self.references(columns) };
        key.explain(self.labels(columns) + " have addresses; choose the email column")
    }

    fn third_party_doubt(&self, column: usize) -> Explanation {
        let doubt = format!("the addresses in {} may be other people’s", self.labels(&[column]));
        let key = ErrorKey::ThirdPartyColumn { column: self.reference(column) };
        key.explain(format!("{doubt}; to use them, make it the email column"))
    }

    fn has_email_heading(&self) -> bool {
        self.headed(Email).iter().any(|column| self.rank(*column) > Some(Rank::Loose))
    }

    fn email_headings_without_addresses(&self) -> Vec<usize> {
        self.headed(Email).into_iter().filter(|n| !self.values(*n).any(has_address)).collect()
    }

    /// The columns that could have the listed people's addresses, the most likely one first.
    fn rival_emails(
        &self,
        contacts: &Contacts<'_>,
        emails: &[EmailColumn],
        mapping: &mut Mapping,
    ) -> Vec<EmailColumn> {
        let Some(best) = emails.first() else { return Vec::new() };
        let unfilled = self.email_headings_without_addresses();
        // An unquoted separator has moved the addresses, which each row reports.
        if best.rank.is_none() && unfilled.iter().any(|column| !self.is_empty(*column)) {
            return Vec::new();
        }
        let is_outranked = unfilled.iter().any(|n| self.rank(*n) == Some(Rank::Explicit));
        let is_unfit = match best.owner {
            // The only email column is used, and each row is checked by itself.
            Owner::ThirdParty if unfilled.is_empty() && best.rank > Some(Rank::Loose) => false,
            // "Interviewer email" may also head a list of interviewers.
            Owner::ThirdParty if unfilled.is_empty() => {
                contacts.has_names() && !contacts.is_confirmed(best)
            }
            Owner::ThirdParty => true,
            Owner::Shared => !unfilled.is_empty(),
            Owner::Listed => {
                is_outranked && is_household(self.heading(best.index))
                    || !best.matches_names
                        && (is_outranked || best.rank.is_none() && !unfilled.is_empty())
            }
        };
        if is_unfit {
            let doubt = self.third_party_doubt(best.index);
            mapping.warnings.push(doubt.clone());
            mapping.owner_doubt = Some(doubt);
            return Vec::new();
        }
        let is_rival = |other: &&EmailColumn| {
            let is_close = other.rank >= best.rank.min(Some(Rank::Variant))
                && (other.matches_names || !best.matches_names || other.rank >= best.rank)
                && (best.rank != Some(Rank::Explicit) || other.rank == best.rank);
            let is_better =
                !best.matches_names && (other.matches_names || best.rank == Some(Rank::Loose));
            // Only evidence from the names overrules a heading without a question.
            let is_overruled = other.rank > best.rank && !best.matches_names;
            let fits = other.owner == Owner::Listed && (is_close || is_better) || is_overruled;
            let is_excluded = best.owner == Owner::Listed && is_relative(self.heading(other.index));
            best.rank.is_none() && !self.has_email_heading() && !is_excluded
                || fits && contacts.conflict(best.index, other.index)
        };
        [best].into_iter().chain(emails[1..].iter().filter(is_rival)).copied().collect()
    }

    /// Finds by content what no heading names, and warns of what is incomplete.
    fn complete(&self, mapping: &mut Mapping) {
        let emails: Vec<usize> = self.columns().filter(|n| mapping.fields[*n] == Email).collect();
        let has_two =
            |row: &&&Row| emails.iter().any(|n| row.cell(*n).matches(AT_SIGNS).count() > 1);
        if let Some(row) = self.rows.iter().filter(|row| row.filled().count() > 1).find(has_two) {
            let warning = format!("line {} has several addresses in one cell", row.line);
            let key = ErrorKey::SeveralAddresses { line: row.line };
            mapping.warnings.push(key.explain(format!("{warning}; the first one is used")));
        }
        let lists_third_parties = emails.iter().any(|column| self.is_third_party[*column]);
        let is_unknown = |&column: &usize| {
            let is_free = self.known[column].is_none() && mapping.fields[column] == Other;
            let owns_email = || emails.iter().any(|email| self.relate(*email, column, resembles));
            is_free && (lists_third_parties || !self.is_third_party[column] || owns_email())
        };
        let unknown: Vec<usize> = self.columns().filter(is_unknown).collect();
        self.find_phone(&unknown, mapping);
        let has = |part| mapping.fields.contains(&Name) || mapping.fields.contains(&part);
        let (has_first, has_last) = (has(FirstName), has(LastName));
        if !has_first && !has_last {
            self.find_name(&unknown, mapping);
        } else if !self.complete_name(&unknown, mapping) {
            if !has_last && self.headed(LastName).is_empty() {
                let warning = "no column with last names was recognised; check the names";
                mapping.warnings.push(ErrorKey::NoLastNames.explain(warning));
            } else if !has_first && self.headed(FirstName).is_empty() {
                let warning = "no column with first names was recognised; check the names";
                mapping.warnings.push(ErrorKey::NoFirstNames.explain(warning));
            }
        }
    }

    fn first_is_used(&self, columns: &[usize], what: &str) -> String {
        format!("{} have {what}; {} is used", self.labels(columns), self.labels(&columns[..1]))
    }

    fn option(&self, column: usize, columns: Vec<ColumnField>) -> ColumnOption {
        let examples = self.values(column).take(EXAMPLES).map(in_one_line).collect();
        ColumnOption { heading: self.distinct_label(column), examples, columns }
    }
}
