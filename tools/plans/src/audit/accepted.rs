//! The risks that the stack files and the command line accept.
use from_stack::error::PlanError;
use from_stack::inputs::ReadStack;
use from_stack::words::{key, list, plain};
use sim_core::kernel::SortedSet;

use crate::findings::accept::{Acceptance, Accepted};
use crate::findings::risks;

/// What is accepted in all stacks of an audit. Services have their full names.
#[derive(Clone, Debug, Default)]
pub(super) struct AcceptedRisks {
    /// Each service with a code that is accepted for it.
    of_services: SortedSet<(String, &'static str)>,
    /// The codes that are accepted for the swarm itself: those that name no service.
    of_swarm: SortedSet<&'static str>,
    /// A sentence for each word in the files that accepts nothing.
    pub(super) mistakes: Vec<String>,
}

impl AcceptedRisks {
    /// Adds what the files of a stack accept.
    pub(super) fn add_files(&mut self, read: &ReadStack) {
        let stack = &read.deploy.stack;
        let accepted = Accepted::of(&read.stack);
        for Acceptance { service, code } in accepted.kinds {
            let names = read.objects.services.iter().map(|spec| &spec.name);
            let meant =
                names.filter(|name| service.as_deref().is_none_or(|service| service == key(stack, name)));
            self.of_services.extend(meant.map(|name| (name.clone(), code)));
            self.of_swarm.extend(service.is_none().then_some(code));
        }
        for (service, error) in accepted.mistakes {
            let owner = plain(service.as_ref().unwrap_or(stack));
            self.mistakes.push(format!("Ignored in `accept` of {owner}: {error}"));
        }
    }

    /// Adds the values of `--accept`. `services` has the full name of each service, and its stack. A value names a service with or
    /// without its stack, and fails if there is none of that name.
    pub(super) fn add_flags(
        &mut self,
        flags: &[Acceptance],
        services: &[(&str, &str)],
    ) -> Result<(), PlanError> {
        for Acceptance { service, code } in flags {
            let is_meant = |(name, stack): &&(&str, &str)| {
                service.as_deref().is_none_or(|service| service == *name || service == key(stack, name))
            };
            let meant: Vec<&str> = services.iter().filter(is_meant).map(|(name, _)| *name).collect();
            match service {
                Some(unknown) if meant.is_empty() => {
                    let names: Vec<&str> = services.iter().map(|(name, _)| *name).collect();
                    let problem =
                        format!("--accept names `{}`, but there is no such service", plain(unknown));
                    return Err(PlanError::refused(
                        problem,
                        format!("the services are {}", plain(&list(&names))),
                    ));
                }
                Some(_) => {}
                None => _ = self.of_swarm.insert(*code),
            }
            self.of_services.extend(meant.into_iter().map(|name| (name.to_owned(), *code)));
        }
        Ok(())
    }

    /// True if risks with this code are accepted for a service, or for the swarm if there is none.
    pub(super) fn has(&self, service: Option<&str>, code: &str) -> bool {
        match service {
            Some(service) => {
                self.of_services.iter().any(|(name, kind)| name == service && risks::is_same(kind, code))
            }
            None => self.of_swarm.iter().any(|kind| risks::is_same(kind, code)),
        }
    }

    /// True if risks with this code are accepted for all these services, or for the swarm if there are none.
    pub(super) fn has_all(&self, services: &SortedSet<String>, code: &str) -> bool {
        if services.is_empty() {
            return self.has(None, code);
        }
        services.iter().all(|name| self.has(Some(name), code))
    }
}
