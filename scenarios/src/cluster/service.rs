//! Services to be created in a running cluster.
use std::fmt::{self, Display};

use docker_commands::shell::quote;

use super::{Cluster, CommandFailure};

/// A new service, with one replica unless it says otherwise. Each method stands for a flag of `docker service create`,
/// which is also what reports show.
///
/// ```
/// # use scenarios::cluster::{Cluster, Service, secs};
/// # fn main() -> Result<(), Box<dyn std::error::Error>> {
/// # let mut swarm = Cluster::builder().workers(2).start();
/// let web = Service::new("web", "nginx").replicas(4).publish(8080, 80).flag("stop-grace-period", "30s");
/// swarm.create(&web)?;
/// swarm.run_until(|swarm| swarm.service("web").is_complete(), secs(30))?;
/// # Ok(())
/// # }
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Service {
    name: String,
    image: String,
    /// Names without dashes, and values.
    flags: Vec<(String, String)>,
}

impl Service {
    /// A service whose tasks run this image.
    #[must_use]
    pub fn new(name: &str, image: &str) -> Self {
        Service { name: name.to_owned(), image: image.to_owned(), flags: Vec::new() }
    }

    /// Sets the number of tasks.
    #[must_use]
    pub fn replicas(self, count: u64) -> Self {
        self.flag("replicas", count)
    }

    /// Runs one task on each node.
    #[must_use]
    pub fn global(self) -> Self {
        self.flag("mode", "global")
    }

    /// Publishes a port of the program on all nodes.
    #[must_use]
    pub fn publish(self, published: u16, target: u16) -> Self {
        self.flag("publish", format_args!("{published}:{target}"))
    }

    /// Allows only nodes that meet a constraint: `node.labels.disk==ssd`.
    #[must_use]
    pub fn constraint(self, constraint: &str) -> Self {
        self.flag("constraint", constraint)
    }

    /// Reserves CPUs, `0.5`, and memory, `512m`, for each task.
    #[must_use]
    pub fn reserve(self, cpus: &str, memory: &str) -> Self {
        self.flag("reserve-cpu", cpus).flag("reserve-memory", memory)
    }

    /// Adds any other flag by its name, without dashes.
    #[must_use]
    pub fn flag(mut self, name: &str, value: impl Display) -> Self {
        self.flags.push((name.to_owned(), value.to_string()));
        self
    }
}

/// The docker command that creates the service, without `docker`.
impl Display for Service {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "service create --name={}", quote(&self.name))?;
        for (name, value) in &self.flags {
            write!(f, " --{name}={}", quote(value))?;
        }
        write!(f, " {}", quote(&self.image))
    }
}

impl Cluster {
    /// Creates a service. Its tasks start while time passes.
    ///
    /// # Errors
    /// If a flag is wrong, or the managers refuse the service.
    pub fn create(&mut self, service: &Service) -> Result<(), CommandFailure> {
        self.docker(&service.to_string()).map(drop)
    }
}
