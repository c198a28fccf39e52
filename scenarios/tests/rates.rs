//! Load that varies: ramps, curves that repeat, and CSV files as spreadsheets save them.
use expect_test::expect;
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
    let files: [&[u8]; 14] = [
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
    ];
    let requests = |scenario: &Scenario| {
        let curve = &scenario.setup.extensions().rate_curves["users"];
        [1, 45, 90, 120].map(|minutes| {
            curve.requests(Default::default(), SimTime::from_secs(60 * minutes).since(SimTime::ZERO))
        })
    };
    for file in files {
        let scenario = parse("rates: load.csv", file)
            .unwrap_or_else(|errors| panic!("{}\n{errors}", file.escape_ascii()));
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
        "time,rate\n\n03/04/2026 10:00,5\n",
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
    ];
    let report = |file: &str| {
        let errors = parse("rates: load.csv", file.as_bytes()).expect_err(file);
        errors.iter().map(|error| format!("{}; {}\n", error.problem, error.help)).collect::<String>()
    };
    expect![[r#"
        load.csv: no row has a time and a rate; write a time and a rate in each row, such as `09:00,120`
        load.csv, line 2: the time `0` has no unit; name the column `seconds`, `minutes`, `hours` or `days`, or write times such as `90s`
        load.csv: the name `requests` does not say how many requests per second its numbers are; name the column `requests per second`, `requests per minute` or `requests per hour`
        load.csv, line 2: `1,500` could have a decimal mark or a thousands separator; save the numbers without thousands separators, or with two decimal places
        load.csv, line 2: this row has 3 cells instead of 2; if a comma is a decimal mark here, put the number in quotes, or separate cells with `;`
        load.csv, line 1: it is not clear which of these 3 columns are the time and the rate; name one `time` and one `rate` in a header, or remove the others; a number with a decimal comma needs quotes or the separator `;`
        load.csv, line 3: `03/04/2026 10:00` is not a time; write durations (`90s`), times of day (`13:30`) or dates (`2026-03-31 13:30`) in all rows
        load.csv, line 3: this time is before that of the previous row; sort the rows by time; after midnight, write the date too, or go on with `24:00`
        load.csv, line 3: a number is missing; fill in the cell, or remove the row
        load.csv, line 2: `-5` is not a number; write a number that is not negative, with the same decimal mark in all rows
        load.csv, line 4: `Total` is not a time; write durations (`90s`), times of day (`13:30`) or dates (`2026-03-31 13:30`) in all rows
        load.csv, line 2: `n/a` is not a rate; write all rates like `50/s`, or all as plain numbers
        this source never sends a request; write a rate above zero, such as `[{ at: 0s, rate: 0/s }, { at: 1m, rate: 50/s }]`
        load.csv: the name `requests per 5 minutes` does not say how many requests per second its numbers are; name the column `requests per second`, `requests per minute` or `requests per hour`
        load.csv: the name `rate (k/s)` does not say how many requests per second its numbers are; name the column `requests per second`, `requests per minute` or `requests per hour`
        load.csv, line 2: `01:00` could be hours and minutes, or minutes and seconds; write durations (`90s`), times of day (`13:30`) or dates (`2026-03-31 13:30`) in all rows
        load.csv, line 4: this is the third row with the same time; save times with all their digits, and only one series of rates
    "#]].assert_eq(&files.map(report).concat());
}
