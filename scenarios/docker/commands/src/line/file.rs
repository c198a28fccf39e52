//! `docker secret ...` and `docker config ...`, and the references of services to them.
use clap::Subcommand;
use sim_core::model::command::FileCommand;
use sim_core::model::spec::Driver;
use sim_core::model::{FileKind, FileReference, FileSpec, FileTarget};

use super::listing::ListFlags;
use super::values::{self, Refused, refused};
use super::{CommandError, Surroundings, csv, format};

#[derive(Debug, Subcommand)]
pub(super) enum FileArgs {
    Create {
        #[arg(short, long, value_parser = values::label)]
        label: Vec<(String, String)>,
        #[arg(short, long)]
        driver: Option<String>,
        #[arg(long)]
        template_driver: Option<String>,
        name: String,
        #[arg(value_name = "FILE")]
        file: Option<String>,
    },
    #[command(alias = "list")]
    Ls(ListFlags),
    #[command(alias = "remove")]
    Rm {
        #[arg(required = true, value_name = "NAME")]
        files: Vec<String>,
    },
    Inspect {
        #[arg(long)]
        pretty: bool,
        #[arg(short, long)]
        format: Option<String>,
        #[arg(required = true, value_name = "NAME")]
        files: Vec<String>,
    },
}

impl FileArgs {
    pub(super) fn into_command(
        self,
        kind: FileKind,
        surroundings: &Surroundings<'_>,
    ) -> Result<FileCommand, CommandError> {
        Ok(match self {
            FileArgs::Create { label, driver, template_driver, name, file } => {
                if driver.is_some() && kind == FileKind::Config {
                    return Err(CommandError::usage("configs have no `--driver`"));
                }
                let data = content(kind, driver.is_some(), file.as_deref(), surroundings)?;
                let driver_named = |name: String| Driver { name, ..Driver::default() };
                let mut spec = FileSpec::new(kind, &name, &data);
                spec.annotations.labels = label.into_iter().collect();
                spec.driver = driver.map(driver_named);
                spec.templating = template_driver.map(driver_named);
                FileCommand::Create(Box::new(spec))
            }
            FileArgs::Ls(flags) => FileCommand::List(kind, flags.into_listing()?),
            FileArgs::Rm { files } => FileCommand::Remove { kind, files },
            FileArgs::Inspect { pretty, format, files } => {
                FileCommand::Inspect { kind, files, format: format::of_inspect(format.as_deref(), pretty)? }
            }
        })
    }
}

/// The content of a new secret or config, from a file or from standard input.
fn content(
    kind: FileKind,
    has_driver: bool,
    file: Option<&str>,
    surroundings: &Surroundings<'_>,
) -> Result<Vec<u8>, CommandError> {
    let Some(file) = file else {
        if has_driver {
            return Ok(Vec::new());
        }
        let error = CommandError::usage(&format!("{} file is required", kind.name()));
        return Err(error.with_hint("shell-hint-file", "name a file, or write `-` for standard input"));
    };
    if has_driver {
        return Err(CommandError::usage("when using secret driver secret data must be empty"));
    }
    let content = surroundings.read(file)?;
    if content.is_empty() {
        let place = if file == "-" { "STDIN" } else { file };
        return Err(CommandError::usage(&format!("error reading from {place}: data is empty")));
    }
    Ok(content)
}

/// A reference of a service to a secret or config: its name, or `source=...,target=...,uid=...,gid=...,mode=...`.
pub(super) fn reference(text: &str) -> Result<FileReference, Refused> {
    let fields = csv::fields(text)?;
    if let [name] = &fields[..]
        && !name.contains('=')
    {
        return Ok(FileReference::to(name));
    }
    let mut source = String::new();
    let mut target = FileTarget::named("");
    for field in &fields {
        let Some((key, value)) = field.split_once('=') else {
            return refused(format!("invalid field '{field}' must be a key=value pair"));
        };
        match key.to_lowercase().as_str() {
            "source" | "src" => value.clone_into(&mut source),
            "target" => value.clone_into(&mut target.name),
            "uid" => value.clone_into(&mut target.uid),
            "gid" => value.clone_into(&mut target.gid),
            "mode" => {
                let octal = value.strip_prefix("0o").or(value.strip_prefix('0'));
                let mode = match octal.filter(|digits| !digits.is_empty()) {
                    Some(digits) => u32::from_str_radix(digits, 8),
                    None => value.parse(),
                };
                target.mode = mode.or_else(|_| refused(format!("invalid mode specified: {value}")))?;
            }
            _ => return refused(format!("invalid field in secret request: {key}")),
        }
    }
    if source.is_empty() {
        return refused("source is required");
    }
    if target.name.is_empty() {
        target.name.clone_from(&source);
    }
    Ok(FileReference { file: None, name: source, target: Some(target) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_reference_names_a_file_and_may_say_where_it_appears() {
        assert_eq!(reference("db").expect("good"), FileReference::to("db"));
        let long = reference("source=db_2,target=db,uid=999,mode=0400").expect("good");
        let target = long.target.expect("a file");
        assert_eq!((long.name.as_str(), target.name.as_str()), ("db_2", "db"));
        assert_eq!((target.uid.as_str(), target.gid.as_str(), target.mode), ("999", "0", 0o400));
        assert_eq!(reference("target=db").expect_err("bad").reason, "source is required");
        assert_eq!(reference("source=a,mode=rw").expect_err("bad").reason, "invalid mode specified: rw");
    }
}
