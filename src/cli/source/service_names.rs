//! The names by which a command line can refer to the services of a stack.
//!
//! Commands differ in the default name of a stack, so `web` in `home/site.yml` is printed as `web`, `site_web` or
//! `home_web`. Each command accepts all of them.
use super::{LoadedStack, names};

/// The services of a stack, and the names that the stack has in any command.
#[derive(Clone, Debug, Default)]
pub(crate) struct ServiceNames {
    /// The services as the files name them.
    keys: Vec<String>,
    stacks: Vec<String>,
}

impl ServiceNames {
    pub(crate) fn of(stack: &LoadedStack) -> Self {
        let mut stacks = names::candidates(&stack.paths[0]);
        stacks.extend([stack.folder_name(), names::COMPARED_STACK.to_owned()]);
        stacks.extend(stack.name.clone());
        ServiceNames {
            keys: from_stack::inputs::outline::service_keys(&stack.files, &stack.client()),
            stacks,
        }
    }

    /// The service as the files name it: `web` for `site_web`. None if the stack has no service of this name.
    pub(crate) fn key(&self, name: &str) -> Option<&str> {
        self.find(name).or_else(|| self.stacks.iter().find_map(|stack| self.find_in(stack, name)))
    }

    /// The name that a service or task has if the stack is deployed as `stack`: `home_web.2` for `web.2`. Any other name
    /// stays as it is.
    pub(crate) fn deployed_as(&self, stack: &str, name: &str) -> String {
        // The name of a service can have dots, too.
        let ends = std::iter::once(name.len()).chain(name.rmatch_indices('.').map(|(at, _)| at));
        for (service, task) in ends.map(|end| name.split_at(end)) {
            if let Some(key) = self.find_in(stack, service).or_else(|| self.key(service)) {
                return format!("{stack}_{key}{task}");
            }
        }
        name.to_owned()
    }

    fn find(&self, key: &str) -> Option<&str> {
        self.keys.iter().map(String::as_str).find(|known| *known == key)
    }

    fn find_in(&self, stack: &str, name: &str) -> Option<&str> {
        self.find(name.strip_prefix(stack)?.strip_prefix('_')?)
    }
}
