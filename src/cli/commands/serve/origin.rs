//! Rejects cross-origin requests and DNS rebinding, so that other web pages cannot use an address of `serve` or `open`.
use std::net::IpAddr;

use axum::http::{HeaderMap, header};

/// Who can reach an address.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Reach {
    /// Programs of this user.
    User,
    /// All programs on this machine, and so its browsers.
    Machine,
    /// Other machines.
    Network,
    /// Other machines, which check the certificate of this one.
    Encrypted,
}

/// The reason to reject a request, judging by its headers `Host` and `Origin`.
pub(crate) fn refusal(headers: &HeaderMap, reach: Reach) -> Option<&'static str> {
    if reach == Reach::User {
        return None;
    }
    let value = |name| headers.get(name).map(|value| value.to_str().unwrap_or_default());
    let is_own = |host: &str| {
        let port = host.rfind(':').filter(|colon| !host[*colon..].contains(']'));
        let name = &host[..port.unwrap_or(host.len())];
        let address: Option<IpAddr> = name.trim_matches(['[', ']']).parse().ok();
        name == "localhost" || address.is_some_and(|address| reach == Reach::Network || address.is_loopback())
    };
    let is_own_page = |origin: &str| {
        let host = origin.strip_prefix("http://").or_else(|| origin.strip_prefix("https://"));
        host.is_some() && host == value(header::HOST)
    };
    // A certificate is only valid for the names of its machine.
    if reach != Reach::Encrypted && !value(header::HOST).is_some_and(is_own) {
        return Some("without TLS, this machine does not answer to a name: use its IP address\n");
    }
    let is_other_page = !value(header::ORIGIN).is_none_or(is_own_page);
    is_other_page.then_some("other web pages may not use this address\n")
}

#[cfg(test)]
mod tests {
    use axum::http::HeaderValue;

    use super::*;

    fn accepts(reach: Reach, host: &'static str, origin: Option<&'static str>) -> bool {
        let mut headers = HeaderMap::new();
        headers.insert(header::HOST, HeaderValue::from_static(host));
        headers.extend(origin.map(|origin| (header::ORIGIN, HeaderValue::from_static(origin))));
        refusal(&headers, reach).is_none()
    }

    #[test]
    fn no_other_web_page_can_drive_the_cluster() {
        let same_origins = [("127.0.0.1:80", "http://127.0.0.1:80"), ("[::1]:80", "http://[::1]:80")];
        for (host, page) in same_origins {
            assert!(
                accepts(Reach::Machine, host, None) && accepts(Reach::Machine, host, Some(page)),
                "{host}"
            );
            assert!(!accepts(Reach::Machine, host, Some("http://example.com")), "{host}");
        }
        assert!(accepts(Reach::Machine, "[::1]", None));
        for origin in ["null", "http://127.0.0.1:81"] {
            assert!(!accepts(Reach::Machine, "127.0.0.1:80", Some(origin)), "{origin}");
        }
        assert!(refusal(&HeaderMap::new(), Reach::Machine).is_some(), "a request must name its host");
        let other = "example.com:80";
        for reach in [Reach::Machine, Reach::Network] {
            assert!(!accepts(reach, other, None) && !accepts(reach, other, Some("http://example.com:80")));
        }
        assert!(
            accepts(Reach::Network, "192.0.2.7:80", None) && !accepts(Reach::Machine, "192.0.2.7:80", None)
        );
        assert!(accepts(Reach::User, other, None));
        assert!(accepts(Reach::Encrypted, other, None), "the certificate has the name");
        assert!(!accepts(Reach::Encrypted, other, Some("https://example.org")));
    }
}
