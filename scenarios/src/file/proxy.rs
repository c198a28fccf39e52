//! The key `proxy` of an image.
use super::YamlText;
use super::shapes::tables;
use crate::yaml::Spanned;

tables! {
    /// A reverse proxy. Its settings take precedence over the arguments, variables and labels of services.
    struct ProxyFile like "{ kind: traefik, poll: 2s }" {
        /// `traefik`, `caddy` (caddy-docker-proxy), `nginx` or `haproxy`.
        kind: YamlText,
        /// Traefik and Caddy: the time between two polls. Default: what their flags say, else `15s` and `30s`.
        poll: Option<YamlText>,
        /// nginx and HAProxy: names are looked up `once` at the start (the default), or at this interval.
        resolve: Option<YamlText>,
        /// A time of the run at which the proxy polls or looks up names. Default: counted from the start of its task.
        poll_at: Option<YamlText>,
        /// How long it waits for a connection to a task.
        connect_timeout: Option<YamlText>,
        /// Further attempts to connect after a failed one.
        retries: Option<YamlText>,
        /// nginx and HAProxy: the name and port that get all other requests, such as `web:80` or `tasks.web:80`.
        to: Option<YamlText>,
        /// nginx and HAProxy: where requests go, by host name and path.
        routes: Vec<Spanned<RouteFile>>,
    }

    /// A route of a proxy that reads no labels.
    struct RouteFile like "{ host: shop.example.com, to: \"web:80\" }" {
        /// The host name that requests ask for. Default: any.
        host: Option<YamlText>,
        /// What their path begins with. Default: `/`.
        path: Option<YamlText>,
        /// The name and port that they go to, such as `web:80` or `tasks.web:80`.
        to: YamlText,
    }
}
