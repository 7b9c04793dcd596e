//! Word lists: function words, everyday words and units.

use super::{WordClass, WordList};

const F: WordClass = WordClass::FUNCTION;

/// Word lists with their classes.
pub(super) const LISTS: &[(WordClass, &str)] = &[
    (F.or(WordClass::I), "i i'm i've i'd i'll"),
    (F.or(WordClass::SELF), "me my mine myself"),
    (F.or(WordClass::WE), "we we're we've we'd we'll us our ours ourselves"),
    (
        F.or(WordClass::PRONOUN),
        "it this that these those they he she you them him her it's that's they're",
    ),
    (
        F.or(WordClass::PRONOUN),
        "they've they'd they'll he's she's you're you've you'd you'll there here",
    ),
    (
        F.or(WordClass::PRONOUN),
        "who which what whom whose its itself himself herself themselves yourself",
    ),
    (
        F.or(WordClass::DETERMINER),
        "the a an my our your his her their its this that these those each",
    ),
    (F.or(WordClass::DETERMINER), "every any some no another both all"),
    (
        F.or(WordClass::BE),
        "am is are was were be been being i'm it's that's we're they're he's she's",
    ),
    (F.or(WordClass::BE), "you're there's isn't aren't wasn't weren't ain't"),
    (F.or(WordClass::HAVE), "have has had having i've we've they've you've hasn't haven't hadn't"),
    (F.or(WordClass::DO), "do does did don't doesn't didn't doing done"),
    (
        F.or(WordClass::MODAL),
        "can could will would shall should may might must cannot can't couldn't",
    ),
    (
        F.or(WordClass::MODAL),
        "won't wouldn't shouldn't mustn't i'd i'll we'd we'll they'd they'll you'd",
    ),
    (F.or(WordClass::MODAL), "you'll he'd she'd he'll she'll it'll it'd that'd mightn't needn't"),
    (F.or(WordClass::NOT), "not no never none nobody nothing without neither nor cannot hardly"),
    (
        F.or(WordClass::NOT),
        "don't doesn't didn't won't wouldn't can't couldn't shouldn't isn't aren't",
    ),
    (
        F.or(WordClass::NOT),
        "wasn't weren't hasn't haven't hadn't ain't mustn't mightn't needn't nowhere",
    ),
    (WordClass::FILLER, "um umm ummm uh uhh uhm er erm err ah ahh hmm hm mm mmm uhhuh mhm eh"),
    (
        F.or(WordClass::PREPOSITION),
        "of in on at to for from by with about into over after before under",
    ),
    (
        F.or(WordClass::PREPOSITION),
        "between through during against within across among toward towards",
    ),
    (
        F.or(WordClass::PREPOSITION),
        "onto upon off out up down per via around near behind beyond since",
    ),
    (
        F.or(WordClass::PREPOSITION),
        "until till along despite except inside outside throughout as than",
    ),
    (
        F.or(WordClass::CONJUNCTION),
        "and or but so because if while when whereas although though unless",
    ),
    (F.or(WordClass::CONJUNCTION), "then where which that"),
    (F, "yes yeah yep okay ok oh well how why also too just only even still again once now not"),
    (F, "very much more most less least many few such same other own else rather quite almost"),
    (F, "already yet ever always often let's whether either both enough away back instead"),
    (F.or(WordClass::PRONOUN), "everyone everybody someone somebody anyone anybody one ones"),
    (WordClass::NUMBER, NUMBERS),
    (WordClass::EVERYDAY, EVERYDAY_THINGS),
    (WordClass::EVERYDAY, EVERYDAY_QUALITIES),
    (WordClass::EVERYDAY.or(WordClass::VAGUE), VAGUE),
    (WordClass::EVERYDAY.or(WordClass::HEDGE), HEDGES),
    (WordClass::ASK, ASK),
    (WordClass::MONTH, MONTHS),
    (WordClass::ADVERB, ADVERBS),
    (WordClass::WAS, "was were wasn't weren't been"),
    (WordClass::THEY, "he she they him her them his their he's she's they're"),
    (WordClass::PAST, PAST),
    (
        WordClass::UNIT,
        "ms kb mb gb tb km kg percent pct usd eur gbp dollars euros pounds k m bn x kw mw",
    ),
    (WordClass::UNIT, "basis hz mph kph sqft cm mm"),
    (WordClass::PEOPLE, "people staff men women children crew personnel folks others"),
];

/// Irregular past forms.
const PAST: &str = "went came took gave told said made found got did saw knew thought began ran \
    wrote left kept put sent brought bought built met paid spoke stood taught caught chose drove \
    felt held heard led lost read set sold spent understood won cut let hit sat rang drew fell \
    grew threw broke woke hung laid slept swam wore stuck ate flew hid rode shut sang sank shook \
    shot spread stole struck swore tore dealt fed fought lent lit meant quit rose sought split \
    swept";

/// Nouns with a regular plural.
pub(super) const COUNTED: &[(WordClass, &str)] = &[
    (WordClass::UNIT, UNITS),
    (
        WordClass::PERIOD,
        "second minute hour day week month quarter year sprint semester term shift weekend",
    ),
    (WordClass::PEOPLE, PEOPLE),
];

const UNITS: &str = "\
    point query request call page file row record service server line test release deploy ticket \
    order item session site store shop market country region lead deal dollar euro pound penny \
    cent mile meter metre kilometre gram litre unit byte";

const PEOPLE: &str = "\
    person engineer developer nurse teacher student customer client user employee colleague member \
    volunteer designer analyst manager report patient visitor guest teammate agent tester intern \
    contractor stakeholder participant attendee driver";

const ADVERBS: &str = "\
    very really just also too only even still again quite almost already always often actually \
    basically well pretty now here there maybe probably usually sometimes ever yet rather much \
    more most so perhaps simply soon later eventually completely definitely totally literally \
    honestly obviously especially mostly mainly generally";

const NUMBERS: &str = "\
    zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen \
    fifteen sixteen seventeen eighteen nineteen twenty thirty forty fifty sixty seventy eighty \
    ninety hundred thousand million billion dozen half";

const EVERYDAY_THINGS: &str = "\
    thing things time times way ways day days week weeks month months year years man men woman \
    women person people guy guys boy girl kid kids child children family friend friends mother \
    father mom dad brother sister life home house room door work job place world country city \
    town school college class student students teacher name part side hand head eye face body \
    water food money book game music movie car street night morning evening afternoon today \
    tomorrow yesterday tonight hour minute moment end start beginning word words story idea \
    ideas question questions answer answers point points reason reasons fact case kind sort type \
    bit number lot group team company business office boss manager problem problems issue issues \
    situation experience skill skills goal goals project projects example examples help stuff \
    area areas level line order form change changes result results process system plan \
    opportunity position role background future past weekend hobby hobbies love fun luck truth \
    dream heart mind phone picture news party trip sun sky tree dog cat";

const EVERYDAY_QUALITIES: &str = "\
    good great nice bad better best worse worst big small large little long short high low old \
    new young early late fast slow hard easy easier harder happy sad sure right wrong true false \
    real whole different important main first last next second third able ready free full open \
    close possible interested interesting fine cool amazing awesome beautiful pretty funny crazy \
    wonderful perfect lovely excited tired sorry hot cold black white red blue green certain \
    clear simple together alone really actually probably maybe especially definitely certainly \
    exactly finally usually sometimes later soon ago away please thank thanks hello hi hey bye \
    top middle bottom left common general particular personal strong weak kind special hopefully \
    basically obviously honestly literally absolutely";

const VAGUE: &str = "stuff thing things something anything everything somehow somewhere whatever \
    etc various several lots really very good great nice awesome amazing cool fine bad basically \
    somewhat general generally overall okay super pretty totally literally kinda sorta wherever \
    whichever anyhow someday sometime";

const HEDGES: &str = "\
    maybe perhaps possibly probably might guess suppose somewhat usually typically generally \
    sometimes mostly mainly roughly often fairly seemingly apparently tend tends likely";

const ASK: &str = "\
    tell told describe description example examples give given time times talk share explain \
    question questions answer walk please kind sort type situation experience experiences think \
    thinking feel know say hear want like would could should interview job role position company \
    work worked working made make making quick quickly brief briefly moment hi hello thanks \
    thank appreciate love great curious mean means use used using get got go going way ways \
    thing things anything something people person someone look looking see let lets start take \
    took come came able really bit lot year years today now first next last main one two give \
    gave specific specifically detail details mr mrs ms president sir secretary minister";

const MONTHS: &str = "january february march april may june july august september october november \
    december monday tuesday wednesday thursday friday saturday sunday christmas spring summer \
    autumn winter quarter";

/// The value of a number word, and whether it multiplies the number before it.
pub(crate) fn small_number(word: &str) -> Option<(i64, bool)> {
    const KNOWN: WordList = WordList::of(NUMBERS);
    let units = KNOWN
        .has(word)
        .then(|| KNOWN.words())
        .into_iter()
        .flatten()
        .position(|name| name == word)?;
    Some(match units {
        0..=20 => (units as i64, false),
        21..=27 => ((units as i64 - 18) * 10, false),
        28 => (100, true),
        29 => (1_000, true),
        30 => (1_000_000, true),
        31 => (1_000_000_000, true),
        32 => (12, true),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn number_words_are_parsed() {
        assert_eq!(small_number("seven"), Some((7, false)));
        assert_eq!(small_number("twenty"), Some((20, false)));
        assert_eq!(small_number("ninety"), Some((90, false)));
        assert_eq!(small_number("thousand"), Some((1_000, true)));
        assert_eq!(small_number("half"), None);
        assert_eq!(small_number("many"), None);
    }
}
