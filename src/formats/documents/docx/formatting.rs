//! The page and paragraph properties of a DOCX that decide where its text is.

use quick_xml::Reader;
use quick_xml::events::{BytesStart, Event};

use super::outline::OutlinePlace;
use super::{attribute, is_on};
use crate::documents::flow::{Area, Metrics, length};

/// The height of a single-spaced line in the usual fonts, in font sizes.
const SINGLE_SPACING: f32 = 1.2;

/// Common East Asian fonts whose lines are much higher.
const TALL_FONTS: [&str; 6] = [
    "微软雅黑",
    "Microsoft YaHei",
    "Microsoft JhengHei",
    "微軟正黑體",
    "Malgun Gothic",
    "맑은 고딕",
];
const TALL_SPACING: f32 = 1.72;

/// A numeric attribute.
pub(super) fn number(element: &BytesStart<'_>, name: &str) -> Option<f32> {
    length(&attribute(element, name)?)
}

/// An attribute in twentieths of a point, as points.
pub(super) fn twips(element: &BytesStart<'_>, name: &str) -> Option<f32> {
    let has_unit = attribute(element, name)?.ends_with(char::is_alphabetic);
    Some(number(element, name)? / if has_unit { 1.0 } else { 20.0 })
}

/// The page of the first section.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PageSetup {
    pub(super) paper: Area,
    pub(super) body: Area,
    /// The line pitch of an East Asian document.
    grid: Option<f32>,
}

impl PageSetup {
    pub(super) fn read(xml: &[u8]) -> PageSetup {
        let paper = Area { x: 0.0, y: 0.0, width: 595.0, height: 842.0 };
        let mut setup = PageSetup { paper, body: Area::BODY, grid: None };
        let mut reader = Reader::from_reader(xml);
        loop {
            match reader.read_event() {
                Ok(Event::Start(element) | Event::Empty(element)) => setup.set(&element),
                Ok(Event::End(element)) if element.local_name().as_ref() == "sectPr" => break,
                Ok(Event::Eof) | Err(_) => break,
                Ok(_) => {}
            }
        }
        setup
    }

    fn set(&mut self, element: &BytesStart<'_>) {
        let points = |name: &str| twips(element, name).unwrap_or(0.0).abs();
        match element.local_name().as_ref() {
            "pgSz" => self.paper = Area { width: points("w"), height: points("h"), ..self.paper },
            "pgMar" => {
                let width = self.paper.width - points("left") - points("right");
                let height = self.paper.height - points("top") - points("bottom");
                self.body = Area { x: points("left"), y: points("top"), width, height };
            }
            "docGrid" if attribute(element, "type").is_some_and(|kind| kind != "default") => {
                self.grid = Some(points("linePitch")).filter(|pitch| *pitch >= 1.0);
            }
            _ => {}
        }
    }
}

#[derive(Clone, Copy, Debug)]
enum LineSpacing {
    Multiple(f32),
    Exactly(f32),
    AtLeast(f32),
}

/// What a paragraph or a style sets itself.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ParagraphFormat {
    font_size: Option<f32>,
    has_tall_font: Option<bool>,
    spacing: Option<LineSpacing>,
    before: Option<f32>,
    after: Option<f32>,
    indent: Option<f32>,
    alignment: Option<f32>,
    uses_grid: Option<bool>,
    pub(super) place: OutlinePlace,
}

impl ParagraphFormat {
    pub(super) fn set(&mut self, element: &BytesStart<'_>) {
        match element.local_name().as_ref() {
            "sz" => self.font_size = number(element, "val").map(|halves| halves / 2.0),
            "rFonts" => {
                let is_tall = attribute(element, "ascii").map(|font| TALL_FONTS.contains(&&*font));
                self.has_tall_font = self.has_tall_font.max(is_tall);
            }
            "spacing" => {
                let spacing = |points: f32| match attribute(element, "lineRule").as_deref() {
                    Some("exact") => LineSpacing::Exactly(points),
                    Some("atLeast") => LineSpacing::AtLeast(points),
                    _ => LineSpacing::Multiple(points / 12.0),
                };
                self.spacing = twips(element, "line").map(spacing).or(self.spacing);
                self.before = twips(element, "before").or(self.before);
                self.after = twips(element, "after").or(self.after);
            }
            "ind" => self.indent = twips(element, "left").or_else(|| twips(element, "start")),
            "jc" => {
                self.alignment = Some(match attribute(element, "val").as_deref() {
                    Some("center") => 0.5,
                    Some("right" | "end") => 1.0,
                    _ => 0.0,
                });
            }
            "snapToGrid" => self.uses_grid = self.uses_grid.or(Some(is_on(element))),
            _ => self.place.set(element),
        }
    }

    /// Takes what it does not set from `base`.
    pub(super) fn or(self, base: ParagraphFormat) -> ParagraphFormat {
        ParagraphFormat {
            font_size: self.font_size.or(base.font_size),
            has_tall_font: self.has_tall_font.or(base.has_tall_font),
            spacing: self.spacing.or(base.spacing),
            before: self.before.or(base.before),
            after: self.after.or(base.after),
            indent: self.indent.or(base.indent),
            alignment: self.alignment.or(base.alignment),
            uses_grid: self.uses_grid.or(base.uses_grid),
            place: self.place.or(base.place),
        }
    }

    pub(super) fn metrics(self, page: &PageSetup) -> Metrics {
        let font_size = self.font_size.unwrap_or(10.0).max(1.0);
        let is_tall = self.has_tall_font == Some(true);
        let natural = font_size * if is_tall { TALL_SPACING } else { SINGLE_SPACING };
        let grid = page.grid.filter(|_| self.uses_grid != Some(false));
        let single = grid.map_or(natural, |pitch| (natural / pitch).ceil() * pitch);
        let line_height = match (self.spacing, grid) {
            (Some(LineSpacing::Exactly(points)), _) => points,
            (Some(LineSpacing::AtLeast(points)), _) => single.max(points),
            (Some(LineSpacing::Multiple(lines)), Some(pitch)) => single.max(lines * pitch),
            (Some(LineSpacing::Multiple(lines)), None) => single * lines,
            (None, _) => single,
        };

        Metrics {
            font_size,
            line_height: line_height.max(1.0),
            space_before: self.before.unwrap_or(0.0).max(0.0),
            space_after: self.after.unwrap_or(0.0),
            indent: self.indent.unwrap_or(0.0),
            alignment: self.alignment.unwrap_or(0.0),
        }
    }
}
