//! The released functions for lists of people. They call [`greenroom_formats::tables::people`].

use greenroom_formats::tables::people::{self, ListOptions};

/// Returns the line number, name and email address of each row, in any column order. Blank lines
/// and a header are skipped.
pub fn read(text: &str) -> Result<Vec<(usize, String, String)>, String> {
    let list = people::from_text(readable(text)?, &ListOptions::default())?;
    Ok(list.rows.into_iter().map(|row| (row.line, row.name, row.email)).collect())
}

/// A person with their id in another system.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ExternalPerson {
    /// The line number.
    pub line: usize,
    /// The id in the other system.
    pub id: String,
    /// The email address.
    pub address: String,
    /// The name, if there is one.
    pub name: Option<String>,
}

/// Parses a list with external ids. The columns are id, address and name, unless a header says
/// otherwise. Rows without an address are skipped.
pub fn with_ids(text: &str) -> Result<Vec<ExternalPerson>, String> {
    let text = readable(text)?;
    let rows = people::with_ids(|options| people::from_text(text, options))?.rows;
    let known = rows.into_iter().filter(|row| row.email.contains('@')).filter_map(|row| {
        let name = Some(row.name).filter(|name| !name.is_empty());
        Some(ExternalPerson { line: row.line, id: row.id?, address: row.email, name })
    });
    Ok(known.collect())
}

fn readable(text: &str) -> Result<&str, String> {
    let detail = "some characters cannot be read; save the file as “CSV UTF-8” and try again";
    if text.contains('\u{fffd}') { Err(detail.to_owned()) } else { Ok(text) }
}

#[cfg(test)]
mod tests {
    use super::{read, with_ids};

    #[test]
    fn common_list_formats_are_parsed() {
        let noor = ("Noor Haddad", "noor@example.org");
        for (text, lines, first) in [
            ("Noor Haddad, noor@example.org", 1, noor),
            ("\u{feff}Name;E-Mail\r\nNoor Haddad;noor@example.org\r\n;;\r\n", 1, noor),
            ("first,last,mail\nNoor,Haddad,noor@example.org\nB,C,b@example.org", 2, noor),
            ("noor@example.org\tNoor Haddad\n", 1, noor),
            ("Noor Haddad <noor@example.org>\n\nB <b@example.org>", 2, noor),
            ("noor@example.org", 1, ("", "noor@example.org")),
        ] {
            let found = read(text).unwrap();
            assert_eq!(found.len(), lines, "{text}");
            assert_eq!((found[0].1.as_str(), found[0].2.as_str()), first, "{text}");
        }
        assert!(read("No\u{fffd}r, noor@example.org").is_err());
    }

    #[test]
    fn id_column_is_the_first_or_the_one_in_the_header() {
        for text in [
            "7,noor@example.org,Noor",
            "User ID\tE-Mail\tFull name\n7\tnoor@example.org\tNoor",
            "\u{feff}aud;Email;Full_Name;id\r\nx;noor@example.org;Noor;7\r\ny;;Nobody;8\r\n",
        ] {
            let found = with_ids(text).unwrap();
            assert_eq!(found.len(), 1, "{text}");
            let [id, address] = [&found[0].id, &found[0].address];
            assert_eq!((id.as_str(), address.as_str()), ("7", "noor@example.org"));
            assert_eq!(found[0].name.as_deref(), Some("Noor"));
        }
        assert!(with_ids("who,where\n7,noor@example.org").unwrap_err().contains("heading"));
    }
}
