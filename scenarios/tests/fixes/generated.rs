//! Generated scenarios: each fix that the search reports gives its figures when it is written into the file.
use advice::remedies::remedies;
use advice::{RunHarm, TrialRun};
use reports::Remedy;
use reports::analysis::remedy::TriedFix;
use reports::locale::Locale;
use sim_core::kernel::Stream;

use super::{Files, alone, outcome, paste, read, shown};

const SCENARIOS: u32 = 300;
const SERVICES: [&str; 3] = ["web", "api", "queue"];
const ZONES: [&str; 3] = ["a", "b", "c"];

struct Generator(Stream);

impl Generator {
    fn below(&mut self, limit: usize) -> usize {
        self.0.below(limit as u64) as usize
    }

    fn one_of<T: Copy>(&mut self, choices: &[T]) -> T {
        choices[self.below(choices.len())]
    }

    fn hosts(&mut self, prefix: char, count: usize) -> String {
        let mut hosts = Vec::new();
        for number in 1..=count {
            let zone = self.one_of(&ZONES);
            hosts.push(format!("{{ name: {prefix}{number}, zone: {zone}, labels: {{ zone: {zone} }} }}"));
        }
        hosts.join(", ")
    }

    /// The command that creates a service, and the traffic of its users.
    fn service(&mut self, name: &str, port: usize) -> (String, String) {
        let replicas = self.one_of(&[1, 1, 2, 3]);
        let options = self.one_of(&[
            "",
            "--update-parallelism 0",
            "--update-order start-first",
            "--constraint node.role==worker",
            "--replicas-max-per-node 1",
            "--restart-delay 30s",
            "--health-cmd /check --health-interval 10s",
        ]);
        (
            format!(
                "  - {{ at: 0s, docker: 'service create -d --name {name} --replicas {replicas} -p {port}:80 {options} app:1' }}\n"
            ),
            format!(
                "  - {{ at: 20s, traffic: {{ name: to-{name}, to: '{name}:{port}', through: [m1], rate: 2/s, for: 130s }} }}\n"
            ),
        )
    }

    fn event(&mut self, host: &str, service: &str) -> String {
        let seconds = 10 + self.below(60);
        match self.below(7) {
            0 => format!("fault: {{ crash: {host} }}"),
            1 => format!("fault: {{ crash: {host}, for: {seconds}s }}"),
            2 => format!("fault: {{ cut: [{host}, all], for: {seconds}s }}"),
            3 => format!("docker: 'node update --availability drain {host}'"),
            4 => format!("docker: 'service update -d --image app:2 {service}'"),
            5 => format!("docker: 'service update -d --image broken {service}'"),
            _ => format!("docker: 'service scale -d {service}={}'", 1 + self.below(4)),
        }
    }

    /// Managers and workers in zones, up to three services with users, and up to three events.
    fn scenario(&mut self, seed: u64) -> String {
        let (managers, workers) = (self.one_of(&[1, 2, 3, 3]), 2 + self.below(3));
        let mut text = format!(
            "name: generated\nseed: {seed}\nuntil: 180s\ncluster:\n  managers: [{}]\n  workers: [{}]\n\
             images:\n  app: {{ server: {{ listens_after: {}s }} }}\n  broken: {{ exit: {{ code: 1, after: 2s }} }}\ntimeline:\n",
            self.hosts('m', managers),
            self.hosts('w', workers),
            self.one_of(&[1, 3, 12]),
        );
        let services = &SERVICES[..=self.below(SERVICES.len())];
        let (commands, users): (String, String) =
            services.iter().enumerate().map(|(index, name)| self.service(name, 80 + index)).unzip();
        text.extend([commands, users]);

        // Users enter through m1, and each host is hit at most once.
        let mut hosts: Vec<String> = (2..=managers).map(|number| format!("m{number}")).collect();
        hosts.extend((1..=workers).map(|number| format!("w{number}")));
        let mut at = 30;
        for _ in 0..=self.below(hosts.len().min(3)) {
            at += 2 + self.below(25);
            let (host, service) = (hosts.remove(self.below(hosts.len())), self.one_of(services));
            text += &format!("  - {{ at: {at}s, {} }}\n", self.event(&host, service));
        }
        text
    }
}

/// Writes a fix into the files, and compares their run with each figure of the fix.
fn check_figures(files: &Files, fix: &TriedFix) -> Result<(), String> {
    let edited = paste::edited(files, &fix.steps, 0)?;
    let harm = RunHarm::of(&outcome(&read(&edited, None).map_err(|errors| errors.to_string())?));
    for figure in fix.figures.iter().chain(&fix.drawbacks) {
        let amount = harm.total(figure.measure, &figure.services);
        if amount != figure.after {
            return Err(format!("the file gives {amount} for {figure:?}"));
        }
    }
    Ok(())
}

#[test]
fn each_tried_fix_gives_its_figures_when_it_is_written_into_the_file() {
    let (mut checked, mut wrong) = (0, Vec::new());
    let count = u64::from(effort::cases(SCENARIOS));
    for seed in 0..count {
        let text = Generator(Stream::named(seed, "fixes")).scenario(seed);
        let files = alone(&text);
        let scenario = read(&files, None).unwrap_or_else(|errors| panic!("{text}{errors}"));

        let found = remedies(&scenario, &outcome(&scenario), &mut |runs| {
            runs.into_iter().map(TrialRun::run).collect()
        });
        for remedy in found {
            let Remedy::Tried(fix) = remedy else { continue };
            checked += 1;
            if let Err(problem) = check_figures(&files, &fix) {
                wrong.push(format!("{text}{}  {problem}", shown(&fix.steps, Locale::ENGLISH)));
            }
        }
    }
    println!("{checked} fixes in {count} scenarios");
    assert!(wrong.is_empty(), "{} of {checked} fixes are wrong:\n{}", wrong.len(), wrong.join("\n"));
    assert!(checked * 2 >= count, "only {checked} fixes in {count} scenarios");
}
