//! Only `compat` knows how newer faults, facts and commands travel inside released types.
use crate::sources::{Source, sources};

/// Names that the code below a folder must not use, and the files there that may. `compat` always may.
struct Rule {
    folders: &'static [&'static str],
    names: &'static [&'static str],
    except: &'static [&'static str],
    instead: &'static str,
}

const READERS: &[&str] =
    &["sim-core/src", "reports/src", "reports/side-by-side/src", "tools/plans/src", "tools/sweeps/src"];

const RULES: &[Rule] = &[
    Rule {
        folders: &[""],
        names: &[
            "hosts.hidden",
            "zones.hidden",
            ".notes.get(",
            ".fault_of(",
            ".add_end_of_fault(",
            ".is_end_of_fault(",
        ],
        except: &[],
        instead: "`Setup::extensions`, and the functions for stimuli in `sim_core::internal`",
    },
    Rule {
        folders: &[""],
        names: &[".stand_in("],
        // It builds the released `ParsedCommand`.
        except: &["docker/commands/src/parsed.rs"],
        instead: "`RunInput::docker_command`",
    },
    Rule {
        folders: READERS,
        names: &["ExtendedFault::", "Fact::Fault", "Fact::Note", ".fault_record", ".extended_fault"],
        // It defines these variants.
        except: &["sim-core/src/model/fact.rs"],
        instead: "`FaultKind`, `Event` and the trait `Faults`",
    },
    Rule {
        folders: &["reports/src", "reports/side-by-side/src", "sim-core/src/invariants"],
        names: &["ExtendedFact", ".extended_facts("],
        except: &[],
        instead: "`Event` and the trait `Events`",
    },
    Rule {
        folders: &["sim-core/src"],
        names: &[".extensions()", ".extensions_mut()", "Stimulus::"],
        // Their released functions take a `Setup`.
        except: &[
            "sim-core/src/bench/proxy.rs",
            "sim-core/src/metrics/names.rs",
            "sim-core/src/volumes/storage.rs",
        ],
        instead: "`RunInput`",
    },
];

/// The forbidden names in some code. A `match` over all facts may list faults and notes, if it does so together.
fn used(code: &str, names: &[&'static str]) -> Vec<&'static str> {
    let code = code.split_whitespace().collect::<String>().replace("Fact::Fault{..}|Fact::Note{..}", "");
    names.iter().copied().filter(|name| code.contains(name)).collect()
}

#[test]
fn only_compat_knows_stand_ins_notes_and_hidden_fields() {
    let (all, mut wrong) = (sources("", ".rs"), Vec::new());
    for rule in RULES {
        let is_bound = |Source { path, .. }: &&Source| {
            rule.folders.iter().any(|folder| path.starts_with(folder))
                && !path.iter().any(|part| part == "compat" || part == "compat.rs")
                && !rule.except.iter().any(|file| path.as_os_str() == *file)
        };
        for source in all.iter().filter(is_bound) {
            let names = used(&source.code(), rule.names).into_iter();
            wrong
                .extend(names.map(|name| format!("{}: {name}; use {}", source.path.display(), rule.instead)));
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_reader_that_sees_only_released_faults_is_noticed() {
    let names = ["Fact::Fault", "Fact::Note"];
    assert_eq!(used("matches!(fact, Fact::Command { .. } | Fact::Fault { .. })", &names), ["Fact::Fault"]);
    assert_eq!(used("Fact::Fault { .. }\n | Fact::Note { .. } => true", &names), [""; 0]);
}
