//! Programs that the kernel kills for lack of memory. Docker's own output only shows the exit code 137.
use sim_core::Recording;
use sim_core::kernel::{SortedMap, SortedSet};
use sim_core::model::{Fact, FactRecord, HostId, MemoryShare, OomKill, OomScope, Subject, size_text};

use super::Remark;
use crate::analysis::series::{Merger, Series};
use crate::say;
use crate::wording::locale::Locale;

/// A warning for each series of kills of one service at the same limit, or on the same host.
pub(super) fn remarks(events: &[&FactRecord], recording: &Recording, locale: Locale) -> Vec<Remark> {
    let mut merger = Merger::new();
    let mut shares = Vec::new();
    let mut full_hosts: SortedMap<_, SortedSet<HostId>> = SortedMap::new();
    for record in events {
        if let Fact::MemoryInUse(share) = record.fact {
            shares.push(share);
        }
        let Fact::OutOfMemory(kill) = &record.fact else { continue };
        let service = recording.census.task(kill.task).and_then(|task| task.service);
        let host = (kill.scope == OomScope::Host).then_some(kill.host);
        full_hosts.entry(service).or_default().extend(host);
        let key = (service, host, kill.available_bytes, kill.is_child);
        merger.add(key, (record.time, kill.task, (kill, std::mem::take(&mut shares))), |_| true);
    }
    let mut remarks = Vec::new();
    for series in &merger.series {
        let (kill, _) = series.first;
        let mut remark = remark(series, recording, locale);
        // A short answer has only the first warning about a service, so that one counts the other hosts.
        if kill.scope == OomScope::Host {
            let service = recording.census.task(kill.task).and_then(|task| task.service);
            let count = full_hosts.remove(&service).map_or(0, |hosts| hosts.len() - 1);
            if count > 0 && service.is_some() {
                remark.sentence += &format!("; {}", say!(locale, "memory-other-hosts", count));
            }
        }
        remarks.push(remark);
    }
    remarks
}

/// `the kernel kills web.1 at the memory limit of 200 MiB`. `who` names the tasks.
pub(crate) fn kill_clause(kill: &OomKill, who: &str, recording: &Recording, locale: Locale) -> String {
    let available = size(kill.available_bytes);
    let used = size(kill.used_bytes);
    let victim = say!(locale, "memory-victim", who, child = kill.is_child);
    if kill.scope == OomScope::Host {
        let host = recording.census.names().host(kill.host);
        say!(locale, "memory-host", host, available, victim, used)
    } else {
        let wanted = (used != available).then_some(&used);
        say!(locale, "memory-limit", victim, available, wanted)
    }
}

fn size(bytes: u64) -> String {
    size_text(i64::try_from(bytes).unwrap_or(i64::MAX))
}

fn remark(series: &Series<(&OomKill, Vec<MemoryShare>)>, recording: &Recording, locale: Locale) -> Remark {
    let (kill, shares) = &series.first;
    let replicas = series.replicas(recording, locale);
    let what = kill_clause(kill, &replicas.text, recording, locale);
    let mut about = series.subjects();
    about.extend((kill.scope == OomScope::Host).then_some(Subject::Host(kill.host)));
    let rest = match kill.is_child {
        true => format!("; {}", say!(locale, "memory-keeps-running", count = replicas.distinct)),
        false => String::new(),
    };
    let holder = |share: &MemoryShare| {
        format!("{} ({})", recording.census.task_name(share.task), size(share.used_bytes))
    };
    let holders: Vec<String> = shares.iter().map(holder).collect();
    let repetitions = series.repetitions(replicas.distinct, locale);
    let first = series.until != series.since;
    let others = match holders.len() {
        0 => String::new(),
        MemoryShare::RECORDED_MAX => {
            format!("; {}", say!(locale, "memory-largest", first, holders = locale.conjoin(&holders)))
        }
        _ => format!("; {}", say!(locale, "memory-rest", first, holders = locale.conjoin(&holders))),
    };
    let sentence = format!("{what}{rest}{repetitions}{others}");
    Remark { at: series.since, sentence, is_warning: true, about, fix: None, notice: None }
}
