//! Reads numbers with what belongs to them: dates, times, ordinals, money, units and ranges.

use flite_rs::numbers as spell;

use super::normaliser::ends_word;

const MONTHS: &str =
    "January February March April May June July August September October November December";

/// The sign, the singular and the plural.
const CURRENCIES: [(char, &str, &str); 5] = [
    ('$', "dollar", "dollars"),
    ('£', "pound", "pounds"),
    ('€', "euro", "euros"),
    ('¥', "yen", "yen"),
    ('₹', "rupee", "rupees"),
];

/// The written forms, the singular and the plural.
const UNITS: [(&str, &str, &str); 26] = [
    ("% pct", "percent", "percent"),
    ("$ USD", "dollar", "dollars"),
    ("£ GBP", "pound", "pounds"),
    ("€ EUR", "euro", "euros"),
    ("°C", "degree Celsius", "degrees Celsius"),
    ("°F", "degree Fahrenheit", "degrees Fahrenheit"),
    ("ms", "millisecond", "milliseconds"),
    ("sec secs", "second", "seconds"),
    ("min mins", "minute", "minutes"),
    ("h hr hrs", "hour", "hours"),
    ("yr yrs", "year", "years"),
    ("mg", "milligram", "milligrams"),
    ("kg", "kilogram", "kilograms"),
    ("lb lbs", "pound", "pounds"),
    ("ml mL", "milliliter", "milliliters"),
    ("mm", "millimeter", "millimeters"),
    ("cm", "centimeter", "centimeters"),
    ("km", "kilometer", "kilometers"),
    ("m²", "square meter", "square meters"),
    ("ft", "foot", "feet"),
    ("mph", "mile per hour", "miles per hour"),
    ("kW", "kilowatt", "kilowatts"),
    ("kB KB", "kilobyte", "kilobytes"),
    ("MB", "megabyte", "megabytes"),
    ("GB", "gigabyte", "gigabytes"),
    ("TB", "terabyte", "terabytes"),
];

/// The written forms of the period of a rate, as in `$20/hr`.
const PERIODS: [(&str, &str); 7] = [
    ("s sec second", "second"),
    ("min minute", "minute"),
    ("h hr hour", "hour"),
    ("day", "day"),
    ("wk week", "week"),
    ("mo month", "month"),
    ("yr year", "year"),
];

/// Words, and the text after what they stand for.
type Reading<'a> = Option<(String, &'a str)>;

pub(super) fn starts_amount(c: char) -> bool {
    c.is_ascii_digit() || CURRENCIES.iter().any(|(sign, ..)| *sign == c)
}

/// Reads the number with which `text` starts. It follows the character `before` and `last_word`.
pub(super) fn read<'a>(before: char, last_word: &str, text: &'a str) -> Reading<'a> {
    // Part of a name, as in S3 or A320.
    if before.is_ascii_alphabetic()
        && let Some((number, rest)) = number(text)
    {
        let in_pairs = (3..=4).contains(&number.len()) && !number.contains('.');
        return Some((if in_pairs { spell::year(&number).join(" ") } else { say(&number) }, rest));
    }

    let follows_article = ["a", "an"].iter().any(|article| last_word.eq_ignore_ascii_case(article));
    date(text)
        .or_else(|| range(text, time))
        .or_else(|| ordinal(text))
        .or_else(|| decade(text))
        .or_else(|| ratio(text))
        .or_else(|| amounts(before, follows_article, text))
}

fn digits(text: &str) -> Option<(&str, &str)> {
    let length = text.bytes().take_while(u8::is_ascii_digit).count();
    (length > 0).then(|| text.split_at(length))
}

/// Digits with their decimal points. Thousands separators are dropped.
fn number(text: &str) -> Option<(String, &str)> {
    let (first, mut rest) = digits(text)?;
    let mut number = first.to_owned();
    while let Some((group, after)) = rest.strip_prefix(',').and_then(digits)
        && group.len() == 3
    {
        number.push_str(group);
        rest = after;
    }
    while let Some((group, after)) = rest.strip_prefix('.').and_then(digits) {
        number.extend([".", group]);
        rest = after;
    }
    Some((number, rest))
}

fn say(number: &str) -> String {
    let mut groups = number.split('.');
    let whole = groups.next().unwrap_or_default();
    let mut words =
        if whole.starts_with('0') { spell::digits(whole) } else { spell::cardinal(whole) };
    for group in groups {
        words.push("point".to_owned());
        words.extend(spell::digits(group));
    }
    words.join(" ")
}

/// The text after one of these space-separated words.
fn after_any<'a>(words: &str, text: &'a str) -> Option<&'a str> {
    words.split(' ').find_map(|word| text.strip_prefix(word).filter(|rest| ends_word(rest)))
}

fn skip_space(text: &str) -> &str {
    text.strip_prefix(' ').unwrap_or(text)
}

fn after_dash(text: &str) -> Option<&str> {
    text.strip_prefix('-').or_else(|| text.strip_prefix(" - "))
}

/// `2025-03-01`. Other orders differ between countries, so they are read as numbers.
fn date(text: &str) -> Reading<'_> {
    let (year, rest) = digits(text)?;
    let (month, rest) = digits(rest.strip_prefix('-')?)?;
    let (day, rest) = digits(rest.strip_prefix('-')?)?;
    let month = MONTHS.split(' ').nth(month.parse::<usize>().ok()?.checked_sub(1)?)?;

    let (said_day, said_year) = (spell::ordinal(day).join(" "), spell::year(year).join(" "));
    (year.len() == 4 && day.len() == 2).then(|| (format!("{month} {said_day}, {said_year}"), rest))
}

fn range<'a>(text: &'a str, read: fn(&str) -> Reading<'_>) -> Reading<'a> {
    let (from, rest) = read(text)?;
    Some(match after_dash(rest).and_then(read) {
        Some((to, rest)) => (format!("{from} to {to}"), rest),
        None => (from, rest),
    })
}

/// `9:30`, `9.30am` or `5 p.m.`
fn time(text: &str) -> Reading<'_> {
    let (hour, after_hour) = digits(text)?;
    let hour = hour.parse::<u8>().ok().filter(|hour| *hour <= 24)?;
    let minutes = after_hour.strip_prefix([':', '.']).and_then(digits);
    let minutes = minutes.filter(|(minutes, _)| minutes.len() == 2 && *minutes < "60");
    let rest = minutes.map_or(after_hour, |(_, rest)| rest);
    let half = [("am AM a.m A.M", "A M"), ("pm PM p.m P.M", "P M")]
        .iter()
        .find_map(|(written, spoken)| Some((*spoken, after_any(written, skip_space(rest))?)));
    if half.is_none() && (minutes.is_none() || after_hour.starts_with('.')) {
        return None;
    }

    let mut words = spell::cardinal(&hour.to_string());
    match minutes {
        Some(("00", _)) if half.is_some() => {}
        Some(("00", _)) => words.push(if hour > 12 { "hundred" } else { "o'clock" }.to_owned()),
        Some((minutes, _)) => words.extend(spell::year(minutes)),
        None => {}
    }
    words.extend(half.map(|(spoken, _)| spoken.to_owned()));

    // The last full stop of "p.m." ends a sentence only before a capital.
    let rest = half.map_or(rest, |(_, rest)| rest);
    let goes_on = |after: &&str| !after.trim_start().starts_with(char::is_uppercase);
    Some((words.join(" "), rest.strip_prefix('.').filter(goes_on).unwrap_or(rest)))
}

fn ordinal(text: &str) -> Reading<'_> {
    let (number, rest) = number(text).filter(|(number, _)| !number.contains('.'))?;
    let rest = after_any("st nd rd th ST ND RD TH", rest)?;
    Some((spell::ordinal(&number).join(" "), rest))
}

/// `1990s` or `20s`.
fn decade(text: &str) -> Reading<'_> {
    let (number, rest) = digits(text).filter(|(number, _)| number.ends_with('0'))?;
    let rest = after_any("s 's", rest)?;
    let said = spell::year(number).join(" ");
    Some((said.strip_suffix('y').map_or(format!("{said}s"), |stem| format!("{stem}ies")), rest))
}

/// `3/4`, `9/10` or `4:1`.
fn ratio(text: &str) -> Reading<'_> {
    let (part, after_part) = digits(text)?;
    let (whole, rest) = digits(after_part.strip_prefix(['/', ':'])?)?;
    let is_share = part.parse::<u8>().ok()? <= whole.parse::<u8>().ok()?;
    let words = match (part, whole) {
        _ if after_part.starts_with(':') => format!("{} to {}", say(part), say(whole)),
        _ if rest.starts_with('/') => return None,
        ("1", "2") => "a half".to_owned(),
        ("1", "3") => "a third".to_owned(),
        ("2", "3") => "two thirds".to_owned(),
        ("1", "4") => "a quarter".to_owned(),
        ("3", "4") => "three quarters".to_owned(),
        (_, "5" | "10" | "100") if is_share => format!("{} out of {}", say(part), say(whole)),
        _ => return None,
    };
    Some((words, rest))
}

/// A number with its scale, and its currency or unit.
struct Amount {
    number: String,
    could_be_year: bool,
    is_money: bool,
    scale: Option<&'static str>,
    /// The singular and the plural.
    unit: Option<(&'static str, &'static str)>,
}

impl Amount {
    fn parse(text: &str) -> Option<(Amount, &str)> {
        let currency = CURRENCIES.iter().find(|(sign, ..)| text.starts_with(*sign));
        let text = currency.map_or(text, |(sign, ..)| skip_space(&text[sign.len_utf8()..]));
        let (number, rest) = number(text)?;
        let could_be_year = text.starts_with(&number) && ("1900".."2100").contains(&&*number);

        // Without a currency, "5m" may be metres, and "4K" is a name.
        let is_money = currency.is_some();
        let scales = [
            (if is_money || number.len() > 1 { "k K" } else { "thousand" }, "thousand"),
            (if is_money { "m M MM mn" } else { "M mn" }, "million"),
            (if is_money { "b B bn" } else { "bn" }, "billion"),
        ];
        let scale = scales.into_iter().find_map(|(short, word)| {
            Some((word, after_any(short, rest).or_else(|| after_any(word, skip_space(rest)))?))
        });
        let rest = scale.map_or(rest, |(_, rest)| rest);

        let unit = UNITS.iter().filter(|_| !is_money).find_map(|(written, one, many)| {
            Some(((*one, *many), after_any(written, skip_space(rest))?))
        });
        let amount = Amount {
            could_be_year: could_be_year && number.len() == 4 && !number.contains('.'),
            number,
            is_money,
            scale: scale.map(|(word, _)| word),
            unit: currency.map(|(_, one, many)| (*one, *many)).or(unit.map(|(names, _)| names)),
        };
        Some((amount, unit.map_or(rest, |(_, rest)| rest)))
    }

    /// An amount before a noun has a singular unit: "a five million dollar budget".
    fn words(&self, before_noun: bool) -> String {
        let price = self.number.split_once('.').filter(|(whole, cents)| {
            self.is_money && self.scale.is_none() && cents.len() == 2 && *whole != "0"
        });
        let number = price.map_or(&*self.number, |(whole, _)| whole);
        if self.could_be_year && self.scale.is_none() && self.unit.is_none() {
            return spell::year(number).join(" ");
        }

        let is_singular = before_noun || number == "1" && self.scale.is_none();
        let mut words = vec![say(number)];
        words.extend(self.scale.map(str::to_owned));
        words.extend(self.unit.map(|(one, many)| if is_singular { one } else { many }.to_owned()));
        words.extend(price.into_iter().flat_map(|(_, cents)| spell::cardinal(cents)));
        words.join(" ")
    }
}

/// An amount or a range of two. In a longer row, such as `30-60-90`, each stands alone.
fn amounts(before: char, before_noun: bool, text: &str) -> Reading<'_> {
    let (mut from, rest) = Amount::parse(text)?;
    let goes_on = |rest: &str| rest.strip_prefix('-').is_some_and(|r| r.starts_with(starts_amount));
    let to = after_dash(rest).and_then(Amount::parse);
    let to = to.filter(|(to, rest)| before != '-' && !goes_on(rest) && to.number != from.number);

    let (words, rest) = match to {
        Some((mut to, rest)) => {
            to.unit = to.unit.or(from.unit);
            from.unit = from.unit.filter(|unit| Some(*unit) != to.unit);
            from.could_be_year &= to.unit.is_none();
            (format!("{} to {}", from.words(false), to.words(before_noun)), rest)
        }
        None => (from.words(before_noun), rest),
    };

    let period = PERIODS.iter().find_map(|(written, period)| {
        Some((format!("{words} per {period}"), after_any(written, rest.strip_prefix('/')?)?))
    });
    let times = || Some((format!("{words} times"), after_any("x", rest)?));
    Some(period.or_else(times).unwrap_or((words, rest)))
}
