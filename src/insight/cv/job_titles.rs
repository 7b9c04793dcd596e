//! Recognises job titles by occupation nouns.

use crate::text::lexicon::WordList;

/// Nouns that name an occupation; a phrase with one of them may be a title.
const OCCUPATIONS: WordList = WordList::of(
    "accountant administrator adviser advisor agent analyst apprentice \
    architect assistant associate attendant auditor author baker bartender barista bookkeeper \
    builder butcher buyer captain carer caretaker carpenter cashier chef chief cleaner clerk coach \
    commander concierge conductor consultant controller cook coordinator counsellor courier \
    craftsman dentist designer developer director dispatcher doctor driver economist editor \
    educator electrician employee engineer estimator executive farmer firefighter fitter florist \
    foreman forester founder gardener guard hairdresser handyman head helper housekeeper \
    inspector installer instructor intern interpreter janitor joiner journalist judge keeper \
    labourer lawyer lead leader lecturer librarian machinist manager mechanic mentor merchandiser \
    midwife moderator nurse nanny officer operator optician organiser owner painter paralegal \
    paramedic partner pharmacist photographer physicist physiotherapist picker pilot planner \
    plumber police porter president principal producer professor programmer psychologist \
    receptionist recruiter registrar reporter representative researcher retailer roofer sales \
    salesman scientist secretary seller sergeant server sister soldier solicitor specialist \
    steward stewardess strategist student supervisor surgeon surveyor tailor teacher technician \
    teller tester therapist trader trainee trainer translator treasurer tutor vet veterinarian \
    volunteer waiter waitress warden welder worker writer ceo cto cfo coo vp",
);

/// Whether a word names an occupation.
pub(crate) fn is_occupation(folded: &str) -> bool {
    let singular = folded.strip_suffix('s').unwrap_or(folded);
    OCCUPATIONS.has(folded) || OCCUPATIONS.has(singular)
}
