//! The option that gives controllers their commands.
use clap::Args;

#[derive(Args, Debug)]
pub(crate) struct ControllerArguments {
    /// Run this shell command in each tick of a controller that the scenario declares; may be repeated
    #[arg(long = "controller", value_name = "NAME=COMMAND", value_parser = named_command)]
    pub(crate) controllers: Vec<(String, String)>,
}

fn named_command(text: &str) -> Result<(String, String), String> {
    match text.split_once('=') {
        Some((name, command)) if !name.is_empty() && !name.contains(' ') && !command.trim().is_empty() => {
            Ok((name.to_owned(), command.to_owned()))
        }
        Some(_) | None => Err("expected NAME=COMMAND, such as rotate='sh rotate.sh'".to_owned()),
    }
}
