//! Deploys stack files to an assumed cluster, and describes the result as a dump would.
use std::sync::Arc;

use docker_api::Service;
use docker_commands::unknown::Unknown;
use from_stack::error::PlanError;
use from_stack::inputs::assumed::dump::{add_proxies, complete, network, proxy_images};
use from_stack::inputs::assumed::{self, is_same, provide_prerequisites};
use from_stack::inputs::labels::stack_in_labels;
use from_stack::inputs::local::LocalParts;
use from_stack::inputs::nearby::NearbyFiles;
use from_stack::inputs::sites::add_hints;
use from_stack::inputs::stated::{self, ClusterFlags, StatedCluster};
use from_stack::inputs::{Assumptions, NAME_MAX, ReadStack, StackSource, read_stack, required};
use from_stack::words::key;
use scenarios::known_images;
use scenarios::profile::Statements;
use scenarios::sites::SiteHints;
use sim_core::kernel::{SimTime, SortedSet};
use sim_core::model::command::StackDeploy;
use sim_core::model::setup::Ties;
use sim_core::model::{FileSpec, ServiceSpec, Setup};

use super::placement::Placer;
use super::start::Input;
use super::{AuditOptions, AuditedStack};

/// The cluster after the stacks have been deployed in their order. A stack that docker refuses is left out, unless no
/// other one remains.
pub(super) fn deployed(stacks: &[AuditedStack<'_>], options: &AuditOptions) -> Result<Input, PlanError> {
    let mut unknown = Unknown::default();
    let ReadStacks { mut read, uncertain, mut refused, hints, statements, mut sources } =
        read_all(stacks, &mut unknown)?;
    let stated = stated_cluster(&read, options)?;
    // Each refusal removes a stack, and the others are deployed to a new cluster.
    loop {
        let (setup, assumptions, local_parts) =
            assumed_cluster(&read, (&stated, &statements), &unknown, options)?;
        let deploys: Vec<StackDeploy> = read.iter().map(|stack| stack.deploy.clone()).collect();
        match Placer::deploy(Arc::clone(&setup), deploys) {
            Ok(placer) => {
                let stack = (stacks.len() == 1).then(|| read[0].deploy.stack.clone());
                let input = as_dump(placer, &setup, &read);
                return Ok(Input {
                    stack,
                    unknown,
                    uncertain,
                    hints,
                    statements,
                    local_parts,
                    sources,
                    refused,
                    assumptions,
                    has_stated_nodes: options.cluster.is_some() && stated.has_count(),
                    stated,
                    assumed_setup: Some(setup),
                    ..input
                });
            }
            Err((index, refusal)) => {
                sources.remove(index);
                let stack = read.remove(index).deploy.stack;
                let reason = unknown.show(&refusal.to_string());
                if read.is_empty() {
                    let help = refusal.remedy().unwrap_or("`swarm-sim plan -c FILE` says more");
                    return Err(PlanError::refused(
                        format!("docker refuses the stack {stack}: {reason}"),
                        help,
                    ));
                }
                refused.push((stack, reason));
            }
        }
    }
}

/// The result of reading the files of all stacks.
#[derive(Default)]
struct ReadStacks {
    read: Vec<ReadStack>,
    /// The files of each of those stacks.
    sources: Vec<StackSource>,
    hints: SiteHints,
    statements: Statements,
    /// The services whose number of replicas is unknown.
    uncertain: SortedSet<String>,
    /// The stacks whose files docker refuses, each with the reason.
    refused: Vec<(String, String)>,
}

/// Reads each stack. Fails if docker refuses all of them, or if two have the same name.
fn read_all(stacks: &[AuditedStack<'_>], unknown: &mut Unknown) -> Result<ReadStacks, PlanError> {
    let mut result = ReadStacks::default();
    for (index, audited) in stacks.iter().enumerate() {
        unknown.settings.clear();
        let has_other_stacks = !result.read.is_empty() || index + 1 < stacks.len();
        let stack = match read_named(audited, unknown) {
            Err(PlanError::Stack(error)) if has_other_stacks => {
                result.refused.push((audited.name.to_owned(), error.to_string()));
                continue;
            }
            other => other?,
        };
        let name = &stack.deploy.stack;
        if result.read.iter().any(|earlier| earlier.deploy.stack == *name) {
            return Err(PlanError::refused(
                format!("two stacks are named {name}"),
                "give each stack a name of its own",
            ));
        }
        for service in &stack.objects.services {
            if unknown.is_setting(key(name, &service.name), "deploy.replicas") {
                result.uncertain.insert(service.name.clone());
            }
        }
        let nearby = NearbyFiles::read(&stack.deploy, unknown, audited.client);
        add_hints(&mut result.hints, (&stack.stack, &stack.deploy), &nearby, unknown)?;
        result.statements.0.extend(stated::statements(&stack.stack, &stack.deploy)?.0);
        result.sources.push(StackSource::new(&stack, nearby, unknown));
        result.read.push(stack);
    }
    Ok(result)
}

/// What all stack files and the options together say about the cluster.
fn stated_cluster(read: &[ReadStack], options: &AuditOptions) -> Result<StatedCluster, PlanError> {
    let mut stated = StatedCluster::default();
    for stack in read {
        let in_stack = StatedCluster::of(&stack.stack)?;
        stated.add(&in_stack, &stack.deploy.stack)?;
        stated.ignored.extend(in_stack.ignored);
    }
    stated.flags = options.cluster.unwrap_or(ClusterFlags::nodes(options.managers, options.workers));
    Ok(stated)
}

/// A cluster with all that the stacks need, what that assumes, and what only its first manager has.
fn assumed_cluster(
    read: &[ReadStack],
    (stated, statements): (&StatedCluster, &Statements),
    unknown: &Unknown,
    options: &AuditOptions,
) -> Result<(Arc<Setup>, Assumptions, LocalParts), PlanError> {
    let mut setup = stated.setup()?;
    setup.statements.add(statements);
    // This is the first of the placements that are tried.
    setup.settings.ties = Ties::ById;
    let Some(all) = merged(read) else {
        return Err(PlanError::refused(
            "there are no services to audit",
            "give a stack file with `services`, or a dump",
        ));
    };
    let mut assumptions = Vec::new();
    provide_prerequisites(
        &mut setup,
        &all,
        None,
        (stated, unknown),
        assumed::NodeSize::AsNeeded,
        &mut assumptions,
    );
    let specs: Vec<ServiceSpec> = all.services.iter().map(|create| create.spec.clone()).collect();
    if let Some(images) = &options.images {
        images.add_to(&mut setup, &specs).map_err(PlanError::Cluster)?;
    }
    let described: SortedSet<String> = setup.images.listed.keys().cloned().collect();
    let known = known_images::describe(&mut setup, &specs, &|image| described.contains(image));
    required::apply(&mut setup, &all, &[], &known, unknown);
    assumptions.extend(assumed::proxy(&mut setup, &[&all]));
    let local_parts = LocalParts::stated(&specs, &setup);
    local_parts.apply(&mut setup);
    setup.until = SimTime::FAR_FUTURE;
    setup.without_gossip = true;
    Ok((Arc::new(setup), assumptions.into(), local_parts))
}

/// The cluster as a dump.
fn as_dump(placer: Placer, setup: &Setup, read: &[ReadStack]) -> Input {
    let mut input = Input { is_assumed: true, images: proxy_images(setup), ..Input::default() };
    let mut names = SortedSet::new();
    let networks = read.iter().flat_map(|stack| &stack.objects.networks).cloned();
    input.dump.networks = networks.filter(|spec| names.insert(spec.name.clone())).map(network).collect();
    complete(&mut input.dump, setup, &[]);
    let services = read.iter().flat_map(|stack| &stack.objects.services).cloned();
    // Jobs have ended by the time that anything happens.
    for spec in services.filter(|spec| spec.mode.replicated_job.is_none() && spec.mode.global_job.is_none()) {
        input.dump.services.push(Service { id: spec.name.clone(), spec, ..Service::default() });
    }
    input.dump.tasks = placer.off_leader().tasks(&input.dump.services);
    input.placer = Some(placer);
    add_proxies(&mut input.dump, setup);
    for stack in read {
        input.accepted.add_files(stack);
    }
    input
}

/// Reads a stack. A guessed name is replaced by the name in its labels, or cut so that the names of its services fit.
fn read_named(audited: &AuditedStack<'_>, unknown: &mut Unknown) -> Result<ReadStack, PlanError> {
    let AuditedStack { name, files, client, is_name_guessed } = *audited;
    let stack = read_stack(name, files, client, unknown)?;
    let longest = stack.objects.services.iter().map(|service| key(name, &service.name).len()).max();
    let room = NAME_MAX.saturating_sub(longest.unwrap_or(0) + 1).max(1);
    let in_labels = stack_in_labels(name, &stack.objects).filter(|other| !unknown.is_in(other));
    let better = in_labels.unwrap_or_else(|| name.chars().take(room).collect());
    if !is_name_guessed || better == name {
        return Ok(stack);
    }
    Ok(read_stack(&better, files, client, unknown)?)
}

/// All stacks as one. None if they have no services.
fn merged(read: &[ReadStack]) -> Option<StackDeploy> {
    let mut all = read.first()?.deploy.clone();
    for ReadStack { deploy, .. } in &read[1..] {
        all.networks.extend(deploy.networks.iter().cloned());
        all.external_networks.extend(deploy.external_networks.iter().cloned());
        all.services.extend(deploy.services.iter().cloned());
        all.files.extend(deploy.files.iter().cloned());
    }
    let is_defined_by =
        |file: &FileSpec, stack: &ReadStack| stack.deploy.files.iter().any(|defined| is_same(defined, file));
    // A secret that another stack uses must exist from the start, whichever is deployed first.
    let is_shared = |file: &FileSpec| {
        let mut services =
            read.iter().filter(|stack| !is_defined_by(file, stack)).flat_map(|stack| &stack.deploy.services);
        services.any(|create| {
            create.spec.task.container.files(file.kind).iter().any(|used| used.name == file.annotations.name)
        })
    };
    all.files.retain(|file| !is_shared(file));
    (!all.services.is_empty()).then_some(all)
}
