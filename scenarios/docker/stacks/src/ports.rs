//! The short syntax of ports: `8080:80/udp`.
use std::net::IpAddr;

/// The ports that one entry stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PortMapping {
    /// The address of the host; empty for all.
    pub(crate) address: String,
    pub(crate) target: u16,
    /// A port, or a range for the engine to choose from; none if the engine may choose any.
    pub(crate) published: Option<(u16, u16)>,
    pub(crate) protocol: String,
}

/// Reads `[ADDRESS:][PUBLISHED:]TARGET[/PROTOCOL]`, with ranges such as `8000-8010`. None if it is invalid.
pub(crate) fn parse(text: &str) -> Option<Vec<PortMapping>> {
    let (rest, target) = text.rsplit_once(':').map_or((None, text), |(rest, target)| (Some(rest), target));
    let (address, published) = match rest {
        Some(rest) => rest.rsplit_once(':').unwrap_or(("", rest)),
        None => ("", ""),
    };
    let mut parts = target.split('/');
    let target = parts.next().filter(|target| !target.is_empty())?;
    let protocol = parts.next().filter(|protocol| !protocol.is_empty()).unwrap_or("tcp").to_lowercase();
    let address = address.strip_prefix('[').map_or(Some(address), |address| address.strip_suffix(']'))?;
    let is_address = address.is_empty() || address.parse::<IpAddr>().is_ok();
    if !is_address || !matches!(protocol.as_str(), "tcp" | "udp" | "sctp") {
        return None;
    }
    let (first, last) = range(target)?;
    let published = if published.is_empty() { None } else { Some(range(published)?) };
    let size = last - first;
    if published.is_some_and(|(from, to)| size != to - from && size != 0) {
        return None;
    }
    let mapping = |offset| PortMapping {
        address: address.to_owned(),
        target: first + offset,
        published: published
            .map(|(from, to)| if size == 0 { (from, to) } else { (from + offset, from + offset) }),
        protocol: protocol.clone(),
    };
    Some((0..=size).map(mapping).collect())
}

fn range(text: &str) -> Option<(u16, u16)> {
    let port =
        |text: &str| text.bytes().all(|byte| byte.is_ascii_digit()).then(|| text.parse().ok()).flatten();
    let mut parts = text.split('-');
    let first = port(parts.next()?)?;
    let last = parts.next().map_or(Some(first), port)?;
    (first <= last).then_some((first, last))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(text: &str) -> Vec<(u16, Option<(u16, u16)>)> {
        let mappings = parse(text).unwrap_or_default();
        mappings.into_iter().map(|mapping| (mapping.target, mapping.published)).collect()
    }

    #[test]
    fn ranges_are_paired_or_left_to_the_engine() {
        assert_eq!(parsed("80"), [(80, None)]);
        assert_eq!(parsed("8080:80/UDP"), [(80, Some((8080, 8080)))]);
        assert_eq!(parsed("8000-8001:90-91"), [(90, Some((8000, 8000))), (91, Some((8001, 8001)))]);
        assert_eq!(parsed("8000-8010:80"), [(80, Some((8000, 8010)))]);
        assert_eq!(parsed("[::1]:81:80"), [(80, Some((81, 81)))]);
        for text in ["", "x:80", "80:", "1:2:3:80", "8000-8002:90-91", "80/icmp", "70000:80", "8001-8000:80"]
        {
            assert_eq!(parsed(text), [], "{text}");
        }
    }
}
