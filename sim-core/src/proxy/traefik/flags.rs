//! The flags that Traefik has. It exits at its start if it gets any other.
use super::version::Version;

/// The names below a path of flags: those that both major versions have, those of version 2 alone, and those of version 3 alone.
/// Each counts if any release of its major version has it. `*` stands for a name that the user chooses, and what is below other paths
/// is not checked.
const NAMES: [(&str, [&str; 3]); 10] = [
    (
        "",
        [
            "accesslog api certificatesresolvers configfile core entrypoints experimental global help hostresolver log metrics ping providers \
         serverstransport tracing",
            "hub pilot",
            "ocsp spiffe tcpserverstransport",
        ],
    ),
    ("api", ["dashboard debug disabledashboardad insecure", "", "basepath dashboardname"]),
    (
        "entrypoints.*",
        [
            "address allowacmebypass forwardedheaders http http2 http3 proxyprotocol transport udp",
            "enablehttp3",
            "asdefault observability reuseport",
        ],
    ),
    ("global", ["aliasheadersstrategy checknewversion sendanonymoususage", "", "notappendxforwardedfor"]),
    ("log", ["filepath format level", "", "compress maxage maxbackups maxsize nocolor otlp"]),
    ("ping", ["entrypoint manualrouting terminatingstatuscode", "", ""]),
    (
        "providers",
        [
            "consul consulcatalog docker ecs etcd file http kubernetescrd kubernetesgateway kubernetesingress nomad plugin \
         providersthrottleduration redis rest zookeeper",
            "marathon rancher",
            "knative kubernetesingressnginx precedence swarm",
        ],
    ),
    ("providers.docker", [OF_BOTH_PROVIDERS, "swarmmode swarmmoderefreshseconds", "password username"]),
    ("providers.swarm", [OF_BOTH_PROVIDERS, "", "password refreshseconds username"]),
    ("providers.file", ["debugloggeneratedtemplate directory filename watch", "", ""]),
];
const OF_BOTH_PROVIDERS: &str = "allowemptyservices constraints defaultrule endpoint exposedbydefault httpclienttimeout network tls usebindportip watch";

/// True if a version certainly lacks a flag, which is given in lower case and without its dashes.
pub(super) fn is_unknown(flag: &str, version: Version) -> bool {
    let Some(own) =
        [2, 3].iter().position(|major| *major == version.major()).filter(|_| version.is_in_tables())
    else {
        return false;
    };
    let mut parts: Vec<&str> = flag.split('.').map(|part| part.split('[').next().unwrap_or(part)).collect();
    if let ["entrypoints", name, ..] = &mut parts[..] {
        *name = "*";
    }

    // A variable that has no value here could be any name.
    let is_name = |part: &str| part.bytes().all(|byte| byte.is_ascii_alphanumeric() || byte == b'-');
    (0..parts.len()).any(|depth| {
        let known = NAMES.iter().find(|(path, _)| *path == parts[..depth].join("."));
        known.is_some_and(|(_, names)| {
            is_name(parts[depth])
                && !names[0]
                    .split_whitespace()
                    .chain(names[own + 1].split_whitespace())
                    .any(|name| name == parts[depth])
        })
    })
}
