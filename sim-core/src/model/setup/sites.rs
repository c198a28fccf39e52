//! The sites of a stack: what its users ask for, and which services and data each site needs. Reports read them; the engine does not.
use super::Setup;
use crate::kernel::SortedSet;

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
        setup.sites.as_ref()
    }
}
