//! The sites of a stack: what its users ask for, and which services and data each site needs.
pub mod availability;
pub mod fixes;

use sim_core::View;
use sim_core::kernel::SortedSet;
use sim_core::model::setup::UserData;
use sim_core::model::{DataCertainty, DataCopy, Setup};

use crate::analysis::mounts::MountUse;

/// A host name behind a proxy, or a service that users reach directly. Services have their full names.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Site {
    /// `shop.example` or `port 8080`. No other site has this name.
    pub name: String,
    /// The proxy that routes its requests by labels.
    pub proxy: Option<String>,
    /// The service that answers.
    pub service: String,
    /// What that service needs, directly or not.
    pub needs: Vec<Need>,
    /// The services whose data it needs.
    pub data: Vec<String>,
    /// The name of the traffic source that stands for its users.
    pub traffic: Option<String>,
}

/// A service that a site needs, or several services of which one is enough.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Need {
    /// At least one name.
    pub services: Vec<String>,
    /// True if no setting shows the need.
    pub is_assumed: bool,
}

/// The sites of a stack or a scenario.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SiteList {
    /// In the order of printing.
    pub sites: Vec<Site>,
    /// The services that are a part of no site.
    pub left_out: Vec<String>,
}

impl Site {
    /// The service to which its users connect.
    #[must_use]
    pub fn entry(&self) -> &String {
        self.proxy.as_ref().unwrap_or(&self.service)
    }

    /// Its proxy, its service and its needs. It works while a service of each part serves.
    pub fn parts(&self) -> impl Iterator<Item = &[String]> {
        let on_the_way = self.proxy.iter().chain([&self.service]).map(std::slice::from_ref);
        on_the_way.chain(self.needs.iter().map(|need| need.services.as_slice()))
    }
}

impl SiteList {
    /// The list of these sites among all `services`.
    #[must_use]
    pub fn new<'a>(sites: Vec<Site>, services: impl IntoIterator<Item = &'a String>) -> Self {
        let included: SortedSet<&String> =
            sites.iter().flat_map(|site| site.parts().flatten().chain(&site.data)).collect();
        let left_out = services.into_iter().filter(|name| !included.contains(name)).cloned().collect();
        SiteList { sites, left_out }
    }

    /// The list of a scenario. None if it does not have the key `sites`.
    #[must_use]
    pub fn of(setup: &Setup) -> Option<&Self> {
        setup.extensions().sites.get()
    }

    /// Replaces the list of a set-up.
    pub fn store_in(self, setup: &mut Setup) {
        setup.extensions_mut().sites = UserData::new(self);
    }
}

/// True if the loss of a copy of a service's data matters. Beside a volume, a mounted folder more likely has settings or logs.
#[must_use]
pub fn must_last(view: View<'_>, service: &str, copy: &DataCopy, certainty: DataCertainty) -> bool {
    let stored = view.store().and_then(|store| store.service_by_name(service));
    let mut mounts = stored.into_iter().flat_map(|stored| &stored.spec.task.container.mounts);
    let is_likely = certainty >= DataCertainty::Likely
        || view.volumes().replicas_of(service).all(|replica| replica.certainty == certainty);
    certainty == DataCertainty::Declared
        || is_likely && !mounts.any(|mount| mount.source == *copy.source && MountUse::is_expendable(mount))
}

/// The name of a service or a volume without that of its stack: `web` for `shop_web`.
#[must_use]
pub fn key_in_stack<'a>(stack: &str, name: &'a str) -> &'a str {
    name.strip_prefix(stack).and_then(|rest| rest.strip_prefix('_')).unwrap_or(name)
}
