//! Names: `/etc/hosts`, the name server of a container, and `nslookup`, `dig` and `getent`, which ask them.
use std::net::{IpAddr, Ipv4Addr};

use super::super::job::{Job, Outcome};

/// The name server that an engine runs in a container, and the one that the site of the hosts is taken to have.
const EMBEDDED_DNS: &str = "127.0.0.11";
const SITE_DNS: &str = "192.0.2.53";

/// What a name stands for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Resolved {
    /// Never empty.
    Addresses(Vec<Ipv4Addr>),
    /// A name of the internet, which is not simulated.
    Internet,
    Unknown,
}

impl Job<'_> {
    /// The name server that the shell's programs ask. Containers on the default bridge have none of their own.
    pub(super) fn name_server(&self) -> &'static str {
        let mut networks = self.container().into_iter().flat_map(|container| container.endpoints);
        if networks.any(|endpoint| !["bridge", "host", "none"].contains(&endpoint.network.as_str())) {
            EMBEDDED_DNS
        } else {
            SITE_DNS
        }
    }

    /// The address that `/etc/hosts` has for a name.
    pub(super) fn in_hosts_file(&self, name: &str) -> Option<Ipv4Addr> {
        let text = self.contents("/etc/hosts")?;
        text.lines().find_map(|line| {
            let mut words = line.split('#').next()?.split_whitespace();
            words.next()?.parse().ok().filter(|_| words.any(|known| known.eq_ignore_ascii_case(name)))
        })
    }

    /// Resolves a name as programs do: `/etc/hosts` comes first.
    pub(super) fn resolve(&self, name: &str) -> Resolved {
        let given = name.parse().ok().or_else(|| self.in_hosts_file(name));
        // The addresses in the file of a tutorial are those of its own hosts.
        let is_stale = |address: &Ipv4Addr| {
            self.shell.inside.is_none()
                && name.parse::<IpAddr>().is_err()
                && self.find_host(&address.to_string()).is_none()
                && self.find_host(name).is_some()
        };
        given
            .filter(|address| !is_stale(address))
            .map_or_else(|| self.ask_name_server(name), |address| Resolved::Addresses(vec![address]))
    }

    /// Resolves a name by DNS: first by the engine's embedded server, and then by the site's, which knows the cluster's hosts.
    fn ask_name_server(&self, name: &str) -> Resolved {
        let embedded_answer = self
            .shell
            .inside
            .as_ref()
            .filter(|_| self.name_server() == EMBEDDED_DNS)
            .map(|inside| self.host_view(self.shell.host).resolve(inside.task, name));
        if let Some(addresses) = embedded_answer.filter(|addresses| !addresses.is_empty()) {
            return Resolved::Addresses(addresses);
        }
        let endpoints = self.container().map(|container| container.endpoints);
        let name = name.trim_end_matches('.');
        let has_way_out = self.has_way_out();
        let ending = name.rsplit_once('.').map_or("", |(_, ending)| ending);
        let is_of_network = name.starts_with("tasks.")
            || endpoints.iter().flatten().any(|endpoint| endpoint.network == ending);
        match self.find_host(name).map(|host| self.address_of(host)) {
            Some(IpAddr::V4(address)) if has_way_out => Resolved::Addresses(vec![address]),
            _ if has_way_out
                && !is_of_network
                && (2..=6).contains(&ending.len())
                && ending.chars().all(char::is_alphabetic) =>
            {
                Resolved::Internet
            }
            _ => Resolved::Unknown,
        }
    }

    /// False in a container that has only internal networks, or none.
    pub(super) fn has_way_out(&self) -> bool {
        let Some(container) = self.container() else { return true };
        let of_swarm = container
            .container
            .task
            .networks
            .iter()
            .map(|attachment| &attachment.network)
            .filter(|network| network.spec.internal);
        let bridges = self.host_view(self.shell.host).bridges().filter(|bridge| bridge.spec.internal);
        let internal: Vec<&str> = of_swarm
            .map(|network| network.name())
            .chain(bridges.map(|bridge| bridge.spec.name.as_str()))
            .collect();
        container
            .endpoints
            .iter()
            .any(|endpoint| endpoint.network != "none" && !internal.contains(&endpoint.network.as_str()))
    }

    /// Says why a name may not be known.
    pub(super) fn note_unknown_name(&mut self, name: &str) {
        let service = name.strip_prefix("tasks.").unwrap_or(name);
        let mut networks = self.container().into_iter().flat_map(|container| container.endpoints);
        let has_names =
            self.name_server() == EMBEDDED_DNS && networks.any(|endpoint| endpoint.network != "ingress");
        let key = match (self.shell.inside.is_some(), self.cluster().service(service).exists()) {
            (false, true) => "shell-curl-service-name",
            (false, false) => "shell-dns-no-host",
            (true, _) if !has_names => "shell-dns-default-bridge",
            (true, true) => "shell-dns-service",
            (true, false) if service != name => "shell-dns-tasks",
            (true, false) => "shell-dns-unknown",
        };
        self.note(key, &[("name", service)]);
    }
}

pub(super) fn look_up(job: &mut Job<'_>, program: &str, arguments: &[&str]) -> Outcome {
    let server = job.name_server();
    let is_operand = |word: &&&str| !word.starts_with(['+', '-', '@']) && **word != server;
    let has_type = program != "getent" && arguments.iter().filter(is_operand).count() > 1;
    let is_name = |word: &&&str| is_operand(word) && !(has_type && ["A", "a"].contains(*word));
    if arguments.iter().any(|word| word.strip_prefix('@').is_some_and(|other| other != server)) {
        return job.usage(&format!("{program} [@{server}] NAME"));
    }
    let name = match (program, &arguments.iter().filter(is_name).copied().collect::<Vec<_>>()[..]) {
        ("getent", ["hosts" | "ahosts" | "ahostsv4", name]) => *name,
        ("getent", _) => return job.usage("getent hosts NAME"),
        (_, [name])
            if name.parse::<IpAddr>().is_err()
                && !arguments
                    .iter()
                    .any(|word| word.starts_with("-type") && !word.to_lowercase().ends_with("=a")) =>
        {
            *name
        }
        _ => return job.usage(&format!("{program} NAME")),
    };
    let addresses = match if program == "getent" { job.resolve(name) } else { job.ask_name_server(name) } {
        Resolved::Addresses(addresses) => addresses,
        Resolved::Unknown => Vec::new(),
        Resolved::Internet => {
            job.note("shell-internet", &[("name", name)]);
            return Ok(0);
        }
    };
    let each = |line: &dyn Fn(&Ipv4Addr) -> String| addresses.iter().map(line).collect::<String>();
    let start = format!("Server:\t\t{server}\nAddress:\t{server}:53\n\n");
    let (text, failure) = match program {
        "getent" => (each(&|address| format!("{address:<15} {name}\n")), 2),
        "dig" if arguments.contains(&"+short") => (each(&|address| format!("{address}\n")), 0),
        "dig" | "drill" => {
            let status = if addresses.is_empty() { "NXDOMAIN" } else { "NOERROR" };
            let records = each(&|address| format!("{name}.\t\t600\tIN\tA\t{address}\n"));
            let answer =
                if records.is_empty() { String::new() } else { format!(";; ANSWER SECTION:\n{records}\n") };
            let whole = format!(
                ";; ->>HEADER<<- opcode: QUERY, status: {status}\n\n;; QUESTION SECTION:\n;{name}.\t\t\tIN\tA\n\n{answer};; SERVER: {server}#53({server})\n"
            );
            (if arguments.contains(&"+noall") { records } else { whole }, 0)
        }
        _ if addresses.is_empty() => (format!("{start}** server can't find {name}: NXDOMAIN\n\n"), 1),
        _ => (
            format!(
                "{start}Non-authoritative answer:\n{}\n",
                each(&|address| format!("Name:\t{name}\nAddress: {address}\n"))
            ),
            1,
        ),
    };
    job.print(&text);
    if addresses.is_empty() {
        job.note_unknown_name(name);
        return Ok(failure);
    }
    Ok(0)
}
