//! Applies the rules of [`advice`] to one service. Plans and audits get their settings here, so they advise the same
//! values, and withhold them for the same risks to data.
use std::cell::RefCell;

use advice::evidence::Evidence;
use advice::repairs::repairs_for;
use advice::{Change, Draft, Rule, Setting};
use reports::locale::Locale;
use scenarios::known_images;
use scenarios::profile::Profiles;
use sim_core::kernel::SimDuration;
use sim_core::model::command::{ClientWait, ResolveImage, ServiceCreate, StackDeploy};
use sim_core::model::obstacle::Obstacle;
use sim_core::model::{ServiceSpec, Setup};

/// Edits the services of one cluster.
pub(crate) struct Fixer<'a> {
    cluster: &'a Setup,
    profiles: &'a Profiles,
    /// One copy of the cluster for all drafts, since it may be large.
    copy: RefCell<Option<Setup>>,
}

/// What rules need to know about a service besides its spec.
#[derive(Clone, Copy, Default)]
pub(crate) struct Circumstances<'a> {
    /// The most memory that a suitable node has free, in bytes, if a task of the service finds no node.
    pub(crate) free_memory: Option<i64>,
    /// The spec that a deployment replaces.
    pub(crate) old_spec: Option<&'a ServiceSpec>,
    /// The image of the proxy in front of it.
    pub(crate) proxy_image: Option<&'a str>,
    /// True if it answers requests.
    pub(crate) has_users: bool,
    /// True if a further task could land on a node that lacks its data.
    pub(crate) may_leave_data: bool,
    /// How long a task of its update ran before it failed.
    pub(crate) ran_for: Option<SimDuration>,
}

/// A service with rules applied.
pub(crate) struct Fixed {
    pub(crate) spec: ServiceSpec,
    /// What the rules have set, in their order.
    pub(crate) settings: Vec<Setting>,
}

/// The command for the health check of a known image.
pub(crate) struct KnownCheck {
    /// For a shell.
    pub(crate) command: &'static str,
    /// False if the service seems to listen on another port than the command asks.
    pub(crate) is_certain: bool,
}

impl<'a> Fixer<'a> {
    pub(crate) fn new(cluster: &'a Setup, profiles: &'a Profiles) -> Self {
        Fixer { cluster, profiles, copy: RefCell::new(None) }
    }

    /// Applies rules to a service. None if one of them does not apply, is withheld, or is not a setting of a stack file.
    pub(crate) fn apply(
        &self,
        create: &ServiceCreate,
        rules: &[&Rule],
        circumstances: Circumstances<'_>,
    ) -> Option<Fixed> {
        let Circumstances { free_memory, old_spec, proxy_image, has_users, may_leave_data, ran_for } =
            circumstances;
        let setup = self.copy.take().unwrap_or_else(|| self.cluster.clone());
        let draft = Draft::of_plan(setup, deployment_of(create), &create.spec.annotations.name, free_memory);
        let draft = draft.with_profile(self.profiles.get(&create.spec.annotations.name));
        let mut draft = draft.replacing(old_spec).behind(proxy_image).knowing(Evidence {
            has_users,
            may_leave_data,
            ran_for,
            ..Evidence::default()
        });
        let apply = |rule: &&Rule| {
            if let Change::Settings(settings) = rule.apply(&mut draft)? { Some(settings) } else { None }
        };
        let settings: Option<Vec<_>> = rules.iter().map(apply).collect();
        let (setup, deploy) = draft.into_parts();
        self.copy.replace(Some(setup));
        Some(Fixed { spec: deploy?.services.pop()?.spec, settings: settings?.concat() })
    }
}

impl KnownCheck {
    /// None unless the image of a service is known, and has a program for that.
    pub(crate) fn of(spec: &ServiceSpec) -> Option<Self> {
        let image = &spec.task.container.image;
        let known = known_images::of_reference(image)?;
        Some(KnownCheck { command: known.health_check(image)?, is_certain: known.has_usual_ports(spec) })
    }
}

/// What the table of repairs advises against an obstacle where no setting helps, as a sentence.
pub(crate) fn untried_repair(obstacle: Obstacle, service: &str, has_data: bool) -> Option<String> {
    let repair = repairs_for(obstacle).manual?;
    Some(format!("Not tried: {}.", repair.text(service, has_data, Locale::ENGLISH)))
}

/// A deployment that has nothing but one service.
fn deployment_of(create: &ServiceCreate) -> StackDeploy {
    StackDeploy {
        stack: String::new(),
        networks: Vec::new(),
        external_networks: Vec::new(),
        files: Vec::new(),
        services: vec![create.clone()],
        prune: false,
        resolve_image: ResolveImage::default(),
        wait: ClientWait::Detach,
        warnings: String::new(),
    }
}
