# 조정에 관한 글. 페이지에만 들어갑니다. 긴 글은 한 줄이 한 문단이고, 용어는 별표 사이에 씁니다.

essay-title = 클러스터는 어떻게 스스로 복구할까
essay-intro =
    프로그램은 죽고, 머신은 전원이 나가고, 케이블은 뽑힙니다. 그런데도 잘 운영되는 웹사이트는 아무도 지켜보지 않는 밤새 멀쩡합니다.
    그 일의 대부분을 하나의 아이디어가 해냅니다. *조정*(reconciliation)이라고 하며, Docker Swarm과 Kubernetes 모두의 핵심입니다. 이 글은 그림 여섯 개로 10분쯤에 걸쳐 이를 설명합니다.
    그림은 녹화된 영상이 아닙니다. 그림마다 Docker Swarm 시뮬레이션이 돌고 있고, 그것을 망가뜨리는 사람은 여러분입니다.

essay-first = 먼저 읽기: 클러스터는 어떻게 스스로 복구할까 (10분)
essay-to-course = 강좌
essay-to-playground = 플레이그라운드
essay-begin-course = 강좌 시작하기
essay-loading = 시뮬레이터를 불러오는 중…
essay-pause = 일시 정지
essay-continue = 계속
essay-step = 다음 단계
essay-reset = 처음으로
essay-open = 플레이그라운드에서 열기
essay-clock = { $seconds }초
essay-stop-one = 컨테이너 멈추기
essay-nothing-to-do = 두 줄이 일치합니다. 할 일이 없습니다.

essay-row-wanted = 원하는 것
essay-row-wanted-note = 여러분이 요청한 상태
essay-row-recorded = 기록
essay-row-recorded-note = 매니저가 믿는 상태
essay-row-real = 실제
essay-row-real-note = 정말로 실행 중인 것
essay-row-machines = 머신
essay-row-machines-note = {""}
essay-row-log = Raft 로그
essay-row-log-note = 매니저마다 사본이 있음
essay-who-loop = 루프
essay-who-you = 여러분
essay-who-manager = 매니저
essay-who-controller = 컨트롤러
essay-who-cluster = 클러스터

essay-tile-running = 실행 중
essay-tile-starting = 시작 중
essay-tile-stopping = 중지 중
essay-tile-stopped = 멈춤
essay-tile-press = 눌러서 시작
essay-tile-planned = 예정
essay-tile-dead = 죽음
essay-tile-on = 켜짐
essay-tile-no-power = 전원 꺼짐
essay-tile-cut-off = 고립됨
essay-tile-unrecorded = 실행 중, 기록에 없음
essay-tile-anywhere = 어느 머신에서든
essay-tile-leader = 리더
essay-tile-follower = 팔로워
essay-tile-old = 버전 1
essay-tile-new = 버전 2
essay-tile-changing = 교체 중

essay-desired-title = 할 일이 아니라 원하는 것을 말한다
essay-desired-before =
    {"*"}컨테이너*는 실행 중인 프로그램의 사본 하나입니다. 하나가 죽어도 괜찮도록 웹사이트에 컨테이너가 세 개 필요하다고 해 봅시다.
    세 개를 시작해 놓고 무사하기를 바랄 수도 있습니다. 그 대신 클러스터에 “세 개가 있어야 한다”고 말합니다. 이것이 *원하는 상태*입니다. 지금 실행 중인 것은 *실제 상태*입니다. 둘을 어긋나게 해 보세요.
essay-desired-start = 세 개를 원하고, 세 개가 실행 중입니다. 하나를, 또는 전부를 멈춰 보세요.
essay-desired-differs = 원하는 것보다 적게 실행 중입니다. 누가 고쳐 달라고 하지 않아도, 차이만 있으면 충분합니다.
essay-desired-healed = 다시 세 개가 실행 중입니다. 여러분이 바꾼 것은 실제 상태이지 원하는 상태가 아닙니다.
essay-desired-replaces = { $count }개가 모자랍니다. 잠시 뒤 새로 시작합니다.
essay-desired-after =
    “세 개를 시작하라”는 명령은 한 번 실행되고 잊힙니다. “세 개가 있어야 한다”는 계속 유효하므로, 클러스터는 언제든 그 상태로 돌아갈 수 있습니다.

essay-hand-title = 누군가는 그 상태를 지켜야 한다
essay-hand-before =
    그것이 *오케스트레이터*의 일입니다. 20초 동안은 여러분의 일입니다. 컨테이너가 죽기 시작합니다. 처음에는 천천히요. 멈춘 컨테이너를 누르세요.
    그다음에는 루프에게 똑같은 장애를 맡겨 보세요.
essay-hand-play = 직접 해 보기
essay-hand-loop = 루프에게 맡기기
essay-hand-score = 컨테이너가 없었던 시간의 합
essay-hand-start = 컨테이너 세 개를 손으로 유지해 보세요.
essay-hand-you-plays = 멈춘 컨테이너를 눌러 다시 시작하세요.
essay-hand-you-over = 겨우 20초였습니다. 실제 클러스터에는 컨테이너가 수천 개이고, 밤새 돌아갑니다. 루프에게 맡겨 보세요.
essay-hand-observe = 관찰: 머신이 web.2가 멈췄다고 보고합니다. 여러분이 진행할 때까지 루프가 여기서 기다립니다.
essay-hand-compare = 비교: 세 개를 원하는데 두 개가 실행 중입니다. 하나가 모자랍니다.
essay-hand-act = 실행: 새 컨테이너 하나를 지시합니다. 그리고 처음부터 되풀이합니다. 이제부터는 제 속도로 돕니다.
essay-hand-loop-plays = 루프도 여러분처럼 관찰하고, 비교하고, 실행합니다. 더 빠를 뿐입니다.
essay-hand-loop-over = 똑같은 장애였지만, 복구 하나에 1초도 걸리지 않았습니다.
essay-phase-observe = 관찰
essay-phase-compare = 비교
essay-phase-act = 실행
essay-hand-after =
    여러분은 *관찰*, *비교*, *실행* 세 가지를 되풀이했습니다. 이것이 온도 조절기와 같은 *제어 루프*입니다. 루프는 컨테이너가 왜 없는지 묻지 않습니다. 그래서 규칙 하나로 프로그램의 죽음, 머신의 고장, 네 번째 컨테이너를 원하는 요청까지 모두 처리합니다.
    여기서는 루프가 컨테이너를 곧바로 다시 시작합니다. Swarm은 고장 난 프로그램이 클러스터를 계속 바쁘게 하지 않도록 기본적으로 5초를 기다립니다.

essay-triggers-title = 이벤트에 반응할까, 상태를 볼까
essay-triggers-before =
    이런 컨트롤러를 만드는 방법은 두 가지입니다. *에지 트리거*(edge-triggered) 방식은 변화에 반응합니다. 컨테이너가 멈췄다는 메시지가 오면 하나를 시작합니다. *레벨 트리거*(level-triggered) 방식은 상태를 봅니다. 컨테이너를 세어 모자란 만큼 시작합니다.
    둘은 같아 보입니다. 하지만 네트워크는 메시지를 잃어버립니다.
essay-triggers-edge = 에지 트리거
essay-triggers-edge-rule = “멈췄다고 하면 하나 시작한다.”
essay-triggers-level = 레벨 트리거
essay-triggers-level-rule = “세어 보고 모자라면 시작한다.”
essay-triggers-lose = 멈추고 메시지 잃기
essay-triggers-waits = 메시지를 기다립니다.
essay-triggers-waits-in-vain = 들은 것이 없으니 모두 괜찮다고 믿습니다.
essay-triggers-travels = 메시지: “{ $name } 멈춤”
essay-triggers-lost = { $name }에 관한 메시지가 사라졌습니다.
essay-triggers-counts = 다음에 셀 때까지
essay-triggers-start = 컨트롤러마다 자기 컨테이너 세 개를 지킵니다. 둘 다 같은 장애를 겪습니다.
essay-triggers-crashed = 양쪽에서 컨테이너가 하나씩 멈췄습니다.
essay-triggers-both-recover = 둘 다 복구했고, 메시지 쪽이 더 빨랐습니다. 이제 메시지를 잃어 보세요.
essay-triggers-one-recovers = 레벨 트리거 컨트롤러만 복구했습니다. 다른 쪽은 영원히 기다립니다.
essay-triggers-all-lost = 에지 트리거 컨트롤러는 컨테이너를 모두 잃고도 전혀 모릅니다. 다시 하려면 처음으로 돌아가세요.
essay-triggers-after =
    메시지 하나만 잃어도 에지 트리거 컨트롤러는 영영 틀린 채로 남습니다. 레벨 트리거 컨트롤러는 이벤트를 얼마든지 놓쳐도 됩니다. 다시 보았을 때 차이가 그대로 남아 있기 때문입니다.
    이 두 컨트롤러는 장난감입니다. Docker Swarm의 내부 코드인 SwarmKit은 둘을 결합합니다. 오케스트레이터는 주기적으로 세지 않고, 빠른 이벤트로 깨어납니다. 서비스가 바뀌면 상태를 읽어 비교하고, 태스크가 실패하면 그 태스크를 교체합니다. 이 이벤트는 오케스트레이터 자신이 가진 기록의 사본에서 나오므로 네트워크를 지나지 않습니다. 그리고 오케스트레이터는 시작할 때마다 무엇을 놓쳤을지 모르므로 기록 전체를 점검합니다.

essay-manager-hears-all = 모든 머신의 하트비트가 들립니다.
essay-manager-waits = { $host }의 소식이 없습니다. { $left }초 뒤 포기합니다.
essay-manager-gave-up = { $host } 머신을 포기했습니다.

essay-heartbeat-title = 루프가 보는 것은 세상이 아니라 기록이다
essay-heartbeat-before =
    오케스트레이터는 *매니저*라는 머신에서 돌며, 다른 머신을 직접 볼 수 없습니다. 머신들이 보고한 내용의 기록을 읽을 뿐입니다.
    죽은 머신은 아무것도 보고하지 않습니다. 그래서 머신마다 몇 초에 한 번 *하트비트*를 보내고, 매니저는 약 세 주기 동안 소식이 없으면 그 머신을 포기합니다. 플러그를 뽑아 보고, 다른 주기로도 해 보세요.
essay-heartbeat-slider = 하트비트 주기 { $seconds }초
essay-heartbeat-every = 주기 { $seconds }초
essay-heartbeat-crash = node2의 플러그 뽑기
essay-heartbeat-measure = 기록이 틀렸던 시간
essay-heartbeat-start = 기록과 실제가 일치합니다.
essay-heartbeat-wrong = 두 개만 실행 중인데 기록에는 아직 세 개입니다. 그래서 루프가 보기에는 고칠 것이 없습니다.
essay-heartbeat-noticed = 기록이 현실을 따라잡았습니다. 이제 루프가 차이를 보고 교체를 계획합니다.
essay-heartbeat-healed = 다시 세 개가 실행 중입니다. 슬라이더를 옮기고 플러그를 한 번 더 뽑아 보세요.
essay-heartbeat-after =
    복구 자체는 빨랐습니다. 장애 시간의 대부분은 알아채는 데 쓰였습니다. Swarm의 기본값인 5초에서는 기록이 9초에서 17초 동안 틀립니다.
    그렇다면 왜 1초 만에 포기하지 않을까요? 조용하다고 늘 죽은 것은 아니기 때문입니다.

essay-partition-title = 조용하다고 죽은 것은 아니다
essay-partition-before =
    이번 프로그램은 데이터베이스이고, 정확히 하나만 원합니다. 그 머신은 전원은 그대로인데 네트워크가 끊깁니다. 이것을 *파티션*(네트워크 분할)이라고 합니다.
essay-partition-cut = node1 고립시키기
essay-partition-heal = 네트워크 복구
essay-partition-start = 원하는 데이터베이스도 하나, 기록된 것도 하나, 실행 중인 것도 하나입니다.
essay-partition-silent = 매니저에게는 죽은 머신과 똑같아 보입니다. 하지만 데이터베이스는 여전히 실행 중입니다.
essay-partition-double = 하나를 원하는데 둘이 실행 중입니다. 매니저는 예전 것에 멈추라고 할 수 없고, 문제를 보지도 못합니다.
essay-partition-returning = 네트워크가 돌아왔습니다. node1은 자신이 포기되었다는 것을 아직 모릅니다.
essay-partition-healed = node1이 자기 데이터베이스가 교체되었음을 알고 그것을 멈췄습니다. 다시 하나만 실행됩니다.
essay-partition-in-time = 아무것도 교체되기 전에 네트워크가 돌아왔습니다. 처음으로 돌아가 더 오래 끊어 보세요.
essay-partition-after =
    루프는 잘못한 것이 없습니다. 기록을 여러분이 원하는 상태에 맞췄을 뿐입니다. 그러나 어떤 타임아웃도 죽은 머신과 조용한 머신을 구별하지 못합니다. 웹 서버가 둘이면 해가 없습니다. 데이터베이스가 둘이면 서로 모르는 주문을 각자 받을 수 있는데, 이를 *스플릿 브레인*이라고 합니다.
    그러므로 “하나”는 기록상의 하나입니다. 두 머신에서 실행되어서는 안 된다면 데이터베이스를 그 머신에 묶어 두고, 머신이 멈추면 함께 멈춘다는 것을 받아들여야 합니다.

essay-failover-title = 루프 자신이 죽는다면?
essay-failover-before =
    클러스터에는 매니저가 여럿일 수 있습니다. 그중 하나인 *리더*가 루프를 돌립니다. 기록의 모든 변경은 로그에 들어가고, 매니저의 과반이 사본을 가져야 유효합니다. 이를 위한 프로토콜이 *Raft*입니다.
    웹사이트의 버전 2를 요청하세요. 루프가 컨테이너를 하나씩 교체하는데, 이것이 *롤링 업데이트*입니다. 그리고 절반쯤에서 리더를 죽여 보세요.
essay-failover-update = 버전 2로 업데이트
essay-failover-crash = 리더의 플러그 뽑기
essay-failover-wanted = 버전 { $version } 원함
essay-failover-done = web.{ $slot } 교체됨
essay-failover-loop-runs = { $leader }에서 돕니다.
essay-failover-loop-stands = 리더가 선출될 때까지 어디서도 돌지 않습니다.
essay-failover-start = 컨테이너 네 개가 버전 1을 실행 중입니다. 세 매니저의 로그는 모두 같습니다.
essay-failover-updating = 리더 { $leader }에서 컨테이너를 차례로 교체하고, 하나하나가 로그에 남습니다.
essay-failover-halfway = 넷 중 둘이 교체되었습니다. 리더를 잃기에 가장 나쁜 순간입니다.
essay-failover-no-leader = 루프가 돌지 않아 업데이트가 멈췄습니다. 나머지가 리더를 뽑는 동안에도 실행 중인 것은 그대로입니다.
essay-failover-succeeded = 새 리더는 { $leader }입니다. 비교해 보니 버전 2를 원하는데 아직 버전 1인 컨테이너가 있습니다.
essay-failover-finished = 새 리더 { $leader }에서 자기가 시작하지도 않은 업데이트를 끝냈습니다. 아무도 다시 요청하지 않았습니다.
essay-failover-undisturbed = 업데이트가 끝났습니다. 처음으로 돌아가 리더 없이도 해 보세요.
essay-failover-after =
    예전 리더는 아무것도 넘겨주지 않았습니다. 후임자에게는 남은 단계의 목록이 필요 없었습니다. 할 일이란 원하는 것과 기록된 것의 차이일 뿐이기 때문입니다. 이것이 상태를 보는 방식의 보상입니다. 한 루프가 멈춘 곳에서 어느 루프든 이어 갈 수 있습니다.

essay-end-title = 아이디어의 전부
essay-end =
    원하는 것을 적어 둡니다. 관찰하고, 비교하고, 실행하기를 끝없이 되풀이합니다. 지나온 이벤트가 아니라 상태를 보고 결정합니다. 그리고 눈에 보이는 상태는 기록일 뿐이어서 늦거나 틀릴 수 있음을 기억합니다.
    강좌에서는 이 모든 것을 Docker의 실제 명령으로 직접 해 봅니다.
