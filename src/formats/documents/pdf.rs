//! Extracts text from a PDF. A page has only glyph positions, so lines are built from those, and
//! `reading_order` sorts them into reading order.

mod accents;
mod font_changes;
mod headers_footers;
pub(super) mod links;
pub(super) mod reading_order;
pub(super) mod right_to_left;
mod scans;
mod spacing;

use std::collections::{HashMap, HashSet};

use accents::{accented, is_accent};
use font_changes::Font;
use greenroom_domain::error_key::{ErrorKey, Explanation};
use greenroom_domain::text_coverage::TextCoverage;
use pdfboss_core::{Document, Error, ObjRef, Page};
use pdfboss_text::{ReadingOrder, TextSpan, extract_spans};
use reading_order::{TextCell, TextRow};
use right_to_left::{Stretch, as_drawn, as_typed, in_order, is_right_to_left};

use super::{ExtractResult, ExtractedText, INSTEAD, is_invisible};

/// Pages of a CV, academic ones included.
const PAGES_MAX: usize = 50;

/// A complete file has its `%%EOF` marker within this many bytes of its end.
const TAIL_BYTES: usize = 2_048;

/// The gap that separates two words, in font sizes: spaces in justified lines go down to 0.16, and
/// kerning up to 0.1.
const SPACE: f32 = 0.15;

/// How far a letter overlaps the accent before it, in font sizes. An accent typed as an apostrophe
/// does not overlap.
const UNDER: f32 = 0.2;

/// A wider gap separates two columns of a line, such as an employer and its dates.
const TAB: f32 = 2.0;

/// The assumed width of a glyph that has none, in font sizes.
const LETTER: f32 = 0.5;

/// This many consecutive spaces count as a tab.
const TYPED_TAB: usize = 6;

pub(super) fn read(bytes: &[u8]) -> ExtractResult {
    let document = load(bytes)?;
    let pages = document.page_count();
    if pages > PAGES_MAX {
        let detail = format!(
            "this PDF has {pages} pages, but at most {PAGES_MAX} are allowed; upload only the \
             relevant pages"
        );
        let key = ErrorKey::TooManyPages { pages, max: PAGES_MAX };
        return Err(key.explain(detail));
    }
    let (text, coverage) = read_pages(&document);
    Ok(ExtractedText { text, pages: coverage.pages })
}

fn load(bytes: &[u8]) -> Result<Document, Explanation> {
    let broken = |what: &str| ErrorKey::FileDamaged.explain(format!("this PDF {what}; {INSTEAD}"));
    // The parser repairs what it can, and would turn a truncated file into an empty document.
    let tail = &bytes[bytes.len().saturating_sub(TAIL_BYTES)..];
    if !tail.windows(5).any(|window| window == b"%%EOF") {
        return Err(broken("is damaged or incomplete"));
    }
    // The empty password opens files that are only protected against editing.
    let document = Document::load(bytes.to_vec()).map_err(|error| match error {
        Error::Encrypted => ErrorKey::FileProtected
            .explain("this PDF is protected by a password; save it without one"),
        _ => broken("is damaged or incomplete"),
    })?;
    if document.page_count() == 0 { Err(broken("has no pages")) } else { Ok(document) }
}

/// The text of the first [`PAGES_MAX`] pages.
pub(super) fn read_pages(document: &Document) -> (String, TextCoverage) {
    let count = document.page_count();
    let pages = u32::try_from(count).ok();
    let mut coverage =
        TextCoverage { pages, truncated: count > PAGES_MAX, ..TextCoverage::default() };

    let fields = fields(document);
    let mut all = Vec::new();
    for (at, number) in (0..count.min(PAGES_MAX)).zip(1..) {
        let Ok(page) = document.page(at) else {
            coverage.unread_pages.push(number);
            continue;
        };
        let spans = extract_spans(document, &page, ReadingOrder::Content).unwrap_or_default();
        let drawn = lines(&shown(spans, &page)).into_iter().filter_map(TextLine::row);
        let rows: Vec<TextRow> = drawn.chain(filled(document, &page, &fields)).collect();
        coverage.unread_pages.extend(scans::is_unread(document, &page, &rows).then_some(number));
        all.push(rows);
    }

    let rows = headers_footers::once(all).into_iter().flat_map(reading_order::read);
    (font_changes::marked(rows.collect()).iter().map(|row| row.text() + "\n").collect(), coverage)
}

/// Removes off-page and invisible text. If most text is invisible, it is a scan's OCR layer and is
/// kept.
fn shown(mut spans: Vec<TextSpan>, page: &Page) -> Vec<TextSpan> {
    let letters = |invisible: bool| -> usize {
        spans.iter().filter(|span| span.invisible == invisible).map(|span| span.text.len()).sum()
    };
    let (edge, scanned) = (page.media_box, letters(true) > letters(false));
    // A page without a size defaults to Letter, but may be the taller A4.
    let top = edge.y1.max(842.0);
    spans.retain(|TextSpan { bbox: own, invisible, .. }| {
        let on = own.x1 >= edge.x0 && own.x0 <= edge.x1 && own.y1 >= edge.y0 && own.y0 <= top;
        on && (scanned || !invisible)
    });
    spans
}

/// The typed or selected values of form fields, by widget.
fn fields(document: &Document) -> HashMap<ObjRef, String> {
    let fields = document.form_fields().into_iter().filter(|field| !field.flags.password());
    let boxes = fields.flat_map(|field| {
        let text = field.text().unwrap_or_else(|| field.selected().join(", "));
        field.widgets.into_iter().map(move |widget| (widget.object, text.clone()))
    });
    boxes.collect()
}

/// The rows of a page's form fields and free-text annotations.
fn filled(document: &Document, page: &Page, fields: &HashMap<ObjRef, String>) -> Vec<TextRow> {
    /// Fields seldom state their font size.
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
        // The first line is at the top of the box.
        let y = (rect.y1 - 1.2 * SIZE).max(rect.y0);
        let text = text.trim().to_owned();
        let cells = vec![TextCell { from: rect.x0, to: rect.x1, text, font_changes: Vec::new() }];
        rows.push(TextRow { cells, y, size: SIZE, filled: true });
    }
    rows
}

/// A run of glyphs, in page coordinates rotated to be upright.
#[derive(Clone, Debug)]
struct TextRun {
    x: f32,
    end: f32,
    y: f32,
    size: f32,
    /// A glyph drawn as an image, with almost no width. Its end is estimated, and spaces are drawn
    /// too.
    drawn: bool,
    font: Font,
    /// Whether the text is in reading order, and not in the order of its glyphs.
    logical: bool,
    text: String,
}

/// Adjacent runs on one baseline.
#[derive(Debug)]
struct TextLine {
    runs: Vec<TextRun>,
    /// Its start, end, baseline and font size.
    from: f32,
    to: f32,
    y: f32,
    size: f32,
}

fn lines(spans: &[TextSpan]) -> Vec<TextLine> {
    // Keep the direction that most text has, which drops notes rotated along the margin.
    let turn = |span: &TextSpan| span.rotate.rem_euclid(360);
    let letters = |direction: &i32| -> usize {
        spans.iter().filter(|span| turn(span) == *direction).map(|span| span.text.len()).sum()
    };
    let direction = [270, 180, 90, 0].into_iter().max_by_key(letters).unwrap_or(0);
    let mut lines: Vec<TextLine> = Vec::new();
    let has_bold = spans.iter().any(|span| span.bold);
    let spans = spans.iter().filter(|span| turn(span) == direction);
    let mut runs: Vec<(TextRun, &str)> = spans
        .map(|span| (TextRun::of(span, direction, has_bold), span.font_name.as_str()))
        .collect();
    let wide = wide_fonts(&runs);
    for (run, _) in runs.iter_mut().filter(|(_, font)| wide.contains(font)) {
        run.end = run.x + (run.end - run.x) * 1000.0 / 2048.0;
    }
    let runs: Vec<TextRun> = runs.into_iter().map(|(run, _)| run).collect();
    let is_new = |(at, run): &(usize, TextRun)| {
        !run.text.is_empty()
            && !runs[at.saturating_sub(OVERPRINT_RUNS_MAX)..*at]
                .iter()
                .any(|one| one.is_overprinted_by(run))
    };
    let stretches = right_to_left::stretches(&runs);
    for (at, run) in runs.iter().cloned().enumerate().filter(is_new) {
        match lines.last_mut().filter(|line| line.is_continued_by(&run, stretches[at])) {
            Some(line) => line.add(run),
            None if run.text == " " => {}
            None => {
                let TextRun { x: from, end: to, y, size, .. } = run;
                lines.push(TextLine { runs: vec![run], from, to, y, size });
            }
        }
    }
    lines
}

/// Some programs fake bold by drawing text twice, slightly offset, up to this many runs apart.
const OVERPRINT_RUNS_MAX: usize = 64;

/// The glyph pairs needed to judge a font's widths.
const PAIRS_MIN: usize = 8;

/// Fonts whose widths are about twice too large, because a program wrote them in 2048ths instead of
/// thousandths. Each glyph then starts inside the previous one.
fn wide_fonts<'a>(runs: &[(TextRun, &'a str)]) -> HashSet<&'a str> {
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

impl TextRun {
    fn of(span: &TextSpan, direction: i32, has_bold: bool) -> TextRun {
        let (x, end, y) = match direction {
            90 => (span.y, span.end_y, -span.x),
            180 => (-span.x, -span.end_x, -span.y),
            270 => (-span.y, -span.end_y, span.x),
            _ => (span.x, span.end_x, span.y),
        };
        let drawn = end - x < 0.02 * span.size;
        let end = if drawn { x + span.size * LETTER } else { end };
        TextRun {
            x,
            end,
            y,
            size: span.size,
            drawn,
            font: Font::of(span, has_bold),
            logical: span.logical,
            text: typed(span),
        }
    }

    /// Its end, given the end of the text before it.
    fn end_after(&self, end: f32) -> f32 {
        if self.drawn { end.max(self.x) + self.size * LETTER } else { self.end }
    }

    /// Whether a run duplicates this one in the same place. Zero-width glyphs are exempt.
    fn is_overprinted_by(&self, run: &TextRun) -> bool {
        let near = |one: f32, other: f32| (one - other).abs() < 0.15 * run.size;
        let same = self.text == run.text && run.text != " " && !run.drawn;
        same && near(self.x, run.x) && near(self.y, run.y)
    }
}

impl TextLine {
    /// Whether a run continues this line. Right-to-left lines may also grow leftwards.
    fn is_continued_by(&self, run: &TextRun, stretch: Stretch) -> bool {
        let (small, big) = (self.size.min(run.size), self.size.max(run.size));
        let off = (run.y - self.y).abs();
        // Superscripts and subscripts are smaller than their neighbours.
        let raised = small < 0.85 * big && small > 0.5 * big && off <= 0.45 * big;
        let leftwards =
            || stretch.is_right_to_left || self.runs.iter().any(|run| is_right_to_left(&run.text));
        (off <= 0.35 * small || raised)
            && (run.x > self.to - 0.9 * big || self.from - stretch.end < TAB * big && leftwards())
    }

    fn add(&mut self, run: TextRun) {
        self.from = self.from.min(run.x);
        self.to = self.to.max(run.end);
        if run.text != " " && run.size >= 0.85 * self.size {
            (self.size, self.y) = (self.size.max(run.size), run.y);
        }
        self.runs.push(run);
    }

    /// Splits the line into cells; `None` if it is blank. A right-to-left line is one cell.
    fn row(self) -> Option<TextRow> {
        let whole = self.runs.iter().any(|run| is_right_to_left(&run.text));
        let mut parts: Vec<TextLine> = Vec::new();
        for run in self.runs {
            // Programs put a space at both ends of a tab, so measure gaps between letters.
            let letters = run.text != " ";
            match parts.last_mut() {
                Some(part) if whole || !letters || run.x - part.to <= TAB * self.size => {
                    if letters {
                        (part.from, part.to) = (part.from.min(run.x), run.end_after(part.to));
                    }
                    part.runs.push(run);
                }
                _ => parts.push(TextLine { from: run.x, to: run.end, runs: vec![run], ..self }),
            }
        }
        let cells = parts.iter().map(|part| {
            let text = part.text();
            let font_changes = font_changes::find(part, &text);
            TextCell { from: part.from, to: part.to, text, font_changes }
        });
        let cells: Vec<TextCell> = cells.filter(|cell| !cell.text.is_empty()).collect();
        (!cells.is_empty()).then_some(TextRow { cells, y: self.y, size: self.size, filled: false })
    }

    fn text(&self) -> String {
        let mut runs = self.runs.clone();
        let from_right = runs.iter().any(|run| is_right_to_left(&run.text));
        if from_right {
            runs.sort_by(|a, b| a.x.total_cmp(&b.x));
            runs.iter_mut()
                .filter(|run| run.logical)
                .for_each(|run| run.text = as_drawn(&run.text));
        }
        let (mut text, mut end, mut spaced) = (String::new(), self.from, false);
        let word_gap = spacing::word_gap(&runs);
        let spacing = spacing::letter_spacing(&runs, self.size);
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
            // An accent may start before or after its letter.
            let alone = run.text.chars().count() == 1 && run.text.starts_with(is_accent);
            let next = runs.get(at + 1).filter(|_| alone);
            let gap = next.map_or(run.x, |next| next.x.min(run.x)) - end - spacing;
            let after_initial =
                at.checked_sub(1).and_then(|n| spacing::after_initial(&runs[n], run));
            let space = if run.drawn { 2.0 * LETTER } else { after_initial.unwrap_or(word_gap) };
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
            end = run.end_after(end);
            spaced = false;
        }
        if from_right { as_typed(&in_order(text.trim())) } else { text.trim().to_owned() }
    }
}

/// A run in its typed form. Word on a Mac maps a space to a tab, a return and a no-break space;
/// LuaTeX maps every hyphen to a soft hyphen.
fn typed(span: &TextSpan) -> String {
    let mut text = String::with_capacity(span.text.len());
    // An icon, such as one beside a phone number. Longer undecodable text is reported later.
    if span.text.chars().count() < 3 && span.text.chars().all(|c| c == '\u{fffd}') {
        return text;
    }
    let mut spaces = 0;
    for c in span.text.replace("-\u{ad}\u{2010}", "-").chars() {
        match c {
            '\u{ad}' => text.push('-'),
            // Icon font glyphs, such as an envelope or a telephone.
            '\u{e000}'..='\u{f8ff}' => {}
            c if is_invisible(c) => {}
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
    text
}
