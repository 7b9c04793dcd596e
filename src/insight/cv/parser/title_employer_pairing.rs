//! Chooses the title and employer for each date of a CV jointly.

use std::cmp::Reverse;
use std::collections::HashMap;
use std::ops::Range;

use greenroom_domain::practice::career::CareerStageKind;

use super::CareerEntry;
use super::entry_builder::{BestPicks, EntryCandidates, NamePick, RelativePosition};
use super::features::EmitFeature;
use super::layout::{CvDate, CvPage};
use super::name_candidates::{NameSlot, level};
use super::tagger::{CvModel, CvSegment, SegmentLabel};

/// Each date's independent best picks, and how many picks share each relative position.
#[derive(Debug)]
pub(super) struct LayoutVotes {
    first: Vec<[NamePick; 2]>,
    places: [HashMap<PickSource, usize>; 2],
    /// The same counts by side.
    sides: [[usize; 4]; 2],
    count: usize,
}

/// Where a pick is, relative to its date.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
enum PickSource {
    Nowhere,
    LastPost,
    Beside(RelativePosition),
}

impl PickSource {
    /// Nowhere, above, on the same line or below. The previous entry's employer counts as above.
    fn side(self) -> usize {
        match self {
            PickSource::Nowhere => 0,
            PickSource::LastPost => 1,
            PickSource::Beside((lines, ..)) => (2 + lines.signum()) as usize,
        }
    }
}

/// Dates on each side that may compete for a name.
const NEIGHBOURS: usize = 4;

/// Maximum words in an entry's span.
const PLACE_MAX: usize = 40;

impl EntryCandidates<'_> {
    fn source(&self, anchor: usize, pick: NamePick) -> PickSource {
        match pick {
            NamePick::None => PickSource::Nowhere,
            NamePick::Again => PickSource::LastPost,
            NamePick::Name(name) => PickSource::Beside(self.place(anchor, name)),
        }
    }

    pub(super) fn vote(&self, best: &[BestPicks]) -> LayoutVotes {
        let first: Vec<[NamePick; 2]> =
            best.iter().map(|best| best.each_ref().map(|options| options[0].1)).collect();
        let mut places: [HashMap<PickSource, usize>; 2] = Default::default();
        let mut sides = [[0; 4]; 2];
        let tagged = (0..first.len()).filter(|at| self.anchors[*at].tagged);
        for at in tagged.clone() {
            for (slot, pick) in first[at].into_iter().enumerate() {
                let source = self.source(at, pick);
                *places[slot].entry(source).or_default() += 1;
                sides[slot][source.side()] += 1;
            }
        }
        LayoutVotes { count: tagged.count(), first, places, sides }
    }

    /// Emits the features of a title and employer pair, given by their ranks in `best`.
    pub(super) fn emit_pair_features(
        &self,
        at: usize,
        best: &BestPicks,
        votes: &LayoutVotes,
        ranks: [usize; 2],
        emit: EmitFeature<'_>,
    ) {
        let picks = [0, 1].map(|slot| best[slot][ranks[slot]].1);
        for slot in NameSlot::ALL {
            let (options, rank) = (&best[slot as usize], ranks[slot as usize]);
            let score_gap = level(options[0].0 - options[rank].0);
            emit(format_args!("both {slot} {score_gap} {}", u8::from(rank == 0)));
            let pick = picks[slot as usize];
            // Exclude this date's own vote.
            let voted = self.anchors[at].tagged;
            let own = usize::from(voted && votes.first[at][slot as usize] == pick);
            let same = votes.places[slot as usize].get(&self.source(at, pick)).copied();
            let others = votes.count - usize::from(voted);
            let share = ((same.unwrap_or(0) - own) * 4).checked_div(others).unwrap_or(9);
            emit(format_args!("both {slot} like {share} {}", others.min(3)));
            let side = self.source(at, pick).side();
            let first = self.source(at, votes.first[at][slot as usize]).side();
            let same = votes.sides[slot as usize][side] - usize::from(voted && first == side);
            let share = (same * 4).checked_div(others).unwrap_or(9);
            emit(format_args!("both {slot} side {side} {share} {}", others.min(3)));
            for (taken, as_slot) in self.taken(at, pick, votes).into_iter().zip(NameSlot::ALL) {
                emit(format_args!("both {slot} taken {taken} as {as_slot}"));
            }
        }
        if picks[1] == NamePick::Again {
            let last = at.checked_sub(1).map(|last| self.source(last, votes.first[last][1]));
            let last = match last {
                None | Some(PickSource::Nowhere) => 7,
                Some(PickSource::LastPost) => 8,
                Some(PickSource::Beside((lines, ..))) => lines,
            };
            emit(format_args!("both again {last}"));
        }
        self.emit_order_features(at, picks, emit);
    }

    /// Whether another date picks the same words as its title or as its employer. The value is
    /// higher if that date is nearer to them, and if they are between the two dates.
    fn taken(&self, at: usize, pick: NamePick, votes: &LayoutVotes) -> [u8; 2] {
        let NamePick::Name(name) = pick else { return [9; 2] };
        let own = &self.names.all[name].units;
        let far = |at: usize| self.anchors[at].times[0].abs_diff(own.start);
        let near = at.saturating_sub(NEIGHBOURS)..(at + NEIGHBOURS + 1).min(self.anchors.len());
        let others = near.filter(|other| *other != at);
        [0, 1].map(|slot| {
            let takes = |other: &usize| match votes.first[*other][slot] {
                NamePick::Name(name) => overlap(own, &self.names.all[name].units),
                _ => false,
            };
            let takers = others.clone().filter(takes);
            let between = |other: usize| {
                let is_after_date = |at: usize| self.anchors[at].times[0] < own.start;
                is_after_date(other) != is_after_date(at)
            };
            let how = |other| 1 + u8::from(far(other) < far(at)) + 2 * u8::from(between(other));
            takers.map(how).max().unwrap_or(0)
        })
    }

    /// Emits features for the order of title, employer and date, and the separators between them.
    fn emit_order_features(&self, at: usize, picks: [NamePick; 2], emit: EmitFeature<'_>) {
        let lines = |pick: NamePick| match pick {
            NamePick::Name(name) => self.place(at, name).0,
            NamePick::None => 8,
            NamePick::Again => 9,
        };
        emit(format_args!("both lines {} {}", lines(picks[0]), lines(picks[1])));
        let [NamePick::Name(title), NamePick::Name(employer)] = picks else { return };
        let [title, employer] = [title, employer].map(|name| &self.names.all[name]);
        if overlap(&title.units, &employer.units) {
            emit(format_args!("both the same"));
            return;
        }
        let first = title.units.start < employer.units.start;
        let (low, high) = if first { (title, employer) } else { (employer, title) };
        let between = low.units.end..high.units.start;
        let timed = u8::from(self.page.times_in(between.clone()) > 0);
        let (gap, first) = (self.page.units[high.units.start].gap, u8::from(first));
        emit(format_args!("both order {first} {} {timed}", between.len().min(3)));
        emit(format_args!("both order {first} {gap} {}", between.len().min(1)));
        let [title, employer] =
            [title.studies(NameSlot::Title), employer.studies(NameSlot::Employer)];
        emit(format_args!("both studies {} {}", title.signum(), employer.signum()));
    }

    /// Emits the features that decide whether a date and its picks form an entry.
    pub(super) fn emit_entry_features(
        &self,
        at: usize,
        picks: [NamePick; 2],
        emit: EmitFeature<'_>,
    ) {
        let own = &self.anchors[at];
        let likely = |slot: NameSlot| match picks[slot as usize] {
            NamePick::Name(name) => level(slot.in_any(&self.names.all[name].likely)),
            NamePick::None => -8,
            NamePick::Again => 8,
        };
        let lines = picks.map(|pick| match pick {
            NamePick::Name(name) => self.place(at, name).0,
            _ => 9,
        });
        let [title, employer] = NameSlot::ALL.map(likely);
        let unit = &self.page.units[own.times[0]];
        let line = &self.page.lines[unit.line];
        let tag = u8::from(own.tagged);
        emit(format_args!("post {tag} likely {}", level(own.likely[0].max(own.likely[1]))));
        emit(format_args!("post {tag} title {title}"));
        emit(format_args!("post {tag} employer {employer}"));
        emit(format_args!("post title {title} employer {employer}"));
        emit(format_args!("post {tag} section {}", line.section));
        emit(format_args!("post section {} {title} {employer}", line.section));
        let (item, closed) = (u8::from(line.item), u8::from(line.closed));
        let (personal, length) = (u8::from(line.personal), line.units.len().min(30) / 5);
        emit(format_args!("post line {item}{closed}{personal} {length}"));
        emit(format_args!("post {tag} lines {} {}", lines[0], lines[1]));
        let period = u8::from(matches!(unit.time, Some(CvDate::Period(_))));
        emit(format_args!("post period {period} {}", line.section));
        // A date formatted like neighbouring entries is probably an entry too.
        let neighbours = [at.checked_sub(1), Some(at + 1)].map(|other| {
            let other = other.and_then(|at| self.anchors.get(at));
            other.map_or(0, |other| {
                let time = &self.page.units[other.times[0]];
                let alike =
                    time.gap == unit.gap && self.page.lines[time.line].section == line.section;
                1 + u8::from(other.tagged) + 2 * u8::from(alike)
            })
        });
        emit(format_args!("post {tag} beside {} {} {period}", neighbours[0], neighbours[1]));
        emit(format_args!("post beside {} {title} {employer}", neighbours[0].max(neighbours[1])));
        let others = self.anchors.iter().filter(|anchor| anchor.tagged).count() - usize::from(tag);
        emit(format_args!("post {tag} others {}", others.min(3)));
    }

    /// The title and employer of each date, or `None` if it belongs to no entry.
    fn choose(&self, model: &CvModel) -> Vec<Option<[NamePick; 2]>> {
        let best = self.best(model);
        let votes = self.vote(&best);
        let choose = |(at, best): (usize, &BestPicks)| {
            let weigh = |ranks: &[usize; 2]| {
                model.weigh(|emit| self.emit_pair_features(at, best, &votes, *ranks, emit))
            };
            // Ties go to the first.
            let ranks = pairs(best).rev().max_by_key(weigh)?;
            let picks = [0, 1].map(|slot| best[slot][ranks[slot]].1);
            (model.weigh(|emit| self.emit_entry_features(at, picks, emit)) > 0).then_some(picks)
        };
        best.iter().enumerate().map(choose).collect()
    }

    /// The page's dated entries, in text order.
    pub(super) fn read(&self, model: &CvModel) -> Vec<CareerEntry> {
        let mut found: Vec<CareerEntry> = Vec::new();
        for (at, picks) in self.choose(model).into_iter().enumerate() {
            let Some(picks) = picks else { continue };
            let last = found.last();
            let post = self.build_entry(at, picks, last);
            // Skip entries without a name of their own: "Since April looking for work".
            let known = last.is_some_and(|last| last.employer == post.employer);
            if post.role.is_some() || post.employer.is_some() && !known {
                found.push(post);
            }
        }
        found
    }

    fn build_entry(
        &self,
        at: usize,
        picks: [NamePick; 2],
        last: Option<&CareerEntry>,
    ) -> CareerEntry {
        let (page, anchor) = (self.page, &self.anchors[at]);
        let named = |slot: NameSlot| match picks[slot as usize] {
            NamePick::Name(name) => Some(&self.names.all[name]),
            _ => None,
        };
        let studies = |slot: NameSlot| named(slot).map_or(0, |name| name.studies(slot));
        let time = anchor.likely[1] - anchor.likely[0];
        let study = studies(NameSlot::Title) + studies(NameSlot::Employer) + time > 0;
        // The heading "Work" above an untitled job is not its title.
        let heads = |units: &Range<usize>| {
            let line = &page.lines[page.units[units.start].line];
            // "Internship" is a heading in some CVs and a title in others.
            line.heading && line.kinds == 0 && line.units == *units
        };
        let [role, employer] = NameSlot::ALL
            .map(|slot| named(slot).map(|name| name.units.clone()).filter(|units| !heads(units)));
        let times = anchor.times[0]..anchor.times[anchor.times.len() - 1] + 1;
        let all = [&role, &employer].into_iter().flatten();
        let place =
            all.fold(times.clone(), |all, own| all.start.min(own.start)..all.end.max(own.end));
        let own = if place.len() > PLACE_MAX { times.clone() } else { place };
        let again =
            last.filter(|_| picks[1] == NamePick::Again).and_then(|last| last.employer.clone());
        // A single date of a study is its end.
        let one =
            anchor.times.len() == 1 && matches!(page.units[times.start].time, Some(CvDate::One(_)));
        let ended = study && one && anchor.ended.is_some();
        CareerEntry {
            kind: if study { CareerStageKind::Study } else { CareerStageKind::Work },
            role: role.map(|units| page.tokens(&units)),
            employer: employer.map(|units| page.tokens(&units)).or(again),
            begun: anchor.begun.filter(|_| !ended),
            ended: anchor.ended,
            at: Some(page.tokens(&times)),
            place: page.tokens(&own),
        }
    }
}

/// All combinations of a title rank and an employer rank.
pub(super) fn pairs(best: &BestPicks) -> impl DoubleEndedIterator<Item = [usize; 2]> {
    let employers = best[1].len();
    (0..best[0].len()).flat_map(move |title| (0..employers).map(move |employer| [title, employer]))
}

fn overlap(one: &Range<usize>, other: &Range<usize>) -> bool {
    one.start < other.end && other.start < one.end
}

/// Entries without dates: titles with an adjacent employer. If the CV has dated entries (`among`),
/// only those under a work heading count, because certificates look similar.
pub(super) fn undated(page: &CvPage<'_>, pieces: &[CvSegment], among: bool) -> Vec<CareerEntry> {
    let is_name = |piece: &&CvSegment| NameSlot::of(piece.is()).is_some();
    let named: Vec<&CvSegment> = pieces.iter().filter(is_name).collect();
    let is_employer = |piece: &CvSegment| NameSlot::of(piece.is()) == Some(NameSlot::Employer);
    let post = |at: usize, before: bool| {
        let title = named[at];
        let SegmentLabel::Role(kind) = title.is() else { return None };
        let neighbour = if before { at.checked_sub(1) } else { Some(at + 1) };
        let all = |other: &CvSegment| {
            title.units.start.min(other.units.start)..title.units.end.max(other.units.end)
        };
        let employer = neighbour.and_then(|at| named.get(at)).filter(|piece| {
            let all = all(piece);
            is_employer(piece) && !page.is_parted(all.start + 1..all.end)
        });
        // "Baker" below the person's name is a headline, not a job.
        let section = page.lines[page.units[title.units.start].line].section;
        let (named, work) = (employer.is_some(), section == 'W');
        (if among { named && work } else { named || work }).then(|| CareerEntry {
            kind,
            role: Some(page.tokens(&title.units)),
            employer: employer.map(|piece| page.tokens(&piece.units)),
            begun: None,
            ended: None,
            at: None,
            place: page.tokens(&employer.map_or(title.units.clone(), |piece| all(piece))),
        })
    };
    // Employers all precede or all follow their titles. Pick the order with more and closer pairs.
    let read = |before: bool| -> Vec<CareerEntry> {
        (0..named.len()).filter_map(|at| post(at, before)).collect()
    };
    let fits = |posts: &Vec<CareerEntry>| {
        let named = posts.iter().filter(|post| post.employer.is_some());
        (named.count(), Reverse(posts.iter().map(|post| post.place.len()).sum::<usize>()))
    };
    [true, false].map(read).into_iter().max_by_key(fits).unwrap_or_default()
}
