//! What a trial has changed in programs and proxies, which a scenario describes under `images`.
use reports::analysis::fix::{Edit, FixAction, ProxyFix, ServiceFix};
use scenarios::edit::yaml::scalar;
use scenarios::known_images;
use scenarios::source_file::SourceValue;
use sim_core::model::setup::{OnStop, ProxySetup};
use sim_core::model::{HostId, ServiceSpec};

use super::{Comparison, Steps, duration, key_of, keys, without_key};

/// Keys of an entry of `images`, each with its value as YAML.
type ImageKeys = Vec<(&'static str, String)>;

pub(super) fn compare(comparison: &Comparison<'_>, steps: &mut Steps) {
    for image in comparison.draft.image_references() {
        compare_health(comparison, &image, steps);
        compare_stop(comparison, &image, steps);
    }
    for create in comparison.draft.all_definitions() {
        let image = &create.spec.task.container.image;
        let [old, new] = [comparison.old, comparison.new].map(|setup| setup.proxy_of(image));
        if let Some((old, new)) = old.zip(new).filter(|(old, new)| old != new) {
            compare_proxy(comparison, &create.spec, [old, new], steps);
        }
    }
}

fn compare_health(comparison: &Comparison<'_>, image: &str, steps: &mut Steps) {
    let [old, new] =
        [comparison.old, comparison.new].map(|setup| &setup.images.profile(image, HostId(0)).health);
    let mut changed = ImageKeys::new();
    if new.healthy_after != old.healthy_after {
        changed.push(("health.after", duration(new.healthy_after)));
    }
    if new.unhealthy_after != old.unhealthy_after {
        changed.extend(new.unhealthy_after.map(|time| ("health.until", duration(time))));
    }
    if new.hangs != old.hangs {
        changed.push(("health.hangs", new.hangs.to_string()));
    }
    if !changed.is_empty() {
        steps.add_for(&comparison.draft.service, ServiceFix::HealthCheck, edits(comparison, image, &changed));
    }
}

fn compare_stop(comparison: &Comparison<'_>, image: &str, steps: &mut Steps) {
    let setups = [comparison.old, comparison.new];
    let [old, new] = setups.map(|setup| setup.images.profile(image, HostId(0)));
    let [old_reaction, reaction] = setups.map(|setup| setup.on_stop_of(image));
    let reacts_differently = old_reaction != reaction || old.ignores_stop != new.ignores_stop;
    if old.stop == new.stop && !reacts_differently {
        return;
    }
    let finishes = reaction == OnStop::Finish;
    let mut changed = ImageKeys::new();
    if old.stop != new.stop {
        changed.push(("stop", duration(new.stop)));
    }
    if finishes && reacts_differently {
        changed.push(("on_stop", "finish".to_owned()));
    }
    let mut edits = edits(comparison, image, &changed);
    if let Some(entry) = comparison.map.image(image).filter(|_| reacts_differently) {
        edits.extend(without_key(entry, "ignores_stop"));
        edits.extend(without_key(entry, "on_stop").filter(|_| !finishes));
    }
    let fix = if finishes { ServiceFix::FinishRequests } else { ServiceFix::ServeOn(new.stop) };
    steps.add_for(&comparison.draft.service, fix, edits);
}

/// Sets keys in the entry of an image, or adds that entry. Empty if the user has no scenario file.
fn edits(comparison: &Comparison<'_>, image: &str, changed: &ImageKeys) -> Vec<Edit> {
    if let Some(entry) = comparison.map.image(image) {
        return changed.iter().map(|(path, value)| key_of(entry, path, value)).collect();
    }
    let Some(scenario) = comparison.map.scenario() else { return Vec::new() };
    let place = scenario.get("images").map(|images| images.place());
    // A new entry replaces what is known about the image, unless it names that.
    let like = known_images::of_reference(image).map(|known| ("like", known.name().to_owned()));
    let all: ImageKeys = like.into_iter().chain(changed.iter().cloned()).collect();
    vec![keys(format!("images: {{ {}: {{ {} }} }}", scalar(image), inline(&all)), place)]
}

fn inline(keys: &[(&str, String)]) -> String {
    keys.iter().map(|(key, value)| format!("{key}: {value}")).collect::<Vec<_>>().join(", ")
}

fn compare_proxy(
    comparison: &Comparison<'_>,
    spec: &ServiceSpec,
    [old, new]: [&ProxySetup; 2],
    steps: &mut Steps,
) {
    let (proxy, image) = (spec.annotations.name.as_str(), &spec.task.container.image);
    let entry = comparison.map.image(image);
    let kind = new.kind.name();
    let action = |fix| FixAction::Proxy { proxy: proxy.to_owned(), kind, fix };
    let mut changes: Vec<(ProxyFix, ImageKeys)> = Vec::new();
    if let Some(interval) = new.poll.filter(|_| old.poll != new.poll) {
        let key = if new.kind.reads_labels() { "poll" } else { "resolve" };
        changes.push((ProxyFix::Poll(interval), vec![(key, duration(interval))]));
    }
    if (old.connect_timeout, old.retries) != (new.connect_timeout, new.retries)
        && let Some((connect_timeout, retries)) = new.connect_timeout.zip(new.retries)
    {
        let changed = vec![("connect_timeout", duration(connect_timeout)), ("retries", retries.to_string())];
        changes.push((ProxyFix::QuickRetries { connect_timeout, retries }, changed));
    }
    let all: ImageKeys = changes.iter().flat_map(|(_, changed)| changed.clone()).collect();
    let table = entry.and_then(|entry| entry.get("proxy")).filter(SourceValue::is_table);
    for (fix, changed) in changes {
        let edits = match entry {
            None => {
                edits(comparison, image, &vec![("proxy", format!("{{ kind: {kind}, {} }}", inline(&all)))])
            }
            Some(entry) if table.is_some() => {
                changed.iter().map(|(key, value)| key_of(entry, &format!("proxy.{key}"), value)).collect()
            }
            Some(entry) => vec![key_of(entry, "proxy", &format!("{{ kind: {kind}, {} }}", inline(&all)))],
        };
        steps.add(action(fix), edits);
    }
    for (index, (before, after)) in old.routes.iter().zip(&new.routes).enumerate() {
        if before != after {
            let address = format!("{}:{}", after.name, after.port);
            let value = format!("\"{address}\"");
            // The route of `to` comes after those of the list.
            let edit = match table.and_then(|table| table.get("routes")?.items().nth(index)) {
                Some(route) => Some(key_of(route, "to", &value)),
                None => entry.map(|entry| key_of(entry, "proxy.to", &value)),
            };
            steps.add(action(ProxyFix::Route(address)), edit);
        }
    }
}
