//! What proxies learn at their polls, and what they complain about. The tasks of one proxy say each thing once.

use std::sync::Arc;

use sim_core::Recording;
use sim_core::kernel::{SimTime, SortedMap, SortedSet};
use sim_core::metrics::ObjectIndex;
use sim_core::model::{Fact, FactRecord, ProxyFact, ProxyProblem, ServiceId, Subject, TaskId};
use sim_core::proxy::Reviewer;
use sim_core::proxy::traefik::labels::TraefikLabels;
use sim_core::proxy::traefik::version::Version;

use super::Remark;
use crate::analysis::proxy_notices::ProxyNotice;
use crate::say;
use crate::wording::locale::Locale;
use crate::wording::proxy_words::{proxy_name, sentence};
use crate::wording::words::TaskNames;

/// The most changes of one service's tasks, and the most failures of polls, that are told for a proxy.
const REPEATS_MAX: usize = 6;

/// Collects the remarks, and remembers what they have said so far. A proxy is known by the name of its service.
struct ProxyRemarks<'a> {
    objects: &'a ObjectIndex,
    recording: &'a Recording,
    locale: Locale,
    names: TaskNames<'a>,
    remarks: Vec<Remark>,
    /// The latest list for each service, and how many there were.
    lists: SortedMap<(String, ServiceId), (&'a [TaskId], usize)>,
    /// The services that a proxy listed for the first time at one instant.
    found: SortedMap<(SimTime, String), Vec<ServiceId>>,
    /// Why the polls of a proxy fail, the task that was named, and how often they have begun to.
    failing: SortedMap<String, (Option<(ProxyProblem, TaskId)>, usize)>,
    /// What each proxy has said about each service, by their names.
    complaints: SortedSet<(String, Option<String>, Complaint)>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Complaint {
    /// A problem, and the name of what it concerns.
    Notice(ProxyProblem, Arc<str>),
    UnreadLabel {
        label: String,
        version: String,
    },
}

pub(super) fn remarks(events: &[&FactRecord], recording: &Recording, locale: Locale) -> Vec<Remark> {
    let objects = &recording.census;
    let mut collector = ProxyRemarks {
        objects,
        recording,
        locale,
        names: TaskNames::new(objects),
        remarks: Vec::new(),
        lists: SortedMap::new(),
        found: SortedMap::new(),
        failing: SortedMap::new(),
        complaints: SortedSet::new(),
    };
    for record in events {
        if let Fact::Proxy(fact) = &record.fact {
            collector.add(record.time, fact);
        }
    }
    for ((at, proxy), services) in collector.found {
        let names = locale.enumerate(services.iter().map(|service| objects.service_name(*service))).text;
        let about = services.into_iter().map(Subject::Service).collect();
        collector.remarks.push(Remark {
            at,
            sentence: say!(locale, "proxy-finds", proxy, names),
            is_warning: false,
            about,
            fix: None,
            notice: None,
        });
    }
    collector.remarks
}

impl<'a> ProxyRemarks<'a> {
    fn add(&mut self, at: SimTime, fact: &'a ProxyFact) {
        if let ProxyFact::Lists { proxy, service, tasks } = fact {
            self.unread_labels(at, *proxy, *service);
            self.add_list(at, *proxy, *service, tasks);
        } else if let ProxyFact::PollFails { proxy, problem, keeps_routes } = *fact {
            let (failing, count) = self.failing.entry(proxy_name(proxy, self.objects)).or_default();
            if failing.is_none_or(|(known, _)| known != problem) && *count < REPEATS_MAX {
                *failing = Some((problem, proxy));
                *count += 1;
                let text = sentence(problem, &self.names.name(proxy), None, "", self.locale);
                let routes = match keeps_routes {
                    _ if problem == ProxyProblem::NotOnManager => say!(self.locale, "proxy-gets-no-routes"),
                    true => say!(self.locale, "proxy-keeps-routes"),
                    false => say!(self.locale, "proxy-drops-routes"),
                };
                let sentence = format!("{text}: {routes}");
                self.remarks.push(Remark {
                    at,
                    sentence,
                    is_warning: true,
                    about: about(proxy, None),
                    fix: None,
                    notice: None,
                });
            }
        } else if let ProxyFact::PollSucceeds { proxy } = *fact {
            let (failing, _) = self.failing.entry(proxy_name(proxy, self.objects)).or_default();
            if failing.take_if(|(_, named)| *named == proxy).is_some() {
                let sentence = say!(self.locale, "proxy-lists-again", proxy = self.names.name(proxy));
                self.remarks.push(Remark {
                    at,
                    sentence,
                    is_warning: false,
                    about: about(proxy, None),
                    fix: None,
                    notice: None,
                });
            }
        } else if let ProxyFact::Notices { proxy, service, problem, name } = fact {
            service.iter().for_each(|service| self.unread_labels(at, *proxy, *service));
            let notice = ProxyNotice { service: *service, problem: *problem, name: name.clone() };
            self.add_notice(at, *proxy, notice);
        }
    }

    fn add_notice(&mut self, at: SimTime, task: TaskId, notice: ProxyNotice) {
        let proxy = proxy_name(task, self.objects);
        let service = notice.service.map(|service| self.objects.service_name(service));
        if self.complaints.insert((
            proxy.clone(),
            service.clone(),
            Complaint::Notice(notice.problem, notice.name.clone()),
        )) {
            self.remarks.push(Remark {
                at,
                sentence: sentence(notice.problem, &proxy, service.as_deref(), &notice.name, self.locale),
                is_warning: notice.is_warning(),
                about: about(task, notice.service),
                fix: None,
                notice: Some(notice),
            });
        }
    }

    /// Names the labels of a service for which Traefik is too old. A real one logs nothing about them.
    fn unread_labels(&mut self, at: SimTime, proxy: TaskId, service: ServiceId) {
        let proxy_service = proxy_name(proxy, self.objects);
        let name = self.objects.service_name(service);
        let spec = |name| self.recording.specs.until(name, at).next_back();
        let Some((container, spec)) =
            spec(&proxy_service).map(|proxy_spec| &proxy_spec.task.container).zip(spec(&name))
        else {
            return;
        };
        let setup = self.recording.setup.proxy_of(&container.image);
        if setup
            .is_none_or(|setup| Reviewer::new(setup, container).settings().reads_swarm_labels != Some(false))
        {
            return;
        }
        for (label, instead) in TraefikLabels::unread(&spec.annotations.labels) {
            // An image without a known version has the flags of Traefik 2.
            let version = Version::of(&container.image).map_or("2".to_owned(), |version| version.to_string());
            let first = Version::SWARM_LABELS.to_string();
            let text = say!(
                self.locale,
                "proxy-unread-label",
                proxy = &proxy_service,
                service = &name,
                label,
                version,
                first,
                instead
            );
            let complaint = Complaint::UnreadLabel { label: label.to_string(), version };
            if self.complaints.insert((proxy_service.clone(), Some(name.clone()), complaint)) {
                let recording = self.recording;
                let lost = recording.facts.iter().filter(|record| {
                    recording.proxy_failure(record.id).is_some_and(|failure| failure.service == Some(service))
                });
                let about = lost.map(|record| record.fact.subject());
                let about = about.chain([Subject::Task(proxy), Subject::Service(service)]).collect();
                self.remarks.push(Remark {
                    at,
                    sentence: text,
                    is_warning: true,
                    about,
                    fix: None,
                    notice: None,
                });
            }
        }
    }

    /// Notes the tasks that a proxy lists for a service. The first list goes to `found`, and changes get a remark.
    fn add_list(&mut self, at: SimTime, proxy: TaskId, service: ServiceId, tasks: &'a [TaskId]) {
        let name = proxy_name(proxy, self.objects);
        let (known, count) = self.lists.entry((name.clone(), service)).or_default();
        if std::mem::replace(known, tasks) == tasks {
            return;
        }
        *count += 1;
        if *count == 1 {
            return self.found.entry((at, name)).or_default().push(service);
        }
        if *count > REPEATS_MAX + 1 {
            return;
        }
        let last = *count > REPEATS_MAX;
        let listed = (!tasks.is_empty()).then(|| self.names.list(tasks.iter().copied(), self.locale).text);
        let about = about(proxy, Some(service));
        let service = self.objects.service_name(service);
        let sentence = say!(self.locale, "proxy-lists", name, listed, service, last);
        self.remarks.push(Remark { at, sentence, is_warning: false, about, fix: None, notice: None });
    }
}

fn about(proxy: TaskId, service: Option<ServiceId>) -> Vec<Subject> {
    [Subject::Task(proxy)].into_iter().chain(service.map(Subject::Service)).collect()
}
