//! A configuration file names a service, and the name does not lead there.
use from_stack::inputs::SourceView;
use scenarios::sites::calls::Directory;
use sim_core::kernel::SortedSet;
use sim_core::model::command::ServiceCreate;

use super::{Flaw, KIND, Mention, MentionCheck, share_network};
use crate::findings::reach::{Layout, full_name};
use crate::findings::{Finding, Level};

/// The findings about hosts in configuration files, each with the full names of the caller and the callee. They are
/// warnings, as a program may not use all of a file.
pub(super) fn check<'a>(after: &Layout<'a>, before: &Layout<'a>) -> Vec<([&'a str; 2], Finding)> {
    after.sources.iter().flat_map(|source| check_stack(*source, after, before)).collect()
}

fn check_stack<'a>(
    source: SourceView<'a>,
    after: &Layout<'a>,
    before: &Layout<'a>,
) -> Vec<([&'a str; 2], Finding)> {
    let [now, earlier] = [after, before].map(|layout| Directory::of(&layout.services));
    let callers = || source.deploy.services.iter();
    let mut findings = Vec::new();
    for (caller, file) in
        callers().flat_map(|caller| source.config_files(caller).into_iter().map(move |file| (caller, file)))
    {
        // Services often share a file of which each uses a part.
        let is_exclusive = || {
            let mut others = callers().filter(|other| full_name(other) != full_name(caller));
            file.target.is_some()
                && others.all(|other| {
                    source.config_files(other).iter().all(|other_file| other_file.name != file.name)
                })
        };
        let mut checked_callees = SortedSet::new();
        for (host, port) in file.hosts() {
            let callee = now.find(caller, host);
            let old = before.service(full_name(caller)).and_then(|old| earlier.find(old, host));
            let old = old.filter(|(_, resolves)| *resolves);
            let Some((intended, resolves)) = callee.or(old) else { continue };
            let has_hostname = |other: &&ServiceCreate| {
                other.spec.task.container.hostname.eq_ignore_ascii_case(host) && share_network(other, caller)
            };
            if old.is_none() && (resolves || port.is_none() || !is_exclusive())
                || !checked_callees.insert(full_name(intended))
                || after.services.iter().any(has_hostname)
            {
                continue;
            }
            let host = host.strip_prefix("tasks.").unwrap_or(host).to_ascii_lowercase();
            let [mention, old_mention] = [callee, old].map(|callee| Mention {
                caller,
                setting: format!("The {}", file.name),
                host: host.clone(),
                port,
                callee,
            });
            let check = MentionCheck {
                layout: after,
                before,
                mention: &mention,
                old_mentions: &[&old_mention],
                siblings: &[],
            };
            if let Some(Flaw { subject, text, remedy, .. }) = check.flaw() {
                let finding =
                    after.finding(&KIND, Level::Warning, caller, &[file.key], (text, remedy)).about(&subject);
                findings.push(([full_name(caller), full_name(intended)], finding));
            }
        }
    }
    findings
}
