//! What candidates agree to in a live interview, unless the operator sets another text.

/// The default consent text.
pub(super) const CONSENT_TEXT: &str = "I agree that what I say and write in this interview is \
    kept as text and analysed on this organisation's own machine, so that the interviewers can \
    assess my answers. If I decline, only the interviewers' notes, chat messages and code are \
    kept. I can change my mind any time.";
