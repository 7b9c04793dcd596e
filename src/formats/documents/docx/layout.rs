//! Feeds the paragraphs, tables and drawings of a DOCX part into a [`Flow`].

use greenroom_domain::text_coverage::TextCoverage;
use quick_xml::events::BytesStart;

use super::formatting::{PageSetup, ParagraphFormat, number, twips};
use super::outline::{self, Numbering};
use super::shapes::{EMU_PER_POINT, Shapes};
use super::styles::DocxStyles;
use super::{attribute, is_on};
use crate::documents::flow::{Area, Flow, Metrics, PADDING_X, PADDING_Y};
use crate::documents::tables::join_cells;

#[derive(Debug, Default)]
struct Paragraph {
    style: Option<String>,
    format: ParagraphFormat,
    /// The height of its tallest inline drawing.
    drawing_height: f32,
    /// A floating drawing that has no text beside it, such as a heading on a coloured bar.
    banner: Option<Area>,
    /// Whether it has the properties of a section that takes whole pages.
    ends_page: bool,
}

#[derive(Debug, Default)]
struct TableRow {
    cells: Vec<String>,
    bottom: f32,
}

/// The open containers of a part, outermost first.
#[derive(Debug, Default)]
pub(super) struct Layout {
    pub(super) shapes: Shapes,
    /// Set if the text is to show the outline.
    pub(super) numbering: Option<Numbering>,
    page: PageSetup,
    body: Flow,
    /// Table cells and text boxes.
    nested: Vec<Flow>,
    /// A text box that waits for its padding, which follows its content.
    closed_box: Option<(Area, Flow)>,
    rows: Vec<TableRow>,
    paragraphs: Vec<Paragraph>,
    coverage: TextCoverage,
}

impl Layout {
    pub(super) fn new(xml: &[u8], numbering: Option<Numbering>) -> Layout {
        let page = PageSetup::read(xml);
        Layout { numbering, page, body: Flow::new(page.body), ..Layout::default() }
    }

    pub(super) fn flow(&mut self) -> &mut Flow {
        self.nested.last_mut().unwrap_or(&mut self.body)
    }

    /// Handles the start of any element.
    pub(super) fn begin(&mut self, element: &BytesStart<'_>, depth: usize) {
        let flow = self.nested.last_mut().unwrap_or(&mut self.body);
        self.shapes.begin(element, depth, &self.page, flow);
        self.shapes.set(element);
        let has = |name: &str, value: &str| attribute(element, name).as_deref() == Some(value);

        match (element.local_name().as_ref(), self.paragraphs.last_mut()) {
            ("p", _) => self.paragraphs.push(Paragraph::default()),
            ("tr", _) => self.rows.push(TableRow::default()),
            ("trHeight", _) => {
                if let Some(row) = self.rows.last_mut() {
                    row.bottom = flow.y + twips(element, "val").unwrap_or(0.0);
                }
            }
            ("tc", _) => {
                let cell = flow.cell();
                self.nested.push(cell);
            }
            ("tcW", _) if has("type", "dxa") => {
                flow.area.width = twips(element, "w").unwrap_or(flow.area.width);
            }
            ("txbxContent", _) => {
                let width = self.shapes.area().map(|area| area.width).filter(|width| *width > 0.0);
                self.nested.push(Flow::in_box(width.unwrap_or(self.page.body.width)));
            }
            ("bodyPr", _) => self.pad_box(element),
            ("br", _) if has("type", "page") => flow.break_page(),
            ("pageBreakBefore", _) if is_on(element) => flow.break_page(),
            ("lastRenderedPageBreak", _) => flow.confirm_page_break(),
            ("wrapTopAndBottom", Some(paragraph)) => paragraph.banner = self.shapes.area(),
            ("sectPr", Some(paragraph)) => paragraph.ends_page = true,
            ("type", Some(paragraph)) if has("val", "continuous") => paragraph.ends_page = false,
            ("pStyle", Some(paragraph)) => {
                paragraph.style = attribute(element, "val").map(String::from);
            }
            (_, Some(paragraph)) => paragraph.format.set(element),
            _ => {}
        }
    }

    fn pad_box(&mut self, properties: &BytesStart<'_>) {
        let Some((area, content)) = &mut self.closed_box else { return };
        let extra = |name: &str, usual: f32| {
            number(properties, name).map_or(0.0, |padding| padding / EMU_PER_POINT - usual)
        };
        let top = extra("tIns", PADDING_Y);
        area.x += extra("lIns", PADDING_X);
        area.y += top;
        area.height -= top;

        let free = (area.height - content.y - PADDING_Y).max(0.0);
        area.y += match attribute(properties, "anchor").as_deref() {
            Some("ctr") => free / 2.0,
            Some("b") => free,
            _ => 0.0,
        };
    }

    /// Handles the end of any element.
    pub(super) fn end(&mut self, name: &str, depth: usize, styles: &DocxStyles) {
        if let Some((area, content)) = self.closed_box.take_if(|_| name != "txbx") {
            self.coverage.text_boxes |= self.flow().add_box(area, content);
        }

        match name {
            "pPr" => self.write_prefix(styles),
            "p" => self.end_paragraph(styles),
            "tc" => {
                if let Some((cell, row)) = self.nested.pop().zip(self.rows.last_mut()) {
                    row.bottom = row.bottom.max(cell.y);
                    row.cells.push(cell.finish());
                }
            }
            "tr" => {
                let row = self.rows.pop().unwrap_or_default();
                let join = if self.numbering.is_some() { outline::row_text } else { join_cells };
                self.flow().add_row(&join(&row.cells), row.bottom);
            }
            "txbxContent" => {
                let content = self.nested.pop().unwrap_or_default();
                let here = self.flow().cell().area;
                let area = self.shapes.area().unwrap_or(here);
                self.closed_box = Some((area, content));
            }
            "pic" | "imagedata" if self.shapes.area().is_some_and(Area::may_be_scan) => {
                self.coverage.pictures += 1;
            }
            // SmartArt and charts keep their words in other parts.
            "relIds" | "chart" => self.coverage.pictures += 1,
            _ => {}
        }

        let height = self.shapes.end(name, depth);
        if let Some(paragraph) = self.paragraphs.last_mut() {
            paragraph.drawing_height = paragraph.drawing_height.max(height);
        }
    }

    fn write_prefix(&mut self, styles: &DocxStyles) {
        if let Some((numbering, paragraph)) = self.numbering.as_mut().zip(self.paragraphs.last()) {
            let format = paragraph.format.or(styles.format(paragraph.style.as_deref()));
            let prefix = numbering.prefix(format.place);
            self.flow().text.push_str(&prefix);
        }
    }

    fn end_paragraph(&mut self, styles: &DocxStyles) {
        let paragraph = self.paragraphs.pop().unwrap_or_default();
        let format = paragraph.format.or(styles.format(paragraph.style.as_deref()));
        let metrics = format.metrics(&self.page);

        let flow = self.flow();
        flow.advance(paragraph.drawing_height - metrics.line_height);
        flow.end_paragraph(metrics);

        // If the next line does not fit above the banner, it starts below.
        let next_line_end = flow.y + Metrics::PLAIN.line_height;
        if let Some(banner) = paragraph.banner.filter(|banner| banner.y < next_line_end) {
            flow.advance(banner.y + banner.height - flow.y);
        }
        if paragraph.ends_page {
            flow.break_page();
        }
    }

    pub(super) fn finish(self) -> (String, TextCoverage) {
        (self.body.finish(), self.coverage)
    }
}
