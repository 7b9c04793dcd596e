//! One line on the length, pace and pauses of a spoken answer.
//!
//! **Invariant:** it states only what was measured. The band never depends on it, because these
//! measures vary with dialect, first language and equipment.

use std::ops::RangeInclusive;

use greenroom_domain::fixed_point::Milli;
use greenroom_domain::interviews::analysis::{Analysis, QuestionType};
use serde::Serialize;
use utoipa::ToSchema;

/// With fewer words, one hesitation would decide the pace and the pauses.
const WORDS_MIN: i64 = 20;

/// Words a minute, pauses included. The range is wide, so that only a marked pace is named.
const STEADY_PACE: RangeInclusive<i64> = 105..=185;

/// Outside this range the duration is not that of the speech: text was pasted, or a clock ran on.
const CREDIBLE_PACE: RangeInclusive<i64> = 20..=400;

/// Fewer fillers are part of most speech: a count, and a rate per 100 words.
const FILLERS_MIN: (usize, Milli) = (3, Milli::whole(2));

/// How an answer was spoken.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, ToSchema)]
#[schema(as = AnswerDelivery)]
pub struct Delivery {
    /// Its length, pace and pauses, as far as they were measured.
    pub text: String,
}

impl Delivery {
    /// `None` if the answer was not timed: it was typed, or took less than two seconds.
    pub fn of(analysis: &Analysis) -> Option<Delivery> {
        let value = |name: &str| analysis.signals.get(name)?.value;
        let words = value("length_words")?;
        let rate = value("words_per_minute").filter(|rate| rate.0 > 0)?;
        // An analysis stores the pace, and not the duration that it came from.
        let seconds = (words.0 * 60 + rate.0 / 2) / rate.0;
        let per_minute = (rate.0 + 500) / 1000;
        if !CREDIBLE_PACE.contains(&per_minute) {
            return Some(Delivery { text: duration(seconds) });
        }
        let mut parts = vec![length(seconds, analysis.asks)];
        if words >= Milli::whole(WORDS_MIN) {
            parts.push(pace(per_minute));
            parts.extend(value("pause_share").map(pauses));
            parts.extend(fillers(analysis));
        }
        Some(Delivery { text: parts.join(" · ") })
    }
}

/// A rule of thumb for how long a listener expects an answer to be.
fn usual_seconds(asks: QuestionType) -> RangeInclusive<i64> {
    match asks {
        QuestionType::Fact => 0..=45,
        QuestionType::Knowledge | QuestionType::Motivation | QuestionType::Opinion => 25..=120,
        QuestionType::Habit | QuestionType::Hypothetical => 30..=150,
        QuestionType::Intro => 40..=135,
        QuestionType::Story => 50..=180,
        QuestionType::Design => 60..=300,
    }
}

fn length(seconds: i64, asks: Option<QuestionType>) -> String {
    let remark = match asks.map(usual_seconds) {
        None => "",
        Some(usual) if seconds < *usual.start() => ", so there is room to say more",
        Some(usual) if seconds > *usual.end() => ", which is long for this question",
        Some(_) => ", a good length",
    };
    duration(seconds) + remark
}

fn duration(seconds: i64) -> String {
    let count = |n: i64, unit: &str| format!("{n} {unit}{}", if n == 1 { "" } else { "s" });
    match (seconds / 60, seconds % 60) {
        (0, seconds) => count(seconds, "second"),
        (minutes, 0) => count(minutes, "minute"),
        (minutes, seconds) => format!("{} {}", count(minutes, "minute"), count(seconds, "second")),
    }
}

fn pace(per_minute: i64) -> String {
    if STEADY_PACE.contains(&per_minute) {
        return "steady pace".to_owned();
    }
    let speed = if per_minute < *STEADY_PACE.start() { "slow" } else { "fast" };
    format!("{speed} pace, {per_minute} words a minute")
}

fn pauses(share: Milli) -> String {
    match (share.0 + 5) / 10 {
        ..10 => "few pauses".to_owned(),
        10..30 => "some pauses".to_owned(),
        percent => format!("pauses took {percent}% of the time"),
    }
}

/// Most transcribers drop fillers, so their absence from the text proves nothing.
fn fillers(analysis: &Analysis) -> Option<String> {
    let signal = analysis.signals.get("filler_rate")?;
    let (count, (count_min, rate_min)) = (signal.evidence.len(), FILLERS_MIN);
    (count >= count_min && signal.value? > rate_min).then(|| format!("{count} filler words"))
}

#[cfg(test)]
mod tests {
    use greenroom_domain::interviews::analysis::TimedWord;
    use greenroom_insight::{AnswerInput, Engine};

    use super::*;

    fn spoken(words: usize, seconds: Option<i64>, asks: QuestionType) -> AnswerInput {
        let sentence = "I checked the orders and then I rang our supplier.".split(' ');
        AnswerInput {
            question: Some("What happened?".to_owned()),
            asks: Some(asks),
            answer: sentence.cycle().take(words).collect::<Vec<_>>().join(" "),
            duration_s: seconds.map(Milli::whole),
            ..AnswerInput::default()
        }
    }

    fn line(input: &AnswerInput) -> Option<String> {
        Delivery::of(&Engine::built_in().analyse(input)).map(|delivery| delivery.text)
    }

    #[test]
    fn a_duration_gives_the_pace_and_a_length_that_fits_the_question() {
        use QuestionType::{Design, Fact, Story};
        for (words, seconds, asks, expected) in [
            (110, 48, Story, "48 seconds, so there is room to say more · steady pace"),
            (110, 48, Fact, "48 seconds, which is long for this question · steady pace"),
            (600, 240, Story, "4 minutes, which is long for this question · steady pace"),
            (600, 241, Design, "4 minutes 1 second, a good length · steady pace"),
            (210, 60, Story, "1 minute, a good length · fast pace, 210 words a minute"),
            (160, 120, Story, "2 minutes, a good length · slow pace, 80 words a minute"),
            (4, 5, Fact, "5 seconds, a good length"),
            (200, 3, Story, "3 seconds"),
        ] {
            assert_eq!(line(&spoken(words, Some(seconds), asks)).as_deref(), Some(expected));
        }
        assert_eq!(line(&spoken(110, None, Story)), None);
        assert_eq!(line(&spoken(0, Some(9), Story)), None);
    }

    #[test]
    fn word_times_give_the_pauses() {
        for (gap_ms, expected) in
            [(0, "few pauses"), (1000, "some pauses"), (4000, "pauses took 47% of the time")]
        {
            let mut input = spoken(100, None, QuestionType::Story);
            let timed = input.answer.split(' ').zip(0..).map(|(word, at)| {
                let start = at * 400 + at / 10 * gap_ms;
                TimedWord(word.to_owned(), Milli(start), Milli(start + 400))
            });
            input.words = Some(timed.collect());
            assert_eq!(line(&input).unwrap().rsplit(" · ").next(), Some(expected));
        }
    }

    #[test]
    fn fillers_are_named_only_if_they_were_counted() {
        let mut input = spoken(20, Some(12), QuestionType::Story);
        input.answer.push_str(" Um, it was, uh, late, and, um, raining.");
        let mut analysis = Engine::built_in().analyse(&input);
        assert!(Delivery::of(&analysis).unwrap().text.ends_with("3 filler words"));
        analysis.signals.insert("filler_rate".to_owned(), Default::default());
        assert!(Delivery::of(&analysis).unwrap().text.ends_with("steady pace"));
    }
}
