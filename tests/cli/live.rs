//! The page of a live session: it gets what has changed, and then has the page of the scenario that it would save.
use std::cell::Cell;

use reports::locale::Locale;
use scenarios::runner::RunObserver;
use scenarios::runner::live::LiveRun;
use scenarios::{Scenario, ScenarioOptions, lab};
use serde_json::{Value, json};
use sim_core::kernel::SimTime;
use sim_core::metrics::ObjectIndex;
use sim_core::model::FactRecord;
use stacks::{Client, FileError};
use viewer::Sessions;

/// Asks as the page does.
struct Page {
    engine: Sessions,
    question: Value,
    shown: Value,
    /// The size of the last answer.
    received: usize,
}

impl Page {
    fn of(mut question: Value) -> Self {
        (question["page"], question["number"], question["add"]) = ("one".into(), 0.into(), json!([]));
        Page { engine: Sessions::default(), question, shown: Value::Null, received: 0 }
    }

    fn ask(&mut self, kind: &str, client: &Client<'_>) -> Value {
        self.question["ask"] = kind.into();
        let answer = self.engine.answer(&self.question.to_string(), client);
        self.received = answer.len();
        let answer: Value = serde_json::from_str(&answer).expect("an answer is JSON");
        assert_eq!(answer["problem"], Value::Null);
        answer
    }

    fn lines(&mut self) -> &mut Vec<Value> {
        self.question["add"].as_array_mut().expect("it is a list")
    }

    /// Types at a second, or when the last line has ended if that is later. Returns what is printed at once.
    fn enter_with(&mut self, second: u64, script: &str, client: &Client<'_>) -> Value {
        let at = self.last_line()["ended"].as_u64().unwrap_or(0).div_ceil(1_000).max(second * 1_000);
        self.lines().push(json!({ "at": format!("{at}ms"), "script": script }));
        let number = self.question["number"].as_u64().expect("it is a number") + 1;
        self.question["number"] = number.into();
        let printed = self.ask("enter", client);
        if let Some(entered) = self.lines().last_mut().filter(|_| printed["at"].is_string()) {
            entered["at"] = printed["at"].clone();
        }
        let answer = self.ask("live", client);
        match answer["changes"].as_array() {
            Some(changes) => changes.iter().for_each(|change| apply(change, &mut self.shown)),
            None => self.shown = answer,
        }
        self.question["has"] = number.into();
        printed
    }

    fn enter(&mut self, second: u64, script: &str) -> Value {
        self.enter_with(second, script, &Client::without_files())
    }

    fn last_line(&self) -> &Value {
        self.shown["run"]["shell"]["exchanges"].as_array().and_then(|all| all.last()).unwrap_or(&Value::Null)
    }

    #[track_caller]
    fn assert_equals_saved(&self) {
        let (text, label, lang) = (&self.shown["text"], &self.shown["label"], &self.question["lang"]);
        let question = json!({ "ask": "run", "text": text, "label": label, "lang": lang }).to_string();
        let saved =
            serde_json::from_str(&viewer::answer(&question, &Client::without_files())).expect("it is JSON");
        let mut found = Vec::new();
        differences(&self.shown, &saved, "", &mut found);
        assert!(found.is_empty(), "after {}:\n{}", self.last_line()["line"], found.join("\n"));
    }
}

fn apply(change: &Value, answer: &mut Value) {
    let index = |value: &Value| value.as_u64().expect("it is a number") as usize;
    let steps = change[0].as_array().expect("it is a path").iter();
    let part = steps.fold(answer, |part, step| match step.as_str() {
        Some(key) => &mut part[key],
        None => &mut part[index(step)],
    });
    let Some(new) = change.get(3) else { return *part = change[1].clone() };
    let range = index(&change[1])..index(&change[1]) + index(&change[2]);
    if let Some(list) = part.as_array_mut() {
        list.splice(range, new.as_array().cloned().expect("a list gets items"));
    } else {
        let mut units: Vec<u16> = part.as_str().expect("it is a text").encode_utf16().collect();
        units.splice(range, new.as_str().expect("a text gets letters").encode_utf16());
        *part = String::from_utf16(&units).expect("no letter is cut").into();
    }
}

/// The keys whose values differ. The page does not show the line of an expectation, which typed lines move.
fn differences(live: &Value, saved: &Value, path: &str, found: &mut Vec<String>) {
    let (lists, tables) = (live.as_array().zip(saved.as_array()), live.as_object().zip(saved.as_object()));
    if let Some((live, saved)) = tables.filter(|(live, saved)| live.keys().eq(saved.keys())) {
        for (key, value) in live.iter().filter(|(key, _)| *key != "place") {
            differences(value, &saved[key], &format!("{path}/{key}"), found);
        }
    } else if let Some((live, saved)) = lists.filter(|(live, saved)| live.len() == saved.len()) {
        let most = found.len() + 2;
        live.iter().zip(saved).for_each(|(live, saved)| differences(live, saved, path, found));
        found.truncate(most);
    } else if live != saved {
        found.push(format!("{path}: {:.300} instead of {:.300}", live.to_string(), saved.to_string()));
    }
}

const SWARM: &str = "docker swarm init
for h in worker1 worker2; do ssh $h docker swarm join --token $(docker swarm join-token -q worker) manager1; done
docker service create --name web -p 8080:80 --replicas 3 nginx:1.26";

#[test]
fn the_live_page_is_that_of_the_saved_scenario() {
    let mut page = Page::of(json!({ "name": "playground", "lang": "ko" }));
    let lines = [
        "echo 😀",
        "kubernetes",
        SWARM,
        "curl worker1:8080",
        "docker node promote worker1 worker2",
        "docker service update --image nginx:1.27 web",
        "docker-machine create extra",
        "traffic to: web:8080, rate: 5/s, for: 200s",
        "crash worker2",
        "sleep 30",
        "why web",
        "dokcer",
        "kubernetes",
        "restart worker2",
    ];
    for (index, line) in lines.into_iter().enumerate() {
        let printed = page.enter(0, line);
        page.assert_equals_saved();
        assert_eq!(page.shown["run"]["kubernetes"].is_object(), line == "kubernetes", "{line}");
        // The first line starts the session, and comes with its run.
        if let Some(last) = printed["lines"].as_array().and_then(|lines| lines.last()).filter(|_| index > 0) {
            assert_eq!(last["out"], page.last_line()["out"]);
        } else {
            assert_eq!(index, 0);
        }
    }
    assert_eq!(page.shown["run"]["hosts"][3]["name"], "extra");
    // As after Undo.
    page.lines().truncate(3);
    page.enter(0, "docker service scale web=1");
    page.assert_equals_saved();
    assert_eq!(page.shown["run"]["hosts"][3], Value::Null);
}

#[test]
fn lines_amid_a_timeline_meet_its_expectations_and_known_images() {
    let later_script =
        "name: a\ncluster: { managers: 1 }\ntimeline: [ { at: 90s, script: docker node ls } ]\n";
    let known = "name: a\ncluster: { managers: 1 }\nimages: { postgres: { like: postgres } }\n";
    for (base, second, line) in effort::rows([
        (json!({ "name": "worker-crash" }), 63, "docker service scale web=2"),
        (json!({ "name": "leader-crash" }), 100, "docker service create --name late nginx"),
        (json!({ "text": later_script }), 5, "docker service create --name early nginx"),
        (
            json!({ "text": known }),
            5,
            "docker service create -d --name db -e POSTGRES_PASSWORD=x -e PGDATA=/a postgres:18",
        ),
    ]) {
        let mut page = Page::of(base);
        page.enter(second, "docker node ls");
        page.assert_equals_saved();
        page.lines().push(json!({ "at": format!("{}s", second + 5), "script": line }));
        page.enter(second + 30, "docker service ls");
        page.assert_equals_saved();
    }
}

#[test]
fn the_latency_of_a_long_session_has_the_longer_step_of_the_saved_scenario() {
    let mut page = Page::of(json!({ "name": "playground" }));
    page.enter(0, SWARM);
    // The first request is sent at 101 s, which lies in the step that begins at `first`.
    for (second, line, first) in
        [(101, "traffic to: web:8080, rate: 2/s, for: 20s", 101), (1_600, "docker node ls", 100)]
    {
        page.enter(second, line);
        page.assert_equals_saved();
        assert_eq!(page.shown["run"]["traffic"][0]["latency"]["steps"][0][0], first * 1_000_000);
    }
}

#[test]
fn earlier_lines_are_neither_played_nor_sent_again() {
    let reads = Cell::new(0);
    let files = |path: &str| {
        reads.set(reads.get() + 1);
        path.ends_with("a.yml")
            .then(|| "services: { db: { image: redis } }".into())
            .ok_or(FileError::NotFound)
    };
    let client = Client { files: &files, ..Client::without_files() };
    let mut page = Page::of(json!({ "name": "playground" }));
    page.enter_with(0, &format!("{SWARM}\ndocker stack deploy -c a.yml a"), &client);
    page.enter_with(0, "docker service update --force web", &client);
    assert!(reads.replace(0) > 0);
    page.enter_with(0, "docker node ls", &client);
    assert_eq!(reads.get(), 0);
    let whole = page.shown.to_string().len();
    assert!(page.received * 10 < whole, "{} of {whole} bytes", page.received);
}

#[test]
fn earlier_facts_are_not_simulated_again() {
    thread_local!(static SEEN: Cell<usize> = const { Cell::new(0) });
    #[derive(Clone, Default)]
    struct Counter;
    impl RunObserver for Counter {
        fn fact(&mut self, _: &FactRecord, _: &ObjectIndex) {
            SEEN.set(SEEN.get() + 1);
        }
    }
    let client = Client::without_files();
    let scenario = Scenario::parse(lab::PLAYGROUND, "", &ScenarioOptions::default()).expect("it is valid");
    let mut live = LiveRun::<Counter>::new(scenario, lab::PLAYGROUND, Locale::ENGLISH, false, &client);
    let mut seen_after = |second, script: &str| {
        live.play(SimTime::from_secs(second), script, &client).expect("it is the last script");
        let (outcome, _) = live.run(SimTime::from_secs(second + 60), Locale::ENGLISH);
        (SEEN.replace(0), outcome.recording.facts.len())
    };
    let (_, before) = seen_after(0, &format!("{SWARM}\nsleep 20\ndocker node ls"));
    // The observed cluster waits at the last command, so the answer to that is seen once more.
    let (seen, all) = seen_after(100, "docker node ls");
    assert_eq!(seen, all - before + 1);
    // Another host means another start.
    let (seen, before) = seen_after(200, "docker-machine create extra");
    assert_eq!(seen, before);
    let (seen, all) = seen_after(300, "docker node ls");
    assert_eq!(seen, all - before + 1);
}

#[test]
fn a_hidden_past_is_neither_explained_nor_offered() {
    for hides_past in [false, true] {
        let mut page = Page::of(json!({ "name": "playground", "hides_past": hides_past }));
        page.enter(0, SWARM);
        let printed = page.enter(0, "crash worker1\ncurl --max-time 1 worker1:8080\nwhy worker1").to_string();
        for text in [printed, page.shown["run"]["shell"]["exchanges"].to_string()] {
            assert_eq!(text.contains("`why curl-1`"), !hides_past, "{text}");
            assert_eq!(text.contains("yours to find"), hides_past, "{text}");
        }
    }
}
