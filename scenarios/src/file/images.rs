//! The key `images` of a scenario file: how containers behave.
use super::shapes::tables;
use super::{
    BackoffFile, DurationOrSpread, LogsFile, MemoryFile, NameList, NamedTable, NeedFile, TextOrTable,
    YamlText,
};
use crate::yaml::Spanned;

tables! {
    /// The behaviour of an image's containers, on all hosts or (under `on`) on one.
    struct ImageFile {
        /// A known image whose keys this entry takes, such as `postgres` or `postgres:16`. Keys beside it override them.
        like: Option<YamlText>,
        /// `true`: the entry is not listed as untested if no container uses it.
        allow_no_effect: Option<YamlText>,
        /// The hosts that have the image at the start: `all`, `none`, or a list.
        cached: Option<NameList>,
        /// `true`: the registry does not have the image, so every pull fails.
        missing: Option<YamlText>,
        /// `true`: only services with `--with-registry-auth` can pull the image.
        private: Option<YamlText>,
        /// The image is private, and the token that `--with-registry-auth` stores expires after this time, such as `12h`.
        token_lasts: Option<YamlText>,
        /// The programs in the image. A task that runs another one fails. Default: all.
        programs: Option<NameList>,
        /// Programs that the image does not have, such as `[curl]`. A health check that calls one fails.
        lacks: Option<NameList>,
        /// The users in the image. A task that runs as another one fails. Default: all.
        users: Option<NameList>,
        /// The platforms for which the image exists, such as `[linux/amd64]`. Default: all.
        platforms: Option<NameList>,
        /// The time to pull the image.
        pull: Option<YamlText>,
        /// The time to create a container.
        prepare: Option<YamlText>,
        /// The time until the process of a container runs.
        start: Option<YamlText>,
        /// The time from the stop signal until the process ends.
        stop: Option<YamlText>,
        /// The exit code after the stop signal. Default: 0.
        stop_code: Option<YamlText>,
        /// `true`: the process ends only when it is killed.
        ignores_stop: Option<YamlText>,
        /// After the stop signal, the program drops its connections (`die`), answers open requests first (`finish`), or
        /// goes on until it is killed (`ignore`). Default: it serves for the time `stop`.
        on_stop: Option<YamlText>,
        /// The process ends by itself. Default: never.
        exit: Option<ExitFile>,
        /// The health check of the image, and when it passes.
        health: Option<HealthFile>,
        /// How the program serves requests.
        server: Option<Spanned<ServerFile>>,
        /// What the program needs before it begins its work, such as `["db:5432"]`. Without it, it exits or waits.
        needs: Vec<TextOrTable<NeedFile>>,
        /// The memory that the program uses: a size such as `200M`, or a table for memory that grows. Default: none.
        memory: Option<TextOrTable<MemoryFile>>,
        /// Where the program keeps its data, and what it tolerates there.
        data: Option<Spanned<super::DataFile>>,
        /// The program is a reverse proxy: `traefik`, `caddy`, `nginx` or `haproxy`, or a table with `kind`.
        proxy: Option<TextOrTable<super::ProxyFile>>,
        /// What `docker logs` shows: a list of lines printed at the start, or a line that is repeated.
        logs: Option<LogsFile>,
        /// Keys that differ on single hosts, by host.
        on: NamedTable<Spanned<ImageFile>>,
    }

    /// A line that a program prints again and again.
    struct RepeatedLineFile like "{ every: 10s, line: ready }" {
        /// The interval, at least `1s`.
        every: YamlText,
        /// The text.
        line: YamlText,
    }

    /// How and when a process exits by itself.
    struct ExitFile like "{ code: 1, after: 5s }" {
        /// The exit code; 0 means success.
        code: YamlText,
        /// The time from the start of the process until it exits.
        after: YamlText,
    }

    /// How a process responds to health checks, and the check defined by the image.
    struct HealthFile like "{ after: 10s, until: 60s }" {
        /// The time until checks pass. Default: `listens_after` of the server.
        after: Option<YamlText>,
        /// The time until checks fail again. Default: never.
        until: Option<YamlText>,
        /// `true`: a failing check times out instead of failing at once.
        hangs: Option<YamlText>,
        /// The time between checks. Default: `30s`.
        interval: Option<YamlText>,
        /// The time after which a check counts as failed. Default: `30s`.
        timeout: Option<YamlText>,
        /// Failed checks in a row until the container is unhealthy. Default: 3.
        retries: Option<YamlText>,
        /// The time after the start in which failed checks do not count.
        start_period: Option<YamlText>,
        /// The time between checks during the start period.
        start_interval: Option<YamlText>,
        /// Names that a check looks up, with a port if it connects to them, such as `["db:5432", cache]`.
        needs: Vec<YamlText>,
    }

    /// How the program of an image handles requests.
    struct ServerFile {
        /// The ports on which the program listens, such as `[80, 53/udp]`. Default: all.
        ports: Option<Spanned<Vec<YamlText>>>,
        /// The time from the start of the process until it accepts connections. Default: `0s`.
        listens_after: Option<YamlText>,
        /// The time per request, or its distribution. Default: `1ms`.
        takes: Option<DurationOrSpread>,
        /// Requests processed at the same time. Default: unlimited.
        at_once: Option<YamlText>,
        /// Further requests that can wait. Default: 128.
        queue: Option<YamlText>,
        /// The time after which the process accepts connections but never answers.
        hangs_after: Option<YamlText>,
        /// The share of requests that it answers with an error, such as `20%`. Default: none.
        errors: Option<YamlText>,
        /// Requests take longer at first.
        slow_start: Option<SlowStartFile>,
        /// Services that the program calls before it answers, such as `["api:80"]`.
        calls: Vec<TextOrTable<CallFile>>,
    }

    /// How much slower a program is after its start.
    struct SlowStartFile like "{ times: 3, for: 30s }" {
        /// The factor by which requests take longer at first.
        times: YamlText,
        /// The time until they reach normal speed.
        lasts as "for": YamlText,
    }

    /// A request that a program sends to another service before it answers.
    struct CallFile {
        /// Service and port, such as `api:80`.
        to: YamlText,
        /// If `to` is a proxy: the host name that the call asks for.
        host: Option<YamlText>,
        /// If `to` is a proxy: the path that the call asks for. Default: `/`.
        path: Option<YamlText>,
        /// `true`: the connection is kept for further calls.
        keep_alive: Option<YamlText>,
        /// `each` call looks the name up (the default), or addresses are `cached`.
        dns: Option<YamlText>,
        /// How long the program waits for an answer. Default: `10s`.
        timeout: Option<YamlText>,
        /// How long it waits for a TCP connection. Default: `5s`.
        connect_timeout: Option<YamlText>,
        /// When an unanswered connection attempt is repeated: as by `linux-6.1` (the default) or `linux-6.12`.
        retransmission: Option<YamlText>,
        /// Further attempts after a failed one. Default: 0.
        retries: Option<YamlText>,
        /// With `retries`: the pause before the first retry, such as `100ms`. It doubles, and has full jitter. Default: none.
        backoff: Option<TextOrTable<BackoffFile>>,
    }
}
