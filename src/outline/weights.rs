//! The weight of each piece of evidence, in log-odds.
//!
//! The two tables are linear-chain conditional random fields, fitted on
//! `tests/eval/data/outline/tuning.ndjson`. The constants were set with the same rows, and the
//! confidence with loose conversations too. `DESIGN.md` has the method.

/// For a question that is read out word for word.
pub(crate) const READ_OUT: f32 = 14.0;
/// For a question that has not come up yet,
pub(crate) const FIRST_ASKED: f32 = 1.0;
/// and more if it is one of the next two in the guide.
pub(crate) const NEXT_IN_GUIDE: f32 = 0.5;
/// For going back to a question, or on after the closing.
pub(crate) const RETURNS: f32 = -2.5;
/// For leaving the selected question without a click. People forget to click.
pub(crate) const LEAVES_SELECTION: f32 = -4.0;
/// For other talk in an interview without a guide, per unit of the reply's weight.
pub(crate) const UNGUIDED: f32 = 2.0;

/// A match is sure from these log-odds that its first exchange asks the question,
pub(crate) const SURE_ASKED: f32 = 2.0;
/// or from this start score, which only a question that is read out reaches.
pub(crate) const READ_OUT_START: f32 = 12.0;
/// It stays sure while all later exchanges are follow-ups with this probability.
pub(crate) const SURE_FOLLOW_UPS: f32 = 0.7;

pub(crate) struct Weights {
    /// For any change of topic.
    pub(crate) change: f32,
    /// The logarithm of the words in the interviewer's turn.
    pub(crate) prompt_length: f32,
    /// Whether the turn is a question.
    pub(crate) asks: f32,
    /// The cosine of the exchange with the one before.
    pub(crate) cohesion: f32,
    /// The turn's cosine with typical new questions.
    pub(crate) new_question: f32,
    /// The turn's cosine with typical follow-ups.
    pub(crate) follow_up: f32,
    /// The turn's cosine with a question's text.
    pub(crate) prompt: f32,
    /// The exchange's cosine with a question and its notes.
    pub(crate) whole: f32,
    /// The same, less the question's mean in this interview.
    pub(crate) above_baseline: f32,
    /// The distance from the question's best exchange.
    pub(crate) peak: f32,
    /// The turn's cosine with typical talk outside the guide.
    pub(crate) outside_prompt: f32,
    /// The exchange's cosine with that talk.
    pub(crate) outside_whole: f32,
    /// For the opening, the closing and other talk: a bias, the reply's length, and a bias for
    /// starting.
    pub(crate) outside: [[f32; 3]; 3],
    /// A change score above this divides talk outside the guide into separate questions.
    pub(crate) separate_question: f32,
    pub(crate) confidence: Confidence,
}

/// Two logistic regressions: for the first exchange of a match, and for each later one.
pub(crate) struct Confidence {
    /// The bias for a first exchange asking its question.
    pub(crate) asked: f32,
    /// Its cosine with the question and its notes.
    pub(crate) whole: f32,
    /// The same, less that of the nearest other question.
    pub(crate) whole_lead: f32,
    /// The turn's cosine with the question's text, less that of the nearest other question.
    pub(crate) prompt_lead: f32,
    /// Its change score.
    pub(crate) change: f32,
    /// Whether another exchange has a higher start score for the question.
    pub(crate) better_elsewhere: f32,
    /// Whether the question was matched earlier.
    pub(crate) repeated: f32,
    /// Whatever its log-odds, it must lead every other topic by this much,
    pub(crate) lead_min: f32,
    /// and have this start score. Stems that only the reply shares prove little.
    pub(crate) start_min: f32,
    /// The bias for a later exchange being a follow-up.
    pub(crate) follow_up: f32,
    /// The logarithm of the stems in its interviewer's turn.
    pub(crate) follow_up_stems: f32,
    /// Its change score.
    pub(crate) follow_up_change: f32,
    /// Its fit, less that of the best other topic.
    pub(crate) follow_up_lead: f32,
}

pub(crate) const ENCODER: Weights = Weights {
    change: -7.2,
    prompt_length: 1.5,
    asks: 1.3,
    cohesion: -2.4,
    new_question: 6.2,
    follow_up: -7.3,
    prompt: 6.6,
    whole: 2.3,
    above_baseline: 12.0,
    peak: 2.6,
    outside_prompt: 3.2,
    outside_whole: 11.6,
    outside: [[2.8, -4.5, 0.0], [-1.0, -1.7, 0.0], [-3.3, 1.7, 1.1]],
    separate_question: -2.7,
    confidence: Confidence {
        asked: -2.2,
        whole: 7.5,
        whole_lead: 0.4,
        prompt_lead: 4.5,
        change: 0.35,
        better_elsewhere: -1.3,
        repeated: -1.5,
        lead_min: 2.0,
        start_min: f32::MIN,
        follow_up: 2.2,
        follow_up_stems: -1.3,
        follow_up_change: -0.45,
        follow_up_lead: 0.4,
    },
};

pub(crate) const STEMS: Weights = Weights {
    change: -4.5,
    prompt_length: 0.9,
    asks: 0.8,
    cohesion: -5.2,
    new_question: -0.8,
    follow_up: 0.3,
    prompt: 6.7,
    whole: 1.2,
    above_baseline: 18.1,
    peak: 6.7,
    outside_prompt: 0.5,
    outside_whole: 4.4,
    outside: [[5.6, -5.6, 0.0], [1.7, -2.4, 0.0], [-0.7, 0.0, 0.6]],
    separate_question: -1.7,
    confidence: Confidence {
        asked: -0.15,
        whole: 3.0,
        whole_lead: 11.1,
        prompt_lead: 0.3,
        change: 0.2,
        better_elsewhere: -1.7,
        repeated: -1.6,
        lead_min: 4.0,
        start_min: 2.0,
        follow_up: -1.9,
        follow_up_stems: 0.05,
        follow_up_change: -1.5,
        follow_up_lead: 0.2,
    },
};
