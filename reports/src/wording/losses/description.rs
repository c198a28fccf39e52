//! How lost requests failed, in words.
use sim_core::model::Failure;

use crate::analysis::losses::{LossKey, Losses, LostRequests};
use crate::analysis::request_reasons::{ReasonShare, RequestReason, RequestReasonKind, main_reason};
use crate::say;
use crate::wording::failure_details::failure_detail;
use crate::wording::locale::Locale;
use crate::wording::proxy_words;
use crate::wording::request_reasons::mistake;
use crate::wording::words::{Enumeration, TaskNames};

impl Losses<'_> {
    /// The failure, and the call in which it happened, if any.
    pub(crate) fn description(&self, key: &LossKey, loss: &LostRequests, locale: Locale) -> String {
        let call = key.via.map(|via| self.run.recording.census.names().traffic(via));
        let prefix = call.map_or_else(String::new, |call| say!(locale, "loss-in-call", call) + ": ");
        let text = self.failure_text(key, loss, locale);
        let objects = &self.run.recording.census;
        let Some(at_proxy) = self.run.recording.proxy_failure(loss.last) else { return prefix + &text };
        let tasks = TaskNames::new(objects).list(loss.tasks.iter().copied(), locale);
        prefix
            + &proxy_words::failure(
                at_proxy,
                &text,
                proxy_words::LostAt::Tasks(&tasks.text, tasks.distinct),
                objects,
                locale,
            )
    }

    fn failure_text(&self, key: &LossKey, loss: &LostRequests, locale: Locale) -> String {
        let objects = &self.run.recording.census;
        let Enumeration { text: tasks, distinct, .. } =
            TaskNames::new(objects).list(loss.tasks.iter().copied(), locale);
        let count = distinct.max(1);
        let Enumeration { text: nodes, distinct, .. } =
            locale.enumerate(loss.entries.iter().map(|host| objects.names().host(*host).to_owned()));
        let entries = distinct.max(1);
        let source = key.failing_source(self.run);
        let main = main_reason(&loss.facts, self.run.recording);
        let kind = main.as_ref().map(ReasonShare::kind);
        // When the last node stopped sending to these backends, if all have.
        let known_until = || self.stale.last_end(&loss.stale).map(|end| locale.exact_time(end));
        if let Some(detail) = key.detail {
            return match self.client_in_overlay(key, loss) {
                Some((address, name, subnet)) => {
                    let (address, subnet) = (address.to_string(), subnet.to_string());
                    say!(locale, "loss-client-in-overlay", address, subnet, name, nodes)
                }
                None => failure_detail(detail, &nodes, &tasks, locale),
            };
        }
        if let Some(mistake) = main.as_ref().and_then(|main| mistake(main, self.run.recording, locale)) {
            return mistake;
        }
        match key.failure {
            Failure::PortClosed
                if kind == Some(RequestReasonKind::NoRoutingMesh) && self.follows_new_ingress(loss) =>
            {
                say!(locale, "loss-no-ingress", nodes, entries)
            }
            Failure::PortClosed => {
                say!(locale, "loss-port-closed", nodes, entries) + &health_check_note(main, locale)
            }
            Failure::EntryStopped => say!(locale, "loss-entry-stopped", entries, nodes),
            Failure::NoBackend if source.sends_datagrams() => {
                say!(locale, "loss-no-flow-backend", nodes, entries)
            }
            Failure::NoBackend => say!(locale, "loss-no-backend", nodes, entries),
            Failure::NotListening => say!(locale, "loss-not-listening", tasks, count),
            Failure::WrongPort => say!(locale, "failure-wrong-port", task = tasks),
            Failure::Gone if kind == Some(RequestReasonKind::StaleDnsCache) => {
                say!(locale, "loss-cached", tasks, count)
            }
            Failure::Gone => say!(locale, "loss-gone", tasks, count, nodes, until = known_until()),
            Failure::NoAddress if key.at_proxy.is_some_and(|part| part.service.is_none()) => {
                say!(locale, "loss-stale-address", nodes)
            }
            Failure::NoAddress => {
                let service = self.service(key);
                say!(locale, "loss-no-address", service, nodes)
            }
            Failure::Unreachable => match known_until() {
                Some(until) => {
                    say!(locale, "loss-unreachable-until", tasks, until)
                }
                None => say!(locale, "loss-unreachable", tasks),
            },
            Failure::DatagramLost => say!(locale, "loss-datagram-lost", nodes, tasks),
            Failure::FlowExpired => say!(locale, "loss-flow-expired", nodes, tasks, count),
            Failure::FlowTooOld => {
                say!(locale, "failure-flow-too-old", entry = nodes)
            }
            Failure::Unanswered => say!(locale, "loss-unanswered", tasks),
            Failure::Ended => say!(locale, "loss-ended", tasks),
            Failure::Expired => say!(locale, "loss-expired", tasks),
            Failure::Idle => say!(locale, "loss-idle", tasks),
            Failure::ClientGone => say!(locale, "loss-client-gone", tasks),
            Failure::TooSlow if kind.is_some_and(is_of_link) => say!(locale, "loss-too-late", tasks),
            Failure::TooSlow => say!(locale, "loss-too-slow", tasks, count),
            Failure::SlowWay => say!(locale, "loss-slow-way", nodes, tasks),
            Failure::Hangs => say!(locale, "loss-hangs", tasks, count),
            Failure::QueueFull => {
                say!(locale, "loss-queue-full", tasks) + &self.port_change_note(key, locale)
            }
            Failure::EntrySilent => say!(locale, "loss-entry-silent", nodes, entries),
            Failure::NoEntry => say!(locale, "failure-no-entry"),
            Failure::NoName => say!(locale, "loss-no-name") + &health_check_note(main, locale),
        }
    }

    /// Why few tasks got all requests, if the update changed the ports.
    fn port_change_note(&self, key: &LossKey, locale: Locale) -> String {
        if self.follows_port_change(key) {
            format!(": {}", say!(locale, "loss-new-ports"))
        } else {
            String::new()
        }
    }
}

fn is_of_link(kind: RequestReasonKind) -> bool {
    use RequestReasonKind::{Firewall, LinkCut, LinkLossy, LinkSlow};
    matches!(kind, Firewall | LinkCut | LinkLossy | LinkSlow)
}

/// Why a service with running containers has no backends, if health checks are the reason.
fn health_check_note(main: Option<ReasonShare>, locale: Locale) -> String {
    match main.filter(|main| *main.reason() == RequestReason::NoReplica { awaits_health: true }) {
        Some(main) => format!(": {}", say!(locale, "loss-not-healthy", service = main.service)),
        None => String::new(),
    }
}
