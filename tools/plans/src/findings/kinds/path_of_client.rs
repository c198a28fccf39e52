//! A service that can run on several nodes mounts a path of the machine that deploys.
use from_stack::words::{list, plain};
use scenarios::profile::{Answer, Clue, Statement, data_of, local_paths};

use crate::findings::configured::ConfiguredService;
use crate::findings::{Finding, Kind, Level, Topic, settings};

pub(crate) const KIND: Kind = Kind {
    code: "path-of-client",
    level: Level::Warning,
    topic: Topic::Settings,
    meaning: &[
        "a service that can run on several nodes mounts a relative or home path, which docker does not copy to them",
    ],
    find: |evidence| settings::in_plan(evidence, rule),
};

pub(in crate::findings) fn rule(services: &[ConfiguredService<'_>]) -> Vec<Finding> {
    services.iter().filter_map(find).collect()
}

fn find(service: &ConfiguredService<'_>) -> Option<Finding> {
    let setup = service.context.setup;
    let paths = local_paths(service.after, setup);
    let (Answer::Unclear, Clue::ClientPaths(sources)) = (paths.value, paths.clue) else { return None };
    if !service.has_choice_of_nodes() {
        return None;
    }
    let (_, target) = Statement::of(service.after, setup)?.client_paths.first()?;
    let sources = plain(&list(&sources));
    let text = format!("{} mounts {sources}, which only the deploying node is known to have.", service.name);
    // A config cannot hold what a service writes.
    let change = match data_of(service.after, setup).value.matters() {
        true => "Pin the service to that node.",
        false => "Use a config, or pin the service.",
    };
    let remedy = format!(
        "{change} If all nodes have the path, write `x-swarm-sim: {{paths: everywhere}}` in the service."
    );
    Some(
        service
            .finding(&KIND, text, &["A node without the path rejects the task.", &remedy])
            .at_keys(&["volumes", target])
            .caused_by(sources),
    )
}
