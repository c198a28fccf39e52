//! The environment of a docker client: hosts, files, environment variables and standard input.
use std::cell::{Cell, RefCell};

use stacks::{Client, FileError, Stack, StackFile};

use super::{CommandError, FindHost};

/// The file name that stands for standard input.
pub(super) const STANDARD_INPUT: &str = "-";

/// The files of a deployment, and what docker has read from them.
type KeptStack = RefCell<Option<(Vec<StackFile>, Stack)>>;

/// The environment in which a command line is parsed.
pub struct Surroundings<'a> {
    pub(super) find_host: FindHost<'a>,
    pub(super) client: &'a Client<'a>,
    input: Option<&'a str>,
    input_is_read: &'a Cell<bool>,
    /// True if `stack deploy` uses placeholders for unset variables and missing files.
    pub(super) has_placeholders: bool,
    /// Receives the files that `stack deploy` reads.
    pub(super) stack_files: Option<&'a KeptStack>,
}

impl<'a> Surroundings<'a> {
    /// `client` provides files and environment variables, and `input` is standard input. `input_is_read` is set when a
    /// command reads it.
    #[must_use]
    pub fn new(
        find_host: FindHost<'a>,
        client: &'a Client<'a>,
        input: Option<&'a str>,
        input_is_read: &'a Cell<bool>,
    ) -> Self {
        Surroundings { find_host, client, input, input_is_read, has_placeholders: false, stack_files: None }
    }

    /// Says whether `stack deploy` uses placeholders for unset variables and missing files, which docker does not.
    #[must_use]
    pub fn with_placeholders(self, has_placeholders: bool) -> Self {
        Surroundings { has_placeholders, ..self }
    }

    /// Lets `stack deploy` leave its files in `stack_files`.
    #[must_use]
    pub fn keeping_stack_files(self, stack_files: &'a KeptStack) -> Self {
        Surroundings { stack_files: Some(stack_files), ..self }
    }

    /// The client with additional environment variables.
    pub(super) fn client_with(&self, variables: Vec<(String, String)>) -> Client<'a> {
        let mut client = self.client.clone();
        client.variables.extend(variables);
        client
    }

    pub(super) fn with_client<'b>(&'b self, client: &'b Client<'b>) -> Surroundings<'b> {
        let Surroundings { find_host, client: _, input, input_is_read, has_placeholders, stack_files } =
            *self;
        Surroundings { find_host, client, input, input_is_read, has_placeholders, stack_files }
    }

    /// The contents of a file, or the input.
    pub(super) fn read(&self, name: &str) -> Result<Vec<u8>, CommandError> {
        if name == STANDARD_INPUT {
            self.input_is_read.set(true);
            let input = self.input.filter(|input| !input.is_empty());
            return input.map(|input| input.as_bytes().to_vec()).ok_or_else(|| {
                let error = CommandError::usage("error reading from STDIN: data is empty");
                error.with_help("give the command something to read as `input`")
            });
        }
        let path = self.client.path_of(name);
        (self.client.files)(&path).map_err(|error| {
            let problem = CommandError::usage(&error.message(name));
            let help = match error {
                FileError::NotFound | FileError::IsFolder => {
                    "paths are relative to the folder of the scenario"
                }
                FileError::Other(_) => "check that the path names the right file",
            };
            problem.with_help(help).about(name)
        })
    }
}
