//! Accepts connections, with a limit on their number and a timeout for idle ones.
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use axum::Router;
use axum::serve::Listener;
use hyper::server::conn::http1;
use hyper::service::{Service, service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use hyper_util::service::TowerToHyperService;
use tokio::io::{AsyncRead, AsyncWrite, AsyncWriteExt};
use tokio::sync::Semaphore;
use tokio::time::timeout;
use tokio_rustls::TlsAcceptor;

use crate::http::{EscapedQuotes, READ_TIMEOUT};

/// How many connections there can be at once.
pub(super) const CONNECTIONS_MAX: usize = 1_000;
/// How long the input of a rejected client is drained before its connection is closed.
const LINGER_TIMEOUT: Duration = Duration::from_secs(1);

/// Tells the connections of all addresses apart. Each request has that of its connection as an extension.
#[derive(Clone, Copy)]
pub(super) struct ConnectionNumber(pub(super) u64);

/// Answers the connections of an address.
pub(super) async fn serve(
    mut listener: impl Listener,
    router: Router,
    permits: Arc<Semaphore>,
    tls: Option<TlsAcceptor>,
) {
    loop {
        let (connection, _) = listener.accept().await;
        let Ok(permit) = Arc::clone(&permits).try_acquire_owned() else {
            tokio::spawn(timeout(READ_TIMEOUT, refuse(connection)));
            continue;
        };
        let router = router.clone();
        let tls = tls.clone();
        tokio::spawn(async move {
            match tls {
                None => answer(connection, router).await,
                Some(tls) => match timeout(READ_TIMEOUT, tls.accept(connection).into_fallible()).await {
                    Ok(Ok(connection)) => answer(connection, router).await,
                    Ok(Err((_, connection))) => hang_up(connection).await,
                    Err(_) => {}
                },
            }
            drop(permit);
        });
    }
}

async fn answer(connection: impl AsyncRead + AsyncWrite + Unpin + Send + 'static, router: Router) {
    static COUNT: AtomicU64 = AtomicU64::new(0);
    let mut http = http1::Builder::new();
    http.timer(TokioTimer::new()).header_read_timeout(READ_TIMEOUT);
    let number = ConnectionNumber(COUNT.fetch_add(1, Ordering::Relaxed));
    let router = TowerToHyperService::new(router);
    let service = service_fn(move |mut request: hyper::Request<hyper::body::Incoming>| {
        request.extensions_mut().insert(number);
        router.call(request)
    });
    let connection = http.serve_connection(TokioIo::new(EscapedQuotes::new(connection)), service);
    // Errors only concern the client.
    let _ = connection.with_upgrades().await;
}

async fn refuse(mut connection: impl AsyncRead + AsyncWrite + Unpin) {
    let body = format!(r#"{{"message":"there are {CONNECTIONS_MAX} connections already"}}"#);
    let head = "HTTP/1.1 503 Service Unavailable\r\nContent-Type: application/json\r\nConnection: close";
    let answer = format!("{head}\r\nContent-Length: {}\r\n\r\n{body}", body.len());
    let _ = connection.write_all(answer.as_bytes()).await;
    hang_up(connection).await;
}

/// Closes a connection once the client has read why: what it still sends would otherwise reset the connection.
async fn hang_up(mut connection: impl AsyncRead + AsyncWrite + Unpin) {
    let _ = connection.shutdown().await;
    let _ = timeout(LINGER_TIMEOUT, tokio::io::copy(&mut connection, &mut tokio::io::sink())).await;
}
