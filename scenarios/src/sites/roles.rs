//! What the settings of a service say about its part in a site.
use sim_core::model::setup::image_name;
use sim_core::model::{ServiceMode, ServiceSpec};

use crate::profile::names::{is_among, name_in_stack, words};

/// Words in the names and images of services that collect or show logs, metrics and traces.
const MONITORING_WORDS: [&str; 19] = [
    "alertmanager",
    "apm",
    "cadvisor",
    "exporter",
    "fluent",
    "fluentd",
    "grafana",
    "jaeger",
    "kibana",
    "kuma",
    "logstash",
    "loki",
    "opentelemetry",
    "otel",
    "prometheus",
    "promtail",
    "statsd",
    "tempo",
    "zipkin",
];

/// Words in the images of consoles for administrators.
const CONSOLE_WORDS: [&str; 17] = [
    "adminer",
    "akhq",
    "commander",
    "dozzle",
    "flower",
    "kafdrop",
    "mailcatcher",
    "maildev",
    "mailhog",
    "mailpit",
    "pgadmin",
    "pgweb",
    "phpmyadmin",
    "portainer",
    "redisinsight",
    "swarmpit",
    "visualizer",
];

/// Words that follow the name of such a program in its image.
const EDITION_WORDS: [&str; 8] = ["bit", "ce", "collector", "contrib", "ee", "enterprise", "oss", "server"];

/// Words in the names of user interfaces, each with words in the names of the services whose content they show.
const BACKENDS: [(&[&str], &[&str]); 3] = [
    (&["client", "frontend", "ui", "web"], &["api", "backend", "server"]),
    (&["grafana"], &["elasticsearch", "influxdb", "loki", "prometheus"]),
    (&["kibana"], &["elasticsearch"]),
];

/// True if the names of two services say that the first shows what the second provides.
pub(super) fn is_interface_of(interface: &ServiceSpec, backend: &ServiceSpec) -> bool {
    let ends_in = |spec: &ServiceSpec, endings: &[&str]| {
        words(name_in_stack(spec)).next_back().is_some_and(|word| is_among(word, endings))
    };
    BACKENDS.iter().any(|(interfaces, backends)| ends_in(interface, interfaces) && ends_in(backend, backends))
}

/// True for a service that collects or shows logs, metrics or traces.
pub(super) fn is_monitoring(spec: &ServiceSpec) -> bool {
    words(name_in_stack(spec))
        .chain(words(image_name(&spec.task.container.image)))
        .any(|word| is_among(word, &MONITORING_WORDS))
}

/// True if the image of a service is one that usually only administrators open: a console, or monitoring.
pub(super) fn is_admin_tool(spec: &ServiceSpec) -> bool {
    let image = image_name(&spec.task.container.image);
    let program = image.rsplit('/').next().unwrap_or_default();
    // Only the last word says what a program is: `flower-shop` is a shop.
    let last = words(program).rev().find(|word| !is_among(word, &EDITION_WORDS));
    let is_tool = |word: &str| is_among(word, &MONITORING_WORDS) || is_among(word, &CONSOLE_WORDS);
    program == "mongo-express"
        || image.starts_with("jaegertracing/")
        || last.is_some_and(|word| is_tool(word.trim_end_matches(|letter: char| letter.is_ascii_digit())))
}

/// False for a job, and for a service without replicas.
pub(super) fn wants_tasks(spec: &ServiceSpec) -> bool {
    !spec.mode.is_job() && spec.mode != ServiceMode::Replicated { replicas: 0 }
}
