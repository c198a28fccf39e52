//! `docker node ...`.
use clap::Subcommand;
use sim_core::model::command::{LabelChange, NodeChange, NodeCommand, NodeReference};
use sim_core::model::{Availability, NodeRole};

use super::listing::{ListFlags, TaskFlags};
use super::{CommandError, format, values};

#[derive(Debug, Subcommand)]
pub(super) enum NodeArgs {
    Update {
        #[arg(long, value_parser = values::role_in_any_case)]
        role: Option<NodeRole>,
        #[arg(long, value_parser = values::availability)]
        availability: Option<Availability>,
        #[arg(long, value_parser = values::node_label)]
        label_add: Vec<(String, String)>,
        #[arg(long)]
        label_rm: Vec<String>,
        node: String,
    },
    #[command(alias = "list")]
    Ls(ListFlags),
    Ps {
        #[command(flatten)]
        flags: TaskFlags,
        nodes: Vec<String>,
    },
    Inspect {
        #[arg(long)]
        pretty: bool,
        #[arg(short, long)]
        format: Option<String>,
        #[arg(required = true, value_name = "NODE")]
        nodes: Vec<String>,
    },
    Promote {
        #[arg(required = true, value_name = "NODE")]
        nodes: Vec<String>,
    },
    Demote {
        #[arg(required = true, value_name = "NODE")]
        nodes: Vec<String>,
    },
    #[command(alias = "remove")]
    Rm {
        #[arg(short, long)]
        force: bool,
        #[arg(required = true, value_name = "NODE")]
        nodes: Vec<String>,
    },
}

impl NodeArgs {
    pub(super) fn into_command(self) -> Result<NodeCommand, CommandError> {
        Ok(match self {
            NodeArgs::Update { role, availability, label_add, label_rm, node } => {
                let labels = LabelChange { add: label_add.into_iter().collect(), remove: label_rm };
                NodeCommand::Update { node: named(node), change: NodeChange { role, availability, labels } }
            }
            NodeArgs::Ls(flags) => NodeCommand::List(flags.into_listing()?),
            NodeArgs::Ps { flags, nodes } => {
                let nodes = if nodes.is_empty() { vec!["self".to_owned()] } else { nodes };
                NodeCommand::Tasks {
                    nodes: nodes.into_iter().map(own_or_named).collect(),
                    listing: flags.into_listing()?,
                }
            }
            NodeArgs::Inspect { pretty, format, nodes } => NodeCommand::Inspect {
                nodes: nodes.into_iter().map(own_or_named).collect(),
                format: format::of_inspect(format.as_deref(), pretty)?,
            },
            NodeArgs::Promote { nodes } => {
                NodeCommand::Promote { nodes: nodes.into_iter().map(named).collect() }
            }
            NodeArgs::Demote { nodes } => {
                NodeCommand::Demote { nodes: nodes.into_iter().map(named).collect() }
            }
            NodeArgs::Rm { force, nodes } => {
                NodeCommand::Remove { nodes: nodes.into_iter().map(named).collect(), force }
            }
        })
    }
}

/// For commands that only read, `self` is the client's own node.
fn own_or_named(text: String) -> NodeReference {
    if text == "self" { NodeReference::Own } else { named(text) }
}

fn named(text: String) -> NodeReference {
    nth_node(&text).unwrap_or(NodeReference::Name(text))
}

/// The node that `w1#2` refers to: the second node object of host `w1`. None for any other text.
#[must_use]
pub fn nth_node(text: &str) -> Option<NodeReference> {
    NodeReference::parse_nth(text)
}
