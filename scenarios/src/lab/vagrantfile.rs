//! Finds the machines of a Vagrantfile: their names and addresses. It is Ruby, of which variables, lists, hashes, loops and
//! conditions are understood. If a machine depends on anything else, the file is refused.
mod blocks;
mod expression;

use std::net::Ipv4Addr;

use serde_json::Value;

use self::blocks::Line;
pub(super) use self::blocks::{begins_like_ruby, is_start, length};
use self::expression::{Variables, arguments, value_of};

/// The most lines that are evaluated, and the longest value of a variable in bytes.
const STEPS_MAX: usize = crate::limits::VAGRANTFILE_STEPS.max as usize;

/// A virtual machine.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Machine {
    /// Its name for `vagrant ssh`.
    pub(super) name: String,
    pub(super) hostname: Option<String>,
    pub(super) address: Option<Ipv4Addr>,
    /// True if `vagrant up` leaves it out unless it is named.
    pub(super) is_manual: bool,
}

/// A line on which the machines depend, and that is not understood. The first has the number 1.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct Unclear(pub(super) usize);

pub(super) fn machines(text: &str) -> Result<Vec<Machine>, Unclear> {
    let mut reader = Reader::default();
    reader.run(&blocks::parse(&text.lines().collect::<Vec<_>>())?, true)?;
    for machine in &mut reader.machines {
        machine.hostname = machine.hostname.take().or(reader.common.hostname.clone());
        machine.address = reader.common.address.or(machine.address);
    }
    let hostname = reader.common.hostname.or(Some("vagrant".to_owned()));
    let only =
        Machine { name: "default".to_owned(), hostname, address: reader.common.address, is_manual: false };
    Ok(if reader.machines.is_empty() { vec![only] } else { reader.machines })
}

#[derive(Default)]
struct Reader {
    variables: Variables,
    machines: Vec<Machine>,
    /// The index of the machine whose `define` block is being evaluated.
    current: Option<usize>,
    /// The settings outside all `define` blocks, which apply to every machine.
    common: Machine,
    steps: usize,
}

impl Reader {
    /// Evaluates lines. `is_sure` is false inside a condition or loop that is not understood, where they may run any number of times.
    fn run(&mut self, lines: &[Line], is_sure: bool) -> Result<(), Unclear> {
        lines.iter().try_for_each(|line| self.line(line, is_sure))
    }

    fn line(&mut self, line: &Line, is_sure: bool) -> Result<(), Unclear> {
        self.steps += 1 + line.text.len() / 100;
        if self.steps > STEPS_MAX {
            return Err(Unclear(line.number));
        }
        let (word, rest) = line.text.split_once(' ').unwrap_or((&line.text, ""));
        match word {
            "if" | "unless" => {
                self.branches(self.holds(rest).map(|holds| holds == (word == "if")), &line.body, is_sure)
            }
            "while" | "until" | "for" | "case" | "def" | "loop" => self.run(&line.body, false),
            "next" | "break" => Err(Unclear(line.number)),
            // A block on one line is not taken apart.
            _ if let Some((start, rest)) = line.text.split_once(".vm.define") => {
                self.define(line, rest, is_sure && !start.contains(' '))
            }
            _ if line.text.contains(".vm.") => {
                self.configure(&line.text, is_sure).ok_or(Unclear(line.number))?;
                self.run(&line.body, is_sure)
            }
            _ if is_start(&line.text) => self.run(&line.body, is_sure),
            _ if line.body.is_empty() => {
                self.assign(&line.text, is_sure);
                Ok(())
            }
            _ => self.repeat(line, is_sure),
        }
    }

    /// The truth of a condition. `None` if its value is not known.
    fn holds(&self, condition: &str) -> Option<bool> {
        let value = value_of(condition.trim_end_matches(" then"), &self.variables);
        (!value.is_null()).then_some(value != false)
    }

    /// The body of an `if` with its `elsif` and `else`.
    fn branches(&mut self, mut holds: Option<bool>, lines: &[Line], is_sure: bool) -> Result<(), Unclear> {
        for line in lines {
            let is_other = line.text == "else" || line.text.starts_with("elsif ");
            match holds {
                Some(true) if is_other => break,
                Some(false) if is_other => {
                    holds = line.text.strip_prefix("elsif ").map_or(Some(true), |rest| self.holds(rest))
                }
                Some(false) => {}
                Some(true) | None => self.line(line, is_sure && holds.is_some())?,
            }
        }
        Ok(())
    }

    fn define(&mut self, line: &Line, rest: &str, is_sure: bool) -> Result<(), Unclear> {
        let (values, options) =
            arguments(rest, &self.variables).filter(|_| is_sure).ok_or(Unclear(line.number))?;
        let name = values.first().and_then(Value::as_str).ok_or(Unclear(line.number))?;
        if self.machines.iter().all(|known| known.name != name) {
            self.machines.push(Machine {
                name: name.to_owned(),
                is_manual: options.get("autostart").is_some_and(|value| *value == false),
                ..Machine::default()
            });
        }
        self.current = self.machines.iter().position(|known| known.name == name);
        self.run(&line.body, true)?;
        self.current = None;
        Ok(())
    }

    /// Takes a hostname or an address from a line. `None` if it has one that is not known.
    fn configure(&mut self, text: &str, is_sure: bool) -> Option<()> {
        let machine = self.current.map_or(&mut self.common, |index| &mut self.machines[index]);
        if let Some((_, rest)) = text.split_once(".vm.hostname").or(text.split_once(".vm.host_name")) {
            let value = value_of(rest.trim_start().strip_prefix('=').filter(|_| is_sure)?, &self.variables);
            // The rest is the domain.
            machine.hostname = value.as_str()?.split('.').next().map(str::to_owned);
        } else if let Some((_, rest)) =
            text.split_once(".vm.network").filter(|_| !text.contains("forwarded_port"))
        {
            let (_, options) = arguments(rest, &self.variables)?;
            if let Some(address) = options.get("ip") {
                machine.address =
                    machine.address.or(Some(address.as_str().filter(|_| is_sure)?.parse().ok()?));
            }
        }
        Some(())
    }

    /// Evaluates a statement that may change a variable. If it is not understood, the variable becomes unknown.
    fn assign(&mut self, text: &str, is_sure: bool) {
        let (name, rest) = text
            .split_at(text.find(|c: char| !c.is_alphanumeric() && !"_$@".contains(c)).unwrap_or(text.len()));
        let rest = rest.trim_start();
        let after = |signs: [&str; 2]| signs.iter().find_map(|sign| rest.strip_prefix(sign));
        let source = if let Some(value) =
            rest.strip_prefix('=').filter(|value| !value.starts_with(['=', '~']))
        {
            value.to_owned()
        } else if let Some(value) = after(["+=", "-="]) {
            format!("{name} {} ({value})", &rest[..1])
        } else if let Some(value) = after(["<<", ".push"]) {
            format!("{name} + [{value}]")
        } else if let Some(value) = rest.strip_prefix("||=") {
            if self.variables.contains_key(name) { format!("{name} || ({value})") } else { value.to_owned() }
        } else if self.variables.contains_key(name) {
            String::new()
        } else {
            return;
        };
        let value = value_of(&source, &self.variables);
        let is_known = is_sure && value.to_string().len() <= STEPS_MAX;
        self.variables.insert(name.to_owned(), if is_known { value } else { Value::Null });
    }

    /// Runs a block for each item of a list, a range or a hash. Any other block may run any number of times.
    fn repeat(&mut self, line: &Line, is_sure: bool) -> Result<(), Unclear> {
        let (items, method) = match line.text.rsplit_once('.') {
            Some((items, method @ ("each" | "each_pair" | "each_with_index"))) => (items, method),
            _ => (line.text.as_str(), ""),
        };
        let rounds: Vec<Value> = match value_of(items, &self.variables) {
            Value::Array(items)
                if !method.is_empty() || line.text.ends_with(".times") || line.text.contains(".upto") =>
            {
                items
            }
            Value::Object(table) if !method.is_empty() && method != "each_with_index" => {
                table.into_iter().map(|(key, value)| Value::from_iter([key.into(), value])).collect()
            }
            Value::Null
            | Value::Bool(_)
            | Value::Number(_)
            | Value::String(_)
            | Value::Array(_)
            | Value::Object(_) => {
                self.assign(&line.text, false);
                self.variables.extend(line.parameters.iter().map(|name| (name.clone(), Value::Null)));
                return self.run(&line.body, false);
            }
        };
        for (index, item) in rounds.into_iter().enumerate() {
            let values = match item {
                _ if method == "each_with_index" => vec![item, index.into()],
                Value::Array(parts) if line.parameters.len() > 1 => parts,
                Value::Null
                | Value::Bool(_)
                | Value::Number(_)
                | Value::String(_)
                | Value::Array(_)
                | Value::Object(_) => vec![item],
            };
            self.variables.extend(
                line.parameters.iter().cloned().zip(values.into_iter().chain(std::iter::repeat(Value::Null))),
            );
            self.run(&line.body, is_sure)?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(before: &str, inside: &str) -> String {
        let shown = |machine: Machine| {
            let parts =
                [Some(machine.name), machine.hostname, machine.address.map(|address| address.to_string())];
            parts.into_iter().flatten().collect::<Vec<_>>().join(" ")
        };
        match machines(&format!("{before}\nVagrant.configure(\"2\") do |config|\n{inside}\nend")) {
            Ok(all) => all.into_iter().map(shown).collect::<Vec<_>>().join(", "),
            Err(Unclear(number)) => format!("line {number}"),
        }
    }

    #[test]
    fn machines_have_the_names_and_addresses_that_ruby_computes() {
        let network =
            "n.vm.network \"forwarded_port\", host_ip: \"127.0.0.1\"\nn.vm.network :private_network,\n ip:";
        let two = |head: &str, address: &str| {
            format!("{head} do |i|\nconfig.vm.define \"w#{{i}}\" do |n| # one\n{network} {address}\nend\nend")
        };
        assert_eq!(read("", &two("2.times", "\"10.0.0.2\" + i.to_s")), "w0 10.0.0.20, w1 10.0.0.21");
        assert_eq!(
            read("N = ENV.fetch('N', 3).to_i", &two("(1...N).each", "\"10.0.0.#{i*10}\"")),
            "w1 10.0.0.10, w2 10.0.0.20"
        );
        assert_eq!(
            read("$net = ENV['NET'] || '10.0.0'", &two("1.upto(1)", "\"#{$net}.#{i == 1 ? 9 : 8}\"")),
            "w1 10.0.0.9"
        );
        let list = "$script = <<-SH\nif true; then\nSH\nall = [\n{ :name => 'a', ip: '10.0.0.1', ram: big() },\n]\nall << {name: 'b', ip: '10.0.0.2'}";
        let each = format!(
            "all.each_with_index {{ |one, i|\nconfig.vm.define one[:name] do |n|\nn.vm.hostname = 'boss' if i == 0\n{network} one[:ip]\nend\n}}"
        );
        assert_eq!(read(list, &each), "a boss 10.0.0.1, b 10.0.0.2");
        assert_eq!(
            read(
                "",
                "%w[a b].each do |name|\nif name == 'a'\nconfig.vm.define :first\nelse\nconfig.vm.define name\nend\nend"
            ),
            "first, b"
        );
        assert_eq!(read("", "config.vm.hostname = 'only'"), "default only");
    }

    #[test]
    fn nothing_is_guessed() {
        assert_eq!(
            read("all = YAML.load_file('hosts.yml')", "all.each do |one|\nconfig.vm.define 'a'\nend"),
            "line 4"
        );
        assert_eq!(
            read("", "config.vm.define 'a' do |n|\nn.vm.network :private_network, ip: next_address()\nend"),
            "line 4"
        );
        assert_eq!(
            read("N = 1\nN = 2 if File.exist?('big')", "N.times do |i|\nconfig.vm.define \"w#{i}\"\nend"),
            "line 5"
        );
        assert_eq!(read("", "(1..2).each { |i| config.vm.define \"w#{i}\" }"), "line 3");
        assert_eq!(read("", "999.times do\n999.times do\nx = 1\nend\nend"), "line 5");
    }
}
