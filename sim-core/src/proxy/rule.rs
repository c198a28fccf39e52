//! Which requests a route applies to, and the expressions in which Traefik writes that.
use crate::model::setup::RequestUrl;

/// The most parentheses and negations around one another.
const DEPTH_MAX: usize = 32;
/// The most hosts, and the most paths, that are tried for an example.
const EXAMPLE_PARTS_MAX: usize = 8;

/// A condition on requests.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Rule {
    Always(bool),
    /// A host name in lower case. `*.` at its beginning stands for one label.
    Host(String),
    Path(String),
    PathPrefix(String),
    /// A condition that is not simulated.
    Unknown,
    Not(Box<Rule>),
    All(Vec<Rule>),
    Any(Vec<Rule>),
}

/// Whether a rule holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Verdict {
    No,
    Unknown,
    Yes,
}

/// Gives a function and its arguments their meaning. None if they are invalid.
pub(super) type Functions<'a> = &'a dyn Fn(&str, &[&str]) -> Option<Rule>;

/// The host name that a proxy compares when users ask for what a rule has written: without a scheme, a port, a path or further names.
fn host_of_request(written: &str) -> &str {
    let address = written.split_once("://").map_or(written, |(_, address)| address).trim_start();
    // The colons of an IPv6 address belong to it, and a template has blanks.
    if address.matches(':').count() > 1 || address.contains('{') {
        return written;
    }
    address.split([':', '/', ',', ' ']).next().filter(|host| !host.is_empty()).unwrap_or(written)
}

impl Rule {
    pub(super) fn judge(&self, url: &RequestUrl) -> Verdict {
        let known = |holds| if holds { Verdict::Yes } else { Verdict::No };
        match self {
            Rule::Always(holds) => known(*holds),
            Rule::Host(host) => known(match host.strip_prefix("*.") {
                Some(domain) => url.host.split_once('.').is_some_and(|(_, rest)| rest == domain),
                None => *host == url.host,
            }),
            Rule::Path(path) => known(url.path == *path),
            Rule::PathPrefix(prefix) => known(url.path.starts_with(prefix)),
            Rule::Unknown => Verdict::Unknown,
            Rule::Not(rule) => match rule.judge(url) {
                Verdict::No => Verdict::Yes,
                Verdict::Unknown => Verdict::Unknown,
                Verdict::Yes => Verdict::No,
            },
            Rule::All(rules) => rules.iter().map(|rule| rule.judge(url)).min().unwrap_or(Verdict::Yes),
            Rule::Any(rules) => rules.iter().map(|rule| rule.judge(url)).max().unwrap_or(Verdict::No),
        }
    }

    /// An example URL with a host name that matches the rule: its first such host, with one of its paths.
    pub(super) fn example(&self) -> Option<RequestUrl> {
        self.examples().into_iter().find(|url| !url.host.is_empty())
    }

    /// Example URLs that match the rule, or else that it was meant for and can never match. Their host is empty if it names none.
    pub(super) fn examples(&self) -> Vec<RequestUrl> {
        let mut urls = self.candidates();
        let matches = |url: &RequestUrl| self.judge(url) == Verdict::Yes;
        if urls.iter().any(matches) || !self.has_host_conflict() {
            urls.retain(matches);
        }
        urls
    }

    /// True if no request has a host name that the rule accepts.
    fn has_host_conflict(&self) -> bool {
        let admits_host = |url: &RequestUrl| url.host.is_empty() || self.admits_host(url);
        !self.candidates().iter().any(admits_host) && self.only_hosts().is_some()
    }

    /// False if the `Host` conditions alone rule a request out.
    fn admits_host(&self, url: &RequestUrl) -> bool {
        match self {
            Rule::Host(_) => self.judge(url) == Verdict::Yes,
            Rule::All(rules) => rules.iter().all(|rule| rule.admits_host(url)),
            Rule::Any(rules) => rules.iter().any(|rule| rule.admits_host(url)),
            Rule::Always(_) | Rule::Path(_) | Rule::PathPrefix(_) | Rule::Unknown | Rule::Not(_) => true,
        }
    }

    /// The host names to which it is limited. None if it may match one that it does not spell out.
    pub(super) fn only_hosts(&self) -> Option<Vec<&str>> {
        match self {
            Rule::Host(host) => (!host.starts_with('*')).then(|| vec![host.as_str()]),
            Rule::All(rules) => rules.iter().find_map(Rule::only_hosts),
            Rule::Any(rules) => {
                Some(rules.iter().map(Rule::only_hosts).collect::<Option<Vec<_>>>()?.concat())
            }
            Rule::Always(_) | Rule::Path(_) | Rule::PathPrefix(_) | Rule::Unknown | Rule::Not(_) => None,
        }
    }

    /// Each of its host names with each of its paths.
    fn candidates(&self) -> Vec<RequestUrl> {
        let (mut hosts, mut paths) = (Vec::new(), vec!["/"]);
        let mut pending = vec![self];
        while let Some(rule) = pending.pop() {
            match rule {
                Rule::Host(host) if !host.starts_with('*') => hosts.push(host_of_request(host)),
                Rule::Path(path) | Rule::PathPrefix(path) => paths.push(path),
                Rule::All(rules) | Rule::Any(rules) => pending.extend(rules.iter().rev()),
                Rule::Host(_) | Rule::Always(_) | Rule::Unknown | Rule::Not(_) => {}
            }
        }
        if hosts.is_empty() {
            hosts.push("");
        }
        hosts.truncate(EXAMPLE_PARTS_MAX);
        paths.truncate(EXAMPLE_PARTS_MAX);
        hosts.iter().flat_map(|host| paths.iter().map(move |path| RequestUrl::new(host, path))).collect()
    }

    /// True if a part of it is not simulated.
    pub(super) fn has_unknown(&self) -> bool {
        match self {
            Rule::Unknown => true,
            Rule::Not(rule) => rule.has_unknown(),
            Rule::All(rules) | Rule::Any(rules) => rules.iter().any(Rule::has_unknown),
            Rule::Always(_) | Rule::Host(_) | Rule::Path(_) | Rule::PathPrefix(_) => false,
        }
    }

    /// Reads calls such as ``Host(`a`)``, joined by `&&`, `||`, `!` and parentheses. None if the text is invalid.
    pub(super) fn parse(text: &str, functions: Functions<'_>) -> Option<Rule> {
        let mut parser = Parser { rest: text, functions };
        let rule = parser.alternatives(0)?;
        parser.rest.trim().is_empty().then_some(rule)
    }
}

struct Parser<'a> {
    rest: &'a str,
    functions: Functions<'a>,
}

impl<'a> Parser<'a> {
    fn eat(&mut self, token: &str) -> bool {
        let rest = self.rest.trim_start().strip_prefix(token);
        self.rest = rest.unwrap_or(self.rest);
        rest.is_some()
    }

    fn alternatives(&mut self, depth: usize) -> Option<Rule> {
        let mut any = Vec::new();
        loop {
            let mut all = vec![self.operand(depth)?];
            while self.eat("&&") {
                all.push(self.operand(depth)?);
            }
            any.push(Rule::All(all));
            if !self.eat("||") {
                return Some(Rule::Any(any));
            }
        }
    }

    fn operand(&mut self, depth: usize) -> Option<Rule> {
        if depth > DEPTH_MAX {
            return None;
        }
        if self.eat("!") {
            return Some(Rule::Not(Box::new(self.operand(depth + 1)?)));
        }
        if self.eat("(") {
            return self.alternatives(depth + 1).filter(|_| self.eat(")"));
        }
        let (name, rest) = self.rest.split_once('(')?;
        self.rest = rest;
        let mut arguments = vec![self.quoted()?];
        while self.eat(",") {
            arguments.push(self.quoted()?);
        }
        self.eat(")").then(|| (self.functions)(&name.trim().to_ascii_lowercase(), &arguments))?
    }

    fn quoted(&mut self) -> Option<&'a str> {
        let quote = ["`", "\""].into_iter().find(|quote| self.eat(quote))?;
        let (text, rest) = self.rest.split_once(quote)?;
        self.rest = rest;
        Some(text)
    }
}
