//! Recognises what a job demands of the body, and the surroundings that it asks a person to bear.
//! The same words can name a duty or a skill, so the form of the line decides. The lists are
//! model-written.

use super::vocabulary::{is_duty, names_skill};
use crate::cv::profile::lines::Words;
use crate::text::lexicon::WordList;

/// These name a demand in a line of any form.
const DEMANDS: &str = "lb|lbs|pounds|stamina|dexterity|kneel*|stoop*|crouch*|stand for|\
    standing for|sit for|sitting for|long periods|extended period*|prolonged|on your feet all|\
    on your feet for|on feet|on their feet for|repetitive motion*|repetitive movement*|\
    repetitive hand|repetitive use|physical demand*|physical abilit*|physical requirement*|\
    physical effort|physical exertion|physical agility|physical endurance|physical capab*|\
    physically demanding|physically fit|physically able|physically capable|visual acuity|\
    color vision|colour vision|close vision|distance vision|peripheral vision|depth perception|\
    adjust focus|vision abilities|eyesight|eye sight|hand eye|eye hand|eye to hand|hand to eye|\
    hands to finger|use hands to|use hands and|use of hands|use both hands|use of both hands|\
    hands and arms|arms and hands|hands and fingers|manipulate objects|stationary position|\
    sedentary|range of hearing|head for heights|comfortable with heights|fear of heights|\
    afraid of heights|exposure to noise|exposure to extreme|noise level in|noise level is|\
    climate controlled env*|non climate|clean shaven|pounds of force|of force to";

/// These name one, unless the line is a duty or a skill: "Take the residents' temperatures".
const DEMANDS_OR_DUTIES: &str = "physically|physical condition*|physical fitness|physical work|\
    physical labo*|physical task*|physical strength|physical shape|physical health|\
    physical activit*|physical nature|manual labo*|strenuous|level of fitness|fitness level*|\
    fitness test*|good health|full mobility|fine motor|motor coordination|normal vision|\
    good vision|corrected vision|hear|hearing|kg|kgs|kilos|heavy object*|heavy item*|heavy load*|\
    heavy box*|heavy material*|heavy package*|stairs|staircase*|uneven|at height|at heights|\
    from heights|high places|from ladders|on ladders|on a ladder|confined space*|confined area*|\
    tight spaces|cramped|weather|weathers|outdoors|indoors|outdoor environment*|outdoor condition*|\
    outdoor work|work outside in|the elements|temperatures|temperature extremes|extreme heat|\
    extreme cold|hot and cold|hot or cold|heat and cold|heat cold|cold heat|cold environment*|\
    hot environment*|humid|humidity|wet or|wet and|or wet|and wet|wet condition*|wet environment*|\
    dust|dusty|fumes|odors|odours|allergens|noise|noisy|loud|headset|move about|move around|\
    move freely|traverse|ascend|ascending|access various|access all areas|access and navigate";

/// What a person can be exposed to, unlike a technology.
const HAZARDS: &str = "chemical*|hazard*|blood*|bodily|body fluids|infectious|disease*|radiation|\
    heat|cold|smoke|vibration*|moving|airborne|toxic|shock|conditions|outdoor|sun|biological";

/// One of these is a demand, unless the line is a duty or a skill.
const EFFORTS: [&str; 8] = [
    "lift|lifts|lifting",
    "climb|climbs|climbing",
    "bend|bends|bending",
    "twist|twists|twisting",
    "squat|squats|squatting",
    "crawl|crawls|crawling",
    "sit|sits|sitting",
    "stand|stands|standing",
];

/// These also have other senses, so they count only beside another movement.
const MOVEMENTS: [&str; 11] = [
    "walk|walks|walking",
    "carry|carries|carrying",
    "push|pushes|pushing",
    "pull|pulls|pulling",
    "reach|reaches|reaching",
    "grasp|grasping|grip|gripping",
    "stretch|stretching",
    "see|seeing|sight|vision",
    "hear|hears",
    "talk|talks|talking",
    "smell|smelling",
];

/// A line that lists this many movements is a demand, whatever its form.
const LISTED_MIN: usize = 3;

/// Phrases in which a word of [`EFFORTS`] is no movement.
const IDIOMS: &str = "good standing|long standing|stand out|stands out|stand up|stand ups|\
    stand alone|stand by|sit on|sit with|sit down with|scissor lift*|boom lift*|aerial lift*|\
    fork lift*|lift truck*|pull request*|push notification*";

/// To move a person safely is a skill of the caring trades.
const CARED_FOR: &str = "patient|patients|resident|residents|client|clients|passenger|passengers";

/// With one of these, a movement is a trade's work: "Bend conduit", "Lift pallets by forklift".
const TRADE_WORK: &str = "forklift*|hoist*|crane|cranes|conduit*|pipe|pipes|tubing|metal|trees";

/// What a person reaches with their arms, unlike a target or an audience.
const IN_REACH: &str = "shelf|shelves|shelving|overhead|above|feet|inches|arms|arm's|height*";

/// Beside one of these, "fit" describes the body and is no verb: "fit and reliable".
const TRAITS: WordList = WordList::of(
    "able active agile dependable energetic enthusiastic hardworking health healthy honest keen \
     medically motivated punctual reasonably reliable strong willing young",
);

/// Whether a text states a physical demand or a working condition.
pub(super) fn is_physical(text: &str) -> bool {
    let words = Words::of(text);
    let count = |names: &[&str]| names.iter().filter(|name| words.has(name)).count();
    let efforts = if words.has(IDIOMS) { 0 } else { count(&EFFORTS) };
    let movements = efforts + count(&MOVEMENTS);
    let is_trade = words.has("lift*") && words.has(CARED_FOR) || words.has(TRADE_WORK);

    let is_certain = words.has(DEMANDS)
        || states_weight(&words)
        || asks_for_fitness(&words)
        || words.has("reach|reaches|reaching") && words.has(IN_REACH)
        || movements >= LISTED_MIN && !is_trade;
    if is_certain || is_duty(text) || names_skill(&words) {
        return is_certain;
    }

    words.has(DEMANDS_OR_DUTIES)
        || words.has("exposure|exposed") && words.has(HAZARDS)
        || !is_trade && (efforts > 0 || movements > 1 && !words.has(IDIOMS))
        || words.has("wear|wearing") && !words.has("hat|hats")
        || words.has("to walk|walking") && !words.has("through|dog*")
}

/// "50lbs", "20kg".
fn states_weight(words: &Words) -> bool {
    words.each().any(|word| {
        let unit = word.trim_start_matches(|c: char| c.is_ascii_digit());
        unit.len() < word.len() && matches!(unit, "lb" | "lbs" | "kg" | "kgs")
    })
}

fn asks_for_fitness(words: &Words) -> bool {
    let words: Vec<&str> = words.each().filter(|word| *word != "and").collect();
    words.windows(2).any(|pair| pair.contains(&"fit") && pair.iter().any(|word| TRAITS.has(word)))
}
