//! Load that varies: ramps, curves that repeat, and CSV files as spreadsheets save them.
use expect_test::expect_file;
use reports::locale::Locale;
use scenarios::reporting::{describe, finished_run};
use scenarios::runner::{NoRunObserver, RunOptions, run};
use scenarios::{Scenario, ScenarioErrors, ScenarioOptions};
use sim_core::kernel::SimTime;
use stacks::{Client, FileError};

/// A scenario whose traffic begins after 10 s, with these keys, beside the file `load.csv`.
fn parse(keys: &str, file: &[u8]) -> Result<Scenario, ScenarioErrors> {
    let text = format!(
        "name: rates
cluster: {{ managers: 1 }}
timeline:
  - {{ at: 0s, docker: service create --name web -p 80:80 nginx }}
  - {{ at: 10s, traffic: {{ name: users, to: \"web:80\", through: all, {keys} }} }}
until: 250s"
    );
    let files = |path: &str| if path == "/load.csv" { Ok(file.to_vec()) } else { Err(FileError::NotFound) };
    let client = Client { files: &files, ..Client::without_files() };
    Scenario::parse_beside(&text, "rates.yaml", &ScenarioOptions::default(), &client)
}

/// The requests in each of the first four minutes.
fn sent_per_minute(keys: &str, file: &[u8]) -> [u64; 4] {
    let scenario = parse(keys, file).unwrap_or_else(|errors| panic!("{errors}"));
    let outcome = run(&scenario, RunOptions::default(), &mut NoRunObserver);
    let start = |minute: u64| SimTime::from_secs(10 + 60 * minute);
    [0, 1, 2, 3].map(|minute| outcome.recording.tallies[0].between(start(minute), start(minute + 1)).sent)
}

#[track_caller]
fn assert_close(sent: [u64; 4], expected: [u64; 4], tolerance: u64) {
    let is_close = sent.iter().zip(expected).all(|(sent, expected)| sent.abs_diff(expected) <= tolerance);
    assert!(is_close, "{sent:?} instead of {expected:?}");
}

#[test]
fn the_requests_are_the_area_under_the_curve() {
    let ramp = "rates: [{ at: 0s, rate: 0/s }, { at: 2m, rate: 20/s }]";
    assert_close(sent_per_minute(ramp, b""), [300, 900, 1200, 1200], 1);
    assert_close(sent_per_minute(&format!("{ramp}, arrivals: poisson"), b""), [300, 900, 1200, 1200], 110);
    let step =
        "rates: [{ at: 1m, rate: 1/s }, { at: 1m, rate: 10/s }, { at: 2m, rate: 10/s }, { at: 2m, rate: 0 }]";
    assert_close(sent_per_minute(step, b""), [60, 600, 0, 0], 1);
    // From the last point, it leads back to the first one.
    let wave = "rates: [{ at: 0s, rate: 2/s }, { at: 1m, rate: 10/s }], repeat: 3m";
    assert_close(sent_per_minute(wave, b""), [360, 480, 240, 360], 1);
}

#[test]
fn all_ways_to_save_a_table_give_the_same_curve() {
    let expected =
        parse("rates: [{ at: 0s, rate: 90/m }, { at: 90m, rate: 1250/s }]", b"").expect("it is valid");
    let utf16: Vec<u8> = "\u{feff}time\trate\r\n0:00\t1,5\r\n1:30\t1250\r\n"
        .encode_utf16()
        .flat_map(u16::to_le_bytes)
        .collect();
    let files: &[&[u8]] = &[
        b"0s,1.5\n90m,1250",
        b"\xef\xbb\xbftime,rate\r\n00:00,1.5\r\n01:30,\"1,250\"\r\n",
        b"Last f\xfcr 2026;;\n;;\n\nZeit;Rate;\n00:00:00;1,5;\n\n01:30:00;1.250;\n;;\n",
        b"sep=;\nminutes;requests per second\n0;1,50\n90;1 250,00\n",
        b"Load of the shop\n\nhours,requests/min\n0,90\n1.5,75000\n",
        b"time,rate\n0:00,\"1,5\"\n1:30,1250\n",
        b",time,rate\n,12:00 AM,1.5\n,1:30 AM,1250\n",
        b"rps,host,timestamp\n1.5,a,1767225600\n1250,a,1767231000\n",
        b"Time,Value (req/s)\n1767225600000,1.5\n1767231000000,1.25e3\n",
        b"date,rate\n2028-02-28 23:00,90/m\n2028-02-29T00:30:00Z,1250/s\n",
        b"date|rate\n2026-03-29T01:00:00+01:00|1.5\n2026-03-29T03:30:00+02:00|1250\n",
        b"Time,sum(rate(http_requests_total[5m]))\n0:00,1.5\n1:30,1250\n",
        b"Time,web\n0:00,1.5 req/s\n1:30,1250 req/s\n",
        &utf16,
        b",requests per minute\n2026-03-31 13:00:00,90\n2026-03-31 14:30:00,75000\n",
        b"requests per minute\n2026-03-31 13:00:00,90\n2026-03-31 14:30:00,75000\n",
        b"requests per minute,\n90,2026-03-31 13:00:00\n75000,2026-03-31 14:30:00\n",
        b"Load of the shop\n0:00,1.5\n1:30,1250\n",
        b",when,rps\n0,0 days 00:00:00,15e-01\n1,0 days 01:30:00,125E+1\n",
        b",errors,rps\n2026-03-31 13:00:00+0200,0,1.5\n2026-03-31 12:30:00 UTC,7,1250\n",
        b"2026 in the shop\nTime,2xx\n0:00,90 req/min\n1:30,1.25K req/s\n",
        b"Timestamp,Users,Requests/s,50%,99%\n1767225600,1,1.5,N/A,N/A\n1767231000,9,1250,3,8\n",
        b"Time,rate(x[5m])\n1767225600000000,1.5\n1767231000000000,1.25 K\n",
        b"Time,sum by (job) (irate(x{path='/'}[5m]))\n1767225600000000000,1.5\n1767231000000000000,1250\n",
        b"time;rate\n01.03.2026 23:00;1,5\n02.03.2026 00:30;1250\n",
        b"time,rate\n3/12/2026 11:00 PM,1.5\n3/13/2026 12:30 AM,1250\n",
        b"time,rate\n03/04/26 10:00,1.5\n03/04/26 11:30,1250\n",
        b"time,rate\n202603312300,1.5\n202604010030,1250\n",
        b"time,rate\r2026-03-31 14:30,1250\r2026-03-31 13:00,1.5\r",
    ];
    let requests = |scenario: &Scenario| {
        let curve = &scenario.setup.rate_curves["users"];
        [1, 45, 90, 120].map(|minutes| {
            curve.requests(Default::default(), SimTime::from_secs(60 * minutes).since(SimTime::ZERO))
        })
    };
    let stated = [
        ("per: 5m", "timestamp,value\n2014-04-10 00:04:00,450.0\n2014-04-10 01:34:00,375000.0\n"),
        ("per: 1s", ",0\n0:00,1.5\n1:30,1250\n"),
        ("per: 1s", "Time,web\n0:00,1.5 ops/s\n1:30,1.25K ops/s\n"),
        ("per: 1m, scale: 1000", "time,rps\n0:00,0.09\n1:30,75\n"),
        ("scale: 0.5", "0:00,3/s\n1:30,2500/s\n"),
        ("column: 200, per: 1s", "Time,500,200\n0:00,,1.5\n1:30,3,1250\n"),
        ("time: END, column: web, per: 1s", "begin,end,rate,web\n0s,0s,7,1.5\n1s,90m,7,1250\n"),
        ("time: 3, column: 1, time_format: hours", "1.5,7,0\n1250,7,1.5\n"),
        ("time_format: seconds", "893971800,1.5\n893977200,1250\n"),
        ("time_format: days", "46112.5,1.5\n46112.5625,1250\n"),
        ("time_format: day-first", "03/04/2026 23:00,1.5\n04/04/2026 00:30,1250\n"),
        ("time_format: month-first", "04/03/2026 23:00,1.5\n04/04/2026 00:30,1250\n"),
    ];
    let stated = stated.map(|(keys, file)| (format!("rates: {{ file: load.csv, {keys} }}"), file.as_bytes()));
    for (keys, file) in files.iter().map(|file| ("rates: load.csv".to_owned(), *file)).chain(stated) {
        println!("{keys}: {}", file.escape_ascii());
        let scenario = parse(&keys, file).unwrap_or_else(|errors| panic!("{errors}"));
        assert_close(requests(&scenario), requests(&expected), 1);
    }
}

#[test]
fn what_could_be_read_in_two_ways_is_refused_with_the_reason() {
    let files = [
        "",
        "time,rate\n0,5\n60,7\n",
        "time,requests\n0:00,5\n1:00,7\n",
        "time;rate\n0:00;1,500\n1:00;7\n",
        "time,rate\n0:00,1,5\n1:00,7\n",
        "0:00,1,5\n1:00,7,5\n",
        "time,rate\n\n03/04/2026 10:00,5\n04/04/2026 10:00,5\n",
        "time,rate\n23:00,5\n01:00,7\n",
        "time,rate\n0:00,5\n1:00,\n",
        "time,rate\n0:00,-5\n",
        "time,rate\n0:00,5\n1:00,7\nTotal,12\n",
        "time,rate\n0:00,n/a\n1:00,7\n",
        "time,rate\n0:00,0\n",
        "time,requests per 5 minutes\n0:00,5\n",
        "time,rate (k/s)\n0:00,5\n",
        "time (mm:ss),rate\n01:00,5\n",
        "time,rate\n1.77492E+12,5\n1.77492E+12,6\n1.77492E+12,5\n",
        "time,host,rate\n0:00,a,1\n0:00,b,9\n1:00,a,2\n1:00,b,8\n",
        ",count\n2026-03-31,5\n",
        ",rps,rpm\n2026-03-31,1,60\n",
        "time,rate\nnoon,5\n13:00,7\n",
        "time,rate\n2026-02-28,5\n2026-02-29,7\n",
        "Time,rate(x[5m]) * 60\n0:00,5\n",
        "Time,web\n0:00,900 B/s\n",
        "Time,web\n0:00,5 req/s\n1:00,7\n",
    ];
    let mut transcript = String::new();
    for file in files {
        transcript += &format!("{file:?}\n{}\n", refusal("rates: load.csv", file));
    }
    let file = "Time,web,web,api\n0:00,1,2,3/s\n";
    for keys in [
        "per: 1s",
        "column: wbe",
        "column: web",
        "column: 5",
        "time: 2, column: 2",
        "column: api, per: 5m",
        "per: 0s",
        "scale: 0",
        "scale: NaN",
        "time_format: iso",
    ] {
        let errors = refusal(&format!("rates: {{ file: load.csv, {keys} }}"), file);
        transcript += &format!("{file:?} with {keys}\n{errors}\n");
    }
    expect_file!["../testdata/rates/refusals.txt"].assert_eq(&transcript);
}

fn refusal(keys: &str, file: &str) -> String {
    let errors = parse(keys, file.as_bytes()).expect_err(file);
    errors.iter().map(|error| format!("{}\nhelp: {}\n", error.problem, error.help)).collect()
}

#[test]
fn the_example_in_a_hint_makes_the_file_load() {
    for file in [
        "0.5,4\n1.5,31\n",
        "period,count\n1998-04-30,2\n",
        "Time,host,\"a, b\",c\n0:00,x,1/s,2/s\n",
        "0s,5 ops/m\n",
        "1/2/2026,5\n2/2/2026,5\n",
    ] {
        let hint = refusal("rates: load.csv", file);
        let example = hint.rsplit('`').nth(1).expect("it ends with an example");
        parse(example, file.as_bytes()).unwrap_or_else(|errors| panic!("{hint}{errors}"));
    }
}

#[test]
fn too_many_rows_or_columns_are_refused_before_their_cells_are_read() {
    let errors = refusal("rates: load.csv", &"x\n".repeat(300_000));
    assert!(errors.starts_with("load.csv: the maximum number of `rates`"), "{errors}");
    let errors = refusal("rates: load.csv", &"x,".repeat(20_000));
    assert!(errors.starts_with("load.csv: the maximum number of columns"), "{errors}");
}

#[test]
fn an_excerpt_of_a_day_begins_at_its_first_row_and_a_daily_curve_at_midnight() {
    let afternoon = b"time,rate\n13:00:00,1\n13:01:00,2\n13:02:00,3\n";
    assert_close(sent_per_minute("rates: load.csv", afternoon), [90, 150, 180, 180], 1);
    assert_close(sent_per_minute("rates: load.csv, repeat: 2m", afternoon), [90, 150, 90, 150], 1);

    let curves = |keys: &str, file: &str| parse(keys, file.as_bytes()).expect(keys).setup.rate_curves.clone();
    for (first, last, keys) in [(13, 14, "repeat: 1d"), (13, 14, "for: 1d"), (6, 22, "for: 2m")] {
        let list = format!("rates: [{{ at: {first}h, rate: 1/s }}, {{ at: {last}h, rate: 2/s }}], {keys}");
        let file = format!("{first}:00,1\n{last}:00,2\n");
        assert_eq!(curves(&format!("rates: load.csv, {keys}"), &file), curves(&list, ""), "{list}");
    }
}

#[test]
fn the_report_says_what_was_read() {
    let mut transcript = String::new();
    for (rates, file) in [
        (
            "load.csv",
            ",requests per minute\n2026-03-31 13:00,600\n2026-03-31 13:01,1200\n2026-03-31 13:02,1800\n",
        ),
        ("load.csv", "time,rate\n13:00,10\n13:02,30\n"),
        ("load.csv", "30s,6/s\n"),
        ("{ file: load.csv, per: 5m, scale: 0.1 }", "timestamp,views\n2015070100,100\n2015070200,50000\n"),
    ] {
        let scenario = parse(&format!("rates: {rates}, for: 1s"), file.as_bytes()).expect(file);
        let outcome = run(&scenario, RunOptions::default(), &mut NoRunObserver);
        let info = describe(&scenario, "rates.yaml");
        for locale in Locale::all() {
            let report =
                reports::report_in(&finished_run(&info, &outcome, &[]), &[], reports::Text::new(), locale)
                    .to_string();
            for line in report.lines().skip(2).take_while(|line| !line.is_empty()) {
                transcript += &format!("{line}\n");
            }
        }
    }
    expect_file!["../testdata/rates/summaries.txt"].assert_eq(&transcript);
}

#[test]
fn the_settings_of_kubernetes_survive_a_load_file() {
    let mut scenario = parse("rates: load.csv", b"0s,1\n").expect("it is valid");
    let toleration = Some(SimTime::from_secs(7).since(SimTime::ZERO));
    let settings = scenarios::kubernetes::Settings { toleration, ..Default::default() };
    scenario.setup.changed_kubernetes = Some(settings);
    assert_eq!(scenarios::kubernetes::Settings::of(&scenario.setup), settings);
}
