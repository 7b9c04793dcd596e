//! Date vocabulary in the most common CV languages.

use crate::text::lexicon::WordList;

/// Month names and abbreviations.
pub(super) const MONTHS: [WordList; 12] = [
    WordList::of(
        "jan janu january januar januari jän jänner janvier janv enero ene janeiro gennaio \
        gen styczeń stycznia ianuarie ocak leden ledna",
    ),
    WordList::of(
        "feb febr february febuary febraury februar februari février fév febrero fevereiro fev \
        febbraio luty lutego februarie şubat únor února",
    ),
    WordList::of(
        "mar marc march märz mär mars marts maart mrt marzo março marzec marca martie mart březen \
        března",
    ),
    WordList::of(
        "apr apri april avril avr abril abr aprile kwiecień kwietnia aprilie nisan duben \
        dubna",
    ),
    WordList::of("may mai maj mei mayo maio maggio mag maja mayıs květen května"),
    WordList::of(
        "jun june juni juin junio junho giugno giu czerwiec czerwca iunie haziran červen \
        června",
    ),
    WordList::of(
        "jul july juli juillet juil julio julho luglio lug lipiec lipca iulie temmuz červenec \
        července",
    ),
    WordList::of(
        "aug augu august augusti augustus août aout agosto ago sierpień sierpnia ağustos \
        srpen srpna",
    ),
    WordList::of(
        "sep sept september septembre septiembre setembro set settembre wrzesień września \
        septembrie eylül září",
    ),
    WordList::of(
        "oct octo october okt oktober octobre octubre outubro out ottobre ott październik \
        października octombrie ekim říjen října",
    ),
    WordList::of(
        "nov nove november novembre noviembre novembro listopad listopada noiembrie kasım",
    ),
    WordList::of(
        "dec dece december dez dezember desember déc décembre diciembre dic dezembro dicembre \
        grudzień grudnia decembrie aralık prosinec prosince",
    ),
];

/// Seasons, which some CVs give in place of a month.
pub(super) const SEASONS: WordList = WordList::of(
    "spring summer autumn fall winter frühling frühjahr sommer herbst printemps été automne hiver \
    primavera verano otoño invierno",
);

pub(super) const ROMAN: WordList = WordList::of("i ii iii iv v vi vii viii ix x xi xii");

pub(super) const NOW: WordList = WordList::of(
    "present now today current currently ongoing continuing date heute jetzt aktuell laufend \
    aujourd'hui présent actuel actuellement actualidad actual fecha hoy oggi attuale presente \
    atual atualmente momento heden nu nå nå idag obecnie teraz prezent současnost halen",
);

/// Words that join two dates, and words that start an open period.
pub(super) const TO: WordList =
    WordList::of("to until till til through thru bis à au jusqu'à hasta a la al até tot do");
pub(super) const SINCE: WordList = WordList::of("since seit depuis desde sinds od");
