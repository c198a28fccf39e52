//! `swarm-sim man`: prints or writes the man pages, which have the same content as `--help`.
use std::path::Path;

use clap::Command;
use clap_mangen::Man;
use clap_mangen::roff::{Roff, bold, roman};
use scenarios::suggest;

use crate::arguments::ManArguments;
use crate::failure::CliError;
use crate::files::{Output, Transaction, head};
use crate::help::{self, EXIT_CODES, Example, GROUPS, PROGRAM};
use crate::{ExitStatus, output};

pub(crate) fn run(arguments: &ManArguments) -> Result<ExitStatus, CliError> {
    let mut program = help::command().disable_help_subcommand(true);
    program.build();
    match (&arguments.out, &arguments.command) {
        (Some(folder), _) => write_all(&program, folder)?,
        (None, None) => output::print_plain(&program_page(&program))?,
        (None, Some(name)) => {
            let command = program.find_subcommand(name).ok_or_else(|| {
                let known = program.get_subcommands().map(Command::get_name);
                CliError::refused(format!("unknown command `{name}`"), suggest::help(name, known, "commands"))
            })?;
            output::print_plain(&command_page(command))?;
        }
    }
    Ok(ExitStatus::Passed)
}

fn write_all(program: &Command, folder: &Path) -> Result<(), CliError> {
    let page = |name: &str| {
        let path = folder.join(format!("{name}.1"));
        Output::manual_page(&path).recognized(head(&path).contains("\n.TH SWARM-SIM"))
    };
    let mut transaction = Transaction::default();
    transaction.create_folder(folder)?;
    transaction.write(page(PROGRAM), &program_page(program))?;
    for command in program.get_subcommands() {
        transaction.write(page(&page_name(command)), &command_page(command))?;
    }
    transaction.commit()
}

fn page_name(command: &Command) -> String {
    format!("{PROGRAM}-{}", command.get_name())
}

/// The page of the program: its commands in groups, examples and exit codes.
fn program_page(program: &Command) -> String {
    let mut roff = Roff::new();
    roff.control("SH", ["COMMANDS"]);
    for group in GROUPS {
        roff.control("SS", [group.title]);
        for command in group.commands.iter().filter_map(|page| program.find_subcommand(page.command)) {
            roff.control("TP", []).text([bold(page_name(command)), roman("(1)")]);
            roff.text([roman(help::about(command))]);
        }
    }
    push_examples(&mut roff, &[help::QUESTIONS, help::FIRST_EXAMPLES].concat());
    roff.control("SH", ["EXIT STATUS"]);
    for (code, meaning) in EXIT_CODES {
        roff.control("TP", []).text([bold(code.to_string())]).text([roman(meaning)]);
    }
    page(program, PROGRAM, &roff)
}

fn command_page(command: &Command) -> String {
    let mut roff = Roff::new();
    if let Some(page) = help::page(command.get_name()) {
        if let Some(table) = page.commands {
            roff.control("SH", ["COMMANDS"]).control("nf", []).text([roman(table)]).control("fi", []);
        }
        push_examples(&mut roff, page.examples);
    }
    roff.control("SH", ["SEE ALSO"]).text([bold(PROGRAM), roman("(1)")]);
    page(command, &page_name(command), &roff)
}

fn push_examples(roff: &mut Roff, examples: &[Example]) {
    roff.control("SH", ["EXAMPLES"]);
    for (purpose, line) in examples {
        roff.control("TP", []).text([roman(*purpose)]).text([bold(*line)]);
    }
}

/// The sections that clap knows, followed by ours.
fn page(command: &Command, name: &str, own_sections: &Roff) -> String {
    let source = format!("{PROGRAM} {}", env!("CARGO_PKG_VERSION"));
    // The synopsis of clap_mangen would show options without their values.
    let usage = command.clone().help_template("{usage}").render_help().to_string();
    let command = command.clone().override_usage(usage);
    // The date is an empty argument, so that the same version always gives the same page.
    let man = Man::new(command).title(name.to_uppercase()).date("\"\"").source(source);
    let mut page = Vec::new();
    let sections = [
        Man::render_title,
        Man::render_name_section,
        Man::render_synopsis_section,
        Man::render_description_section,
        Man::render_options_section,
    ];
    for render in sections {
        render(&man, &mut page).expect("writing to memory cannot fail");
    }
    String::from_utf8_lossy(&page).into_owned() + &own_sections.render()
}
