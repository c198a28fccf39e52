//! `swarm-sim open` from outside.
use std::io::{BufRead, BufReader};
use std::net::TcpStream;
use std::process::{Child, Stdio};

use crate::common::{command, exchange, folder, run};

/// A page that is served until the test ends.
struct Served {
    program: Child,
    host: String,
}

impl Served {
    fn new() -> Self {
        Served::with("open", &[])
    }

    fn with(name: &str, arguments: &[&str]) -> Self {
        let mut command = command(&folder(name), &[&["open", "--no-browser"], arguments].concat());
        let mut program = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("it starts");
        let mut address = String::new();
        let output = program.stdout.take().expect("its output is piped");
        BufReader::new(output).read_line(&mut address).expect("it prints its address");
        let host = address.trim().trim_start_matches("http://").trim_end_matches('/').to_owned();
        Served { program, host }
    }

    /// The status and body of the answer.
    fn ask(&self, line: &str, headers: &str, body: &str) -> (u16, String) {
        exchange(TcpStream::connect(&self.host).expect("it listens"), line, headers, body)
    }
}

impl Drop for Served {
    fn drop(&mut self) {
        let _ = self.program.kill();
        let _ = self.program.wait();
    }
}

#[test]
fn the_page_is_served_and_its_questions_are_answered() {
    let served = Served::new();
    let host_header = format!("Host: {}\r\n", served.host);
    let (status, page) = served.ask("GET /", &host_header, "");
    assert_eq!(status, 200);
    assert!(page.contains(r#""label":"playground.yaml""#), "the page begins with the playground");
    let question =
        r#"{"ask":"run","name":"worker-failure","add":[{"at":"10s","docker":"service scale web=2"}]}"#;
    let (status, answer) = served.ask("POST /ask", &host_header, question);
    assert_eq!(status, 200);
    assert!(answer.contains(r#"- { at: 10s, docker: \"service scale web=2\" }"#), "{}", &answer[..400]);
    assert_eq!(served.ask("GET /etc/passwd", &host_header, "").0, 404);
}

#[test]
fn what_comes_from_a_link_sees_no_files() {
    let folder = folder("open-files-beside");
    std::fs::write(folder.join("mine.yaml"), "name: mine\ncluster: { managers: 1 }\n")
        .expect("it is written");
    std::fs::write(folder.join("stack.yml"), "services: { hidden: { image: nginx } }\n")
        .expect("it is written");
    let served = Served::with("open-files", &[&folder.join("mine.yaml").to_string_lossy()]);
    let host_header = format!("Host: {}\r\n", served.host);
    let question =
        r#"{"ask":"run","name":"worker-failure","add":[{"at":"1s","docker":"stack deploy -c stack.yml x"}]}"#;
    assert!(served.ask("GET /", &host_header, "").1.contains(r#""files":true"#));
    assert!(served.ask("POST /ask", &host_header, question).1.contains("x_hidden"));
    let (status, answer) = served.ask("POST /ask-without-files", &host_header, question);
    assert!(status == 200 && answer.contains("problem") && !answer.contains("hidden"), "{answer}");
}

#[test]
fn the_page_begins_in_the_chosen_language() {
    let served = Served::with("open-korean", &["worker-failure", "--lang", "ko"]);
    let (_, page) = served.ask("GET /", &format!("Host: {}\r\n", served.host), "");
    let (_, data) =
        page.split_once(r#"<script type="application/json" id="data">"#).expect("the page has data");
    let (data, _) = data.split_once("</script>").expect("the element ends");
    let data: serde_json::Value = serde_json::from_str(data).expect("it is JSON");
    assert_eq!(data["first"]["lang"], "ko");
    assert_eq!(data["first"]["run"]["lang"], "ko");
}

#[test]
fn other_pages_get_no_answer() {
    let served = Served::new();
    let host_header = format!("Host: {}\r\n", served.host);
    let foreign =
        [format!("{host_header}Origin: http://example.com\r\n"), "Host: example.com\r\n".to_owned()];
    for headers in foreign {
        let (status, answer) = served.ask("POST /ask", &headers, r#"{"ask":"library"}"#);
        assert_eq!((status, answer.as_str()), (403, "this address answers only the web UI of swarm-sim\n"));
    }
}

#[test]
fn a_wrong_file_is_explained_before_anything_is_served() {
    let folder = folder("open-wrong");
    let ran = run(&folder, &["open", "worker-failur", "--no-browser"]);
    assert_eq!(ran.code, 2);
    assert!(ran.stderr.contains("did you mean `worker-failure`?"), "{}", ran.stderr);
    std::fs::write(folder.join("wrong.yaml"), "name: wrong\n").expect("the folder is there");
    let ran = run(&folder, &["open", "wrong.yaml", "--no-browser"]);
    assert_eq!((ran.code, ran.stdout.as_str()), (2, ""));
    assert!(ran.stderr.contains("wrong.yaml:1"), "{}", ran.stderr);
}

#[test]
fn a_stack_file_is_opened_without_a_flag() {
    let served =
        Served::with("open-stack", &[concat!(env!("CARGO_MANIFEST_DIR"), "/examples/web-stack.yml")]);
    let (_, page) = served.ask("GET /", &format!("Host: {}\r\n", served.host), "");
    assert!(page.contains("examples_web"));
}
