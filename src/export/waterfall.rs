//! The waterfall chart from the baseline to the score: one bar per signal, as SVG and as rows.
//!
//! Integers only, so that a report gives the same drawing on every machine.

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::Driver;

use super::{escape, labels};

/// One signal's step.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct WaterfallStep<'a> {
    /// The signal.
    pub(super) signal: &'a str,
    /// Its points, positive or negative.
    pub(super) points: Milli,
    /// The running total before it.
    pub(super) before: Milli,
    /// The running total after it.
    pub(super) after: Milli,
}

/// The layout in SVG units: names, bars and figures side by side.
const WIDTH: i64 = 1000;
const TRACK_FROM: i64 = 270;
const TRACK_TO: i64 = 890;
const LINE: i64 = 36;

/// The steps: gains, then losses, each largest first, then signals with no effect.
pub(super) fn steps(baseline: Milli, drivers: &[Driver]) -> Vec<WaterfallStep<'_>> {
    let mut sorted: Vec<&Driver> = drivers.iter().collect();
    let group = |driver: &Driver| match driver.points.0.signum() {
        1 => 0,
        -1 => 1,
        _ => 2,
    };
    sorted.sort_by_key(|driver| (group(driver), -driver.points.0.abs()));
    let mut at = baseline;
    let mut steps = Vec::new();
    for driver in sorted {
        let before = at;
        at += driver.points;
        steps.push(WaterfallStep {
            signal: &driver.signal,
            points: driver.points,
            before,
            after: at,
        });
    }
    steps
}

/// The chart. The table that follows it has the same figures.
pub(super) fn svg(baseline: Milli, score: Milli, steps: &[WaterfallStep<'_>]) -> String {
    let bars: Vec<&WaterfallStep> = steps.iter().filter(|step| step.points.0 != 0).collect();
    let scale = WaterfallAxis::around(baseline, score, &bars);
    let lines = i64::try_from(bars.len()).unwrap_or(0) + 2;
    let height = lines * LINE + LINE;
    let mut out = format!(
        "<svg class=\"waterfall\" viewBox=\"0 0 {WIDTH} {height}\" role=\"img\" \
         aria-labelledby=\"waterfall-title waterfall-about\">\n\
         <title id=\"waterfall-title\">From the baseline to the score</title>\n\
         <desc id=\"waterfall-about\">The table below has the same figures.</desc>\n"
    );
    for tick in scale.ticks() {
        let x = scale.x(tick);
        out.push_str(&format!(
            "<line class=\"grid\" x1=\"{x}\" x2=\"{x}\" y1=\"0\" y2=\"{}\"/>\n\
             <text class=\"tick\" x=\"{x}\" y=\"{}\">{}</text>\n",
            lines * LINE,
            lines * LINE + 24,
            labels::figure(tick)
        ));
    }
    out.push_str(&end(0, "Baseline", baseline, scale.x(baseline)));
    for (n, step) in (1..).zip(&bars) {
        out.push_str(&bar(n, step, &scale));
    }
    out.push_str(&end(lines - 1, "Score", score, scale.x(score)));
    out.push_str("</svg>\n");
    out
}

/// The visible range of the axis.
struct WaterfallAxis {
    from: Milli,
    to: Milli,
}

impl WaterfallAxis {
    /// The range around all values, in multiples of ten and at least twenty wide.
    fn around(baseline: Milli, score: Milli, bars: &[&WaterfallStep<'_>]) -> WaterfallAxis {
        let ends = || {
            let after = bars.iter().map(|step| step.after);
            after.chain([baseline, score])
        };
        let ten = Milli::whole(10).0;
        let low = ends().min().unwrap_or(baseline).0;
        let high = ends().max().unwrap_or(baseline).0;
        // Two points of padding, but not beyond 0 or 100.
        let low = (low - 2000).max(low.min(0));
        let high = (high + 2000).min(high.max(100_000));
        let to = -(-high).div_euclid(ten) * ten;
        let from = (low.div_euclid(ten) * ten).min(to - 2 * ten);
        WaterfallAxis { from: Milli(from), to: Milli(to) }
    }

    fn x(&self, value: Milli) -> i64 {
        let wide = TRACK_TO - TRACK_FROM;
        TRACK_FROM + (value - self.from).0 * wide / (self.to - self.from).0
    }

    fn ticks(&self) -> impl Iterator<Item = Milli> {
        let step = if (self.to - self.from) > Milli::whole(50) { 20 } else { 10 };
        let (from, to) = (self.from, self.to);
        let ticks = (0..=10).map(move |n| from + Milli::whole(n * step));
        ticks.take_while(move |tick| *tick <= to)
    }
}

fn end(line: i64, name: &str, value: Milli, x: i64) -> String {
    let y = line * LINE;
    format!(
        "<text class=\"name strong\" x=\"{}\" y=\"{}\">{name}</text>\n\
         <circle class=\"end\" cx=\"{x}\" cy=\"{}\" r=\"7\"/>\n\
         <text class=\"points strong\" x=\"{WIDTH}\" y=\"{}\">{}</text>\n",
        TRACK_FROM - 16,
        y + 24,
        y + LINE / 2,
        y + 24,
        labels::figure(value)
    )
}

fn bar(line: i64, step: &WaterfallStep<'_>, scale: &WaterfallAxis) -> String {
    let y = line * LINE;
    let (before, after) = (scale.x(step.before), scale.x(step.after));
    let kind = if step.points.0 > 0 { "up" } else { "down" };
    format!(
        "<text class=\"name\" x=\"{}\" y=\"{}\">{}</text>\n\
         <line class=\"step\" x1=\"{before}\" x2=\"{before}\" y1=\"{y}\" y2=\"{}\"/>\n\
         <rect class=\"bar {kind}\" x=\"{}\" y=\"{}\" width=\"{}\" height=\"20\" rx=\"3\"/>\n\
         <text class=\"points {kind}\" x=\"{WIDTH}\" y=\"{}\">{}</text>\n",
        TRACK_FROM - 16,
        y + 24,
        escape::html(&labels::signal_title(step.signal)),
        y + LINE,
        before.min(after),
        y + 8,
        (after - before).abs().max(2),
        y + 24,
        labels::signed(step.points)
    )
}
