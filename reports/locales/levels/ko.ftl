# "루프 작성하기"의 레벨. 긴 글의 각 줄은 문단이나 힌트 하나이고, 코드는 백틱 사이에 씁니다.

level-course = 루프 작성하기
level-course-about = 오케스트레이터의 핵심 함수를 직접 작성하고, 크래시와 메시지 유실과 죽은 노드를 상대로 테스트해 보세요.

level-keep-them-running = 계속 실행하기
    .intro =
        컨테이너는 실행 중인 프로그램의 사본 하나이고, 노드는 컨테이너를 실행하는 머신입니다. 여러분은 `reconcile` 함수를 작성합니다. 이 함수는 1초마다 원하는 상태와 관찰된 상태를 받아 호출되고, 지시의 목록을 반환합니다.
        컨테이너를 정확히 `desired.replicas`개 실행하세요. 컨테이너는 죽기도 하고, 원하는 개수는 늘기도 줄기도 합니다. 지금은 어느 노드에서 실행해도 됩니다.
    .hints =
        무슨 일이 있었는지 묻지 마세요. 호출될 때마다 `observed.containers.length`와 `desired.replicas`를 비교하세요.
        컨테이너가 모자라면 모자란 만큼 시작 지시를, 남으면 남는 만큼 중지 지시를 추가하세요.
        중지 지시에는 컨테이너의 `node`와 `name`이 필요합니다. 둘 다 `observed.containers`의 항목에서 가져오세요.
    .afterwards =
        이벤트가 아니라 상태를 따르는 루프를 레벨 트리거 방식이라고 합니다. 그래서 규칙 하나로 첫 시작과 크래시와 개수 변경을 모두 처리합니다.
        Swarm의 replicated 오케스트레이터도 같은 방식으로 서비스의 레플리카 수와 태스크를 비교합니다. Kubernetes에서는 ReplicaSet 컨트롤러가 파드에 대해 이 일을 합니다.

level-spread-them = 고르게 퍼뜨리기
    .intro =
        모든 컨테이너가 한 노드에서 실행되면 정전 한 번에 전부 사라집니다.
        `observed.nodes`의 노드에 고르게 퍼뜨리세요. 어느 노드도 자기 몫보다 많이 받으면 안 됩니다.
    .hints =
        노드마다 컨테이너를 세어 보세요. 다음 컨테이너는 어느 노드로 가야 할까요?
        컨테이너가 가장 적은 노드에서 시작하세요.
        한 번의 호출에서 여러 개를 시작할 때는 방금 지시한 것도 세어야 합니다. 그러지 않으면 모두 같은 노드로 갑니다.
    .afterwards =
        여러분은 스케줄러를 작성했습니다. Swarm의 스케줄러는 같은 서비스의 태스크가 가장 적은 노드를 고르고, Kubernetes의 스케줄러는 토폴로지 분배 제약으로 노드에 점수를 매깁니다.
        둘 다 실행 중인 컨테이너는 옮기지 않습니다. 돌아온 노드는 새로 배치할 것이 생길 때까지 비어 있습니다.

level-not-visible-yet = 내 지시가 아직 보이지 않는다
    .intro =
        `observed`는 진실이 아닙니다. 보고를 모은 것인데, 이제부터 각 노드는 3초에 한 번만 보고합니다. 유실되는 보고도 있습니다.
        그래서 여러분이 지시한 컨테이너는 호출이 몇 번 지난 뒤에야 보일 수 있습니다. 이럴 때 쓰는 세 번째 인수가 `memory`입니다.
    .hints =
        실패 과정을 한 단계씩 보면서 함수가 본 것과 실제를 비교하세요. 보고에는 아직 없지만 함수가 이미 알던 것은 무엇일까요?
        컨테이너마다 `"web." + now + "-" + i`처럼 `name`을 직접 붙이세요. 보고에 결과가 나타날 때까지 지시를 `memory`에 보관하세요. 시작하면 이름이 나타나고, 중지하면 사라집니다.
        호출마다 `observed.containers`에서 출발해, 대기 중인 시작은 더하고 대기 중인 중지는 빼세요. 그다음에 전처럼 비교하고 퍼뜨리세요. 중지는 보고에 나온 컨테이너만 하세요.
    .afterwards =
        자신이 쓴 내용을 아직 읽지 못하는 스테일 리드는 컨트롤러의 흔한 버그입니다. Kubernetes의 ReplicaSet 컨트롤러는 뒤처지는 캐시를 읽기 때문에, 만들었지만 아직 보지 못한 파드의 수를 "expectations"로 기억합니다.
        Swarm은 노드에 알리기 전에 모든 지시를 태스크로 저장소에 기록합니다. 오케스트레이터는 컨테이너가 아니라 그 태스크를 셉니다.

level-lost-or-late = 유실인가, 지연인가
    .intro =
        지시도 네트워크를 건너갑니다. 이제부터 어떤 지시는 유실되고 어떤 지시는 몇 초씩 늦게 도착합니다. 어느 쪽인지 알려 주는 응답은 없습니다.
        유실된 지시를 기다리면 영원히 기다리게 됩니다. 늦은 지시 대신 다른 컨테이너를 지시하면 두 개가 생깁니다.
    .hints =
        어떤 타임아웃도 유실된 지시와 늦은 지시를 구별하지 못합니다. 두 경우 모두에 옳은 행동이 있을까요?
        노드는 이미 있는 이름의 시작 지시와, 없는 이름의 중지 지시를 무시합니다.
        시작 지시마다 `name`을 붙여 `memory`에 보관하세요. 보고에 결과가 나타날 때까지 대기 중인 모든 지시를 호출마다 그대로 다시 반환하세요.
    .afterwards =
        반복해도 해가 없는 지시를 멱등하다고 하며, 이름이 그 멱등성 키입니다.
        Swarm은 태스크를 보내기 전에 ID를 붙이고, 다시 연결한 에이전트에는 태스크의 전체 목록을 다시 보냅니다. Kubernetes는 같은 이름의 두 번째 객체를 거부하며, StatefulSet은 `web-0`을 만들 때 이에 의존합니다.

level-a-silent-node = 말 없는 노드
    .intro =
        이제 노드가 보고를 멈춥니다. 전원이 꺼졌을 수도 있고, 고립된 채 컨테이너를 계속 실행하고 있을 수도 있습니다. 돌아올 수도, 돌아오지 않을 수도 있습니다.
        마지막 보고는 `observed`에 남아 있고, `reported_at`이 그 시각입니다. { $silence }초 동안 말이 없으면 노드를 포기하고 컨테이너를 대체하세요. 그보다 일찍은 안 됩니다.
    .hints =
        함수가 사라진 노드의 마지막 보고를 아직 믿고 있습니다. 그 보고는 얼마나 오래되었나요?
        `now - node.reported_at < { $silence }`이면 살아 있는 노드입니다. 그런 노드의 컨테이너만 세고, 새 컨테이너도 그런 노드에서만 시작하세요.
        포기한 노드로 가던 대기 중인 지시도 버리세요. 그 노드가 컨테이너와 함께 돌아오면, 남는 컨테이너를 중지하는 규칙이 나머지를 처리합니다.
    .afterwards =
        여러분은 장애 감지기를 작성했습니다. 장애 감지기가 항상 옳을 수는 없습니다. 노드가 고립만 된 동안에는 원하는 것보다 많은 컨테이너가 실행되었습니다. 데이터베이스라면 스플릿 브레인입니다.
        Swarm은 하트비트를 세 번 놓친 노드를 약 15초 만에 Down으로 표시합니다. Kubernetes는 1분 안에 표시하고, 기본값으로 5분을 더 기다린 뒤 파드를 축출합니다.

level-you-forget = 재시작하면 잊는다
    .intro =
        컨트롤러도 머신에서 도는 프로그램이므로 죽습니다. 재시작하면 `memory`가 비고, 보고가 들어올 때까지 `observed.containers`도 비어 있습니다. 컨테이너는 그동안 계속 실행되었습니다.
        재시작 뒤 아직 보고하지 않은 노드는 `reported_at`이 null입니다. 그 노드는 죽었을 수도 있습니다.
    .hints =
        재시작 직후 함수에는 컨테이너가 하나도 보이지 않습니다. 정말 하나도 없다는 뜻일까요?
        아직 보고하지 않은 노드가 있으면 아무것도 지시하지 마세요. 다만 죽은 노드는 끝내 보고하지 않으므로 영원히 기다릴 수는 없습니다.
        `memory.startedAt`이 없으면 `now`로 정하세요. 보고가 없는 노드는 그때부터 { $silence }초까지만 기다리고 포기하세요. `memory`의 카운터로 만든 이름은 재시작 뒤 반복되어 예전 컨테이너를 새것으로 착각할 수 있습니다. `now`로 만든 이름은 그렇지 않습니다.
    .afterwards =
        "듣지 못했다"와 "아무것도 없다"는 다릅니다. Kubernetes 컨트롤러는 캐시가 동기화될 때까지 일을 시작하지 않습니다.
        Swarm의 새 리더는 모든 노드를 Unknown으로 표시하고, 보고할 시간을 평소의 두 배로 줍니다. 지시는 Raft 로그에 남아 있습니다.

level-a-new-version = 새 버전
    .intro =
        `desired.version`이 1에서 2로 바뀝니다. 시작 지시는 항상 원하는 버전을 실행합니다. 버전 2의 컨테이너는 `ready`가 되기까지 최대 12초가 걸립니다.
        사용자에게 계속 응답하면서 옛 컨테이너를 교체하세요. 이것이 롤링 업데이트입니다. 앞의 모든 장애가 그 도중에 일어날 수 있습니다.
    .hints =
        단계의 목록을 보관하지 마세요. 재시작하면 사라집니다. 지금 보이는 상태에서 안전한 한 단계는 무엇일까요?
        옛 컨테이너가 남아 있는 동안에는 원하는 것보다 하나 더 가질 수 있습니다. 그 자리에 새 컨테이너를 시작하세요.
        `ready`인 컨테이너가 `desired.replicas`보다 많을 때만 중지하고, 옛것부터 고르세요. 지시만 해 둔 컨테이너는 준비된 것이 아닙니다.
    .afterwards =
        업데이트에는 계획이 필요 없습니다. 남은 일은 원하는 상태와 실제 상태의 차이이므로, 어떤 장애 뒤에도 이어서 할 수 있습니다.
        Swarm은 `--update-order start-first`로, Kubernetes Deployment는 `maxSurge: 1`과 `maxUnavailable: 0`으로 같은 일을 합니다.

level-rule-reconcile = 마지막 장애나 변경 뒤 { $deadline }초 안에 정확히 원하는 개수의 컨테이너가 실행되어야 합니다.
level-rule-surplus = 원하는 것보다 많은 컨테이너를 시작하지 마세요. 지시는 내리는 순간부터 셉니다.
level-rule-needed = 필요한 컨테이너를 중지하지 마세요.
level-rule-spread = 이미 자기 몫을 가진 노드에서 시작하지 마세요. 몫은 원하는 개수를 노드 수로 나누어 올림한 값입니다.
level-rule-silence = { $silence }초 동안 말이 없는 노드는 세지 않으며, 제한 시간도 그때부터 시작합니다.
level-rule-update = 옛 컨테이너가 남아 있는 동안에는 하나를 더 가질 수 있고, 몫을 계산할 때도 그 하나를 셉니다. 준비된 것만 필요한 컨테이너로 칩니다. 교체할 컨테이너마다 새것이 준비되는 시간에 { $deadline }초를 더한 시간이 주어집니다.
level-rule-restart = 재시작하면 각 노드의 { $silence }초도 다시 시작합니다.

level-field-replicas = 실행되어야 하는 컨테이너의 수
level-field-version = 컨테이너가 가져야 하는 버전
level-field-containers = 실행 중인 컨테이너의 목록. 항목마다 `name`과 노드 이름인 `node`가 있습니다
level-field-ready = 컨테이너의 버전, 그리고 시작하는 동안에는 false
level-field-nodes = 세 노드의 목록. 항목마다 `name`이 있습니다
level-field-reported-at = 마지막 보고의 시각(초)
level-field-memory = 다음 호출에서 돌려받는 객체. 필드를 바꾸세요. `memory` 자체에 대입하면 사라집니다. JSON으로 표현할 수 있는 것만 담깁니다
level-field-now = 현재 시각(초)
level-field-start = 컨테이너를 시작하라는 지시
level-field-start-named = 이름을 직접 정한 시작 지시. 같은 이름의 컨테이너가 이미 있는 노드는 이 지시를 무시합니다
level-field-stop = 컨테이너를 중지하라는 지시
level-field-log = 값을 그 호출 옆에 보여 줍니다

level-passed = { $cases }개 케이스를 모두 통과했습니다.
level-passed-log = 장애가 없는 케이스의 로그:
level-earlier-case = { $number }레벨의 케이스이며, 그 규칙은 계속 적용됩니다.
level-failed = 실패했습니다.
level-surplus = { $now }초에 함수가 컨테이너를 너무 많이 지시했습니다. 모두 { $count }개가 되는데 { $allowed }개만 허용됩니다.
level-crowded = { $now }초에 함수가 { $node }에 컨테이너 { $count }개를 두었습니다. 그 노드의 몫은 { $share }개입니다.
level-needless-stop = { $now }초에 함수가 필요한 컨테이너({ $name })를 중지했습니다. 준비된 것은 { $left }개가 남는데 { $replicas }개를 원합니다.
level-wrong-count = { $now }초에 컨테이너가 { $replicas }개가 아니라 { $running }개 실행 중입니다.
level-wrong-count-reachable = { $now }초에 닿을 수 있는 노드에서 컨테이너가 { $replicas }개가 아니라 { $running }개 실행 중입니다.
level-not-updated = { $now }초에 업데이트가 끝나지 않았습니다. 원하는 개수 { $replicas }개, 실행 중 { $running }개, 새 버전으로 준비된 것 { $ready }개입니다.
level-overdue = 함수에는 이를 고칠 시간이 { $seconds }초 있었습니다.
level-impure = 같은 인수로 다시 호출했더니 함수가 다른 지시를 냈습니다. 상태는 모두 `memory`에 두세요. 다른 변수는 여러 테스트 케이스가 함께 씁니다.
level-error = 함수에서 오류가 났습니다: { $message }
level-error-in-line = { $line }번째 줄의 오류: { $message }
level-timeout = { $now }초의 호출에서 함수가 반환하지 않아 중단했습니다. 무한 루프를 찾아보세요.
level-not-a-list = 함수는 지시의 목록을 반환해야 하고, 할 일이 없으면 `[]`를 반환합니다. 반환한 값: `{ $value }`
level-not-an-order = 지시마다 `"start"`나 `"stop"`인 `action`이 필요합니다. 이 지시는 둘 다 아닙니다: `{ $value }`
level-unknown-node = 지시의 `node`는 `"node-1"` 같은 노드 이름이어야 합니다. 이 지시는 그렇지 않습니다: `{ $value }`
level-bad-name = 컨테이너의 `name`은 영문자나 숫자로 시작하고 영문자, 숫자, `_`, `.`, `-`로 된 { $max }자 이하의 문자열입니다. 이 지시는 그렇지 않습니다: `{ $value }`
level-no-name = 중지 지시에는 컨테이너의 `name`이 필요합니다: `{ $value }`
level-no-result = 함수가 아무것도 반환하지 않았습니다. `return`이 빠졌나요? 지시의 목록을 반환하고, 할 일이 없으면 `[]`를 반환하세요.
level-counted-delayed = 아직 가는 중인 이전 지시도 포함한 수입니다: { $names }.
level-counted-quiet = 컨트롤러가 { $seconds }초밖에 기다리지 않았으므로 { $node } 노드도 아직 셉니다.
level-bad-memory = `memory`는 객체여야 합니다.
level-too-many-orders = { $now }초에 함수가 { $max }개보다 많은 지시를 반환했습니다.
level-too-much-memory = { $now }초에 `memory`가 { $max }바이트를 넘었습니다. 필요 없는 것은 지우세요.

level-crashed = { $node }에서 { $name } 컨테이너가 죽었습니다.
level-scaled = 원하는 개수가 { $replicas }개로 바뀌었습니다.
level-updated = 이제 버전 2를 원합니다. 시작하는 데 { $seconds }초가 걸립니다.
level-lost-power = { $node }의 전원이 꺼졌습니다.
level-cut-off = { $node } 노드가 네트워크에서 고립되었습니다.
level-came-back = { $node } 노드가 돌아왔습니다.
level-controller-died = 컨트롤러가 죽었습니다.
level-controller-started = 컨트롤러가 빈 메모리로 다시 시작했습니다.
level-report-lost = { $node }의 보고가 유실되었습니다.
level-start = { $node }에서 { $name } 시작
level-stop = { $node }에서 { $name } 중지
level-order-lost = 유실
level-order-delayed = 지연
level-order-late = { $now }초에 늦게 도착
level-order-exists = 효과 없음: 이미 있음
level-order-gone = 효과 없음: 그런 컨테이너 없음

level-column-learner = 내 함수
level-time-to-heal = 복구 시간, 평균
level-surplus-containers = 초과 컨테이너, 최대
level-orders = 지시 수, 평균
level-seconds = { $seconds }초
level-comparison = { $cases }개 케이스에서 둘이 같은 장애를 겪었습니다. 시간에는 장애가 계속된 시간도 들어 있습니다. Swarm은 기본 설정이므로 컨테이너를 대체하기 전에 5초를 기다립니다.

level-heading = 레벨 { $number }: { $title }
level-rules = 규칙
level-reference = 인수와 지시
level-hint = 힌트 { $number }/{ $count }:
level-next-hint = 힌트:
level-get-starter = Python이나 JavaScript 시작 파일 받기:
level-test-it = 프로그램 테스트하기:
level-in-python = Python에서는 `desired["replicas"]`, `print(…)`, `None`으로 씁니다.
level-timeout-help = 또한 프로그램은 `--starter`의 파일처럼 입력의 각 줄에 바로 답해야 합니다.
level-see-error = 오류 출력은 `--program`으로 볼 수 있습니다
level-next = 다음 레벨:
level-source = 시뮬레이션된 Swarm에서는 { $file }의 `{ $function }` 함수가 이 일을 합니다.
level-column-time = 시각
level-column-saw = 본 것
level-column-true = 실제
level-column-story = 일어난 일
level-counts = 숫자는 node-1, node-2, node-3의 컨테이너 수입니다. 줄표는 보고가 없거나 전원이 꺼진 노드입니다.
level-ordered = 지시: { $order }
level-logged = 로그: { $line }
level-omitted = 앞부분은 생략했습니다.
level-column-level = 레벨
level-not-tested = 테스트 안 함
level-no-runner = .{ $extension } 실행기 없음
level-needs-runner = 이 파일들은 프로그램이므로 실행하지 않았습니다. `--runner py=python3`처럼 확장자마다 실행기를 지정하세요. 학생의 코드가 여러분의 권한으로 실행되므로 샌드박스를 쓰세요.
level-class = 프로그램 { $count }개 중 { $passed }개가 레벨을 통과했습니다. 그 레벨까지 레벨마다 { $cases }개 케이스로 테스트했습니다.

level-page-from-missions = 또는 일곱 레벨에 걸쳐 리컨사일러를 직접 작성하기
level-page-passed = 통과
level-page-code = 내 코드 (JavaScript)
level-page-keys = Ctrl+Enter로 테스트합니다. Esc 다음 Tab으로 편집기를 나갑니다.
level-page-test = 테스트
level-page-searching = 테스트 중: { $cases }개 중 { $done }개 통과
level-page-shrinking = 실패를 찾았습니다. 더 작은 실패를 찾는 중…
level-page-hint = 힌트 보기
level-page-solution = 풀이 보기
level-page-reset = 이 레벨 다시 시작
level-page-bring-back = 바꾸기 전의 코드 되찾기
level-page-from-solution = { $number }레벨의 풀이에서 시작
level-page-no-editor = 편집기를 불러오지 못했습니다. 페이지를 새로 고치세요.
level-page-download = 코드 내려받기
level-page-share = 이 코드의 링크 복사
level-page-copied = 링크를 복사했습니다.
level-page-too-long = 코드가 링크에 담기에는 너무 깁니다. 대신 내려받으세요.
level-page-linked = 이 링크에 코드가 들어 있습니다. 코드를 가져와 테스트를 누르기 전에는 아무것도 실행되지 않습니다.
level-page-take-linked = 내 코드를 이것으로 바꾸기
level-page-drop-linked = 내 코드 유지
level-page-unknown = 그런 이름의 레벨은 없습니다.
level-page-no-function = 코드에 `reconcile`이라는 함수가 있어야 합니다.
level-page-stuck = 코드를 불러오는 일이 끝나지 않아 중단했습니다. `reconcile` 밖의 무한 루프를 찾아보세요.
level-page-no-sandbox = 코드를 실행할 샌드박스를 불러오지 못했습니다. 페이지를 새로 고치세요.
level-page-smallest = 찾아낸 가장 작은 실패
level-page-earlier = 이전
level-page-later = 다음
level-page-controller = 내 함수
level-page-sees = 함수가 보는 것
level-page-down = 죽음
level-page-not-called = 호출되지 않음
level-page-report-age = { $seconds }초 전
level-page-no-report = 보고 없음
level-page-truth = 케이블 위는 함수가 보는 것이고, 아래는 실제 상태입니다.
level-page-order = 지시: { $order }.
level-page-ordered = 지시한 것
level-page-nothing = 없음
level-page-logged = 로그
level-page-arguments = 받은 인수
level-page-result = 그 지시의 결과입니다.
level-page-message = { $name }
level-page-starts = 시작 × { $count }
level-page-stops = 중지 × { $count }
level-page-observed = 관찰
level-page-happened = 방금
level-page-afterwards = 실제 시스템의 같은 아이디어
level-page-source = 시뮬레이션된 Swarm의 코드 읽기
level-page-next = 다음 레벨: { $title }
level-page-finished = 리컨사일러를 완성했습니다. 이제 Docker의 실제 명령으로 Swarm의 리컨사일러를 살펴보세요.
level-page-save = 진행 상황을 파일로 저장
level-page-load = 파일에서 진행 상황 불러오기
level-page-loaded = 진행 상황을 불러왔습니다.
level-page-kept = 파일의 코드가 더 새롭지 않아 레벨 { $levels }의 코드는 그대로 두었습니다.
level-page-not-progress = 저장된 진행 상황 파일이 아니거나 1 MiB보다 큽니다. 아무것도 바뀌지 않았습니다.
