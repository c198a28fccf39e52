//! `docker system prune`: what the engine would remove, removed with one command each.
use sim_core::model::HostId;

use super::super::job::{Job, Outcome, Stop};
use super::{Arguments, Flags, owned};

pub(super) fn system_prune(job: &mut Job<'_>, arguments: &[&str]) -> Outcome {
    let read = Arguments::read(arguments, "a all f force volumes", Flags::Anywhere)
        .filter(|read| read.rest.is_empty());
    let Some(read) = read else { return job.usage("docker system prune [--all] [--force] [--volumes]") };
    let Some(host) = job.docker_host() else { return Ok(1) };
    let (all_images, volumes) = (read.has("a all"), read.has("volumes"));
    if !read.has("f force") {
        job.print(&warning(all_images, volumes));
    }
    let before = container_ids(job, host);
    if !job.send_quietly(host, &owned(&["container", "prune", "--force"]))? {
        return Ok(1);
    }
    let after = container_ids(job, host);
    print_list(job, "Containers", &before.into_iter().filter(|id| !after.contains(id)).collect::<Vec<_>>());
    let networks = unused_networks(job, host);
    let networks = remove(job, host, "network", networks)?;
    print_list(job, "Networks", &networks);
    if volumes {
        let before = volume_names(job, host);
        job.send_quietly(host, &owned(&["volume", "prune", "--force"]))?;
        let after = volume_names(job, host);
        print_list(
            job,
            "Volumes",
            &before.into_iter().filter(|name| !after.contains(name)).collect::<Vec<_>>(),
        );
    }
    let images = remove_images(job, host, all_images)?;
    print_list(job, "Images", &images);
    job.print("Total reclaimed space: 0B\n");
    Ok(0)
}

/// The question of the client, to which the simulated user always agrees.
fn warning(all_images: bool, volumes: bool) -> String {
    let mut items = vec!["all stopped containers", "all networks not used by at least one container"];
    items.extend(volumes.then_some("all anonymous volumes not used by at least one container"));
    items.extend(match all_images {
        true => ["all images without at least one container associated to them", "all build cache"],
        false => ["all dangling images", "unused build cache"],
    });
    let list: String = items.iter().map(|item| format!("  - {item}\n")).collect();
    format!("WARNING! This will remove:\n{list}\nAre you sure you want to continue? [y/N] y\n")
}

fn print_list(job: &mut Job<'_>, kind: &str, lines: &[String]) {
    if !lines.is_empty() {
        job.print(&format!("Deleted {kind}:\n{}\n\n", lines.join("\n")));
    }
}

fn container_ids(job: &Job<'_>, host: HostId) -> Vec<String> {
    job.host_view(host).containers().into_iter().map(|details| details.container.id).collect()
}

fn volume_names(job: &Job<'_>, host: HostId) -> Vec<String> {
    job.view().volumes_of_host(host).map(|volume| volume.spec.name.clone()).collect()
}

/// The bridges of a host without a container. A manager also removes the networks of the swarm that nothing uses.
fn unused_networks(job: &Job<'_>, host: HostId) -> Vec<String> {
    let has_container = |host: HostId, network: &str| {
        let containers = job.host_view(host).containers();
        containers.iter().flat_map(|details| &details.endpoints).any(|endpoint| endpoint.network == network)
    };
    let bridges = job.host_view(host).bridges().map(|bridge| bridge.spec.name.clone());
    let mut unused: Vec<String> = bridges.filter(|name| !has_container(host, name)).collect();
    let Some(store) = job.view().store().filter(|_| job.has_role(host, "manager")) else { return unused };
    for network in
        store.networks().filter(|network| !network.spec.ingress && network.spec.driver() == "overlay")
    {
        let mut of_services = store.services().flat_map(|service| &service.spec.task.networks);
        let mut of_tasks =
            store.tasks().filter(|task| !task.status.state.is_terminal()).flat_map(|task| &task.networks);
        let is_used = of_services.any(|attachment| attachment.network == network.id)
            || of_tasks.any(|attachment| attachment.network.id == network.id)
            || job.hosts().into_iter().any(|host| has_container(host, network.name()));
        unused.extend((!is_used).then(|| network.name().to_owned()));
    }
    unused
}

/// Removes objects of a kind by their names, and returns the names of those that are gone.
fn remove(job: &mut Job<'_>, host: HostId, kind: &str, names: Vec<String>) -> Result<Vec<String>, Stop> {
    let mut removed = Vec::new();
    for name in names {
        if job.send_quietly(host, &owned(&[kind, "rm", &name]))? {
            removed.push(name);
        }
    }
    Ok(removed)
}

/// Removes the images without a container: all, or those without a name. Returns the lines that say so.
fn remove_images(job: &mut Job<'_>, host: HostId, all: bool) -> Result<Vec<String>, Stop> {
    let containers = job.host_view(host).containers();
    let mut lines = Vec::new();
    for image in job.host_view(host).images() {
        let is_used = containers.iter().any(|details| details.image_id.ends_with(&image.id));
        if is_used || !all && !image.name.is_empty() {
            continue;
        }
        let reference = if image.name.is_empty() { &image.id } else { &image.name };
        if job.send_quietly(host, &owned(&["image", "rm", reference]))? {
            lines.extend((!image.name.is_empty()).then(|| format!("untagged: {}", image.name)));
            let is_gone = job.host_view(host).image(&image.id).is_none();
            lines.extend(is_gone.then(|| format!("deleted: sha256:{}", image.id)));
        }
    }
    Ok(lines)
}
