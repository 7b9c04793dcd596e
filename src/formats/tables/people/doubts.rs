//! Warns of names and addresses that can be imported, but may be wrong.

use std::collections::HashMap;

use super::addresses::{before_correction, unusual_character};
use super::values::{are_unrelated, is_full_name, resembles};
use super::{ListedPerson, PeopleList};

/// The addresses that get a warning each. The rest are counted.
const ADDRESS_WARNINGS_MAX: usize = 5;

impl PeopleList {
    /// Warns of the first address that different people have, such as their agency's.
    pub(super) fn warn_of_shared_address(&mut self) {
        let mut owners = HashMap::new();
        for person in self.rows.iter().filter(|row| row.problem.is_none()) {
            let ListedPerson { name, email, .. } = *owners.entry(&person.email).or_insert(person);
            let other = &person.name;
            let are_two = name != other && is_full_name(name) && is_full_name(other);
            if are_two && are_unrelated(name, other) && !resembles(email, name) {
                let doubt = format!("{name} and {other} both have the address {email}");
                self.warnings.push(format!("{doubt}; check whose it is"));
                return;
            }
        }
    }

    /// Warns of the first name that an earlier program damaged, and the first incomplete address.
    pub(super) fn warn_of_damage(&mut self) {
        let is_damaged = |name: &str| {
            name.chars().zip(name.chars().skip(1)).any(|(a, b)| {
                a == '?' && b.is_alphabetic() || "ÃÅ".contains(a) && ('\u{80}'..'À').contains(&b)
            })
        };
        let valid = || self.rows.iter().filter(|person| person.problem.is_none());
        let name = valid().find(|person| is_damaged(&person.name)).map(|person| {
            let ListedPerson { name, line, .. } = person;
            format!("the name “{name}” on line {line} looks damaged; save the list as XLSX")
        });
        let lacks_dot = |email: &str| email.rsplit('@').next().is_some_and(|h| !h.contains('.'));
        let address = valid().find(|person| lacks_dot(&person.email)).map(|person| {
            format!("the address “{}” on line {} looks incomplete", person.email, person.line)
        });
        self.warnings.extend(name.into_iter().chain(address));
    }

    /// Warns of addresses that were corrected, or that have an unusual character.
    pub(super) fn warn_of_spelling(&mut self) {
        let valid = self.rows.iter().filter(|person| person.problem.is_none());
        let mut doubts = valid.filter_map(|ListedPerson { line, text, email, .. }| {
            if let Some(written) = before_correction(text, email) {
                return Some(format!("the address “{written}” on line {line} is read as {email}"));
            }
            let character = unusual_character(email)?;
            Some(format!("the address {email} on line {line} has an unusual “{character}”"))
        });
        self.warnings.extend(doubts.by_ref().take(ADDRESS_WARNINGS_MAX));
        let count = doubts.count();
        if count > 0 {
            self.warnings.push(format!("check {count} more corrected or unusual addresses"));
        }
    }
}
