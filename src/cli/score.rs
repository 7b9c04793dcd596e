//! `greenroom score`: scores NDJSON answers from stdin and writes the results to stdout.
//!
//! **Invariant:** every input line that is not blank produces exactly one output line, and
//! results are flushed before waiting for more input.

mod line_scorer;

use std::io::{self, BufRead, BufReader, BufWriter, IsTerminal, Read, Write};
use std::num::NonZero;
use std::panic::resume_unwind;
use std::path::PathBuf;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::{iter, thread};

use greenroom_api::practice::llm_review;
use greenroom_clients::llm::{LlmClient, LlmEndpoint};
use greenroom_domain::interviews::analysis::Analysis;
use greenroom_feedback::{AnswerContext, ContentModels};
use greenroom_insight::{Engine, LINE_BYTES_MAX};
use line_scorer::{LineScorer, ScoredLine, add_detail};
use serde::Deserialize;
use serde_json::value::RawValue;
use serde_json::{Value, json};
use tokio::runtime::Runtime;

use super::calibration;
use super::exit::CliError;
use super::output::note;

/// Options of `greenroom score`.
#[derive(clap::Args)]
pub struct ScoreArgs {
    /// Use the calibration in this file instead of the built-in one
    #[arg(long, value_name = "FILE")]
    calibration: Option<PathBuf>,
    /// Use the model weights that `greenroom calibration learn` printed into this file
    #[arg(long, value_name = "FILE")]
    reading: Option<PathBuf>,
    /// Check answers against their rubrics with the entailment model in this folder
    #[arg(long, value_name = "DIR")]
    content_model: Option<PathBuf>,
    /// Add the measurements that the grade follows from
    #[arg(long)]
    measurements: bool,
    /// Also have an LLM review each answer: the base URL of its chat completions API
    #[arg(long, value_name = "URL", requires = "model_name")]
    model: Option<String>,
    /// Name of that LLM
    #[arg(long, value_name = "NAME", requires = "model")]
    model_name: Option<String>,
}

/// An LLM that reviews answers, used to measure its accuracy.
struct LlmReviewer {
    chat: LlmClient,
    runtime: Runtime,
}

/// The fields of an input line that the LLM needs.
#[derive(Deserialize)]
struct ReviewLine {
    id: Box<RawValue>,
    question: Option<String>,
    answer: String,
}

/// The numbers of input lines and of invalid ones.
#[derive(Debug, Default, PartialEq, Eq)]
struct LineCounts {
    lines: u64,
    bad: u64,
}

/// Why a stream ended early.
#[derive(Debug)]
enum ScoreIoError {
    Input(io::Error),
    Output(io::Error),
}

/// Holds a few dozen answers. Reads never wait for it to fill.
const BUFFER_BYTES: usize = 1 << 16;

/// The batch size limit, large enough to make starting threads negligible.
const LINES_AT_ONCE: usize = 64;

const BYTE_ORDER_MARK: &[u8] = "\u{feff}".as_bytes();

/// Runs on its own thread, because the LLM client's runtime cannot start inside the CLI's.
pub(super) fn run(args: &ScoreArgs) -> Result<(), CliError> {
    let all = thread::scope(|scope| scope.spawn(|| run_all(args)).join());
    all.unwrap_or_else(|panic| resume_unwind(panic))
}

fn run_all(args: &ScoreArgs) -> Result<(), CliError> {
    let mut engine = match &args.calibration {
        None => Engine::built_in(),
        Some(path) => Engine::new(calibration::read(path)?.0),
    };
    if let Some(path) = &args.reading {
        let wrong = |why: String| {
            CliError::refused(format!("{} does not contain trained weights", path.display()))
                .why(why)
        };
        let text = std::fs::read_to_string(path).map_err(|error| wrong(error.to_string()))?;
        engine = engine.reading_by(&text).map_err(wrong)?;
    }
    let model =
        args.content_model.as_deref().map(ContentModels::open).transpose().map_err(|why| {
            CliError::refused("the content model cannot be used").why(why.to_string())
        })?;
    let scorer =
        LineScorer { model, with_measurements: args.measurements, ..LineScorer::new(engine) };
    let stdin = io::stdin().lock();
    if stdin.is_terminal() {
        note("reading answers from the terminal: one JSON object per line, Ctrl-D to finish");
    }
    let reader = LlmReviewer::open(args)?;
    match stream(&scorer, reader.as_ref(), stdin, io::stdout().lock()) {
        Ok(LineCounts { bad: 0, .. }) => Ok(()),
        Ok(LineCounts { lines, bad }) => {
            let what = format!("{bad} of {lines} lines could not be scored");
            Err(CliError::refused(what).why("each line's result contains its error"))
        }
        Err(ScoreIoError::Output(error)) => Err(CliError::output(&error)),
        Err(ScoreIoError::Input(error)) => {
            Err(CliError::refused("standard input cannot be read").why(error.to_string()))
        }
    }
}

fn stream(
    scorer: &LineScorer,
    reader: Option<&LlmReviewer>,
    input: impl Read,
    output: impl Write,
) -> Result<LineCounts, ScoreIoError> {
    let mut input = BufReader::with_capacity(BUFFER_BYTES, input);
    let mut output = BufWriter::with_capacity(BUFFER_BYTES, output);
    let mut count = LineCounts::default();
    // A content model uses all cores for one line.
    let at_once = if scorer.model.is_some() { 1 } else { LINES_AT_ONCE };
    while let Some(line) = next_line(&mut input, &mut output)? {
        let mut lines = vec![line];
        // Batch the lines that are already buffered, without waiting for more.
        while lines.len() < at_once && input.buffer().contains(&b'\n') {
            lines.extend(next_line(&mut input, &mut output)?);
        }
        if count.lines == 0 && lines[0].starts_with(BYTE_ORDER_MARK) {
            lines[0].drain(..BYTE_ORDER_MARK.len());
        }
        // A truncated line may only start with spaces, and is reported as too long.
        lines.retain(|line| line.len() > LINE_BYTES_MAX || !line.trim_ascii().is_empty());
        for ((result, context), line) in score_all(scorer, &lines).into_iter().zip(&lines) {
            let result = match (reader, &context) {
                (Some(reader), Some(context)) => reader.read(line, result, context),
                _ => result,
            };
            count.lines += 1;
            count.bad += u64::from(context.is_none());
            output.write_all(result.as_bytes()).map_err(ScoreIoError::Output)?;
            output.write_all(b"\n").map_err(ScoreIoError::Output)?;
            if reader.is_some() || scorer.model.is_some() {
                // The next line takes seconds or minutes.
                output.flush().map_err(ScoreIoError::Output)?;
            }
        }
    }
    output.flush().map_err(ScoreIoError::Output)?;
    Ok(count)
}

/// Scores lines on all cores and returns the results in order.
fn score_all(scorer: &LineScorer, lines: &[Vec<u8>]) -> Vec<ScoredLine> {
    let cores = thread::available_parallelism().map_or(1, NonZero::get);
    // Threads take one line at a time, because answers vary tenfold in length.
    let next = AtomicUsize::new(0);
    let score = || {
        let engine = scorer.engine.clone();
        let all = iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        let own = all.map_while(|at| Some((at, scorer.score(&engine, lines.get(at)?))));
        own.collect::<Vec<_>>()
    };
    let mut results = thread::scope(|scope| {
        let others: Vec<_> = (1..cores.min(lines.len())).map(|_| scope.spawn(score)).collect();
        let mut results = score();
        for other in others {
            results.extend(other.join().unwrap_or_else(|panic| resume_unwind(panic)));
        }
        results
    });
    results.sort_unstable_by_key(|(at, _)| *at);
    results.into_iter().map(|(_, result)| result).collect()
}

impl LlmReviewer {
    /// The timeout per answer. Even a small model is slow without an accelerator.
    const TIMEOUT_SECONDS: u64 = 300;

    fn open(args: &ScoreArgs) -> Result<Option<LlmReviewer>, CliError> {
        let (Some(url), Some(model)) = (&args.model, &args.model_name) else { return Ok(None) };
        let endpoint = LlmEndpoint {
            url: url.trim_end_matches('/').to_owned(),
            model: model.clone(),
            key: None,
            ca_file: None,
            seconds: LlmReviewer::TIMEOUT_SECONDS,
            bytes_max: LINE_BYTES_MAX,
            rephrases: false,
            reads: true,
        };
        let chat = LlmClient::open(endpoint).map_err(CliError::usage)?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(|error| CliError::refused(error.to_string()))?;
        Ok(Some(LlmReviewer { chat, runtime }))
    }

    /// Applies the LLM's review to a result.
    fn read(&self, line: &[u8], result: String, context: &AnswerContext) -> String {
        let (Ok(ReviewLine { id, question: Some(question), answer }), Ok(mut analysis)) =
            (serde_json::from_slice(line), parse_without_id(&result))
        else {
            return result;
        };
        let read = llm_review::ask(&self.chat, &question, &answer, analysis.content.as_ref());
        let read = match self.runtime.block_on(read) {
            Ok(reading) => {
                reading.correct(&mut analysis);
                json!(reading)
            }
            Err(reason) => {
                // Otherwise an unavailable model would be measured as one that finds nothing.
                let name = id.get().trim_matches('"');
                note(&format!("the model did not review {name}: {reason}"));
                json!({"reason": reason})
            }
        };
        let mut value = json!(analysis);
        value["reading"] = read;
        value["feedback"] = json!(greenroom_feedback::decide(&analysis, context));
        if let Some(detail) = &context.detail {
            add_detail(&mut value["content"], detail);
        }
        format!("{{\"id\":{id},{}", &value.to_string()[1..])
    }
}

/// Parses a result without its id, which the caller chose and can have any type.
fn parse_without_id(result: &str) -> serde_json::Result<Analysis> {
    let mut result: Value = serde_json::from_str(result)?;
    result["id"] = Value::Null;
    serde_json::from_value(result)
}

/// The next line, truncated if it is too long; `None` at the end. A final newline is optional.
fn next_line<R: Read, W: Write>(
    input: &mut BufReader<R>,
    output: &mut W,
) -> Result<Option<Vec<u8>>, ScoreIoError> {
    let mut line = Vec::new();
    loop {
        if input.buffer().is_empty() {
            // Flush before blocking, because the producer may be waiting for these results.
            output.flush().map_err(ScoreIoError::Output)?;
        }
        let bytes = match input.fill_buf() {
            Ok(bytes) => bytes,
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(ScoreIoError::Input(error)),
        };
        let end = bytes.iter().position(|byte| *byte == b'\n');
        let taken = end.unwrap_or(bytes.len());
        let remaining = (LINE_BYTES_MAX + 1).saturating_sub(line.len());
        line.extend_from_slice(&bytes[..taken.min(remaining)]);
        let at_end = bytes.is_empty();
        input.consume(taken + usize::from(end.is_some()));
        if at_end || end.is_some() {
            return Ok((!at_end || !line.is_empty()).then_some(line));
        }
    }
}

#[cfg(test)]
mod tests {
    use std::cell::RefCell;
    use std::rc::Rc;

    use super::*;

    const GOOD: &str = r#"{"id":"ID","answer":"I measured it and then I chose the index."}"#;

    fn good(id: &str) -> String {
        GOOD.replace("ID", id)
    }

    fn scored(input: &[u8]) -> (Vec<serde_json::Value>, LineCounts) {
        let mut output = Vec::new();
        let count =
            stream(&LineScorer::new(Engine::built_in()), None, input, &mut output).expect("memory");
        let text = String::from_utf8(output).expect("UTF-8");
        let lines = text.lines().map(|line| serde_json::from_str(line).expect("JSON"));
        (lines.collect(), count)
    }

    #[test]
    fn results_keep_input_order_and_bad_lines_do_not_abort() {
        let long = format!(r#"{{"id":"long","answer":"{}"}}"#, "x".repeat(LINE_BYTES_MAX));
        let mut input = Vec::new();
        for line in ["\u{feff}".to_owned() + &good("a"), "no".into(), long, " \r".into(), "".into()]
        {
            input.extend_from_slice(line.as_bytes());
            input.push(b'\n');
        }
        input.extend_from_slice(b"{\"id\":\"text\",\"answer\":\"\xff\"}\r\n");
        input.extend_from_slice((good("b") + "\r\n" + &good("c")).as_bytes());
        let (lines, count) = scored(&input);
        assert_eq!(count, LineCounts { lines: 6, bad: 3 });
        let ids: Vec<_> = lines.iter().map(|line| line["id"].as_str()).collect();
        let bad = [None, Some("long"), Some("text")];
        assert_eq!(ids, [&[Some("a")][..], &bad, &[Some("b"), Some("c")]].concat());
        for (n, line) in lines.iter().enumerate() {
            let is_bad = (1..=3).contains(&n);
            assert_eq!(line["error"]["code"] == "input.invalid", is_bad, "{line}");
            assert_eq!(line["status"].is_string(), !is_bad, "{line}");
        }
        let detail = |n: usize| lines[n]["error"]["detail"].as_str().expect("a detail");
        assert!(detail(2).contains("1048576 bytes"), "{}", detail(2));
        assert!(detail(3).contains("byte 24"), "{}", detail(3));
    }

    #[test]
    fn empty_input_gives_empty_output() {
        assert_eq!(scored(b""), (Vec::new(), LineCounts::default()));
    }

    #[test]
    fn line_at_the_size_limit_is_accepted_and_longer_is_rejected() {
        let line = |bytes: usize| {
            let frame = r#"{"id":"a","answer":""}"#.len();
            format!("{{\"id\":\"a\",\"answer\":\"{}\"}}\n", "x".repeat(bytes - frame))
        };
        let (lines, count) = scored((line(LINE_BYTES_MAX) + &line(LINE_BYTES_MAX + 1)).as_bytes());
        assert_eq!(count, LineCounts { lines: 2, bad: 1 });
        assert_eq!(lines[0]["status"], "insufficient");
    }

    /// Yields one chunk per read and records how many lines had been written before it.
    struct Waiting {
        pieces: Vec<Vec<u8>>,
        written: Rc<RefCell<Vec<u8>>>,
        lines_before: Rc<RefCell<Vec<usize>>>,
    }

    impl Read for Waiting {
        fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
            let lines = self.written.borrow().iter().filter(|byte| **byte == b'\n').count();
            self.lines_before.borrow_mut().push(lines);
            if self.pieces.is_empty() {
                return Ok(0);
            }
            let piece = self.pieces.remove(0);
            buffer[..piece.len()].copy_from_slice(&piece);
            Ok(piece.len())
        }
    }

    struct Shared(Rc<RefCell<Vec<u8>>>);

    impl Write for Shared {
        fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
            self.0.borrow_mut().extend_from_slice(bytes);
            Ok(bytes.len())
        }

        fn flush(&mut self) -> io::Result<()> {
            Ok(())
        }
    }

    #[test]
    fn results_are_flushed_before_waiting_for_more_input() {
        let (written, lines_before) = (Rc::default(), Rc::default());
        let (one, two) = (good("a") + "\n", good("b") + "\n" + &good("c") + "\n{\"id\":");
        let pieces = [one, two, "\"d\"}\n".into()].map(String::into_bytes).to_vec();
        let input = Waiting { pieces, written: Rc::clone(&written), lines_before };
        let lines_before = Rc::clone(&input.lines_before);
        stream(&LineScorer::new(Engine::built_in()), None, input, Shared(written)).expect("memory");
        assert_eq!(*lines_before.borrow(), [0, 1, 3, 4]);
    }

    #[test]
    fn broken_output_pipe_ends_the_stream() {
        struct Gone;
        impl Write for Gone {
            fn write(&mut self, _: &[u8]) -> io::Result<usize> {
                Err(io::ErrorKind::BrokenPipe.into())
            }
            fn flush(&mut self) -> io::Result<()> {
                Ok(())
            }
        }
        let broken = stream(&LineScorer::new(Engine::built_in()), None, good("a").as_bytes(), Gone);
        assert!(matches!(broken, Err(ScoreIoError::Output(_))), "{broken:?}");
    }

    #[test]
    fn invalid_calibration_file_is_rejected_with_its_path() {
        let here = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..");
        for path in [here.join("Cargo.toml"), here.join("missing.toml"), here.clone()] {
            let error = calibration::read(&path).expect_err("not a calibration");
            assert_eq!(error.exit(), crate::exit::ExitKind::Refused);
            assert!(error.to_string().contains(&path.display().to_string()), "{error}");
        }
    }
}
