//! What facts consist of: what they are about, and what trace files show of them.
use std::borrow::Cow;
use std::net::Ipv4Addr;
use std::sync::Arc;

pub(crate) use sim_derive::FactPart;

use super::{CommandId, NoEffect, Subject};
use crate::kernel::{SimDuration, SimTime};
use crate::model::{
    Availability, BackendEvent, Failure, Fault, HostId, NetworkId, NodeId, NodeRole, NodeState, ServiceId,
    Slot, TaskId, TaskState, TrafficId, UpdateState,
};

/// A value in a fact.
#[derive(Clone, Copy, Debug)]
pub enum FactValue<'a> {
    /// Missing.
    None,
    /// A text, or the name of a state.
    Text(&'a str),
    /// A number. Times and durations are in nanoseconds.
    Number(i64),
    /// True or false.
    Flag(bool),
    /// An IPv4 address.
    Address(Ipv4Addr),
    /// An object, to be named.
    Object(Subject),
    /// Nodes, to be named.
    Nodes(&'a [NodeId]),
    /// Tasks, to be named.
    Tasks(&'a [TaskId]),
    /// A fault, to be described.
    Fault(&'a Fault),
    /// The reason why a fault changed nothing.
    NoEffect(&'a NoEffect),
}

/// Receives names and values.
pub type FactVisitor<'v, 'a> = dyn FnMut(&'static str, FactValue<'a>) + 'v;

/// A fact, or a part of one.
pub(crate) trait FactPart {
    /// True for ids. As the subject of a fact, an id is not repeated among its fields.
    const IS_ID: bool = false;

    /// What a fact is about if this is its first field.
    fn subject(&self) -> Subject {
        Subject::Run
    }

    /// Passes the part under this name. What has fields of its own passes them, too.
    fn visit<'a>(&'a self, key: &'static str, visitor: &mut FactVisitor<'_, 'a>);

    /// Passes the fields, if it has any.
    fn visit_fields<'a>(&'a self, _visitor: &mut FactVisitor<'_, 'a>) {}
}

macro_rules! values {
    ($($type:ty: $value:ident => $shown:expr),* $(,)?) => {$(
        impl FactPart for $type {
            fn visit<'a>(&'a self, key: &'static str, visitor: &mut FactVisitor<'_, 'a>) {
                let $value = self;
                visitor(key, $shown);
            }
        }
    )*};
}

values! {
    u8: value => FactValue::Number((*value).into()),
    u16: value => FactValue::Number((*value).into()),
    i32: value => FactValue::Number((*value).into()),
    u64: value => FactValue::Number(i64::try_from(*value).expect("a run counts to less than 2^63")),
    bool: value => FactValue::Flag(*value),
    Arc<str>: text => FactValue::Text(text),
    Cow<'static, str>: text => FactValue::Text(text),
    SimTime: time => nanoseconds(time.as_nanos()),
    SimDuration: duration => nanoseconds(duration.as_nanos()),
    Slot: slot => FactValue::Number(slot.0.into()),
    Ipv4Addr: address => if address.is_unspecified() { FactValue::None } else { FactValue::Address(*address) },
    Vec<NodeId>: nodes => FactValue::Nodes(nodes),
    Vec<TaskId>: tasks => FactValue::Tasks(tasks),
    Arc<[TaskId]>: tasks => FactValue::Tasks(tasks),
    Arc<Fault>: fault => FactValue::Fault(fault),
    Availability: state => FactValue::Text(state.name()),
    BackendEvent: event => FactValue::Text(event.name()),
    NodeRole: role => FactValue::Text(role.name()),
    NodeState: state => FactValue::Text(state.name()),
    TaskState: state => FactValue::Text(state.name()),
    UpdateState: state => FactValue::Text(state.name()),
}

fn nanoseconds(number: u64) -> FactValue<'static> {
    FactValue::Number(i64::try_from(number).expect("a run takes less than 292 years"))
}

macro_rules! ids {
    ($($id:ty => $subject:ident),* $(,)?) => {$(
        impl FactPart for $id {
            const IS_ID: bool = true;

            fn subject(&self) -> Subject {
                Subject::$subject(*self)
            }

            fn visit<'a>(&'a self, key: &'static str, visitor: &mut FactVisitor<'_, 'a>) {
                visitor(key, FactValue::Object(Subject::$subject(*self)));
            }
        }
    )*};
}

ids! {
    CommandId => Command,
    HostId => Host,
    NetworkId => Network,
    NodeId => Node,
    ServiceId => Service,
    TaskId => Task,
    TrafficId => Traffic,
}

impl<T: FactPart> FactPart for Option<T> {
    fn visit<'a>(&'a self, key: &'static str, visitor: &mut FactVisitor<'_, 'a>) {
        match self {
            Some(part) => part.visit(key, visitor),
            None => visitor(key, FactValue::None),
        }
    }
}

impl<T: FactPart> FactPart for Box<T> {
    fn subject(&self) -> Subject {
        T::subject(self)
    }

    fn visit<'a>(&'a self, key: &'static str, visitor: &mut FactVisitor<'_, 'a>) {
        T::visit(self, key, visitor);
    }

    fn visit_fields<'a>(&'a self, visitor: &mut FactVisitor<'_, 'a>) {
        T::visit_fields(self, visitor);
    }
}

impl FactPart for Failure {
    fn visit<'a>(&'a self, key: &'static str, visitor: &mut FactVisitor<'_, 'a>) {
        visitor("cause_class", FactValue::Text(self.cause().name()));
        visitor(key, FactValue::Text(self.name()));
    }
}

impl FactPart for NoEffect {
    fn subject(&self) -> Subject {
        self.host().map_or(Subject::Run, Subject::Host)
    }

    fn visit<'a>(&'a self, key: &'static str, visitor: &mut FactVisitor<'_, 'a>) {
        visitor(key, FactValue::NoEffect(self));
    }
}
