//! What each command does, in a few words, for the lists of `--help`.

/// The summary of the command `name` below the words `path`, such as `node`. The path of the first word is empty.
pub(super) fn summary(path: &str, name: &str) -> Option<String> {
    let own = match (path, name) {
        ("", "config") => "Work with configs, which are files for services",
        ("", "container") => "Work with the containers of this host",
        ("", "image") => "Work with the images of this host",
        ("", "network") => "Work with networks",
        ("", "node") => "Work with the nodes of the swarm",
        ("", "secret") => "Work with secrets",
        ("", "service") => "Work with services",
        ("", "stack") => "Work with stacks, which are services from one file",
        ("", "swarm") => "Create, join or leave a swarm",
        ("", "system") => "Work with the engine of this host",
        ("", "volume") => "Work with the volumes of this host",
        ("", "version") => "Show the versions of the client and the engine",
        ("", "inspect") => "Show all details of any object",
        ("", "ps") => return summary("container", "ls"),
        ("", "images") => return summary("image", "ls"),
        ("", "rmi") => return summary("image", "rm"),
        ("", "create" | "rm") => return summary("container", name),

        ("node", "demote") => "Turn managers into workers",
        ("node", "promote") => "Turn workers into managers",
        ("node", "update") => "Change the availability, role or labels of a node",
        ("service", "rollback") => "Return a service to its previous spec",
        ("service", "scale") => "Set the number of replicas of services",
        ("service", "update") => "Change a service, and replace its tasks if needed",
        ("stack", "config") => "Print stack files as they would be deployed",
        ("stack", "deploy") => "Create or update the services of a stack",
        ("stack", "services") => "List the services of a stack",
        ("swarm", "ca") => "Show or replace the root certificate",
        ("swarm", "init") => "Create a swarm with this host as its manager",
        ("swarm", "join") => "Make this host a node of a swarm",
        ("swarm", "join-token") => "Show or replace the token with which hosts join",
        ("swarm", "leave") => "Take this host out of its swarm",
        ("swarm", "unlock") => "Unlock this manager after a restart",
        ("swarm", "unlock-key") => "Show or replace the key that unlocks managers",
        ("swarm", "update") => "Change the settings of the swarm",
        ("network", "connect") => "Attach a container to a network",
        ("network", "disconnect") => "Detach a container from a network",

        (_, "build") => "Build an image on this host",
        (_, "info") => "Show the state of this engine and of its swarm",
        (_, "kill") => "End containers at once",
        (_, "port") => "List the published ports of a container",
        (_, "pull") => "Fetch an image from its registry",
        (_, "push") => "Send an image to its registry",
        (_, "rename") => "Give a container another name",
        (_, "restart") => "Stop containers and start them again",
        (_, "run") => "Create a container and start it",
        (_, "start") => "Start stopped containers",
        (_, "stop") => "Ask containers to end",
        (_, "tag") => "Give an image another name",
        _ => return of_any_object(if path.is_empty() { "container" } else { path }, name),
    };
    Some(own.to_owned())
}

fn of_any_object(kind: &str, name: &str) -> Option<String> {
    Some(match name {
        "create" => format!("Create a {kind}"),
        "inspect" => format!("Show all details of {kind}s"),
        "logs" => format!("Show what a {kind} has printed"),
        "ls" => format!("List {kind}s"),
        "prune" => format!("Remove unused {kind}s"),
        "ps" => format!("List the tasks of {kind}s"),
        "rm" => format!("Remove {kind}s"),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::summary;
    use crate::line::usage::next_words;

    #[test]
    fn every_listed_command_has_a_summary() {
        let commands = |words: &[String]| next_words(words).into_iter().filter(|word| !word.starts_with('-'));
        for first in commands(&[]) {
            assert!(summary("", &first).is_some(), "{first}");
            for second in commands(std::slice::from_ref(&first)) {
                assert!(summary(&first, &second).is_some(), "{first} {second}");
            }
        }
    }
}
