//! Lays out the help of all commands so that an option that several of them share stands only once.
use std::collections::BTreeMap;

/// The fewest commands that make an option a shared one.
const SHARED_MIN: usize = 3;

/// A part of a help text: an option with its description, or any other line.
struct Block {
    /// The long name, if it is an option.
    option: Option<String>,
    text: String,
}

impl Block {
    /// Its text without the layout, which differs from command to command.
    fn words(&self) -> Vec<&str> {
        self.text.split_whitespace().collect()
    }

    fn is_heading(&self) -> bool {
        self.text.starts_with(char::is_uppercase) && self.text.ends_with(":\n")
    }
}

/// The long name of the option that a line introduces.
fn option_of(line: &str) -> Option<String> {
    let is_option = line.starts_with("      --") || line.starts_with("  -") && line.get(4..8) == Some(", --");
    let name = line.split_whitespace().find(|word| word.starts_with("--"))?;
    is_option.then(|| name.to_owned())
}

fn blocks(help: &str) -> Vec<Block> {
    let mut blocks: Vec<Block> = Vec::new();
    for line in help.split_inclusive('\n') {
        let option = option_of(line);
        let is_description = option.is_none() && line.starts_with([' ', '\n']);
        match blocks.last_mut().filter(|last| is_description && last.option.is_some()) {
            Some(last) => last.text += line,
            None => blocks.push(Block { option, text: line.to_owned() }),
        }
    }
    blocks
}

/// For each shared option, its most frequent description.
fn shared_options(commands: &[Vec<Block>]) -> BTreeMap<&str, &Block> {
    let all: Vec<&Block> = commands.iter().flatten().filter(|block| block.option.is_some()).collect();
    let count = |block: &Block| all.iter().filter(|other| other.words() == block.words()).count();
    let mut shared: BTreeMap<&str, &Block> = BTreeMap::new();
    for block in all.iter().filter(|block| count(block) >= SHARED_MIN) {
        let known = shared.entry(block.option.as_deref().unwrap_or_default()).or_insert(block);
        if count(block) > count(known) {
            *known = block;
        }
    }
    shared
}

/// The section of a command, which only names its shared options.
fn section(name: &str, blocks: &[Block], shared: &BTreeMap<&str, &Block>) -> String {
    let mut names = Vec::new();
    let mut kept: Vec<&Block> = Vec::new();
    for block in blocks {
        match block.option.as_deref() {
            Some("--help") => {}
            Some(option) if shared.get(option).is_some_and(|known| known.words() == block.words()) => {
                names.push(format!("`{option}`"));
            }
            _ => {
                kept.pop_if(|last| last.is_heading() && block.is_heading());
                kept.push(block);
            }
        }
    }
    let mut help = String::new();
    for block in kept {
        if block.is_heading() && !help.ends_with("\n\n") {
            help.push('\n');
        }
        help += &block.text;
    }
    let mut section = format!("\n## `{name}`\n\n```text\n{help}```\n");
    if !names.is_empty() {
        section += &format!("\n[Shared options](#shared-options): {}\n", names.join(", "));
    }
    section
}

/// A section for each command, given as its help and its name, and one for the shared options.
pub fn sections(helps: &[(String, String)]) -> String {
    let commands: Vec<Vec<Block>> = helps.iter().map(|(help, _)| blocks(help)).collect();
    let mut shared = shared_options(&commands);
    shared.remove("--help");
    let mut page = String::new();
    for ((_, name), blocks) in helps.iter().zip(&commands) {
        page += &section(name, blocks, &shared);
    }
    let options: Vec<&str> = shared.values().map(|block| block.text.trim_end()).collect();
    page + &format!("\n## Shared options\n\n```text\n{}\n```\n", options.join("\n\n"))
}
