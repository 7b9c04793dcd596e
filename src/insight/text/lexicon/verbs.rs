//! Verb lists and inflection: everyday verbs, and verbs of improvement or decline.

use super::WordClass;

/// The forms of one verb.
pub(super) struct VerbForms {
    /// Base form: trace.
    pub(super) base: String,
    /// Third person: traces.
    pub(super) third: String,
    /// Past tense: traced.
    pub(super) past: String,
    /// Past participle: traced, taken.
    pub(super) participle: String,
    /// Present participle: tracing.
    pub(super) ing: String,
}

/// `base`, `base+` (doubles its last consonant), `base:past` or `base:past:participle`.
pub(super) const LISTS: &[(WordClass, &str)] = &[
    (WordClass::NONE, IRREGULAR),
    (WordClass::EVERYDAY, PLAIN_WORK),
    (WordClass::EVERYDAY, EVERYDAY),
    (WordClass::CHANGE, RISES),
    (WordClass::CHANGE, FALLS),
    (WordClass::CHANGE, GAINS),
    (WordClass::CHANGE, ATTAINMENTS),
    (WordClass::CHANGE, LOSSES),
];

/// Listed only so that their differing forms share a base.
const IRREGULAR: &str = "\
    lead:led oversee:oversaw:overseen rebuild:rebuilt rewrite:rewrote:rewritten split:split \
    teach:taught write:wrote:written bring:brought drive:drove:driven meet:met read:read \
    run:ran:run sell:sold send:sent set:set show:showed:shown throw:threw:thrown make:made \
    tell:told plan+ ship+ debug+ map+";

/// Work verbs that are also common in any other context.
const PLAIN_WORK: &str = "add build:built choose:chose:chosen pick buy:bought change move put:put \
    speak:spoke:spoken talk take:took:taken try give:gave:given do:did:done hold:held keep:kept \
    find:found break:broke:broken draw:drew:drawn";

const RISES: &str = "increase rise:rose:risen grow:grew:grown climb expand double triple quadruple \
    surge raise boost";

const FALLS: &str = "reduce cut:cut trim+ minimise minimize eliminate slash decrease \
    fall:fell:fallen drop+ shrink:shrank:shrunk halve lower lessen dip+ disappear vanish cease \
    stop+";

const GAINS: &str = "\
    improve accelerate enhance strengthen boost deliver enable ensure benefit prevent avoid \
    restore reward praise promote adopt streamline renew applaud commend thank congratulate \
    satisfy recognise recognize resolve save secure recover retain attract generate";

/// Verbs of achievement rather than action.
const ATTAINMENTS: &str = "\
    achieve exceed succeed outperform surpass overcome:overcame gain receive earn win:won attain \
    accomplish complete finish pass reach hit:hit";

const LOSSES: &str = "\
    struggle lack face fail decline suffer lose:lost miss complain crash break:broke:broken \
    worsen deteriorate stall collapse leak lag+ threaten escalate plummet stagnate quit:quit \
    slip+ disappoint overrun:overran";

const EVERYDAY: &str = "\
    be:was:been have:had go:went:gone come:came:come get:got say:said see:saw:seen \
    know:knew:known think:thought want like love feel:felt look need live play happen seem \
    mean:meant let+:let believe hope wish enjoy leave:left stay wait sit:sat stand:stood \
    eat:ate:eaten sleep:slept watch hear:heard remember forget:forgot:forgotten \
    understand:understood guess suppose care worry end begin:began:begun become:became:become \
    happen spend:spent pay:paid cost:cost matter exist appear remain continue live die kill \
    laugh cry smile hate bother expect realise realize work join";

/// All forms of a list entry.
pub(super) fn forms(entry: &str) -> VerbForms {
    let mut parts = entry.split(':');
    let first = parts.next().unwrap_or_default();
    let base = first.trim_end_matches('+');
    let stem = if first.ends_with('+') {
        format!("{base}{}", &base[base.len() - 1..])
    } else {
        base.to_owned()
    };
    let past = parts.next().map_or_else(|| regular_past(base, &stem), str::to_owned);
    let participle = parts.next().map_or_else(|| past.clone(), str::to_owned);
    VerbForms {
        base: base.to_owned(),
        third: third_person(base),
        past,
        participle,
        ing: ing_form(base, &stem),
    }
}

/// The form in -s of a verb, which is also the plural of a regular noun.
pub(super) fn third_person(base: &str) -> String {
    if ["s", "x", "z", "ch", "sh", "o"].iter().any(|ending| base.ends_with(ending)) {
        return format!("{base}es");
    }
    match base.strip_suffix('y') {
        Some(start) if !start.ends_with(['a', 'e', 'i', 'o', 'u']) => format!("{start}ies"),
        _ => format!("{base}s"),
    }
}

fn regular_past(base: &str, stem: &str) -> String {
    if base.ends_with('e') {
        return format!("{base}d");
    }
    match base.strip_suffix('y') {
        Some(start) if !start.ends_with(['a', 'e', 'i', 'o', 'u']) => format!("{start}ied"),
        _ => format!("{stem}ed"),
    }
}

fn ing_form(base: &str, stem: &str) -> String {
    match base.strip_suffix('e') {
        Some(start) if !base.ends_with("ee") && base.len() > 2 => format!("{start}ing"),
        _ => format!("{stem}ing"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn forms_are_spelt_as_in_english() {
        let all = |entry| {
            let f = forms(entry);
            [f.base, f.third, f.past, f.participle, f.ing].join(" ")
        };
        assert_eq!(all("trace"), "trace traces traced traced tracing");
        assert_eq!(all("plan+"), "plan plans planned planned planning");
        assert_eq!(all("try"), "try tries tried tried trying");
        assert_eq!(all("write:wrote:written"), "write writes wrote written writing");
        assert_eq!(all("oversee:oversaw:overseen"), "oversee oversees oversaw overseen overseeing");
        assert_eq!(all("fix"), "fix fixes fixed fixed fixing");
        assert_eq!(all("deploy"), "deploy deploys deployed deployed deploying");
    }
}
