//! A mock mail server that implements minimal SMTP and records what it receives.

use std::sync::{Arc, Mutex};

use rustls::ServerConfig;
use rustls::pki_types::PrivateKeyDer;
use tokio::io::{AsyncBufReadExt, AsyncRead, AsyncWrite, AsyncWriteExt, BufReader};
use tokio::net::{TcpListener, TcpStream};
use tokio_rustls::TlsAcceptor;

pub(crate) struct Office {
    pub(crate) port: u16,
    heard: Heard,
}

/// Each command received, and each email as one string.
type Heard = Arc<Mutex<Vec<String>>>;

impl Office {
    /// Starts without TLS.
    pub(crate) async fn open() -> Office {
        Office::listen(None).await
    }

    /// Starts with STARTTLS and a certificate for this name, which is returned as PEM.
    pub(crate) async fn open_tls(name: &str) -> (Office, String) {
        let made = rcgen::generate_simple_self_signed(vec![name.to_owned()]).unwrap();
        let key = PrivateKeyDer::try_from(made.signing_key.serialize_der()).unwrap();
        let provider = Arc::new(rustls::crypto::aws_lc_rs::default_provider());
        let config = ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .unwrap()
            .with_no_client_auth()
            .with_single_cert(vec![made.cert.der().clone()], key)
            .unwrap();
        let office = Office::listen(Some(TlsAcceptor::from(Arc::new(config)))).await;
        (office, made.cert.pem())
    }

    async fn listen(tls: Option<TlsAcceptor>) -> Office {
        let listener = TcpListener::bind("127.0.0.1:0").await.unwrap();
        let port = listener.local_addr().unwrap().port();
        let heard = Heard::default();
        let hears = heard.clone();
        tokio::spawn(async move {
            loop {
                let (stream, _) = listener.accept().await.unwrap();
                tokio::spawn(welcome(stream, tls.clone(), hears.clone()));
            }
        });
        Office { port, heard }
    }

    /// Everything received so far.
    pub(crate) fn heard(&self) -> Vec<String> {
        self.heard.lock().unwrap().clone()
    }

    /// The emails to this address.
    pub(crate) fn letters(&self, to: &str) -> Vec<String> {
        let names = |line: &str| line.starts_with("To: ") && line.contains(to);
        let is_theirs = |text: &String| text.lines().any(names);
        self.heard().into_iter().filter(is_theirs).collect()
    }
}

async fn welcome(mut stream: TcpStream, tls: Option<TlsAcceptor>, heard: Heard) {
    stream.write_all(b"220 office\r\n").await.unwrap();
    if !talk(&mut stream, tls.is_some(), &heard).await {
        return;
    }
    // A client that does not trust the certificate disconnects here.
    if let Some(tls) = tls
        && let Ok(mut stream) = tls.accept(stream).await
    {
        heard.lock().unwrap().push("(in TLS)".to_owned());
        talk(&mut stream, false, &heard).await;
    }
}

/// Serves commands until the client leaves. Returns whether it asked for STARTTLS.
async fn talk<S>(stream: &mut S, has_tls: bool, heard: &Heard) -> bool
where
    S: AsyncRead + AsyncWrite + Unpin,
{
    let mut stream = BufReader::new(stream);
    loop {
        let mut line = String::new();
        if stream.read_line(&mut line).await.unwrap_or(0) == 0 {
            return false;
        }
        heard.lock().unwrap().push(line.trim_end().to_owned());
        let command = line.split([' ', '\r']).next().unwrap_or_default().to_uppercase();
        let answer = match command.as_str() {
            "EHLO" if has_tls => "250-office\r\n250 STARTTLS\r\n",
            "EHLO" => "250-office\r\n250 AUTH PLAIN\r\n",
            "AUTH" => "235 welcome\r\n",
            "RCPT" if line.contains("<gone") => "550 5.1.1 nobody here is called that: gone\r\n",
            "DATA" => "354 go on\r\n",
            "STARTTLS" => "220 go on\r\n",
            _ => "250 so be it\r\n",
        };
        if stream.write_all(answer.as_bytes()).await.is_err() {
            return false;
        }
        match command.as_str() {
            "STARTTLS" => return true,
            "DATA" => {
                let mut letter = String::new();
                while !letter.ends_with("\r\n.\r\n") {
                    if stream.read_line(&mut letter).await.unwrap_or(0) == 0 {
                        return false;
                    }
                }
                // Undo the quoted-printable and header line folding.
                let letter = letter.replace("=\r\n", "").replace("=3D", "=").replace("\r\n ", "");
                heard.lock().unwrap().push(letter);
                let _ = stream.write_all(b"250 taken\r\n").await;
            }
            _ => {}
        }
    }
}
