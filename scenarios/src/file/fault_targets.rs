//! The hosts that a fault names: by name, by group, or by a task that runs there.
use super::shapes::{FromNode, Mistakes, Shape, tables};
use super::{NameList, TextOrList, TextOrTable, YamlText};
use crate::yaml::{Spanned, YamlNode, YamlPosition, YamlValue};

tables! {
    /// The host on which a task runs when the fault begins.
    struct HostOfFile like "{ host_of: web.1 }" {
        /// The task, such as `web.1`.
        host_of: YamlText,
    }
}

/// A name, `{ host_of: TASK }`, or a list of these.
#[derive(Debug)]
pub struct FaultTargets {
    /// The names of hosts, zones and groups.
    pub names: NameList,
    /// The tasks whose hosts are meant.
    pub tasks: Vec<YamlText>,
}

impl FaultTargets {
    /// Where they are in their file.
    #[must_use]
    pub fn at(&self) -> YamlPosition {
        self.names.at()
    }

    /// True for an empty list.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.names.texts().is_empty() && self.tasks.is_empty()
    }
}

impl FromNode for FaultTargets {
    const SHAPE: Shape = Shape::Either(&<TextOrList<TextOrTable<HostOfFile>>>::SHAPE, &HostOfFile::SHAPE);

    fn read(node: YamlNode, mistakes: &mut Mistakes<'_>) -> Option<Self> {
        let at = node.at;
        let items = if matches!(node.value, YamlValue::Table(_)) {
            vec![TextOrTable::<HostOfFile>::read(node, mistakes)?]
        } else {
            match TextOrList::read(node, mistakes)? {
                TextOrList::Text(name) => {
                    return Some(FaultTargets { names: TextOrList::Text(name), tasks: Vec::new() });
                }
                TextOrList::List(items) => items.value,
            }
        };

        let (mut names, mut tasks) = (Vec::new(), Vec::new());
        for item in items {
            match item {
                TextOrTable::Text(name) => names.push(name),
                TextOrTable::Table(table) => tasks.push(table.value.host_of),
            }
        }
        Some(FaultTargets { names: TextOrList::List(Spanned { value: names, at }), tasks })
    }
}
