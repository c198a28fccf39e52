//! `docker stack ...`: reads the stack files as the docker client does, and turns them into the objects to deploy.
use clap::Subcommand;
use sim_core::model::command::{ClientWait, Listing, ServiceCreate, StackCommand, StackDeploy};
use stacks::{Client, ErrorDetail, Stack, StackError, StackFile};

use super::listing::{ListFlags, TaskFlags};
use super::{CommandError, STANDARD_INPUT, Surroundings, csv, format};
use crate::ReplicaCount;
use crate::api::convert;
use crate::error::{CommandProblem, Hint};
use crate::unknown::{ReadOptions, Reader, Side};

#[derive(Debug, Subcommand)]
pub(super) enum StackArgs {
    #[command(alias = "up")]
    Deploy {
        #[arg(short, long)]
        compose_file: Vec<String>,
        #[arg(long)]
        with_registry_auth: bool,
        #[arg(long)]
        prune: bool,
        #[arg(long, default_value = "always")]
        resolve_image: String,
        #[arg(short, long, value_parser = super::values::boolean, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
        detach: Option<bool>,
        #[arg(short, long)]
        quiet: bool,
        stack: String,
    },
    #[command(aliases = ["remove", "down"])]
    Rm {
        #[arg(short, long, value_parser = super::values::boolean, num_args = 0..=1, require_equals = true, default_missing_value = "true")]
        detach: Option<bool>,
        #[arg(required = true, value_name = "STACK")]
        stacks: Vec<String>,
    },
    #[command(alias = "list")]
    Ls {
        #[arg(long)]
        format: Option<String>,
    },
    Services {
        #[command(flatten)]
        flags: ListFlags,
        stack: String,
    },
    Ps {
        #[command(flatten)]
        flags: TaskFlags,
        stack: String,
    },
    Config {
        #[arg(short, long)]
        compose_file: Vec<String>,
        #[arg(long)]
        skip_interpolation: bool,
    },
}

impl StackArgs {
    pub(super) fn into_command(self, surroundings: &Surroundings<'_>) -> Result<StackCommand, CommandError> {
        Ok(match self {
            StackArgs::Deploy {
                compose_file,
                with_registry_auth,
                prune,
                resolve_image,
                detach,
                quiet,
                stack,
            } => {
                let (files, client) = read(&compose_file, surroundings)?;
                let deploy = match surroundings.has_placeholders {
                    true => deploy_with_placeholders(&stack, &files, &client),
                    false => deploy_of_files(&stack, &files, &client),
                };
                let (read, mut deploy) = deploy.map_err(|error| stack_refusal(error.masked(&files)))?;
                if let Some(kept) = surroundings.stack_files {
                    kept.replace(Some((files, read)));
                }
                deploy.prune = prune;
                deploy.resolve_image = convert::resolve_image(&resolve_image)
                    .map_err(|help| CommandError::value("--resolve-image", &resolve_image, help))?;
                deploy.wait = match (detach, quiet) {
                    (None | Some(true), _) => ClientWait::Detach,
                    (Some(false), true) => ClientWait::Quiet,
                    (Some(false), false) => ClientWait::Progress,
                };
                if detach.is_none() {
                    deploy.warnings.push_str(StackDeploy::IN_BACKGROUND);
                }
                if with_registry_auth {
                    deploy.services.iter_mut().for_each(ServiceCreate::send_credentials);
                }
                StackCommand::Deploy(Box::new(deploy))
            }
            StackArgs::Rm { detach: Some(false), .. } => {
                let error = CommandError::usage("`stack rm` cannot wait for the tasks to end").of_simulator();
                return Err(error.with_hint(
                    "shell-hint-detach",
                    "leave out `--detach=false`, and write the next command later",
                ));
            }
            StackArgs::Rm { stacks, .. } => StackCommand::Remove { stacks },
            StackArgs::Ls { format } => {
                let format = format::of_list(format.as_deref())?;
                StackCommand::List(Listing { format, ..Listing::default() })
            }
            StackArgs::Services { flags, stack } => {
                StackCommand::Services { stack, listing: flags.into_listing()? }
            }
            StackArgs::Ps { flags, stack } => StackCommand::Tasks { stack, listing: flags.into_listing()? },
            StackArgs::Config { skip_interpolation: true, .. } => {
                let error = CommandError::usage("`--skip-interpolation` is not supported").of_simulator();
                return Err(
                    error.with_hint("shell-hint-interpolation", "leave it out: unset variables are empty")
                );
            }
            StackArgs::Config { compose_file, .. } => {
                let (files, client) = read(&compose_file, surroundings)?;
                let stack = Stack::read_with(&files, &client, None);
                StackCommand::Config {
                    text: stack.map_err(|error| stack_refusal(error.masked(&files)))?.to_yaml(),
                }
            }
        })
    }
}

/// The files of a stack, and the client that looks for their own files beside the first one.
fn read<'a>(
    lists: &[String],
    surroundings: &Surroundings<'a>,
) -> Result<(Vec<StackFile>, Client<'a>), CommandError> {
    // Each value is a line of CSV, so a name with a comma stands in double quotes.
    let mut names = Vec::new();
    for list in lists {
        let fields = csv::fields(list);
        names.extend(fields.map_err(|refused| CommandError::value("--compose-file", list, &refused.reason))?);
    }
    let Some(first) = names.first() else {
        let error = CommandError::usage("specify a Compose file (with --compose-file)");
        return Err(error.with_hint("shell-hint-stack-file", "add `-c FILE`, or `-c -` for standard input"));
    };
    let mut client = surroundings.client.clone();
    if first != STANDARD_INPUT {
        client.folder = surroundings.client.folder_of(first);
    }
    let file = |name: &String| Ok(StackFile { name: name.clone(), contents: surroundings.read(name)? });
    Ok((names.iter().map(file).collect::<Result<_, CommandError>>()?, client))
}

/// What `docker stack deploy` does with these files, without further options. `Cluster::run_command` runs it.
///
/// # Errors
/// If the client or the engine refuses the stack.
pub fn stack_deploy(
    stack: &str,
    files: &[StackFile],
    client: &Client<'_>,
) -> Result<StackDeploy, StackError> {
    Ok(deploy_of_files(stack, files, client)?.1)
}

fn deploy_of_files(
    stack: &str,
    files: &[StackFile],
    client: &Client<'_>,
) -> Result<(Stack, StackDeploy), StackError> {
    check_name(stack)?;
    let read = Stack::read_with(files, client, None)?;
    let deploy = deploy_of_objects(stack, &read, read.objects(stack, client)?)?;
    Ok((read, deploy))
}

/// The first deployment of files, with placeholders for the variables and files that the client lacks.
fn deploy_with_placeholders(
    stack: &str,
    files: &[StackFile],
    client: &Client<'_>,
) -> Result<(Stack, StackDeploy), StackError> {
    check_name(stack)?;
    let options = ReadOptions { allows_unknown: true, ..ReadOptions::default() };
    let reader = Reader::new(client, options, [files, &[]], false);
    let deploy = reader.stack(Side::New, files).and_then(|(read, _)| {
        let deploy = deploy_of_objects(stack, &read, reader.objects(Side::New, &read, stack)?)?;
        Ok((read, deploy))
    });
    deploy.map_err(|error| {
        let line = error.at.as_ref().map(|at| at.excerpt.clone()).unwrap_or_default();
        reader.with_names(error, &line)
    })
}

fn check_name(stack: &str) -> Result<(), StackError> {
    if stack.trim_matches(|c: char| c.is_whitespace() || matches!(c, '"' | '\'')).is_empty() {
        return Err(StackError::plain(format!("invalid stack name: {stack:?}")));
    }
    Ok(())
}

/// Like [`stack_deploy`], for files that are read and converted already.
///
/// # Errors
/// If the engine refuses the stack.
pub fn deploy_of_objects(
    stack: &str,
    read: &Stack,
    objects: stacks::Objects,
) -> Result<StackDeploy, StackError> {
    let mut deploy = convert::stack(stack, objects).map_err(StackError::plain)?;
    deploy.warnings = read.warnings().iter().map(|warning| format!("{warning}\n\n")).collect();
    let mut replicas = ReplicaCount::new(1);
    for ServiceCreate { spec, .. } in &deploy.services {
        replicas.insert(spec).map_err(|exceeded| {
            let name = &spec.annotations.name;
            let key = name.strip_prefix(&format!("{stack}_")).unwrap_or(name);
            let message = format!("service {key}: {exceeded}");
            read.error_at(&["services", key, "deploy", "replicas"], message, exceeded.help())
                .with(ErrorDetail::Limit(exceeded))
        })?;
    }
    Ok(deploy)
}

/// An error in a stack file as an error of the command that names it.
pub fn stack_refusal(error: StackError) -> CommandError {
    let is_limitation = matches!(error.detail, Some(ErrorDetail::Limit(_)));
    let (key, kind, names) = match (error.detail, error.hint) {
        (Some(ErrorDetail::Limit(exceeded)), _) => ("shell-limit", exceeded.limit.name, String::new()),
        (_, Some(hint)) => ("shell-hint-stack", hint.kind, hint.names),
        (_, None) => ("shell-hint-stack", error.kind.name(), String::new()),
    };
    let at = error.at.map(|at| format!("{}:{}:{}: ", at.file, at.line, at.column)).unwrap_or_default();
    let problem = CommandProblem::StackFile(format!("{at}{}", error.message.trim_end()));
    let error = CommandError::new(problem).with_variant(Hint { key, kind, names }, &error.help);
    if is_limitation { error.of_simulator() } else { error }
}
