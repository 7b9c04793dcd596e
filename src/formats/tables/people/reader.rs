//! Turns text, a text file or a workbook into a list of people.

use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::text_validation::wrong;

use super::class_list::{ClassColumns, ClassOptions};
use super::columns::{self, Mapping, row_has_address};
use super::headings::{ColumnField, is_editor, is_third_party};
use super::list::{ListColumn, ListLine, ListOptions, ListPurpose, PeopleList};
use super::person::{self, ListedPerson};
use super::preview::ColumnChoice;
use super::values::{resembles, spells};
use super::{addresses, header, lines};
use crate::tables::{
    COLUMNS_MAX, FILE_BYTES_MAX, Row, Sheet, delimited, encoding, quoted_list, sheet_named,
};

/// Warnings about single lines. The preview shows every row anyway.
const LINE_WARNINGS_MAX: usize = 5;

/// The starts of text files that have addresses in them but are no table.
const OTHER_FORMATS: [(&str, &str); 10] = [
    ("begin:vcard", "a vCard file"),
    ("%pdf-", "a PDF file"),
    ("{\\rtf", "an RTF document"),
    ("<!doctype", "a web page"),
    ("<html", "a web page"),
    ("<table", "a web page"),
    ("<?xml", "an XML file"),
    ("{\"", "a JSON file"),
    ("[{", "a JSON file"),
    ("mime-version:", "a web archive"),
];

/// Reads a list, and stops with an error at the first person beyond `people_max`.
#[derive(Clone, Copy)]
pub(crate) struct ListReader<'a> {
    pub(crate) options: &'a ListOptions,
    /// Set for a class list.
    pub(crate) class: Option<ClassOptions>,
    pub(crate) purpose: ListPurpose,
    pub(crate) people_max: usize,
}

impl ListReader<'_> {
    /// Reads a text file.
    pub(crate) fn bytes(self, bytes: &[u8]) -> Result<PeopleList, Explanation> {
        let options = self.options;
        let decoded = match &options.encoding {
            Some(name) => {
                encoding::decode_as(bytes, name).map_err(|why| ErrorKey::NotATable.explain(why))?
            }
            None => encoding::decode(bytes).map_err(|why| {
                ErrorKey::NotATable.explain(format!("{why}; use CSV, XLSX or ODS"))
            })?,
        };
        let mut list = self.text(&decoded.text)?;
        if decoded.is_guessed || options.encoding.is_some() {
            list.encoding = Some(decoded.encoding.to_owned());
        }
        if let Some(doubt) = decoded.doubt() {
            list.warn(doubt);
        }
        Ok(list)
    }

    /// Reads pasted or decoded text.
    pub(crate) fn text(self, text: &str) -> Result<PeopleList, Explanation> {
        let options = self.options;
        let text = text.trim_start_matches('\u{feff}');
        let start = text.chars().filter(|c| !c.is_whitespace()).take(20).collect::<String>();
        let start = start.to_lowercase();
        let is_format = |(mark, _): &&(&str, &str)| start.starts_with(mark);
        if let Some((_, format)) = OTHER_FORMATS.iter().find(is_format) {
            let detail = format!("this is {format}; export or save the list as CSV, XLSX or ODS");
            return Err(ErrorKey::NotATable.explain(detail));
        }
        let parse = |text| {
            let parsed =
                delimited::read_within(text, self.people_max, |rows| rating(rows, options));
            parsed
                .map(|parsed| parsed.rows)
                .map_err(|why| ErrorKey::TableTooLarge.explain(format!("the list {why}")))
        };
        let rows = parse(text)?;
        // A spreadsheet that opened a CSV with the wrong separator saves each line as one cell.
        let is_quoted = text.starts_with('"') && rows.iter().all(|row| row.width() == 1);
        let unquoted = is_quoted.then(|| delimited::text_of(&rows, single_cell));
        let (text, rows) = match &unquoted {
            Some(text) => (text.as_str(), parse(text)?),
            None => (text, rows),
        };
        let declaration = usize::from(delimited::declared(text).is_some());
        let lines = (1..).zip(delimited::lines(text)).skip(declaration);
        self.read(rows, lines.map(|(line, text)| (line, text.to_owned())))
    }

    /// Reads the sheet that has addresses.
    pub(crate) fn sheets(self, sheets: &[Sheet]) -> Result<PeopleList, Explanation> {
        let options = self.options;
        let has_people = |sheet: &&Sheet| sheet.rows.iter().any(row_has_address);
        let mut lists: Vec<&Sheet> = sheets.iter().filter(has_people).collect();
        // A cover sheet may have a contact address, but no header.
        let has_header = |sheet: &&Sheet| header::find(&sheet.rows).is_some();
        if lists.iter().any(has_header) {
            let addresses =
                |sheet: &Sheet| sheet.rows.iter().filter(|r| row_has_address(r)).count();
            lists.retain(|sheet| has_header(sheet) || addresses(sheet) > 1);
        }
        let sheet = match &options.sheet {
            Some(name) => {
                sheet_named(sheets, name).map_err(|why| ErrorKey::UnknownSheet.explain(why))?
            }
            None => lists
                .first()
                .copied()
                .or(sheets.first())
                .ok_or_else(|| ErrorKey::FileEmpty.explain("the workbook is empty"))?,
        };
        let is_one_column = sheet.rows.iter().all(|row| row.filled().count() == 1);
        let mut list = if is_one_column {
            self.text(&delimited::text_of(&sheet.rows, single_cell))?
        } else {
            self.read(sheet.rows.clone(), sheet.rows.iter().map(tabbed))?
        };
        list.sheets = sheets.iter().map(|sheet| sheet.name.clone()).collect();
        list.sheet = Some(sheet.name.clone());
        if options.sheet.is_none() && lists.len() > 1 {
            let names = quoted_list(lists.iter().map(|sheet| sheet.name.as_str()));
            let detail = format!("{names} have addresses; choose one sheet");
            let sheets = lists.iter().map(|sheet| sheet.name.clone()).collect();
            list.questions.push(wrong("sheet", detail).with_key(ErrorKey::ChooseSheet { sheets }));
        }
        Ok(list)
    }

    /// Reads `rows` as a table, or `lines` one by one if they form none.
    fn read(
        self,
        mut rows: Vec<Row>,
        lines: impl Iterator<Item = (usize, String)>,
    ) -> Result<PeopleList, Explanation> {
        let options = self.options;
        // Rules such as `-----` count as blank.
        let is_content = |text: &str| text.contains(|c: char| c.is_alphanumeric() || c == '@');
        rows.retain(|row| row.filled().any(is_content));
        let header = header_index(&rows, options);
        if let Some(line) = options.header.filter(|line| *line > 0 && header.is_none()) {
            let key = ErrorKey::HeaderEmpty { line };
            return Err(key.explain(format!("line {line} is empty, so it cannot be the header")));
        }
        let is_bulleted = |row: &Row| lines::without_bullet(row.cell(0)) != row.cell(0);
        let is_regular = columns::is_regular(&rows)
            || self.purpose != ListPurpose::Import && columns::has_address_columns(&rows);
        let is_table = is_regular && !rows.iter().any(is_bulleted);
        let mut list = PeopleList::default();
        if header.is_some() || is_table || options.columns.is_some() {
            list.column_choice = list.read_table(&rows, header, self)?;
        } else {
            for (line, text) in lines::unfolded(lines).filter(|(_, text)| is_content(text)) {
                list.read_line(line, &text, self)?;
            }
        }
        list.warn_of_damage();
        list.warn_of_spelling();
        list.drop_rounded_numbers();
        list.warn_of_shared_number();
        Ok(list)
    }

    fn check_count(self, people: usize) -> Result<(), Explanation> {
        let most = self.people_max;
        if people > most {
            let detail = format!("the list has more than {most} rows; split it into smaller files");
            let key = ErrorKey::TooManyRows { max: most };
            return Err(key.explain(detail));
        }
        Ok(())
    }
}

fn single_cell(row: &Row) -> String {
    row.filled().collect::<String>().replace(['\r', '\n'], " ")
}

fn tabbed(row: &Row) -> (usize, String) {
    (row.line, row.cells.join("\t").replace(['\r', '\n'], " "))
}

/// Rates a separator by the header that it yields, or else by the addresses that it isolates.
fn rating(rows: &[Row], options: &ListOptions) -> (usize, usize, usize) {
    let header = header_index(rows, options);
    let fields = header::find(rows).map_or(0, |(_, fields)| fields);
    let isolates = |row: &&Row| row.cells.len() > 1 && row.filled().any(addresses::is_bare_address);
    (fields, header.map_or(0, |at| rows[at].cells.len()), rows.iter().filter(isolates).count())
}

fn header_index(rows: &[Row], options: &ListOptions) -> Option<usize> {
    match options.header {
        Some(line) => rows.iter().position(|row| row.line == line),
        None => header::find(rows).map(|(index, _)| index).or_else(|| header::by_shape(rows)),
    }
}

impl PeopleList {
    fn read_line(
        &mut self,
        line: usize,
        text: &str,
        reader: ListReader<'_>,
    ) -> Result<(), Explanation> {
        // One line can list any number of people.
        // Outlook repeats each address, so this is only a bound.
        reader
            .check_count(text.matches(addresses::AT_SIGNS).count() / delimited::ROWS_PER_RECORD)?;
        let (people, warning) = lines::read(line, text, reader.purpose);
        self.rows.extend(people);
        match (warning, self.warnings.len()) {
            (Some(warning), 0..LINE_WARNINGS_MAX) => self.warn(warning),
            (Some(_), LINE_WARNINGS_MAX) => {
                self.warn(ErrorKey::MoreNamesGuessed.explain("check the names on later lines too"));
            }
            _ => {}
        }
        reader.check_count(self.rows.len())
    }

    fn read_table(
        &mut self,
        rows: &[Row],
        header: Option<usize>,
        reader: ListReader<'_>,
    ) -> Result<Option<ColumnChoice>, Explanation> {
        let options = reader.options;
        if let Some(row) = rows.iter().find(|row| row.width() > COLUMNS_MAX) {
            let detail = format!("line {} has more than {COLUMNS_MAX} columns", row.line);
            return Err(ErrorKey::TableTooLarge.explain(detail));
        }
        let (header, span) = header.map(|index| header::read(rows, index)).unzip();
        let header = header.as_ref();
        let span = span.unwrap_or_default();
        let above = &rows[..span.start];
        let body = &rows[span.end..];
        let is_guessed = options.header.is_none() && header::find(rows).is_none();
        self.read_header(header, above, is_guessed);
        let Mapping { fields, choice, owner_doubt, .. } = self.map_columns(header, body, reader);
        let labels: Vec<String> = self.columns.iter().map(|one| one.heading.clone()).collect();
        self.class_columns = reader.class.map(|it| ClassColumns::find(&self.columns, body, it));
        // Below a plain "Name, Email", people also type lines in other layouts.
        let is_plain = header.is_some_and(|header| header.width() <= 2)
            && options.columns.is_none()
            && !labels.iter().any(|label| is_third_party(label));
        let mut bytes = 0;
        let is_other = |n: &usize| {
            fields[*n] == ColumnField::Other
                && is_third_party(&labels[*n])
                && !is_editor(&labels[*n])
        };
        let third_parties: Vec<usize> = (0..fields.len()).filter(is_other).collect();
        let is_header = |row: &Row| rows[span.clone()].iter().any(|one| one.cells == row.cells);
        for row in body.iter().filter(|row| !is_header(row)) {
            let mut person = person::from_row(row, &fields, &labels);
            if let Some((columns, options)) = self.class_columns.zip(reader.class) {
                columns.read(&mut person, row, &self.columns, options);
            }
            // Each value is stored with its heading, and all of them in one log entry.
            bytes +=
                person.other.iter().map(|(label, text)| label.len() + text.len()).sum::<usize>();
            if bytes > FILE_BYTES_MAX {
                let detail = "the list has too many details; remove some columns or rows";
                return Err(ErrorKey::TableTooLarge.explain(detail));
            }
            let is_list = row.filled().count() == 1 && !addresses::is_bare_address(row.cell(0));
            if let Some(doubt) = owner_doubt.as_ref().filter(|_| row_has_address(row)) {
                self.rows.push(person.rejected(doubt.clone()));
            } else if is_plain && row_has_address(row) && (is_list || !person.email.contains('@')) {
                self.read_line(row.line, &tabbed(row).1, reader)?;
            } else if header.is_some_and(|header| is_shifted(row, header, &fields)) {
                self.rows.push(person.rejected(ErrorKey::TooManyCells.explain(
                    "the row has more cells than there are headings; put quotes around the name",
                )));
            } else if let Some(n) = third_parties.iter().find(|n| borrows(&person, row.cell(**n))) {
                let problem = format!("the address matches “{}”", labels[*n]);
                let detail = problem + "; enter the person’s own, or clear that cell";
                let key = ErrorKey::RowThirdParty { column: labels[*n].clone() };
                self.rows.push(person.rejected(key.explain(detail)));
            } else {
                self.rows.push(person);
            }
            reader.check_count(self.rows.len())?;
        }
        self.filter_by_values(body, options.skip_values.as_deref().unwrap_or_default());
        if header.is_some() {
            self.warn_of_shared_address();
        }
        Ok(choice)
    }

    /// Records the header and the rows above it.
    fn read_header(&mut self, header: Option<&Row>, above: &[Row], is_guessed: bool) {
        let as_line = |row: &Row| ListLine { line: row.line, text: delimited::row_text(row) };
        self.header = header.map(as_line);
        if let Some(Row { line, .. }) = header
            && is_guessed
        {
            let detail = format!("line {line} is read as the header, and is not imported");
            let key = ErrorKey::HeaderGuessed { line: *line };
            self.warn(key.explain(detail));
        }
        for row in above {
            if row_has_address(row) {
                let person = ListedPerson::new(row.line, &delimited::row_text(row), "", "");
                let detail = "the row is above the header; move it below";
                self.rows.push(person.rejected(ErrorKey::RowAboveHeader.explain(detail)));
            } else {
                self.titles.push(as_line(row));
            }
        }
    }

    fn map_columns(
        &mut self,
        header: Option<&Row>,
        body: &[Row],
        reader: ListReader<'_>,
    ) -> Mapping {
        let mut mapping = columns::map(header, body);
        if let Some(given) = &reader.options.columns {
            let fields = given.iter().copied().chain(std::iter::repeat(ColumnField::Other));
            let fields = fields.take(mapping.fields.len()).collect();
            let Mapping { choice, name_choice, .. } = mapping;
            mapping = Mapping { fields, choice, name_choice, ..Mapping::default() };
        }
        mapping.settle_doubt(reader.purpose);

        self.name_choice = mapping.name_choice.take();
        mapping.warnings.drain(..).for_each(|warning| self.warn(warning));
        self.questions.extend(mapping.question.take().map(|question| question.about("columns")));
        let column = |(n, field): (usize, &ColumnField)| {
            let example = body.iter().map(|row| row.cell(n)).find(|cell| !cell.is_empty());
            let heading = columns::label(header, n);
            ListColumn {
                heading,
                field: *field,
                example: example.map(str::to_owned),
                values: Vec::new(),
            }
        };
        self.columns = mapping.fields.iter().enumerate().map(column).collect();
        mapping
    }
}

/// Whether a person was entered with the address of a third party in the same row.
fn borrows(person: &ListedPerson, third_party: &str) -> bool {
    let is_same =
        person.email.eq_ignore_ascii_case(third_party) || spells(&person.email, third_party);
    is_same
        && !person.email.is_empty()
        && person.problem.is_none()
        && !person.name.is_empty()
        && !resembles(&person.email, &person.name)
}

/// Whether an unquoted separator may have split a name. Before the address, that moves the address
/// out of its column, which is reported anyway.
fn is_shifted(row: &Row, header: &Row, fields: &[ColumnField]) -> bool {
    let mut after_email = fields.iter().skip_while(|field| **field != ColumnField::Email);
    let is_unlabelled = |column: usize| fields.get(column) == Some(&ColumnField::Other);
    row.cells.len() > header.cells.len()
        && (header.cells.len()..row.width()).any(is_unlabelled)
        && after_email.any(|field| *field <= ColumnField::LastName)
}
