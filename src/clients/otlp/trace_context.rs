//! W3C Trace Context: parses `traceparent`, creates the request's span id, and passes it on to the
//! log, the response and forwarded requests.

use http::{HeaderMap, HeaderName, HeaderValue};
use uuid::Uuid;

/// The request header with the caller's trace context.
pub const TRACEPARENT: HeaderName = HeaderName::from_static("traceparent");

/// The response header with ours.
pub const TRACERESPONSE: HeaderName = HeaderName::from_static("traceresponse");

/// The trace context of one request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TraceContext {
    /// The trace id: 32 hex digits.
    pub id: String,
    /// This request's span id: 16 hex digits.
    pub span: String,
    /// The parent span id.
    pub(crate) parent: Option<String>,
    /// The caller's sampled flag.
    sampled: bool,
}

impl TraceContext {
    /// A child of the caller's span; `None` if `traceparent` is missing or invalid.
    pub fn child_of(headers: &HeaderMap) -> Option<TraceContext> {
        let mut values = headers.get_all(TRACEPARENT).iter();
        let (Some(only), None) = (values.next(), values.next()) else { return None };
        let mut parts = only.to_str().ok()?.split('-');
        let [version, id, parent, flags] = [(); 4].map(|()| parts.next());
        let (version, id, parent, flags) = (version?, id?, parent?, flags?);
        // Later versions may append fields but keep these.
        let is_supported = version != "ff" && (version != "00" || parts.next().is_none());
        let is_valid = is_hex(version, 2) && is_id(id, 32) && is_id(parent, 16) && is_hex(flags, 2);
        let sampled = u8::from_str_radix(flags, 16).is_ok_and(|flags| flags & 1 == 1);
        let parent = Some(parent.to_owned());
        (is_supported && is_valid).then(|| TraceContext {
            id: id.to_owned(),
            span: span(),
            parent,
            sampled,
        })
    }

    /// The root span of a new trace.
    pub fn new_root() -> TraceContext {
        let id = Uuid::now_v7().simple().to_string();
        TraceContext { id, span: span(), parent: None, sampled: true }
    }

    /// Whether the trace is sampled.
    pub(crate) fn is_sampled(&self) -> bool {
        self.sampled
    }

    /// The `traceresponse` value, if the caller sent `traceparent`.
    pub fn response_header(&self) -> Option<HeaderValue> {
        self.parent.as_ref().and_then(|_| self.to_header())
    }

    /// The `traceparent` value for a forwarded request.
    pub fn to_header(&self) -> Option<HeaderValue> {
        let TraceContext { id, span, sampled, .. } = self;
        HeaderValue::try_from(format!("00-{id}-{span}-0{}", u8::from(*sampled))).ok()
    }
}

/// A span id from the second half of a new UUID: 62 random bits, never all zeros.
fn span() -> String {
    format!("{:016x}", Uuid::now_v7().as_u64_pair().1)
}

fn is_hex(text: &str, digits: usize) -> bool {
    let is_digit = |b: u8| b.is_ascii_digit() || (b'a'..=b'f').contains(&b);
    text.len() == digits && text.bytes().all(is_digit)
}

fn is_id(text: &str, digits: usize) -> bool {
    is_hex(text, digits) && text.bytes().any(|b| b != b'0')
}

#[cfg(test)]
mod tests {
    use super::*;

    const TRACE: &str = "4bf92f3577b34da6a3ce929d0e0e4736";

    fn child_of(values: &[&str]) -> Option<TraceContext> {
        let mut headers = HeaderMap::new();
        for values in values {
            headers.append(TRACEPARENT, HeaderValue::from_str(values).unwrap());
        }
        TraceContext::child_of(&headers)
    }

    #[test]
    fn request_gets_its_own_span_in_the_callers_trace() {
        for (flags, expected_flags) in [("01", "01"), ("00", "00"), ("ff", "01")] {
            let caller = format!("00-{TRACE}-00f067aa0ba902b7-{flags}");
            let trace = child_of(&[&caller]).unwrap();
            assert_eq!(
                (trace.id.as_str(), trace.parent.as_deref()),
                (TRACE, Some("00f067aa0ba902b7"))
            );
            assert!(is_id(&trace.span, 16) && trace.span != "00f067aa0ba902b7");
            let written = trace.to_header().unwrap();
            assert_eq!(written, format!("00-{TRACE}-{}-{expected_flags}", trace.span).as_str());
            let next =
                TraceContext::child_of(&HeaderMap::from_iter([(TRACEPARENT, written)])).unwrap();
            assert!(next.id == trace.id && next.span != trace.span);
        }
        let own = TraceContext::new_root();
        assert!(is_id(&own.id, 32) && own.response_header().is_none(), "nobody has asked");
        assert!(child_of(&[&format!("cc-{TRACE}-00f067aa0ba902b7-01-what-comes")]).is_some());
    }

    #[test]
    fn invalid_traceparent_is_ignored() {
        let good = format!("00-{TRACE}-00f067aa0ba902b7-01");
        for wrong in [
            good.to_uppercase(),
            format!("{good}-more"),
            good.replace("00-4b", "ff-4b"),
            good.replace(TRACE, &"0".repeat(32)),
            good.replace("00f067aa0ba902b7", &"0".repeat(16)),
            good.replace("-01", ""),
            good.replace("-01", "-1"),
            String::new(),
        ] {
            assert_eq!(child_of(&[&wrong]), None, "{wrong}");
        }
        assert_eq!(child_of(&[&good, &good]), None, "two places are none");
        assert_eq!(child_of(&[]), None);
    }
}
