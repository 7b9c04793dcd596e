//! The text of a PDF. A page says where letters stand and not what is a line, so lines are built
//! from places, and `order` says how they follow each other.

mod from_right;
mod margins;
mod order;

use std::collections::{HashMap, HashSet};

use pdfboss_core::{Document, Error, ObjRef, Page};
use pdfboss_text::{ReadingOrder, TextSpan, extract_spans};

use super::{Extract, INSTEAD, Said, is_unseen};
use from_right::{as_read, as_typed, in_order, is_from_right};
use order::{Cell, Row};

/// Pages of a CV, academic ones included.
const PAGES_MAX: usize = 50;

/// Within so many bytes from its end a whole file has its mark.
const TAIL_BYTES: usize = 2_048;

/// A gap parts two words if it is wider than so many sizes of a letter: justified lines go down to
/// 0.16, kerning up to 0.1.
const SPACE: f32 = 0.15;

/// A letter is drawn so far back under the accent before it, in its size; an accent that somebody
/// typed as an apostrophe has its letter behind it.
const UNDER: f32 = 0.2;

/// A wider gap parts two columns of a line: an employer and its dates.
const TAB: f32 = 2.0;

/// How wide a letter is that does not say, in sizes.
const LETTER: f32 = 0.5;

/// So many single letters are one word that is set apart, and no list.
const APART_MIN: usize = 4;

/// Many spaces in a row stand for a tab.
const TYPED_TAB: usize = 6;

pub(super) fn read(bytes: &[u8]) -> Said {
    let broken = |what: &str| format!("this PDF {what}; {INSTEAD}");
    // A reader that mends what it can makes an empty document of half a file.
    let tail = &bytes[bytes.len().saturating_sub(TAIL_BYTES)..];
    if !tail.windows(5).any(|window| window == b"%%EOF") {
        return Err(broken("is damaged or not whole"));
    }
    // With an empty password it opens what is only protected against changes.
    let document = Document::load(bytes.to_vec()).map_err(|error| match error {
        Error::Encrypted => "this PDF is protected by a password; save it without one".to_owned(),
        _ => broken("is damaged or not whole"),
    })?;
    let pages = document.page_count();
    if pages == 0 {
        return Err(broken("has no pages"));
    }
    if pages > PAGES_MAX {
        return Err(format!(
            "this PDF has {pages} pages where {PAGES_MAX} are allowed; upload the pages that count"
        ));
    }
    let fields = fields(&document);
    let all = (0..pages).filter_map(|at| document.page(at).ok()).map(|page| {
        // A page that cannot be read is left out: a drawing, mostly. If all are, nothing is left.
        let spans = extract_spans(&document, &page, ReadingOrder::Content).unwrap_or_default();
        let drawn = lines(&shown(spans, &page)).into_iter().filter_map(Line::row);
        drawn.chain(filled(&document, &page, &fields)).collect()
    });
    let rows = margins::once(all.collect()).into_iter().flat_map(order::read);
    let text = rows.map(|row| row.text() + "\n").collect();
    Ok(Extract { text, pages: u32::try_from(pages).ok() })
}

/// Without what nobody sees: words beside the page, and those that leave no ink. Where most leave
/// none, they are what a scanner has read in the picture above them.
fn shown(mut spans: Vec<TextSpan>, page: &Page) -> Vec<TextSpan> {
    let letters = |invisible: bool| -> usize {
        spans.iter().filter(|span| span.invisible == invisible).map(|span| span.text.len()).sum()
    };
    let (edge, scanned) = (page.media_box, letters(true) > letters(false));
    // A page that does not tell its size is taken for Letter, and may be A4.
    let top = edge.y1.max(842.0);
    spans.retain(|TextSpan { bbox: own, invisible, .. }| {
        let on = own.x1 >= edge.x0 && own.x0 <= edge.x1 && own.y1 >= edge.y0 && own.y0 <= top;
        on && (scanned || !invisible)
    });
    spans
}

/// What somebody has typed into the fields of a form, or chosen there, by the box that shows it.
fn fields(document: &Document) -> HashMap<ObjRef, String> {
    let fields = document.form_fields().into_iter().filter(|field| !field.flags.password());
    let boxes = fields.flat_map(|field| {
        let text = field.text().unwrap_or_else(|| field.selected().join(", "));
        field.widgets.into_iter().map(move |widget| (widget.object, text.clone()))
    });
    boxes.collect()
}

/// The lines in the fields of a page, and those that somebody has typed onto it.
fn filled(document: &Document, page: &Page, fields: &HashMap<ObjRef, String>) -> Vec<Row> {
    /// Fields seldom say how large their letters are.
    const SIZE: f32 = 10.0;
    let mut rows = Vec::new();
    for note in document.annotations(page) {
        let text = match note.subtype.as_str() {
            _ if note.flags.hidden() || note.flags.no_view() => None,
            "FreeText" => note.contents.as_ref(),
            _ => note.object.and_then(|object| fields.get(&object)),
        };
        let Some((text, rect)) = text.zip(note.rect).filter(|(text, _)| !text.trim().is_empty())
        else {
            continue;
        };
        // Its first line stands at its top.
        let y = (rect.y1 - 1.2 * SIZE).max(rect.y0);
        let cells = vec![Cell { from: rect.x0, to: rect.x1, text: text.trim().to_owned() }];
        rows.push(Row { cells, y, size: SIZE, filled: true });
    }
    rows
}

/// A run of letters, on a page that was turned until it can be read.
#[derive(Clone, Debug)]
struct Run {
    x: f32,
    end: f32,
    y: f32,
    size: f32,
    /// A letter that is drawn as a picture, with next to no width: where it ends is a guess, and
    /// spaces are drawn too.
    drawn: bool,
    text: String,
}

/// Runs that stand beside each other.
#[derive(Debug)]
struct Line {
    runs: Vec<Run>,
    /// Where it begins and ends, its baseline, and the size of its letters.
    from: f32,
    to: f32,
    y: f32,
    size: f32,
}

fn lines(spans: &[TextSpan]) -> Vec<Line> {
    // The page's own text, not the note up its margin: the direction that most letters have.
    let turn = |span: &TextSpan| span.rotate.rem_euclid(360);
    let letters = |way: &i32| -> usize {
        spans.iter().filter(|span| turn(span) == *way).map(|span| span.text.len()).sum()
    };
    let way = [270, 180, 90, 0].into_iter().max_by_key(letters).unwrap_or(0);
    let mut lines: Vec<Line> = Vec::new();
    let spans = spans.iter().filter(|span| turn(span) == way);
    let mut runs: Vec<(Run, &str)> =
        spans.map(|span| (Run::of(span, way), span.font_name.as_str())).collect();
    let wide = wide_fonts(&runs);
    for (run, _) in runs.iter_mut().filter(|(_, font)| wide.contains(font)) {
        run.end = run.x + (run.end - run.x) * 1000.0 / 2048.0;
    }
    let runs: Vec<Run> = runs.into_iter().map(|(run, _)| run).collect();
    let is_new = |(at, run): &(usize, Run)| {
        !run.text.is_empty()
            && !runs[at.saturating_sub(DRAWN_BEFORE)..*at].iter().any(|one| one.is_under(run))
    };
    for (_, run) in runs.iter().cloned().enumerate().filter(is_new) {
        match lines.last_mut().filter(|line| line.goes_on(&run)) {
            Some(line) => line.add(run),
            None if run.text == " " => {}
            None => {
                let Run { x: from, end: to, y, size, .. } = run;
                lines.push(Line { runs: vec![run], from, to, y, size });
            }
        }
    }
    lines
}

/// Some programs draw words twice, a hair apart, to make them bold; so many runs may lie between.
const DRAWN_BEFORE: usize = 64;

/// So many pairs of letters tell how wide a font is.
const PAIRS_MIN: usize = 8;

/// Fonts whose letters are told twice as wide as they are: some programs write widths in the font's
/// own 2048ths where thousandths are due. The next letter stands within the one before it then.
fn wide_fonts<'a>(runs: &[(Run, &'a str)]) -> HashSet<&'a str> {
    let mut found: HashMap<&str, (usize, usize)> = HashMap::new();
    for two in runs.windows(2) {
        let ((one, font), (next, other)) = (&two[0], &two[1]);
        let (step, width) = (next.x - one.x, one.end - one.x);
        if font == other && one.y == next.y && step > 0.0 && step < 1.5 * width {
            let (within, all) = found.entry(font).or_default();
            *within += usize::from(step < 0.6 * width);
            *all += 1;
        }
    }
    found
        .into_iter()
        .filter(|(_, (within, all))| *all >= PAIRS_MIN && within * 2 > *all)
        .map(|(font, _)| font)
        .collect()
}

impl Run {
    fn of(span: &TextSpan, way: i32) -> Run {
        let (x, end, y) = match way {
            90 => (span.y, span.end_y, -span.x),
            180 => (-span.x, -span.end_x, -span.y),
            270 => (-span.y, -span.end_y, span.x),
            _ => (span.x, span.end_x, span.y),
        };
        let drawn = end - x < 0.02 * span.size;
        let end = if drawn { x + span.size * LETTER } else { end };
        Run { x, end, y, size: span.size, drawn, text: typed(span) }
    }

    /// Where it ends, if what stands before it ends here.
    fn behind(&self, end: f32) -> f32 {
        if self.drawn { end.max(self.x) + self.size * LETTER } else { self.end }
    }

    /// Whether the same words stand in the same place. Letters without a width all do.
    fn is_under(&self, run: &Run) -> bool {
        let near = |one: f32, other: f32| (one - other).abs() < 0.15 * run.size;
        let same = self.text == run.text && run.text != " " && !run.drawn;
        same && near(self.x, run.x) && near(self.y, run.y)
    }
}

impl Line {
    /// Whether a run stands on this line and goes on where it ends. Lines that are read from the
    /// right may be written from there too.
    fn goes_on(&self, run: &Run) -> bool {
        let (small, big) = (self.size.min(run.size), self.size.max(run.size));
        let off = (run.y - self.y).abs();
        // Raised or lowered letters are smaller than those beside them.
        let raised = small < 0.85 * big && small > 0.5 * big && off <= 0.45 * big;
        let leftwards = || self.runs.iter().chain([run]).any(|run| is_from_right(&run.text));
        (off <= 0.35 * small || raised)
            && (run.x > self.to - 0.9 * big
                || run.end < self.from + 0.6 * big
                    && self.from - run.end < TAB * big
                    && leftwards())
    }

    fn add(&mut self, run: Run) {
        self.from = self.from.min(run.x);
        self.to = self.to.max(run.end);
        if run.text != " " && run.size >= 0.85 * self.size {
            (self.size, self.y) = (self.size.max(run.size), run.y);
        }
        self.runs.push(run);
    }

    /// The line in its cells, if anything stands on it; read from the right it has one.
    fn row(self) -> Option<Row> {
        let whole = self.runs.iter().any(|run| is_from_right(&run.text));
        let mut parts: Vec<Line> = Vec::new();
        for run in self.runs {
            // Programs put a space at both ends of a tab, so gaps are measured between letters.
            let letters = run.text != " ";
            match parts.last_mut() {
                Some(part) if whole || !letters || run.x - part.to <= TAB * self.size => {
                    if letters {
                        (part.from, part.to) = (part.from.min(run.x), run.behind(part.to));
                    }
                    part.runs.push(run);
                }
                _ => parts.push(Line { from: run.x, to: run.end, runs: vec![run], ..self }),
            }
        }
        let cells =
            parts.iter().map(|part| Cell { from: part.from, to: part.to, text: part.text() });
        let cells: Vec<Cell> = cells.filter(|cell| !cell.text.is_empty()).collect();
        (!cells.is_empty()).then_some(Row { cells, y: self.y, size: self.size, filled: false })
    }

    /// How far letters are set apart, as headings have them: "S K I L L S".
    fn apart(&self, runs: &[Run]) -> f32 {
        let letters: Vec<&Run> = runs.iter().filter(|run| run.text != " ").collect();
        let single = letters.iter().filter(|run| run.text.chars().count() == 1).count();
        let mut gaps: Vec<f32> = letters.windows(2).map(|two| two[1].x - two[0].end).collect();
        gaps.sort_by(f32::total_cmp);
        // Between words there is more, so the smaller ones tell.
        let usual = gaps.get(gaps.len() / 4).copied().unwrap_or(0.0);
        let is_apart = single >= APART_MIN
            && single * 5 >= letters.len() * 4
            && (SPACE * self.size..TAB * self.size).contains(&usual);
        if is_apart { usual } else { 0.0 }
    }

    fn text(&self) -> String {
        let mut runs = self.runs.clone();
        let from_right = runs.iter().any(|run| is_from_right(&run.text));
        if from_right {
            runs.sort_by(|a, b| a.x.total_cmp(&b.x));
        }
        let (mut text, mut end, mut spaced) = (String::new(), self.from, false);
        let apart = self.apart(&runs);
        for (at, run) in runs.iter().enumerate() {
            if run.text == " " {
                spaced = true;
                continue;
            }
            let under = run.x < end - UNDER * run.size;
            if let Some((letter, rest)) = under.then(|| accented(&text, &run.text)).flatten() {
                text.pop();
                text.push(letter);
                text.push_str(rest);
                end = run.end;
                continue;
            }
            // An accent begins before its letter or behind it.
            let alone = run.text.chars().count() == 1 && run.text.starts_with(is_accent);
            let next = runs.get(at + 1).filter(|_| alone);
            let gap = next.map_or(run.x, |next| next.x.min(run.x)) - end - apart;
            let space = if run.drawn { 2.0 * LETTER } else { SPACE };
            if gap > TAB * self.size || run.text.starts_with('\t') {
                text.truncate(text.trim_end().len());
                text.push('\t');
            } else if (spaced || gap > space * run.size.min(self.size))
                && !text.ends_with([' ', '\t'])
            {
                text.push(' ');
            }
            let whole = text.ends_with([' ', '\t']);
            text.push_str(if whole { run.text.trim_start() } else { &run.text });
            end = run.behind(end);
            spaced = false;
        }
        if from_right { as_typed(&in_order(text.trim())) } else { text.trim().to_owned() }
    }
}

/// Whether a character is an accent without its letter.
fn is_accent(c: char) -> bool {
    ACCENTED.iter().any(|(accent, ..)| *accent == c)
}

/// Accents, the letters that they stand over, and both as one.
const ACCENTED: [(char, &str, &str); 10] = [
    ('\u{a8}', "aeiouyAEIOUı", "äëïöüÿÄËÏÖÜï"),
    ('\u{b4}', "aeiouycnszAEIOUCNSZı", "áéíóúýćńśźÁÉÍÓÚĆŃŚŹí"),
    ('\u{60}', "aeiouAEIOUı", "àèìòùÀÈÌÒÙì"),
    ('\u{2c6}', "aeiouAEIOUı", "âêîôûÂÊÎÔÛî"),
    ('\u{2dc}', "anoANO", "ãñõÃÑÕ"),
    ('\u{2c7}', "cdenrsztCDENRSZT", "čďěňřšžťČĎĚŇŘŠŽŤ"),
    ('\u{2d8}', "agAG", "ăğĂĞ"),
    ('\u{b8}', "cstCST", "çşţÇŞŢ"),
    ('\u{2d9}', "zIZ", "żİŻ"),
    ('\u{2da}', "auAU", "åůÅŮ"),
];

/// The letter that an accent at the end of a text makes with the next one, and what follows it: TeX
/// draws an accent and then its letter.
fn accented<'a>(text: &str, next: &'a str) -> Option<(char, &'a str)> {
    let accent = text.chars().next_back()?;
    let letter = next.chars().next()?;
    let (_, letters, whole) = ACCENTED.iter().find(|(known, ..)| *known == accent)?;
    let joined = whole.chars().nth(letters.chars().position(|known| known == letter)?)?;
    Some((joined, &next[letter.len_utf8()..]))
}

/// A run as somebody would have typed it. Word on a Mac maps a space to a tab, a return and a space
/// that does not break; LuaTeX maps every hyphen to one that is not seen.
fn typed(span: &TextSpan) -> String {
    let mut text = String::with_capacity(span.text.len());
    // A picture beside a telephone number. Many letters that are not known are told of later.
    if span.text.chars().count() < 3 && span.text.chars().all(|c| c == '\u{fffd}') {
        return text;
    }
    let mut spaces = 0;
    for c in span.text.replace("-\u{ad}\u{2010}", "-").chars() {
        match c {
            '\u{ad}' => text.push('-'),
            // Pictures in a font of their own: an envelope, a telephone.
            '\u{e000}'..='\u{f8ff}' => {}
            c if is_unseen(c) => {}
            c if c.is_control() || c.is_whitespace() => spaces += 1,
            c => {
                if spaces > 0 {
                    text.push(if spaces < TYPED_TAB { ' ' } else { '\t' });
                    spaces = 0;
                }
                text.push(c);
            }
        }
    }
    if spaces > 0 {
        text.push(if spaces < TYPED_TAB || text.is_empty() { ' ' } else { '\t' });
    }
    // What is in reading order already is turned with the rest of its line, and so comes right.
    if span.logical && is_from_right(&text) { as_read(&text) } else { text }
}
