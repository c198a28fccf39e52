//! The key `sites` of a scenario file: what users ask for, and what it needs.
use super::shapes::tables;
use super::{NameList, YamlText};

tables! {
    /// A site. It is available while its services serve and have their data, and its requests are answered in time.
    struct SiteFile like "{ name: shop.example, service: web, needs: [db], data: [db] }" {
        /// Its name in reports, such as a host name.
        name: YamlText,
        /// The service of the reverse proxy in front of it.
        proxy: Option<YamlText>,
        /// The service that answers.
        service: YamlText,
        /// The other services that it needs, directly or not. Of an inner list, one service is enough.
        needs: Vec<NameList>,
        /// Further needs, which reports mark as assumed.
        assumed: Vec<NameList>,
        /// The services whose data it needs.
        data: Vec<YamlText>,
        /// The traffic source that stands for its users. Without one, its availability is a share of the time.
        traffic: Option<YamlText>,
    }
}
