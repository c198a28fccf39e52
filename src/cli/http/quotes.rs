//! Lets the query of a request have plain quotes, as in `?filters={"service":["web"]}`. The engine accepts them, and the crate
//! `http` does not.
use std::collections::VecDeque;
use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// A connection in whose request lines each `"` is read as `%22`.
pub(crate) struct EscapedQuotes<C> {
    connection: C,
    /// What has been read and escaped, but not passed on.
    pending: VecDeque<u8>,
    /// The beginning of the current line, as far as it may be that of a request with a query.
    line: Vec<u8>,
    /// True if the connection has answered since it has last read, so that a new request may begin without a line break.
    has_answered: bool,
}

/// Only these requests have filters.
const BEGINNINGS: [&[u8]; 2] = [b"GET /", b"POST /"];
const BEGINNING_MAX: usize = 6;

impl<C> EscapedQuotes<C> {
    pub(crate) fn new(connection: C) -> Self {
        EscapedQuotes { connection, pending: VecDeque::new(), line: Vec::new(), has_answered: false }
    }

    /// A line of a body in JSON never begins like a request.
    fn escape(&mut self, bytes: &[u8]) {
        if std::mem::take(&mut self.has_answered) {
            self.line.clear();
        }
        for &byte in bytes {
            if byte == b'\n' {
                self.line.clear();
            } else if self.line.len() < BEGINNING_MAX {
                self.line.push(byte);
            }
            if byte == b'"' && BEGINNINGS.iter().any(|beginning| self.line.starts_with(beginning)) {
                self.pending.extend(b"%22");
            } else {
                self.pending.push_back(byte);
            }
        }
    }
}

impl<C: AsyncRead + Unpin> AsyncRead for EscapedQuotes<C> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        out: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if self.pending.is_empty() {
            let mut bytes = [0; 8_192];
            let mut read = ReadBuf::new(&mut bytes);
            ready!(Pin::new(&mut self.connection).poll_read(context, &mut read))?;
            self.escape(read.filled());
        }
        let count = self.pending.len().min(out.remaining());
        out.put_slice(&self.pending.make_contiguous()[..count]);
        self.pending.drain(..count);
        Poll::Ready(Ok(()))
    }
}

impl<C: AsyncWrite + Unpin> AsyncWrite for EscapedQuotes<C> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        bytes: &[u8],
    ) -> Poll<io::Result<usize>> {
        self.has_answered = true;
        Pin::new(&mut self.connection).poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.connection).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.connection).poll_shutdown(context)
    }
}
