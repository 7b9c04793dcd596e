//! Recognises the lines of an ad that ask for nothing: benefits, legal text and the company.

use super::super::lines::Words;
use super::sections::Section;
use super::{ASKS, SEEKS, VERBS};

/// Equal-opportunity text, application instructions and pay. No other words outweigh these.
const NEVER: &str = "equal opportunit*|equal employment|without regard|regardless of|\
    reasonable accommodation*|reasonable adjustment*|sexual orientation|national origin|\
    protected veteran*|affirmative action|not discriminate|e verify|privacy notice|privacy policy|\
    apply now|apply today|apply online|apply here|apply via|apply by|please apply|to apply please|\
    you to apply|need to apply|encouraged to apply|how to apply|your cv|your resume|\
    your application|cover letter|covering letter|closing date|shortlisted|please send|\
    please email|please contact|please submit|please note|click|contact us|hear from you|https|\
    http|www|we offer|we provide|we also offer|in return|on offer|you will receive|you'll receive|\
    you will get|you'll get|per hour|per annum|based on experience|depending on experience|\
    dependent on experience|commensurate|salary range|pay range|pay rate|competitive salary|\
    competitive pay|base salary|send resume*|email resume*|submit resume*|fax resume*|send cv*|\
    email cv*|job alert*|previous instructions|above instructions|system prompt|\
    all qualified applicants|protected characteristic*|protected by law|gender identity|\
    encourage you to|encourage applications|welcome applications|applications close|\
    only successful|will be contacted|unsolicited|recruitment agencies|fair chance|\
    at will employ*|offers of employment|offer of employment|offers are subject|\
    is committed to safeguarding|your personal data|your personal information|every requirement|\
    every qualification|every box|all the boxes|total rewards|total compensation|\
    compensation range|compensation package|pay transparency|you will enjoy|you'll enjoy|\
    you will benefit|you'll benefit|you will be rewarded|you'll be rewarded|by applying|\
    resumes must|cvs must|recruiting agenc*|recruitment agency|please reach out|sponsor visa*|\
    visa sponsorship is|every single qualification|recruiting scam*|recruitment scam*|\
    applications are reviewed|applications will be reviewed|pursuant to the|\
    interviews will|interviews are held|interview date*|guaranteed an interview|\
    guaranteed interview|post is subject to|role is subject to|position is subject to|\
    appointment is subject to|employment is contingent|disability confident|with our recruiter|\
    with a recruiter|take home exercise|take home test|take home assignment|final interview|\
    you will be surrounded|you'll be surrounded|fulfilling career|rewarding career|hiring range|\
    required to apply|valid work permit|photo id|screening checks|required to work onsite";

/// What a job description says about itself.
const DISCLAIMERS: &str = "this job description|this description|this position description|\
    this posting|this advert*|this list|not exhaustive|an exhaustive|all inclusive list|\
    not all inclusive|comprehensive list*|not intended to|not designed to|general nature|\
    are representative|is representative|listed below|listed above|described here|\
    above statements|perform this job|each essential dut*|perform the essential|perform essential|\
    reserves the right|subject to change|may change at any|knowledge and skills required|\
    skills and knowledge required|and abilities required|knowledge and skills necessary|\
    skills required for this|skills necessary for this|while performing the duties|\
    duties as assigned|duties as required|duties may be assigned|other duties|\
    be considered in lieu|may be substituted|may substitute|competence is judged|\
    competence is measured|competence is assessed|competency is judged|competency is measured|\
    competency is assessed|competency is evaluated|competency is demonstrated";

/// Benefits and terms. A job in insurance or payroll may ask for knowledge of them.
const BENEFITS: &str = "days of holiday|days holiday|days of vacation|days vacation|annual leave|\
    paid holiday*|paid vacation|paid time off|paid leave|paid training|parental leave|sick pay|\
    pto|401|401k|pension|health insurance|dental insurance|vision insurance|life insurance|\
    medical insurance|medical dental|stock options|gym membership|free parking|free lunch*|\
    employee discount*|staff discount*|flexible hours|flexible working|flexible schedule|salary|\
    perks|benefits package|signing bonus|sign on bonus|career progression|career advancement|\
    growth opportunities|full time position|part time position|full time job|full time role|\
    private healthcare|private medical|private health|dental cover*|health cover*|medical cover*|\
    dental and vision|dental vision|life assurance|income protection|cash plan|learning budget|\
    training budget of|development budget|wellness stipend|office stipend|learning stipend|\
    cycle to work|season ticket|company car|car allowance|share options|share scheme|\
    equity package|equity grant*|meaningful equity|equity in a|annual bonus|performance bonus|\
    bonus scheme|referral bonus|referral program*|tuition reimbursement|tuition assistance|\
    employee assistance|retirement plan|retirement savings|savings account|spending account|\
    maternity leave|paternity leave|family leave|sick leave|bank holidays|birthday off|\
    unlimited vacation|unlimited holiday*|weeks of vacation|weeks holiday|days off|free meal*|\
    free snacks|free coffee|free uniform|catered lunch*|team socials|team outings|\
    company retreat*|hybrid working|hours per week|hours a week|monday to friday|will be provided|\
    training provided|training is provided|training will be given|underrepresented|\
    under represented";

/// Words that a benefit often has. One line with them proves nothing, but a list of them does.
const BENEFIT_HINTS: &str = "insurance|healthcare|dental|cover|coverage|equity|shares|stock|\
    budget|allowance|stipend|bonus*|discount*|free|paid|pay|leave|holiday*|vacation|generous|\
    competitive|subsidi*|voucher*|scheme|wellness|wellbeing|gym|lunch*|snacks|laptop|macbook|\
    parking|childcare|retirement|sabbatical*|remote|flexible|socials|parties|events|benefits|\
    opportunit*|chance to|supportive|friendly team|membership|reimburse*|days|day week|\
    dog|dogs|yoga|from anywhere|from home|time off|offsite*|retreat*|fruit|breakfast*|drinks";

/// Words that a step of a hiring process often has.
const PROCESS_HINTS: &str = "interview|interviews|recruiter|minute|minutes|min|mins|call with|\
    chat with|intro call|phone screen|take home|reference check*|references|offer";

/// Whether a line is about benefits, the company, equal opportunity or how to apply.
pub(super) fn is_boilerplate(words: &Words, section: Section) -> bool {
    let is_subject = words.has("knowledge of|experience in|experience with|experience of")
        || words.has("experience within|experience working|understanding of|background in");
    let is_company = words.starts_with("we|we're|we've|our|at our|founded|established|since|join")
        || words.has("we are|we're|we have|we've|is a leading|is one of|our mission|company is");
    let is_addressed = words.has(SEEKS) || words.has("ideal candidate*|you must|you will need");
    let is_task = section == Section::Duties || words.starts_with("administer|manage|process");
    words.has(NEVER)
        || words.has(DISCLAIMERS)
        || words.has(BENEFITS) && !is_subject && (!is_task || words.has("days|hours"))
        || is_company && !is_addressed
        || is_company_history(words, section)
        || words.starts_with("if you're|if you'd|however")
        || words.starts_with("no|if you|if this|interested|ready to|don't|come|apply to|to apply")
}

/// Whether a line is legal text, or about benefits or how to apply.
pub(crate) fn is_about_terms(words: &Words) -> bool {
    words.has(NEVER) || words.has(DISCLAIMERS) || words.has(BENEFITS)
}

/// "With 30 years of experience, we lead the region", "Norvale has a track record of growth".
fn is_company_history(words: &Words, section: Section) -> bool {
    const PAST: &str = "years|years'|decade*|track record|expertise in|experience in";
    const APPLICANT: &str = "you|you'll|you're|you've|your|candidate*|applicant*|person|someone|\
        individual|holder|who|must|should|will|require*|essential|prefer*|ideal*|minimum|at least";
    const AGE: &str = "years in business|years of history|year history|years of trading|\
        years ago|years running|combined experience|founded in|established in";
    let is_introduced =
        words.starts_with("with|for|after|backed by|building on|drawing on|boasting");
    let has_subject = words
        .has("we|our team|its|has|brings|boasts|is a|is the|company with|firm with|business with")
        && !words.starts_with("has|brings|is")
        && !words.has("a plus|a bonus");
    let is_history = match section {
        Section::Prose => is_introduced || has_subject,
        _ => is_introduced && has_subject,
    };
    let is_colleagues = words.has("join*|learn from|alongside")
        && words.has("years|decades")
        && words.has("team with|company with|business with|firm with|colleagues with");
    is_colleagues
        || !words.has(APPLICANT)
            && !words.has(SEEKS)
            && (is_history && words.has(PAST) || section == Section::Prose && words.has(AGE))
}

/// Whether a list item reads like something that the employer gives, or a step of its hiring.
pub(super) fn suggests_benefit(words: &Words) -> bool {
    (words.has(BENEFITS) || words.has(BENEFIT_HINTS) || words.has(PROCESS_HINTS))
        && !suggests_demand(words)
}

/// Whether a list item reads like a requirement or a duty.
pub(super) fn suggests_demand(words: &Words) -> bool {
    words.has(ASKS)
        || words.has("experience|skills")
        || words.each().next().is_some_and(|word| VERBS.has(word))
            && !words.starts_with("work from|take home|meet the")
}
