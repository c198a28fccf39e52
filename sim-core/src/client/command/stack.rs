//! `docker stack`: commands that look at what exists before they decide what to ask for.
mod local;

use std::collections::BTreeMap;
use std::fmt::Write;
use std::sync::Arc;

use super::{CommandRun, changes, image_warning};
use crate::client::natural::natural_order;
use crate::client::plan::{Ask, OwnHost};
use crate::client::table::TextTable;
use crate::client::{DisplayContext, service_table, task_table};
use crate::kernel::{SimDuration, SortIndirect, StateDigest};
use crate::model::command::{
    DockerCommand, Listing, ResolveImage, STACK_IMAGE_LABEL, STACK_LABEL, ServiceCreate, StackCommand,
    StackDeploy,
};
use crate::model::details::{Action, DockerError, ErrorKind, ObjectChange, ObjectKind};
use crate::model::{Annotations, File, FileKind, FileSpec, Network};
use crate::protocol::{ApiRead, ApiResponse, ApiWrite, Filters, HostRequest, ServiceListing};

/// The columns of `docker stack ls`.
pub(in crate::client) const COLUMNS: [(&str, &str); 2] = [("Name", "NAME"), ("Services", "SERVICES")];

/// What the client prints on a host that is not a manager.
const NOT_A_MANAGER: &str = "this node is not a swarm manager. Use \"docker swarm init\" or \"docker swarm join\" to connect this node to swarm and try again";

/// The progress of a `docker stack` command, and the objects that it has listed.
#[derive(Clone, Debug, Default, StateDigest)]
#[digest(debug)]
pub(super) struct StackRun {
    /// The steps that are over.
    steps: usize,
    networks: Vec<Arc<Network>>,
    files: Vec<Arc<File>>,
    services: Vec<ServiceListing>,
    /// What the registry answers about the image of each service.
    images: Vec<ImageAnswer>,
    /// What could not be removed.
    failures: String,
}

/// What a registry answers about the image of a service.
#[derive(Clone, Debug)]
struct ImageAnswer {
    /// The service with the digest and the platforms of the image.
    service: ServiceCreate,
    /// False if the registry does not have the image.
    is_known: bool,
    takes: SimDuration,
}

/// The filter for the objects of a stack.
fn of_stack(stack: &str) -> Filters {
    vec![("label".to_owned(), format!("{STACK_LABEL}={stack}"))]
}

fn with_filters(mut listing_filters: Filters, stack: &str) -> Filters {
    listing_filters.extend(of_stack(stack));
    listing_filters
}

impl StackRun {
    /// Prepares a command. The registry is asked about images once a service needs it, and answers as it would now.
    pub(super) fn of(command: &DockerCommand, host: &dyn OwnHost) -> Option<Self> {
        let DockerCommand::Stack(command) = command else { return None };
        let StackCommand::Deploy(deploy) = command else { return Some(StackRun::default()) };
        let images = deploy.services.iter().map(|create| {
            let mut service = create.clone();
            let container = &create.spec.task.container;
            service.set_platforms(host.platforms(&container.image));
            let (digest, takes) = host.ask_registry(&container.image, container.pull_options.is_some());
            service.set_digest(digest);
            ImageAnswer { service, is_known: digest.is_some(), takes }
        });
        Some(StackRun { images: images.collect(), ..StackRun::default() })
    }

    pub(super) fn service(&self, name: &str) -> Option<&ServiceListing> {
        self.services.iter().find(|listed| listed.service.name() == name)
    }
}

impl CommandRun {
    /// Adds the requests of the next step once all earlier ones are answered.
    pub(super) fn continue_stack(&mut self) {
        let command = self.command.clone();
        let Some(DockerCommand::Stack(command)) = command.as_deref() else { return };
        let ends_with_error = !matches!(command, StackCommand::Remove { .. });
        while self.waiting.is_empty() && (!ends_with_error || self.errors.is_empty()) {
            let Some(run) = &mut self.stack else { return };
            run.steps += 1;
            let step = run.steps;
            let requests = match command {
                StackCommand::Deploy(deploy) => self.step_of_deployment(deploy, step),
                StackCommand::Remove { stacks } => self.step_of_removal(stacks, step),
                StackCommand::List(_) if step == 1 => {
                    let filters = vec![("label".to_owned(), STACK_LABEL.to_owned())];
                    Some(vec![ApiRead::ListServices(filters).into()])
                }
                StackCommand::Services { stack, listing } if step == 1 => {
                    let filters = with_filters(listing.filters.clone(), stack);
                    Some(vec![ApiRead::ListServices(filters).into()])
                }
                StackCommand::Tasks { stack, listing } if step == 1 => {
                    let filters = with_filters(listing.filters.clone(), stack);
                    Some(vec![ApiRead::ListTasks(filters).into()])
                }
                StackCommand::Config { text } if step == 1 => {
                    self.stdout.push_str(text);
                    None
                }
                StackCommand::List(_)
                | StackCommand::Services { .. }
                | StackCommand::Tasks { .. }
                | StackCommand::Config { .. } => None,
            };
            let Some(requests) = requests else { return self.stack = None };
            self.waiting.extend(requests);
        }
    }

    /// The requests of a step, in the client's order. None after the last one.
    fn step_of_deployment(&mut self, deploy: &StackDeploy, step: usize) -> Option<Vec<Ask>> {
        let run = self.stack.as_mut().expect("it is running");
        let list_services = || ApiRead::ListServices(of_stack(&deploy.stack)).into();
        Some(match step {
            1 => {
                self.remarks.push_str(&deploy.warnings);
                vec![HostRequest::Info.into()]
            }
            2 if deploy.prune => vec![list_services()],
            3 if deploy.prune => {
                let is_kept =
                    |name: &str| deploy.services.iter().any(|create| create.spec.annotations.name == name);
                let names = run.services.iter().map(|listed| listed.service.name().to_owned());
                let mut names: Vec<String> = names.filter(|name| !is_kept(name)).collect();
                names.sort_indirect();
                names.into_iter().map(|service| ApiWrite::RemoveService { service }.into()).collect()
            }
            4 => vec![ApiRead::ListNetworks(Filters::new()).into()],
            5 => {
                let has = |name: &String| run.networks.iter().any(|network| network.name() == name);
                if let Some(missing) = deploy.external_networks.iter().find(|name| !has(name)) {
                    if self.bridges.iter().any(|bridge| bridge.spec.name == *missing) {
                        self.fail(ErrorKind::Invalid, format!(
                            "network {missing:?} is declared as external, but it is not in the right scope: \"local\" instead of \"swarm\""
                        ));
                        return Some(Vec::new());
                    }
                    let error = format!(
                        "network {missing:?} is declared as external, but could not be found. You need to create a swarm-scoped network before the stack is deployed"
                    );
                    self.errors.push(DockerError::missing(ObjectKind::Network, missing, error));
                    return Some(Vec::new());
                }
                let is_in_stack = |network: &&Arc<Network>| {
                    network.spec.annotations.labels.get(STACK_LABEL) == Some(&deploy.stack)
                };
                let of_swarm = run.networks.iter().filter(is_in_stack).map(|network| network.name());
                let known: Vec<&str> =
                    of_swarm.chain(local::of_stack(&self.bridges, &deploy.stack)).collect();
                let new = deploy.networks.iter().filter(|spec| !known.contains(&&*spec.annotations.name));
                new.map(local::creation).collect()
            }
            6 => FileKind::ALL.map(|kind| ApiRead::ListFiles(kind, Filters::new()).into()).into(),
            7 => {
                let exists = |kind, name: &str| {
                    run.files.iter().any(|file| file.spec.kind == kind && file.name() == name)
                };
                let request = |spec: &FileSpec| {
                    let exists = exists(spec.kind, &spec.annotations.name);
                    let spec = Box::new(spec.clone());
                    if exists { ApiWrite::UpdateFile(spec) } else { ApiWrite::CreateFile(spec) }.into()
                };
                deploy.files.iter().map(request).collect()
            }
            8 => {
                if let Some(error) = missing_file(deploy, &run.files) {
                    self.errors.push(error);
                    return Some(Vec::new());
                }
                vec![list_services()]
            }
            9 => {
                let services = deploy.services.iter().zip(&run.images);
                let requests: Vec<ServiceRequests> =
                    services.map(|(create, answer)| requests_for(create, answer, run, deploy)).collect();
                self.remarks.extend(requests.iter().map(|requests| requests.warning.as_str()));
                requests.into_iter().flat_map(|requests| requests.asks).collect()
            }
            2 | 3 => Vec::new(),
            _ => return None,
        })
    }

    /// For each stack, one step lists its objects, and the next one removes them.
    fn step_of_removal(&mut self, stacks: &[String], step: usize) -> Option<Vec<Ask>> {
        let run = self.stack.as_mut().expect("it is running");
        if step.is_multiple_of(3) {
            let stack = &stacks[step / 3 - 1];
            let failures = std::mem::take(&mut run.failures);
            if !failures.is_empty() {
                self.fail(
                    ErrorKind::Other,
                    format!("{failures}failed to remove some resources from stack: {stack}"),
                );
            }
            return Some(Vec::new());
        }
        let stack = stacks.get(step / 3)?;
        if step % 3 == 1 {
            let filters = || of_stack(stack);
            return Some(vec![
                ApiRead::ListServices(filters()).into(),
                ApiRead::ListNetworks(filters()).into(),
                ApiRead::ListFiles(FileKind::Secret, filters()).into(),
                ApiRead::ListFiles(FileKind::Config, filters()).into(),
            ]);
        }
        let (services, files, networks) = (
            std::mem::take(&mut run.services),
            std::mem::take(&mut run.files),
            std::mem::take(&mut run.networks),
        );
        let bridges: Vec<Ask> = local::of_stack(&self.bridges, stack).map(local::removal).collect();
        if services.len() + files.len() + networks.len() + bridges.len() == 0 {
            let _ = writeln!(self.remarks, "Nothing found in stack: {stack}");
        }
        let mut names: Vec<String> = services.iter().map(|listed| listed.service.name().to_owned()).collect();
        names.sort_indirect();
        let services = names.into_iter().map(|service| ApiWrite::RemoveService { service });
        let file =
            |file: &Arc<File>| ApiWrite::RemoveFile { kind: file.spec.kind, file: file.name().to_owned() };
        let networks =
            networks.iter().map(|network| ApiWrite::RemoveNetwork { network: network.name().to_owned() });
        Some(services.chain(files.iter().map(file)).chain(networks).map(Ask::from).chain(bridges).collect())
    }

    /// Continues a deployment only if the node is a manager.
    pub(super) fn check_manager(&mut self, is_manager: bool) {
        if !is_manager {
            self.fail(ErrorKind::Unavailable, NOT_A_MANAGER);
        }
    }

    /// What the client prints before it sends a request.
    pub(super) fn announce(&mut self, ask: &Ask) {
        let Some(run) = &self.stack else { return };
        let change = if let Ask::Swarm(request, _) = ask {
            changes::requested(request, self.seed)
        } else {
            local::change(ask)
        };
        let Some(ObjectChange { action, kind, name, .. }) = change else { return };
        let line = match action {
            Action::Create => format!("Creating {kind} {name}"),
            Action::Update if matches!(kind, ObjectKind::File(_)) => return,
            Action::Update => {
                let id = run.service(&name).map(|listed| listed.service.id.text(self.seed));
                format!("Updating {kind} {name} (id: {})", id.unwrap_or_default())
            }
            Action::Remove => format!("Removing {kind} {name}"),
        };
        let _ = writeln!(self.stdout, "{line}");
    }

    /// Learns from an answer, or prints it.
    pub(super) fn stack_answered(
        &mut self,
        command: &StackCommand,
        response: ApiResponse,
        view: DisplayContext,
    ) {
        match (command, response) {
            (StackCommand::List(listing), ApiResponse::Services(services)) => {
                self.print_list(stack_table(&services, listing));
            }
            (StackCommand::Services { stack, .. }, ApiResponse::Services(services))
                if services.is_empty() =>
            {
                let _ = writeln!(self.remarks, "Nothing found in stack: {stack}");
            }
            (StackCommand::Services { listing, .. }, ApiResponse::Services(services)) => {
                self.print_list(service_table(&services, listing, view));
            }
            (StackCommand::Tasks { stack, .. }, ApiResponse::Tasks(tasks)) if tasks.tasks.is_empty() => {
                self.fail(ErrorKind::NotFound, format!("nothing found in stack: {stack}"));
            }
            (StackCommand::Tasks { listing, .. }, ApiResponse::Tasks(tasks)) => {
                self.print_list(task_table(&tasks, listing, view));
            }
            (_, response) => {
                let Some(run) = &mut self.stack else { return };
                match response {
                    ApiResponse::Services(services) => run.services = services,
                    ApiResponse::Networks(networks) => run.networks = networks,
                    ApiResponse::Files(files) => run.files.extend(files),
                    ApiResponse::Done
                    | ApiResponse::ServiceCreated(_)
                    | ApiResponse::RoleUnchanged(_)
                    | ApiResponse::Tasks(_)
                    | ApiResponse::ServiceDetails(_)
                    | ApiResponse::NetworkCreated(_)
                    | ApiResponse::NetworkDetails(_)
                    | ApiResponse::Nodes(_)
                    | ApiResponse::NodeDetails(_)
                    | ApiResponse::Swarm(_)
                    | ApiResponse::FileCreated(_)
                    | ApiResponse::FileDetails(_) => {}
                }
            }
        }
    }

    /// A command ends if it cannot list what exists, and a deployment at its first error. What cannot be removed does not keep the rest from being removed.
    pub(super) fn stack_refused(&mut self, error: DockerError) {
        let Some(attempt) = error.attempt.clone() else {
            (self.waiting, self.stack) = Default::default();
            return self.errors.push(error);
        };
        if attempt.action != Action::Remove {
            self.waiting.clear();
            let error = self.refusal_of_local_network(&error).unwrap_or(error);
            return self.errors.push(error.with_context(format!("failed to {attempt}")));
        }
        let failure = format!("Failed to {attempt}: {}\n", error.printed);
        match (self.command.as_deref(), &mut self.stack) {
            (Some(DockerCommand::Stack(StackCommand::Remove { .. })), Some(run)) => {
                run.failures.push_str(&failure)
            }
            _ => self.remarks.push_str(&failure),
        }
    }
}

/// The requests for one service, and the client's warning about its image.
struct ServiceRequests {
    asks: Vec<Ask>,
    warning: String,
}

/// The client may ask the registry about the image first. Otherwise, the digest from the last deployment stays, because
/// the service would be updated for nothing without it.
fn requests_for(
    create: &ServiceCreate,
    answer: &ImageAnswer,
    run: &StackRun,
    deploy: &StackDeploy,
) -> ServiceRequests {
    let known = run.service(&create.spec.annotations.name).map(|listed| &listed.service.spec.annotations);
    let image = |annotations: &Annotations| annotations.labels.get(STACK_IMAGE_LABEL).cloned();
    let has_same_image = known.is_some_and(|known| image(known) == image(&create.spec.annotations));
    let asks_registry = match deploy.resolve_image {
        ResolveImage::Always => true,
        ResolveImage::Changed => !has_same_image,
        ResolveImage::Never => false,
    };
    let registry = (asks_registry && !answer.takes.is_zero()).then_some(Ask::Registry(answer.takes));
    let create = Box::new(if asks_registry { answer.service.clone() } else { create.clone() });
    // Only an update shows the warnings of the engine.
    let warns = known.is_some() && asks_registry && !answer.is_known;
    let warning = if warns { image_warning(&create.spec.task.container.image) } else { String::new() };
    let request = match known {
        None => ApiWrite::CreateService(create),
        Some(_) => ApiWrite::ReplaceService {
            create,
            keeps_force: true,
            keeps_image: !asks_registry && has_same_image,
        },
    };
    ServiceRequests { asks: registry.into_iter().chain([request.into()]).collect(), warning }
}

/// The error of the client about the first secret or config that a service refers to and that does not exist.
fn missing_file(deploy: &StackDeploy, files: &[Arc<File>]) -> Option<DockerError> {
    for create in &deploy.services {
        for kind in FileKind::ALL {
            let exists = |name: &str| {
                files.iter().any(|file| file.spec.kind == kind && file.name() == name)
                    || deploy.files.iter().any(|file| file.kind == kind && file.annotations.name == name)
            };
            let references = create.spec.task.container.files(kind);
            if let Some(missing) = references.iter().find(|reference| !exists(&reference.name)) {
                let name = &create.spec.annotations.name;
                let service = name.strip_prefix(&format!("{}_", deploy.stack)).unwrap_or(name);
                let message = format!("service {service}: {} not found: {}", kind.name(), missing.name);
                return Some(DockerError::missing(ObjectKind::File(kind), &missing.name, message));
            }
        }
    }
    None
}

fn stack_table(services: &[ServiceListing], listing: &Listing) -> Result<String, String> {
    let mut stacks: BTreeMap<&str, u64> = BTreeMap::new();
    for listed in services {
        let labels = &listed.service.spec.annotations.labels;
        *stacks.entry(labels.get(STACK_LABEL).map_or("", String::as_str)).or_default() += 1;
    }
    let mut stacks: Vec<(&str, u64)> = stacks.into_iter().collect();
    stacks.sort_indirect_by(|(left, _), (right, _)| natural_order(left, right));
    let mut table = TextTable::new(&COLUMNS, COLUMNS.len());
    for (name, services) in stacks {
        table.add([name.into(), services.to_string().into()]);
    }
    table.print(listing)
}
