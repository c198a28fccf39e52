# Written by a model. Events end in a noun form (됨, 함), as lines of a log do, so that they can also stand after "원인:".
# A name is followed by a noun (태스크, 노드, 서비스) or by a particle that has one form, never by 이/가 or 을/를.

## Times and lists

time-seconds = { $number }초
list-and = { $names }, { $last }
list-or = { $names } 또는 { $last }
list-more = { $names } 외 { $count }개
list-bracketed-more = [{ $names } 외 { $count }개]
list-range = { $first }~{ $last }
list-so-on = 그 외

## Names

name-old = 이전 { $names }
name-new = 새 { $names }
name-all-nodes = 전체 { $count }개
name-run = 시뮬레이션
name-network = { $name } 네트워크
name-command = { $number }번 명령
availability-active = Active
availability-pause = Pause
availability-drain = Drain
story-forgotten = { $horizon } 이전에 삭제된 태스크와 서비스는 기록에 남아 있지 않습니다.

## Facts. `$names` are the subjects, and `$count` is their number. `.past` is the form after "because"; `.note` follows a colon

fact-start = { $names } 시작
fact-answer = { $names }의 응답이 도착함
fact-elected = { $names } 매니저가 임기 { $detail }의 리더로 선출됨
fact-asks-for-votes = { $names } 매니저가 임기 { $detail }의 투표를 요청함
fact-steps-down = { $names } 매니저가 { $detail }의 팔로워가 됨
fact-follows-nobody = { $names } 매니저가 임기 { $detail }에서 리더 없이 팔로워가 됨
fact-loops-start = { $names } 매니저가 리더 역할을 시작함
fact-loops-stop = { $names } 매니저가 리더에서 물러남
fact-manager-starts = { $names } 노드가 매니저로 동작하기 시작함
fact-manager-ends = { $names } 노드가 매니저 동작을 멈춤
fact-manager-wedged = { $names } 매니저가 리더 자리를 넘김
    .note = 쓰기 작업 하나가 저장소를 30초 넘게 막음
fact-engine-panics = { $names } 노드의 엔진이 비정상 종료됨
    .note = 리더가 전제하는 Raft 항목이 이 매니저에서 유실됨
fact-member-added = { $names } 노드가 Raft 멤버가 됨
fact-member-removed = { $names } 노드가 Raft 멤버에서 빠짐
fact-log-lost = { $names } 매니저가 로그를 잃은 채 같은 Raft 멤버로 복귀함
    .note = 커밋된 변경이 유실될 수 있음
fact-reports-lost = { $names } 매니저가 리더 자리를 넘기는 동안 에이전트의 보고를 버려서 일부 상태가 최신이 아님
fact-node-fails = { $names } 노드에서 스웜 오류가 발생함
fact-session-open = { $names } 노드가 리더에 연결함
fact-leader-unreachable = { $names } 노드가 리더에 연결하지 못함
fact-session-denied = { $names } 노드의 접근을 매니저가 거부함
fact-session-lost = { $names } 노드와 리더 사이의 세션이 끊어짐
fact-session-overtaken = { $names } 노드가 다음 세션까지 Down 상태로 남음
    .note = 다시 등록하는 사이에 하트비트가 만료됨
fact-node-created = { $names } 노드가 스웜에 참여함
fact-node-state = { $names } 노드가 { $detail } 상태가 됨
fact-node-down = { $names } 노드가 Down 상태가 됨
fact-node-awaited = { $names } 노드가 새 리더에 보고할 때까지 Unknown으로 표시됨
fact-node-availability = { $names } 노드의 가용성이 { $detail } 상태로 바뀜
fact-node-promoted = { $names } 노드가 매니저가 됨
fact-node-demoted = { $names } 노드가 워커가 됨
fact-promotion-starts = { $names } 노드의 매니저 승격이 시작됨
fact-demotion-starts = { $names } 노드의 워커 강등이 시작됨
fact-node-updated = { $names } 노드의 설정이 바뀜
fact-node-removed = { $names } 노드가 스웜에서 제거됨
fact-service-created = { $names } 서비스가 생성됨
fact-service-updated = { $names } 서비스의 스펙이 바뀜
fact-update-starts = { $names } 서비스의 업데이트가 시작됨
fact-update-paused = { $names } 서비스의 업데이트가 일시 중지됨
    .note = 태스크가 실패함
fact-update-completed = { $names } 서비스의 업데이트가 완료됨
fact-rollback-starts = { $names } 서비스의 롤백이 시작됨
fact-rollback-paused = { $names } 서비스의 롤백이 일시 중지됨
    .note = 태스크가 실패함
fact-rollback-completed = { $names } 서비스의 롤백이 완료됨
fact-update-cleared = { $names } 서비스의 업데이트 상태가 지워짐
fact-service-removed = { $names } 서비스가 삭제됨
fact-network-created = { $names } 생성됨
fact-network-removed = { $names } 삭제됨
fact-task-created = { $names } 태스크가 생성됨
fact-task-replaced = { $names } 태스크가 교체됨
fact-task-assigned = { $names } 태스크가 { $detail }에 배치됨
fact-task-unallocated = { $names } 태스크가 아직 New 상태임
    .note = 할당기가 네트워크, 주소 또는 포트를 할당하지 못함
fact-task-waits = { $names } 태스크가 Pending 상태로 대기함
fact-task-blocked = { $names } 태스크가 아직 New 상태임
fact-task-progress = { $names } 태스크가 { $detail } 상태가 됨
fact-task-runs = { $names } 태스크가 실행됨
fact-task-complete = { $names } 태스크가 완료됨
fact-task-stopped = { $names } 태스크가 중지됨
fact-task-never-ran = { $names } 태스크가 한 번도 실행되지 않고 종료됨
fact-task-failed = { $names } 태스크가 실패함
fact-task-exited = { $names } 태스크가 실패함
fact-task-exit-reported = { $names } 태스크가 실패로 보고됨
fact-task-rejected = { $names } 태스크가 거부됨
fact-task-orphaned = { $names } 태스크가 Orphaned로 표시됨
fact-task-told-to-stop = { $names } 태스크가 중지 지시를 받음
fact-task-told-to-start = { $names } 태스크가 시작 지시를 받음
fact-task-starts-anyway = { $names } 태스크가 시작 지시를 받음
    .note = 이전 태스크가 아직 멈추지 않았지만 Swarm은 60초까지만 기다림
fact-task-retired = { $names } 태스크가 이미 종료되어 원하는 상태가 { $detail } 상태로 바뀜
fact-task-removed = { $names } 태스크가 삭제됨
fact-task-withdrawn = { $names } 태스크가 한 번도 실행되지 않고 삭제됨
fact-pulling = { $names } 태스크가 이미지를 내려받기 시작함
fact-unhealthy = { $names } 태스크가 unhealthy 상태가 됨
fact-killed = { $names } 태스크가 제때 멈추지 않아 강제 종료됨
fact-container-lost = { $names } 태스크가 호스트와 함께 멈춤
fact-container-unmanaged = { $names } 태스크의 컨테이너가 관리되지 않는 채로 계속 실행됨
fact-image-pulled = { $names } 태스크가 { $detail }에서 이미지를 다 내려받음
fact-container-created = { $names } 태스크의 컨테이너가 { $detail }에서 생성됨
fact-container-started = { $names } 태스크의 컨테이너가 { $detail }에서 시작됨
fact-healthy = { $names } 태스크가 { $detail }에서 헬스 체크를 통과함
fact-stop-signal = { $names } 태스크가 { $detail }에서 중지 신호를 받음
fact-container-exited = { $names } 태스크가 { $detail } 종료됨
fact-backends-added = { $names } 노드가 로드 밸런서에 { $detail } 태스크를 추가함
fact-backends-disabled = { $names } 노드가 { $detail } 태스크에 새 연결을 보내지 않음
fact-backends-removed = { $names } 노드가 로드 밸런서에서 { $detail } 태스크를 뺌
fact-other = { $names } 발생
fact-at = { $at }에 { $sentence }

## Details of facts

detail-command = { $host }에서 실행한 `{ $line }` 명령
detail-answer = { $took } 후 종료 코드 { $exit }
detail-no-manager = 연결할 수 있는 매니저가 없음
detail-not-registered = 새 리더가 선출된 뒤로 하트비트가 없음
detail-exit = { $unhealthy ->
    [0] 종료 코드 { $code }
   *[other] unhealthy, 종료 코드 { $code }
  }
detail-exit-on = { $host }에서 코드 { $code }번으로

## Reasons, as the end of a sentence

story-because-command = 원인: `{ $command }` 명령({ $at })
story-because-fault = 원인: { $fault }({ $at })
story-after-completion = { $at }에 { $names } 태스크가 완료된 뒤
story-after-failure = { $at }에 { $names } 태스크가 실패한 뒤
story-after-rejection = { $at }에 { $names } 태스크가 거부된 뒤
story-because-update = 원인: { $names } 업데이트({ $at })
story-because-rollback = 원인: { $names } 롤백({ $at })
story-because = 원인: { $clause }

## Failed requests

cause-refused = 연결 거부
cause-black-hole = 블랙홀
cause-reset = 연결 초기화
cause-timeout = 시간 초과
cause-entry-down = 진입 노드 다운
cause-unresolved = 이름 조회 실패
failure-some-node = 어느
failure-some-task = 백엔드
failure-task-at = { $task }({ $address })
failure-port-closed = { $entry } 노드에 백엔드가 없음
failure-entry-stopped = { $entry } 노드의 엔진이 실행 중이 아님
failure-no-backend = { $entry } 노드에 새 연결을 받는 백엔드가 없음
failure-not-listening = { $task } 태스크가 아직 포트를 열지 않음
failure-wrong-port = { $task } 태스크가 다른 포트에서 대기함
failure-no-address = { $entry } 노드에 가상 IP가 없음
failure-datagram-lost = { $entry } 노드와 { $task } 태스크 사이에서 데이터그램이 유실됨
failure-flow-too-old = { $entry } 노드가 포트 게시 전에 시작된 흐름의 데이터그램을 무시함
failure-unanswered = { $task } 태스크가 요청 처리 중에 연결을 닫지 않고 종료됨
failure-ended = { $task } 태스크가 요청 처리 중에 종료됨
failure-expired = { $task } 태스크로 가는 연결이 { $entry } 노드에서 만료됨
failure-idle = { $entry } 노드가 { $task } 태스크로 가는 유휴 연결을 끊음
failure-client-gone = 요청을 보낸 { $task } 태스크가 종료됨
failure-too-slow = { $task } 태스크의 응답이 너무 늦음
failure-slow-way = { $entry } 노드와 { $task } 태스크 사이의 패킷이 지연되거나 유실됨
failure-hangs = { $task } 태스크가 멈춘 채 응답하지 않음
failure-queue-full = { $task } 태스크의 요청 대기열이 가득 참
failure-entry-silent = { $entry } 노드가 응답하지 않음
failure-no-entry = 로드 밸런서가 정상으로 보는 노드가 없음
failure-no-name = { $entry } 노드에서 이름이 조회되지 않음
failure-gone = { $task } 태스크가 사라졌지만 { $entry } 노드가 계속 요청을 보냄
failure-unreachable = { $entry } 노드에서 { $host } 노드의 { $task } 태스크에 닿지 못하거나 응답이 유실됨
failure-flow-expired = { $entry } 노드가 사라진 { $task } 태스크로 가는 데이터그램을 버림
failure-in-call = "{ $call }" 호출에서 { $cause }, { $what }
failure-refusal-suppressed = { $nodes } 노드에 쓸 수 있는 백엔드가 없었고, ICMP 속도 제한 때문에 거부 응답도 나가지 않음
failure-client-in-overlay = 클라이언트 주소가 오버레이 네트워크의 서브넷에 속해서 { $nodes } 노드가 응답을 그쪽으로 보냄
failure-stopped-listening = { $tasks } 태스크가 이미 종료되었거나 포트를 닫음
failure-too-many-calls = 요청 하나가 시뮬레이터의 호출 한도 { $limit }회에 도달함. 서비스끼리 순환 호출하는지 확인 필요
failure-error-response = { $tasks } 태스크가 오류로 응답함
failure-no-route = { $tasks } 프록시에 해당 라우트가 없음

## Why requests have failed or were late. The keys have the names of the kinds in JSON. `.label` is for tables, and `.repair` is not simulated

reason-host-port = { $port }번 포트는 host 모드로 게시되어 있어서 { $service } 서비스의 태스크가 있는 노드만 응답합니다.
    .label = 태스크 없는 노드의 host 모드 포트
    .where = { $peers ->
        [0] 사용자는 태스크가 없는 동안 { $nodes } 노드로 요청을 보냈습니다.
       *[other] 사용자는 { $nodes } 노드로 요청을 보냈지만 태스크는 { $peers } 노드에서 실행되었습니다.
      }
    .repair = { $port }번 포트를 확인하는 로드 밸런서 등을 써서 { $service } 서비스의 태스크가 있는 노드로만 요청을 보내세요.
reason-port-not-published = { $others ->
    [0] 사용자는 { $port }번 포트로 요청을 보냈지만 { $service } 서비스에는 게시된 포트가 없었습니다.
   *[other] 사용자는 { $port }번 포트로 요청을 보냈지만 { $service } 서비스는 { $others }번 포트만 게시했습니다.
  }
    .label = 게시되지 않은 포트
    .repair = { $service } 서비스의 { $port }번 포트를 게시하거나 게시된 포트로 요청을 보내세요.
reason-other-protocol = { $service } 서비스는 { $port }번 포트를 { $protocol }용으로만 게시합니다.
    .label = 다른 프로토콜의 포트
    .repair = { $service } 서비스의 { $port }번 포트를 사용자가 쓰는 프로토콜로 게시하세요.
reason-wrong-port = { $client ->
    [0] 게시된 { $published }번 포트는 컨테이너의 { $port }번 포트로 이어지지만 { $problem }.
   *[other] { $client } 서비스는 { $port }번 포트로 연결하지만 { $problem }.
  }
    .label = 잘못된 포트
    .listens = { $listens ->
        [0] { $service } 서비스는 어느 포트도 열지 않습니다
       *[other] { $service } 서비스는 { $listens }번 포트에서 대기합니다
      }
    .repair = { $client ->
        [0] { $service } 서비스의 게시된 { $published }번 포트가 { $port }번 포트로 이어지게 하세요.
       *[other] { $client } 서비스가 { $service } 서비스의 { $port }번 포트로 연결하게 하세요.
      }
    .repair-any = { $port }번 포트 대신 { $service } 서비스가 대기하는 포트를 사용하세요.
reason-port-moving = { $service } 서비스의 포트가 바뀌어서, { $nodes } 노드가 새 태스크로 전환하는 동안 { $port }번 포트의 연결을 거부했습니다.
    .label = 포트 변경 중
reason-no-routing-mesh = { $nodes } 노드가 ingress 네트워크에 참여하지 않아서 그곳에서는 { $service } 서비스의 포트가 닫혀 있었습니다.
    .label = 라우팅 메시 밖의 노드
reason-client-in-overlay = 사용자의 주소가 `ingress` 같은 오버레이 네트워크의 서브넷에 속해서 { $nodes } 노드가 응답을 그 네트워크로 보냈습니다.
    .label = 오버레이 서브넷과 겹치는 클라이언트 주소
    .repair = 그 네트워크를 사용자의 주소와 겹치지 않는 서브넷으로 새로 만드세요.
reason-no-service = { $service } 서비스가 존재하지 않았습니다.
    .label = 서비스 없음
reason-unknown-name = { $client } 서비스가 "{ $name }" 이름을 조회하지 못했습니다. 연결된 네트워크에 그 이름의 서비스가 없었습니다.
    .label = 알 수 없는 이름
    .others = 그 네트워크에 있는 이름: { $names }.
    .repair = { $client } 서비스가 자신의 네트워크에 있는 서비스의 이름을 쓰게 하세요. 다른 스택의 서비스는 STACK_SERVICE 형식입니다.
reason-no-shared-network = { $client } 서비스와 { $service } 서비스가 함께 쓰는 네트워크가 없어서 "{ $name }" 이름이 조회되지 않습니다.
    .label = 공유 네트워크 없음
    .repair = { $client } 서비스와 { $service } 서비스를 같은 오버레이 네트워크에 연결하세요. 스택은 자신이 만들지 않은 네트워크를 `external`로 선언합니다.
reason-proxy-apart = { $proxy } 프록시와 { $service } 서비스가 함께 쓰는 네트워크가 없습니다.
reason-networks-of-both = { $client } 서비스는 { $own } 네트워크에, { $service } 서비스는 { $other } 네트워크에 있습니다.
reason-name-lost = { $service } 서비스는 실행 중이었지만 { $nodes } 노드의 Docker DNS에 "{ $name }" 항목이 없었습니다.
    .label = Docker DNS에 이름이 없음
reason-ambiguous-name = "{ $name }" 이름은 { $services } 서비스를 모두 가리킵니다.
    .label = 여러 서비스가 쓰는 이름
    .wrong = 요청이 { $port }번 포트를 열지 않는 { $service } 서비스로 갔습니다.
    .repair = "{ $name }" 대신 원하는 서비스의 전체 이름을 사용하세요.
reason-no-replica = { $awaits_health ->
    [0] { $service } 서비스에 요청을 처리하는 레플리카가 없었습니다.
   *[other] { $service } 서비스에 요청을 처리하는 레플리카가 없었습니다. 컨테이너는 실행 중이었지만 헬스 체크를 통과하지 못했습니다.
  }
    .label = 레플리카 없음
reason-tasks-unknown = { $service } 서비스는 실행 중이었지만 { $nodes } 노드가 그 태스크를 알지 못했습니다.
    .label = 노드가 태스크를 알지 못함
    .repair = 이 상태가 계속되면 각 노드가 자신의 주소를 알리는지(`--advertise-addr`), 그 주소의 7946 포트에 닿을 수 있는지 확인하세요.
reason-stale-node = { $until ->
    [0] { $nodes } 노드가 이미 죽은 { $tasks } 태스크로 요청을 계속 보냈습니다.
   *[other] { $nodes } 노드가 이미 죽은 { $tasks } 태스크로 { $until }까지 요청을 계속 보냈습니다.
  }
    .label = 죽은 태스크로 전송
    .several = { $longest ->
        [0] { $nodes } 노드가 { $service } 서비스의 이미 죽은 태스크로 요청을 계속 보냈습니다.
       *[other] { $nodes } 노드가 { $service } 서비스의 이미 죽은 태스크로 최대 { $longest } 동안 요청을 계속 보냈습니다.
      }
    .repair = 반복해도 안전한 요청이라면 클라이언트가 더 일찍 포기하고 재시도하게 하세요.
reason-stale-lookup = { $keeper } 프록시는 시작할 때 한 번만 { $service } 이름을 조회해서 { $address } 계속 사용했습니다.
    .label = 프록시가 한 번만 조회함
    .repair = { $keeper } 프록시가 실행 중에도 127.0.0.11 리졸버로 이름을 다시 조회하게 하세요.
reason-stale-poll = { $keeper } 프록시는 { $service } 서비스의 목록을 다시 읽을 때까지 { $address } 계속 사용했습니다.
    .label = 프록시의 오래된 목록
    .fails = 목록을 다시 읽지 못했습니다({ $why }).
    .repair = { $keeper } 프록시가 목록을 더 자주 읽거나 서비스의 가상 IP로 요청을 보내게 하세요.
reason-stale-dns-cache = { $keeper } 서비스는 { $service } 이름의 DNS 응답을 캐시해서 { $address } 계속 사용했습니다.
    .label = DNS 캐시의 오래된 주소
    .repair = { $keeper } 서비스가 연결할 때마다 이름을 조회하게 하세요.
reason-address = { $ended }에 종료된 태스크의 주소를
    .several = 이미 종료된 태스크의 주소를
    .virtual = 더 이상 없는 가상 IP를
reason-its-upstream = 업스트림
reason-proxy = 프록시가 요청을 전달하지 못했습니다. { $problem }.
    .label = 프록시에 라우트 없음
    .repair-manager = { $proxy } 프록시가 활성 매니저의 소켓 프록시에 질의하게 하거나, 인증서를 보관한 뒤 `node.role == manager` 조건으로 제한하세요.
    .repair-route = { $proxy } 프록시에 이 요청의 호스트와 경로에 맞는 라우트를 추가하세요.
    .repair-entry-point = { $proxy } 프록시에 이 요청이 도착하는 포트의 엔트리 포인트를 추가하세요.
    .repair-name = { $proxy } 프록시가 전달 대상과 같은 네트워크에 있는지 확인하고, 실행 중에도 이름을 조회하게 하세요.
    .repair-poll = { $proxy } 프록시가 매니저를 더 자주 폴링하게 하세요.
    .repair-deploy-labels = { $service } 서비스의 레이블을 컨테이너에서 서비스(deploy.labels)로 옮기세요.
    .repair-enable = { $service } 서비스에 traefik.enable=true 레이블을 붙이세요.
    .repair-port = traefik.http.services.NAME.loadbalancer.server.port 레이블에 { $service } 서비스의 포트를 지정하세요.
    .repair-network = { $proxy } 프록시에 { $service } 서비스가 속한 오버레이 네트워크의 전체 이름을 알려 주고, 프록시도 그 네트워크에 있는지 확인하세요.
    .repair-names = { $service } 서비스의 레이블에는 다른 서비스의 라우터, 미들웨어, 서비스와 겹치지 않는 이름을 사용하세요.
    .repair-provider = { $service } 서비스의 레이블에서 @ 뒤에 { $proxy } 프록시가 실행하는 프로바이더를 적거나 @ 부분을 빼세요.
    .repair-reference = { $service } 서비스의 라우터가 참조하는 대상을 정의하거나 레이블의 이름을 바로잡으세요.
    .repair-labels = { $proxy } 프록시가 읽는 { $service } 서비스의 레이블을 바로잡으세요.
reason-firewall = 방화벽이 { $between }에서 UDP { $port }번 포트(오버레이 트래픽)를 막아서 요청이 다른 노드에 있는 { $service } 서비스의 태스크에 닿지 못했습니다.
    .label = 방화벽이 차단함
    .gossip = 방화벽이 { $between }에서 { $port }번 포트(가십)를 막아서 노드가 다른 노드에 있는 { $service } 서비스의 태스크를 알지 못했습니다.
    .esp = 방화벽이 { $between }에서 ESP(IP 프로토콜 50)를 막아서 암호화된 네트워크의 요청이 다른 노드에 있는 { $service } 서비스의 태스크에 닿지 못했습니다.
    .repair = 노드 사이에 { $port }/udp 포트를 개방하세요.
    .repair-gossip = 노드 사이에 7946/tcp, 7946/udp 포트를 개방하세요.
    .repair-esp = 노드 사이에 ESP(IP 프로토콜 50) 트래픽을 허용하세요.
reason-between = { $nodes } 노드와 { $peers } 노드 사이
    .all = { $nodes } 노드 사이
reason-gossip-lost = { $between }의 가십이 유실되어 노드가 다른 노드에 있는 { $service } 서비스의 태스크를 알지 못했습니다.
    .label = 가십 유실
reason-link-cut = { $between }의 네트워크가 끊겨서 요청이 반대편에 있는 { $service } 서비스의 태스크에 닿지 못했습니다.
    .label = 네트워크 단절
reason-link-lossy = { $between }의 네트워크에서 { $service } 서비스로 가는 요청의 패킷이 유실되었습니다.
    .label = 패킷 유실
reason-link-slow = { $between }의 네트워크가 느려서 { $service } 서비스로 가는 요청이 지연되었습니다.
    .label = 느린 네트워크
reason-node-down = { $nodes } 노드가 꺼져 있는 동안 그곳으로 요청을 보냈습니다.
    .label = 노드 다운
    .repair = 여러 노드를 확인해서 응답하지 않는 노드를 건너뛰는 로드 밸런서를 통해 요청을 보내세요.
    .repair-checks = 로드 밸런서가 노드를 더 자주 점검하게 하거나, 반복해도 안전한 요청이라면 다른 노드로 재시도하게 하세요.
reason-node-frozen = { $service } 서비스로 가는 요청이 거쳐야 하는 { $nodes } 노드가 멈춰 있었습니다.
    .label = 노드 멈춤
reason-engine-stopped = { $service } 서비스로 가는 요청이 거쳐야 하는 { $nodes } 노드에서 Docker가 실행 중이 아니었습니다.
    .label = Docker가 실행 중이 아님
reason-no-entry-node = 사용자가 요청을 보낼 노드가 없었습니다.
    .label = 보낼 노드 없음
reason-not-listening = 프로그램이 포트를 열기 전에 요청이 { $tasks } 태스크로 갔습니다.
    .label = 아직 포트를 열지 않음
    .repair = { $service } 서비스에 프로그램이 포트를 연 뒤에만 통과하는 헬스 체크를 설정하세요.
reason-stopped-listening = 프로그램이 중지 신호를 받고 포트를 닫은 뒤에도 요청이 { $tasks } 태스크로 갔습니다.
    .label = 중지 신호에 포트를 닫음
    .repair = 보내는 쪽이 중지를 알 때까지 { $service } 프로그램이 연결을 계속 받게 하세요.
reason-ended-mid-request = { $how ->
    [stopped] { $tasks } 태스크가 처리 중인 요청에 응답하기 전에 중지되었습니다.
    [lost] { $tasks } 태스크가 요청을 처리하던 중에 노드와 함께 다운되었습니다.
   *[exited] { $tasks } 태스크가 요청을 처리하던 중에 스스로 종료되었거나 강제 종료되었습니다.
  }
    .label = 요청 처리 중 태스크 종료
    .repair = { $service } 프로그램이 중지 신호를 받으면 중지 유예 시간 안에 처리 중인 요청을 마치게 하세요.
reason-client-ended = 요청을 보낸 { $tasks } 태스크가 응답이 오기 전에 종료되었습니다.
    .label = 클라이언트 종료
reason-overloaded = { $serving ->
    [0] { $service } 서비스의 중지 중인 태스크로는 요청을 감당하지 못해서
   *[other] { $service } 서비스의 레플리카 { $serving }개 중 요청을 받은 것이 이를 감당하지 못해서
  } { $is_queue_full ->
    [0] 요청이 대기열에서 너무 오래 기다렸습니다.
   *[other] 대기열이 가득 찼습니다.
  }
    .label = 부하에 비해 레플리카 부족
    .repair = { $service } 서비스의 처리 용량을 늘리거나 부하를 줄이세요.
reason-slow-program = { $service } 서비스의 응답이 너무 느려서 클라이언트의 제한 시간이 지났습니다.
    .label = 느린 프로그램
reason-hang = { $tasks } 태스크의 프로그램이 멈춰서 연결은 받았지만 응답하지 않았습니다.
    .label = 프로그램 멈춤
reason-error-response = { $tasks } 태스크의 프로그램이 오류로 응답했습니다.
    .label = 오류 응답
reason-call-limit = 요청 하나가 시뮬레이터의 한도인 호출 { $limit }회에 이르렀습니다. 서비스가 서로 순환 호출하고 있지 않은지 확인하세요.
    .label = 호출이 너무 많음
    .repair = 서비스 사이의 순환 호출을 끊거나 재시도를 줄이세요.
reason-many-short-waits = { $service } 서비스로 가는 요청이 많은 호출이나 패킷을 차례로 기다렸습니다. 하나하나는 느리지 않았습니다.
    .label = 짧은 대기의 누적
    .repair = { $service } 서비스의 요청 하나가 차례로 하는 호출 수를 줄이세요.
reason-connection-expired = 상대편이 사라진 뒤에도 클라이언트가 { $tasks } 태스크와 맺어 둔 연결을 다시 사용했습니다.
    .label = 유지하던 연결이 끊김
reason-connection-idle = { $nodes } 노드가 15분 동안 쓰이지 않은 { $service } 서비스와의 연결을 지웠는데 클라이언트가 그 연결을 다시 사용했습니다.
    .label = 유휴 연결 만료
    .repair = 클라이언트가 15분 안에 유휴 연결을 닫거나 TCP keepalive를 보내게 하세요.
reason-flow-expired = { $nodes } 노드가 이미 제거된 { $tasks } 태스크에 묶여 있던 UDP 데이터그램을 버렸습니다.
    .label = 제거된 태스크로 가는 UDP 플로
reason-flow-too-old = { $service } 서비스가 포트를 게시하기 전부터 클라이언트가 같은 포트로 보내고 있어서 { $nodes } 노드가 UDP 데이터그램을 무시했습니다.
    .label = 포트보다 오래된 UDP 플로
    .repair = 클라이언트를 재시작해 다른 포트로 보내게 하거나 { $nodes } 노드에서 해당 conntrack 항목을 삭제하세요.

## Faults

fault-block-of = { $place } { $what } 차단
fault-took-effect = { $noun } 발생
fault-crash-past = { $hosts } 호스트의 전원이 꺼짐
fault-lose-disk-past = { $hosts } 호스트가 디스크를 잃음
fault-restart-past = { $hosts } 호스트가 재시작됨
fault-kill-past = { $hosts } 호스트의 엔진이 강제 종료됨
fault-reboot-past = { $hosts } 호스트가 재부팅됨
fault-shutdown-past = { $hosts } 호스트가 정상 종료됨
fault-stop-past = { $hosts } 호스트의 엔진이 종료됨
fault-freeze-past = { $hosts } 호스트의 엔진이 멈춤
fault-thaw-past = { $hosts } 호스트의 엔진이 다시 동작함
fault-blocked = { $place } { $what } 차단됨
fault-reaches-again = { $near } 쪽에서 { $far } 쪽으로 다시 통신할 수 있음
fault-open-again = { $place } { $what } 다시 열림
fault-back-to-normal = { $links } 네트워크가 정상으로 돌아옴
fault-one-is-over = { $at }에 시작된 { $links } 네트워크 장애가 끝남
port-management = 클러스터 관리
port-gossip = 가십
port-data = 오버레이 트래픽
port-name = { $number }번 포트({ $purpose })
link-other-hosts = 나머지 호스트
link-one-way = { $near } → { $far } 방향
link-both-ways = { $near } ↔ { $far } 구간
link-on-host = { $host }의
fault-disk-full = { $hosts } 디스크 용량 고갈
fault-disk-full-now = { $hosts } 호스트의 디스크가 가득 참
fault-disk-full-past = { $hosts } 호스트의 디스크가 가득 참
fault-free-disk = { $hosts } 디스크 정리
fault-free-disk-now = { $hosts } 호스트의 디스크에 다시 여유 공간이 생김
fault-free-disk-past = { $hosts } 호스트의 디스크 공간이 확보됨
fault-blocked-past = { $place } { $what } 차단됨
fault-unblock = { $place } { $what } 개방
fault-unblock-past = { $place } { $what } 열림
port-encrypted = 암호화된 오버레이 트래픽
link-none = 해당 구간 없음,
fault-crash = { $target } 전원 차단
fault-lose-disk = { $target } 디스크 유실
fault-kill = { $target } 엔진에 SIGKILL
fault-kill-survived = { $target } 엔진에 SIGKILL(컨테이너는 유지)
fault-reboot = { $target } 재부팅
fault-shutdown = { $target } 정상 종료
fault-stop = { $target } 엔진 종료
fault-restart = { $target } 재시작
fault-readdress = { $host } 주소 변경({ $address })
fault-freeze = { $target } 일시 정지
fault-thaw = { $target } 일시 정지 해제
fault-cut = { $target } 단절
fault-heal = { $target } 네트워크 복구
fault-slow = { $target } { $by } 지연
fault-loss = { $target } 패킷 { $rate } 유실
fault-gossip-loss = { $target } 가십 { $rate } 유실
fault-kill-task = { $target } 컨테이너에 SIGKILL
fault-stop-task = { $target } 컨테이너에 `docker stop`
fault-restart-task = { $target } 컨테이너에 `docker restart`
fault-signal-task = { $target } 컨테이너에 SIG{ $signal }
fault-push = { $image } 이름으로 다른 이미지 푸시
fault-registry-well = { $name } 레지스트리 복구
fault-registry-slow = { $name } 레지스트리 { $by } 지연
fault-registry-away = { $name } 레지스트리 장애
fault-registry-closed = { $name } 레지스트리 연결 거부
fault-fast-disk = { $target } 디스크 지연 해소
fault-slow-disk = { $target } 디스크 { $by } 지연
fault-in-vain-off = { $host } 호스트는 이미 꺼져 있음
fault-in-vain-no-engine = { $host } 호스트에 실행 중인 엔진이 없음
fault-in-vain-running = { $host } 호스트는 이미 실행 중임
fault-in-vain-frozen = { $host } 호스트는 이미 일시 정지 상태임
fault-in-vain-not-frozen = { $host } 호스트는 일시 정지 상태가 아님
fault-in-vain-no-container = { $task } 태스크에 실행 중인 컨테이너가 없음
fault-in-vain-no-manager = { $host } 호스트에 실행 중인 매니저가 없음
fault-in-vain-link = { $links }에 바뀌는 것이 없음

## What a new spec changes

change-ports = 포트
change-endpoint-mode = 엔드포인트 모드
change-constraints = 제약 조건
change-placement-preferences = 배치 선호
change-limit-of-replicas-per-node = 노드당 레플리카 한도
change-networks = 네트워크
change-log-driver = 로그 드라이버
change-resources = 리소스
change-restart-policy = 재시작 정책
change-image = 이미지
change-image-digest = 이미지 다이제스트
change-container-labels = 컨테이너 레이블
change-entrypoint = 엔트리포인트
change-args = 인자
change-hostname = 호스트 이름
change-environment-variables = 환경 변수
change-order-of-environment-variables = 환경 변수 순서
change-user = 사용자
change-working-directory = 작업 디렉터리
change-mounts = 마운트
change-stop-signal = 중지 신호
change-stop-grace-period = 중지 유예 시간
change-health-check = 헬스 체크
change-hosts = 호스트 목록
change-dns-settings = DNS 설정
change-secrets = 시크릿
change-configs = 컨피그
change-new = { $parts } 변경
change-forced = 강제 업데이트
change-written-out = { $name }(같은 값을 명시)

## The story

story-sent-until = { $last }까지 보낸 요청
story-last-since = 마지막은 { $last }부터
story-last-at = 마지막은 { $last }
story-interval = 약 { $seconds }초마다
story-spread-evenly = 노드 { $nodes }대(각 { $max }개)
story-spread = 노드 { $nodes }대(각 { $min }~{ $max }개)
name-on-node = { $node }의 { $names }
story-file = { $kind } { $name }
story-fault = 장애: { $sentence }
story-repair = 복구: { $sentence }
story-note = 메모: { $sentence }
story-no-effect = 영향 없음: { $reason }
story-candidacies = { $names } 매니저가 임기 { $first }~{ $last }의 투표를 요청함
story-elections = { $names } 매니저가 임기 { $first }~{ $last } 사이의 선거에서 리더로 선출됨
story-attempts = { $count }회 시도
story-times = { $count }회
story-traffic-starts = { $service ->
    [0] { $sources } 트래픽이 시작됨
   *[other] { $service } 서비스로 가는 { $sources } 트래픽이 시작됨
  }
story-requests-fail = { $service ->
    [0] { $sources }에서 보낸 요청 { $count }건이 실패함: { $why }
   *[other] { $sources }에서 { $service } 서비스로 보낸 요청 { $count }건이 실패함: { $why }
  }
story-assigned = { $names } 태스크는 { $node }에, { $others } 배치됨
story-also-assigned = { $names } 태스크는 { $node }에
story-late = "{ $source }"에서 { $from }~{ $to }에 보낸 요청 { $count }건의 응답이 지연됨
story-unreachable = { $name } 매니저가 Unreachable 상태가 됨: 리더와 이 매니저 사이의 연결이 끊어짐
story-reachable = { $name } 매니저가 다시 Reachable 상태가 됨
story-more-times = { $sentence } ({ $count }회 더, 마지막은 { $last })
story-no-answer = 시뮬레이션이 끝날 때까지 응답이 없음
story-late-effect = 그래도 { $late }에 반영됨
story-same-time = `{ $creator }` 명령이 동시에 실행됨: 순서대로 실행하려면 두 명령을 한 목록에 넣으세요
story-answered = { $after } 후 응답
story-unchanged = 스펙은 바뀌지 않음
story-waited-to-end = 시뮬레이션이 끝날 때까지 기다림
story-waited = { $at }까지 기다림
story-client-failed = { $at }에 종료 코드 1
story-client-lost = { $at }에 호스트와 함께 종료됨
story-more-lines = | ... 외 { $hidden }줄, `--format json`으로 볼 수 있음

## The page: who acts, and what the time before a fact was spent on

actor-raft = Raft
actor-node = 노드
actor-agent = 에이전트
actor-dispatcher = 디스패처
actor-role-manager = 역할 관리자
actor-manager = 매니저
actor-control-api = 제어 API
actor-updater = 업데이터
actor-orchestrator = 오케스트레이터
actor-scheduler = 스케줄러
actor-allocator = 할당기
actor-task-reaper = 태스크 리퍼
actor-constraint-enforcer = 제약 조건 집행기
actor-engine = 엔진
actor-load-balancer = 로드 밸런서
spent-no-report = 노드가 새 리더에 보고하지 않음
spent-no-heartbeats = 하트비트가 오지 않음
spent-registering = 노드가 시작되고 등록됨
spent-no-answer = 에이전트가 응답을 받지 못함
spent-backoff = 에이전트가 재시도 전에 기다림
spent-restart-delay = 재시작 대기 시간
spent-other-tasks = 다른 태스크가 먼저 교체됨
spent-no-node = 적합한 노드가 없음
spent-start-and-check = 컨테이너가 시작되고 헬스 체크를 통과함
spent-node-down = 노드가 계속 Down 상태임
spent-monitoring = 새 태스크를 지켜봄
spent-failing = 새 태스크가 실패함
spent-pull = 이미지를 내려받음
spent-create = 컨테이너를 만듦
spent-start = 컨테이너가 시작됨
spent-check = 헬스 체크를 아직 통과하지 못함
spent-failed-check = 헬스 체크가 실패함
spent-leaving = 태스크가 먼저 로드 밸런서에서 빠짐
spent-ignored-signal = 프로그램이 중지 신호를 무시함
spent-running = 프로그램이 실행됨
spent-shutdown = 프로그램이 종료 절차를 밟음
spent-no-leader = 리더의 하트비트가 오지 않음
spent-vote = 매니저들이 투표함
spent-election = 매니저들이 리더를 선출함
spent-client = docker가 응답을 기다림

## The page: what a task is, as a label and after its name

phase-waits = 대기 중
    .predicate = 태스크는 노드 배치를 기다리고 있습니다
phase-starts = 시작 중
    .predicate = 태스크는 시작하는 중입니다
phase-runs = 실행 중
    .predicate = 태스크는 실행 중입니다
phase-leaves = 실행 중, 곧 중지
    .predicate = 태스크는 실행 중이지만 곧 중지됩니다
phase-done = 완료
    .predicate = 태스크는 완료되었습니다
phase-failed = 실패
    .predicate = 태스크는 실패했습니다
phase-lost = 유실, 아직 감지 안 됨
    .predicate = 태스크는 유실되었지만 매니저가 아직 모릅니다
phase-given-up = 유실, 교체됨
    .predicate = 태스크는 유실되어 교체되었습니다
phase-gone = 사라짐
    .predicate = 태스크는 사라졌습니다

## The page: hosts, requests and the summary

symptom-refused = 연결 거부
symptom-black-hole = 시간 초과
symptom-reset = 연결 초기화
symptom-timeout = 응답 지연
symptom-entry-down = 죽은 노드로 전송
symptom-unresolved = DNS 조회 실패
host-cut-off = { $others } 쪽과 단절됨
host-no-power = 전원 꺼짐
host-engine-down = 엔진 중단
host-engine-frozen = 엔진 멈춤
host-but-listed = { $text }, 목록에는 { $seen }
host-leader = 리더
host-candidate = 후보
host-follower = 팔로워
host-role = { $role }, 임기 { $term }
host-outside = 스웜에 속하지 않음
host-listed = 목록에는 { $seen }
summary-data = { $verdict }.

## The page: the headline

headline-no-swarm = { $was ->
    [0] 아직 스웜이 없습니다. 호스트에서 `docker swarm init` 명령을 실행하면 스웜이 만들어집니다.
   *[other] 이제 스웜이 없습니다. 호스트에서 `docker swarm init` 명령을 실행하면 스웜이 만들어집니다.
  }
headline-swarm = 스웜에 매니저 { $managers }대와 워커 { $workers }대가 있고, 배포된 서비스는 없습니다.
headline-swarm-of-managers = 스웜에 매니저 { $managers }대만 있고, 워커와 서비스는 없습니다.
headline-joining = { $names } 호스트가 참여하는 중입니다.
headline-outside = { $names } 호스트는 스웜에 속해 있지 않습니다.
headline-asked = Docker가 매니저에게 { $names } 서비스 생성을 요청하고 있습니다.
headline-idle = { $names } 서비스가 있지만 실행 중인 태스크는 없습니다.
headline-job-complete = { $name } 작업이 완료되었습니다.
headline-jobs-complete = 모든 작업이 완료되었습니다.
headline-job = { $name } 작업의 태스크 { $total }개 중 { $completed }개가 완료되었습니다
headline-job-more = { $name } 작업의 태스크가 요청한 { $total }개보다 많은 { $completed }개 완료되었습니다
headline-job-second-run = 두 번째 실행에서 { $state }
headline-job-run = { $run }번째 실행에서 { $state }
headline-one-running = { $name } 서비스의 하나뿐인 태스크가 실행 중입니다
headline-both-running = { $name } 서비스의 태스크 2개가 모두 실행 중입니다
headline-all-running = { $name } 서비스의 태스크 { $count }개가 모두 실행 중입니다
headline-both-services = 태스크 2개가 모두 실행 중입니다.
headline-all-services = 태스크 { $count }개가 모두 실행 중입니다.
headline-none-running = { $name } 서비스에 실행 중인 태스크가 없습니다
headline-some-running = { $name } 서비스의 태스크 { $wanted }개 중 { $running }개가 실행 중입니다
headline-plain = { $state }.
headline-and-running = { $state }. { $count }개는 실행 중입니다.
headline-and-leaving = { $state }. { $count }개는 곧 중지됩니다.
headline-and-failed = { $state }. { $count }개는 실패했습니다.
headline-and-finished = { $state }. { $count }개는 종료되었습니다.
headline-and-starting = { $state }. { $count }개는 시작하는 중입니다.
headline-and-waiting = { $state }. { $count }개는 노드 배치를 기다리고 있습니다.
headline-unnoticed = { $state }. 매니저는 아직 이 사실을 모릅니다.
headline-partly-unnoticed = { $state }. 매니저가 아직 알아채지 못한 호스트 장애가 있습니다.
headline-update = { $paused ->
    [0] { $name } 서비스를 업데이트하는 중입니다. 태스크 { $wanted }개 중 { $new }개가 새 버전입니다.
   *[other] { $name } 서비스의 업데이트가 일시 중지되었습니다. 태스크 { $wanted }개 중 { $new }개가 새 버전입니다.
  }
headline-update-short = { $paused ->
    [0] { $name } 서비스를 업데이트하는 중입니다. 태스크 { $wanted }개 중 { $running }개가 실행 중이고, 그중 { $new }개가 새 버전입니다.
   *[other] { $name } 서비스의 업데이트가 일시 중지되었습니다. 태스크 { $wanted }개 중 { $running }개가 실행 중이고, 그중 { $new }개가 새 버전입니다.
  }
headline-stopping = { $name } 서비스의 태스크 { $count }개가 중지되는 중입니다.
headline-too-many = { $name } 서비스의 태스크 { $running }개가 실행 중이지만 원하는 상태는 { $wanted }개뿐입니다.
headline-others = 다른 서비스 { $count }개도 바뀌는 중입니다.
headline-others-lost = 다른 서비스 { $count }개도 태스크 { $tasks }개를 잃었습니다.
headline-cut-off = { $place } 쪽 네트워크가 끊겼습니다.
headline-cut-off-from = { $place } 쪽과 { $others } 쪽 사이의 네트워크가 끊겼습니다.
headline-down = { $names } 호스트가 멈춰 있습니다.
headline-no-quorum = 쿼럼을 잃어서 태스크가 교체되지 않습니다.
headline-no-leader = 스웜에 리더가 없어서 태스크가 교체되지 않습니다.

## Lost requests

loss-incident = "{ $source }"에서 { $when } 보낸 요청 { $count }건이 실패함: { $why }
loss-last-second = 마지막 1초 동안 요청 { $count }건이 더 실패함
loss-in-call = "{ $call }" 호출에서
column-source = 트래픽
column-sent-from = 보낸 시각
column-failed = 실패
column-cause = 종류
column-why = 이유
loss-not-healthy = { $service } 서비스에 헬스 체크를 통과한 태스크가 없었음
loss-new-ports = 포트를 바꾼 뒤에는 요청이 새 태스크로만 감
loss-no-origin = 명령이나 장애가 원인이 아님
loss-share = { $sent }건 중 { $count }건
loss-other-protocol = { $service } 서비스가 이 포트를 { $other } 프로토콜로 게시해서 받는 쪽이 없음
loss-not-published = { $service } 서비스가 이 포트를 게시하지 않아서 받는 쪽이 없음
loss-no-ingress = { $nodes } 노드에 새 ingress 네트워크의 주소가 없음(다음 변경이나 태스크가 있을 때 주소를 받음)
loss-port-closed = { $nodes } 노드에 백엔드가 없음
loss-entry-stopped = { $nodes } 노드의 엔진이 실행 중이 아님
loss-no-flow-backend = { $nodes } 노드에 새 흐름을 받는 백엔드가 없음
loss-no-backend = { $nodes } 노드에 새 연결을 받는 백엔드가 없음
loss-not-listening = { $tasks } 태스크가 아직 포트를 열지 않음
loss-host-port = { $port }번 포트는 host 모드인데 { $nodes } 노드에 { $service } 서비스의 태스크가 없었음
loss-wrong-port = { $listens ->
    [0] { $service } 서비스가 어느 포트도 열지 않음
   *[other] { $service } 서비스가 { $port }번이 아닌 { $listens }번 포트에서 대기함
  }
loss-ambiguous-name = "{ $name }" 이름이 { $services } 서비스를 모두 가리키는데 { $service } 서비스는 { $port }번 포트를 열지 않음
loss-cached = { $tasks } 태스크는 사라졌지만 클라이언트가 그 주소를 캐시하고 있었음
loss-gone = { $until ->
    [0] { $tasks } 태스크는 사라졌지만 { $nodes } 노드가 계속 요청을 보냄
   *[other] { $tasks } 태스크는 사라졌지만 { $nodes } 노드가 { $until }까지 계속 요청을 보냄
  }
loss-no-address = { $nodes } 노드에 { $service } 서비스의 가상 IP가 없음
loss-stale-address = 조회해 둔 가상 IP가 { $nodes } 노드에 더 이상 없음
loss-too-late = { $tasks } 태스크의 응답이 제때 오지 않음
loss-unreachable-until = { $tasks } 태스크에 닿을 수 없었지만 { $until }까지 연결이 그쪽으로 감
loss-unreachable = { $tasks } 태스크에 닿을 수 없었음
loss-datagram-lost = { $nodes } 노드와 { $tasks } 태스크 사이에서 데이터그램이 유실됨
loss-flow-expired = { $nodes } 노드가 사라진 { $tasks } 태스크로 가는 데이터그램을 버림
loss-unanswered = { $tasks } 태스크가 요청 처리 중에 연결을 닫지 않고 종료됨
loss-ended = { $tasks } 태스크가 요청 처리 중에 종료됨
loss-expired = { $tasks } 태스크로 가는 keep-alive 연결이 이미 사라짐
loss-idle = { $tasks } 태스크로 가는 keep-alive 연결이 너무 오래 쓰이지 않음
loss-client-gone = 요청을 보낸 { $tasks } 태스크가 종료됨
loss-too-slow = { $tasks } 태스크가 너무 느렸음
loss-slow-way = { $nodes } 노드와 { $tasks } 태스크 사이의 패킷이 지연되거나 유실됨
loss-hangs = { $tasks } 태스크가 멈춘 채 응답하지 않음
loss-queue-full = { $tasks } 태스크의 대기열이 가득 참
loss-entry-silent = { $nodes } 노드가 응답하지 않음
loss-no-common-network = { $client } 서비스와 { $service } 서비스가 함께 쓰는 네트워크가 없음
loss-no-name = 이름이 조회되지 않음
loss-command = `{ $command }` 명령({ $at })
loss-fault = { $fault }({ $at })
loss-because-of = 원인: { $entry }
loss-after = { $entry } 이후
loss-since = { $is_unproven ->
    [0] { $because }, { $entry }에서 비롯됨
   *[other] { $because }, { $entry } 이후
  }
loss-without-other = 그 전의 항목({ $other })이 없으면: { $result }
loss-setup = 원인: 서비스의 처음 설정(장애와 이후 변경은 증상만 바꿈)
loss-exits = 원인: { $service } 서비스의 프로그램이 종료됨
loss-program-errors = 원인: { $service } 서비스의 프로그램이 오류로 응답함
loss-program-hangs = 원인: { $service } 서비스의 프로그램이 응답하지 않음
loss-unhealthy = 원인: { $service } 서비스가 헬스 체크에 실패함
loss-missing-image = 원인: { $service } 서비스의 이미지가 없음
loss-without = { $is_fault ->
    [0] 이 명령이 없으면
   *[other] 이 장애가 없으면
  }: { $result }
loss-result-requests = { $is_same ->
    [0] 실패 { $with } → { $without }
   *[other] 그래도 { $without }이 실패함
  }
loss-result-outage = { $is_same ->
    [0] 중단 시간 { $with } → { $without }
   *[other] 그래도 { $without } 동안 중단됨
  }
loss-amount-requests = { $amount }건
loss-amount-data = { $amount ->
    [0] 데이터가 온전함
   *[other] 그래도 데이터에 문제가 생김
  }
loss-amount-destroyed = { $amount ->
    [0] 파괴되거나 손상된 데이터가 없음
   *[other] 그래도 데이터가 파괴되거나 손상됨
  }
loss-amount-moves = { $amount ->
    [0] 그 시점에 남겨지는 데이터가 없음
   *[other] 그래도 데이터가 남겨짐
  }
harm-outage = { $count ->
    [1] { $service } 서비스가 { $first }부터 { $last }까지 중단됨. { $because }
   *[other] { $service } 서비스가 { $first }부터 { $last }까지 { $count }번 중단됨. { $because }
  }
harm-data = { $service } 서비스의 데이터가 { $since }부터 온전하지 않음. { $because }
harm-move = { $service } 서비스가 { $since }에 또 데이터를 남겨 두고 옮겨 감. { $because }
harm-damage = { $service } 서비스의 데이터가 { $since }에 손상됨. { $because }
loss-together = { $only ->
    [0] { $figures }. 피해의 대부분에 함께 필요한 것: { $other }
   *[other] { $figures }. 이것이 없으면 해가 없습니다: { $other }
  }
loss-redundant = { $other ->
    [0] { $figures }. 다른 명령과 장애만으로도 충분함. 모두 없으면: { $without_both }
   *[other] { $figures }. { $other }만으로도 충분함. 둘 다 없으면: { $without_both }
  }
loss-refuted = 시험한 명령이나 장애를 하나만 빼서는 달라지지 않음
loss-inherent = 장애와 이후 변경이 모두 없으면: { $result }
loss-recurs = 장애와 이후 변경이 모두 없어도 다른 시간에 일어남. 전체 실행: { $result }
loss-unchecked = 추가 실행이 너무 오래 걸려 확인하지 않음
loss-with-others = { $line }(그 시간의 모든 원인 포함)
loss-need = 원인: { $service } 서비스에 필요한 것이 없음
loss-memory-limit = 원인: { $service } 서비스가 메모리 한도({ $limit })에 도달해 커널이 종료함
loss-memory-host = 원인: { $host } 호스트의 메모리가 바닥남
loss-during-update = { $until ->
    [0] { $name } 서비스 업데이트 중({ $began }부터)
   *[other] { $name } 서비스 업데이트 중({ $began }~{ $until })
  }
loss-after-update = { $name } 서비스의 업데이트({ $began }부터 { $until }까지) 도중이나 그 뒤
loss-sent-at = { $first }에
loss-sent-between = { $first }~{ $last }에
loss-client-in-overlay = 클라이언트 주소({ $address })가 { $name } 네트워크의 서브넷({ $subnet })에 속해서 { $nodes } 노드가 응답을 그쪽으로 보냄
loss-avoidable = { $added ->
    [0] { $left ->
        [0] 막을 수 있음({ $with }): 실패 { $without }건 → { $left }건
       *[other] 일부 막을 수 있음({ $with }): 실패 { $without }건 → { $left }건
      }
   *[other] 일부 막을 수 있음({ $with }): 실패 { $without }건 → { $left }건, 다른 시간에는 { $added }건 더 실패함
  }
loss-traffic = "{ $source }" 트래픽({ $at }에 시작)
loss-overload = 원인: { $entry }에 따른 과부하
loss-retry-storm = { $because ->
    [0] 원인: 재시도 폭주
   *[other] { $because }, 재시도 폭주로 악화됨
  }
loss-without-traffic = 이 트래픽이 없으면: { $result }
loss-without-retries = { $line ->
    [0] 재시도가 없으면: { $result }
   *[other] { $line }. 재시도가 없으면: { $result }
  }
loss-less-load = 부하가 10분의 1이면: { $result }
loss-shifts = { $figures }. 그러나 실행 전체로는: { $result }
loss-result-late = 실패 또는 지연 { $with } → { $without }
loss-result-slow = { $limit } ms 안에 응답받지 못한 요청 { $with } → { $without }
loss-avoidable-but-late = { $added ->
    [0] 일부 막을 수 있음({ $with }): 실패 { $without }건 → { $left }건, 지연 { $delayed }건 증가
   *[other] 일부 막을 수 있음({ $with }): 실패 { $without }건 → { $left }건, 다른 시간에는 { $added }건 더 실패함, 지연 { $delayed }건 증가
  }
loss-drawback = { $drawback ->
    [0] { $line }
   *[other] { $line }. 단, { $drawback }
  }
loss-more-sent = { $line }(보낸 요청 { $before }건 → { $after }건)
loss-others-fail = "{ $source }"의 실패한 요청이 { $before }건에서 { $after }건으로 늘어남
loss-down-longer = { $service } 서비스가 { $time } 더 중단됨
loss-ends-incomplete = { $service } 서비스의 레플리카가 끝에 { $desired }개 중 { $running }개만 실행됨
report-delays = 느린 응답
delay-late = { $first }부터 { $last }까지 { $sources }의 요청 { $count }건이 지연됨. { $because }
delay-slow = { $first }부터 { $last }까지 { $rise }. { $because }
delay-rise = { $subject ->
    [0] p{ $percentile } 지연 시간 증가({ $from } → { $to })
   *[other] { $subject }의 p{ $percentile } 지연 시간 증가({ $from } → { $to })
  }
delay-avoidable = { $left ->
    [0] 막을 수 있음({ $with }): { $result }
   *[other] 일부 막을 수 있음({ $with }): { $result }
  }
incident-setup = 원인: 서비스의 처음 설정
incident-symptom = 명령이나 장애로 설명되지 않음
incident-unchecked = { $because ->
    [0] 원인을 확인하지 않음
   *[other] { $because }(원인을 확인하지 않음)
  }
incident-not-found = { $because ->
    [0] 원인을 찾지 못함
   *[other] { $because }(원인으로 입증되지 않음)
  }
incident-data = { $services } 서비스의 데이터 누락 또는 손상
loss-at-worst = { $line } (시험한 폴링 시점 중 최악의 경우)
repair-drain = { $data ->
    [0] 드레인은 `start-first` 설정을 무시하므로 먼저 `--constraint-add` 옵션으로 { $service } 서비스를 다른 노드로 옮기세요
   *[other] 드레인은 `start-first` 설정을 무시하므로 { $service } 서비스의 노드를 드레인할 때는 중단 시간을 감안하세요
  }
repair-no-leader = 리더가 유지되도록 매니저에 안정적인 네트워크와 빠른 디스크를 제공하세요
repair-no-manager = 매니저를 다시 시작하세요. 상태를 잃은 경우에만 /var/lib/docker/swarm 폴더를 복원하고 `docker swarm init --force-new-cluster` 명령을 실행하세요
repair-no-quorum = 빠진 매니저를 다시 시작하세요. 영구히 잃은 경우에만 남은 매니저에서 `docker swarm init --force-new-cluster` 명령을 실행하세요
repair-quorum-gone = 그 매니저들은 돌아올 수 없습니다. 남은 매니저에서 /var/lib/docker/swarm 폴더를 백업하고 `docker swarm init --force-new-cluster` 명령을 실행한 뒤 새 매니저를 참여시키세요. 매니저는 떠나기 전에 항상 강등하세요
repair-swarm-gone = 스웜 상태를 가진 매니저가 없습니다. 백업에서 /var/lib/docker/swarm 폴더를 복원하고 `docker swarm init --force-new-cluster` 명령을 실행하거나, 새 스웜을 만들어 다시 배포하세요
repair-no-session = 노드가 2377 포트로 매니저에 연결할 수 있게 하세요
repair-check-command = 헬스 체크 명령을 고치세요. `CMD` 뒤의 목록에서는 프로그램과 각 인자를 별도 항목으로 적어야 합니다
repair-removed-network = 삭제한 뒤에는 `docker network inspect` 명령에 네트워크가 보이지 않을 때까지 기다리세요. 스택은 `stack rm` 명령 없이 다시 배포할 수도 있습니다
repair-missing-object = 이 명령보다 먼저 만들거나(시나리오에서는 `cluster.secrets` 또는 `cluster.configs`) 이름을 바로잡으세요. 스택은 자신이 만드는 객체의 이름 앞에 스택 이름을 붙입니다
repair-missing-network = 이 명령보다 먼저 `--driver overlay` 옵션으로 만들거나 이름을 바로잡으세요. 스택은 자신이 만드는 객체의 이름 앞에 스택 이름을 붙입니다
repair-service-exists = 기존 서비스를 `docker service update` 명령으로 바꾸거나(`--force` 옵션은 그대로 다시 실행함) 다른 이름을 쓰세요
repair-file-exists = 새 내용에는 새 이름을 주고 서비스가 그것을 쓰게 하세요. 시크릿과 컨피그는 교체할 수 없습니다
repair-name-taken = 기존 것을 쓰거나 다른 이름을 쓰세요
repair-in-use = 먼저 그것을 쓰는 서비스를 업데이트해 더는 쓰지 않게 하세요
repair-in-use-by-task = 그 네트워크를 쓰는 태스크가 중지될 때까지 기다린 뒤 명령을 다시 실행하세요
repair-port-published = 다른 포트를 게시하거나 두 서비스 앞에 프록시 하나를 두세요. 서로 다른 노드에서 실행된다면 둘 다 `mode=host` 설정으로 게시할 수 있습니다
repair-not-attachable = `--attachable` 옵션(스택에서는 `attachable: true`)으로 만든 오버레이 네트워크를 쓰세요. 이미 있는 네트워크는 바꿀 수 없습니다
repair-outdated-version = 명령을 다시 실행하세요. 이 명령이 객체를 읽고 쓰는 사이에 다른 변경이 있었습니다
repair-no-ingress = `docker network create --driver overlay --ingress ingress` 명령으로 만들거나 포트를 `mode=host` 설정으로 게시하세요
repair-attached-to-ingress = 서비스를 직접 만든 오버레이 네트워크에 연결하세요. `ingress` 네트워크에는 포트를 게시하는 것으로 충분합니다
repair-fixed-mode = 모드를 그대로 두거나 다른 모드로 새 서비스를 만드세요. 데이터가 있다면 먼저 백업하세요
repair-too-few-managers = 남는 매니저의 과반에 연결할 수 있도록 먼저 매니저를 복구하거나 승격하세요
repair-still-manager = 먼저 그 노드에 `docker node demote` 명령을 실행하세요
repair-node-not-down = 노드를 드레인하고 그 노드에서 `docker swarm leave` 명령을 실행한 뒤 Down 상태가 되면 제거하세요. 로컬 볼륨은 그 노드에 남습니다
repair-proxy-flag = 실행 중인 Traefik 버전의 문서에 맞게 그 플래그를 고치거나 없애세요
repair-check-port = 헬스 체크가 프로그램이 수신하는 포트를 확인하게 하세요. 요청을 받지 않는 프로그램이라면 헬스 체크를 끄세요(`--no-healthcheck`)
repair-check-program = 헬스 체크가 이미지에 있는 프로그램을 실행하게 하거나 없는 프로그램을 설치하세요
repair-no-command = 서비스에 `sleep infinity`처럼 계속 실행되는 명령을 주거나 `--tty` 옵션으로 터미널을 주세요
repair-two-managers = 그 뒤에는 매니저를 세 대나 다섯 대로 운영하세요. 두 대는 서로가 필요해서 어느 하나만 잃어도 쿼럼을 잃습니다
repair-node-unavailable = 노드를 되살려 active 상태로 만들거나, 영구히 잃었다면 `docker node rm` 명령으로 제거하세요
repair-stranded-job = { $data ->
    [0] 노드를 되살리거나 `docker service update --force { $service }` 명령으로 잡을 다시 실행하세요. 이미 끝난 작업도 반복됩니다
   *[other] 잡이 있던 노드를 되살리세요. 잡을 다시 실행하면 데이터에 같은 작업이 반복됩니다
  }
repair-restarts = { $data ->
    [0] { $service } 서비스가 계속 실행되어야 한다면 `--restart-condition any --restart-max-attempts 0` 옵션을 설정하세요
   *[other] { $service } 서비스가 계속 실행되어야 한다면 데이터가 있는 노드에 고정하고 `--restart-condition any --restart-max-attempts 0` 옵션을 설정하세요
  }
repair-no-address = 주소가 바닥난 네트워크(게시된 포트라면 `ingress`)를 쓰이지 않는 더 큰 서브넷으로 다시 만들거나 네트워크를 여러 개 쓰세요
repair-pull = 이미지를 받을 수 있게 하세요. 모든 노드가 레지스트리에 접근할 수 있고, 레지스트리에 그 이름의 이미지가 있어야 합니다. 비공개 레지스트리에는 유효한 `docker login`과 `--with-registry-auth` 옵션이 모두 필요합니다
repair-completes = { $service } 서비스의 프로그램이 포그라운드에서 계속 실행되게 하세요. 끝나는 것이 정상이라면 잡으로 만들거나 `--restart-condition on-failure` 옵션을, 실패한 실행을 반복하면 안 된다면 `none` 값을 설정하세요(스택 파일에서는 `deploy.restart_policy` 아래)
repair-exits = 프로그램이 종료되는 원인을 고치세요(`docker service logs { $service }` 참고)
repair-turns-unhealthy = { $service } 서비스가 비정상이 되는 원인을 고치세요. 가끔 느려질 뿐이라면 `--health-timeout` 또는 `--health-retries` 값을 늘리세요
repair-check = { $service } 서비스의 헬스 체크를 직접 실행해 보고 체크나 프로그램을 고치세요. 늦게 통과할 뿐이라면 `--health-start-period` 값을 늘리세요
repair-slow-start = `--health-start-period` 기간이 끝나기 전에 { $service } 서비스가 연결을 받도록 하세요
repair-host-memory = 노드의 서비스에 메모리 제한과 그에 맞는 예약을 설정하거나 메모리를 늘리세요
repair-memory-limit = `--limit-memory` 값을 { $service } 서비스의 필요량보다 높이세요. 사용량이 계속 늘어난다면 누수를 고치세요
repair-locked-data = 한 번에 태스크 하나만 데이터를 쓰도록 레플리카를 하나만 두고 `--update-order stop-first` 옵션을 설정하세요. 더 늘리려면 데이터를 공유하거나 복제할 수 있는 프로그램이 필요합니다
repair-unreadable-data = 먼저 { $service } 서비스의 데이터를 복사해 둔 뒤, 그 데이터를 기록한 버전을 실행하거나 백업을 복원하세요
repair-unusable-data = { $service } 서비스의 첫 시작에 필요한 변수를 설정하세요. 데이터가 이미 있다면 복사해 둔 뒤, 그 데이터를 기록한 버전을 실행하거나 백업을 복원하세요
repair-first-start = { $service } 서비스의 첫 시작에 필요한 환경 변수를 설정하세요
repair-hangs = { $service } 서비스가 멈추는 원인을 고치세요. Swarm은 헬스 체크가 프로그램에 질의할 때만 멈춘 태스크를 교체합니다
repair-constraints = { $data ->
    [0] 한 노드가 모두 만족하도록 { $service } 서비스의 제약 조건을 고치거나 그런 노드를 마련하세요. 빠진 레이블은 `docker node update --label-add` 명령으로 붙입니다
   *[other] 데이터를 둘 노드가 모두 만족하도록 { $service } 서비스의 제약 조건을 고치세요. 빠진 레이블은 `docker node update --label-add` 명령으로 붙입니다
  }
repair-platform = 노드의 플랫폼용으로 이미지를 빌드하세요. 이미 그 노드에서 실행되는 이미지라면 `--no-resolve-image`(스택은 `--resolve-image never`) 옵션으로 배포하세요
repair-plugins = { $service } 서비스가 쓰는 볼륨, 네트워크, 로그 플러그인을 노드에 설치하고 활성화하세요
repair-volume-options = 각 노드가 새 옵션으로 만들도록 볼륨에 새 이름을 주세요. 이전 볼륨은 남으므로 필요한 것을 복사하세요
repair-volume-not-shared = 드라이버와 옵션을 새 볼륨 이름으로 마운트나 스택 파일에 적고, 로컬 볼륨에 쓰인 것을 복사하세요
repair-no-ready-node = { $data ->
    [0] { $service } 서비스가 실행될 노드를 되살려 active 상태로 만들거나 실행할 수 있는 노드를 추가하세요
   *[other] { $service } 서비스의 데이터가 있는 노드를 가동하고 active 상태로 두세요. 다른 노드에서 실행하려면 공유 또는 복제 스토리지가 필요합니다
  }
repair-volumes = { $service } 서비스의 클러스터 볼륨을 만들고 적합한 노드에서 쓸 수 있게 하세요
repair-resources = { $service } 서비스가 예약하는 자원을 노드에 추가하거나 그 노드의 예약을 실제 사용량으로 낮추세요
repair-host-ports = 호스트 모드 포트는 노드마다 태스크 하나만 허용하므로 노드를 추가하거나 레플리카를 줄이거나 다른 포트를 쓰세요
repair-max-replicas = 노드를 추가하거나 `--replicas-max-per-node` 값이 허용하는 만큼만 레플리카를 실행하세요
repair-policy = 배치 정책이 { $service } 서비스에 노드를 허용하게 하세요
repair-need-name = { $service } 서비스에 필요한 서비스를 배포하거나 사용하는 이름을 고치세요
repair-need-network = { $service } 서비스와 필요한 서비스를 같은 오버레이 네트워크에 연결하세요
repair-need-port = { $service } 서비스가 게시된 포트가 아니라 상대 프로그램이 수신하는 포트를 쓰게 하세요
repair-need-path = 노드끼리 7946, 4789/udp 포트로 통신되는지 확인하고 { $service } 서비스가 연결을 재시도하게 하세요
repair-need-check = { $service } 서비스의 헬스 체크가 localhost에서 자기 프로그램만 검사하게 하세요. 이름은 정상 태스크로만 해석됩니다
repair-need-provider = { $service } 서비스가 기다리는 서비스를 먼저 실행하세요. 그 이름은 태스크가 정상이 된 뒤에야 해석됩니다
repair-need-retry = Swarm에는 시작 순서가 없고 `depends_on` 설정도 무시되므로, 필요한 서비스가 응답할 때까지 { $service } 서비스가 재시도하게 하세요
repair-full-disk = 쓰지 않는 이미지를 정리하고 로그를 순환하는 등 노드의 디스크 공간을 확보하세요
repair-limits = { $service } 서비스에 엔진이 허용하는 제한을 설정하세요. 메모리는 6 MB 이상, CPU는 노드의 개수 이하여야 합니다
repair-mount = { $data ->
    [0] 오류가 가리키는 마운트를 고치세요. 바인드 원본이 없다면 { $service } 서비스가 실행될 수 있는 모든 노드에 만드세요
   *[other] 오류가 가리키는 마운트를 고치세요. 바인드 원본이 없다면 데이터를 둘 노드에 만들고 { $service } 서비스를 그 노드로 제한하세요
  }
repair-missing-file = 없는 시크릿이나 컨피그를 만들고 { $service } 서비스를 다시 배포하세요
repair-networks = { $service } 서비스의 네트워크에 노드의 다른 네트워크와 겹치지 않는 이름과 서브넷을 지정하세요
repair-port-taken = 노드에서 그 포트를 쓰는 프로그램을 중지하거나 다른 포트를 게시하세요
repair-command = 이미지에서 실행될 수 있도록 { $service } 서비스의 명령, 엔트리포인트, 사용자를 고치세요
repair-imported = `docker service ps --no-trunc { $service }` 명령이 보여 주는 오류를 고치세요
repair-late-failure = { $data ->
    [0] `docker service rollback { $service }` 명령으로 되돌리고, `--update-monitor` 기간을 이런 실패가 드러날 만큼 늘리세요
   *[other] 이전 버전이 새 버전의 데이터를 읽을 수 있는 경우에만 롤백하고, `--update-monitor` 기간을 이런 실패가 드러날 만큼 늘리세요
  }
repair-failed-update = { $data ->
    [0] 원인을 없앤 뒤 { $service } 서비스를 다시 업데이트하거나 `docker service rollback { $service }` 명령으로 되돌리세요
   *[other] 원인을 없앤 뒤 { $service } 서비스를 다시 업데이트하세요. 롤백은 이전 버전이 새 버전의 데이터를 읽을 수 있을 때만 하세요
  }
repair-without-rollback = 원인을 없앤 뒤 { $service } 서비스를 다시 업데이트하세요. Swarm에는 롤백할 실패 이전의 스펙이 더는 없습니다
repair-firewall = 노드 사이에 2377/tcp, 7946/tcp, 7946/udp, 4789/udp 포트를 여세요
repair-link = 노드 사이의 네트워크를 복구하세요
repair-new-address = 매니저에는 고정 주소를 쓰세요. 이전 주소를 되돌리거나, 스웜에 쿼럼이 있는 동안 노드가 새 주소로 다시 참여하게 하세요
repair-managers-moved = 매니저에 이전 주소를 되돌리고 고정하세요. 매니저가 이전 주소를 알리는 동안에는 다시 참여하는 것만으로는 부족합니다
repair-new-addresses-of-managers = 이전 주소를 되돌리고 고정하세요. 또는 /var/lib/docker/swarm 폴더를 백업하고 매니저 한 대에서 `docker swarm init --force-new-cluster --advertise-addr NEW` 명령을 실행한 뒤에 나머지를 다시 참여시키세요
repair-slow-disk = 매니저의 /var/lib/docker/swarm 폴더를 다른 작업과 공유하지 않는 빠른 디스크에 두세요
repair-locked = 매니저를 재시작할 때마다 `docker swarm unlock` 명령을 실행하거나 자동 잠금을 끄세요
repair-certificate = 먼저 매니저의 /var/lib/docker/swarm 폴더를 백업하세요. 동작하는 다른 매니저가 있으면 노드를 탈퇴시킨 뒤 다시 가입시키고, 없으면 새 스웜을 만드세요. 새 스웜에는 기존 서비스, 시크릿, 컨피그가 없습니다. 그 뒤 `--cert-expiry` 값을 늘리세요
repair-caveat-heartbeat = 대신 실제 장애도 더 늦게 감지됨
repair-caveat-short-heartbeat = 대신 더 짧은 단절에도 노드의 태스크가 교체됨
repair-caveat-repeats-work = 이미 끝난 작업도 반복됨
repair-caveat-stop-first = 대신 각 레플리카는 교체되는 동안 중단됨
repair-caveat-drain = 드레인은 업데이트와 달리 `start-first` 설정을 무시함
repair-caveat-quick-check = 대신 몇 초 동안만 느려진 프로그램도 교체됨
repair-label-all = 태스크를 실행하지 않는 노드까지 모든 노드에 그 레이블을 붙이세요
repair-caveat-new-network = 이전 네트워크는 사용하는 서비스가 없어야 삭제할 수 있음
repair-quorum-gap = 매니저 3개나 5개를 서로 다른 장애 도메인에 두고 과반수를 동시에 내리지 마세요
repair-gathered = `--replicas-max-per-node` 옵션을 설정하거나, 노드가 참여하거나 돌아온 뒤 `docker service update --force { $service }` 명령을 실행하세요
repair-long-stop = { $service } 서비스가 작업을 잃지 않고 더 빨리 멈출 수 있다면 그렇게 하세요. Swarm은 이전 태스크마다 최대 60초를 기다립니다
repair-long-pull = { $service } 서비스의 이미지를 모든 노드에 미리 받아 두거나 이미지를 줄이거나 더 빠른 레지스트리를 쓰세요
repair-long-check = 프로그램이 첫 헬스 체크보다 먼저 준비된다면 `--health-start-period` 옵션을 지정하세요. Docker 25 이상은 그 기간에 5초마다 검사합니다
repair-caveat-reservation = 프로그램에 더 필요하다면 대신 자원을 늘려야 함
repair-data-destroyed = { $service } 서비스의 데이터를 백업에서 복원하고, 백업되거나 복제되는 이름 있는 볼륨에 두세요
repair-data-left = { $service } 서비스가 그 뒤에 쓴 데이터를 실행됐던 모든 노드에서 보관한 다음 이전 데이터를 다시 쓰게 하고, 그 노드에 고정하거나 공유 스토리지를 쓰세요
repair-data-folder = { $service } 서비스의 두 폴더를 모두 보관하세요. 폴더 이름이 호스트 이름을 따른다면 `hostname`을 고정해 모든 태스크가 같은 폴더를 찾게 하세요
repaired-starts = { $service } 서비스의 레플리카가 모두 시작됨
repaired-recovers = { $service } 서비스가 복구됨
repaired-update = { $service } 서비스의 업데이트가 완료됨
repaired-rolls-back = { $service } 서비스가 롤백됨
repaired-quorum = 매니저가 쿼럼을 유지함
repaired-replicas = { $service } 서비스의 레플리카가 모두 유지됨
repaired-removes = 원인({ $obstacle }) 없어짐
repaired-shortens = 대기({ $obstacle }) 짧아짐: { $before } → { $after }
repaired-caveat = { $caveat ->
    [0] { $line }
   *[other] { $line }({ $caveat })
  }
mount-anonymous = { $target } 경로의 볼륨
mount-bind = { $source } 바인드 마운트
mount-volume = { $source } 볼륨

## Entries of the timeline, as clauses that "뒤" can follow

entry-traffic = "{ $source }" 트래픽이 시작된
entry-command = `docker { $command }` 명령이 실행된
entry-created = { $service } 서비스가 생성된
entry-updated = { $service } 서비스가 업데이트된
entry-scaled = { $service } 서비스의 레플리카가 { $count }개로 조정된
entry-scaled-several = { $names } 서비스의 레플리카 수가 조정된
entry-rolled-back = { $service } 서비스가 롤백된
entry-removed = { $names } 서비스가 삭제된
entry-deployed = { $is_again ->
    [0] { $name } 스택이 배포된
   *[1] { $name } 스택이 다시 배포된
    }
entry-stack-removed = { $names } 스택이 삭제된
entry-network-created = { $name } 네트워크가 생성된
entry-network-removed = { $names } 네트워크가 삭제된
entry-drained = { $node } 노드가 드레인된
entry-paused = { $node } 노드가 Pause 상태가 된
entry-activated = { $node } 노드가 Active 상태가 된
entry-label-added = { $node } 노드에 { $label } 레이블이 붙은
entry-label-removed = { $node } 노드에서 { $label } 레이블이 제거된
entry-promoted = { $names } 노드가 매니저로 승격된
entry-demoted = { $names } 노드가 워커로 강등된
entry-node-removed = { $names } 노드가 스웜에서 제거된
entry-init = { $host } 노드가 스웜을 만든
entry-forced-cluster = { $host } 노드에서 새 클러스터를 강제로 만든
entry-joined = { $host } 노드가 스웜에 참여한
entry-left = { $host } 노드가 스웜에서 탈퇴한
entry-unlocked = { $host } 노드의 잠금이 풀린
entry-crash = { $names } 노드에 장애가 난
entry-lose-disk = { $names } 노드가 디스크를 잃은
entry-kill = { $names } 노드의 엔진이 강제 종료된
entry-reboot = { $names } 노드가 재부팅된
entry-shutdown = { $names } 노드가 정상 종료된
entry-stop = { $names } 노드의 엔진이 종료된
entry-restart = { $names } 노드가 다시 시작된
entry-readdress = { $host } 노드가 새 주소({ $address })를 받은
entry-freeze = { $names } 노드가 멈춘
entry-thaw = { $names } 노드가 다시 동작한
entry-slow-disk = { $names } 노드의 디스크가 느려진
entry-fast-disk = { $names } 노드의 디스크가 다시 빨라진
entry-disk-full = { $names } 노드의 디스크가 가득 찬
entry-free-disk = { $names } 노드의 디스크 공간이 확보된
entry-other-nodes = 나머지 모든 노드
entry-between-all = 모든 노드 사이에서
entry-between = { $near } ↔ { $far } 구간에서
entry-from-to = { $near } → { $far } 방향으로
entry-port = { $number }번 포트가
entry-esp = ESP(IP 프로토콜 50) 트래픽이
entry-cut-off = { $near } 쪽과 { $far } 사이의 통신이 끊긴
entry-cut = { $place } 통신이 끊긴
entry-heal = { $place } 네트워크가 복구된
entry-heal-one = { $place } 네트워크 장애 하나가 끝난
entry-slow = { $place } 네트워크가 { $by } 느려진
entry-loss = { $place } 패킷이 { $rate } 유실되기 시작한
entry-gossip-loss = { $place } 가십이 { $rate } 유실되기 시작한
entry-block = { $place } { $what } 차단된
entry-unblock = { $place } { $what } 다시 허용된
entry-kill-task = { $names } 태스크가 강제 종료된
entry-stop-task = { $names } 태스크가 수동으로 중지된
entry-restart-task = { $names } 태스크가 수동으로 재시작된
entry-signal-task = { $names } 태스크가 SIG{ $signal } 신호를 받은
entry-push = { $image } 이름으로 다른 이미지가 푸시된
entry-registry-well = { $name } 레지스트리가 복구된
entry-registry-slow = { $name } 레지스트리가 느려진
entry-registry-away = { $name } 레지스트리가 응답을 멈춘
entry-registry-closed = { $name } 레지스트리가 연결을 거부하기 시작한

## Fixes. A clause ends in a verb stem without a final consonant, so that both -고 and -세요 can follow it

fix-sentence = { $clauses }세요.
fix-next = { $first }고, { $next }
fix-last = { $first }고, { $last }
fix-delete = 삭제: { $text }
fix-raise = { $what } { $value }까지 늘리
fix-lower = { $what } { $value }까지 줄이
fix-set = { $what } { $value }에 맞추
fix-heartbeat = 스웜의 하트비트 주기(`--dispatcher-heartbeat`)를
fix-memory-limit = { $service } 서비스의 메모리 제한을
fix-memory-reservation = { $service } 서비스의 메모리 예약을
fix-cpu-reservation = { $service } 서비스의 CPU 예약을
fix-grace-period = { $service } 서비스의 중지 유예 시간을
fix-health-interval = { $service } 서비스의 헬스 체크 간격을
fix-health-timeout = { $service } 서비스의 헬스 체크 타임아웃을
fix-start-period = { $service } 서비스의 헬스 체크 시작 유예 시간을
fix-restart-delay = { $service } 서비스의 재시작 지연을
fix-failure-ratio = { $service } 서비스의 업데이트가 허용하는 실패 비율을
fix-timeout = { $service } 클라이언트의 타임아웃을
fix-replicas = { $count ->
    [1] { $service } 서비스의 레플리카를 1개 실행하
   *[other] { $service } 서비스의 레플리카를 최소 { $count }개 실행하
    }
fix-replicas-per-node = { $count ->
    [0] { $service } 서비스의 노드당 레플리카 제한을 없애
   *[other] { $is_more ->
        [0] { $service } 서비스의 레플리카를 노드당 { $count }개로 제한하
       *[1] { $service } 서비스의 레플리카를 노드당 { $count }개까지 허용하
        }
    }
fix-restart-attempts = { $count ->
    [0] { $service } 서비스의 재시작 횟수 제한을 없애
   *[other] { $service } 서비스의 태스크를 { $count }번까지 재시작하게 하
    }
fix-parallelism = { $count ->
    [0] { $service } 서비스의 태스크를 한꺼번에 업데이트하
   *[other] { $service } 서비스의 태스크를 한 번에 { $count }개씩 업데이트하
    }
fix-update-delay = { $service } 서비스를 업데이트할 때 태스크 사이에 { $value }씩 기다리게 하
fix-update-monitor = { $service } 서비스를 업데이트할 때 새 태스크를 { $value } 동안 지켜보게 하
fix-no-failure = { $service } 서비스의 업데이트가 태스크 실패를 하나도 허용하지 않게 하
fix-update-order = { $order ->
    [stop-first] { $service } 서비스의 이전 태스크를 멈춘 뒤에 새 태스크를 시작하
   *[start-first] { $service } 서비스의 새 태스크를 시작한 뒤에 이전 태스크를 멈추
    }
fix-rollback-order = { $order ->
    [stop-first] { $service } 서비스를 롤백할 때 기존 태스크를 먼저 멈추게 하
   *[start-first] { $service } 서비스를 롤백할 때 대체 태스크를 먼저 시작하게 하
    }
fix-failure-action = { $action ->
    [pause] { $service } 서비스의 업데이트가 실패하면 일시 중지되게 하
    [continue] 태스크가 실패해도 { $service } 서비스의 업데이트가 계속되게 하
   *[rollback] { $service } 서비스의 업데이트가 실패하면 자동으로 롤백되게 하
    }
fix-restart-condition = { $condition ->
    [none] { $service } 서비스의 태스크를 재시작하지 않게 하
    [on-failure] { $service } 서비스의 태스크가 실패했을 때만 재시작되게 하
   *[any] { $service } 서비스의 태스크가 어떻게 끝나든 항상 재시작되게 하
    }
fix-mode = { $mode ->
    [replicated] { $service } 서비스를 replicated 모드로 실행하
    [global] { $service } 서비스를 global 모드로 모든 노드에서 실행하
    [global-job] { $service } 서비스를 글로벌 잡으로 실행하
   *[replicated-job] { $service } 서비스를 잡으로 실행하
    }
fix-endpoint-mode = { $mode ->
    [dnsrr] { $service } 서비스의 이름이 가상 IP 대신 태스크 주소로 해석되게 하
   *[vip] { $service } 서비스를 dnsrr 대신 가상 IP를 쓰도록 새로 생성하고 프록시를 재시작하
    }
fix-health-check = { $service } 서비스에 프로그램을 직접 확인하는 헬스 체크(`your-check` 자리에 명령 입력)를 설정하
fix-publish = { $is_same ->
    [0] { $service } 서비스의 { $target }번 포트를 { $published }번 포트로 게시하
   *[1] { $service } 서비스의 { $target }번 포트를 게시하
    }
fix-ingress-mode = { $service } 서비스의 포트를 ingress 모드로 게시하
fix-join-network = { $service } 서비스를 { $network } 네트워크에 연결하
fix-leave-network = { $service } 서비스를 { $network } 네트워크에서 분리하
fix-replace-constraint = { $service } 서비스의 `{ $old }` 제약 조건을 `{ $new }` 조건으로 바꾸
fix-remove-constraint = { $service } 서비스에서 `{ $old }` 제약 조건을 제거하
fix-add-constraint = { $service } 서비스에 `{ $new }` 제약 조건을 추가하
fix-spread = { $service } 서비스의 레플리카를 `{ $label }` 노드 레이블별로 분산하
fix-traefik-network = Traefik이 { $network } 네트워크로 { $service } 서비스에 접속하게 하
fix-traefik-port = Traefik이 { $service } 서비스의 { $port }번 포트로 접속하게 하
fix-label = { $service } 서비스에 { $label } 레이블을 붙이
fix-registry-auth = { $service } 서비스를 레지스트리 자격 증명과 함께 배포하
fix-finish-requests = { $service } 프로그램이 중지 신호(SIGTERM 또는 `--stop-signal`)를 받으면 처리 중인 요청을 마치게 하
fix-serve-on = { $service } 프로그램이 중지 신호를 받은 뒤 { $time } 동안 계속 응답하게 하
fix-run-again = 강제 업데이트로 { $service } 서비스를 다시 실행하
fix-force-update = { $service } 서비스를 강제로 업데이트하
fix-pin = { $service } 서비스를 { $node } 노드에 고정하
fix-move-off = { $node } 노드를 드레인하기 전에 업데이트로 { $service } 서비스를 다른 노드로 옮기
fix-no-dns-cache = { $service } 클라이언트가 연결할 때마다 이름을 다시 조회하게 하
fix-retries = 반복해도 안전한 요청은 { $service } 클라이언트가 { $count }번 재시도하게 하
fix-fewer-retries = { $count ->
    [0] { $service } 클라이언트의 재시도를 끄
   *[other] { $service } 클라이언트가 { $count }번만 재시도하게 하
    }
fix-quick-retries = { $service } 클라이언트에 연결 타임아웃 { $time }, 반복해도 안전한 요청의 재시도 { $retries }회를 설정하
fix-backoff = { $service } 클라이언트의 재시도에 { $time }부터 늘어나는 백오프와 지터를 적용하
fix-address = { $service } 클라이언트가 { $address } 주소로 요청을 보내게 하
fix-nodes = { $service } 클라이언트가 { $nodes } 노드로 요청을 보내게 하
fix-check-nodes = { $service } 서비스 앞의 로드 밸런서가 { $time }마다 노드를 점검하게 하
fix-balancer = { $service } 서비스 앞에 모든 노드를 { $time }마다 점검하는 로드 밸런서를 두
fix-proxy-poll = { $kind ->
    [traefik] { $proxy } 프록시가 { $time }마다(refreshSeconds, Traefik 2에서는 swarmModeRefreshSeconds) 매니저를 폴링하게 하
    [caddy] { $proxy } 프록시가 { $time }마다(--polling-interval) 매니저를 폴링하게 하
   *[other] { $proxy } 프록시에 { $time }마다 이름을 다시 조회하는 리졸버를 설정하
    }
fix-proxy-retries = { $proxy } 프록시에 연결 타임아웃 { $time }, 반복해도 안전한 요청의 재시도 { $retries }회를 설정하
fix-proxy-route = { $proxy } 프록시가 { $address } 주소로 요청을 전달하게 하
fix-open-ports = 노드 사이에 { $ports } 포트를 개방하
fix-allow-esp = 노드 사이에 ESP(IP 프로토콜 50) 트래픽을 허용하
fix-subnet = { $network } 네트워크를 { $subnet } 서브넷으로 생성하
fix-promote = { $nodes } 노드를 매니저로 승격하
fix-demote = 쿼럼이 남아 있을 때 { $nodes } 노드를 워커로 강등하
fix-wait = 같은 종류의 다음 단계마다 { $time } 더 기다리
fix-pause = 호스트마다 { $time }씩 쉬어(시드 { $seeds }개 모두에서 안전했던 가장 짧은 간격이며 전체 작업은 { $takes } 걸림) 진행하
caveat-longer-round = 실행 시간, 요청, 기대 조건도 작업이 길어진 만큼 늘렸음
fix-activate = { $node } 노드를 다시 Active 상태로 바꾸
fix-label-node = { $node } 노드에 { $label } 레이블을 붙이
fix-command = `docker { $command }` 명령을 실행하
fix-other = 다음 변경({ $change })을 적용하

## The report of a run

report-seed = 시드 { $seed }
report-managers = 매니저 { $count }대
report-workers = 워커 { $count }대
report-outside = 스웜 밖의 호스트 { $count }대
report-no-manager = 실행 중인 매니저가 없어서 docker 명령이 실패합니다.
report-no-leader = 리더가 없어서 docker 명령이 실패합니다. { $name } 매니저가 마지막으로 알던 상태:
report-other-swarm = { $names } 매니저가 관리하는 별도의 스웜은 표시하지 않았습니다. 보려면 명령에 `on: { $first }` 키를 붙이세요.
report-more-lines = ... 외 { $hidden }줄
report-ended = ({ $at })
report-holding = 기대 조건 { $all }개 중 { $passed }개 충족
report-not-reached = { $skipped }개는 판정 시점에 이르지 못함
report-violations = 불변 조건 { $count }개 위반
report-load = { $file }: { $span } 동안 데이터 { $count }개, 초당 { $min }~{ $max }건
report-load-columns = 시각은 { $times } 열, 요청량은 { $rates } 열, { $unit }
report-load-stated = 지정한 대로 { $period }당 요청 수
report-load-header = 헤더에 따라 { $period }당 요청 수
report-load-cells = 각 셀의 단위 사용
report-load-assumed = 초당 요청 수로 가정(다르면 `per` 지정)
report-load-scaled = { $unit }, { $scale }배 적용
report-load-start = 트래픽이 첫 행의 시각인 { $time }에 시작한다고 가정
report-load-offset = 첫 데이터는 트래픽 시작 { $span } 후
report-story = 경과
report-metrics = 지표
report-data = 데이터
report-traffic = 트래픽
report-harms = 서비스 중단과 데이터 손실
report-losses = 실패한 요청
report-placement = { $task } 태스크의 배치
report-expectations = 기대 조건
report-invariants = 위반된 불변 조건
report-end = 종료 시점의 상태
report-pass = 충족
report-fail = 실패
report-skip = 보류
report-done = 완료
report-passed = 통과
report-failed = 실패
report-not-before-end = 끝날 때까지 없음
report-other-outage = 장애가 원인이 아닌 최장 중단, { $service }
report-drain = { $node } 드레인
report-fault-at = { $fault }({ $at })
report-more-services = 나머지 서비스 { $count }개의 태스크는 --details 옵션으로 볼 수 있습니다.
report-summary = 요약
report-results = 결과
report-failures = 충족되지 않은 기대 조건
report-comparison = Kubernetes와 비교
report-only-swarm = 이 보고서의 나머지는 Swarm에 관한 내용입니다. 재생 화면은 두 시스템을 모두 보여 줍니다.
report-services = 서비스
report-incidents = 장애와 복구
report-recovery-cause = { $event } 뒤 레플리카가 부족했습니다.
report-charts = 차트
report-worst-runs = 가장 나쁜 실행
report-assumptions = 가정
report-simulated = 이 수치는 시뮬레이션 결과입니다. 이미지를 받거나 컨테이너를 시작하는 시간처럼 시나리오에 없는 시간은 시뮬레이터의 기본값입니다.
report-longest-healing = 가장 긴 복구 시간
report-open-player = 실행 재생
report-replay = 재생
report-further-incidents = 그 밖의 장애 { $count }건
report-further-recoveries = 그 밖의 복구 { $count }건
column-result = 결과
column-expectation = 기대 조건
column-observed = 관측값
column-recovery = 복구
overview-of-requests = 요청의 { $share }
overview-of-time = 시간의 { $share }
overview-never-created = 생성되지 않음
overview-never-served = 가동된 적 없음
overview-failed-start = { $downtime }, 이후 시작 실패
overview-not-healed = 복구 안 됨
overview-leader = 리더가 없던 시간: { $parts }.
overview-leaderless = { $count ->
    [1] { $total }
   *[other] { $count }회에 걸쳐 { $total }, 최장 { $longest }
  }
overview-no-leader = 종료 시점에 리더 없음
overview-no-leader-after = { $fault }({ $at }) 이후 리더 없이 종료
overview-job = { $name } 작업: { $parts }.
overview-jobs = 작업(실행 { $count }회 중 { $complete }회 완료): { $parts }.
overview-makespan = 태스크 { $count }개 완료까지 총 { $time }
overview-incomplete = 태스크 { $wanted }개 중 { $count }개 완료
overview-waiting = 대기 시간 중앙값 { $median }, 최장 { $longest }
overview-not-started = 시작하지 못한 태스크 { $count }개
overview-reservations = 종료 시점의 예약: CPU { $cpu }, 메모리 { $memory }; 가용 노드 { $count }대 중 { $used }대 사용; 한 노드의 최대 여유: CPU { $cores }개, { $bytes }; 대기 중인 태스크 { $pending }개.
overview-connections = "{ $source }" 트래픽의 keep-alive 연결: { $parts }.
overview-closed = 태스크가 멈추면서 닫은 연결 { $count }개
overview-even = 종료 시점에 { $service } 태스크 { $count }개가 { $most }개씩 유지
overview-skew = 종료 시점에 { $service } 태스크 { $count }개가 { $fewest }~{ $most }개씩 유지, 최대는 평균의 { $skew }배
overview-more-sources = 그 외 트래픽 { $count }개 (--details)
column-service = 서비스
column-availability = 가용성
column-downtime = 중단 시간
column-time-to-heal = 복구까지의 시간
column-startup = 가동까지의 시간
column-serving = 종료 시점
column-sent = 보냄
column-ok = 성공
column-max = 최대
column-worst = 최악의 1초
column-late = 그중 지연
column-in-flight = 처리 중
report-worst-second = { $at }: { $sent }건 중 { $failed }건 실패

## The labels of metrics, by their names. The English ones belong to the metrics

metric-time_until_listed_as_healed_ns = 복구로 표시되기까지의 시간
metric-leader_changes_total = 리더 교체 횟수
metric-task_starts_total = 태스크 시작 횟수
metric-time_to_detect_ns = 감지까지의 시간
metric-task_failures_total = 태스크 실패 횟수
metric-task_failures_listed_total = 실패로 표시된 태스크
metric-starts_without_data_total = 데이터 없이 시작한 횟수
metric-second_writers_total = 동시 쓰기 횟수
metric-time_to_heal_ns = 복구까지의 시간
metric-replica_time_lost_ns = 잃은 레플리카 시간
metric-downtime_ns = 중단 시간
metric-replica_time_listed_as_missing_ns = 부족으로 표시된 레플리카 시간
metric-raft_entries_total = Raft 항목
metric-messages_total = 메시지
metric-time_to_lead_ns = 리더가 없던 시간
metric-tasks_desired = 원하는 태스크 수
metric-tasks_running = 살아 있는 태스크
metric-tasks_listed_as_running = 실행 중으로 표시된 태스크
metric-replicas_serving = 요청을 받는 레플리카
metric-replicas_lost = 잃은 레플리카

## What programs need, and their memory

need-name = { $name } 이름
need-no-service = 이름이 { $name }인 서비스가 없음
need-no-shared-network = { $provider } 서비스와 함께 쓰는 오버레이 네트워크가 없어서 이름이 조회되지 않음
need-not-running = { $provider } 서비스의 컨테이너가 실행되기 전에는 이름이 조회되지 않음
need-not-healthy = { $provider } 서비스의 태스크가 healthy 상태가 되기 전에는 이름이 조회되지 않음
need-stopping = { $provider } 서비스가 중지되는 중임
need-not-announced = { $provider } 서비스의 컨테이너는 실행 중이지만 그 이름이 가십으로 이 노드에 아직 전달되지 않음
need-not-listening = 이름은 조회되지만 { $provider } 서비스가 아직 포트를 열지 않음
need-wrong-port = { $provider } 서비스는 그 포트에서 대기하지 않음
need-gone = 이름이 이미 종료된 { $provider } 컨테이너를 아직 가리킴
need-unreachable = 이름이 닿을 수 없는 { $provider } 태스크를 가리킴
remark-repetitions = { $until }까지 { $count }회
story-during-fault = { $at }에 시작된 { $fault } 도중
need-waits = { $who } 태스크가 필요한 대상({ $need })을 기다림
need-gives-up = { $who } 태스크가 필요한 대상({ $need })을 기다리다 포기하고 종료됨
need-fails-check = { $who } 태스크의 헬스 체크가 필요한 대상({ $need })에 닿지 못해 실패함
need-exits = { $who } 태스크가 필요한 대상({ $need })에 닿지 못해 종료됨
need-met-in-check = { $task } 태스크의 헬스 체크가 필요한 대상을 찾음
need-met-at-start = { $task } 태스크가 시작하자마자 필요한 대상을 찾음
need-met = { $task } 태스크가 { $waited } 만에 필요한 대상을 찾음
need-of-check = { $name } 서비스의 헬스 체크에 { $need } 필요
need-at-start = { $name } 서비스의 시작에 { $need } 필요
need-itself = { $only } 서비스가 자기 자신을 기다림
need-each-other = { $names } 서비스가 서로를 기다림({ $cycle })
need-rule-of-names = 이름은 태스크가 healthy 상태가 되어야 조회됨
need-rule-of-programs = 프로그램은 필요한 대상을 찾아야 포트를 엶
need-deadlock = { $who }: { $needs }. 그런데 { $rule }
standalone-started = { $restarts ->
    [0] { $host }에서 서비스에 속하지 않은 { $container } 컨테이너가 시작됨
   *[other] { $host }의 엔진이 재시작 정책에 따라 { $container } 컨테이너를 다시 시작함
  }
standalone-exited = { $restarts ->
    [0] { $host }의 { $container } 컨테이너가 종료됨(종료 코드 { $code })
   *[other] { $host }의 { $container } 컨테이너가 종료됨(종료 코드 { $code }). 재시작 정책이 적용됨
  }
standalone-lost = { $restarts ->
    [0] { $container } 컨테이너가 { $host }의 엔진과 함께 종료됨. 서비스에 속하지 않으므로 대체되지 않음
   *[other] { $container } 컨테이너가 { $host }의 엔진과 함께 종료됨. 서비스에 속하지 않으므로 그 엔진이 돌아올 때까지 중단됨
  }
standalone-loop = { $host }의 { $container } 컨테이너가 종료와 재시작을 반복함
memory-host = { $host } 호스트의 메모리({ $available })가 바닥나서 커널이 { $victim }를 종료함(OOM 점수가 가장 높음, { $used })
memory-limit = { $wanted ->
    [0] 메모리 한도({ $available })에 도달해 커널이 { $victim }를 종료함
   *[other] { $wanted }까지 쓰려다 메모리 한도({ $available })에 도달해 커널이 { $victim }를 종료함
  }
memory-victim = { $child ->
    [0] { $who } 태스크
   *[other] { $who } 태스크의 자식 프로세스
  }
memory-keeps-running = 컨테이너는 계속 실행됨
memory-largest = { $first ->
    [0] 메모리를 많이 쓰는 다른 프로그램은 { $holders }
   *[other] 첫 종료 시점에 메모리를 많이 쓰는 다른 프로그램은 { $holders }
  }
memory-other-hosts = 다른 노드 { $count }개에서도 메모리가 바닥납니다
memory-rest = { $first ->
    [0] 나머지 메모리는 { $holders }에서 사용 중
   *[other] 첫 종료 시점에 나머지 메모리는 { $holders }에서 사용 중
  }
need-check-asks-itself = { $only } 서비스의 헬스 체크가 자기 서비스의 이름을 조회하므로 실제 스웜에서는 첫 태스크가 영영 healthy 상태가 되지 못함
need-checks-ask-each-other = { $names } 서비스의 헬스 체크가 서로의 이름을 조회하므로({ $cycle }) 실제 스웜에서는 첫 태스크가 영영 healthy 상태가 되지 못함
need-checks-not-run = { $what }: 이름은 태스크가 healthy 상태가 되어야 조회됨. 이 시뮬레이션은 다른 서비스로 가는 헬스 체크를 따라가지 않으며, `images` 아래에 `{ $setting }` 설정을 넣으면 재현할 수 있음

## Disks, registry tokens and subnets

remark-tasks-fail = { $last ->
    [0] { $hosts }에서 태스크 { $count }개가 실패함
   *[other] { $hosts }에서 태스크 { $count }개가 실패함(마지막은 { $last })
  }
remark-ingress-overlaps = { $name } 네트워크의 서브넷({ $subnet })에 { $hosts } 호스트의 주소가 들어 있음: 그 서브넷의 클라이언트는 라우팅 메시 포트에서 응답을 받지 못함(`client_ip` 값이 있는 트래픽에서만 시뮬레이션됨). `swarm init --default-addr-pool` 옵션으로 다른 범위를 고르세요
remark-subnet-overlaps = { $name } 네트워크의 서브넷({ $subnet })에 { $hosts } 호스트의 주소가 들어 있음: 이 네트워크의 컨테이너는 그 서브넷의 머신에 닿지 못하고(시뮬레이션되지 않음), 그곳의 클라이언트는 host 모드 포트에서 응답을 받지 못함(`client_ip` 값이 있는 트래픽에서만 시뮬레이션됨). `--subnet` 옵션으로 다른 범위를 고르세요
remark-no-space = { $global ->
    [0] { $replicated ->
        [0] { $failure }. 디스크 공간이 부족하기 때문이며, 스케줄러는 디스크 상태를 모름: global 서비스는 노드를 피하지 않음
       *[other] { $failure }. 디스크 공간이 부족하기 때문이며, 스케줄러는 디스크 상태를 모름: replicated 서비스는 한 노드에서 5분 안에 5번 실패해야 그 노드를 피함
      }
   *[other] { $replicated ->
        [0] { $failure }. 디스크 공간이 부족하기 때문이며, 스케줄러는 디스크 상태를 모름: global 서비스는 노드를 피하지 않음
       *[other] { $failure }. 디스크 공간이 부족하기 때문이며, 스케줄러는 디스크 상태를 모름: replicated 서비스는 한 노드에서 5분 안에 5번 실패해야 그 노드를 피함. global 서비스는 노드를 피하지 않음
      }
  }
remark-some-service = 해당
remark-token-expired = { $failure }. { $service } 서비스가 { $issued }에 받은 레지스트리 토큰이 { $expired }에 만료되었기 때문임. `docker service update --with-registry-auth { $service }` 명령으로 새 토큰을 저장할 수 있음
remark-disk-not-full = 영향 없음: { $host } 호스트의 디스크는 가득 차 있지 않음
remark-log-torn = { $repairable ->
    [0] { $host } 호스트의 매니저가 Raft 로그를 쓰지 못해 멈춤(가정: 로그가 확보해 둔 공간도 다 씀). 디스크에 공간이 생겨도 그 로그를 다시 읽지 못함
   *[other] { $host } 호스트의 매니저가 Raft 로그를 쓰지 못해 멈춤(가정: 로그가 확보해 둔 공간도 다 씀). 디스크에 공간이 생기기 전에는 다시 시작할 수 없음
  }
remark-log-repaired = { $host } 호스트의 매니저가 Raft 로그에서 실패한 쓰기를 잘라 내고 시작함
remark-slow-handshake = 가정: 요청은 왕복 한 번이 걸림. 실제로는 새 TCP 연결에 왕복이 한 번 더 필요해서 두 배로 늦고 더 일찍 시간 초과됨
remark-other-data-port = 이 스웜은 오버레이 트래픽을 { $port }번 포트로 보내므로 4789번 포트가 필요 없음
remark-no-esp = 영향 없음: ESP는 `--opt encrypted` 네트워크만 쓰는데, 그런 네트워크가 없음
remark-mtu = { $name } 네트워크의 MTU는 여기서 영향이 없음: 패킷 크기는 시뮬레이션하지 않음

## Data in volumes

data-damaged = { $service } 서비스의 데이터가 손상되었습니다
data-destroyed = { $service } 서비스가 데이터를 잃었습니다
data-missing = { $service } 서비스에 이전 데이터가 없습니다
data-more-sets = { $service } 서비스에 이런 상태의 데이터가 { $count }벌 더 있음
data-many = 서비스 { $count }개에 데이터가 없습니다
data-copy-damaged = { $copy }에 있는 { $task } 태스크의 데이터가 손상됨
data-copy-gone = { $task } 태스크의 데이터가 사라짐: { $copy }에 있었음
data-only-older-copy = { $rest ->
    [0] { $copy }에 있던 { $task } 태스크의 데이터가 사라짐. 예전 사본도 없음
   *[other] { $copy }에 있던 { $task } 태스크의 데이터가 사라짐. 예전 사본은 { $rest }에 있음
  }
data-back-on-older = { $rest ->
    [0] { $task } 태스크가 예전 사본({ $copy })으로 돌아감. 그사이에 쓴 데이터는 사라짐
   *[other] { $task } 태스크가 예전 사본({ $copy })으로 돌아감. 그사이에 쓴 데이터는 { $rest }에 있음
  }
data-other-copy = { $rest ->
    [0] { $task } 태스크가 이제 다른 곳({ $copy })을 사용함. 전에 쓴 데이터는 사라짐
   *[other] { $task } 태스크가 이제 다른 곳({ $copy })을 사용함. 전에 쓴 데이터는 { $rest }에 있음
  }
data-partly-gone = { $line }. 다만 가장 오래된 데이터는 더 이상 없음
data-last-copy = { $rest ->
    [0] { $task } 태스크가 마지막으로 쓴 곳: { $copy }. 나머지 데이터는 사라짐
   *[other] { $task } 태스크가 마지막으로 쓴 곳: { $copy }. 나머지 데이터는 { $rest }에 있음
  }
data-separate = 레플리카가 데이터를 공유하지 않음: 프로그램이 직접 복제하지 않으면 서로 별개임({ $first }, { $other })
data-unused = { $task } 태스크가 쓴 데이터를 지금 쓰는 레플리카가 없음({ $other }). 프로그램이 직접 복제하지 않았다면 { $first }에는 없음
data-anonymous-volume = { $id } 익명 볼륨
data-container = { $id } 컨테이너
data-folder = { $source } 폴더
data-share = { $source } 네트워크 공유
data-shared-folder = { $source } 공유 폴더
data-subfolder = { $whole }의 { $folder } 폴더
data-likewise = { $sentence } ({ $until }까지 같은 일이 { $count }회 더 있음)
data-of-task = { $declared ->
    [0] 전에 쓴 데이터
   *[other] 데이터
  }
data-place = { $exists ->
    [0] { $doubt ->
        [0] { $place }에 있었으나 사라짐
       *[other] { $place }에 있었으나 사라짐(호스트끼리 그 폴더를 공유하는 경우는 예외: `shared_folders`)
      }
   *[other] { $doubt ->
        [0] 아직 { $place }에 있음
       *[other] 아직 { $place }에 있음(호스트끼리 그 폴더를 공유하는 경우는 예외: `shared_folders`)
      }
  }
data-starts-in-empty-folder = { $task } 태스크가 { $host }에서 빈 폴더({ $volume } 볼륨의 { $folder })로 시작함
data-starts-with-empty-volume = { $volume ->
    [0] { $task } 태스크가 { $host }에서 빈 볼륨으로 시작함
   *[other] { $task } 태스크가 { $host }에서 빈 볼륨({ $volume })으로 시작함
  }
data-starts-with-anonymous-volume = 태스크마다 익명 볼륨을 새로 받으므로 { $task } 태스크가 { $host }에서 빈 볼륨으로 시작함
data-starts-without-volume = /{ $folder } 경로가 볼륨에 있지 않아서 { $task } 태스크가 { $host }에서 빈 폴더로 시작함
data-starts-unwritten = { $local ->
    [0] { $task } 태스크가 { $host }에서 시작하는데, { $copy }에는 아직 어떤 태스크도 쓴 적이 없음
   *[other] { $task } 태스크가 { $host }에서 시작하는데, 그곳의 { $copy }에는 아직 어떤 태스크도 쓴 적이 없음
  }
data-start-first = { $sentence }. 업데이트 순서가 start-first임
data-likewise-tasks = { $sentence }(다른 태스크 { $count }개도 같음)
data-other-task = { $task } 태스크
data-starts-empty = { $found }: { $data }는 { $rest }
data-starts-older = { $task } 태스크가 { $host }에서 예전 사본({ $at } 시점의 { $older })으로 시작함: 그 뒤에 쓴 데이터는 { $rest }
data-starts-foreign = { $task } 태스크가 { $host }에서 { $writer } 태스크가 { $foreign }에 쓴 데이터로 시작함: 자신의 { $data }는 { $rest }
data-unreadable = { $written_by } 이미지가 { $copy }에 쓴 데이터를 { $image } 이미지가 읽지 못해 { $task } 태스크가 시작 직후 종료됨
data-lock-file-lost = 이전 태스크가 멈추면서 잠금 파일을 지우므로 { $task } 태스크가 곧 종료됨
data-variable-missing = 데이터가 아직 없고 { $variable } 환경 변수가 설정되지 않아 { $task } 태스크가 시작 직후 종료됨
data-disk-lost = { $task } 태스크가 { $data }를 잃음: 디스크와 함께 { $copy }도 사라짐
data-removed = { $task } 태스크가 { $data }를 잃음: { $copy } 삭제됨
data-options-ignored = { $still ->
    [0] { $volume } 볼륨의 옵션이 { $task } 태스크에 적용되지 않음: { $host }에는 { $since }부터 다른 옵션으로 존재함
   *[other] { $volume } 볼륨의 옵션이 { $task } 태스크에 적용되지 않음: { $host }에는 { $since }부터 다른 옵션으로 존재함(지금도 { $still })
  }
data-other-driver = { $task } 태스크는 다른 드라이버를 요청하지만 { $host }의 { $volume } 볼륨은 { $driver } 드라이버로 만들어져 있음. 시뮬레이션은 그대로 사용하지만 실제 엔진은 충돌을 보고함
data-not-shared = { $task } 태스크가 { $host }에서 빈 로컬 볼륨({ $volume })을 받음. { $other }에 같은 이름으로 있는 공유 볼륨이 아님: 엔진끼리 볼륨을 전달하지 않으므로 옵션은 마운트에 적어야 함
data-other-event = { $copy }에 있는 { $task } 태스크의 데이터에 변화가 생김
data-predecessor = 이전 태스크
data-locked = { $other }가 { $copy }에 잠금을 걸어서 { $task } 태스크가 시작 직후 종료됨
data-two-writers-damage = { $task } 태스크와 { $other }가 { $copy }에 동시에 써서 데이터가 손상됨
data-two-writers = { $other }가 아직 실행 중인데 { $task } 태스크가 시작되어, 두 태스크가 { $copy }에 동시에 쓸 수 있음
data-some-host = 해당 호스트

## Proxies

proxy-took-any-network = { $sentence }. 지정된 네트워크를 찾지 못해 이 네트워크를 골랐음(스택 접두사가 빠졌는지 확인 필요)
proxy-drew-network = { $sentence }. 네트워크를 지정한 레이블이 없어서 무작위로 골랐음
proxy-cannot-poll = 마지막 폴링이 실패함({ $obstacle })
proxy-polls-at-event = 다음 이벤트 때나 { $next }에 폴링함
proxy-each-stays = 각각 다음 폴링까지 남으며, 마지막 것은 { $next }까지 남음
proxy-next-poll = 이 요청들 뒤의 다음 폴링은 { $next }
proxy-until-poll = 다음 폴링까지 계속됨
proxy-lists-task-of-loop = { $proxy } 프록시의 목록에 이미 종료된 { $tasks } 태스크가 남아 있음; { $poll }
proxy-never-polls = 다시 조회하지 않음
proxy-lists-ended-tasks = { $proxy } 프록시의 목록에 이미 종료된 { $tasks } 태스크가 남아 있음; { $poll }
proxy-lists-ended-task = { $proxy } 프록시의 목록에 { $at }에 종료된 { $tasks } 태스크가 남아 있음; { $poll }
proxy-behind-without-poll = { $proxy } 프록시 뒤에서 { $plain }; { $poll }
proxy-behind = { $proxy } 프록시 뒤에서 { $plain }
proxy-not-on-manager = 프록시가 있는 노드가 매니저가 아님
proxy-no-leader = 매니저가 리더를 찾지 못함
proxy-no-engine = 엔진이 응답하지 않음
proxy-cannot-list = { $proxy } 프록시가 서비스 목록을 읽지 못함({ $obstacle })
proxy-no-route = { $proxy } 프록시에 이 호스트와 경로에 맞는 라우트가 없음
proxy-no-entry-point = { $proxy } 프록시에 이 포트의 엔트리 포인트가 없음
proxy-no-task = { $service ->
    [0] { $proxy } 프록시가 실행 중인 태스크를 찾지 못함
   *[other] { $proxy } 프록시가 { $service } 서비스의 실행 중인 태스크를 찾지 못함
  }
proxy-all-failed = { $service ->
    [0] 방금 모두 실패했기 때문에 { $proxy } 프록시가 주소를 전부 제외함
   *[other] 방금 모두 실패했기 때문에 { $proxy } 프록시가 { $service } 서비스의 주소를 전부 제외함
  }
proxy-no-name = { $service ->
    [0] { $proxy } 프록시가 이름을 조회하지 못함
   *[other] { $proxy } 프록시가 { $service } 서비스의 이름을 조회하지 못함
  }
proxy-no-name-at-start = { $proxy } 프록시가 시작할 때 "{ $name }" 이름을 조회하지 못함: 실제 프로그램은 종료된 뒤 재시작되고, 시뮬레이션에서는 이름이 조회될 때까지 요청을 거부함
proxy-labels-on-containers = { $service ->
    [0] { $proxy } 프록시는 컨테이너 레이블을 보지 못함: 레이블은 deploy.labels 아래에 두어야 함
   *[other] { $proxy } 프록시는 { $service } 서비스의 컨테이너 레이블을 보지 못함: 레이블은 deploy.labels 아래에 두어야 함
  }
proxy-not-enabled = { $service ->
    [0] traefik.enable=true 레이블이 없어서 { $proxy } 프록시가 해당 서비스를 건너뜀
   *[other] traefik.enable=true 레이블이 없어서 { $proxy } 프록시가 { $service } 서비스를 건너뜀
  }
proxy-constrained = { $service ->
    [0] 레이블이 제약 조건에 맞지 않아서 { $proxy } 프록시가 해당 서비스를 건너뜀
   *[other] 레이블이 제약 조건에 맞지 않아서 { $proxy } 프록시가 { $service } 서비스를 건너뜀
  }
proxy-port-missing = { $service ->
    [0] { $proxy } 프록시가 해당 서비스를 건너뜀: port is missing (traefik.http.services.{ $label }.loadbalancer.server.port 레이블)
   *[other] { $proxy } 프록시가 { $service } 서비스를 건너뜀: port is missing (traefik.http.services.{ $label }.loadbalancer.server.port 레이블)
  }
proxy-both-spellings = { $service ->
    [0] { $proxy } 프록시가 해당 서비스를 건너뜀: both Docker and Swarm labels are defined (traefik.swarm.* 레이블만 남기세요)
   *[other] { $proxy } 프록시가 { $service } 서비스를 건너뜀: both Docker and Swarm labels are defined (traefik.swarm.* 레이블만 남기세요)
  }
proxy-invalid-value = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 레이블을 쓸 수 없음
       *[other] { $proxy } 프록시가 "{ $name }" 레이블을 쓸 수 없음
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 레이블을 쓸 수 없음
       *[other] { $proxy } 프록시가 { $service } 서비스의 "{ $name }" 레이블을 쓸 수 없음
      }
  }
proxy-router-conflict = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 라우터를 버림: 서로 다른 설정으로 여러 번 정의됨
       *[other] { $proxy } 프록시가 "{ $name }" 라우터를 버림: 서로 다른 설정으로 여러 번 정의됨
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: 서로 다른 설정으로 여러 번 정의됨
       *[other] { $proxy } 프록시가 { $service } 서비스의 "{ $name }" 라우터를 버림: 서로 다른 설정으로 여러 번 정의됨
      }
  }
proxy-definition-conflict = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 라우터를 버림: 서비스나 미들웨어가 서로 다른 설정으로 여러 번 정의됨
       *[other] { $proxy } 프록시가 라우터를 버림: "{ $name }" 항목이 서로 다른 설정으로 여러 번 정의됨
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: 서비스나 미들웨어가 서로 다른 설정으로 여러 번 정의됨
       *[other] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: "{ $name }" 항목이 서로 다른 설정으로 여러 번 정의됨
      }
  }
proxy-ambiguous-service = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 라우터를 버림: 여러 서비스 중 하나를 지정해야 함
       *[other] { $proxy } 프록시가 "{ $name }" 라우터를 버림: 여러 서비스 중 하나를 지정해야 함
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: 여러 서비스 중 하나를 지정해야 함
       *[other] { $proxy } 프록시가 { $service } 서비스의 "{ $name }" 라우터를 버림: 여러 서비스 중 하나를 지정해야 함
      }
  }
proxy-missing-reference = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 라우터를 버림: 서비스, 미들웨어 또는 엔트리 포인트가 없음
       *[other] { $proxy } 프록시가 라우터를 버림: "{ $name }" 항목이 없음
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: 서비스, 미들웨어 또는 엔트리 포인트가 없음
       *[other] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: "{ $name }" 항목이 없음
      }
  }
proxy-shared-service = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 태스크를 다른 서비스의 태스크와 섞음: 둘 다 traefik.http.services에서 같은 이름을 씀
       *[other] { $proxy } 프록시가 태스크를 다른 서비스의 태스크와 섞음: 둘 다 traefik.http.services에서 같은 이름("{ $name }")을 씀
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 태스크를 다른 서비스의 태스크와 섞음: 둘 다 traefik.http.services에서 같은 이름을 씀
       *[other] { $proxy } 프록시가 { $service } 서비스의 태스크를 다른 서비스의 태스크와 섞음: 둘 다 traefik.http.services에서 같은 이름("{ $name }")을 씀
      }
  }
proxy-unknown-network = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 해당 서비스의 네트워크를 찾지 못해 아무 네트워크나 고름: 스택 접두사가 빠졌는지 확인 필요
       *[other] { $proxy } 프록시가 해당 서비스의 "{ $name }" 네트워크를 찾지 못해 아무 네트워크나 고름: 스택 접두사가 빠졌는지 확인 필요
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 네트워크를 찾지 못해 아무 네트워크나 고름: 스택 접두사가 빠졌는지 확인 필요
       *[other] { $proxy } 프록시가 { $service } 서비스의 "{ $name }" 네트워크를 찾지 못해 아무 네트워크나 고름: 스택 접두사가 빠졌는지 확인 필요
      }
  }
proxy-unread-label = { $proxy } 프록시는 Traefik { $version } 버전이어서 { $first } 버전부터 있는 { $service } 서비스의 { $label } 레이블을 무시함: { $instead } 레이블을 쓰세요
proxy-random-network = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 폴링할 때마다 네트워크를 무작위로 고르는데, 일부 네트워크는 쓸 수 없음: traefik.swarm.network 레이블을 지정하세요(Traefik 3.2.2 이전에는 traefik.docker.network)
       *[other] { $proxy } 프록시가 폴링할 때마다 네트워크를 무작위로 고르는데, "{ $name }" 네트워크는 쓸 수 없음: traefik.swarm.network 레이블을 지정하세요(Traefik 3.2.2 이전에는 traefik.docker.network)
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 폴링할 때마다 { $service } 서비스의 네트워크를 무작위로 고르는데, 일부 네트워크는 쓸 수 없음: traefik.swarm.network 레이블을 지정하세요(Traefik 3.2.2 이전에는 traefik.docker.network)
       *[other] { $proxy } 프록시가 폴링할 때마다 { $service } 서비스의 네트워크를 무작위로 고르는데, "{ $name }" 네트워크는 쓸 수 없음: traefik.swarm.network 레이블을 지정하세요(Traefik 3.2.2 이전에는 traefik.docker.network)
      }
  }
proxy-other-network = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시에 쓸 수 있는 주소가 없음: 그 네트워크를 쓸 수 없음
       *[other] { $proxy } 프록시에 쓸 수 있는 주소가 없음: "{ $name }" 네트워크를 쓸 수 없음
      }
   *[other] { $name ->
        [0] { $proxy } 프록시에 { $service } 서비스의 쓸 수 있는 주소가 없음: 그 네트워크를 쓸 수 없음
       *[other] { $proxy } 프록시에 { $service } 서비스의 쓸 수 있는 주소가 없음: "{ $name }" 네트워크를 쓸 수 없음
      }
  }
proxy-no-swarm-provider = { $proxy } 프록시는 컨테이너 레이블만 읽는데, 이는 시뮬레이션되지 않으므로 실제로는 요청이 실패하지 않을 수도 있음. deploy.labels 아래의 레이블에는 --providers.swarm 옵션이 필요함(Traefik 2에서는 swarmMode)
proxy-containers-not-simulated = { $service ->
    [0] { $proxy } 프록시가 컨테이너 레이블을 읽을 수도 있는데, 이는 시뮬레이션되지 않으므로 실제로는 요청이 실패하지 않을 수도 있음. Swarm 프로바이더는 deploy.labels만 읽음
   *[other] { $proxy } 프록시가 { $service } 서비스의 컨테이너 레이블을 읽을 수도 있는데, 이는 시뮬레이션되지 않으므로 실제로는 요청이 실패하지 않을 수도 있음. Swarm 프로바이더는 deploy.labels만 읽음
  }
proxy-flag-removed = { $name ->
    [0] { $swarm ->
        [0] { $proxy } 프록시가 시작하자마자 종료됨: 플래그는 Traefik 3에서 제거됨
       *[other] { $proxy } 프록시가 시작하자마자 종료됨: 플래그는 Traefik 3에서 제거됨(--providers.swarm 옵션을 쓰세요)
      }
   *[other] { $swarm ->
        [0] { $proxy } 프록시가 시작하자마자 종료됨: "{ $name }" 플래그는 Traefik 3에서 제거됨
       *[other] { $proxy } 프록시가 시작하자마자 종료됨: "{ $name }" 플래그는 Traefik 3에서 제거됨(--providers.swarm 옵션을 쓰세요)
      }
  }
proxy-unknown-flag = { $name ->
    [0] { $proxy } 프록시가 시작하자마자 종료됨: 이 버전에 없는 플래그를 씀
   *[other] { $proxy } 프록시가 시작하자마자 종료됨: 이 버전에는 "{ $name }" 플래그가 없음
  }
proxy-port-taken = { $name ->
    [0] { $proxy } 프록시가 시작하자마자 종료됨: 플래그에 필요한 8080번 포트를 엔트리 포인트가 사용 중임
   *[other] { $proxy } 프록시가 시작하자마자 종료됨: "{ $name }" 플래그에 필요한 8080번 포트를 엔트리 포인트가 사용 중임
  }
proxy-flag-too-new = { $name ->
    [0] { $proxy } 프록시가 시작하자마자 종료됨: Traefik 2에는 그 플래그가 없음(--providers.docker.swarmMode 옵션을 쓰세요)
   *[other] { $proxy } 프록시가 시작하자마자 종료됨: Traefik 2에는 "{ $name }" 플래그가 없음(--providers.docker.swarmMode 옵션을 쓰세요)
  }
proxy-unknown-label = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 해당 서비스를 건너뜀: 레이블에서 field not found 오류
       *[other] { $proxy } 프록시가 해당 서비스를 건너뜀: "{ $name }" 레이블에서 field not found 오류
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스를 건너뜀: 레이블에서 field not found 오류
       *[other] { $proxy } 프록시가 { $service } 서비스를 건너뜀: "{ $name }" 레이블에서 field not found 오류
      }
  }
proxy-missing-provider = { $service ->
    [0] { $name ->
        [0] { $proxy } 프록시가 라우터를 버림: @ 뒤의 프로바이더가 실행 중이 아니어서 서비스나 미들웨어가 없음(레이블은 Traefik 3에서 @swarm, Traefik 2에서 @docker)
       *[other] { $proxy } 프록시가 라우터를 버림: @ 뒤의 프로바이더가 실행 중이 아니어서 "{ $name }" 항목이 없음(레이블은 Traefik 3에서 @swarm, Traefik 2에서 @docker)
      }
   *[other] { $name ->
        [0] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: @ 뒤의 프로바이더가 실행 중이 아니어서 서비스나 미들웨어가 없음(레이블은 Traefik 3에서 @swarm, Traefik 2에서 @docker)
       *[other] { $proxy } 프록시가 { $service } 서비스의 라우터를 버림: @ 뒤의 프로바이더가 실행 중이 아니어서 "{ $name }" 항목이 없음(레이블은 Traefik 3에서 @swarm, Traefik 2에서 @docker)
      }
  }
proxy-no-socket = { $proxy } 프록시에 { $path } 마운트도 다른 엔드포인트도 없어서 실제로는 라우트를 받지 못하고 404로 응답함. 이 시뮬레이션은 소켓이 있다고 가정함
proxy-configuration-folder = { $proxy } 프록시의 { $path } 폴더에 파일이 있으면 플래그를 대신하지만 여기서는 읽지 않음: 모든 엔트리 포인트와 프로바이더가 있다고 가정함
proxy-no-provider = { $proxy } 프록시의 플래그에 프로바이더가 없음: 기본 설정의 Swarm 프로바이더를 가정함
proxy-configuration-file = { $proxy } 프록시의 { $name } 파일이 플래그를 대신하지만 여기서는 읽지 않음: Swarm 프로바이더, 모든 엔트리 포인트, 동작하는 네트워크를 가정함
proxy-ignored = { $service ->
    [0] { $name ->
        [0] 일부 설정은 시뮬레이션되지 않음: { $proxy } 프록시는 그 설정이 없는 것처럼 전달함
       *[other] "{ $name }" 설정은 시뮬레이션되지 않음: { $proxy } 프록시는 그 설정이 없는 것처럼 전달함
      }
   *[other] { $name ->
        [0] { $service } 서비스의 일부 설정은 시뮬레이션되지 않음: { $proxy } 프록시는 그 설정이 없는 것처럼 전달함
       *[other] { $service } 서비스의 "{ $name }" 설정은 시뮬레이션되지 않음: { $proxy } 프록시는 그 설정이 없는 것처럼 전달함
      }
  }
proxy-target-not-simulated = { $proxy } 프록시가 요청을 어디로 보내는지는 시뮬레이션되지 않으므로 실제로는 실패하지 않을 수도 있음
proxy-not-simulated = { $service ->
    [0] "{ $name }" 설정은 시뮬레이션되지 않음: 이에 의존하는 { $proxy } 프록시 요청은 실패로 셈
   *[other] { $service } 서비스의 "{ $name }" 설정은 시뮬레이션되지 않음: 이에 의존하는 { $proxy } 프록시 요청은 실패로 셈
  }
proxy-finds = { $proxy } 프록시가 { $names } 서비스의 태스크를 찾음
proxy-keeps-routes = 라우트는 그대로 유지됨
proxy-drops-routes = 라우트를 버림
proxy-gets-no-routes = 새 라우트를 받지 못함
proxy-lists-again = { $proxy } 프록시가 다시 서비스 목록을 읽을 수 있음
proxy-lists = { $listed ->
    [0] { $last ->
        [0] { $name } 프록시가 폴링한 뒤 목록에 { $service } 서비스의 태스크가 없음
       *[other] { $name } 프록시가 폴링한 뒤 목록에 { $service } 서비스의 태스크가 없음 (이후의 변경은 생략)
      }
   *[other] { $last ->
        [0] { $name } 프록시가 폴링한 뒤 목록이 { $listed } 태스크로 바뀜
       *[other] { $name } 프록시가 폴링한 뒤 목록이 { $listed } 태스크로 바뀜 (이후의 변경은 생략)
      }
  }

## `why`: the frame, and the chains of causes

why-heading = { $at } 시점의 { $subject }
why-earlier-reasons = 앞선 이유 { $hidden }개는 생략
why-explain = `swarm-sim run` 명령에 `--explain { $name }` 옵션을 주면 스케줄러가 각 노드를 어떻게 평가했는지 볼 수 있음
why-earlier-lines = 앞선 { $hidden }줄은 생략
why-no-events = 아직 아무 일도 없음
why-only-routine = 실행 중에 스펙이 바뀌지 않음
why-forgotten = { $forgotten } 개수와 원인, #2 같은 번호에서도 빠지며 ID만 그대로입니다.
why-in-short = 요약
why-requests-fail = { $because ->
    [0] { $requests }. 증상: { $failure }
   *[other] { $requests }. { $because }. { $at }의 증상: { $failure }
  }
why-failing = { $until ->
    [0] "{ $source }"의 요청이 실패하고 있음({ $since }부터 { $count }건)
   *[other] "{ $source }"의 마지막 요청들이 실패함({ $since }부터 { $until }까지 { $count }건)
  }
why-lists-ended = { $proxy } 프록시가 이미 끝난 { $names } 태스크로 계속 요청을 보냄
why-requests-wait = "{ $source }"의 요청이 { $since }부터 응답을 기다리고 있음({ $count }건 이상)
why-in-force = 아직 복구되지 않음: { $fault }({ $at })
why-effect-disk = 그곳에서는 컨테이너를 만들 수 없음
why-old-image = { $service } 서비스가 태그보다 오래된 이미지를 실행 중임: { $at }에 태그가 다시 푸시됨
why-overloaded = { $caller ->
    [0] { $name } 서비스가 과부하 상태임: { $load }
   *[other] { $caller } 서비스가 의존하는 { $name } 서비스가 과부하 상태임: { $load }
  }
why-queues = { $caller ->
    [0] { $name } 서비스의 대기열에 요청이 쌓임: { $load }
   *[other] { $caller } 서비스가 의존하는 { $name } 서비스의 대기열에 요청이 쌓임: { $load }
  }
why-load = { $since }부터 평균 사용률 { $utilization } %, 평균 대기열 길이 { $length }
why-users-wait = "{ $source }"의 요청이 느림: { $details }
why-recently-late = { $start }~{ $end }에 보낸 { $sent }건 중 { $late }건의 응답이 지연됨
why-overdue = 처리 중인 요청 { $overdue }건이 이미 지연됨
why-latency = 응답 시간 p50 { $median }, p90 { $high }
why-answers-late = 응답 { $answered }건 중 { $late }건이 지연됨. 전체 { $latency }
why-slow-because = { $start }~{ $end }에 응답이 느렸음. { $because }
why-slow-period = { $start }~{ $end }에 p{ $percentile } 응답 시간이 { $usual }에서 { $raised }로 늘어남
why-earlier-slow-periods = (이전의 느린 구간 { $hidden }개 생략)
why-impact = 지금까지의 영향
why-available-time = 시간 기준 가용성 { $share }
why-available-requests = 요청 기준 가용성 { $share }: { $total }건 중 제때 응답 { $in_time }건
why-count-late = 지연 { $count }건
why-count-failed = 실패 { $count }건
why-count-overdue = 지연된 채 처리 중 { $count }건
why-downtime = { $count ->
    [0] 중단 시간 없음
   *[other] 중단 시간 { $time }({ $count }회)
  }
why-never-served = 한 번도 응답한 적이 없고, 첫 레플리카를 { $time }째 기다리는 중임
why-not-started-again = 레플리카가 다시 필요해진 뒤 { $time }째 기다리는 중임
why-is-well = 지금 { $name }에는 문제가 없음: { $state }
why-is-untested = 지금 알려진 { $name }의 문제는 없음: { $state }. 다만 응답하는지 보여 주는 최근 요청이 없음
why-calls = { $name } 서비스는 { $other } 서비스를 호출함: { $state }
why-left-out = { $name } 태스크는 아직 이전 스펙임: 글로벌 서비스의 업데이트는 일시 중지된 노드를 건너뜀
why-unused-port = { $name } 서비스의 게시된 포트가 프로그램이 수신하지 않는 { $port } 포트로 연결됨
why-calls-without-network = { $name } 서비스는 { $other } 서비스를 호출하지만 공유하는 네트워크가 없음
why-state-down = { $name } 서비스에 응답하는 레플리카가 없음
why-state-partial = { $name } 서비스의 레플리카 { $wanted }개 중 { $count }개만 응답함
why-state-complete = { $name } 서비스의 레플리카 { $count }개가 모두 실행 중임
why-state-updating = 업데이트가 끝나지 않음
why-state-rolling-back = 롤백이 끝나지 않음
why-state-paused = 다시 업데이트하거나 롤백할 때까지 업데이트가 일시 중지됨
why-state-doomed = { $name } 태스크도 { $at }에 끝난 이전 태스크처럼 끝나게 됨. { $because }
why-state-sickening = { $at }부터 { $name } 태스크의 헬스 체크가 실패하므로 곧 중지됨
why-state-listing = { $sentence }. `docker service ls`는 예전 태스크도 세므로 { $shown }/{ $desired } 값을 표시함
why-state-unmanaged = { $name } 태스크의 컨테이너가 `docker restart` 뒤로 태스크 없이 실행 중이며 요청을 받지 않음
why-state-no-fault = { $clause }. 노드 자체의 장애는 없음
why-state-answered = { $late ->
    [0] 최근 요청이 모두 응답을 받음
   *[other] 최근 요청이 모두 응답을 받았고 그중 { $late }건은 늦음
  }
why-state-starting = { $name } 태스크의 프로그램이 시작 중이며 { $at }부터 연결을 받음
why-state-removed = { $at ->
    [0] { $name }: 삭제됨
   *[other] { $name }: { $at }에 삭제됨
  }
why-state-job = { $total ->
    [0] { $name } 작업: { $completed }개 완료, { $running }개 실행 중
   *[other] { $name } 작업이 끝나지 않음: { $total }개 중 { $completed }개 완료, { $running }개 실행 중
  }
why-state-job-done = { $name } 작업이 끝남: { $total }개 중 { $completed }개 완료
why-state-no-session = 엔진은 실행 중이지만 리더에 연결되어 있지 않음
why-state-down-at-start = 처음부터 그 상태이며 원인은 알 수 없음. 전원, 엔진, 2377 포트, 주소, 인증서를 확인해야 함
why-state-rolled-back = 마지막 업데이트를 롤백한 뒤 { $state }
why-state-rollback-paused = 롤백이 일시 중지됨
why-state-task = { $serves ->
    [0] { $name } 태스크가 응답하지 않음
   *[other] { $name } 태스크가 실행 중임
  }
why-state-node = { $is_stale ->
    [0] { $name } 노드가 { $state } 상태임
   *[other] { $name } 노드가 아직 { $state } 상태로 표시됨
  }
why-state-unavailable = { $clause }. 가용성이 { $availability } 상태여서 새 태스크를 받지 않음
why-state-rejoined = 호스트가 다른 노드({ $latest })로 다시 참여함
why-state-left = { $at }에 스웜을 떠남
why-state-lost-disk = { $at }에 디스크를 잃어 스웜에 다시 참여해야 함
why-state-new-address = { $at }에 주소가 바뀐 뒤로 리더에 연결하지 못함
why-state-managers-moved = { $at }에 매니저의 주소가 바뀐 뒤로 리더에 연결하지 못함
why-has-recovered = 지금은 { $name }의 상태가 정상임: { $state }
why-earlier = 앞서 { $cost }
why-service-is-well = 레플리카 { $count }개가 모두 응답함
why-task-is-well = 실행 중이고 응답함
why-node-is-well = Ready 상태이고 노드에 남아 있는 장애가 없음
why-why = 이유
why-now = 현재 상태
why-history = 일어난 일
why-causes = 마지막 사건의 원인
why-task = { $name } 태스크(ID { $id })
why-service = { $name } 서비스
why-node = { $name } 노드
why-host = { $name } 호스트
why-traffic = { $name } 트래픽
why-managers = 매니저
why-other-commands = 한 목록에 있는 명령 { $count }개 중 하나. 나머지: { $others }
why-other-tasks = 이름이 { $name }인 태스크 { $count }개 중 하나. 나머지: { $others }
why-command = "{ $name }" 명령
why-answered = { $name }의 응답이 { $took } 후 도착함; { $end }
why-more-causes = 원인 { $count }개는 생략
why-because-of = 원인: { $clause }
why-heartbeats-stopped = { $sentence }: 하트비트가 끊김, { $because }
why-ultimately = { $sentence }, (중략) 근본 { $because }
why-replaced = { $first ->
    [0] { $names } 태스크가 { $last }에 교체됨
   *[other] { $names } 태스크가 { $first }~{ $last }에 교체됨
  }
why-unchanged = 스펙은 바뀌지 않음
why-late-effect = 그래도 { $at }에 반영됨
why-no-effect = { $names }에는 영향이 없었음
why-was-answered = { $at }에 응답을 받음({ $took } 걸림)
why-failed = { $at }에 종료 코드 { $exit }번으로 실패함({ $took } 걸림){ $obstacle }: { $errors }
why-client-waits = 클라이언트가 아직 기다리고 있음
why-client-waited = 클라이언트가 { $at }까지 기다림
why-client-failed = 클라이언트가 { $at }까지 기다리다 종료 코드 1로 실패함: { $text }
why-client-lost = 클라이언트가 { $at }에 호스트와 함께 종료됨
why-was-run = { $at }에 { $host }에서 `{ $line }` 명령이 실행됨
why-marked-for-removal = { $at }에 { $name } 태스크가 삭제 대상으로 표시됨
why-warning = { $at }에 { $sentence }
why-no-replicas = { $node } 노드에 레플리카가 없음: { $at }에 사용 가능해진 뒤로 새로 배치된 태스크가 없고, Swarm은 노드 간 균형을 맞추려고 실행 중인 태스크를 옮기지 않음

## `why`: what a subject is waiting for

why-view-is-stale = 리더가 없어서 매니저는 아무것도 바꾸지 못하며, 매니저가 아는 상태는 최신이 아닐 수 있음
why-more-slots = 슬롯 { $hidden }개는 생략
why-update-waits-for-delayed = { $condition ->
    [0] 업데이트가 { $name } 태스크를 기다림. 곧 시작됨
   *[other] 업데이트가 { $name } 태스크를 기다림. 시작 조건: { $condition }
  }
why-starts-when = { $condition ->
    [0] { $name } 태스크가 곧 시작됨
   *[other] { $name } 태스크의 시작 조건: { $condition }
  }
why-replaced-when = { $condition ->
    [0] { $name } 태스크는 시작하지 못했고 곧 교체됨
   *[other] { $name } 태스크는 시작하지 못했고 다음 조건이 되면 교체됨: { $condition }
  }
why-node-has-old = { $sentence }. 그 밖에 중지되어야 할 이전 태스크가 { $old }개 있음
why-node-has-gone = { $sentence }. 컨테이너 { $gone }개가 사라졌지만 매니저는 아직 모름
why-node-has-replaced = { $sentence }. 매니저가 이미 교체한 컨테이너 { $left }개가 아직 실행 중임
why-client-awaits-answer = 클라이언트가 응답을 기다리고 있음
why-client-awaits-service = { $shown ->
    [0] 클라이언트가 { $since }부터 { $name } 서비스를 기다리고 있음
   *[other] 클라이언트가 { $since }부터 { $name } 서비스를 기다리고 있음(화면: `{ $shown }`)
  }
why-client-keeps-waiting = 다른 명령이 { $name } 서비스를 바꿀 때까지 클라이언트는 계속 기다림
why-update-paused = `docker service update` 또는 `docker service rollback` 명령을 실행할 때까지 업데이트는 일시 중지 상태임
why-job-completed = 태스크 { $completed }개가 완료됨
why-listed-running = 태스크 { $desired }개 중 { $running }개가 실행 중으로 표시됨
why-update-saves = 업데이트가 상태를 저장하는 중임
why-update-all-slots = 업데이트가 모든 슬롯을 한꺼번에 처리함
why-update-one-slot = 업데이트가 슬롯을 하나씩 처리함
why-update-some-slots = 업데이트가 슬롯을 { $parallelism }개씩 처리함
why-update-drains = 업데이트가 새 슬롯은 시작하지 않고 진행 중인 슬롯을 기다림
why-update-monitors = 업데이트가 { $until }까지 태스크의 실패 여부를 지켜봄
why-update-progress = { $doing }: 슬롯 { $slots }개 중 { $slots_done }개 완료, 실패 { $failures }건
why-update-commits = 업데이트가 변경이 커밋되기를 기다림
why-update-waits-for-start = 업데이트가 { $name } 태스크의 시작을 기다림
why-update-waits-for-run = 업데이트가 { $name } 태스크의 실행을 시간 제한 없이 기다림; { $state }
why-update-waits-forever = 업데이트가 이미 삭제된 { $name } 태스크의 실행을 끝없이 기다림
why-update-delays = 업데이트가 다음 슬롯으로 넘어가기 전에 { $until }까지 기다림
why-delay-over = { $until }에 재시작 대기 시간이 끝남
why-old-stopped = { $on ->
    [0] 이전 { $name } 태스크가 멈춤(늦어도 { $until })
   *[other] { $on }의 이전 { $name } 태스크가 멈춤(늦어도 { $until })
  }
why-in-history = { $name } 태스크는 종료되어 태스크 이력에 남아 있음
why-dropped = { $name } 태스크가 노드를 찾지 못했고, 서비스에 더 새로운 스펙이 있어서 스케줄러가 처리를 그만둠: `docker service update --force` 명령으로 교체되거나 리더가 바뀔 때까지 대기함
why-awaits-allocation = { $since ->
    [0] { $name } 태스크가 기다리는 것: { $what }
   *[other] { $name } 태스크가 { $since }부터 기다리는 것: { $what }
  }
why-awaits-scheduler = { $name } 태스크가 스케줄러를 기다림
why-awaits-node = { $since ->
    [0] { $name } 태스크가 노드 배치를 기다림: { $problem }
   *[other] { $name } 태스크가 { $since }부터 노드 배치를 기다림: { $problem }
  }
why-awaits-report = { $on } 노드가 돌아와 보고할 때까지 { $name } 태스크는 { $state } 상태로 남음
why-listed-but-over = { $stops ->
    [0] { $lost ->
        [0] { $name } 태스크는 아직 { $on }에서 { $state } 상태로 표시되지만, 컨테이너는 { $at }에 종료됨
       *[other] { $name } 태스크는 아직 { $on }에서 { $state } 상태로 표시되지만, 컨테이너는 { $at }에 유실됨
      }
   *[other] { $lost ->
        [0] { $name } 태스크는 아직 { $on }에서 { $state } 상태로 표시되고 중지 지시를 받았지만, 컨테이너는 { $at }에 종료됨
       *[other] { $name } 태스크는 아직 { $on }에서 { $state } 상태로 표시되고 중지 지시를 받았지만, 컨테이너는 { $at }에 유실됨
      }
  }
why-task-state = { $stops ->
    [0] { $name } 태스크는 { $on }에서 { $state } 상태임
   *[other] { $name } 태스크는 { $on }에서 { $state } 상태이며 중지 지시를 받음
  }
why-awaits-attachment = { $name } 태스크는 { $on } 노드가 { $network } 네트워크의 주소를 받기를 기다리며, 30초 안에 받지 못하면 거부됨
why-pulling = { $name } 태스크가 { $at }부터 { $on }에서 이미지를 내려받고 있음
why-awaits-health = { $name } 태스크가 { $at }부터 { $on }에서 실행 중이지만 아직 헬스 체크를 통과하지 못함: 그때까지는 요청을 받지 않고 DNS에도 나오지 않음
why-needs-endpoint = 서비스의 게시 포트 또는 가상 IP
why-needs-allocator = 할당기
why-needs-address = { $names } 네트워크의 빈 주소
why-needs-own-subnet = { $name } 네트워크(서브넷 { $address }/{ $prefix_bits } 범위가 { $other } 네트워크와 겹침)
why-needs-subnet = { $name } 네트워크(아직 서브넷이 없음)
why-node-state = { $name } 노드는 { $state } 상태이고, 태스크 { $running }개가 실행 중으로 표시됨
why-promoting = { $name } 노드가 매니저로 승격되는 중임
why-demoted-later = { $name } 노드는 다른 매니저가 생기는 대로 강등됨
why-demoting = { $name } 노드가 강등되는 중임: 리더가 5초마다 Raft 클러스터에서 빼려고 시도하며, 이 노드 없이도 쿼럼이 되어야 함
why-node-paused = { $on } 노드가 Pause 상태여서 { $name } 서비스의 태스크가 없음
why-long-history = { $name } 서비스는 레플리카마다 태스크를 { $usual }개가 아니라 { $count }개까지 보관함: 재시작 정책의 시도 횟수보다 하나 많음
why-old-listed = 이전 { $name } 태스크가 아직 실행 중으로 표시됨
why-old-on-down-node = { $on }의 이전 { $name } 태스크가 아직 실행 중으로 표시됨: { $on } 노드가 Down 상태여서 태스크의 상태를 보고하지 못함
why-old-stopping = { $on }의 이전 { $name } 태스크가 중지 지시를 받았지만 아직 종료되지 않음
why-task-with-image = { $on ->
    [0] { $name }({ $image })
   *[other] { $on }의 { $name }({ $image })
  }
why-old-not-removed = 업데이트가 아직 이전 태스크를 제거하지 않음
why-paused-removes-nothing = 일시 중지된 업데이트는 아무것도 제거하지 않음
why-superseded = 가장 새 태스크를 시작한 업데이트가 나머지를 제거하기 전에 다른 업데이트로 대체됨
why-job-doubled = 매니저가 잡의 이 레플리카에 태스크를 둘 이상 만들었습니다
why-several = { $name } 슬롯에 실행되어야 할 태스크가 { $count }개 있음({ $images }): { $why }
why-node-unavailable = { $ended }. { $on } 노드가 { $obstacle } 상태여서 교체되지 않음
why-node-unsuitable = { $ended }. { $on } 노드가 제약 조건에 맞지 않아서 교체되지 않음
why-not-updated = { $ended }. 업데이트가 아직 교체하지 않음
why-restart-never = 재시작 조건이 `none`임
why-restart-on-failure = 재시작 조건이 `on-failure`인데 종료 코드 0은 실패가 아님
why-attempts-used = { $window ->
    [0] 재시작 정책이 { $allowed }회까지 허용하는데 리더가 센 횟수가 이미 { $used }회임
   *[other] 재시작 정책이 { $window } 동안 { $allowed }회까지 허용하는데 리더가 센 횟수가 이미 { $used }회임
  }
why-not-replaced = { $ended }. 교체되지 않는 이유: { $rule }
why-no-matching-node = { $name } 서비스에 태스크가 없음: 제약 조건에 맞는 노드가 없음
why-no-available-node = { $name } 서비스에 태스크가 없음: 제약 조건에 맞는 노드 중 Ready이면서 Active인 노드가 없음
why-scaled-to-zero = { $name } 서비스에 태스크가 없음: 레플리카 수가 0임
why-failures-in-all = 전체 기간에는 { $name } 서비스의 태스크 { $total }개가 실패함
why-last-error = 마지막: { $detail }
why-no-attempt-limit = 시도 횟수 제한 없음
why-attempt-limit = { $window ->
    [0] 최대 { $attempts }회
   *[other] { $window } 동안 최대 { $attempts }회
  }
why-crash-loop = { $names } 태스크가 실패를 반복하고 있음: { $since }부터 { $failed }번 실패했고({ $detail }), 재시작 정책이 매번 { $delay } 뒤에 교체함({ $limit }){ $total }
why-restart-loop = { $names } 태스크가 재시작을 반복하고 있음: { $since }부터 { $ended }번 { $unhealthy ->
    [0] 종료 코드 0으로 끝났고
   *[other] 헬스 체크에 실패해 중지되었고
  }, 재시작 정책이 매번 { $delay } 뒤에 교체함({ $limit })

## `why`: the managers

why-managers-up = 매니저 { $all }대 중 { $up }대가 동작 중이고, 쿼럼에는 { $needed }대가 필요함
why-had-no-quorum = 명령을 실행했을 때 쿼럼이 없었음: 매니저 { $all }대 중 { $up }대가 동작 중이었고, 쿼럼에는 { $needed }대가 필요함
why-managers-down = { $names } 매니저가 멈춰 있음
why-managers-absent = { $names } 노드는 멤버로 계산되지만 매니저가 실행되고 있지 않음
why-autolock = autolock이 켜져 있으면 재시작한 매니저는 `docker swarm unlock` 명령을 기다림
why-no-swarm = 스웜이 없음: 매니저인 호스트가 없음
why-leader = 리더는 { $leader }: { $count }
why-leader-with-quorum = 리더는 { $leader }: { $count }. { $unreached } 쪽과는 단절되었지만 쿼럼에는 아직 닿음
why-leader-cut-off = { $leader } 매니저가 아직 리더로 동작하지만 아무것도 커밋하지 못함: { $count }. { $unreached } 쪽과 단절됨
why-leader-without-quorum = { $leader } 매니저가 아직 리더로 동작하지만 아무것도 커밋하지 못함: { $count }
why-no-leader-yet = 아직 리더가 없음: { $count }
why-no-election = 리더가 없고 선출할 수도 없음: { $count }
why-no-election-apart = 리더가 없고 선출할 수도 없음: { $count }. 하지만 서로 통신할 수 있는 매니저가 부족함
why-manager-moved = { $name } 매니저의 주소가 바뀌었지만 다른 노드는 여전히 이전 주소로 접속함
why-managers-apart = 쿼럼을 이루는 매니저끼리는 서로 통신할 수 있어야 하지만 일부는 안정적으로 통신하지 못함, { $causes }
why-wait-for-managers = { $more ->
    [0] 매니저 { $missing }대가 돌아올 때까지 아무것도 바꿀 수 없음. 실행 중인 컨테이너에는 영향이 없음
   *[other] 매니저 { $missing }대가 더 돌아올 때까지 아무것도 바꿀 수 없음. 실행 중인 컨테이너에는 영향이 없음
  }
why-force-new-cluster = { $wait }. 나머지 매니저를 영영 잃은 경우에만 /var/lib/docker/swarm 폴더를 백업하고 { $host }에서 `docker swarm init --force-new-cluster` 명령을 실행하세요: { $host } 매니저가 받지 못한 변경은 사라지고, 나머지가 돌아오면 스웜이 둘로 갈라짐
why-managers-gone = 돌아올 수 없는 매니저가 너무 많아 기다려도 소용없음. /var/lib/docker/swarm 폴더를 백업하고 { $host }에서 `docker swarm init --force-new-cluster` 명령을 실행하세요: { $host } 매니저가 받지 못한 변경은 사라짐

## `why`: obstacles, commands, updates and requests

why-new-tasks = { $service } 서비스의 새
why-file = { $noun } { $name }(ID { $id })
why-object = { $kind } { $name }
why-no-longer-exists = { $object } 객체가 더는 없음
why-failed-start = { $name } 태스크가 { $at }에 { $nodes }에서 시작하지 못함: { $error }
why-failed-starts = { $service } 서비스의 태스크 { $count }개가 { $nodes }에서 시작하지 못함(마지막은 { $at }): { $error }
why-cannot-start = { $tasks } 태스크를 시작할 수 없음: { $fate }
why-refers-to-id = { $exists ->
    [0] 스펙이 그 ID를 가리키므로, `--{ $noun }-rm`, `--{ $noun }-add` 옵션으로 서비스를 업데이트하기 전에는 같은 이름의 새 { $noun } 객체를 만들어도 소용없음
   *[other] 스펙이 그 ID를 가리키므로, `--{ $noun }-rm`, `--{ $noun }-add` 옵션으로 서비스를 업데이트하기 전에는 같은 이름의 새 { $noun } 객체가 있어도 소용없음
  }
why-no-cluster-volume = { $name } 태스크가 노드에 배치되지 못함: 존재하지 않는 클러스터 볼륨({ $volume })을 마운트함
why-create-cluster-volume = 서비스는 그런 볼륨을 만들지 않음: CSI 플러그인으로 `docker volume create` 명령을 실행해야 하며, 이는 시뮬레이션되지 않음
why-no-node = { $name } 태스크가 노드에 배치되지 못함: { $filters }
why-fails-filter = { $names } 노드가 "{ $filter }" 필터를 통과하지 못함({ $example }{ $detail })
why-image-elsewhere = { $image } 이미지는 { $having } 노드에 있지만 { $lacking } 노드는 내려받지 못함: 노드끼리 이미지를 공유하지 않으므로 레지스트리에 푸시하세요
why-last-command-failed = { $name } 서비스에 대한 마지막 명령({ $at }의 `{ $line }`)이 실패함: { $error }
why-immutable = { $kind } { $name } 객체가 다른 내용으로 이미 있고, { $kind } 내용은 바꿀 수 없음: 버전 3.5 이상의 스택 파일에 `name: { $name }_v2`처럼 새 이름을 주고 다시 배포하세요
why-removed-by = { $object } 객체가 { $at }에 `{ $line }` 명령으로 삭제됨
why-created-later = { $object } 객체가 아직 없었음: { $at }의 `{ $line }` 명령이 생성함
why-own-volumes = `docker volume` 명령은 실행한 호스트의 볼륨만 알 수 있음
why-volume-elsewhere = { $name } 볼륨은 { $hosts }에 있었지만 `docker volume` 명령은 실행한 호스트의 볼륨만 알 수 있음: `on` 키로 호스트를 고르세요
why-volume-in-use = { $tasks } 태스크가 { $name } 볼륨을 아직 쓰고 있었음: 컨테이너는 중지되는 동안에도, 종료된 뒤에도 삭제될 때까지 볼륨을 붙잡고 있음
why-task-of-update = { $name } 태스크가 { $at }에 끝남: { $sentence }
why-action-pause = 실패 시 동작이 `pause`여서 롤백되지 않음
why-no-rollback = 그래서 롤백되지 않음
why-slow-start = 프로그램이 연결을 받기까지 { $needed } 걸리지만 헬스 체크는 { $allowed }만 기다림(`--health-start-period`)
why-old-keeps-place = `start-first`에서는 새 태스크가 실행될 때까지 이전 { $name } 태스크가 자리를 차지함
why-incidents = 지금까지의 문제와 경고
why-recoveries = 복구에 걸린 시간
why-more-recoveries = (더 짧은 복구: { $hidden }건)
why-counts-none = 실패 시 동작이 `continue`이면 실패를 세지 않음
why-counts-later = 새 실패는 진행 중인 슬롯이 끝난 뒤에야 확인하며, 직접 만들어 아직 지켜보는 태스크만 셈
why-counts-own = 직접 만들어 아직 지켜보는 태스크만 셈
why-uncounted = 업데이트가 시작된 뒤 태스크 { $failed }개가 실패했지만, 업데이트는 { $rule }
why-requests-failed = { $share ->
    [0] 요청 { $sent }건 중 { $failed }건이 실패함
   *[other] 요청 { $sent }건 중 { $failed }건이 실패함. 그중 { $share }건
  }
why-main-loss = { $because ->
    [0] { $most ->
        [0] { $total }. 증상: { $failure }
       *[other] { $total }. 가장 잦은 증상: { $failure }
      }
   *[other] { $most ->
        [0] { $total } — { $because }. 증상: { $failure }
       *[other] { $total } — { $because }. 가장 잦은 증상: { $failure }
      }
  }
why-answers-from = 응답한 태스크: { $tasks }
why-stale-backend = { $host } 노드가 아직 { $task } 태스크로 연결을 보냄
why-nothing-sent-yet = 아직 보낸 요청이 없음
why-requests = { $open ->
    [0] { $service } 서비스로 요청 { $sent }건을 보냄: 응답 { $answered }건, 실패 { $failed }건
   *[other] { $service } 서비스로 요청 { $sent }건을 보냄: 응답 { $answered }건, 실패 { $failed }건, 처리 중 { $open }건
  }
why-no-sender = 보낸 요청이 없음: { $service } 서비스가 없음
why-sender-removed = 보낸 요청이 없음: { $service } 서비스가 삭제됨
why-sender-not-running = 보낸 요청이 없음: { $service } 서비스에 실행 중인 태스크가 없었음
why-waits-a-minute = { $grace ->
    [0] Swarm은 이전 태스크가 멈추기를 60초까지만 기다림
   *[other] Swarm은 중지 유예 시간({ $grace })과 상관없이 이전 태스크가 멈추기를 60초까지만 기다림
  }
why-overlap = { $until ->
    [0] { $mount ->
        [0] { $old_name }, { $new } 태스크가 { $since }부터 동시에 실행 중임: { $reason }
       *[other] { $old_name }, { $new } 태스크가 { $since }부터 동시에 실행 중임: { $reason }. 둘 다 { $mount }에 쓸 수 있음
      }
   *[other] { $mount ->
        [0] { $old_name }, { $new } 태스크가 { $since }~{ $until }에 동시에 실행됨: { $reason }
       *[other] { $old_name }, { $new } 태스크가 { $since }~{ $until }에 동시에 실행됨: { $reason }. 둘 다 { $mount }에 쓸 수 있음
      }
  }
why-mount-of-each-node = { $mount }(공유 스토리지가 아니면 노드마다 따로 있음)
why-outlived-node = { $because ->
    [0] 매니저가 { $node } 노드를 Down으로 표시하고 { $old } 태스크를 교체했지만 그 컨테이너는 계속 실행됨
   *[other] 매니저가 { $node } 노드를 Down으로 표시하고({ $because }) { $old } 태스크를 교체했지만 그 컨테이너는 계속 실행됨
  }
why-hanging = { $over ->
    [0] { $names } 태스크가 { $first }부터 응답하지 않고 있음
   *[other] { $names } 태스크가 { $first }부터 컨테이너가 종료될 때까지 응답하지 않았음
  }
why-hangs = { $state }: { $image } 이미지의 프로그램은 시작 { $after } 뒤부터 연결은 받지만 응답하지 않음(`hangs_after`)
why-hang-unnoticed = { $sentence }. 헬스 체크가 없으면 Swarm은 이런 태스크를 교체하지 않음

## `why`: needs, addresses and aliases

why-needs = { $client } 서비스에 { $need } 필요
why-held-back = { $service } 서비스가 { $root } 서비스 때문에 막혀 있음: { $needs }
why-provider-removed = { $name } 서비스가 삭제됨
why-provider-without-replicas = { $name } 서비스에 레플리카가 없음
why-depends = { $service } 서비스에 필요한 대상({ $need }) 때문에, 시작하지 못하는 { $member } 서비스에 의존함
why-deadlock = { $health ->
    [0] { $since }부터 { $sentence }. 재시작해도 소용없음: 이 의존 관계 중 하나를 없애야 함
   *[other] { $since }부터 { $sentence }. 재시작해도 소용없음: 이 의존 관계 중 하나를 없애거나 헬스 체크가 자기 컨테이너만 확인하게 해야 함
  }
why-nodes = 노드 { $count }대
why-virtual-ips = 가상 IP { $count }개
why-tasks = 태스크 { $count }개
why-subnet-full = { $holders ->
    [0] { $network } 네트워크의 서브넷({ $subnets })이 다 참: 쓸 수 있는 주소는 { $usable }개임
   *[other] { $network } 네트워크의 서브넷({ $subnets })이 다 참: 쓸 수 있는 주소는 { $usable }개이고 { $holders }가 차지함
  }
why-pool-empty = { $network } 네트워크가 서브넷을 받지 못함: 주소 풀({ $pools })을 { $holders } 네트워크가 다 씀. 다른 범위의 `--subnet` 옵션으로 만드세요
why-alias-answered = { $service } 서비스가 { $count }건
why-alias-shares = 이 요청 중 { $shares } 응답함
why-alias = { $network } 네트워크에서 { $name } 이름은 서비스 { $count }개({ $services })가 함께 씀: 하나만 가진 이름을 쓰지 않으면 클라이언트는 그중 어디로든 연결될 수 있음

## Expectations. Their conditions repeat the keys of the file

expect-text = { $when } { $subject }: { $conditions }
expect-at = { $time } 시점에
expect-by = { $time }까지
expect-between = { $first }~{ $last } 사이에
expect-always = { $first }~{ $last } 내내
expect-never = { $first }~{ $last }에 한 번도 없어야 할
expect-sometimes = { $first }~{ $last }에 한 번 이상
expect-over = { $first }~{ $last } 동안
expect-at-end = 종료 시점에
expect-service = { $name } 서비스
expect-node = { $name } 노드
expect-task = { $name } 태스크
expect-cluster = 클러스터
expect-containers = { $label } 레이블의 컨테이너
    .on = { $host } 호스트에 있는 { $label } 레이블의 컨테이너
expect-command = { $name } 명령
expect-traffic = { $name } 트래픽
expect-succeeds = 성공
expect-waits = 대기
expect-fails = 실패
expect-fails-with = { $part } 메시지와 함께 실패
expect-prints = { $parts } 출력
expect-error-with = error에 { $part } 포함
expect-at-most = { $max } 이하
expect-at-least = { $min } 이상

## What expectations have seen

seen-since = { $at }부터
seen-first = { $at }에 처음
seen-at = { $at }에 { $seen }
seen-once = { $at }에 관찰됨: { $seen }
seen-ever-since = { $at }부터 { $seen }
seen-too-early = { $at }부터 이미 참이었음
seen-always = 항상 참
seen-never = 한 번도 참이 아님
seen-ended = 시뮬레이션이 { $at }에 끝남
seen-property = { $name } { $value }
seen-other-property = { $name } 기대값은 { $expected }, 실제는 { $value }
seen-other-count = 기대값은 { $expected }, 실제는 { $count }개
seen-other-groups = 기대값은 { $expected }, 실제는 { $counts }
seen-in-group = { $name }에 { $count }개
    .unavailable = { $name }에 { $count }개(Down, Drain 또는 Pause 상태)
seen-unfit-replicas = { $counts }(레플리카 { $replicas }개로는 어떻게 배치해도 불가능)
seen-more-groups = 그 외 그룹 { $count }개
seen-no-group = { $service } 서비스의 제약 조건이 허용하는 노드가 없음
    .label = { $service } 서비스가 쓸 수 있는 노드 중 { $label } 레이블이 있는 노드가 없음
expect-per = { $per }마다 { $condition }
seen-none-of = { $noun } 0개
seen-exactly = { $noun } { $min }개
seen-at-most = { $noun } { $max }개 이하
seen-at-least = { $noun } { $min }개 이상
seen-range = { $noun } { $min }~{ $max }개
seen-none = 없음
seen-containing = { $part } 포함
seen-latency = { $key } 응답 시간
seen-no-latency = 응답받은 요청이 없어서 { $latency }을 알 수 없음
seen-of-requests = 요청 { $total }개 중 { $count }개
seen-not-in-time = 요청 { $total }개 중 { $count }개가 실패하거나 지연됨
seen-of-time = 가동 시간 기준, { $down } 동안 중단됨
seen-budget = 오류 예산의 { $percent } %
seen-startup = 첫 레플리카를 기다린 { $time } 제외
seen-overdue = { $count }개는 지연된 채 아직 처리 중
seen-unanswered = 요청 { $total }개 중 응답이 없는 { $count }개 제외
seen-no-request = 보낸 요청이 없음
seen-all-in-flight = 모든 요청이 아직 처리 중
seen-never-served = 그동안 { $name } 서비스에서 요청을 처리할 수 있는 레플리카가 없었음
seen-job-without-uptime = { $name } 서비스는 잡이므로 가동 시간이 없음
seen-no-service = { $name } 서비스가 없음
seen-exit = 종료 코드 { $exit }, 출력: { $output }
seen-printed = 출력: { $output }
count-running = 실행 중으로 표시된 태스크
count-alive = 살아 있는 태스크
count-containers = 살아 있는 컨테이너
count-late = 응답이 지연된 요청
count-completed = 완료된 태스크
count-pending = 대기 중인 태스크
count-tasks = 태스크
count-ready = Ready 노드
count-sent = 보낸 요청
count-answered = 응답받은 요청
count-failed = 실패한 요청
count-retries = 재시도
count-answering = 응답한 태스크
count-refused = 거부된 요청
count-black-hole = 블랙홀에 빠진 요청
count-reset = 연결이 초기화된 요청
count-timeout = 시간 초과된 요청
count-entry-down = 죽은 노드로 간 요청
count-unresolved = 이름 조회에 실패한 요청
property-data = 데이터
property-replicas = 레플리카
property-update-status = 업데이트 상태
property-status = 상태
property-availability = 가용성
property-manager-status = 매니저 상태
property-state = 상태
property-desired-state = 원하는 상태
property-node = 노드
property-error = 오류
property-leader = 리더
seen-no-task = 그런 태스크가 없음
seen-no-manager = 실행 중인 매니저가 없음
seen-no-node = 그런 노드가 없음
seen-no-answer-yet = 아직 응답이 없음
seen-still-waiting = 응답은 받았지만 클라이언트가 아직 기다리고 있음
seen-client-lost = 클라이언트가 호스트와 함께 종료됨
seen-succeeded = 성공함
seen-failed = 실패함
seen-did = 충족함
seen-not-started = 아직 시작되지 않음
seen-no-answer = 응답이 없음
seen-waiting = 클라이언트가 기다리고 있음
seen-no-data = 없음: 전용 볼륨이 없고 이미지에 `data` 설정도 없음
seen-no-data-yet = 아직 없음

## What a run has not tested

untested-section = 테스트되지 않은 항목
untested-none = 효과가 없었던 입력이나 근거 없이 통과한 기대 조건은 발견되지 않았습니다.
untested-count = 테스트되지 않은 항목 { $count }개
untested-more = 외 { $count }개: 전체 목록은 `run --details` 참고
untested-did-you-mean = 의도한 이름이 `{ $similar }`인지 확인하세요.
untested-image = `{ $image }` 이미지를 사용한 서비스나 컨테이너가 없음
    .fix = 서비스에 적은 이미지 이름을 쓰거나 항목을 지우세요.
    .others = 항목을 고치거나 지우세요. 사용된 이미지: { $images }.
untested-image-shadowed = 다른 항목이 우선하므로 `{ $image }` 항목이 적용되지 않음
    .fix = 키는 상속되지 않으므로 같은 이미지의 다른 항목으로 옮기세요.
untested-image-on-host = { $host } 호스트에서 `{ $image }` 이미지를 사용한 적이 없음
    .fix = 태스크를 받는 호스트를 쓰거나, 제약 조건이나 레플리카 수를 바꿔 { $host } 호스트에 태스크를 배치하세요.
untested-fault = 이 장애는 효과가 없었음: { $reason }
    .reboot = `restart` 키는 멈춘 호스트만 시작합니다. 이전 장애를 끝내려면 그 장애에 `for` 키를 쓰세요. 재부팅하려면 다음과 같이 쓰세요: `{ $fault }`.
    .task = 존재하는 레플리카를 컨테이너가 실행 중인 시각에 지정하세요.
    .manager = 매니저를 지정하세요. 디스크를 기다리는 것은 Raft 로그뿐입니다.
    .repair = 복구에는 이전 장애와 같은 호스트, 존, 레지스트리를 써야 합니다. 또는 그 장애에 `for` 키를 쓰세요.
    .link = 양쪽 대상과 값을 확인하거나 이 링크의 이전 장애를 먼저 끝내세요.
    .overlap = 다른 호스트를 지정하거나 이전 장애를 먼저 끝내세요.
untested-no-leader = 리더인 매니저가 없었음
    .fix = 선거가 끝난 뒤로 옮기거나 호스트를 지정하세요.
untested-no-host = { $task } 태스크의 컨테이너가 없었음
    .fix = 그 태스크가 실행 중인 시점으로 옮기거나 호스트를 지정하세요.
untested-disk-not-full = 디스크가 가득 차 있지 않았음
untested-push = 푸시 이후 `{ $image }` 이미지를 요청한 곳이 없음
    .fix = 서비스가 쓰는 태그를 그 서비스의 업데이트나 재시작 전에 푸시하세요.
untested-registry = `{ $registry }` 레지스트리에서 오는 이미지가 없음
    .fix = 이미지가 있는 레지스트리를 지정하세요: { $registries }.
untested-registry-idle = 장애 동안 `{ $registry }` 레지스트리의 이미지를 요청한 곳이 없음
    .fix = 배포나 새 태스크가 생기는 순간과 겹치게 하세요. 이미 시작된 이미지 다운로드는 중단되지 않습니다.
untested-registry-well = `{ $registry }` 레지스트리에 장애가 없었음
untested-process = 이 장애 프로세스는 실행이 끝날 때까지 장애를 일으키지 않음
    .fix = `until` 값을 늘리거나 `sweep` 명령으로 여러 시드를 실행하세요.
untested-command = docker 명령이 실패함: { $error }
    .fix = 실패가 시나리오의 의도라면 명령에 `id` 키를 붙이고 `fails` 기대 조건을 쓰세요. 아니라면 오류가 가리키는 원인을 고치세요.
    .script = 명령을 고치세요. 실패가 의도된 것이라면 뒤에 `|| true` 구문을 붙이세요.
untested-spread = { $service } 서비스의 분산 기준인 `{ $key }` 레이블을 가진 노드가 없음
    .fix = Swarm은 `node.labels.NAME` 및 `engine.labels.NAME` 기준으로만 분산합니다.
untested-constraint = { $service } 서비스의 `{ $constraint }` 제약 조건이 제외한 노드가 없음
    .fix = 값을 고치거나 해당하는 노드를 추가하거나 항목에 `allow_no_effect: true` 키를 쓰세요. 노드의 값: { $values }.
untested-label = { $host } 호스트의 `{ $key }` 레이블을 읽는 제약 조건이나 배치 선호가 없음
    .fix = 서비스는 `{ $key }` 레이블을 요구합니다. 같은 레이블이라면 둘 중 한쪽 철자를 고치세요.
    .add = 호스트에 레이블을 붙이세요: `{ $example }`. 호스트의 `zone` 키는 레이블이 아닙니다.
untested-platform = { $host } 호스트의 플랫폼을 알 수 없음: `{ $platform }`
    .fix = `docker node inspect` 출력과 같이 쓰세요. 예: `linux/x86_64`, `linux/aarch64`.
untested-parameter = `{ $name }` 매개변수에 따라 달라지는 것이 없음
    .fix = 값이 들어갈 자리에 `{ $reference }` 표현을 쓰거나 매개변수를 지우세요.
untested-undefined = `{ $reference }` 표현은 매개변수도 변수도 아니어서 빈 값이 됨
    .fix = `params` 항목에 추가하세요.
untested-silent = { $source } 트래픽 소스가 보낸 요청이 없음
    .fix = 더 일찍 시작하거나 더 오래 보내거나 요청 속도를 높이세요.
    .sender = 실행 중인 { $service } 태스크만 요청을 보냅니다. 그 시간에 태스크가 있는지 확인하세요.
untested-other-service = { $source } 소스가 { $port } 포트로 보낸 요청에 { $service } 대신 { $other } 서비스가 응답함
    .fix = `to` 키에 { $service } 서비스가 게시한 포트를 쓰세요.
untested-curve = { $source } 소스는 { $played } 동안 요청을 보내 `rates` 지점 { $all }개 중 { $count }개에 도달하지 못함
    .fix = 시각은 소스의 시작부터 셉니다. { $last } 동안 보내게 하거나 지점을 옮기세요.
untested-missed-faults = { $service } 서비스로 가는 요청이 { $at }에 끝나 이후 장애 { $count }건이 가용성에 반영되지 않음
untested-expectation = 이 기대 조건은 근거 없이 통과함: { $reason }
untested-not-reached = 이 기대 조건 외 { $count }개를 확인하기 전에 { $at }에 실행이 끝남
    .fix = `--until` 옵션을 빼세요.
untested-too-early = { $service } 서비스의 마지막 트래픽 소스가 장애({ $then })보다 앞선 { $at }에 끝남
    .stop = { $service } 서비스의 마지막 트래픽 소스가 { $stopped } 태스크의 중지({ $then })보다 앞선 { $at }에 끝남
    .fix = 트래픽을 더 오래 보내거나 `at` 또는 `over` 키로 기대 조건을 그 전 시간으로 한정하세요.
untested-never-answered = 이 소스의 요청이 응답을 받은 적이 없음
    .fix = `to` 키의 이름과 포트를 확인하거나 `ok` 요청 수도 기대 조건에 넣으세요.
untested-same-spec = { $service } 서비스에 이미 같은 값이 있어 이 업데이트로 스펙이 바뀌지 않음
    .fix = 새 태그 같은 다른 값을 주거나 `--force` 옵션으로 태스크를 교체하세요.
controller-title = { $host } 호스트에 있는 { $name } 컨트롤러의 요청
controller-ok = 성공
controller-error = 오류: { $error }
controller-no-answer = 응답 없음
controller-refused = 엔진이 실행 중이 아님
controller-unreachable = 호스트에 닿을 수 없어 시간 초과
controller-answer-lost = 도착했지만 응답이 돌아오지 않음
controller-kill = 보내기 전에 컨트롤러가 강제 종료됨
controller-fail = 오류로 실패함
controller-lose-answer = 엔진이 처리했지만 응답이 유실됨
controller-kill-after = 엔진이 처리했지만 응답을 받기 전에 컨트롤러가 강제 종료됨
controller-change = 다른 클라이언트가 먼저 이 객체의 레이블을 바꿈
controller-pause = 보내기 전에 컨트롤러가 { $time } 동안 멈춤
controller-crash = 보내기 전에 호스트 전원이 { $time } 동안 꺼짐
controller-lose-leader = 먼저 리더가 { $time } 동안 다른 매니저와 단절됨
controller-exit = 틱이 종료 코드 { $code } 값으로 끝남
controller-unfinished = 이 틱 도중에 실행이 끝남
controller-host-lost = 컨트롤러가 호스트와 함께 종료됨
controller-host-down = 호스트가 중단되어 틱을 건너뜀
controller-busy = 이전 틱이 아직 실행 중이어서 틱을 건너뜀
controller-idle = 요청 없음
controller-same = 틱 { $count }개에서 같은 내용이 반복됨
controller-more = { $count }줄을 생략했습니다. `swarm-sim run --details` 명령으로 모두 볼 수 있습니다.
untested-controller = { $name } 컨트롤러에 프로그램이 없어 실행되지 않음
    .fix = `--controller { $name }=COMMAND` 옵션이나 Rust의 `Harness::process` 메서드로 지정하세요.
untested-controller-fails = { $name } 컨트롤러가 모든 틱에서 실패함(첫 종료 코드 { $code })
    .fix = `swarm-sim run` 명령이 컨트롤러의 요청과 마지막 출력 줄을 보여 줍니다.
untested-interrupt = { $at } 틱에서 { $name } 컨트롤러의 요청에 이 인터럽트를 적용할 수 없었음
    .fix = 컨트롤러가 이제 다른 요청을 보냅니다. `swarm-sim storm` 명령으로 다시 탐색하세요.
untested-claim = 이 반례는 Rust 테스트의 `{ $claim }` 속성을 위반하지만 여기서는 확인하지 않음
    .at = 이 반례는 { $at }에 Rust 테스트의 `{ $claim }` 속성을 위반하지만 여기서는 확인하지 않음
    .fix = 그 속성이 있는 `Harness` 객체로 이 파일을 실행하세요.
untested-policy = 이 반례에는 Rust 테스트의 배치 정책이 필요하지만 Swarm 기본 스케줄러가 태스크를 배치함
    .fix = 그 정책이 있는 `Harness` 객체로 이 파일을 실행하세요.
untested-no-container = `{ $label }` 레이블을 가진 독립 실행형 컨테이너가 없었음
    .fix = 레이블 철자와 컨테이너가 시작되는지 확인하세요.
untested-downtime = 요청이 없는 동안 { $service } 서비스가 { $time } 중단됨
    .fix = 기간 내내 요청을 보내거나 대신 `downtime` 기대 조건을 쓰세요.
untested-sampled = 빨리 감기가 요청 { $total }개 중 { $simulated }개만 시뮬레이션하여 이 지연 시간을 판단할 수 없음
    .losses = 빨리 감기가 요청 { $total }개 중 { $simulated }개만 시뮬레이션하여 최대 { $unseen }개를 더 잃을 수 있지만 한도의 여유는 { $room }개임
    .fix = `fast_forward: false` 설정으로 모든 요청을 시뮬레이션하세요. 너무 오래 걸리면 기간을 줄이세요.
untested-empty-window = 해당 구간에 보낸 요청이 없음
untested-other-site = 사이트의 요청이 그 구성원이 아닌 { $service } 서비스로 감
    .fix = 사이트의 `traffic` 키를 고치세요.
untested-no-calls = { $need } 서비스로의 호출을 시뮬레이션하지 않아 네트워크 장애({ $then })의 손실이 더 클 수 있음
    .fix = 호출하는 이미지의 `server` 키 아래에 `calls` 키를 쓰세요.
untested-absent = { $service } 서비스가 { $time } 동안 레플리카를 원하지 않았고, 이 시간은 중단 시간에 포함되지 않음
    .fix = `traffic` 항목으로 요청을 보내 `availability` 조건을 쓰거나 `over` 키로 기대 조건을 한정하세요.
untested-any-value = 범위가 모든 값을 허용함
    .fix = 허용할 최솟값이나 최댓값을 쓰세요.
lasting-unexpected = 어떤 기대 조건도 다루지 않는, 끝까지 남은 피해: { $list }{ $more ->
    [0] {""}
   *[other] ; 외 { $more }건
  }.
lasting-replicas = { $name } 서비스가 레플리카 { $desired }개 중 { $serving }개로 끝남
lasting-work = { $name } 서비스의 작업이 끝나지 않음
lasting-no-task = { $name } 글로벌 서비스가 태스크 없이 끝남
lasting-damaged = 동시에 쓰는 컨테이너 두 개가 { $name } 서비스의 데이터를 손상함
lasting-paused = { $name } 서비스의 업데이트가 일시 중지됨
lasting-site = { $name } 사이트의 가용성({ $share })이 그 서비스의 목표에 못 미침
lasting-data = { $name } 서비스에 원래 데이터가 없음
lasting-twice = 데이터가 있는 { $name } 서비스의 레플리카 하나가 이중으로 실행 중
lasting-quorum = 매니저에 쿼럼이 없음
lasting-stuck = { $name } 서비스의 업데이트가 멈춰 있음
lasting-requests = { $name } 소스의 마지막 요청들이 실패함
untested-fix-group = 레이블 이름과 서비스의 제약 조건을 확인하세요.
untested-one-zone = 모든 호스트가 한 영역에 있음
    .fix = 호스트에 `zone` 키나 `zone` 노드 레이블을 지정하세요.
untested-maintenance = 순차 점검이 끝나지 않음: 호스트 { $hosts }대 중 { $done }대를 재부팅했고 { $since }부터 { $waits } 기다림
    .fix = `swarm-sim why` 명령이 그 호스트나 서비스의 상태를 설명합니다. 시간만 더 필요하다면 `until` 키를 늘리세요.
maintenance-waits =
    .ready = 리더가 { $host } 노드를 Ready 상태로 표시하기를
    .drained = 매니저가 { $host } 노드를 드레인하기를
    .empty = { $host } 호스트의 컨테이너가 멈추기를
    .back = { $host } 호스트가 부팅되어 다시 Ready 상태가 되기를
    .active = 매니저가 { $host } 노드를 활성화하기를
    .paused = { $host } 호스트 다음의 대기 시간이 끝나기를
    .healed = { $host } 호스트 다음으로 { $services } 서비스의 레플리카가 돌아오기를
untested-belief = 매니저가 실행 중으로 표시하지만 컨테이너는 없는 태스크 { $count }개를 셈
    .fix = 실제 컨테이너를 세는 `alive` 조건을 대신 쓰거나, 그 차이가 핵심이라면 함께 쓰세요.
untested-proxy-answers = { $source } 소스의 요청에 { $proxy } 프록시가 직접 응답하여 그 뒤의 서비스는 확인되지 않음
    .fix = 소스에 라우트의 `host`와 `path` 키를 지정하세요.
untested-too-late = { $service } 서비스로 가는 요청이 장애({ $then })가 끝난 뒤인 { $at }까지 없음
    .stop = { $service } 서비스로 가는 요청이 { $stopped } 서비스의 레플리카 중단({ $then }) 뒤인 { $at }까지 없음
    .fix = 그 전부터 요청을 보내거나 `over` 키로 기대 조건을 그 뒤의 시간으로 한정하세요.
untested-site-downtime = 요청이 없는 동안 { $site } 사이트가 { $time } 중단됨
expect-site = 사이트 { $name }
seen-site-requests = 요청 { $total }건 중 { $count }건 손실
seen-site-time = 시간으로 측정, { $down } 중단
seen-site-closed = 그 시간에 사이트 사용자가 없음
untested-hanging = 끝날 때 지연된 요청 { $count }개가 아직 진행 중이었음
untested-no-data = { $name } 서비스의 알려진 데이터가 없음
untested-no-job = { $name } 서비스는 잡이 아니므로 `completed` 값이 항상 0임
    .fix = `--mode replicated-job` 옵션으로 만들거나 태스크의 `state` 조건을 쓰세요.
untested-no-update = 그 시간에 { $name } 서비스의 롤링 업데이트가 없었음
    .fix = 태스크를 교체하는 업데이트가 구간에 들어가게 하세요.
untested-fix-traffic = 트래픽이 그 시간을 포함하도록 `at` 및 `for` 값을 확인하세요.
untested-fix-in-flight = 요청의 `timeout` 이후까지 실행하거나 `availability` 기대 조건을 쓰세요.
untested-fix-service = 그 전에 서비스가 생성되는지 확인하세요. 삭제된 서비스에는 `alive: 0` 조건을 쓰세요.
untested-fix-task = 그 시간에 서비스에 있는 레플리카를 지정하세요.
untested-fix-node = 그 시간에 스웜에 있는 노드를 지정하거나 `status: none` 조건을 쓰세요.
untested-fix-data = 볼륨을 마운트하거나 이미지에 `data` 키를 주고, 그때까지 태스크가 실행되는지 확인하세요.
untested-fix-time = 기대 조건의 시각을 확인하세요.

## Why a node got a task. The English belongs to the scheduler

rank-only-node = 필터를 통과한 다른 노드가 없음
rank-only-node-of-branch = 배치 선호가 고른 노드 그룹에 필터를 통과한 다른 노드가 없음
rank-fewer-failures = { $node }보다 최근 실패가 적음
rank-fewer-tasks-of-service = { $node }보다 이 서비스의 태스크가 적음
rank-fewer-tasks = 이 서비스의 태스크 수는 { $node } 노드와 같지만 전체 태스크가 더 적음
rank-tie = { $node } 노드와 동점
rank-order-of-group = 지금은 { $node } 노드의 태스크가 더 적지만 이번 배치의 라운드 로빈에서 다음 차례임
rank-classic = 독립형 Swarm의 전략에서 1순위임

## Ties

tie-decided = 실제 스웜에서는 결과가 다를 수 있음
tie-differs = 똑같이 좋은 선택지가 여럿이면 스웜은 아무것이나 고름. 추가 실행 { $draws }번 중 { $count }번은 그 때문에 결과가 달라짐. `{ $command }--seed { $seed }{ $ties }` 옵션을 주면 { $instead }.
tie-recorded = 똑같이 좋은 노드가 여럿이면 스웜은 아무것이나 고름. { $instead }. `{ $command }--ties seeded --seed N` 옵션으로 다른 결과를 볼 수 있음.
tie-as-well = { $task } 태스크는 { $node } 대신 { $other }에 배치될 수도 있었음
tie-no-node = 미배치 상태
tie-other-node = { $task } 태스크가 { $node } 대신 { $other }에 있음
tie-holds = { $line }행의 기대 조건이 충족됨
tie-fails = { $line }행의 기대 조건이 충족되지 않음
tie-not-reached = { $line }행의 기대 조건이 판정 시점에 이르지 못함
tie-losses = { $source } 트래픽의 실패한 요청이 { $first }건이 아니라 { $count }건임
tie-running = 종료 시점에 실행 중인 { $service } 서비스의 태스크가 { $first }개가 아니라 { $count }개임
tie-leaves-data = { $service } 서비스가 데이터를 남겨 둔 채 다른 노드로 옮겨 감
tie-keeps-data = { $service } 서비스의 데이터가 남겨지지 않음
tie-hit = { $service } 서비스가 장애를 겪음
tie-not-hit = { $service } 서비스가 장애를 겪지 않음
without-entry = { $line }행({ $at }) 제외: { $text }
without-same = 가용성, 중단 시간, 실패하거나 지연된 요청, 종료 시점에 실행 중인 태스크, 데이터, 기대 조건에 차이가 없고 응답 시간에도 큰 차이가 없음
without-command-fails = `{ $line }` 명령이 실패함: { $error }
without-command-succeeds = `{ $line }` 명령이 실패하지 않고 성공함
without-held = { $clause }(전체 실행에서는 충족됨)
without-failed = { $clause }(전체 실행에서는 충족되지 않음)
without-not-reached = { $clause }(전체 실행에서는 판정 시점에 이르지 못함)
without-downtime = { $service } 서비스의 중단 시간이 { $first }가 아니라 { $time }임
without-availability = { $service } 서비스의 가용성: { $second }(전체 실행에서는 { $first })
without-share = { $of ->
    [requests] 요청 기준 { $share }
   *[time] 시간 기준 { $share }
  }
without-fails-to-start = { $service } 서비스가 시작하지 못함: 종료 시점까지 첫 레플리카를 { $time } 동안 기다림
without-no-failed-start = { $service } 서비스의 시작 실패가 없음(전체 실행에서는 { $time } 동안 기다려도 첫 레플리카가 없음)
without-late = { $source } 트래픽의 지연된 요청이 { $first }건이 아니라 { $count }건임
without-latency = { $source } 트래픽의 p{ $percentile } 응답 시간이 { $first }가 아니라 { $time }임
without-during = { $start }~{ $end }에 { $clause }
without-lost = { $service } 서비스가 잃은 레플리카 시간이 { $first }가 아니라 { $time }임
without-missing = { $service } 서비스의 레플리카가 누락으로 표시된 시간의 합이 { $first }가 아니라 { $time }임
without-data = { $service } 서비스의 데이터: { $second }(전체 실행에서는 { $first })
without-moves = { $service } 서비스가 데이터 없이 시작한 횟수: { $count }(전체 실행에서는 { $first })
without-data-state = { $state ->
    [kept] 온전함
    [destroyed] 파괴됨
    [damaged] 손상됨
    [older] 오래된 사본으로 바뀜
    [foreign] 다른 레플리카의 데이터로 바뀜
   *[empty] 이전 위치에 남겨짐
  }

## The head of the page

page-language = 한국어
page-playground = 플레이그라운드
page-playground-about = 직접 만들고 고장 내 보는 시뮬레이션 클러스터입니다.
page-views = 보기
page-view-hosts = 호스트
page-view-loop = 조정 루프
page-view-placement = 배치
page-view-network = 네트워크
page-view-raft = Raft
page-view-kubernetes = Kubernetes
page-view-story = 기록
page-missions = 미션
page-more = 더 보기
page-scenario = 시나리오
page-scenario-text = 시나리오 텍스트
page-run = 실행
page-save-file = 파일로 저장
page-close = 닫기
page-another-seed = 다른 시드
page-afresh = 새로 시작
page-afresh-about = 이 시나리오에서 입력한 명령을 모두 지웁니다. 실행 취소로 되돌릴 수 있습니다.
page-seed = 시드 { $seed }
page-one-run = 비교 끝내기
page-without = { $line }행 제외: { $text }
page-without-typed = { $text } 제외
page-without-title = { $lines }행 제외
page-full-run = 전체 실행
page-without-invalid = 이 항목을 제외하면 나머지 시나리오가 유효하지 않습니다.
page-compare = 비교
page-compare-about = 다른 실행의 보고서를 나란히 표시합니다
page-not-a-report = { $file } 파일은 swarm-sim 보고서가 아닙니다. 다른 실행의 report.html 파일을 선택하세요.
page-light = 밝게
page-dark = 어둡게
page-starting = 클러스터를 시작하는 중…
page-no-run = 이 페이지에는 실행 결과가 없습니다.
page-server-gone = swarm-sim이 응답하지 않습니다. 실행 중인지 확인하세요.
page-requests-failed = 이 1초 동안 요청 { $sent }건 중 { $lost }건이 실패했습니다.

## Keys

page-keys = 단축키
page-key-play = 재생, 일시 정지
page-key-event = 이전 이벤트, 다음 이벤트
page-key-second = 1초 뒤로, 1초 앞으로
page-key-roam = 클러스터, 트랙, 기록 안에서 이동 (shift와 함께 누르면 호스트 단위)
page-key-failure = 다음 장애
page-key-ends = 처음, 끝
page-key-speed = 빠르게, 느리게
page-key-zoom = 현재 시점 또는 표시된 원인 확대
page-key-view = 보기 선택
page-key-terminal = 터미널로 이동
page-key-escape = 터미널에서 나가기, 선택 해제
page-key-theme = 어두운 테마, 밝은 테마

## The topics of the library, by their English titles

page-topic-first-steps = 첫걸음
page-topic-reconciliation = 조정
page-topic-scheduling-and-placement = 스케줄링과 배치
page-topic-failures-of-containers-and-images = 컨테이너와 이미지 장애
page-topic-load-and-latency = 부하와 응답 시간
page-topic-dependencies-and-memory = 의존성과 메모리
page-topic-failures-of-hosts-and-zones = 호스트와 영역 장애
page-topic-availability-over-months = 몇 달에 걸친 가용성
page-topic-managers-raft-and-quorum = 매니저, Raft, 쿼럼
page-topic-rolling-updates-and-rollbacks = 롤링 업데이트와 롤백
page-topic-networking-and-the-routing-mesh = 네트워크와 라우팅 메시
page-topic-proxies = 프록시
page-topic-node-maintenance-and-membership = 노드 유지 보수와 멤버십
page-topic-volumes-and-data = 볼륨과 데이터
page-topic-jobs = 잡
page-topic-stacks-and-secrets = 스택과 시크릿
page-topic-compared-with-kubernetes = Kubernetes와 비교
page-topic-large-clusters = 대규모 클러스터

## Links

page-link-notice = 링크나 미션에서 가져온 세션이므로 내 파일을 읽지 않고 실행합니다.
page-link-review = 내용 확인
page-link-warning = 허용하면 아래 내용이 이 컴퓨터의 파일을 읽어 이 페이지에 표시할 수 있습니다. 신뢰할 수 있을 때만 허용하세요.
page-link-allow = 파일 읽기를 허용하고 실행
page-link-damaged = 링크가 손상되어 명령을 실행하지 않았습니다. 복사할 때 잘리지 않았는지 확인하세요.
page-link-private = 이 주소에는 명령이 빠져 있습니다. 비밀 값이 들어 있을 수 있어 주소를 만든 브라우저에만 남아 있습니다. 공유 버튼으로 만든 링크를 받아 여세요.
page-secret-in-link = 입력한 비밀번호처럼 비밀일 수 있는 값이 링크에 들어갑니다. 링크를 받은 사람은 누구나 읽을 수 있습니다. 그래도 복사할까요?
page-secret-in-file = 입력한 비밀번호처럼 비밀일 수 있는 값이 파일에 들어갑니다. 파일을 받은 사람은 누구나 읽을 수 있습니다. 그래도 저장할까요?
page-progress-not-shared = 진행 상황이 이 주소에만 보관되어, 두 번째 swarm-sim open에서는 보이지 않습니다: { $reason }
page-link-too-long = 링크가 { $limit }자를 넘어 읽지 않았습니다. 세션을 파일로 받아 여세요.
page-share-too-long = 이 세션은 링크에 담을 수 있는 { $limit }자를 넘습니다. 파일로 저장하세요.
page-link-copied = 링크를 복사했습니다
page-copy-link = 이 링크를 복사하세요.

## The terminal

page-terminal = 터미널
page-terminal-input = 터미널 입력. Esc 키로 나갑니다.
page-terminal-output = 명령과 출력
page-terminal-hosts = 터미널의 호스트
page-terminal-larger = 터미널 크게
page-terminal-smaller = 터미널 작게
page-editor-text = { $file } 파일의 내용
page-editor-save = 저장하고 닫기
page-editor-discard = 버리기
page-editor-keys = Ctrl-S는 저장합니다. Esc는 초안을 남겨 둔 채 편집기를 닫습니다.
page-pasted-title = 붙여 넣은 명령
page-pasted-about = 실습 환경이 추측한 명령과 호스트입니다. 실행하면서 고쳐 쓰세요.
page-pasted-progress = { $done }/{ $count }
page-pasted-host = 명령 { $number }의 호스트
page-pasted-command = 명령 { $number }
page-pasted-here = 현재 호스트
page-pasted-include = 명령 { $number } 실행 여부
page-pasted-add = 명령 추가
page-pasted-next = 다음 명령 실행
page-pasted-all = 모두 실행
page-diagnosis = 진단
page-before-mission = 미션은 { $time }에 시작됩니다. 그 전에는 살펴보기만 할 수 있습니다.
page-no-mission = 검사할 목표가 없습니다. `check`, `hint`, `reset`은 미션의 목표 단계에서 쓸 수 있습니다.
page-turns = 표시할 화면
page-turn-lesson = 설명
page-turn-view = 클러스터
page-turn-terminal = 터미널
page-greeting = 시뮬레이션 셸입니다. 내 컴퓨터에서는 아무것도 실행되지 않습니다. help를 입력하거나 튜토리얼을 붙여 넣으세요.
page-greeting-served = 모든 클라이언트의 명령이 여기에 표시됩니다. help를 입력하면 사용할 수 있는 명령이 나옵니다.
page-commands = 명령
page-no-commands = 아직 실행된 명령이 없습니다.
page-add-host = + 호스트
page-undo = 실행 취소
page-branches = 다른 분기({ $count })
page-branch = { $time }: { $line }(명령 { $count }개)
page-share = 공유
page-save = 저장
page-save-about = 이 세션을 시나리오 파일로 저장합니다

## Buttons that type a line

page-switch-on = 전원 켜기
page-pull-plug = 전원 뽑기
page-activate = 활성화
page-drain = 드레인
page-disconnect = 연결 끊기
page-reconnect = 연결 복구
page-block = { $port } 차단
page-kill = 컨테이너 강제 종료
page-scale-up = 레플리카 늘리기
page-scale-down = 레플리카 줄이기
page-replace-all = 모든 태스크 교체
page-remove = 삭제

## Hosts

page-cluster = 클러스터
page-role-manager = 매니저
page-role-worker = 워커
page-role-none = 스웜에 속하지 않은 호스트
page-has-left = 탈퇴함, 목록에는 남아 있음
page-leads = 리더
page-pending = 대기 중
page-and-more = 외 { $count }개
page-cell = { $bad ->
        [0] { $name }, { $state }: { $running }개 실행 중
       *[other] { $name }, { $state }: { $running }개 실행 중, { $bad }개 유실 또는 실패
    }
page-outdated = 이전 버전, 교체 대기
page-stopping = 중지 중
page-is-outdated = 태스크는 이전 버전으로 실행 중입니다
page-is-stopping = 태스크는 중지되는 중입니다
page-task = { $name } { $state }
page-task-on-host = { $host }의 { $name } { $state }
page-task-not-yet = { $name } 태스크는 아직 생성되지 않았습니다
page-service = { $name }: { $running }개 실행 중, 원하는 상태는 { $wanted }개
page-traffic = 트래픽 "{ $name }"

## The side panel

page-welcome = 스웜 만들어 보기
page-welcome-type = 아래 터미널에 명령을 입력하세요. 튜토리얼의 명령이나 Markdown 페이지 전체를 붙여 넣어도 됩니다. 시뮬레이션하지 않는 것은 셸이 알려 줍니다. 스웜은 이 명령으로 시작합니다.
page-welcome-join = 이제 { $manager } 호스트가 매니저입니다. 워커는 `docker swarm init`이 출력한 명령으로 합류합니다. { $host }에서 그 명령을 입력하거나 아래를 클릭하세요.
page-welcome-service = 스웜이 준비되었습니다. 이제 서비스를 실행해 보세요. 그런 다음 호스트를 클릭해 전원을 뽑아 보세요.
page-welcome-missions = Swarm이 처음이라면 미션을 따라 하나씩 배워 보세요.
page-welcome-begin = 학습 과정 보기
page-story = 일어난 일
page-now = 지금
page-incidents = 장애 { $count }건 (심한 순서)
page-report = 보고서
page-summary = 실행 전체({ $end }까지) 기준: { $summary }
page-story-only = 요약
page-every-detail = 자세히
page-filter = 필터
page-no-match = 일치하는 항목이 없습니다.
page-no-events = 아직 이벤트가 없습니다.
page-expectations = 기대 조건 { $count }개 중 { $held }개 충족
page-expectations-changed = 이 조건은 직접 입력한 명령이 없는 원래 시나리오를 기준으로 합니다.
page-forgotten = 기록 삭제됨
page-forgotten-until = 긴 세션의 메모리를 아끼기 위해 { $time } 이전의 세부 기록은 삭제되었습니다.
page-repetitions = 반복됨, 세부 기록 생략
page-repetitions-omitted = 실행이 길어서 같은 종료를 반복하기만 하는 태스크는 표시하지 않습니다. 모든 합계에는 포함되어 있습니다.
headline-loops = { $names } 서비스의 태스크가 종료를 반복하고 있으며, 이 구간에서는 표시하지 않습니다.
headline-besides = { $loops } 그 밖에는: { $rest }
page-why = 원인
page-followed = 이어서 일어난 일
page-all-events = 모든 이벤트
page-left = 남음
page-left-for = 남음: { $reason }
page-in-total = 총 { $time }
page-would-have-saved = 요청 실패를 막을 수 있었던 방법: { $changes }.
page-resources = 리소스
page-resources-are = CPU { $cpus }개, { $memory } GiB
page-log = Raft 로그
page-log-is = 항목 { $entries }개, 커밋 { $committed }개
page-backends = { $service }의 백엔드
page-image = 이미지
page-to-placement = 어느 노드에, 왜 배치될까요?
page-same-story = 두 실행에서 같은 일이 일어납니다.
page-first-difference = 처음 달라지는 지점
page-nothing-more = 더 이상 아무 일도 없음

## Time

page-time = 시간
page-play = 재생
page-pause = 일시 정지
page-previous-event = 이전 이벤트
page-next-event = 다음 이벤트
page-previous-change = { $name }의 이전 변화
page-next-change = { $name }의 다음 변화
page-next-failure = 다음 장애
page-speed = 속도 { $speed }×
page-zoom = 확대
page-zoom-out = 전체
page-tracks = 시간에 따른 변화
page-also-headline = 응답하는 레플리카: Swarm { $swarm }, Kubernetes { $kubernetes }.
page-also-of = { $all }개 중 { $count }개
page-also-whole-run = 실행 전체 기준
page-also-continued = 시나리오는 { $planned }에 끝납니다. Kubernetes가 아직 반응 중이므로 둘 다 { $end }까지 계속 실행합니다.
page-also-untold = 기록의 마지막 { $count }줄은 생략했습니다. JSON에는 모두 있습니다.
page-also-trials = Kubernetes의 결과를 바꾸는 조건
page-also-assumed = Kubernetes에 대한 가정
page-also-from-source = 나머지는 기본값. kubelet과 kube-proxy는 실측 기록이 아니라 소스 코드를 따릅니다
page-also-not-translated = 변환하지 않은 것
page-also-nothing = 없음
page-also-more = 외 { $count }개
page-also-between = { $first }부터 { $last }까지
page-also-serving = { $wanted }개 중 { $serving }개 응답
page-also-succeeded = { $count }개 성공
page-also-terminating = { $count }개 종료 중
page-also-failed = 초당 { $count }개 실패
page-standalone = 서비스에 속하지 않음
page-also-hosts = 호스트
page-also-nodes = 노드
page-also-hosts-out = { $all }대 중 { $count }대 Down
page-also-nodes-out = { $all }대 중 { $count }대 NotReady
page-also-pod = { $node }의 { $name }
page-also-span = { $what }: { $state }, { $from }부터 { $to }까지
page-also-state-pending = 대기 중
page-also-state-starting = 아직 준비되지 않음
page-also-state-serving = 응답 중
page-also-state-not-serving = 실행 중이지만 응답하지 않음
page-also-state-waiting = 실행 중인 컨테이너 없음
page-also-state-lost = 호스트와 함께 손실됨
page-also-state-terminating = 종료 중({ $state })
page-also-state-not-ready = NotReady
page-also-state-tainted = NotReady, 테인트 적용됨
page-also-value-unfinished = 끝까지 안 됨
page-also-value-paused = 일시 중지됨
page-also-value-rolled-back = 롤백됨
page-also-value-no-update = 업데이트 없음
page-also-value-never-served = 서비스한 적 없음
page-also-value-not-simulated = 시뮬레이션 안 함
page-also-metric-time-to-heal = 복구 시간
page-also-metric-fewest-serving = 최소 응답 레플리카
page-also-metric-downtime = 중단 시간
page-also-metric-replica-time-lost = 잃은 레플리카 시간
page-also-metric-time-to-update = 업데이트 시간
page-also-metric-most-at-once = 최대 동시 태스크·파드
page-also-metric-created = 생성된 태스크·파드
page-also-metric-container-starts = 컨테이너 시작 횟수
page-also-metric-completions = 완료 횟수
page-also-metric-serving-at-end = 종료 시 응답 레플리카
page-also-metric-per-node = 종료 시 노드별 개수
page-also-metric-requests-sent = 보낸 요청
page-also-metric-requests-lost = 잃은 요청
page-leader = 리더
page-no-leader = 없음
page-no-leader-note = 태스크가 교체되지 않음
page-term = 임기 { $term }
page-reign = { $name }, 임기 { $term }
page-running-of = { $wanted }개 중 { $running }개 실행
page-alive = 실제 { $alive }개, 기록 { $listed }개
page-alive-note = 주황색: 원하는 상태와 기록이 모두 실행 중
page-latency = { $name } 응답 시간
page-latency-note = p50 { $p50 }, p90 { $p90 }; 로그 눈금
page-latency-none = 응답 없음
page-requests-to = { $to } 대상 요청
page-rate = { $failed ->
        [0] 초당 { $sent }건
       *[other] 초당 { $sent }건, { $failed }건 실패
    }
page-lost-by = { $cause } { $count }건
page-curls = { $failed ->
        [0] { $sent }건
       *[other] { $sent }건 중 { $failed }건 실패
    }

## The descriptions of the library's scenarios. The English ones are in the scenario files.

about-all-on-the-manager = 워커 두 대가 모두 꺼진 상태에서 하나뿐인 매니저가 재부팅됩니다. Ready인 다른 노드가 없으므로 모든 태스크가 매니저에서 실행됩니다.
about-anonymous-volume = 서비스가 정확히 그 경로에 마운트하지 않는 한, 이미지의 VOLUME은 태스크마다 새로 만들어집니다.
about-asymmetric-partition = 메시지가 한 방향으로만 전달됩니다. 아무것도 받지 못하는 팔로워는 선거에서 이길 수 없고, 아무것도 받지 못하는 리더는 물러납니다.
about-availability-tour = Pause 상태의 노드는 기존 태스크를 유지하지만 새 태스크는 받지 않습니다. Drain 상태의 노드는 모든 태스크를 잃습니다. 태스크는 되돌아오지 않습니다.
about-bad-image-pauses = 새 버전이 시작 1초 뒤에 비정상 종료됩니다. 슬롯 두 개가 고장 난 채 업데이트가 일시 중지되지만, 그렇다고 서비스가 그대로 멈춰 있지는 않습니다.
about-bad-image-rolls-back = 잘못된 업데이트가 자동으로 롤백됩니다. 임계값은 업데이트가 필요했던 슬롯을 기준으로 하며, 롤백하면 이전 스펙이 소진됩니다.
about-bad-node-avoided = 5분 안에 다섯 번 실패하면 스케줄러는 다른 노드를 우선합니다. 그 노드가 제외되는 것은 아니며 실패 기록도 곧 만료됩니다.
about-classic-random = 독립형 Swarm의 random 전략입니다. 필터를 통과한 엔진 중 하나를 고르며, 어느 것인지는 시드가 정합니다.
about-classic-spread = 독립형 Swarm의 spread 전략입니다. 태스크 수가 아니라 예약된 리소스의 비율로 가장 한가한 엔진을 고릅니다.
about-classic-strategies = 스웜 모드의 전신인 독립형 Swarm의 binpack 전략입니다. 엔진 하나를 채운 뒤에 다음 엔진을 사용합니다.
about-constraints-and-labels = 제약 조건은 엄격하며 실행 중인 태스크에도 적용됩니다. 노드에서 레이블을 지우면 태스크가 축출됩니다.
about-crash-loop = 프로그램이 시작하자마자 비정상 종료됩니다. 기본 설정에서 Swarm은 일정한 간격으로 끝없이 재시작합니다. 시도 횟수를 제한하면 멈추지만, 시간 창이 너무 짧으면 소용없습니다.
about-data-left-behind = Swarm은 태스크를 옮겨도 볼륨은 옮기지 않습니다. 데이터베이스가 빈 볼륨으로 다시 실행됩니다.
about-data-path-port = 오버레이 네트워크에 5789 포트를 쓰는 스웜입니다. 4789를 막으면 아무 변화가 없고, 5789를 막으면 라우팅 메시가 끊깁니다.
about-database-major-upgrade = 새 메이저 버전은 이전 버전의 파일을 읽지 못해, 업데이트를 롤백할 때까지 계속 종료됩니다.
about-delay-and-parallelism = 업데이트에 걸리는 시간은 parallelism, delay, monitor 값으로 정해집니다.
about-disk-full = 워커의 디스크에 이어 매니저의 디스크가 가득 찹니다. 워커는 기존 태스크를 계속 실행하면서 새 태스크를 거부하고, 매니저는 공간이 생길 때까지 멈춥니다.
about-drain-for-maintenance = 노드를 드레인하면 태스크를 한꺼번에 중지한 뒤에 대체 태스크를 시작합니다. 레플리카가 하나인 서비스는 그동안 중단됩니다.
about-drained-node-still-answers = 드레인된 노드는 태스크를 실행하지 않지만 요청은 계속 전달합니다. 사용자는 호스트가 꺼져야 비로소 영향을 받습니다.
about-encrypted-overlay-blocked = 방화벽이 ESP를 버립니다. 암호화된 네트워크에서는 노드 간 요청이 시간 초과되고, 일반 네트워크에서는 응답이 옵니다.
about-enough-managers = 리더와 워커 한 대를 잃은 뒤 서비스가 복구되려면 매니저가 세 대 이상이어야 합니다.
about-flapping-leader = 워커가 몇 분째 죽어 있는데도 태스크가 교체되지 않습니다. 리더가 바뀔 때마다 처음부터 다시 기다리기 때문입니다.
about-force-new-cluster = 매니저 세 대 중 두 대를 영구히 잃습니다. 새 매니저가 참여할 때까지 남은 한 대가 전체 상태를 가지고 혼자 운영합니다.
about-force-rebalance = 워커가 다운되었다가 빈 상태로 돌아옵니다. 강제 업데이트로 서비스를 다시 모든 노드에 분산합니다.
about-global-follows-nodes = 노드가 복귀하고, 드레인되고, 다운되고, 일시 중지되는 동안 글로벌 서비스가 노드를 따라갑니다.
about-global-job = 잡이 노드마다 한 번씩 실행되는데, 노드 하나가 너무 늦게 활성화됩니다.
about-gossip-and-vxlan-blocked = 방화벽이 워커의 포트를 하나씩 막습니다. 모든 노드가 Ready이지만 서비스는 일부 노드에서만 응답합니다.
about-gpu-jobs-wait = 일반 리소스(generic resource)는 노드 운영자가 정의합니다. 스케줄러는 수량이나 이름으로 셀 뿐입니다.
about-healed-cut = 워커의 연결이 1분 동안 끊겼다가 복구됩니다. 계속 실행되던 태스크는 이미 교체되었으므로 중지됩니다.
about-healed-manager-disturbs = 매니저 한 대의 네트워크가 복구되자 갑자기 클러스터 전체에 리더가 없어집니다.
about-health-checks-need-each-other = 두 서비스의 헬스 체크가 서로를 호출합니다. 한쪽 체크를 끌 때까지 어느 쪽도 실행 상태가 되지 못합니다.
about-hello-scale-remove = 서비스는 원하는 상태이고, 태스크는 그 상태에 이르려는 시도이며, 컨테이너는 프로그램을 실행합니다. 셋은 서로 다른 시점에 바뀝니다.
about-history-limit = 이전 태스크를 몇 개 보관할지는 클러스터의 한도와 서비스의 재시작 시도 횟수에 따라 달라집니다.
about-host-out-of-memory = 작은 서비스에서 메모리가 샙니다. 호스트의 메모리가 바닥나자 커널이 옆에 있던 데이터베이스를 종료합니다.
about-host-port-one-per-node = host 모드의 포트는 메모리처럼 노드의 리소스입니다. 한 번에 태스크 하나만 쓸 수 있습니다.
about-how-many-managers = 매니저 두 대는 한 대보다 안전해 보입니다. 하지만 둘 중 하나만 고장 나도 과반수가 깨져 아무것도 바꿀 수 없습니다.
about-hundred-nodes-mesh = 노드 100대가 게시된 포트 하나를 공유합니다. 먼저 워커가, 이어서 컨테이너가 죽습니다. 로드 밸런서는 컨테이너의 종료를 훨씬 빨리 알게 됩니다.
about-hundred-nodes = 노드 100대와 태스크 1,000개도 작은 클러스터처럼 동작합니다. 업데이트만 오래 걸립니다.
about-image-cannot-be-pulled = 이미지를 받지 못한 태스크는 거부되고 재시작 지연 뒤에 다시 시도됩니다. 다섯 번 실패하면 스케줄러는 이미지가 없는 노드를 피하고, 업데이트는 일시 중지됩니다.
about-isolated-worker = 워커의 연결이 끊깁니다. 몇 초라면 영향이 없지만, 1분이 지나면 연결이 복구될 때까지 태스크가 이중으로 실행됩니다.
about-join-blocked-2377 = 막힌 포트, 잘못된 주소, 한 방향으로만 통하는 연결 때문에 참여에 실패합니다. 클라이언트는 늦어도 20초 뒤에 포기하지만 엔진은 백그라운드에서 계속 시도할 수 있습니다.
about-join-tokens = 유출된 토큰을 교체합니다. 새 노드에는 새 토큰이 필요하고, 기존 노드는 제거할 때까지 남습니다.
about-keep-alive-clients = 레플리카를 두 배로 늘려도 연결을 유지하는 클라이언트는 새 레플리카를 쓰지 않습니다. 업데이트를 하면 다시 연결하게 됩니다.
about-kill-a-container = 컨테이너가 강제 종료됩니다. 그 슬롯에 새 태스크가 생기고, 재시작 지연 5초가 지나면 시작됩니다.
about-known-images = 호스트 이름이 없는 RabbitMQ는 데이터를 찾지 못하고, PostgreSQL 17은 16의 데이터를 읽지 못합니다.
about-kubernetes-crashing-update = 새 버전은 1초 뒤에 죽고 헬스 체크도 없습니다. Swarm은 업데이트를 멈추지만, Kubernetes는 시작할 때마다 성공으로 여깁니다.
about-kubernetes-drain = 노드를 드레인합니다. Swarm은 모든 태스크를 한꺼번에 멈추고, Kubernetes는 글로벌 레플리카를 남기며 중단 예산을 지킬 수 있습니다.
about-kubernetes-full-nodes = 가득 찬 노드에서 업데이트합니다. Swarm은 레플리카를 멈춰 자리를 만들고, Kubernetes는 추가 레플리카가 들어갈 자리를 기다립니다.
about-kubernetes-most-nodes-die = 노드 다섯 대 중 세 대가 멈춥니다. Swarm은 레플리카를 모두 교체하지만, Kubernetes는 네트워크를 의심해 축출을 멈춥니다.
about-kubernetes-never-healthy = 새 버전이 끝내 정상 상태가 되지 않습니다. Swarm은 롤백할 수 있지만, Kubernetes는 10분 뒤에 알리기만 합니다.
about-kubernetes-node-cut-off = 노드 하나가 잠시 단절됩니다. Swarm은 그 레플리카를 아예 옮기고, Kubernetes는 노드를 기다립니다.
about-kubernetes-node-dies = 레플리카 여섯 개 중 두 개가 있는 노드가 영영 멈춥니다. Swarm은 몇 초 만에, Kubernetes는 몇 분 뒤에 교체합니다.
about-kubernetes-scale-down = 노드 세 대의 레플리카 여섯 개를 세 개로 줄입니다. Swarm은 노드마다 하나씩 남기고, Kubernetes는 노드 하나를 자주 비웁니다.
about-kubernetes-unlike-nodes = CPU가 2개, 4개, 16개인 노드에 레플리카 열두 개를 둡니다. Swarm은 태스크 수를 세고, Kubernetes는 남은 자원도 따집니다.
about-kubernetes-unlike-zones = 한 영역에는 노드가 한 대, 다른 영역에는 세 대 있습니다. Swarm은 지시가 없으면 영역을 무시하고, Kubernetes는 영역에 걸쳐 분산합니다.
about-kubernetes-update = 기본 설정으로 업데이트합니다. Swarm은 레플리카를 하나씩 멈추고, Kubernetes는 새 레플리카 여러 개를 먼저 시작합니다.
about-leader-crash = 리더가 죽습니다. 서비스는 계속 실행되지만 리더에 있던 태스크는 늦게 교체됩니다.
about-leader-failover = 리더가 죽습니다. 나머지 매니저가 새 리더를 선출하고, 불필요하게 재시작되는 태스크 없이 명령이 다시 동작합니다.
about-leave-and-rejoin = 워커가 드레인 없이 탈퇴했다가 다시 참여합니다. 노드는 이름이 아니라 ID로 식별하므로 목록에 두 번 나옵니다. 두 번째에는 올바른 순서로 탈퇴합니다.
about-maintenance-round = 워커 네 대를 차례로 드레인합니다. 마지막 워커는 비게 되고, 강제 업데이트로 태스크를 다시 고르게 나눕니다.
about-manager-leaves-by-force = 강제로 탈퇴한 매니저도 과반수 계산에는 계속 포함됩니다. 강등해야만 멤버에서 빠집니다.
about-max-replicas-per-node = 노드당 레플리카 수를 제한하면 분리를 얻는 대신 가용성을 내줍니다. 한도를 넘는 레플리카는 노드를 함께 쓰지 않고 대기합니다.
about-memory-limit = 한도가 200 MB인데 캐시가 300 MB까지 커져, 한도를 올릴 때까지 거듭 강제 종료됩니다.
about-names-instead-of-addresses = 태스크가 교체되는 동안에도 서비스는 다른 서비스를 이름으로 찾습니다. 가상 IP는 그대로이고 태스크의 주소는 바뀝니다.
about-nginx-resolves-once = nginx는 시작할 때 이름을 조회합니다. 서비스의 가상 IP는 업데이트 뒤에도 유지되지만 태스크의 주소는 그렇지 않습니다.
about-no-rebalance-on-join = 새 노드는 새 태스크가 배치될 때까지 비어 있습니다. 레플리카를 늘렸다가 줄이면 균형이 절반쯤 회복됩니다.
about-one-node-swarm = 엔진 하나가 스웜을 만들고 서비스를 실행한 뒤 탈퇴합니다. 서비스는 스웜과 함께 사라집니다.
about-one-or-three-zones = 영역 전체에도, 개별 호스트에도 장애가 납니다. 세 영역에 분산된 서비스는 한 영역에만 있었다면 멈췄을 장애를 견딥니다.
about-one-replica-runs-twice = 데이터베이스의 노드와 매니저 사이의 연결이 끊깁니다. 하나뿐인 레플리카가 두 곳에서 실행되고, 두 컨테이너가 모두 공유 볼륨에 씁니다.
about-overload-after-node-loss = 사용률이 70 %인 레플리카 셋 중 하나가 노드를 잃습니다. 남은 둘이 부하를 감당하지 못해 응답 시간이 몇 초로 늘어납니다.
about-power-cut-cold-start = 모든 호스트의 전원이 나갔다가 동시에 부팅됩니다. 리더가 생기자마자 모든 서비스가 한꺼번에 시작됩니다.
about-promote-demote = 매니저 한 대가 다운된 동안 역할을 바꿉니다. 과반수를 깨는 강등은 거부되고, 리더는 먼저 자리를 넘깁니다.
about-proxies-without-a-leader = 매니저에 리더가 없는 동안 Traefik은 라우트를 유지하고, caddy-docker-proxy는 다음 폴링에서 라우트를 버립니다.
about-published-port-conflicts = ingress 모드의 포트는 클러스터 전체에 속합니다. 같은 포트를 게시하는 두 번째 서비스는 시작하기도 전에 거부됩니다.
about-quorum-lost = 매니저 세 대 중 두 대가 사라져 쿼럼을 잃습니다. 실행 중인 태스크는 계속 동작하지만 변경도 복구도 할 수 없습니다.
about-registry-token-expires = 서비스의 레지스트리 토큰이 만료된 뒤 워커가 다운됩니다. 업데이트로 새 토큰을 보낼 때까지 다른 워커는 이미지를 받지 못합니다.
about-replicated-job = 태스크 여섯 개를 두 개씩 실행하는 잡입니다. 실패한 태스크는 재시작되고, 강제 업데이트는 잡을 다시 실행하며, 잃어버린 노드의 태스크는 하루가 지나야 교체됩니다.
about-request-chain = 사용자는 web을, web은 api를, api는 db를 호출합니다. 하나뿐인 데이터베이스가 고장 나면 모두가 영향을 받습니다.
about-reservations-are-promises = 스케줄러는 예약량만 셉니다. 컨테이너의 실제 사용량은 보지 않습니다.
about-retry-storm = 5초 동안 몰린 요청이 대기열을 채웁니다. 클라이언트가 시간 초과 후 재시도하고, 그 재시도 때문에 과부하가 끝나지 않습니다.
about-rollback-is-not-certain = 같은 잘못된 업데이트를 두 번 실행합니다. 첫 번째는 롤백되지만, 두 번째에는 도중에 리더가 죽고 새 리더가 업데이트를 완료합니다.
about-rollback-is-not-history = Swarm은 이전 스펙을 하나만 보관하고, 롤백은 둘을 맞바꿉니다. 스케일 조정이나 변경 없는 업데이트를 포함해 수락된 업데이트는 모두 한 단계로 칩니다.
about-rolling-update-defaults = 기본 설정에서 업데이트는 슬롯을 하나씩 교체하며, 이전 태스크를 중지한 뒤에 새 태스크를 시작합니다.
about-rolling-update-under-load = 부하가 걸린 상태에서 레플리카 여섯 개를 두 개씩 교체합니다. 각 태스크가 중지되기 2초 전에 로드 밸런서에서 빠지므로 실패하는 요청이 없습니다.
about-routing-mesh-any-node = 모든 노드는 자기 태스크가 없어도 게시된 포트에서 응답하고, 요청을 모든 태스크에 차례로 분배합니다.
about-run-once-tasks = 태스크가 스스로 끝나는 서비스입니다. 끝난 태스크는 완료로 치며, 조건이 "none"이면 노드를 잃어도 교체되지 않습니다.
about-scaling-forgets-waiting-tasks = 스케일을 조정하면 서비스의 새 버전이 생깁니다. 스케줄러는 이전 버전의 대기 중인 태스크를 더 이상 재시도하지 않습니다.
about-secret-rotation = 스택의 비밀번호를 바꿉니다. 이전 시크릿은 쓰는 서비스가 없어진 뒤에 삭제할 수 있습니다.
about-shared-volume = 마운트에 NFS 익스포트 옵션을 넣으면 태스크가 어느 호스트에서든 자기 데이터를 찾습니다.
about-shop = Traefik 뒤에서 워커와 데이터베이스를 갖춘 쇼핑몰이 업데이트, 드레인, 정전을 겪습니다. 프록시는 다시 폴링할 때까지 사라진 태스크로 요청을 보내고, 데이터베이스가 노드에 고정되어 있어 데이터는 보존됩니다.
about-single-replica-update = 레플리카가 하나이면 기본 업데이트는 중지와 시작에 걸리는 시간만큼 서비스를 중단시킵니다. start-first로 이를 피할 수 있습니다.
about-slow-database = 데이터베이스가 시작하는 데 20초가 걸립니다. 한 클라이언트는 그때까지 비정상 종료를 되풀이하고, 다른 클라이언트는 기다립니다.
about-slow-disk-leader = 리더의 디스크가 느립니다. 지연이 짧으면 쓰기만 느려지고, 길면 팔로워가 새 리더를 선출합니다.
about-slow-image-pull = 새 버전을 받는 데 90초가 걸립니다. stop-first에서는 그동안 레플리카 하나가 비고, start-first이거나 이미지가 이미 있으면 비지 않습니다.
about-spread-evenly = 다음 레플리카는 그 서비스의 태스크가 가장 적은 노드로 갑니다. 같으면 전체 태스크 수로 정합니다.
about-spread-or-binpack = 작은 태스크가 클러스터의 절반을 예약합니다. spread는 큰 태스크가 들어갈 노드를 남기지 않고, binpack은 노드를 통째로 비워 둡니다.
about-stack-voting-app = 파일 하나에서 나온 서비스 다섯 개가 depends_on과 상관없이 함께 시작됩니다. 다시 배포하면 달라진 부분만 바뀝니다.
about-staggered-boot = 정전 뒤에 호스트가 20초 간격으로 하나씩 부팅됩니다. 먼저 켜진 호스트가 모든 태스크를 받아 계속 가지고 있습니다.
about-stale-backends = 태스크가 어떻게 끝났는지에 따라, 길게는 몇 초 동안 요청이 죽은 태스크로 갈 수 있습니다.
about-start-first-continue-trap = 실패 동작이 "continue"인 start-first 업데이트로 고장 난 버전을 배포하면 유일하게 동작하던 태스크가 중지됩니다. "pause"이면 그 태스크는 계속 실행됩니다.
about-subnet-full = New 상태에 머무는 태스크는 주소나 포트를 기다리는 중입니다. 그 전에는 스케줄러가 다루지 않습니다.
about-subnet-overlaps-hosts = 호스트와 사무실이 ingress 네트워크와 같은 10.0.0.0/24에 있습니다. 사무실의 클라이언트는 시간 초과되고 나머지는 응답을 받습니다.
about-three-node-lab = 호스트 세 대가 하나의 클러스터가 됩니다. 같은 명령이 매니저에서는 동작하고 워커에서는 거부됩니다.
about-three-or-five-managers = 호스트는 한 달에 한 번쯤 고장 나고, 수리에 하루가 걸립니다. 매니저 셋이면 쿼럼을 잃을 상황에서도 다섯이면 유지합니다.
about-traefik-labels = 정상 실행 중인 서비스 다섯 개 중 Traefik이 닿는 것은 하나뿐입니다. 나머지의 레이블에서 무엇이 잘못되었는지 기록이 알려 줍니다.
about-traefik-update = Traefik 뒤에서는 start-first와 헬스 체크를 써도 요청을 잃습니다. 폴링 간격보다 오래 계속 응답하는 프로그램은 잃지 않습니다.
about-two-writers = start-first에서는 이전 태스크와 새 태스크가 볼륨 하나를 동시에 씁니다. 잠금이 있으면 업데이트가 멈추고, 없으면 데이터가 손상됩니다.
about-udp-sticks = UDP 포트를 유지하는 클라이언트는 수신 노드가 종료를 알게 될 때까지 죽은 백엔드에도 계속 묶여 있습니다. 새 포트에서 보낸 데이터그램은 다른 백엔드로 갑니다.
about-unhealthy-replaced = 프로세스는 실행 중이지만 응답하지 않습니다. 헬스 체크가 이를 감지해 태스크가 교체됩니다.
about-update-on-top-of-update = 업데이트 도중의 변경입니다. 스케일을 조정하면 parallelism이 1인데도 슬롯 두 개가 동시에 중지되고, 더 새로운 이미지는 아직 실행 전인 태스크를 교체합니다.
about-update-stalls = 첫 번째로 새 이미지를 받던 노드가 죽습니다. 모든 태스크가 실행 중인데도 업데이트는 몇 시간 동안 "in progress"로 남습니다.
about-vip-or-dnsrr = 주소를 캐시하는 클라이언트는 가상 IP에서는 잘 동작하지만 DNS 라운드 로빈에서는 실패합니다.
about-volume-keeps-its-options = 드라이버 옵션을 바꾸면 태스크는 교체되지만, 이미 있는 볼륨은 만들어질 때의 옵션을 유지합니다.
about-who-dies-on-scale-down = 노드 세 대에 1, 2, 3개씩 있는 레플리카 여섯 개를 차례로 줄입니다. 가장 붐비는 노드의 태스크가 먼저, 아직 실행 전인 태스크가 실행 중인 태스크보다 먼저 제거됩니다.
about-why-pending = 대기 중인 태스크는 기다리는 이유를 보여 줍니다. 각 노드는 처음 걸린 필터에서 한 번만 집계됩니다.
about-worker-crash = 호스트의 전원이 나갑니다. Swarm은 하트비트를 세 번 놓친 뒤에 알아차리고, 호스트가 돌아와도 태스크는 되돌아오지 않습니다.
about-worker-failure = 워커의 전원이 나갑니다. 하트비트를 세 번 놓치면 그 태스크는 다른 노드에서 교체됩니다.
about-year-of-failures = 호스트 여섯 대가 저마다 한 달에 한 번쯤 고장 나는 1년입니다. 레플리카가 둘인 서비스의 가용성은 9가 몇 개일까요?
about-zero-downtime-recipe = 레플리카 하나가 부팅에 4초, 요청 하나에 최대 3초를 씁니다. 같은 업데이트를 네 가지 방식으로 실행해 중단을 피하는 법을 보여 줍니다.
about-zone-loss-headroom = 영역 하나를 잃습니다. 다른 영역에 여유가 있는 만큼 태스크가 교체되고 나머지는 대기합니다.
about-zone-partition = 데이터 센터 사이의 연결이 끊깁니다. 과반수가 있는 쪽은 계속 동작하고, 반대쪽은 실행 중인 태스크를 유지합니다.
about-zones-spread = 배치 선호 설정은 노드가 아니라 영역 사이의 균형을 맞추며, 태스크를 배치할 때만 적용됩니다. 장애 뒤에 태스크는 되돌아오지 않습니다.

serve-about = docker와 다른 클라이언트가 접속하는 클러스터입니다.

## The Loop view: its rows

loop-row-wanted = 원하는 상태
loop-row-recorded = 기록된 상태
loop-row-real = 실제 상태
loop-row-requests = 요청
loop-note-removed = 삭제된 서비스
loop-note-recorded = 매니저가 아는 것
loop-note-real = 호스트의 컨테이너
loop-note-requests = 사용자가 받는 응답
loop-note-no-requests = 지금은 요청 없음
loop-note-not-kept = 이 시점은 보관 안 됨
loop-nothing-wanted = 원하는 태스크가 없습니다.
loop-nothing-recorded = 활성 상태로 기록된 태스크가 없습니다.
loop-nothing-real = 실행 중인 컨테이너가 없습니다.
loop-nothing-requests = 응답할 태스크가 없습니다.
loop-no-requests = 이 서비스로 보내는 요청이 없습니다.
loop-empty-title = 서비스가 없습니다
loop-empty = 서비스를 만들면 원하는 상태, 매니저가 기록한 상태, 실제 상태를 여기서 비교할 수 있습니다. `docker service create --name web --replicas 3 --publish 8080:80 nginx` 명령으로 만들어 보세요.
loop-service = 서비스
loop-service-short = { $name } (태스크 부족)
loop-names = { $first } 외 { $more }개
loop-tasks = 태스크 { $count }개
loop-nodes = 노드 { $count }대
loop-count = { $count }개
loop-rate = { $count }건/초
loop-part = { $all }건 중 { $lost }건
loop-slot = 슬롯 { $slot }

## Tiles. They have room for about twelve letters.

loop-tile-no-task = 태스크 없음
loop-tile-no-container = 없음
loop-tile-given-up = 포기됨
loop-tile-to-stop = 중지 예정
loop-tile-node-down = 노드 Down
loop-tile-old = 이전 버전
loop-tile-old-spec = 이전 스펙
loop-tile-no-power = 전원 꺼짐
loop-tile-stale = Running이지만 사라짐
loop-tile-lost = 사라짐
loop-tile-exited = 종료 코드 { $code }
loop-tile-frozen = 멈춤
loop-tile-unhealthy = unhealthy
loop-tile-stopping = 중지 중
loop-tile-pulling = 이미지 받는 중
loop-tile-pulled = 이미지 받음
loop-tile-created = 생성됨
loop-tile-checking = 헬스 체크 중
loop-tile-running = 실행 중
loop-tile-ghost = 포기됐지만 실행 중
loop-tile-answered = 응답
loop-tile-requests-lost = 실패
loop-tile-no-answer = 응답 없음
loop-tile-listed = 목록에 있음
loop-tile-not-listed = 목록에 없음
loop-tile-no-requests = 요청 없음

## Requests that are lost before a task is chosen

loop-unrouted-refused = 초당 { $count }건은 태스크에 닿기 전에 거부됩니다.
loop-unrouted-black-hole = 초당 { $count }건은 태스크에 닿기 전에 사라집니다.
loop-unrouted-reset = 초당 { $count }건은 태스크에 닿기 전에 연결이 끊깁니다.
loop-unrouted-timeout = 초당 { $count }건은 태스크에 닿기 전에 시간이 초과됩니다.
loop-unrouted-entry-down = 초당 { $count }건은 응답 없는 진입 노드로 가서 실패합니다.
loop-unrouted-unresolved = 초당 { $count }건은 이름을 찾지 못해 실패합니다.
loop-late = 초당 { $count }건은 응답이 지연됩니다.
loop-late-after-dead = 초당 { $count }건은 죽은 태스크로 먼저 갑니다.

## The loops

loop-name-orchestrator = 오케스트레이터
loop-name-updater = 업데이터
loop-name-allocator = 할당기
loop-name-scheduler = 스케줄러
loop-name-agents = 에이전트
loop-name-dispatcher = 디스패처
loop-name-gossip = 가십
loop-about-orchestrator = 리더에서 동작합니다. 기록이 스펙과 같아질 때까지 태스크를 만들거나 끝냅니다.
loop-about-updater = 오케스트레이터의 일부입니다. 이전 버전의 태스크를 슬롯별로 교체합니다.
loop-about-allocator = 리더에서 동작합니다. 새 태스크에 주소를 할당합니다.
loop-about-scheduler = 리더에서 동작합니다. 새 태스크를 실행할 노드를 고릅니다.
loop-about-agents = 노드마다 하나씩 동작합니다. 컨테이너를 시작하고 중지하며 상태를 보고합니다.
loop-about-dispatcher = 리더에서 동작합니다. 에이전트의 보고를 기록하고, 소식이 없는 노드를 Down으로 표시합니다.
loop-about-gossip = 매니저 없이 노드끼리 동작합니다. 어떤 태스크가 응답할 수 있는지 각 로드 밸런서에 알립니다.
loop-no-quorum = 쿼럼이 없습니다(매니저 { $all }대 중 { $running }대 동작). 기록을 바꿀 수 없습니다.
loop-no-leader = 리더가 없어서 기록을 바꿀 수 없습니다.
loop-rests = 쿼럼을 갖춘 리더가 있어야 동작합니다.
loop-removed = 서비스가 삭제되어 태스크도 정리됩니다.
loop-agrees = { $wanted }개를 원하고 { $wanted }개가 기록되어 있습니다. 할 일이 없습니다.
loop-global = 조건에 맞는 노드마다 하나씩, 모두 { $wanted }개입니다. 할 일이 없습니다.
loop-differs = { $wanted }개를 원하는데 기록에는 { $usable }개가 있습니다.
loop-sleeps = { $wanted }개를 원하고 { $usable }개를 쓸 수 있지만 조치하지 않았습니다.
loop-job-stuck = { $names } 태스크가 Down인 노드에 있지만 교체되지 않습니다.
loop-update-starts = { $wanted }개 중 { $done }개 완료. 새 { $names } 태스크가 실행되기를 기다립니다.
loop-unusable = { $wanted }개를 원하는데 { $usable }개만 쓸 수 있습니다. 나머지는 포기합니다.
loop-not-replaced = 재시작 정책에 따라 { $names } 태스크를 교체하지 않습니다.
loop-restart-delay = { $names } 재시작 지연: { $left }초 남았습니다.
loop-old-task = { $names }: 이전 태스크가 멈추기를 최대 { $left }초 더 기다립니다.
loop-update = 슬롯별로 업데이트합니다. { $wanted }개 중 { $done }개가 새 버전입니다.
loop-rollback = 롤백 중입니다. { $wanted }개 중 { $done }개가 이전 버전으로 실행 중입니다.
loop-update-stops = { $wanted }개 중 { $done }개 완료. 이전 { $names } 태스크가 멈추기를 기다립니다.
loop-update-delay = { $wanted }개 중 { $done }개 완료. 업데이트 지연이 { $left }초 남았습니다.
loop-update-monitor = 새 태스크가 실패하는지 { $left }초 더 지켜봅니다.
loop-update-paused = 태스크가 실패해 일시 중지했습니다. { $wanted }개 중 { $done }개 완료.
loop-job = 태스크 { $wanted }개 중 { $done }개가 완료되었습니다.
loop-job-done = { $wanted }개가 모두 완료되어 잡이 끝났습니다.
loop-refused = { $names }에 맞는 노드가 없습니다.
loop-chooses = { $names } 태스크를 실행할 노드를 찾습니다.
loop-allocates = { $names } 태스크가 주소 할당을 기다립니다.
loop-placed = { $names } 태스크를 { $hosts }에 배치합니다.
loop-none-waits = 노드를 기다리는 태스크가 없습니다.
loop-see-why = 이유 보기
loop-unhealthy = { $names } 태스크가 헬스 체크에 실패했습니다.
loop-pulling = { $names }의 이미지를 받고 있습니다.
loop-pulling-for = { $names }의 이미지를 받는 중: { $left }초 남았습니다.
loop-checking = { $names } 태스크가 아직 헬스 체크를 통과하지 못했습니다.
loop-checking-for = { $names } 태스크가 { $left }초 뒤에 첫 헬스 체크를 통과합니다.
loop-stopping = { $names } 태스크를 중지하고 있습니다.
loop-stopping-for = { $names } 중지 중: { $left }초 남았습니다.
loop-ghost = 이전 { $names } 태스크가 매니저와 끊긴 { $hosts }에서 계속 실행됩니다.
loop-unmanaged = { $names } 태스크는 기록상 끝났지만 { $hosts }에서 실행 중입니다.
loop-exited = { $names } 태스크가 끝났지만 아직 기록되지 않았습니다.
loop-to-stop = 이전 { $names } 태스크를 곧 중지합니다.
loop-starts = { $hosts }에서 { $names } 태스크를 준비하고 있습니다.
loop-held = { $names } 태스크는 준비됐지만 아직 시작할 수 없습니다.
loop-agent-off = { $names }의 에이전트는 호스트와 함께 꺼져서 아무것도 보고하지 못합니다.
loop-agent-down = { $names }의 에이전트는 엔진과 함께 종료되어 아무것도 보고하지 못합니다.
loop-agent-frozen = { $names }의 에이전트가 멈춰 있어 아무것도 보고하지 못합니다.
loop-all-run = 배정된 컨테이너가 모두 실행 중입니다.
loop-none-assigned = 실행할 컨테이너가 없습니다.
loop-heartbeat = { $host }의 하트비트가 없습니다. 제한 시간이 { $left }초 남았습니다.
loop-heartbeat-down = { $host }의 하트비트가 없습니다. { $left }초 뒤에 Down이 됩니다.
loop-registration = { $host } 노드가 새 리더에 등록하지 않았습니다. 제한 시간이 { $left }초 남았습니다.
loop-registration-down = { $host } 노드가 새 리더에 등록하지 않았습니다. { $left }초 뒤에 Down이 됩니다.
loop-more-nodes = 다른 노드 { $more }대도 소식이 없습니다.
loop-silent = { $names }의 하트비트가 없지만 기록은 아직 Ready입니다.
loop-unknown = { $names } 노드가 등록하기를 기다립니다.
loop-down = { $names } 노드는 Down 상태입니다.
loop-on-time = 모든 하트비트가 제때 도착합니다.
loop-reach-none = 게시된 포트도 네트워크도 없어 로드 밸런서가 필요 없습니다.
loop-reach-host = host 모드 포트는 그 노드의 태스크로 바로 이어집니다.
loop-reach-dnsrr = dnsrr에서는 로드 밸런서 대신 DNS가 태스크를 알려 줍니다.
loop-no-balancer = 이 시점의 로드 밸런서 정보가 없습니다.
loop-none-listed = 로드 밸런서의 목록이 비어 있습니다.
loop-drops = { $host }의 백엔드에서 { $left }초 뒤에 { $names } 태스크가 빠집니다.
loop-lists-dead = { $host }의 로드 밸런서에 { $names } 태스크가 아직 남아 있습니다.
loop-lacks = { $host }의 로드 밸런서에 { $names } 태스크가 없습니다.
loop-lists = { $host }의 로드 밸런서에 실행 중인 태스크 { $count }개가 있습니다.

## The log

loop-log = Raft 로그(최신순)
loop-log-empty = 이 서비스에 관한 항목이 아직 없습니다.
loop-log-node-status-ready = { $names } Ready 상태
loop-log-node-status-down = { $names } Down 상태
loop-log-node-status-unknown = { $names } 재등록 필요
loop-log-node-status-disconnected = { $names } Disconnected 상태
loop-log-node-availability-active = { $names } active로 변경
loop-log-node-availability-pause = { $names } pause로 변경
loop-log-node-availability-drain = { $names } drain으로 변경
loop-log-node-updated = { $names } 노드 정보 변경
loop-log-node-removed = { $names } 노드 삭제
loop-log-service-created = { $names } 서비스 생성
loop-log-service-updated = { $names } 스펙 변경
loop-log-service-removed = { $names } 서비스 삭제
loop-log-service-status-updating = 업데이트 시작
loop-log-service-status-paused = 업데이트 일시 중지
loop-log-service-status-completed = 업데이트 완료
loop-log-service-status-rollback-started = 롤백 시작
loop-log-service-status-rollback-paused = 롤백 일시 중지
loop-log-service-status-rollback-completed = 롤백 완료
loop-log-task-created = { $names } 생성
loop-log-task-replaced = { $names } 교체
loop-log-task-pending = { $names } 할당 완료
loop-log-task-refused = { $names } 맞는 노드 없음
loop-log-task-assigned = { $names } 노드 배정
loop-log-task-ready = { $names } 준비 완료
loop-log-task-running = { $names } 실행 중
loop-log-task-complete = { $names } 완료
loop-log-task-shutdown = { $names } 중지됨
loop-log-task-failed = { $names } 실패
loop-log-task-rejected = { $names } 거부됨
loop-log-task-orphaned = { $names } Orphaned 상태
loop-log-task-to-start = { $names } 시작 허가
loop-log-task-to-stop = { $names } 중지 지시
loop-log-task-to-remove = { $names } 제거 지시
loop-log-task-removed = { $names } 이력에서 삭제

## Explanations. Commands and flags stand between backticks.

loop-why-calm-title = 할 일이 없습니다
loop-why-calm = 각 루프는 이웃한 두 줄을 비교하고, 서로 다를 때만 움직입니다.
loop-why-busy-title = 누가 지휘할까요?
loop-why-busy = 루프는 서로에게 명령하지 않습니다. 각자 차이를 발견하면 한 단계를 처리하고, 그 결과가 다음 루프를 깨웁니다.
loop-why-stale-title = 왜 교체하지 않을까요?
loop-why-stale = 오케스트레이터는 컨테이너를 직접 보지 않고 기록만 읽습니다. 기록에서는 아직 실행 중입니다. `docker service ls`도 같은 기록을 보여 줍니다.
loop-why-record-title = 왜 지금일까요?
loop-why-record = 마지막 항목이 기록을 바꿨고, 그 변화가 오케스트레이터를 깨웠습니다.
loop-why-sleeps-title = 왜 조치하지 않을까요?
loop-why-sleeps = 오케스트레이터는 주기적으로 확인하지 않습니다. 서비스 업데이트 같은 변경이 깨울 때만 비교합니다.
loop-why-quorum-title = 왜 아무 일도 없을까요?
loop-why-quorum = 모든 변경은 매니저 과반수가 저장해야 합니다. 컨테이너와 가십은 계속 동작하지만 아무것도 복구되지 않습니다.
loop-why-leader-title = 왜 아무 일도 없을까요?
loop-why-leader = 제어 루프는 리더에서만 동작합니다. 리더가 선출될 때까지 컨테이너와 가십은 계속 동작하지만 아무것도 복구되지 않습니다.
loop-why-restart-title = 왜 기다릴까요?
loop-why-restart = 기다리지 않으면 곧바로 죽는 프로그램이 쉴 새 없이 재시작됩니다. 이 시간은 `--restart-delay`로 정합니다.
loop-why-old-task-title = 왜 기다릴까요?
loop-why-old-task = 한 슬롯이 두 번 실행되지 않게 하려는 것입니다. 새 태스크는 이전 태스크가 멈추거나 1분이 지나면 시작합니다.
loop-why-pending-title = Pending 태스크는 어떻게 될까요?
loop-why-pending = 기록에는 남아 있으므로 오케스트레이터는 할 일이 없습니다. 모든 필터를 통과하는 노드가 생겨야 기다림이 끝납니다.
loop-why-ghost-title = 왜 아직 실행 중일까요?
loop-why-ghost = Down은 하트비트가 오지 않는다는 뜻이지 노드가 멈췄다는 뜻이 아닙니다. 에이전트는 새 지시를 받을 때까지 컨테이너를 유지합니다.
loop-why-health-title = 헬스 체크가 있으면 무엇이 다를까요?
loop-why-health = 체크를 통과해야 Running이 되고 요청을 받습니다. 계속 실패하면 에이전트가 태스크를 끝냅니다.
loop-why-update-title = 왜 한꺼번에 바꾸지 않을까요?
loop-why-update = 태스크는 바뀌지 않고 새 태스크가 슬롯을 이어받습니다. 나머지가 계속 응답하도록 `--update-parallelism`만큼씩 교체합니다.
loop-why-rollback-title = 롤백이란 무엇일까요?
loop-why-rollback = 직전 스펙으로 돌아가는 업데이트입니다. 이미 그 스펙과 같은 태스크는 그대로 둡니다.
loop-why-monitor-title = 왜 아직 완료가 아닐까요?
loop-why-monitor = 새 태스크가 시작 직후에 실패하면 업데이트 실패로 셉니다. 지켜보는 시간은 `--update-monitor`로 정합니다.
loop-why-paused-title = 왜 계속하지 않을까요?
loop-why-paused = 새 태스크가 너무 많이 실패해서 나머지 슬롯은 그대로 둡니다. `docker service update`를 다시 하거나 롤백하면 풀립니다.
loop-why-heartbeat-title = 왜 바로 Down이 아닐까요?
loop-why-heartbeat = 리더는 죽은 노드와 느린 노드를 구별할 수 없습니다. 그래서 하트비트 주기를 몇 번 기다린 뒤에야 포기합니다.
loop-why-gossip-title = 로드 밸런서에는 누가 알릴까요?
loop-why-gossip = 매니저 없이 노드끼리 알립니다. 소식이 닿기 전까지는 응답할 수 없는 태스크로도 요청이 갑니다.
loop-why-policy-title = 왜 교체하지 않을까요?
loop-why-policy = 슬롯에 새 태스크를 만들지는 `--restart-condition`과 `--restart-max-attempts`가 결정합니다.
loop-why-stop-title = 태스크는 어떻게 멈출까요?
loop-why-stop = 프로그램에 시그널을 보냅니다. `--stop-grace-period`가 지나도 실행 중이면 강제로 종료합니다.
loop-why-job-title = 잡은 무엇이 다를까요?
loop-why-job = 잡의 태스크는 끝나는 것이 목표입니다. 종료 코드 0으로 끝나면 완료로 세고 교체하지 않습니다.

## The Placement view

place-task = 태스크
place-choice-waits = { $task }, 대기 중
place-empty-title = 보여 줄 배치가 없습니다
place-empty = 스케줄러가 태스크를 배치하면 노드마다 어떤 평가를 받았는지 여기에 나옵니다.
place-earlier = 지금까지의 결정은 실행 전에 내려졌거나 보관되지 않았습니다. 길거나 큰 실행에서는 최근 결정만 보관합니다.
place-not-captured = 이 실행은 스케줄러의 결정을 보관하지 않았습니다.
place-not-created = { $task } 태스크는 아직 없습니다.
place-before-run = { $task } 태스크는 실행이 시작되기 전에 배치되었습니다.
place-not-kept = { $task }에 대한 결정은 보관되지 않았습니다. 길거나 큰 실행에서는 일부만 보관합니다.
place-undecided = 지금까지 { $task }에 대한 결정이 없습니다.
place-decided = 결정 시각 { $time }
place-placed = { $task } 태스크는 { $node }에 배치됩니다.
place-refused = { $task }에 맞는 노드가 없습니다.
place-refused-why = 노드는 처음 통과하지 못한 필터에서 탈락합니다: { $reasons }.
place-rejects = { $filter }에서 { $count }대
place-refused-own = { $task } 태스크는 { $node }에서 실행할 수 없습니다.
place-refused-own-why = 이 노드용으로 만든 태스크라서 다른 노드는 검토하지 않습니다.
place-won-confirmed = 이 노드용으로 만든 태스크라서 스케줄러는 필터만 확인합니다.
place-won-only-node = 필터를 통과한 노드가 이것뿐입니다.
place-won-branch = 이번에는 { $branch } 차례입니다.
place-won-only-in-branch = 그중에서 필터를 통과한 노드는 이것뿐입니다.
place-won-failures = { $rival }에서는 { $service } 태스크가 너무 자주 실패했습니다.
place-won-tasks-of-service = { $node }의 { $service } 태스크가 { $own }개로, { $rival }의 { $other }개보다 적습니다.
place-won-tasks = { $node }의 { $service } 태스크 수는 { $rival } 노드와 같지만, 전체 태스크가 { $own }개로 { $other }개보다 적습니다.
place-won-tie = { $node } 노드는 { $rival } 노드와 동점입니다. 시뮬레이터는 먼저 가입한 노드를 고르지만, 실제 스웜은 어느 쪽이든 고를 수 있습니다.
place-won-tie-random = { $node } 노드는 { $rival } 노드와 동점이어서 시드로 정했습니다. 실제 스웜은 어느 쪽이든 고를 수 있습니다.
place-won-tie-stays = 지금은 { $node } 노드와 { $rival } 노드가 동점입니다. 바로 앞 태스크도 이 노드가 받았고, 함께 배치되는 태스크는 다음 순서의 노드가 더 나아질 때까지 같은 노드로 갑니다.
place-won-tie-turn = { $node } 노드는 { $rival } 노드와 동점입니다. 함께 배치되는 태스크는 미리 정한 노드 순서를 따르며, 이번에는 { $node } 차례입니다.
place-won-order = 지금은 { $rival }의 수치가 더 좋지만, 함께 배치되는 태스크는 첫 태스크 때 정한 노드 순서를 따릅니다.
place-won-classic = 순위를 다르게 매기는 독립형 Swarm의 전략이 고른 노드입니다.
place-funnel = 필터마다 남는 노드
place-nodes = 노드 { $count }대
place-in-swarm = 스웜 전체
place-own-node = 지정된 노드
place-left = { $count }대 남음
place-ranking = 순위
place-ranking-by = 태스크가 적은 순
place-ranking-classic = 클래식 전략
place-filter-ready = 상태
place-filter-resources = 리소스
place-filter-plugins = 플러그인
place-filter-constraints = 제약 조건
place-filter-platform = 플랫폼
place-filter-host-ports = 호스트 포트
place-filter-max-replicas = 최대 레플리카
place-filter-volumes = 볼륨
place-per-node = 노드당 { $most }개
place-table = 결정 시점의 노드
place-column-node = 노드
place-column-filters = 필터
place-column-branch = { $label } (태스크)
place-column-failures = 실패
place-column-own = { $service } 태스크
place-column-all = 전체 태스크
place-column-free = 예약되지 않은 양
place-column-labels = 레이블
place-free-about = 실제 사용량이 아니라 예약량만 계산합니다. 스웜 모드의 순위에는 영향을 주지 않습니다.
place-branch = { $value } ({ $count })
place-more-labels = 외 { $count }개
place-chosen = 선택됨
place-passes = 통과
place-also = 그 밖에: { $filters }
place-status = { $word } 상태
place-availability = 가용성이 { $word }
place-lacks-memory = { $needed } 필요, { $free } 남음
place-lacks-cpu = CPU { $needed }개 필요, { $free }개 남음
place-lacks-generic = { $kind } { $needed }개 필요, { $free }개 남음
place-lacks-resources = 예약할 리소스 부족
place-lacks-plugins = 필요한 플러그인 없음
place-lacks-volumes = 클러스터 볼륨 없음
place-constraint = { $constraint } 필요, 실제 값은 { $found }
place-constraint-unset = { $constraint } 필요, 값 없음
place-platform = 플랫폼이 { $platform }
place-port = 포트 { $ports } 사용 중
place-full = 최대 { $most }개 중 이미 { $count }개
place-unlisted = 표시하지 않은 노드 { $count }대 중 { $passing }대가 통과했습니다. 큰 클러스터에서는 상위 노드와 필터별 일부만 보관합니다.

## The Raft view

raft-none = 매니저가 없어 Raft 로그도 없습니다.
raft-none-help = docker swarm init을 실행하면 그 호스트가 첫 매니저가 됩니다. 그때부터 스웜의 모든 변경은 로그 항목이 되고, 과반수의 매니저가 저장해야 적용됩니다.
raft-leads = 임기 { $term }의 리더는 { $leader }입니다. 항목은 디스크 { $voters }개 중 { $quorum }개에 저장되어야 합니다.
raft-leads-alone = 투표 멤버는 { $leader } 하나뿐이어서, 항목은 이 디스크에 저장되면 바로 커밋됩니다.
raft-leads-without-quorum = 리더는 아직 { $leader }이지만 커밋할 수 없습니다. 매니저 { $voters }대 중 { $running }대만 실행 중이고, { $quorum }대가 필요합니다.
raft-two-leaders = 임기 { $term }의 리더는 { $leader }입니다. { $former }에서는 임기 { $formerTerm }의 종료를 아직 모릅니다.
raft-no-leader = 리더가 없습니다. 후보는 { $voters }표 중 { $quorum }표를 얻어야 합니다.
raft-no-quorum = 리더도 쿼럼도 없습니다. 매니저 { $voters }대 중 { $running }대가 실행 중이고, { $quorum }대가 필요합니다.
raft-message = 메시지
raft-previous-message = 이전 메시지
raft-next-message = 다음 메시지
raft-election = 선거
raft-previous-election = 이전 선거
raft-next-election = 다음 선거
raft-messages = 매니저 사이의 최근 메시지
raft-heartbeats = 리더의 하트비트가 타이머를 다시 시작시킵니다.
raft-time = { $time }초
raft-quiet = 지금까지는 하트비트뿐입니다. 하트비트가 도착할 때마다 팔로워의 타이머가 다시 시작됩니다.
raft-gap = { $from }초부터 { $to }초까지는 항목에 관한 메시지를 생략했고, 로그도 일부만 보여 줍니다.
raft-since = { $time }초 이전의 메시지, 타이머, 로그는 전부 또는 일부를 생략했습니다.

raft-role-follower = 팔로워, 임기 { $term }
raft-role-candidate = 후보, 임기 { $term }
raft-role-leader = 리더, 임기 { $term }
raft-not-manager = 매니저 아님
raft-stopped = 실행 중 아님
raft-timer-election = { $seconds }초 뒤 타임아웃
raft-timer-quorum = { $seconds }초 뒤 쿼럼 확인
raft-disk-ends = 마지막 항목 { $index }
raft-voted = { $host }에 투표함
raft-votes = { $votes }표, { $quorum }표 필요

raft-turn-starts = { $host }의 매니저가 시작됩니다.
raft-turn-stops = { $host }의 매니저가 멈춥니다.
raft-turn-times-out = { $host }의 타이머가 끝났습니다. 임기 { $term }의 후보가 되어 자신에게 투표합니다.
raft-turn-campaigns = { $host }에서 임기 { $term }의 선거를 시작하고 자신에게 투표합니다.
raft-turn-leads = { $host }의 득표가 과반수가 되어 임기 { $term }의 리더가 됩니다.
raft-turn-no-quorum = { $host }에 지난 확인 이후 과반수의 응답이 없어 리더에서 물러납니다.
raft-turn-follows = { $host }의 역할이 임기 { $term }의 팔로워로 바뀝니다.
raft-step-written = { $host }의 로그에 { $index }번 항목이 추가됩니다: { $what }.
raft-step-committed =
    { $count ->
        [1] { $last }번 항목이 커밋되었습니다.
       *[other] { $first }~{ $last }번 항목이 커밋되었습니다.
    }

raft-says-vote = “임기 { $term }에 저에게 투표해 주세요. 제 로그는 { $index }번까지 있습니다.”
raft-says-granted = “임기 { $term }에 당신에게 투표합니다.”
raft-says-denied = “임기 { $term }에는 당신에게 투표하지 않습니다.”
raft-says-append =
    { $count ->
        [1] “{ $last }번 항목을 저장하세요.”
       *[other] “{ $first }~{ $last }번 항목을 저장하세요.”
    }
raft-says-commit = “{ $index }번까지 제 로그와 같나요? { $commit }번까지는 커밋되었습니다.”
raft-says-accepted = “{ $index }번까지 당신의 로그와 같습니다.”
raft-says-newer-term = “당신의 임기는 끝났습니다. 저는 임기 { $term }에 있습니다.”
raft-says-rejected = “당신의 { $index }번 항목이 저에게는 없습니다.”
raft-says-heartbeat = “제가 임기 { $term }의 리더입니다.”
raft-says-snapshot = “{ $index }번까지의 스냅샷을 보냅니다.”
raft-says-handover = “리더를 넘깁니다. 지금 선거를 시작하세요.”
raft-fate-missing = 매니저에 도달하지 못합니다.
raft-fate-unsent = 연결이 없어 버려집니다.
raft-fate-stale = 지난 임기의 메시지여서 무시됩니다.
raft-fate-lease = 받는 쪽이 아직 리더가 살아 있다고 보므로 무시됩니다.
raft-fate-unverified = 받는 쪽이 후보에 연결할 수 없어 무시됩니다.
raft-fate-refused = 이전 멤버가 보냈거나 이전 멤버에게 보낸 것이어서 거부됩니다.
raft-label-vote = 투표?
raft-label-granted = 찬성
raft-label-denied = 반대
raft-label-append = +{ $last }
raft-label-commit = ✓{ $commit }
raft-label-accepted = 확인
raft-label-newer-term = 임기 { $term }
raft-label-rejected = 없음
raft-label-heartbeat = 생존
raft-label-snapshot = 스냅샷
raft-label-handover = 이양

raft-log = 로그(최신순)
raft-disks = 디스크
raft-committed = 커밋됨
raft-uncommitted = 대기 중
raft-is-committed = 디스크 { $voters }개 중 { $disks }개에 있고 커밋됨
raft-not-committed = 디스크 { $voters }개 중 { $disks }개에 있고 커밋되지 않음
raft-held-committed = 디스크에 있고 커밋된 것을 알고 있음
raft-held-stored = 디스크에 있지만 커밋 여부는 모름
raft-held-memory = 메모리에 있고 아직 디스크에는 없음
raft-held-none = 로그에 없음
raft-key-committed = 커밋됨
raft-key-stored = 디스크
raft-key-memory = 메모리
raft-key-term = 숫자: 임기
raft-history = { $hosts }의 로그
raft-earlier = 이전 항목 보기
raft-before = 스냅샷에 있거나 생략됨
raft-doubt-waits = { $failed }초에 실패했지만 { $index }번 항목은 아직 { $hosts }의 로그에 있습니다. 나중에 적용될 수 있습니다.
raft-doubt-committed = { $failed }초에 실패했지만 { $committed }초에 { $index }번 항목이 커밋되면서 적용되었습니다.
raft-doubt-dropped = { $failed }초에 실패했습니다. { $index }번 항목은 이제 어느 로그에도 없으므로 적용되지 않습니다.

raft-and-more = { $names } 외 { $more }개
raft-entry-others = 그 밖의 변경 { $count }건
raft-entry-empty = 빈 항목: 임기 시작
raft-entry-voter-added = 투표 멤버 { $names } 추가
raft-entry-voter-removed = 투표 멤버 { $names } 제거
raft-entry-former-voter-removed = 투표 멤버 제거
raft-entry-voter-moved = 투표 멤버 { $names }의 새 주소
raft-entry-swarm-created = 스웜 생성
raft-entry-swarm-changed = 스웜 설정 변경
raft-entry-node-created = 노드 { $names } 추가
raft-entry-node-desired-role = { $names }의 원하는 역할: { $value }
raft-entry-node-role = { $names }의 역할: { $value }
raft-entry-node-certificate = { $names }의 인증서
raft-entry-node-addresses = { $names }의 주소
raft-entry-node-changed = 노드 { $names } 갱신
raft-entry-service-scaled = scale { $names }={ $value }
raft-entry-service-image = { $names }의 새 이미지: { $value }
raft-entry-service-update = { $names } 업데이트: { $value }
raft-entry-service-allocated = { $names }의 엔드포인트 할당
raft-entry-service-changed = 서비스 { $names } 변경
raft-entry-task-state = { $value }: { $names }
raft-entry-task-changed = { $names } 갱신
raft-entry-network-created = 네트워크 { $names } 생성
raft-entry-network-removed = 네트워크 { $names } 제거
raft-entry-network-allocated = 네트워크 { $names } 할당
raft-entry-file-created = { $value } { $names } 생성
raft-entry-file-removed = { $value } { $names } 제거
raft-entry-file-changed = { $value } { $names } 변경

## The Network view

net-not-captured = 이 페이지에는 이 보기에 필요한 데이터가 없습니다.
net-requests = 요청
net-services = 네트워크
net-target = 대상
net-entry = 진입 노드
net-from = 출발 노드
net-on-network = { $network }의 { $service }
net-losing = { $name } (요청 실패 중)
net-nothing = 포트를 게시하거나 오버레이 네트워크를 쓰는 서비스가 없습니다.
net-nothing-help = docker service create -p 8080:80 nginx처럼 포트를 게시하면, 모든 노드가 요청을 받아 자신이 아는 태스크로 전달합니다.
net-since = { $time }초 이전의 요청, 라우트, 장애는 일부를 생략했습니다.
net-period = 초당 요청 수는 { $period }초 평균입니다.
net-clients = 클라이언트
net-containers = 이 노드의 컨테이너
net-no-requests = 지금은 요청 없음
net-rate = { $rate }/초
net-rate-lost = { $rate }/초 실패
net-balancer = 로드 밸런서
net-host-mode = 호스트 모드
net-dnsrr = DNS 라운드 로빈
net-host-off = 전원 꺼짐
net-host-down = 엔진 중지됨
net-host-frozen = 멈춰 있음
net-host-outside = 스웜에 속하지 않음
net-no-backends = { $host }에는 { $service }의 백엔드가 없습니다.
net-no-backends-inside = { $host }에서는 { $service }의 태스크를 알지 못합니다. 노드는 자신의 태스크가 연결된 네트워크만 압니다.
net-left-out = 페이지 크기를 줄이기 위해 { $host }의 백엔드는 생략했습니다.
net-tasks = 태스크 { $count }개
net-more-tasks = { $count }개 더
net-disabled = 종료 중: 새 연결을 받지 않음
net-dead = 컨테이너는 없지만 아직 목록에 있음
net-unlisted = 실행 중이지만 이 노드의 목록에 없음
net-unlisted-with = 실행 중이지만 목록에 없음({ $why })
net-not-yet-or-no-longer = 이 1초 중 일부 동안만 목록에 있음
net-proxy-unlisted = 실행 중이지만 프록시 목록에 없음
net-proxy-answers = 프록시가 직접 응답함
net-by-vip = 가상 IP를 거침
net-by-name = 이름으로 찾음
net-task-on = { $host }의 { $task }
net-waits = 대기 중
net-answered = 응답함
net-failed = 실패
net-why-off = { $host }의 전원이 꺼져 있음
net-why-frozen = { $host } 호스트가 멈춰 있음
net-why-cut = 링크가 끊겨 있음
net-why-port = { $port }/udp 포트가 막혀 있음
net-why-call = { $service } 호출이 실패함
net-with-status = { $status }: { $why }

net-service = 서비스
net-published = 포트
net-calls = 호출 대상
net-no-calls = 지금까지 이 서비스들 사이에 시뮬레이션된 호출은 없습니다.
net-encrypted = 암호화됨
net-apart = 공통 네트워크 없음
net-call-calls = 이 서비스에 요청을 보냅니다.
net-call-routes = 프록시로서 이 서비스로 가는 라우트가 있습니다.
net-call-needs = 시작하거나 정상 상태가 되려면 이 서비스가 필요합니다.

net-links = 링크
net-click = 클릭하면 끊깁니다
net-no-faults = 장애 없음
net-partition = 분할: { $sides }
net-hosts = 호스트 { $count }대
net-hosts-of-zone = { $zone } { $count }대
net-other-hosts = 그 밖의 { $count }대
net-sound = 장애 없음
net-cut = 끊기
net-heal = 복구
net-label-cut = 끊김
net-fault-cut = 끊김
net-fault-port = { $port } 포트 차단
net-fault-esp = ESP 차단
net-fault-loss = 패킷 { $percent }% 손실
net-fault-gossip = UDP 가십 { $percent }% 손실
net-fault-slow = { $ms }ms 지연
net-one-way = { $fault } ({ $from } → { $to })
net-some-links = 일부 링크: { $fault }
net-ports-of = { $host } ↔
net-purpose-control = 관리
net-purpose-gossip = 가십
net-purpose-data = 오버레이
net-purpose-control-help = TCP: 에이전트와 매니저, 매니저와 매니저 사이의 통신
net-purpose-gossip-help = TCP와 UDP: 살아 있는 노드와 백엔드를 서로 알림
net-purpose-data-help = UDP: 다른 노드의 컨테이너로 가는 패킷
net-port-open = 열림
net-port-closed = 닫힘
net-port-out = 송신 ✕
net-port-in = 수신 ✕
net-port-open-help = { $one } ↔ { $other }: { $port } 포트가 열려 있습니다.
net-port-off-help = { $one } ↔ { $other }: { $port } 포트는 막혀 있지 않지만 호스트의 전원이 꺼져 있습니다.
net-port-closed-help = { $one } ↔ { $other }: { $port } 포트로는 아무것도 전달되지 않습니다.
net-port-out-help = { $one }에서 { $other }의 { $port } 포트로는 아무것도 전달되지 않습니다.
net-port-in-help = { $other }에서 { $one }의 { $port } 포트로는 아무것도 전달되지 않습니다.

net-failure-port-closed = 거부됨: 포트가 닫혀 있음
net-failure-entry-stopped = 거부됨: 엔진이 실행 중이 아님
net-failure-error-response = 프로그램이 오류로 응답함
net-failure-no-backend = 거부됨: 연결을 받는 백엔드가 없음
net-failure-not-listening = 거부됨: 아직 포트를 열지 않음
net-failure-wrong-port = 거부됨: 다른 포트에서 수신 중
net-failure-gone = 응답 없음: 컨테이너가 사라짐
net-failure-no-address = 응답 없음: 주소로 가는 경로가 없음
net-failure-unreachable = 응답 없음: 도달할 수 없음
net-failure-datagram-lost = 데이터그램이 도중에 손실됨
net-failure-flow-expired = 버려짐: 플로의 백엔드가 사라짐
net-failure-flow-too-old = 무시됨: 포트 게시 전에 시작된 플로
net-failure-unanswered = 응답 없음: 요청 처리 중 종료됨
net-failure-ended = 연결 끊김: 요청 처리 중 종료됨
net-failure-expired = 연결 끊김: 연결이 만료됨
net-failure-idle = 연결 끊김: 유휴 시간이 너무 김
net-failure-client-gone = 요청을 보낸 태스크가 종료됨
net-failure-too-slow = 시간 초과: 응답이 너무 느림
net-failure-slow-way = 시간 초과: 패킷이 지연되거나 손실됨
net-failure-hangs = 시간 초과: 프로그램이 응답하지 않음
net-failure-queue-full = 시간 초과: 대기열이 가득 참
net-failure-entry-silent = 진입 노드가 응답하지 않음
net-failure-no-entry = 상태 검사를 통과한 노드가 없음
net-failure-no-name = 이름을 찾을 수 없음

net-problem-not-on-manager = 프록시가 매니저에 있지 않음
net-problem-no-leader = 프록시의 매니저가 리더를 찾지 못함
net-problem-no-engine = 프록시의 엔진이 응답하지 않음
net-problem-no-route = 맞는 라우트가 없음
net-problem-no-entry-point = 이 포트에는 프록시의 엔트리포인트가 없음
net-problem-no-task = 마지막 폴링에서 실행 중인 태스크를 찾지 못함
net-problem-all-failed = 모든 주소가 방금 실패함
net-problem-no-name = 이름을 찾을 수 없음
net-problem-labels-on-containers = 레이블은 deploy.labels에 있어야 함
net-problem-not-enabled = traefik.enable=true 레이블이 없음
net-problem-constrained = 레이블이 프록시의 제약 조건에 맞지 않음
net-problem-port-missing = 포트를 지정한 레이블이 없음
net-problem-both-spellings = Docker용과 Swarm용 레이블이 함께 있음
net-problem-invalid-value = 레이블이나 플래그의 값이 잘못됨
net-problem-router-conflict = 라우터 정의가 서로 다름
net-problem-definition-conflict = 미들웨어나 서비스 정의가 서로 다름
net-problem-ambiguous-service = 라우터가 여러 서비스 중 하나를 지정해야 함
net-problem-missing-reference = 라우터가 없는 대상을 참조함
net-problem-shared-service = 여러 서비스가 프록시에서 같은 이름을 씀
net-problem-unknown-network = 지정한 네트워크를 찾지 못해 쓸 수 없는 네트워크를 고름
net-problem-random-network = 프록시가 쓸 수 없는 네트워크를 무작위로 고름
net-problem-other-network = 주소가 프록시가 쓸 수 없는 네트워크에 있음
net-problem-no-swarm-provider = 프록시가 컨테이너 레이블만 읽으며, 이는 시뮬레이션하지 않음
net-problem-configuration-file = 설정 파일은 읽지 않음
net-problem-configuration-folder = 설정 폴더는 읽지 않음
net-problem-flag-removed = 이 버전에서 없어진 플래그를 씀
net-problem-unknown-flag = 이 버전에 없는 플래그를 씀
net-problem-port-taken = 8080번 포트를 두 번 사용함
net-problem-flag-too-new = 이 버전에 아직 없는 플래그를 씀
net-problem-unknown-label = 레이블에 알 수 없는 필드가 있음
net-problem-missing-provider = 라우터가 실행 중이 아닌 프로바이더를 참조함
net-problem-no-socket = 프록시에 Docker 소켓이 없음
net-problem-containers-not-simulated = 컨테이너 레이블은 시뮬레이션하지 않음
net-problem-ignored = 시뮬레이션하지 않는 설정이 있음
net-problem-not-simulated = 라우트가 시뮬레이션하지 않는 설정에 따라 달라짐

## The lab shell

shell-section = 스크립트
shell-more-lines = 그 밖에 { $count }줄이 더 있습니다. `--json`에는 모두 들어 있습니다
shell-welcome =
    호스트 { $hosts }대로 이루어진 가상 클러스터입니다(현재 { $time }). 내 컴퓨터에서는 아무것도 실행되지 않습니다.
    `help`는 명령 목록을 보여 주고, `save FILE`은 세션을 시나리오로 저장합니다. 끝내려면 Ctrl-D를 누르세요.
shell-saved = { $file } 파일에 저장했습니다. `swarm-sim run`으로 다시 실행할 수 있습니다
shell-hint = { $kind ->
    [closest] 혹시 이것을 찾으셨나요? `{ $names }`
    [names] 쓸 수 있는 이름: { $names }
    [less] 한도를 넘었습니다. 더 작은 값을 쓰세요.
    [port] 막을 포트를 `port:` 뒤에 쓰세요. 예: `port: 2377`, `port: [7946, 4789]`
    [by] 추가할 지연 시간을 쓰세요. 예: `by: 50ms`
    [rate] 유실되는 비율을 쓰세요. 예: `rate: 5%`
    [think] 사용자가 응답을 받고 다음 요청까지 쉬는 시간을 쓰세요. 예: `think: 1s`
    [duration] { shell-hint-duration }
    [percentage] 0%에서 100% 사이의 백분율을 쓰세요. 예: `0.1%`
    [per-second] 초, 분 또는 시간당 요청 수를 쓰세요. 예: `50/s`
    [fault] 장애는 한 번에 하나씩 `fault 종류: 대상, 키: 값` 형태로 쓰세요. `crash`나 `cut`처럼 지속되는 장애는 `for: 30s`를 붙이면 그 뒤에 복구됩니다.
      호스트: `crash`, `stop`, `reboot`, `kill`, `restart`, `freeze`, `thaw`, `lose_disk`, `slow_disk`, `disk_full`, `free_disk`. 예: `fault kill: worker1, containers: survive`
      서로 다른 두 쪽 사이: `cut`, `heal`, `slow`, `loss`, `block`, `gossip_loss`. 예: `fault block: [worker1, all], port: 4789` (포트: 2377, 7946, 4789, `esp`). `slow`에는 `by: 50ms`, `loss`에는 `rate: 5%`를 붙입니다.
      태스크: `kill_task`, `stop_task`, `restart_task`. 예: `fault kill_task: web.1, signal: TERM` (`TERM`, `INT`, `QUIT`, `KILL`)
      이미지: `registry`, `push`. 예: `fault registry: docker.io, is: away` (`away`, `closed`, `slow`, `well`), `fault push: web:1.2`
    [traffic] 스웜과 대상 서비스가 먼저 있어야 합니다. 대상은 `http://` 없이 `서비스:포트` 형태로 쓰세요. 예: `traffic to: web:8080, rate: 10/s, for: 60s`
      외부에서 노드로 보내려면 `through: 호스트`, 서비스의 태스크에서 보내려면 `from: 서비스`를 씁니다. 부하는 `rate`와 `users` 중 하나만 씁니다.
      그 밖의 키: `name`, `protocol`(`tcp`, `udp`), `arrivals`, `think`, `clients`, `keep_alive`, `dns`, `timeout`, `connect_timeout`, `retries`, `check`, `host`, `path`
    [kubernetes] `toleration`, `min_ready`, `pre_stop`에는 `30s`처럼 초 단위의 정수를 쓰세요. `kubernetes reset`은 모든 설정을 되돌립니다.
      `budget`에는 {"`{ max_unavailable: 1 }`"} 또는 {"`{ min_available: 2 }`"} 형태로 쓰세요.
   *[other] 위 오류에 나온 값을 고치세요. `help`에서 예를 볼 수 있습니다.
  }
shell-hint-stack = { $kind ->
    [fence] 마크다운 코드 블록의 시작과 끝을 표시하는 줄을 파일에서 지우세요.
    [tab] 탭 대신 공백으로 들여 쓰세요.
    [indent] 이 줄의 들여쓰기를 같은 목록이나 맵의 다른 줄과 맞추세요.
    [colon] 콜론이 들어간 값은 따옴표로 감싸고, 이 줄과 윗줄의 들여쓰기를 확인하세요.
    [entry] `키: 값` 형태로 쓰세요. 목록의 항목은 `-`와 공백으로 시작합니다.
    [open-quote] 따옴표를 닫으세요.
    [comma] 값 사이에 쉼표를 넣고 괄호를 닫으세요.
    [quote] 오류에 나온 값을 따옴표로 감싸세요.
    [anchor] `&{ $names }` 앵커를 이 줄보다 위에 정의하세요.
    [template] 다른 도구가 값을 채워야 하는 템플릿 문법입니다. 실제 값으로 바꾸거나, 글자 그대로 쓰려면 따옴표로 감싸세요.
    [typographic] 이 줄에 둥근 따옴표나 특수 공백 같은 문자({ $names })가 있습니다. 줄을 직접 다시 입력하세요.
    [special-space] { $names }번째 줄의 키 뒤에 특수 공백이 있습니다. 줄을 직접 다시 입력하세요.
    [duplicate] 같은 키나 항목이 두 번 있습니다. 하나를 지우세요.
    [alias] `*이름` 형태의 별칭이 자기 자신을 포함하거나 너무 많습니다. 별칭을 줄이세요.
    [merge] `<<:` 뒤에는 맵의 별칭을 쓰세요. 예: `<<: *defaults`
    [root] 스택 파일은 `services:` 같은 키로 시작합니다.
    [empty] 오류에 나온 키에 값이 없습니다. 다음 줄이 그 값이라면 더 들여 쓰고, 아니라면 값을 쓰거나 키를 지우세요.
    [number] 숫자는 따옴표 없이 쓰세요.
    [boolean] `true` 또는 `false`를 쓰세요.
    [list] `[one, two]`처럼 목록으로 쓰세요.
    [write] 혹시 이것을 찾으셨나요? `{ $names }`
    [newer] 이 키는 `version`이 { $names } 이상일 때만 쓸 수 있습니다. `version` 줄을 지우면 최신 버전이 쓰입니다.
    [compose-only] `{ $names }` 키는 `docker compose`에서만 쓸 수 있습니다. 스택 파일에서는 지우세요.
    [include] `include` 키는 `docker compose`에서만 쓸 수 있습니다. 이 키를 지우고, 포함할 파일은 각각 `-c`로 지정하세요.
    [size] 숫자와 단위를 함께 쓰세요. 예: `512M`
    [move] 이 키는 `{ $names }:` 아래로 옮기세요.
    [rename] 이름에는 영문자, 숫자, `.`, `_`, `-`만 쓸 수 있습니다.
    [misplaced] 이 위치에는 `{ $names }` 키를 쓸 수 없습니다. 들여쓰기를 확인하고, 필요 없는 키라면 지우세요.
    [odd-key] 포트라면 `8080:80`처럼 콜론 뒤에 공백 없이 쓰세요. 포트가 아니라면 키를 따옴표로 감싸세요.
    [add-key] `{ $names }` 키를 추가하세요.
    [remove-key] 여기서는 `{ $names }` 키를 쓸 수 없습니다. 지우세요.
    [ports] `게시 포트:대상 포트` 형태로 쓰세요. 예: `8080:80`, `53:53/udp`
    [duration] 숫자와 단위를 함께 쓰세요. 예: `10s`, `1m30s`
    [yaml] 파일을 제어 문자가 없는 UTF-8 텍스트로 저장하세요.
    [version] `version` 줄을 지우거나, 모든 파일에 '3.0'부터 '3.13' 사이의 같은 버전을 쓰세요.
    [interpolation] 필요한 변수는 `export`로 먼저 설정하고, 그 값이 키에 맞는지와 변수 이름 뒤의 중괄호가 닫혀 있는지 확인하세요. 달러 기호 자체는 `$$`로 씁니다.
    [image] `image`에 `nginx:1.27`처럼 소문자로 된 이미지 이름을 쓰고, 그 안의 변수가 설정되어 있는지 확인하세요. 스택은 이미지를 빌드하지 않으므로 먼저 `build`와 `push`를 하세요.
    [reference] 오류에 나온 이름을 파일 최상위의 `networks`, `volumes`, `secrets`, `configs` 중 맞는 곳에 정의하세요.
    [conflict] `mode`에는 `replicated`, `global`, `replicated-job`, `global-job` 중 하나를 쓰세요. `global` 서비스는 노드마다 태스크가 하나이므로 `replicas`를 쓸 수 없습니다.
    [file] `file:` 뒤에 파일 이름을 쓰거나, 스웜에 이미 있다면 `external: true`를 쓰세요.
   *[other] 오류에 나온 값을 고치세요. `cpus`에는 '0.5' 같은 숫자를, `restart`에는 `no`, `always`, `unless-stopped`, `on-failure` 중 하나를 씁니다.
  }
shell-hint-use = { $names } 형태로 쓰세요.
shell-hint-names = 쓸 수 있는 이름: { $names }
shell-hint-duration = 숫자와 단위(ns, us, ms, s, m, h)를 함께 쓰세요. 예: `90s`, `1m30s`
shell-hint-size = 숫자와 단위(b, k, m, g, t)를 함께 쓰세요. 예: `512m`, `8g`
shell-hint-cpus = 소수점 아래 아홉 자리까지의 숫자를 쓰세요. 예: `0.5`
shell-hint-ratio = 0 이상 1 이하의 숫자를 소수점 아래 아홉 자리까지 쓰세요. 예: `0.25`
shell-hint-used-networks = 서비스가 쓰는 네트워크는 `docker service inspect`로 볼 수 있습니다.
shell-hint-file = 파일 이름을 쓰거나, 표준 입력을 읽으려면 `-`를 쓰세요.
shell-hint-detach = `--detach=false`를 빼고, `sleep`으로 기다린 뒤 다음 명령을 입력하세요.
shell-hint-interpolation = 이 옵션을 빼세요. 설정되지 않은 변수는 빈 값이 됩니다.
shell-hint-stack-file = `-c 파일`을 붙이거나, 표준 입력을 읽으려면 `-c -`를 붙이세요.
shell-hint-template = {"필드는 `{{.Name}}`처럼 점으로 시작하고, `-`가 든 키는 `{{index .Labels \"a-b\"}}`처럼 씁니다."} `if`, `range`, `with`, `index`, `len`, `eq`, `json`, `join`, `split`, `printf` 등을 쓸 수 있습니다.
shell-hint-pools = 스웜의 현재 값을 유지하려면 이 옵션들을 빼세요. 값을 바꾸려면 스웜을 새로 만드세요.
shell-see-help = 이 셸이 아는 명령은 `help`로 볼 수 있습니다.
shell-did-you-mean = 혹시 이것을 찾으셨나요? `{ $name }`
shell-undecided = 이 줄의 나머지는 그 명령의 결과에 달려 있으므로 실행하지 않습니다.
shell-only-these = 이 형식만 시뮬레이션됩니다.
shell-incomplete = 따옴표, 괄호, `done`, `fi` 중 하나가 빠졌습니다.
shell-open-document = 히어 도큐먼트는 { $end }만 적힌 줄로 끝나야 합니다.
shell-unexpected-word = 키워드를 확인하세요: `for x in a b; do ...; done`, `while ...; do ...; done`, `if ...; then ...; fi`
shell-unexpected = <IP> 같은 자리 표시자라면 실제 값으로 바꾸세요. 아니라면 따옴표로 감싸세요.
shell-background = 백그라운드 실행은 없습니다. docker의 `--detach`를 쓰고, 계속 보낼 요청에는 `traffic`을 쓰세요.
shell-arithmetic = 정수, 변수, + - * / %, 비교, 대입, 괄호를 쓸 수 있습니다.
shell-undone = 중단했습니다. 클러스터와 시간은 그 줄을 실행하기 전 상태로 돌아갔습니다.
shell-endless = 명령 { $count }개를 실행한 뒤 Ctrl-C처럼 중단했습니다.
shell-interrupted-by-later = 다음 명령이 Ctrl-C처럼 중단했습니다. docker가 시작한 작업은 계속됩니다.
shell-straightened = 웹 페이지의 특수한 대시, 따옴표, 공백을 일반 문자로 읽었습니다.
shell-time = 클러스터의 시각은 { $time }입니다.
shell-watch = `watch`는 명령을 한 번만 실행합니다. 시간을 흘려보내려면 `sleep`을 쓰세요.
shell-installed = 건너뜁니다. Docker는 이미 설치되어 있고, 다른 소프트웨어는 시뮬레이션하지 않습니다.
shell-daemon-json = 가상 엔진은 이 파일을 읽지 않습니다.
shell-lose-disk = `fault lose_disk: HOST`는 호스트의 디스크 전체를 지웁니다.
shell-docker-help = 시뮬레이션되는 명령과 플래그입니다. 설명은 https://docs.docker.com/reference/cli/docker/ 에 있습니다.
shell-exec = 컨테이너 안에서는 nslookup, dig, getent, ping, curl, wget, nc, ip, env, hostname, cat, ls와 셸의 기본 도구를 쓸 수 있습니다.
shell-assumed-image = 여기서는 다른 모든 이미지처럼 { $image } 이미지도 존재하고 정상 동작한다고 가정합니다. 실패하는 릴리스를 만들려면 `--health-cmd false`를 붙이세요.
shell-assumed-check = 프로그램이 포트를 열면 헬스 체크가 통과한다고 가정합니다. 그 명령이 실제로도 그런지는 여기서 알 수 없습니다.
shell-check-closed-port = { $service } 서비스의 헬스 체크는 통과할 수 없습니다. 프로그램이 { $port } 포트를 열지 않습니다.
shell-ends-at-once = { $image } 컨테이너는 명령이 없으면 곧바로 종료됩니다. `sleep 1d` 같은 명령을 붙이세요.
shell-no-answer = 엔진이 { $seconds }초 동안 응답하지 않아 Ctrl-C처럼 중단했습니다. 명령은 나중에 적용될 수도 있습니다.
shell-still-waiting = { $seconds }초 뒤 Ctrl-C처럼 중단했습니다. 스웜은 계속 시도합니다. `docker service ps { $service }`, `why { $service }` 명령으로 확인하세요.
shell-adopted = { $address } 주소를 가진 호스트가 없어, 이제부터 { $host }의 주소로 씁니다.
shell-copied-worker-token = 다른 스웜의 토큰이므로 실제 매니저라면 거부합니다. 여기서는 이 스웜의 워커 토큰으로 간주합니다.
shell-copied-manager-token = 다른 스웜의 토큰이므로 실제 매니저라면 거부합니다. 여기서는 이 스웜의 매니저 토큰으로 간주합니다.
shell-copied-address = { $given } 주소에는 호스트가 없어 리더 { $host }의 주소({ $address })로 간주합니다.
shell-join-elsewhere = join 명령은 참여할 호스트에서 입력해야 합니다. { $host }에서 `ssh HOST`로 이동하세요.
shell-saved-elsewhere = 시나리오는 자신이 있는 폴더에서 파일을 읽습니다. { $folder }에서 파일을 복사하세요
shell-skipped-output = 프롬프트도 아는 명령도 없는 { $count }줄은 출력으로 보고 건너뜁니다.
shell-skipped = 건너뜁니다. { $name } 명령은 시뮬레이션하지 않으며 아무것도 바꾸지 않습니다.
shell-one-folder = 건너뜁니다. 폴더는 시뮬레이션하지 않으며, 경로는 계속 처음 폴더를 기준으로 합니다.
shell-cd = 건너뜁니다. 여기서는 작업 디렉터리가 바뀌지 않으며, 경로는 계속 처음 폴더를 기준으로 합니다.
shell-no-options = 건너뜁니다. 이 셸에는 옵션이 없으며, 명령이 실패해도 계속 실행합니다.
shell-no-input = 명령은 키보드 입력을 읽을 수 없습니다. 파일은 `cat > FILE <<EOF`, 내용, `EOF` 순서로 입력해 만드세요.
shell-unlock = 올바른 키를 입력했다고 가정합니다. 직접 주려면 `echo KEY | docker swarm unlock`을 쓰세요.
shell-curl-tls = TLS는 시뮬레이션하지 않습니다. 실제 프로그램은 인증서가 있어야 응답합니다.
shell-curl-assumed-port = { $image } 프로그램이 { $port }번 포트에서 수신한다고 가정했습니다. 따로 설정하지 않았다면 실제로는 { $usual }번 포트에서 수신하므로 이 요청은 거부됩니다.
shell-curl-plain-proxy = 여기서 { $image } 이미지는 일반 서버로 동작합니다. 플래그와 서비스의 레이블은 무시됩니다.
shell-host-added = { $host } 호스트가 없어 새로 만들었습니다.
shell-host-created = { $host }의 주소는 { $address }이며, 아직 스웜에 속하지 않았습니다. `ssh { $host }` 명령으로 접속하세요.
shell-host-exists = { $host } 호스트는 이미 있으므로 그대로 둡니다.
shell-host-removed = { $host }의 전원과 디스크가 사라졌습니다. 목록에는 남으며, 다시 켜면 빈 호스트가 됩니다.
shell-host-name = 이름은 영문자로 시작하고 영문자, 숫자, `-`, `_`, `.`으로 63자까지 쓸 수 있습니다. `all`, `self`, `localhost`와 `default` 같은 영역 이름은 쓸 수 없습니다.
shell-hosts-are-fixed = serve로 실행한 클러스터에는 호스트를 추가할 수 없습니다.
shell-create-host = `docker-machine create NAME`으로 호스트를 추가할 수 있습니다.
shell-unknown-prompt = 프롬프트의 { $name } 호스트는 여기에 없어 { $host }에서 실행합니다.
shell-host-is-off = { $host }의 전원이 꺼져 있습니다. `restart { $host }` 명령으로 켤 수 있습니다.
shell-host-is-frozen = { $host } 호스트가 멈춰 있습니다. `thaw { $host }` 명령으로 재개할 수 있습니다.
shell-moved = { $dead } 연결이 끊겼습니다. 지금은 { $host }에 있습니다.
shell-rebooted = { $host } 호스트가 다시 켜졌습니다. 부팅 시간은 { $seconds }초로 가정합니다.
shell-traffic = 시간이 흐르는 동안 { $name }에서 { $time } 동안 요청을 보냅니다. 결과는 `why { $name }` 명령으로 볼 수 있습니다.
shell-traffic-idle = { $name } 서비스의 프로그램은 어떤 포트도 열지 않으므로 요청을 거부합니다.
shell-ufw-closed = 이제 { $host }에서는 다른 호스트가 { $ports } 포트로 보내는 패킷을 버립니다.
shell-ufw-all-open = 이제 { $host }의 방화벽은 스웜 포트를 막지 않습니다.
shell-ufw-is-off = 방화벽이 꺼져 있어 `ufw enable` 전에는 규칙이 적용되지 않습니다. 먼저 `ufw default allow`를 하지 않으면, 켤 때 허용하지 않은 포트가 모두 닫힙니다.
shell-ufw-other-port = 스웜의 포트(2377, 7946, 4789)가 아닙니다. 공개된 포트라면 실제 호스트에서처럼 ufw를 우회합니다.
shell-ufw-not-simulated = { $port } 포트에 대한 ufw 규칙은 시뮬레이션되지 않아 포트가 열린 채로 있습니다.
shell-curl-service-name = { $name } 같은 서비스 이름은 같은 네트워크의 컨테이너에서만 찾을 수 있습니다. 여기서는 `curl HOST:PORT`처럼 호스트로 요청하세요.
shell-curl-unknown-host = { $name } 호스트는 이 클러스터에 없고, 인터넷은 시뮬레이션하지 않습니다. 프록시에는 `curl -H 'Host: NAME' HOST`를 쓰세요.
shell-curl-no-port = { $host }에는 TCP { $port }번 포트를 게시한 서비스나 컨테이너가 없습니다.
shell-curl-any-task = 요청은 { $service }의 태스크 중 하나에서 보냅니다. 지정한 컨테이너가 아닐 수도 있습니다.
shell-curl-why = 이유는 `why { $name }` 명령으로 볼 수 있습니다.
shell-way-mesh = { $url } → { $entry }의 로드 밸런서 → { $host }의 { $task }, { $time } ms
shell-way-host = { $url } → 호스트 포트(라우팅 메시를 거치지 않음) → { $host }의 { $task }, { $time } ms
shell-way-proxy = { $url } → 프록시 { $proxy } → { $host }의 { $task }, { $time } ms
shell-way-inside = { $url } → 스웜 DNS → { $host }의 { $task }, { $time } ms
shell-way-vip = { $url } → 스웜 DNS → 로드 밸런서 → { $host }의 { $task }, { $time } ms
shell-way-address = { $url } → 로드 밸런서 → { $host }의 { $task }, { $time } ms
shell-kubernetes-settings = 쿠버네티스에 `{ $settings }` 설정이 처음부터 있었던 것으로 칩니다. 비교하려면 `kubernetes`를 입력하세요.
shell-kubernetes-defaults = 쿠버네티스가 처음부터 기본 설정이었던 것으로 칩니다.
shell-kubernetes-served = 서버로 실행 중인 클러스터는 과거를 모두 보관하지 않습니다. `swarm-sim shell`이나 `swarm-sim run SCENARIO --also kubernetes`를 쓰세요.
shell-page = 페이지의 어느 줄이 실행할 단계인지, 어느 호스트에서 실행하는지는 랩이 추측합니다. 프롬프트를 페이지와 비교해 보세요.
shell-page-host = 페이지가 { $host } 호스트를 뜻한다고 보고, 이 줄을 그곳에서 실행합니다.
shell-page-file = 페이지 { $name }번째 줄의 블록을 이 파일의 전체 내용으로 간주합니다.
shell-page-no-file = 페이지 { $name }번째 줄의 블록은 실행하지도 저장하지도 않습니다. 파일에 들어갈 내용이면 `nano`로 추가하세요.
shell-page-needs-manager = 이 줄에는 매니저만 응답하므로 워커가 아닌 { $host } 호스트에서 실행합니다.
shell-page-container = 페이지의 이 자리에는 자리 표시자가 있습니다. 이 호스트의 가장 최근 컨테이너({ $name })를 씁니다.
shell-page-editor = { $file }에 쓸 내용을 페이지에서 찾지 못했습니다. 파일을 편집하려면 이 줄을 다시 입력하세요.
shell-joins = 페이지에 조인 명령이 없어, { $host } 호스트를 워커로 참여시킵니다.
shell-page-worker = 페이지가 워커 토큰을 뜻한다고 가정합니다.
shell-page-manager = 페이지가 매니저 토큰을 뜻한다고 가정합니다.
shell-page-swarm = 페이지가 스웜이 있다고 전제하므로 먼저 스웜을 만듭니다.
shell-filled-in = 페이지의 이 자리에는 자리 표시자({ $name })가 있습니다. 대신 이 클러스터의 값을 씁니다.
shell-skipped-placeholder = 건너뜀: { $name } 부분은 자리 표시자입니다. 실제 값을 넣어 다시 입력하세요.
shell-placeholder = { $name } 자리에 실제 값을 쓰세요.
shell-copied-container = 이 ID는 다른 클러스터의 것입니다. 대신 이 호스트의 가장 최근 컨테이너({ $name })를 씁니다.
shell-renamed = { $host } 호스트의 이름을 { $name }(으)로 바꿉니다. 처음부터 그 이름이었던 것으로 봅니다.
shell-alias = 이 셸에서는 이제 { $name }도 { $host } 호스트를 가리킵니다. Docker에는 계속 { $host }(으)로 표시됩니다.
shell-name-in-use = `ssh { $name }` 명령으로 그 호스트에 갈 수 있습니다. 다른 호스트의 이름을 바꾸려면 먼저 그 호스트로 이동하세요.
shell-own-hosts = 플레이그라운드의 기본 호스트 세 개는 쓰이지 않았으므로 없애고, 처음부터 직접 만든 호스트만 있었던 것으로 합니다.
shell-hosts = 있는 호스트: { $names }
shell-limit = 실습 환경의 한도에 걸려 멈췄습니다. { $kind ->
    [SHELL_STATEMENT] `done`, `fi` 또는 닫는 따옴표가 빠지지 않았는지 확인하세요.
    [SHELL_COMMANDS] 반복 횟수를 줄이세요.
    [SHELL_DEPTH] 중첩을 줄이세요.
    [YAML_DEPTH] 중첩을 줄이세요.
    [SHELL_HOURS] `sleep` 시간을 줄이세요.
    [SHELL_SESSION] 새 세션을 시작하세요.
    [SHELL_MEMORY] 새 세션을 시작하세요.
    [ADDED_HOSTS] 호스트가 더 필요하면 시나리오의 `cluster`에 적으세요.
    [REPLICAS] 레플리카 수를 줄이세요.
    [TASKS] 레플리카 수를 줄이세요.
    [TRAFFIC_SOURCES] 대상이 같은 트래픽을 하나로 합치세요.
   *[other] 입력이나 출력의 크기를 줄이세요.
  }
shell-ignored-flag = { $kind ->
    [log-opt] `--log-driver`가 없으면 Docker는 `--log-opt` 플래그를 무시합니다.
   *[other] 서비스를 업데이트할 때 Docker는 `{ $names }` 플래그를 무시합니다.
  }
shell-inside = 지금은 { $name } 컨테이너 안입니다. `exit` 명령으로 나갑니다.
shell-detached = 이 줄은 호스트에서 실행하는 명령이므로 { $name } 컨테이너에서 나왔습니다. 컨테이너는 계속 실행됩니다.
shell-container-ended = { $name } 컨테이너가 종료되어 그 안의 셸도 끝났습니다.
shell-files-of-image = 이미지 안의 파일은 시뮬레이션하지 않습니다. 시크릿, 컨피그, /etc/hosts, /etc/resolv.conf와 직접 쓴 파일만 있습니다.
shell-editor = 터미널과 웹 UI에서는 { $file } 파일이 편집기로 열립니다. 파이프나 스크립트에서는 `cat > { $file } <<EOF`를 쓰세요.
shell-no-file = 먼저 파일을 만드세요: `nano FILE` 또는 `cat > FILE <<EOF`.
shell-docker-input = `-`는 파이프에서 읽습니다. 예: `echo TEXT | docker secret create NAME -`.
shell-docker-lacks = Docker에는 있지만 이 실습 환경에는 없는 명령입니다. 쓸 수 있는 명령은 `{ $name } --help`에 나옵니다.
shell-flag-lacks = { $name } 플래그는 Docker에는 있지만 이 실습 환경에는 없습니다. 빼고 입력하세요.
shell-logged-in = 건너뜀: 모든 레지스트리에 로그인한 것으로 봅니다.
shell-assumed-program = { $image } 이미지가 있고 그 프로그램은 계속 실행된다고 가정합니다.
shell-built = 여기서는 이미지에 내용이 없으므로 Dockerfile을 읽지 않았습니다. 푸시하기 전까지 이 이미지는 { $host }에만 있습니다.
shell-left = 매니저는 하트비트가 끊긴 것을 알 때까지 { $host } 노드를 Ready로 표시합니다. `docker node rm` 전에 `sleep 20`으로 기다리세요.
shell-visualizer = { $image } 프로그램은 시뮬레이션하지 않습니다. 웹 UI(`swarm-sim open`)의 호스트 화면이 { $host }:{ $port } 주소를 대신합니다.
shell-logs-cut = 컨테이너마다 마지막 { $count }줄만 표시합니다.
shell-logs-linger = 명령이 끝났습니다. 실제 컨테이너라면 함께 종료됩니다.
shell-logs-stuck = 이 명령의 이후 출력은 시뮬레이션하지 않습니다.
shell-logs-unknown = { $image }의 로그는 시뮬레이션하지 않습니다.
shell-logs-followed = `--follow`는 여기서 끝납니다. 이후 로그를 보려면 `sleep` 뒤에 다시 실행하세요.
shell-run-detached = 컨테이너는 `--detach`를 준 것처럼 계속 실행됩니다. 실제 클라이언트는 프로그램이 실행되는 동안 여기서 기다립니다.
shell-internet = 인터넷은 시뮬레이션하지 않습니다. { $name } 주소가 있고 응답한다고 가정합니다.
shell-dns-no-host = 이름이 { $name }인 호스트는 없습니다.
shell-dns-default-bridge = 이 컨테이너는 이름 조회가 되는 네트워크에 연결되어 있지 않습니다. `--network`로 연결하세요.
shell-dns-service = { $name } 서비스는 같은 네트워크에 있는 컨테이너만, 그 호스트가 실행 중인 태스크를 알고 있을 때만 찾을 수 있습니다.
shell-dns-unknown = 이 호스트가 아는 한, 이 컨테이너의 네트워크에는 이름이 { $name }인 서비스나 실행 중인 컨테이너가 없습니다.
shell-some-backends = 로드 밸런서는 백엔드 { $all }개를 차례로 쓰는데, 그중 { $dead }개에는 연결할 수 없습니다.
shell-dropped = 네트워크 단절이나 방화벽 때문에 { $from }, { $to } 사이에서 이 패킷이 버려집니다.
shell-no-container-there = 여기서 닿을 수 있는 곳에는 이 주소를 가진 대상이 없습니다. 단, `docker_gwbridge`의 주소는 시뮬레이션하지 않습니다.
shell-no-route = 이 주소는 여기서 닿을 수 없는 네트워크에 있습니다.
shell-ping-ends = Ctrl-C를 누른 것처럼 패킷 { $count }개 뒤에 중단했습니다.
shell-udp-silence = UDP에서는 응답이 없어도 nc가 성공으로 표시합니다. 이 패킷은 도착하지 않았습니다.
shell-compose-file = Compose 파일에는 `services` 키가 있어야 하고, 그 아래에 각 서비스의 이름을 `-` 없이 키로 씁니다.
shell-compose-yaml = 탭, 닫지 않은 따옴표, 중복된 키가 있는 줄은 `docker stack config -c { $name }` 명령으로 찾을 수 있습니다. `---` 뒤의 두 번째 문서는 시뮬레이션하지 않습니다.
shell-compose-variable = 변수를 `export`로 설정하고 중괄호를 닫으세요. 달러 기호 자체는 `$$`로 씁니다.
shell-compose-env-file = 한 줄에 `NAME=value`를 하나씩 쓰고 따옴표를 닫으세요.
shell-compose-image = 서비스에 `image: 이름` 또는 `build: .`을 쓰세요. 콜론 뒤에는 공백이 필요합니다.
shell-compose-target = 짧은 형식은 `8080:80`, `data:/data`처럼 콜론 뒤에 공백 없이 쓰세요. 긴 형식에는 `target` 키가 필요합니다.
shell-compose-mount = 긴 형식에는 `type: volume`, `type: tmpfs`, `type: bind` 중 하나가 필요하고, `bind`에는 `source`도 필요합니다.
shell-compose-undefined = `{ $name }`의 철자를 확인하거나, 최상위 `{ $kind }s:` 키 아래에 선언하세요.
shell-compose-tags = 태그를 지우고, 원하는 값을 첫 번째 파일에 쓰세요.
shell-compose-kept = 실제 Compose는 이 컨테이너들의 익명 볼륨도 삭제하지만, 여기서는 남겨 둡니다.
shell-compose-mapping = 최상위에서는 `data:`처럼 각 이름을 대시 없이 키로 쓰세요.
shell-compose-list = 항목마다 줄을 바꾸고 앞에 대시를 붙이세요.
shell-compose-either = 두 키 중 하나를 지우세요.
shell-compose-path = 호스트의 경로는 `./` 또는 `/`로 시작합니다. 예: `./{ $name }`
shell-compose-count = `replicas`, `scale`, `--scale`에는 0 이상의 정수를 쓰세요.
shell-compose-one-host = Compose는 스웜을 쓰지 않으므로 컨테이너가 모두 { $host }에서 실행됩니다. 여러 노드에 나누려면 `docker stack deploy`를 쓰세요.
shell-compose-detached = `up --detach`처럼 프롬프트가 바로 돌아옵니다.
shell-compose-unknown = Compose에서는 이 위치에 그런 키를 쓸 수 없습니다. 철자와 들여쓰기를 확인하세요.
shell-compose-key = `{ $name }` 키는 시뮬레이션하지도 검사하지도 않고 무시합니다.
shell-compose-port = 호스트의 포트는 컨테이너 하나만 쓸 수 있습니다. 서비스의 태스크는 라우팅 메시로 포트를 함께 씁니다.
shell-instead-git = 인터넷을 시뮬레이션하지 않으므로 클론할 수 없습니다. 필요한 파일은 `nano FILE`로 만드세요.
shell-instead-kubectl = `kubernetes` 명령은 같은 상황에서 Kubernetes가 어떻게 동작하는지 보여 줍니다.
shell-instead-iptables = 방화벽은 `ufw`로, 네트워크 장애는 `cut A B` 또는 `fault slow: [A, B], by: 200ms`로 만드세요.
shell-instead-network = 네트워크는 `docker network inspect`, `ip addr`, `ping`으로 살펴보세요.
shell-instead-telnet = 포트는 `nc -zv HOST PORT`로 확인하세요.
shell-folder-of-user = 사용자 컴퓨터의 { $name } 폴더에 있는 파일은 나열할 수 없어서 복사본에 들어가지 않습니다. 필요한 파일은 이름을 지정해 복사하세요.
shell-unlisted = { $name }번째 줄은 출력이나 본문, 예시로 봅니다.
shell-shared-files = 여기서는 모든 호스트가 파일을 공유하므로, 이제 모든 호스트에 이 파일이 있습니다.
shell-curl-loopback = { $host }의 { $port } 포트는 127.0.0.1에만 공개되어 있습니다.
shell-curl-not-listening = { $host }의 { $port } 포트는 공개되어 있지만, 연결된 대상 포트에서 수신하는 프로그램이 없습니다.
shell-ssh-console = 실제로는 네트워크 단절이나 방화벽 때문에 { $host }에 ssh로 접속할 수 없습니다. 실습에서는 콘솔을 쓰는 것처럼 접속합니다.
shell-insecure-registry = { $name } 레지스트리가 TLS를 쓰거나 모든 호스트의 `insecure-registries`에 등록되어 있다고 가정합니다. 그렇지 않으면 실제 엔진은 "server gave HTTP response to HTTPS client" 오류를 냅니다. `localhost`에는 둘 다 필요 없습니다.
shell-bridge-service = 브리지 네트워크는 호스트 하나에만 있어서 서비스가 쓸 수 없습니다. `--driver overlay`로 만드세요.
shell-no-bash = { $image } 이미지에는 bash가 없습니다. `sh`를 쓰세요.
shell-page-output = `{ $name }` 줄부터 다음 명령 전까지는 출력으로 보고 실행하지 않습니다.
shell-page-inline = 본문에 있는 명령이므로 실행하지 않습니다: `{ $name }`
shell-page-comment = 주석으로 보고 실행하지 않습니다: `{ $name }`
shell-page-no-host = 어느 호스트를 내려야 하는지 페이지에서 찾지 못해 현재 호스트를 내립니다.
shell-page-offered = 이 부분은 예시나 대안일 뿐일 수 있지만, 그대로 실행합니다.
shell-page-alone = 페이지가 여기서 다른 호스트의 참여를 뜻하더라도, 참여할 호스트가 없습니다. `docker-machine create NAME`으로 추가하세요.
shell-copied-old-token = 붙여 넣은 출력에서 이 토큰은 거부됩니다. 대신 이 스웜에서 교체되기 전의 토큰을 씁니다.
shell-page-block = `{ $name }` 줄이 있는 블록은 전체를 출력으로 보고 실행하지 않습니다.
shell-all-off = 응답하는 호스트가 없어 셸이 { $host } 호스트에 머뭅니다. 실제로는 여기서 아무것도 실행할 수 없습니다. `restart HOST` 명령으로 켜세요.
shell-page-repeat = 페이지 { $name }번째 줄은 어떤 단계를 반복하라고 합니다. 여기서 반복되지 않았다면 직접 입력하세요.
shell-page-trouble = 페이지 { $name }번째 줄의 블록은 문제가 생겼을 때를 위한 것이므로 실행하지 않습니다.
shell-page-unused = 페이지의 다음 줄에 있는 블록은 출력이나 예시로 보고 실행하지 않습니다: { $name }.
shell-ssh-input = 실제 ssh처럼 표준 입력을 모두 읽었습니다. 반복문 안에서는 `ssh -n`을 쓰세요.
shell-permissions = 파일 권한은 시뮬레이션하지 않습니다. { $name } 사용자가 이 파일에 쓸 수 있다고 가정합니다.
shell-curl-no-http = { $image } 이미지는 HTTP를 쓰지 않습니다. 이 응답은 포트가 열려 있다는 뜻일 뿐이며, 실제 curl은 연결한 뒤 실패합니다.
shell-flag-after-image = `{ $name }` 옵션은 이미지 뒤에 있으므로 컨테이너의 프로그램에 전달되고, 프로그램이 오류로 종료될 수 있습니다. docker 옵션은 이미지 앞에 쓰세요.
shell-assumed-command = 이미지가 `{ $name }` 인자를 받아들이고, 프로그램이 계속 실행된다고 가정합니다.
shell-link-variables = 여기서 `--link`는 다른 컨테이너에 이름만 붙입니다. 함께 설정되는 환경 변수는 시뮬레이션하지 않습니다.
shell-vagrantfile = 간단한 Ruby만 읽을 수 있습니다. 이름과 주소를 직접 적거나 `docker-machine create --generic-ip-address 주소 이름`을 쓰세요.
shell-provisioners = Vagrantfile의 프로비저너는 실행하지 않습니다. Docker는 설치되어 있습니다. 프로비저너가 스웜도 만든다면 그 명령은 직접 입력하세요.
shell-other-address = 여기서 { $host } 호스트의 주소는 { $address }이(가) 아닙니다. 주소는 `docker-machine ls`로 확인하세요.
shell-exposed-ports = { $image } 이미지가 노출하는 포트를 알 수 없어 `-P`로는 게시되지 않습니다. `-p 포트`로 지정하세요.
shell-compose-anonymous = 여기서는 { $name } 컨테이너의 익명 볼륨을 새로 만듭니다. 실제 Compose는 기존 볼륨을 그대로 넘겨줍니다.
shell-engine-port = 엔진이 { $port } 포트에서 대기한다고 가정합니다. 실제 엔진은 그렇게 설정했을 때만 대기합니다.
shell-engine-unknown = 이 클러스터에는 { $name } 호스트가 없습니다. `-H`를 빼고 `unset DOCKER_HOST`를 입력하면 docker가 현재 호스트의 엔진을 씁니다.
shell-inspect-fields = 여기서 `docker inspect`에는 실제 필드의 일부만 있습니다. `--format` 없이 실행하면 모두 볼 수 있습니다.
shell-default-route = 게이트웨이를 시뮬레이션하지 않으므로 기본 경로는 생략합니다.
shell-assumed-gateway = 게이트웨이는 시뮬레이션하지 않습니다. 네트워크의 마지막 주소를 쓴다고 가정합니다.
shell-port-clash = { $host }의 컨테이너가 이미 { $port } 포트를 쓰고 있지만 매니저는 이를 모릅니다. 그 호스트의 요청은 서비스가 받는다고 가정합니다.
shell-function = 함수는 본문까지 모두 건너뜁니다. 함수를 호출하는 자리에 그 명령들을 직접 입력하세요.
shell-array = 목록은 문자열로 쓰세요. `HOSTS="a b"`로 정의한 뒤 `for host in $HOSTS`로 씁니다.
shell-ping-exits = `ping`이 { $name } 이름을 찾지 못해 컨테이너가 바로 종료됩니다.
shell-registry-paths = 레지스트리 API 가운데 /v2/, /v2/_catalog, /v2/이름/tags/list만 시뮬레이션합니다. 이 응답은 레지스트리가 실행 중이라는 뜻일 뿐입니다.
shell-read-only = { $image } 이미지가 읽기 전용 파일 시스템에서도 실행된다고 가정합니다. 많은 프로그램은 `--tmpfs`가 필요합니다.
shell-only-names = 파일의 소유자, 권한, 크기는 시뮬레이션하지 않습니다. 순서는 이름순입니다.
shell-task-pings = 태스크가 계속 실행된다고 가정합니다. 실제 `ping`은 { $name } 이름을 찾지 못하면 바로 종료되고 태스크는 실패합니다.
shell-files-of-host = 시스템과 엔진의 파일은 시뮬레이션하지 않으므로 실제 호스트에는 이 파일이 있을 수 있습니다.
shell-page-folder = 이 페이지의 폴더는 모든 호스트에 만듭니다.
shell-files-of-user = 작업 디렉터리의 파일은 이름으로 읽을 수는 있지만, 나열하거나 옮기거나 지울 수는 없습니다.
shell-files-of-volume = 호스트에 있는 볼륨의 폴더는 시뮬레이션하지 않습니다. 볼륨은 컨테이너에 마운트해서 사용하세요.
shell-interface = 여기서 { $host } 호스트에는 { $name } 인터페이스가 없습니다. 대신 호스트의 주소를 씁니다.
shell-assumed-script = 이 스크립트가 끝나는지 알 수 없어, 계속 실행된다고 가정합니다.
shell-curl-contents = 여기서 프로그램은 파일을 제공하지 않습니다. 어느 경로든 컨테이너의 이름으로 응답합니다.
shell-dns-tasks = `tasks.{ $name }` 이름은 스웜의 서비스에만 있는데, 이런 이름의 서비스가 없습니다.
shell-page-no-container = 건너뜀: 페이지는 이 줄을 컨테이너 안에서 입력하지만, 지금 셸은 컨테이너 안에 있지 않습니다.
shell-joins-as-manager = 페이지에 조인 명령이 없어, { $host } 호스트를 매니저로 참여시킵니다.
shell-files-of-programs = 서비스나 백그라운드 컨테이너의 명령이 쓰는 파일은 시뮬레이션하지 않습니다. 파일은 `docker exec`로 쓰세요.
shell-wildcard = 와일드카드는 이 실습에서 직접 만든 파일에만 일치합니다.
shell-bind-missing = { $names }에는 { $name } 경로가 없습니다. 파일은 호스트마다 따로 있으므로, 만들기 전까지 그곳의 태스크는 거부됩니다.
shell-file-elsewhere = 파일은 호스트마다 따로 있으며, { $name } 파일은 { $host }에 있습니다. `scp`로 복사할 수 있습니다.
shell-outside-registry = { $name } 주소는 클러스터 밖의 레지스트리라고 가정합니다. 엔진은 서비스 이름을 해석하지 못하므로, 스웜 안의 레지스트리에는 `localhost`를 쓰세요.
shell-endpoint-mode = 호스트는 서비스의 태스크를 하나라도 아는 동안 이전 가상 IP를 DNS에 남겨 둡니다. 없애려면 서비스를 다시 만드세요.
shell-not-installed = { $name } 명령은 시뮬레이션하지 않으므로 설치되지 않은 것으로 봅니다.
shell-page-empty = 명령은 코드 블록이나 백틱 안에, 또는 독립된 줄에 있어야 합니다.
shell-tagged = 프로그램은 이미지 이름으로 구별합니다. { $image }의 동작과 상관없이 { $name }의 프로그램은 계속 실행된다고 가정합니다.
shell-page-nodes = 페이지의 노드는 { $shown }개이고, 이 스웜의 노드는 { $own }개입니다. 그래서 이후 결과가 다를 수 있습니다.
shell-registry-outside = 엔진은 { $name } 호스트를 모르므로, 이 레지스트리가 클러스터 밖에 있다고 가정합니다. 직접 띄운 레지스트리라면 `localhost`나 그 호스트의 주소를 쓰세요.
shell-page-not-joined = 페이지에는 { $name } 호스트를 스웜에 참여시키는 줄이 없습니다. 그 호스트에서 `docker swarm join`을 실행한 뒤 이 줄을 다시 입력하세요.
shell-page-noticed = 글을 읽는 사람처럼, 스웜이 알아차릴 때까지 { $seconds }초 기다린 뒤 다음 줄을 실행합니다.
shell-page-error = 페이지에서는 이 줄에 오류가 나지만, 이 클러스터에서는 나지 않습니다.
shell-other-swarm = 스웜이 여러 개이고, 랩은 다른 스웜을 따라갑니다. 이 스웜에서는 명령이 태스크를 기다리지 않고, `why`와 화면에도 태스크가 나오지 않습니다.
shell-sleep-fails = 실제 `sleep`은 `{ $name }` 값을 거부하고 종료 코드 1로 끝납니다. 여기서는 계속 실행됩니다.
shell-exit-of-refusal = 이 컨테이너의 종료 코드와 로그는 실제 프로그램이 아니라 위의 거부에서 나온 것입니다.
shell-files-of-new-volume = Docker는 새 볼륨을 이미지의 해당 폴더에 있는 파일로 채웁니다. 여기서는 이미지에 파일이 없으므로 그 파일들이 빠져 있습니다.
shell-page-outside = 아직 스웜 밖에 있는 호스트: { $names }. 페이지가 다른 호스트도 뜻한다면 그곳에서도 이 줄을 입력하세요.
shell-advertised-name = Docker는 여기에 호스트 이름을 받지 않고 주소나 인터페이스만 받습니다. 랩은 대신 { $name }의 주소를 씁니다.
shell-page-node = { $name } 노드가 없으므로, 페이지가 { $host } 노드를 뜻한다고 봅니다.
shell-page-waited = 글을 읽는 사람처럼, 태스크가 시작될 때까지 최대 1분 기다린 뒤 다음 줄을 실행합니다.
shell-several-containers = `docker exec`에는 컨테이너를 하나만 줄 수 있는데 여러 개가 전달되었습니다. `$(docker ps -q -f name=web | head -1)`처럼 하나만 고르세요.
shell-instead-host = 이름 조회에는 `nslookup NAME` 또는 `dig NAME`을 쓰세요.
shell-instead-load = 요청을 많이 보내려면 `traffic to: web:8080`을 쓰세요.
shell-instead-journal = 태스크, 서비스, 호스트에 무슨 일이 있었는지는 `why NAME`으로 확인하세요.
shell-instead-processes = 프로세스와 파일, 그 크기는 시뮬레이션하지 않습니다. `docker ps`, `docker kill`, `docker exec`를 쓰세요.
shell-instead-openssl = 키나 비밀번호는 아무 글자나 됩니다. 예: `echo TEXT | docker secret create NAME -`.
shell-instead-tree = 직접 만든 파일은 `ls`로 볼 수 있습니다.
shell-instead-program = 여기서는 애플리케이션이 실제로 실행되지 않습니다. 컨테이너가 응답하는지는 `curl`과 `nc -zv`로 확인하세요.
shell-instead-attach = `docker logs` 또는 `docker exec -it CONTAINER sh`를 쓰세요.
shell-instead-context = `ssh HOST`로 그 호스트에 가거나 `docker -H HOST`를 쓰세요.
shell-instead-pause = 호스트 전체를 멈추려면 `freeze HOST`를, 새 태스크만 막으려면 `docker node update --availability pause`를 쓰세요.
shell-instead-prune = `docker container prune`, `docker volume prune`, `docker network rm`, `docker rmi`를 쓰세요.
shell-instead-wait = 시간을 보내려면 `sleep SECONDS`를 쓰세요.
shell-instead-update = 컨테이너를 삭제하고 새 설정으로 다시 `docker run` 하세요.
shell-instead-image = 여기서는 이미지에 내용이 없습니다. `docker build`, `tag`, `push`, `pull`은 이름만 옮깁니다.
shell-help-probes = { $example }  네트워크 살펴보기. nslookup, dig, ip addr도 있음
shell-help-compose = { $example }  이 호스트에서만 컨테이너 실행. docker run도 있음
shell-help-docker = { $example }  docker 클라이언트. 명령 목록은 `docker --help`
shell-help-curl = { $example }  요청 하나를 보내 어느 태스크가 어떤 경로로 응답하는지 확인
shell-help-exec = { $example }  컨테이너 안으로 들어가기. 나갈 때는 exit
shell-help-ssh = { $example }  호스트에 접속하기, 돌아오기
shell-help-machine = { $example }  호스트 추가. ls, ip, ssh, env, stop, start도 가능
shell-help-sleep = { $example }  시간 흘려보내기, 현재 시각 보기
shell-help-why = { $example }  태스크, 서비스, 호스트, 리더의 상태 설명
shell-help-power = { $example }  이 호스트 끄기. -f를 붙이면 전원을 바로 차단
shell-help-systemctl = { $example }  이 호스트의 엔진 중지. start, restart도 가능
shell-help-ufw = { $example }  이 호스트의 방화벽
shell-help-crash = { $example }  호스트 전원 차단, 다시 켜기
shell-help-cut = { $example }  두 호스트 사이의 네트워크 끊기, 복구하기
shell-help-fault = { $example }  그 밖의 장애: slow, loss, block, disk_full
shell-help-traffic = { $example }  1분 동안 초당 요청 10개 보내기
shell-help-kubernetes = { $example }  이 세션을 쿠버네티스에서도 실행해 비교, 파드 설명
shell-help-kubernetes-settings = { $example }  min_ready, budget, pre_stop, reset도 가능
shell-help-files = { $example }  파일 쓰기(메모리에만). cat > FILE <<EOF도 됨
shell-help-language = { $example }  grep, sed, awk, jq, sort, xargs, read와 함께

## 미션

mission-chapter-build = 스웜 만들기
mission-chapter-heal = 선언하고 복구하기
mission-chapter-serve = 서비스하고 업데이트하기
mission-chapter-majority = 과반수 지키기와 장애 진단
mission-chapter-kubernetes = 쿠버네티스에서는 어떨까

mission-heading = 미션 { $number }/{ $count }: { $title }
mission-by-number = 번호 { $number }번은 `{ $name }` 미션을 가리키며, 과정에서의 순서와는 다릅니다. 미션은 이름으로 고르세요.
mission-predict = 예측
mission-try = 해 보기
mission-step = { $count }단계 중 { $number }단계
mission-happens = 실제로 일어난 일
mission-why = 이유
mission-goal = 목표
mission-right = 예측이 맞았습니다: { $answer }
mission-wrong = 예측은 “{ $chosen }”, 정답은 “{ $answer }”입니다.
mission-answer = 정답: { $answer }
mission-fresh = 새 클러스터에서 시작합니다.
mission-hint-number = 힌트 { $number }/{ $count }
mission-no-hints = 힌트가 더 없습니다.
mission-reached = 시드 { $runs }개 모두에서 목표를 달성했습니다.
mission-not-reached = 아직 목표를 달성하지 못했습니다.
mission-failed-runs = { $runs }번 중 { $failed }번 실패했습니다. 시드 { $seed }, { $time }초:
mission-failed-runs-with = { $runs }번 중 { $failed }번 실패했습니다. 시드 { $seed }, { $values }, { $time }초:
mission-stumble = 이 시드에서는 입력한 `{ $line }` 명령이 실패했습니다. 대기 시간과 배치는 시드마다 다르므로, 이름을 쓰고 더 오래 기다리세요. { $seen }
mission-failed-command = `{ $line }` 명령이 `{ $error }` 오류로 실패했습니다.
mission-no-service = { $name } 서비스를 만들지 않아서 목표를 검사할 수 없습니다.
mission-differs-missing = 목표에는 { $service } 서비스가 필요하지만, 입력한 명령을 실행한 뒤에는 이 서비스가 없습니다.
mission-differs-extra = { $service } 서비스는 목표에 없습니다. 삭제하세요.
mission-differs-image = { $service } 서비스는 `{ $wanted }` 이미지를 써야 하지만, `{ $actual }` 이미지를 씁니다.
mission-differs-port-missing = { $service } 서비스는 `{ $port }` 포트를 공개해야 합니다.
mission-differs-port-extra = { $service } 서비스가 목표에 없는 `{ $port }` 포트를 공개합니다.
mission-differs-node-off = 목표에는 { $host } 노드가 필요하지만, 입력한 명령을 실행한 뒤에는 전원이 꺼져 있습니다.
mission-differs-node-outside = 목표에는 { $host } 노드가 필요하지만, 입력한 명령을 실행한 뒤에는 스웜에 없습니다.
mission-differs-node-down = 목표에는 { $host } 노드가 필요하지만, 입력한 명령을 실행한 뒤에는 스웜을 떠났거나 스웜에 연결하지 못합니다.
mission-differs-node-extra = 입력한 명령을 실행한 뒤 { $host } 노드가 스웜에서 동작하고 있는데, 이것은 목표에 없습니다.
mission-differs-availability = { $host } 노드의 가용성은 `{ $wanted }` 값이어야 하지만, `{ $actual }` 값입니다.
mission-differs-restart-condition = { $replaces ->
    [0] { $service } 서비스의 재시작 조건은 `none`이어야 합니다.
   *[other] { $service } 서비스는 실패한 태스크를 교체해야 하지만, 재시작 조건이 `none`입니다.
}
mission-differs-restart-attempts = { $gives_up ->
    [0] { $service } 서비스는 태스크가 몇 번을 실패해도 교체해야 하지만, 재시작 횟수가 제한되어 있습니다.
   *[other] { $service } 서비스는 재시작 횟수를 제한해야 합니다.
}
mission-differs-restart-delay = { $service } 서비스는 태스크를 교체하기 전에 { $actual }초를 기다립니다. 목표에서는 { $longest }초까지만 허용합니다.
mission-differs-heartbeat = 스웜의 하트비트 주기는 { $before }초 그대로여야 하지만, { $actual }초입니다.
mission-differs-heartbeat-needed = 목표에는 { $actual }초가 아닌 다른 하트비트 주기가 필요합니다.
mission-differs-autolock = { $is_locked ->
    [0] 자동 잠금은 목표에 없습니다. 끄세요.
   *[other] 목표에는 자동 잠금을 켠 스웜이 필요합니다.
}
mission-no-new-hosts = 미션에 있는 호스트만으로 목표를 달성해야 합니다. 처음부터 다시 해 보세요.
mission-unknown-check = { $service } 서비스의 헬스 체크는 검사할 수 없습니다. 그 명령이 무엇을 하는지 알 수 없기 때문입니다. `curl`이나 `wget`으로 `localhost`의 프로그램에 요청해 보세요.
mission-too-early = 미션이 시작되는 { $time }초보다 앞선 명령이 있습니다. 처음부터 다시 시작해서 그 뒤에 입력하세요.
mission-too-many-tasks = 입력한 명령이 요청하는 태스크가 { $max }개를 넘습니다. 레플리카를 줄여서 처음부터 다시 해 보세요.
mission-no-why = 이 미션에서는 원인을 직접 찾아야 합니다
mission-not-named = 경로에 과정의 미션이나 레벨 이름이 없습니다.
mission-untestable = 입력한 명령을 검사할 수 없습니다: { $problem }

## 실패한 검사에서 본 것

mission-seen-service = { $name } 서비스가 없습니다.
    .running = 매니저가 실행 중으로 아는 { $name }의 태스크는 { $value }개입니다.
    .alive = 실제로 실행 중인 { $name }의 컨테이너는 { $value }개입니다.
    .completed = 완료된 { $name }의 태스크는 { $value }개입니다.
    .replicas = `docker service ls`에서 { $name }의 레플리카는 { $value }입니다.
    .pending = 노드를 기다리는 { $name }의 태스크는 { $value }개입니다.
    .tasks = { $name }의 태스크는 모두 { $value }개입니다.
    .update = { $value ->
        [none] { $name } 서비스는 업데이트된 적이 없습니다.
       *[other] { $name }의 업데이트 상태는 `{ $value }`입니다.
    }
    .data = { $name }의 데이터: { $value }.
mission-seen-node = { $name } 호스트는 스웜의 노드가 아닙니다.
    .status = { $value ->
        [none] { $name } 호스트는 스웜의 노드가 아닙니다.
       *[other] { $name } 노드가 목록에 { $value } 상태로 있습니다.
    }
    .availability = { $name }의 availability는 { $value }입니다.
    .manager = { $value ->
        [none] { $name } 노드는 매니저가 아닙니다.
       *[other] { $name } 노드는 매니저이고, 상태는 { $value }입니다.
    }
    .running = 매니저가 { $name }에서 실행 중으로 아는 태스크는 { $value }개입니다.
    .alive = { $name }에서 실제로 실행 중인 컨테이너는 { $value }개입니다.
mission-seen-task = { $name } 태스크가 없습니다.
    .state = { $name }의 최신 태스크는 { $value } 상태입니다.
    .desired = { $name }의 원하는 상태는 { $value }입니다.
    .node = { $value ->
        [none] { $name } 태스크에 배정된 노드가 없습니다.
       *[other] { $name } 태스크는 { $value }에 있습니다.
    }
    .error = { $name }의 오류는 { $value }입니다.
mission-seen-cluster = 스웜이 없습니다.
    .leader = { $value ->
        [none] 스웜에 리더가 없습니다.
       *[other] 리더는 { $value }입니다.
    }
    .ready = Ready 상태인 노드는 { $value }대입니다.
mission-seen-traffic = 요청({ $name }) { $sent }건 중 { $count }건이 응답을 받았습니다.
    .failed = 요청({ $name }) { $sent }건 중 { $count }건이 실패했습니다.
    .late = 요청({ $name }) { $sent }건 중 { $count }건의 응답이 지연되었습니다.
    .tasks = 요청({ $name })에 응답한 태스크는 { $value }개입니다.
mission-seen-kubernetes = 쿠버네티스 실행 결과에 { $name }의 `{ $key }` 값이 없습니다.
    .time_to_heal = 쿠버네티스에서 { $name }의 레플리카가 { $value }초 동안 모자랐습니다.
    .time_to_update = 쿠버네티스에서 { $name }의 마지막 업데이트는 { $value }초 걸렸습니다.
    .downtime = 쿠버네티스에서 { $value }초 동안 { $name }의 파드가 하나도 응답하지 못했습니다.
    .fewest_serving = 쿠버네티스에서 응답할 수 있는 { $name }의 파드가 { $value }개까지 줄었습니다.
    .serving_at_end = 쿠버네티스에서 마지막에 응답할 수 있는 { $name }의 파드는 { $value }개입니다.
    .created = 쿠버네티스가 만든 { $name }의 파드는 { $value }개입니다.
    .requests_lost = 쿠버네티스에서 요청({ $name }) { $value }건이 실패했습니다.
    .containers = 쿠버네티스에서 마지막에 { $name }에서 실행 중인 컨테이너는 { $value }개입니다.
mission-seen-unfinished =
    .time_to_heal = 쿠버네티스에서 { $name }의 레플리카가 끝까지 모자랍니다.
    .time_to_update = 쿠버네티스에서 { $name }의 마지막 업데이트가 끝나지 않았습니다.
mission-seen-output = { $host }에서 실행한 `{ $line }`의 출력은 다음과 같습니다.
mission-seen-unwanted = { $host }에서 다음을 제거하세요.
mission-seen-silence = { $host }에서 실행한 `{ $line }` 명령은 아무것도 출력하지 않았습니다.
mission-seen-no-shell = { $host }에서 `{ $line }` 명령을 실행할 수 없었습니다.
mission-seen-other = `{ $expected }` 조건이 성립하지 않습니다: { $seen }

## 미션 자체의 검사

mission-flaw-output = 이 단계의 명령이 적힌 대로 출력하지 않습니다. 실제 출력은 다음과 같습니다.
mission-flaw-refused = 풀이가 거부되었습니다. { $reason }
mission-flaw-solution = 풀이가 “{ $check }” 검사를 통과하지 못합니다. { $run } { $seen }
mission-flaw-seed = 시드 { $seed }: { $problem }
mission-flaw-nothing = 아무것도 하지 않아도 목표가 달성됩니다.
mission-flaw-select = `select`에 적힌 { $name } 이름을 가진 호스트, 서비스, 태스크가 없습니다.
mission-flaw-wrong = 이 오답으로도 목표가 달성됩니다.
mission-sound = { $name }: 각 단계가 적힌 대로 동작하고, 풀이는 목표를 달성하며, 아무것도 하지 않으면 실패합니다.

## 터미널

mission-read-first = 먼저 읽기(10분):
mission-begin-with = 시작하기:
mission-next-command = 다음:
mission-ask-letter = 어떻게 될까요? ({ $letters })
mission-not-a-letter = 다음 중 하나로 답하세요: { $letters }
mission-enter = 명령을 직접 입력하거나, Enter를 눌러 그대로 실행하세요. 중간에 다른 명령을 실행해도 됩니다.
mission-words = 명령을 입력한 뒤 `check`로 검사하세요. `hint`는 힌트 보기, `goal`은 목표 다시 보기, `reset`은 처음부터 다시, `save FILE`은 입력한 명령 저장, `quit`은 끝내기입니다.
mission-show-word = `show`를 입력하면 그 실행에서 일어난 일을 볼 수 있습니다.
mission-nothing-to-show = 아직 실패한 검사가 없습니다. `check`로 검사하세요.
mission-saved = 입력한 명령을 { $file }에 저장했습니다.
mission-ask-file = 명령을 저장할 파일(저장하지 않으려면 Enter):
mission-not-saved = `save`는 터미널에서만 쓸 수 있습니다.
mission-unreadable = 파일을 읽을 수 없습니다: { $problem }
mission-not-text = 텍스트 파일이 아닙니다.
mission-column-solution = 풀이
mission-column-mission = 미션
mission-column-result = 결과
mission-column-checks = 검사
mission-column-failure = 첫 번째 실패
mission-passes = 통과
mission-fails = 실패
mission-unclear = 판정 보류
mission-unclear-line = 실습 환경이 이해하지 못한 줄: `{ $line }`
mission-not-understood =
    실습 환경이 { $more ->
        [0] 전부 또는 일부를 이해하지 못한 줄:
       *[other] 이해하지 못한 줄이 여럿 있습니다. 첫 번째 줄:
    } `{ $line }`. 오타가 아니라면 이 풀이는 실제 클러스터에서 동작할 수도 있습니다.
mission-class = 풀이 { $count }개 중 { $passed }개가 목표를 달성했습니다. 각각 시드 { $runs }개로 검사했습니다.
mission-key-solution = 풀이 { $number }:

## 페이지

mission-list = 미션
mission-list-about = 예측하고, 직접 해 보고, 혼자 힘으로 목표를 달성하세요. 진행 상황은 이 브라우저에 저장됩니다.
mission-progress = { $count }개 중 { $done }개 완료
mission-done = 완료
mission-all = 미션 목록
mission-close = 닫기
mission-parts = 미션의 순서
mission-your-prediction = 나의 예측: { $answer }
mission-run = 명령 실행
mission-click = 명령을 클릭하거나 터미널에 직접 입력하세요.
mission-skip-ahead = 건너뛰기
mission-next-step = 다음 단계
mission-to-why = 왜 그럴까요?
mission-to-goal = 이제 혼자 해 보기
mission-how = 새 클러스터입니다. 터미널에서 작업한 뒤 검사를 누르면, 입력한 명령을 시드 { $runs }개로 다시 실행해 봅니다.
mission-begin = 시작하기
mission-continue = 이어서 하기
mission-hint = 힌트
mission-check = 검사
mission-checking = 검사 중…
mission-reset = 처음부터
mission-show = 보여 주기
mission-back = 내 클러스터로 돌아가기
mission-showing = 시드 { $seed }의 검사 장면입니다. 내 클러스터는 그대로 남아 있습니다.
mission-next = 다음 미션
mission-course-done = 마지막 미션이었습니다.
mission-holds = 통과
mission-holds-not = 실패
mission-unchecked = 아직 검사하지 않음
mission-return = 미션으로 돌아가기
mission-open-file = 미션 파일 열기
mission-save = 내 명령 저장

## 미션의 본문. 영어 원문은 tools/missions에 있습니다.

mission-who-knows-the-swarm = 누가 스웜을 알고 있을까?
    .intro-1 = 컨테이너는 nginx 같은 이미지로 시작해서 격리된 채 실행되는 프로그램입니다. 노드는 스웜에 속한, Docker가 설치된 머신입니다. 서비스는 같은 컨테이너를 여러 개 실행해 달라는 요청이고, 그 하나하나가 레플리카입니다. 스웜은 레플리카를 태스크로 실행합니다.
    .intro-2 = 이 스웜에는 노드가 세 대 있고, 서비스 web의 레플리카는 세 개입니다.
    .question = `docker node ls`는 노드 목록을 보여 줍니다. worker1에서 실행하면 무엇이 출력될까요?
    .answer-1 = 노드 세 대 모두
    .answer-2 = worker1만
    .answer-3 = 오류 메시지
    .step-1 = 지금은 manager1에 있습니다. 노드 목록과 web의 레플리카를 확인하세요.
    .see-1 = 한 대는 매니저, 나머지 두 대는 워커입니다. 세 대 모두 레플리카를 하나씩 실행합니다. 이 매니저가 리더이고, 임기는 선거 때마다 올라갑니다.
    .step-2 = worker1에 접속해서 똑같이 물어보세요.
    .see-2 = worker1은 대답을 거부합니다.
    .step-3 = 이번에는 worker1에게 자기 컨테이너를 물어보세요.
    .see-3 = 자기가 실행하는 컨테이너 하나만 알고, 나머지 둘은 모릅니다.
    .explain-1 = 스웜의 상태는 매니저만 알고 있습니다. 매니저는 노드, 서비스, 그 밖의 모든 정보를 매니저끼리 복제하는 Raft 로그에 보관합니다. 워커는 매니저의 주소만 알고, 매니저가 시키는 것을 실행합니다.
    .explain-2 = 그래서 노드와 서비스에 관한 명령은 매니저에서 실행합니다. 다만 노드의 역할은 바꿀 수 있습니다.
    .goal = worker1과 worker2에서도 `docker node ls`가 노드 세 대를 모두 보여 주게 하세요.
    .check-1 = worker1에서 노드 세 대가 모두 보인다
    .check-2 = worker2에서 노드 세 대가 모두 보인다
    .check-3 = web의 레플리카 세 개가 유지된다
    .hint-1 = worker1의 오류 메시지를 끝까지 읽어 보세요.
    .hint-2 = 역할은 매니저만 바꿀 수 있습니다. `docker node --help`로 노드에 할 수 있는 일을 확인하세요.
    .hint-3 = manager1에서 `docker node promote` 뒤에 노드 이름을 적으세요.

mission-form-a-swarm = 머신을 모아 스웜으로
    .intro-1 = Docker가 설치된 머신 세 대가 있고, 아직 서로를 모릅니다. `docker swarm init`을 실행한 머신이 새 스웜의 첫 매니저가 됩니다.
    .question = 워커가 합류하기 전에 레플리카가 두 개인 서비스를 만들면 어떻게 될까요?
    .answer-1 = 둘 다 매니저에서 실행된다
    .answer-2 = 둘 다 워커를 기다린다
    .answer-3 = 명령이 거부된다
    .step-1 = 스웜을 시작하세요. 다른 노드는 여기서 알린 주소로 매니저를 찾아옵니다.
    .see-1 = manager1은 노드 한 대짜리 스웜이 되었고, 워커가 합류할 때 쓸 명령을 출력했습니다.
    .step-2 = 서비스를 만드세요.
    .see-2 = 레플리카 두 개가 모두 manager1에서 실행됩니다.
    .step-3 = 워커용 토큰을 변수에 담고, 그 토큰으로 worker1을 합류시키세요.
    .see-3 = 노드가 두 대가 되었습니다. worker1에는 아직 할 일이 없습니다.
    .explain-1 = 따로 막지 않는 한 매니저도 워커 역할을 합니다. 노드 한 대만으로도 완전한 스웜입니다.
    .explain-2 = 합류하려면 매니저의 주소와 토큰이 필요합니다. 토큰은 스웜의 비밀번호이고, 새 노드의 역할도 토큰으로 정해집니다.
    .goal = 새 머신이 네 대 있습니다. manager1, manager2, manager3은 매니저이고 worker1은 워커인 스웜 하나를 만드세요. manager1의 주소는 192.168.56.10입니다.
    .check-1 = 한 스웜에서 노드 네 대가 Ready 상태이다
    .check-2 = 매니저 세 대가 모두 worker1을 안다
    .check-3 = worker1은 워커이다
    .hint-1 = `docker swarm init`은 한 대에서만 실행합니다. 나머지는 그 스웜에 합류합니다.
    .hint-2 = 토큰은 두 가지입니다. 두 번째 토큰을 얻는 방법은 `docker swarm init`의 출력에 있습니다.
    .hint-3 = `docker swarm join-token manager`가 출력하는 명령을 manager2와 manager3에서 실행하세요. 접속은 `ssh manager2`처럼 합니다.

mission-a-node-leaves = 노드가 떠나면
    .intro-1 = worker2 머신을 다른 곳에 써야 합니다. 지금은 web의 레플리카 세 개 중 하나를 실행하고 있습니다.
    .question = worker2에서 `docker swarm leave`를 실행합니다. 30초 뒤 `docker node ls`에는 worker2가 어떻게 나올까요?
    .answer-1 = 목록에서 사라진다
    .answer-2 = Ready로 나온다
    .answer-3 = Down으로 나온다
    .step-1 = worker2를 스웜에서 내보내세요.
    .see-1 = 그곳의 레플리카는 다른 노드의 새 태스크로 교체되었습니다.
    .step-2 = 매니저에게 물어보세요.
    .see-2 = worker2는 Down 상태로 목록에 남아 있습니다.
    .explain-1 = 탈퇴는 그 노드에서만 일어나는 일입니다. 매니저에게는 장애처럼 보이므로, 돌아올 경우에 대비해 목록에 남겨 둡니다. 목록에서 지우는 것은 매니저만 할 수 있습니다.
    .explain-2 = 노드가 떠나도 조인 토큰은 그대로입니다. 토큰을 본 사람은 누구나 스웜에 머신을 추가할 수 있습니다.
    .goal = worker2가 팔렸고, 구매자는 워커용 조인 토큰을 본 적이 있습니다. worker2를 스웜에서 완전히 내보내세요.
    .check-1 = worker2가 스웜을 떠났고 목록에도 없다
    .check-2 = 구매자가 본 토큰이 더는 통하지 않는다
    .check-3 = 남은 두 노드에서 web의 레플리카 세 개가 실행된다
    .hint-1 = 할 일은 세 가지입니다. 하나는 worker2에서, 둘은 매니저에서 합니다.
    .hint-2 = 매니저는 Down 상태인 노드만 지웁니다. `sleep 20`으로 시간을 보낼 수 있습니다.
    .hint-3 = `docker node rm --help`와 `docker swarm join-token --help`를 보세요.

mission-three-ports = 세 개의 포트
    .intro-1 = 노드는 세 개의 포트로 통신합니다. 2377/tcp는 매니저로 가는 길입니다. 7946(TCP와 UDP)으로는 컨테이너의 위치를 서로 알립니다. 4789/udp는 컨테이너의 패킷을 나릅니다.
    .intro-2 = web의 하나뿐인 레플리카는 worker2에서 실행되고, 8080번 포트로 응답합니다.
    .question = worker2의 방화벽이 4789/udp를 막습니다. 30초 뒤 `docker node ls`에서 worker2의 상태는 무엇일까요?
    .answer-1 = Ready
    .answer-2 = Unknown
    .answer-3 = Down
    .step-1 = manager1로 요청을 보내세요. manager1이 worker2로 넘겨줍니다.
    .see-1 = web이 응답합니다.
    .step-2 = 포트를 막고, 기다린 뒤, 노드 목록을 확인하세요.
    .see-2 = 모든 노드가 Ready입니다.
    .step-3 = 요청을 다시 보내세요.
    .see-3 = 어느 목록을 보아도 정상이지만 응답은 오지 않습니다.
    .explain-1 = Ready는 노드의 하트비트가 2377번 포트로 매니저에게 도착한다는 뜻일 뿐입니다. 나머지 두 포트는 아무도 확인하지 않습니다.
    .explain-2 = 7946이 막히면 노드는 컨테이너의 위치를 알지 못합니다. 4789가 막히면 위치는 알지만 패킷이 유실됩니다.
    .goal = 세 머신의 방화벽이 들어오는 연결을 모두 막고 있습니다. 스웜을 만들고, nginx 레플리카 세 개로 된 서비스 web이 모든 노드의 8080번 포트에서 응답하게 하세요. 방화벽은 켜 둔 채 필요한 포트만 여세요.
    .check-1 = 노드 세 대가 Ready이고 레플리카를 하나씩 실행한다
    .check-2 = 모든 레플리카가 번갈아 모든 요청에 응답한다
    .check-3 = 방화벽이 7946번은 두 프로토콜 모두 허용하고, 나머지는 여전히 막는다
    .hint-1 = `ufw allow 2377/tcp`는 지금 접속한 호스트의 포트를 엽니다. 포트부터 열고 스웜을 만드세요.
    .hint-2 = 모든 노드에 7946(두 프로토콜 모두)과 4789/udp가 필요합니다. 매니저에는 2377/tcp도 필요합니다.
    .hint-3 = 반복문을 쓰면 편합니다: `for h in manager1 worker1 worker2; do ssh $h ufw allow 7946; done`

mission-a-lone-container = 컨테이너는 서비스가 아니다
    .intro-1 = worker1에서 컨테이너 두 개가 실행 중입니다. blog는 `docker run --restart always`로 시작했고, 다른 하나는 shop 서비스의 컨테이너입니다. 곧 worker1의 전원이 나갑니다.
    .question = 둘 중 어느 것이 worker2에서 다시 실행될까요?
    .answer-1 = 둘 다
    .answer-2 = 항상 재시작하는 blog만
    .answer-3 = shop의 컨테이너만
    .step-1 = worker1의 엔진에는 무엇을 실행하는지, 매니저에게는 무엇을 아는지 물어보세요.
    .see-1 = 엔진에는 컨테이너가 두 개 있습니다. 매니저는 blog를 전혀 모릅니다.
    .step-2 = worker1의 전원을 뽑고, 30초 뒤에 worker2를 보세요.
    .see-2 = 매니저가 shop의 컨테이너를 교체했습니다. blog는 아무도 교체하지 않았습니다.
    .step-3 = worker1을 다시 켜세요.
    .see-3 = blog가 같은 호스트에서 다시 실행됩니다.
    .explain-1 = 재시작 정책은 엔진 하나만 아는 설정입니다. 그 엔진이 없는 동안에는 컨테이너가 실행되어야 한다는 것을 아무도 모릅니다.
    .explain-2 = 서비스는 매니저에 저장된 기록입니다. 매니저는 이 기록을 실제 상태와 비교해서, 빠진 것을 어느 노드에서든 시작합니다.
    .goal = 워커 한 대의 전원이 나가서 돌아오지 않습니다. 30초 뒤에 8081 포트가 다시 응답하도록, blog를 nginx 이미지를 쓰는 같은 이름의 서비스로 만드세요.
    .check-1 = blog 서비스가 실행된다
    .check-2 = 워커를 잃은 뒤에도 8081 포트에서 응답한다
    .hint-1 = 다른 노드에서 교체되는 것은 서비스뿐입니다.
    .hint-2 = 기존 컨테이너가 worker1의 8081 포트를 차지하고 있습니다. `ssh worker1 docker rm -f blog`로 삭제하세요.
    .hint-3 = `docker service create`에도 `docker run`처럼 `--name`과 `--publish`를 줄 수 있습니다.

mission-desired-state = 원하는 상태와 실제 상태
    .intro-1 = 서비스 hello의 레플리카는 하나입니다. 스웜은 이것을 hello.1이라는 태스크로 실행하고, 태스크에는 컨테이너가 하나 있습니다.
    .question = `docker service scale hello=5`를 실행하면, 이미 실행 중인 태스크는 어떻게 될까요?
    .answer-1 = 그대로 실행되고, 네 개가 더 시작된다
    .answer-2 = 새 태스크 네 개와 함께 교체된다
    .answer-3 = 다섯 개가 함께 시작할 수 있을 때까지 멈춘다
    .step-1 = 레플리카 다섯 개를 요청하세요. `--detach`를 붙이면 명령이 결과를 기다리지 않습니다.
    .see-1 = 오케스트레이터는 태스크를 세는 루프입니다. 다섯 개를 원하는데 하나만 기록되어 있음을 발견합니다. 1밀리초 뒤에는 네 개를 더 기록합니다.
    .step-2 = 노드가 컨테이너를 시작하게 둔 뒤 하나를 죽이세요. `fault`는 Docker가 아니라 이 실습 환경의 명령입니다.
    .see-2 = 노드가 컨테이너의 종료를 보고했습니다. 같은 루프가 이번에는 다섯 개를 원하는데 쓸 수 있는 것은 네 개임을 발견합니다.
    .step-3 = 교체될 때까지 기다린 뒤 태스크 목록을 확인하세요.
    .see-3 = 원하는 상태, 기록된 상태, 실제 상태가 모두 다섯 개이므로 할 일이 없습니다. 가장 오래된 hello.1은 아무도 건드리지 않았습니다.
    .explain-1 = 서비스는 “이것을 다섯 개”라는 원하는 상태입니다. 오케스트레이터는 이를 매니저의 기록에 있는 태스크와 비교해서 모자란 만큼 만듭니다. 이미 맞는 것은 건드리지 않습니다.
    .explain-2 = 오케스트레이터는 컨테이너를 직접 보지 않습니다. 스케줄러가 새 태스크에 노드를 정해 주고, 그 노드의 에이전트가 컨테이너를 시작하며, 디스패처가 에이전트의 보고를 기록합니다.
    .explain-3 = 비교하고 바로잡기를 되풀이하는 것을 조정(reconciliation)이라고 합니다. 기본 재시작 정책에서는 태스크가 왜 모자란지가 중요하지 않으므로, 규칙 하나로 명령과 장애를 모두 처리합니다.
    .goal = batch의 컨테이너를 모두 멈추되, 다음 달에 쓸 수 있게 서비스는 남겨 두세요. web은 실행 중인 두 개를 중단하지 않고 레플리카를 네 개로 늘리세요.
    .check-1 = batch가 남아 있고 아무것도 실행하지 않는다
    .check-2 = web의 레플리카가 네 개다
    .check-3 = web.1과 web.2가 한 번도 중단되지 않는다
    .hint-1 = 컨테이너를 멈추면 새것으로 교체됩니다. 대신 원하는 상태를 바꾸세요.
    .hint-2 = 레플리카 수는 0이어도 됩니다.

mission-where-tasks-go = 태스크는 어디로 갈까?
    .intro-1 = manager1과 worker1은 web의 태스크를 세 개씩 실행합니다. worker2는 비어 있습니다.
    .question = 레플리카가 세 개인 서비스 api를 만들면 어디에 배치될까요?
    .answer-1 = 세 개 모두 worker2에
    .answer-2 = 두 개는 worker2에, 하나는 다른 곳에
    .answer-3 = 노드마다 하나씩
    .step-1 = api를 만드세요.
    .see-1 = 첫 태스크는 worker2로 갔습니다. api의 태스크는 어디에도 없었고, 전체 태스크는 worker2가 가장 적었습니다.
    .step-2 = 세 번째 태스크는 왜 그곳으로 갔는지 물어보세요.
    .see-2 = worker2가 여전히 가장 한가했지만, 그곳에는 이미 api의 태스크가 있었습니다.
    .explain-1 = 스케줄러는 태스크의 수를 셉니다. 장애 하나로 잃는 레플리카를 줄이려고, 새 태스크는 같은 서비스의 태스크가 가장 적은 노드로 보냅니다. 전체 태스크 수는 동점일 때만 봅니다.
    .explain-2 = 노드가 얼마나 바쁜지, 메모리가 얼마나 찼는지는 재지 않습니다. 서비스가 예약한 양만 알 뿐입니다.
    .goal = `cache` 이미지의 컨테이너는 메모리를 3 GB씩 씁니다. worker1의 메모리는 2 GB, 나머지 노드는 4 GB입니다. 레플리카가 두 개인 서비스 cache를 만드세요. 동료가 세 개로 늘려도 메모리가 부족해지는 컨테이너가 없어야 합니다.
    .check-1 = cache의 컨테이너 두 개가 계속 실행된다
    .check-2 = 세 번째 태스크는 메모리 부족으로 죽지 않고 기다린다
    .hint-1 = 알려 주지 않으면 스케줄러는 프로그램에 무엇이 필요한지 모릅니다.
    .hint-2 = limit은 너무 많이 쓰는 컨테이너를 죽일 뿐입니다. `docker service create --help`에서 다른 단어를 찾아보세요.
    .hint-3 = `--reserve-memory`를 쓰면, 예약되지 않은 메모리가 그만큼 남은 노드만 태스크를 받습니다.

mission-constraints = 정해진 노드에서만
    .intro-1 = 제약 조건(constraint)은 서비스가 실행될 수 있는 노드를 제한합니다. 노드의 이름, 역할, 직접 붙인 레이블을 조건으로 쓸 수 있습니다. 아직 레이블이 있는 노드는 없습니다.
    .question = 제약 조건 `node.labels.disk==ssd`로 db를 만들면 어떻게 될까요?
    .answer-1 = 명령이 거부된다
    .answer-2 = 서비스는 만들어지고, 태스크는 기다린다
    .answer-3 = 경고와 함께 아무 노드에서나 실행된다
    .step-1 = db를 만들고 태스크를 확인하세요.
    .see-1 = 태스크는 Pending 상태입니다. 모든 노드가 제약 조건에서 탈락했습니다.
    .step-2 = worker2에 레이블을 붙이세요.
    .see-2 = 다시 요청하지 않았는데도 같은 태스크가 worker2에서 실행됩니다.
    .explain-1 = 제약 조건은 서비스 명세의 일부입니다. 스웜은 당장 들어줄 수 없는 요청도 받아 두고, 노드가 바뀔 때마다 다시 시도합니다.
    .explain-2 = 반대도 마찬가지입니다. 조건에 맞지 않게 된 노드는 태스크를 잃습니다.
    .goal = web의 레플리카 여섯 개가 매니저에서 실행되지 않게 하세요. 나중에 매니저가 되는 노드도 마찬가지입니다. 서비스 monitor는 manager1에 남아야 합니다.
    .check-1 = manager1은 monitor만 실행한다
    .check-2 = 매니저로 승격된 워커에서 태스크가 빠진다
    .check-3 = web의 레플리카가 여섯 개다
    .hint-1 = 노드의 이름만으로는 그 노드가 내일 무엇이 될지 알 수 없습니다.
    .hint-2 = 제약 조건에는 `node.role`도 쓸 수 있습니다. 값은 `manager` 또는 `worker`입니다.
    .hint-3 = `docker service update`의 `--constraint-add`로 제약 조건을 추가합니다.

mission-a-new-node = 새 노드가 오면
    .intro-1 = 노드 두 대가 web의 태스크를 세 개씩 실행합니다. 곧 worker2 머신이 합류합니다.
    .question = 합류하고 1분 뒤, worker2는 web의 태스크를 몇 개 실행할까요?
    .answer-1 = 하나도 없다
    .answer-2 = 한 개
    .answer-3 = 두 개
    .step-1 = 합류하기 전에 global 모드로 서비스를 하나 더 만드세요. 이 모드에는 레플리카 수가 없습니다.
    .see-1 = probe의 태스크는 노드마다 하나씩입니다.
    .step-2 = worker2를 합류시키고 1분 기다리세요.
    .see-2 = worker2는 probe의 태스크를 바로 받았지만, web의 태스크는 받지 않았습니다.
    .explain-1 = web은 레플리카 여섯 개를 원하고 이미 여섯 개가 있으므로 고칠 것이 없습니다. 스웜은 실행 중인 태스크를 옮기지 않습니다.
    .explain-2 = global 서비스는 제약 조건에 맞는 모든 노드에 태스크를 하나씩 원합니다. 새 노드가 오면 원하는 상태와 실제 상태가 달라지므로 태스크가 생깁니다.
    .goal = 서비스 logs는 자기 노드의 로그를 수집합니다. 나중에 합류하는 워커까지 포함해 모든 워커에서 정확히 하나씩 실행되고, 매니저에서는 실행되지 않게 하세요.
    .check-1 = logs가 워커마다 하나씩 실행되고, 기다리는 태스크가 없다
    .check-2 = worker3이 합류하면 자기 태스크를 받는다
    .check-3 = 나중에 승격된 노드를 포함해 어느 매니저에서도 실행되지 않는다
    .hint-1 = 서비스의 모드는 바꿀 수 없습니다. 이 서비스의 이미지는 `fluentd`입니다.
    .hint-2 = 서비스를 지우고 다시 만드세요. 제약 조건은 두 모드 모두에서 쓸 수 있습니다.

mission-a-container-dies = 컨테이너가 죽으면
    .intro-1 = web은 기본 설정으로 레플리카 세 개를 실행합니다. 곧 web.2의 프로그램이 죽습니다.
    .question = web.2는 언제 다시 실행될까요?
    .answer-1 = 바로
    .answer-2 = 약 5초 뒤에
    .answer-3 = 직접 다시 시작할 때
    .step-1 = 컨테이너를 죽이세요. `fault`는 Docker가 아니라 이 실습 환경의 명령입니다.
    .see-1 = 매니저는 이미 알고 있고 새 태스크도 기록했습니다. 하지만 그 태스크는 아직 시작할 수 없습니다.
    .step-2 = 시간을 보낸 뒤 태스크 목록을 확인하세요.
    .see-2 = 다시 세 개가 실행됩니다. 목록에는 web.2가 둘 있습니다. 새 태스크와 실패한 태스크입니다.
    .explain-1 = 노드는 0.1초 안에 종료를 보고합니다. 오케스트레이터는 같은 슬롯에 새 태스크를 바로 만들지만, 재시작 지연 시간 5초가 지나야 시작하게 합니다. 계속 죽는 프로그램 때문에 클러스터가 바빠지지 않게 하려는 것입니다.
    .explain-2 = 예전 컨테이너를 다시 켜는 것이 아닙니다. 태스크는 한 번의 시도이고, 두 번 실행되지 않습니다.
    .goal = 동료가 만든 api는 컨테이너가 죽어도 되살아나지 않습니다. 레플리카 세 개 중 어느 것이 죽어도 3초 안에 다시 실행되게 하세요.
    .check-1 = api의 레플리카가 세 개다
    .check-2 = 하나가 죽고 3초 뒤에 다시 세 개가 실행된다
    .hint-1 = `docker service inspect api`에서 `RestartPolicy`를 확인하세요.
    .hint-2 = 문제가 되는 설정은 두 가지입니다. 둘 다 `docker service update`에서 `--restart-`로 시작하는 플래그입니다.

mission-a-node-dies = 노드가 죽으면
    .intro-1 = web의 레플리카 여섯 개가 노드마다 두 개씩 있습니다. 곧 worker2의 전원이 나갑니다.
    .question = 컨테이너 여섯 개가 다시 실행되기까지 얼마나 걸릴까요?
    .answer-1 = worker2가 돌아올 때까지
    .answer-2 = 약 5초
    .answer-3 = 약 20초
    .step-1 = 사용자 요청을 보내면서 worker2의 전원을 뽑으세요.
    .see-1 = 컨테이너 두 개가 사라졌지만 기록에는 아직 여섯 개가 있고, `docker service ls`도 그렇게 보여 줍니다.
    .step-2 = 타이머가 끝나는 것을 지켜보세요.
    .see-2 = 매니저가 worker2를 포기했고, 5초 뒤에 새 태스크가 시작되었습니다.
    .step-3 = worker2를 다시 켜세요.
    .see-3 = Ready로 돌아왔지만 계속 비어 있습니다.
    .explain-1 = 에이전트가 호스트와 함께 죽었기 때문에 태스크가 끝났다는 보고는 오지 않습니다. 매니저는 5초마다 오던 하트비트가 끊긴 것만 압니다. 세 번 놓치면 노드는 Down이 되고, 그때부터 재시작 지연 시간이 흐릅니다.
    .explain-2 = 사용자가 영향을 받는 시간은 더 짧습니다. 노드들은 가십(gossip)으로 서로를 감시하고 있어서, 몇 초 뒤면 worker2로 요청을 보내지 않습니다.
    .goal = 오늘 밤을 버티세요. 워커 한 대의 전원이 나가는데, 어느 것인지는 모릅니다. web의 컨테이너가 항상 두 개 이상 실행되어야 하고, 예산은 레플리카 세 개까지입니다.
    .check-1 = web의 레플리카 세 개가 모두 워커에 있다
    .check-2 = 컨테이너가 항상 두 개 이상 실행된다
    .check-3 = 30초 뒤에는 다시 세 개가 실행된다
    .hint-1 = 레플리카 세 개가 어디에 있는지 보세요.
    .hint-2 = 스웜은 태스크를 옮기지 않지만, 새 태스크는 매번 새로 배치합니다.
    .hint-3 = `docker service update --force`는 모든 태스크를 하나씩 교체합니다.

mission-a-partition = 노드가 고립되면
    .intro-1 = 데이터베이스 db의 레플리카 하나가 worker1에 있습니다. 곧 이 머신의 네트워크가 끊기지만 전원은 그대로입니다. 이것을 파티션(네트워크 분할)이라고 합니다.
    .question = 30초 뒤에 db의 컨테이너는 몇 개가 실행 중일까요?
    .answer-1 = 없다
    .answer-2 = 하나
    .answer-3 = 둘
    .step-1 = worker1의 네트워크를 끊고 기다린 뒤 매니저에게 물어보세요.
    .see-1 = 매니저는 worker1을 포기하고 worker2에서 db를 시작했습니다. 원하는 태스크도 하나, 기록된 태스크도 하나입니다.
    .step-2 = 이번에는 worker1에 직접 물어보세요.
    .see-2 = 예전 컨테이너가 여전히 실행 중입니다. 멈추라고 알려 줄 방법이 없었습니다.
    .step-3 = 네트워크를 복구하세요.
    .see-3 = worker1은 자기 태스크가 포기되었음을 알고 그것을 멈췄습니다.
    .explain-1 = 매니저는 죽은 노드와 고립된 노드를 구별하지 못합니다. 둘 다 하트비트가 오지 않으므로 태스크를 교체합니다.
    .explain-2 = 그러므로 레플리카 하나는 기록에 태스크가 하나라는 뜻이지, 컨테이너가 많아야 하나라는 뜻이 아닙니다. 두 데이터베이스가 서로 다른 주문을 받을 수 있는데, 이를 스플릿 브레인이라고 합니다.
    .goal = 워커 하나가 여러 번 고립되는데, 얼마 동안일지는 모릅니다. 그동안 db가 둘 실행되지 않고, 네트워크가 돌아오면 실행 중이도록 하세요. db는 워커에 있어야 합니다.
    .check-1 = 파티션 전에 db가 워커에서 실행된다
    .check-2 = 파티션 동안 db의 컨테이너는 많아야 하나다
    .check-3 = 파티션이 끝날 때마다 40초 뒤에 db가 실행 중이다
    .done = 이제 노드가 없는 동안에는 아무도 db를 교체하지 않습니다. 가용성을 내주고 일관성을 얻은 것입니다. 노드가 돌아올 때 예전 컨테이너와 새 컨테이너가 그 노드에서 잠깐 겹칠 수 있으며, 그래서 실제 데이터베이스는 파일을 잠급니다.
    .hint-1 = 두 번째 컨테이너는 다른 노드가 태스크를 맡을 수 있기 때문에 생깁니다.
    .hint-2 = 어느 노드도 맡을 수 없는 태스크는 기다립니다.
    .hint-3 = `docker service update --constraint-add`로 `node.hostname`을 지정할 수 있습니다.

mission-data-stays-behind = 데이터는 따라가지 않는다
    .intro-1 = 볼륨은 컨테이너가 끝나도 파일을 보관합니다. 데이터베이스 db는 worker1에서 실행 중이며, `/data`에 마운트한 볼륨 data에 주문 하나를 기록했습니다.
    .question = worker1을 드레인하면 db가 worker2로 옮겨 갑니다. 그곳의 `/data`에는 무엇이 있을까요?
    .answer-1 = 그 주문
    .answer-2 = 아무것도 없다
    .answer-3 = 볼륨이 없어서 시작하지 못한다
    .step-1 = 주문을 읽어 보세요.
    .see-1 = 주문이 있습니다.
    .step-2 = worker1을 드레인하고, 지금 db가 실행되는 곳에서 주문을 읽어 보세요.
    .see-2 = db는 실행 중이지만 주문이 사라졌습니다.
    .step-3 = 두 워커의 볼륨 목록을 확인하세요.
    .see-3 = 둘 다 data라는 볼륨이 있습니다. 같은 것은 이름뿐입니다.
    .explain-1 = 볼륨은 노드 하나에 속합니다. 원하는 상태에는 그 이름만 있고, 볼륨이 없는 노드는 빈 볼륨을 새로 만듭니다.
    .explain-2 = 그래서 스웜이 보기에는 고칠 것이 없습니다. 주문은 여전히 worker1에 있지만 그것을 읽는 태스크가 없습니다.
    .goal = worker1이 여러 번 꺼지는데, 얼마 동안일지는 모릅니다. db가 데이터 곁에 남아 다른 노드에서 시작하는 일이 없고, 그 뒤에도 주문을 갖고 있도록 하세요.
    .check-1 = db가 다른 노드에서 실행되지 않는다
    .check-2 = 재시작할 때마다 db가 주문을 갖고 있다
    .done = db는 노드가 꺼져 있는 동안 함께 멈춥니다. 데이터와 함께 옮겨 가려면 모든 노드가 공유하는 스토리지가 필요합니다.
    .hint-1 = 스케줄러는 데이터가 어디에 있는지 모릅니다.
    .hint-2 = 제약 조건으로 알려 주세요.

mission-maintenance = 노드 점검
    .intro-1 = worker1의 디스크를 교체해야 합니다. 노드를 drain하면 스웜은 그 노드의 태스크를 다른 곳에서 실행합니다. shop의 하나뿐인 레플리카가 worker1에 있습니다.
    .question = worker1을 drain하면 shop의 사용자에게 어떤 영향이 있을까요?
    .answer-1 = 약 3초 동안 응답이 없다
    .answer-2 = 새 태스크가 먼저 시작하므로 영향이 없다
    .answer-3 = worker1이 다시 active가 될 때까지 응답이 없다
    .step-1 = 사용자 요청을 보내면서 노드를 drain하세요.
    .see-1 = 예전 태스크는 더 이상 요청을 받지 않고, 새 태스크는 예전 태스크가 끝나기를 기다립니다.
    .step-2 = 3초 뒤에 다시 요청해 보세요.
    .see-2 = 다른 노드에서 새 태스크가 응답합니다.
    .explain-1 = drain은 노드의 모든 태스크를 한꺼번에 멈춥니다. 새 태스크는 예전 태스크가 끝난 뒤에 시작합니다.
    .explain-2 = 태스크는 멈추기 전에 로드 밸런서에서 먼저 빠지므로, 다른 곳에도 레플리카가 있는 서비스는 요청을 잃지 않습니다. drain하기 전에 `docker node ps worker1`로 그 노드에 무엇이 있는지 확인하세요.
    .goal = 작업을 마치면 worker1의 전원이 꺼집니다. 요청을 하나도 잃지 않고 drain하세요. 끝났을 때 shop의 레플리카는 하나여야 합니다.
    .check-1 = worker1이 drain되어 비어 있다
    .check-2 = 첫 명령부터 끝까지 실패하는 요청이 없다
    .check-3 = 마지막에 shop의 레플리카가 한 개다
    .hint-1 = worker1의 태스크가 멈추는 동안 대신 응답할 것이 필요합니다.
    .hint-2 = 잠시 레플리카를 두 개로 늘리는 것으로 충분합니다.

mission-published-ports = 공개된 포트
    .intro-1 = web은 `--publish 8080:80`으로 만들었으므로, 바깥의 8080번 포트가 컨테이너의 80번 포트로 이어집니다. 태스크 두 개는 worker1과 worker2에서 실행됩니다.
    .question = web의 태스크가 없는 manager1의 8080번 포트로 요청을 보내면 어떻게 될까요?
    .answer-1 = 요청이 거부된다
    .answer-2 = 두 태스크가 번갈아 응답한다
    .answer-3 = manager1이 태스크를 새로 시작한다
    .step-1 = manager1로 요청을 보내세요.
    .see-1 = 워커에 있는 태스크가 응답했습니다.
    .step-2 = 네 번 더 보내세요.
    .see-2 = 두 태스크가 번갈아 응답하고, manager1은 여전히 아무것도 실행하지 않습니다.
    .explain-1 = 공개된 포트는 노드가 아니라 스웜의 것입니다. 모든 노드가 그 포트로 요청을 받고, 노드의 로드 밸런서가 실행 중인 태스크로 넘겨줍니다. 이것이 라우팅 메시입니다.
    .explain-2 = 그래서 클라이언트는 태스크 목록이 필요 없습니다. 살아 있는 노드라면 어느 주소든 됩니다.
    .goal = 서비스 blog의 프로그램은 2368번 포트에서 요청을 기다리는데, 사용자가 접속하지 못합니다. 레플리카 하나로 모든 노드의 80번 포트에서 응답하게 하세요.
    .check-1 = 모든 노드가 80번 포트에서 응답한다
    .check-2 = blog의 레플리카는 한 개다
    .hint-1 = `docker service ls`로 80번 포트가 지금 어디로 이어지는지 확인하세요.
    .hint-2 = `docker service update`에는 `--publish-rm`과 `--publish-add`가 있습니다. `8080:80`처럼 바깥 포트를 먼저 적습니다.

mission-service-names = 서비스끼리 찾기
    .intro-1 = web과 db는 모든 노드에 걸친 오버레이 네트워크 backend에 함께 있습니다. web은 db를 이름으로 호출합니다. 태스크마다 자기 주소가 있습니다.
    .question = db의 하나뿐인 태스크가 교체됩니다. 그 뒤 db라는 이름은 어느 주소를 가리킬까요?
    .answer-1 = 새 태스크의 주소
    .answer-2 = web을 다시 시작할 때까지 아무 주소도 가리키지 않는다
    .answer-3 = 전과 같은 주소
    .step-1 = db의 주소를 확인하고, web이 db를 호출하게 하세요.
    .see-1 = db라는 이름은 10.0.1.2를 가리키고, 요청은 응답을 받습니다.
    .step-2 = 태스크를 교체하고 다시 확인하세요.
    .see-2 = 여전히 10.0.1.2입니다. 태스크가 없던 3초 동안은 요청이 실패했고, 지금은 새 태스크에 도착합니다.
    .explain-1 = 서비스의 이름은 서비스가 가진 가상 IP를 가리킵니다. 그 뒤에서 태스크가 바뀌어도 호출하는 쪽은 아무것도 할 필요가 없습니다.
    .explain-2 = 이 이름은 서비스가 속한 네트워크에서만 통합니다. 함께 속한 네트워크가 없는 서비스끼리는 통신할 수 없습니다.
    .goal = web이 db에 접속하지 못합니다. 둘을 연결하되, 서비스 ads와 외부에서는 db에 접근할 수 없게 하세요. web은 계속 ads에 접속할 수 있어야 합니다.
    .check-1 = web이 이름으로 db와 ads에 접속한다
    .check-2 = ads는 db에 접속하지 못한다
    .hint-1 = 서비스는 여러 네트워크에 속할 수 있습니다.
    .hint-2 = web과 db만 쓰는 오버레이 네트워크를 하나 더 만드세요.
    .hint-3 = `docker network create --driver overlay NAME` 다음에 `docker service update --network-add NAME SERVICE`를 실행하세요.

mission-stacks = 파일 하나로 배포하는 스택
    .intro-1 = 스택 파일에는 여러 서비스를 적고, `docker stack deploy`는 그것을 원하는 상태로 만듭니다. 스택 shop은 서비스 web과 cache가 적힌 `shop.yml`로 배포했습니다.
    .question = 파일에서 cache를 지우고 다시 배포하면 서비스 shop_cache는 어떻게 될까요?
    .answer-1 = 삭제된다
    .answer-2 = 계속 실행된다
    .answer-3 = 배포가 거부된다
    .step-1 = 파일과, 그 파일로 만들어진 서비스를 확인하세요.
    .see-1 = 서비스 이름 앞에 스택 이름이 붙습니다.
    .step-2 = cache를 빼고 web의 레플리카를 두 개로 해서 파일을 다시 쓰세요.
    .step-3 = 배포하세요.
    .see-3 = shop_web의 레플리카는 두 개가 되었고, shop_cache는 그대로 남아 있습니다.
    .explain-1 = 스웜은 파일을 보지 않습니다. docker 클라이언트가 파일을 읽고, 적힌 서비스를 하나씩 만들거나 업데이트합니다. 파일에 없는 것은 건드리지 않습니다.
    .explain-2 = 한 스택의 서비스들은 오버레이 네트워크를 함께 쓰고, 그 안에서 짧은 이름으로 서로를 찾습니다.
    .goal = 스택 shop을 서비스 두 개로만 구성하세요. web은 nginx 레플리카 세 개로 8080번 포트에서 응답하고, api는 httpd 레플리카 두 개입니다. 이미지에는 태그를 붙이지 마세요. web은 api라는 이름으로 api를 호출할 수 있어야 합니다.
    .check-1 = 스택에 web 세 개와 api 두 개가 있다
    .check-2 = web이 8080번 포트에서 응답한다
    .check-3 = web이 이름으로 api에 접속한다
    .hint-1 = `cat > shop.yml <<EOF`부터 `EOF`까지 파일 전체를 다시 쓰세요.
    .hint-2 = 포트를 공개하려면 `image` 옆에 `ports: ["8080:80"]`을 적습니다.
    .hint-3 = `docker stack deploy --prune`은 파일에서 빠진 서비스를 삭제합니다.

mission-secrets = 비밀번호 바꾸기
    .intro-1 = 시크릿은 매니저가 보관하다가 필요한 태스크에만 전달하는 작은 파일입니다. 서비스 api는 시크릿 password를 `/run/secrets/password`에서 읽습니다.
    .question = 새 내용으로 `docker secret create password`를 다시 실행하면 어떻게 될까요?
    .answer-1 = 명령이 거부된다
    .answer-2 = 실행 중인 태스크가 새 내용을 보게 된다
    .answer-3 = api의 태스크가 교체된다
    .step-1 = 시크릿을 덮어써 보세요.
    .see-1 = 이미 있는 이름입니다.
    .step-2 = 그러면 먼저 지워 보세요.
    .see-2 = 서비스가 쓰는 동안에는 삭제도 거부됩니다.
    .explain-1 = 시크릿의 내용은 바뀌지 않고, 어떤 명령으로도 출력되지 않습니다. 내용이 새로우면 이름이 다른 새 시크릿입니다.
    .explain-2 = 어떤 시크릿을 쓰는지는 서비스 명세의 일부여서, 이를 바꾸면 태스크가 교체됩니다. 컨테이너 안의 파일 이름(target)은 시크릿의 이름(source)과 달라도 됩니다.
    .goal = 비밀번호가 유출되었습니다. `password-2`라는 새 시크릿을 전과 같은 파일 이름으로 api에 전달하고, 예전 시크릿은 없애세요. 사용자에게 영향이 없어야 합니다.
    .check-1 = api가 password-2를 `/run/secrets/password`로 받는다
    .check-2 = 예전 시크릿이 없다
    .check-3 = 첫 명령부터 끝까지 실패하는 요청이 없다
    .hint-1 = 새 시크릿을 만들고, 서비스를 그쪽으로 바꾼 뒤, 예전 것은 마지막에 지우세요.
    .hint-2 = `docker service update` 한 번에 `--secret-rm`과 `--secret-add`를 함께 쓸 수 있습니다.
    .hint-3 = `--secret-add source=NAME,target=FILE`로 파일 이름을 정합니다.

mission-rolling-update = 새 버전 배포
    .intro-1 = web은 web:1 이미지의 레플리카 세 개를 실행하고 있고, 곧 web:2로 바꿉니다. 업데이트 설정은 기본값입니다.
    .question = 업데이트하는 동안 요청에 응답하는 태스크는 가장 적을 때 몇 개일까요?
    .answer-1 = 세 개
    .answer-2 = 두 개
    .answer-3 = 하나도 없다
    .step-1 = 업데이트를 시작하고 요청을 몇 번 보내세요.
    .see-1 = 태스크 하나가 교체되는 중입니다. 나머지 둘이 예전 버전으로 응답합니다.
    .step-2 = 끝날 때까지 기다리세요.
    .see-2 = 슬롯마다 예전 태스크와 새 태스크가 있습니다. 하나씩 차례로 교체되었습니다.
    .explain-1 = 업데이트는 슬롯을 하나씩 교체합니다. 예전 태스크가 멈추고, 새 태스크가 시작하고, 그다음 슬롯으로 넘어갑니다. 레플리카가 하나면 같은 업데이트가 장애가 됩니다.
    .explain-2 = 스웜은 업데이트를 진행하면서 모든 새 태스크를 5초씩 지켜봅니다. 첫 번째 태스크라도 그 사이에 실패하면 업데이트는 멈추고 운영자의 조치를 기다립니다.
    .goal = 이제 web의 레플리카는 열두 개이고, 업데이트가 너무 오래 걸립니다. 다음 업데이트가 25초 안에 끝나고 그동안 태스크가 아홉 개 이상 실행되도록 설정을 바꾸세요. 업데이트는 검사할 때 자동으로 시작됩니다.
    .check-1 = web의 레플리카가 열두 개다
    .check-2 = 업데이트가 25초 안에 끝난다
    .check-3 = 태스크가 항상 아홉 개 이상 실행된다
    .hint-1 = `docker service inspect --pretty web`에서 `UpdateConfig`를 확인하세요.
    .hint-2 = 한 번에 슬롯을 몇 개까지 교체해도 될까요? 그리고 한 묶음과 다음 묶음 사이에는 무슨 일이 있을까요?
    .hint-3 = 플래그는 `--update-parallelism`과 `--update-delay`입니다.

mission-start-first = 새 태스크를 먼저 시작하면
    .intro-1 = shop의 레플리카는 하나이고, 프로그램이 뜨는 데 5초가 걸립니다. `--update-order start-first`로 업데이트하면 새 태스크를 먼저 시작한 뒤에 예전 태스크를 멈춥니다.
    .question = 이 플래그로 shop을 업데이트하면 사용자에게 영향이 있을까요?
    .answer-1 = 없다
    .answer-2 = 몇 초 동안 있다
    .answer-3 = 직접 다시 시작할 때까지 있다
    .step-1 = 사용자 요청을 보내면서 업데이트를 시작하세요.
    .see-1 = 새 태스크는 Running이고 예전 태스크는 빠졌는데, 요청이 거부됩니다.
    .step-2 = 조금 뒤에 다시 요청해 보세요.
    .see-2 = 이제 프로그램이 떴습니다.
    .explain-1 = 스웜은 프로세스가 시작되면 바로 태스크가 실행 중이라고 봅니다. 그래서 새 프로그램이 아직 요청을 받지 못하는데도 요청을 보내고 예전 태스크를 멈춥니다.
    .explain-2 = 스웜은 프로그램 안을 들여다볼 수 없습니다. 준비되었는지 확인하는 방법을 서비스에 적어 주어야만 기다립니다.
    .goal = 레플리카 하나로도 다음 업데이트에서 요청을 잃지 않도록 shop을 준비하세요. 업데이트는 검사할 때 자동으로 시작됩니다. 준비하는 동안에는 요청을 잃어도 됩니다.
    .check-1 = shop의 레플리카가 한 개다
    .check-2 = 업데이트가 50초 안에 끝난다
    .check-3 = 업데이트하는 동안 실패하는 요청이 없다
    .hint-1 = 순서만 바꾸어서는 부족했지만, 그 설정도 필요합니다.
    .hint-2 = 헬스 체크가 있는 태스크는 체크를 통과해야 실행 중이 됩니다.
    .hint-3 = `--health-cmd "curl -f localhost"`를 `--health-interval`, `--health-start-period`와 함께 써 보세요.

mission-a-bad-release = 잘못된 릴리스
    .intro-1 = web은 기본 설정으로 web:1의 레플리카 네 개를 실행합니다. 새 이미지 web:2는 시작하고 1초 뒤에 죽습니다.
    .question = web을 web:2로 업데이트합니다. 30초 뒤에는 어떤 상태일까요?
    .answer-1 = 레플리카 네 개가 모두 고장 나 있다
    .answer-2 = 네 개 모두 다시 web:1을 실행한다
    .answer-3 = 일부는 고장 나 있고, 나머지는 web:1을 실행한다
    .step-1 = 업데이트를 시작하고 잠시 뒤에 확인하세요.
    .see-1 = 업데이트가 멈추었습니다(paused). 이미 교체된 슬롯은 계속 죽고, 나머지는 무사합니다.
    .step-2 = 이전 버전으로 되돌리세요.
    .see-2 = 다시 web:1의 레플리카 네 개가 실행됩니다.
    .explain-1 = 스웜은 새 태스크를 잠시 지켜봅니다. 기본값은 5초입니다. 그 사이에 실패하면 업데이트는 정해진 실패 동작을 하는데, 기본 동작은 일시 중지입니다. 피해는 줄지만 복구되지는 않습니다.
    .explain-2 = 서비스는 바로 이전 설정 하나를 기억합니다. 롤백은 그 설정으로 가는 업데이트입니다.
    .goal = 오늘 밤 파이프라인이 web:2를 배포하는데, 이 버전은 시작하고 25초 뒤에 죽습니다. 운영자 없이도 web:1로 돌아가고, 정상적인 릴리스는 끝까지 배포되도록 web을 설정하세요.
    .check-1 = 90초 안에 web:1의 레플리카 네 개로 돌아간다
    .check-2 = 정상 릴리스 web:3은 레플리카 네 개 모두에 배포된다
    .hint-1 = 일시 중지는 실패 동작 중 하나일 뿐입니다. `docker service update --help`를 보세요.
    .hint-2 = 업데이트가 태스크를 지켜보는 동안에 죽어야 실패로 칩니다.
    .hint-3 = 플래그는 `--update-failure-action`과 `--update-monitor`입니다.

mission-the-leader-dies = 리더가 죽으면
    .intro-1 = 매니저가 여러 대이면 그중 한 대가 리더이고, 결정은 리더만 내립니다. 지금 리더인 manager1의 전원이 곧 나갑니다. web은 워커 두 대에서 실행됩니다.
    .question = 그 뒤 몇 초 동안 무엇이 계속 동작할까요?
    .answer-1 = 사용자의 요청은 되지만, 서비스 변경은 안 된다
    .answer-2 = 서비스 변경은 되지만, 요청은 안 된다
    .answer-3 = 리더가 없으므로 아무것도 동작하지 않는다
    .step-1 = manager2로 옮긴 뒤, 리더의 전원을 뽑고 요청을 보내세요.
    .see-1 = web은 응답합니다. 남은 매니저들은 리더의 소식을 듣지 못하고, 선거 타이머가 흐릅니다.
    .step-2 = 서비스를 변경해 보세요.
    .see-2 = 리더가 없는 동안 명령은 진행되지 못했습니다. 타이머가 먼저 끝난 매니저가 투표를 요청했습니다.
    .step-3 = 이제 누가 리더인지 확인하세요.
    .see-3 = 세 표 중 두 표로 충분했습니다.
    .explain-1 = 태스크는 계속 실행되고, 라우팅 메시에는 매니저가 필요 없습니다. 변경에는 리더가 필요한데, 남은 매니저들은 예전 리더의 하트비트가 10초에서 20초 동안 없어야 새 리더를 뽑습니다.
    .explain-2 = 새 리더는 예전 리더가 커밋한 것을 모두 가지고 있습니다. 매니저의 과반수가 Raft 로그에 기록해야 커밋되기 때문입니다.
    .goal = 이 스웜의 매니저는 한 대입니다. 호스트 네 대 중 한 대의 전원이 나가는데, 어느 것인지는 모릅니다. 1분 뒤에도 web의 레플리카 수를 바꿀 수 있게 하세요.
    .check-1 = 노드 네 대가 모두 Ready이고, web의 레플리카는 두 개다
    .check-2 = 장애 뒤에 web을 다섯 개로 늘릴 수 있다
    .hint-1 = 남은 매니저가 전체 매니저의 절반을 넘어야 합니다.
    .hint-2 = 둘 중 하나는 절반을 넘지 않습니다.

mission-two-managers-die = 매니저 두 대가 죽으면
    .intro-1 = 곧 매니저 세 대 중 두 대의 전원이 나갑니다. manager1과 워커는 정상이고, 워커에서 web의 레플리카 네 개가 실행됩니다.
    .question = 얼마 뒤 web의 컨테이너 하나가 죽습니다. 어떻게 될까요?
    .answer-1 = 5초 뒤에 교체된다
    .answer-2 = 워커가 스스로 다시 시작한다
    .answer-3 = 매니저가 한 대 더 돌아올 때까지 아무 일도 없다
    .step-1 = 두 대의 전원을 뽑고, 기다린 뒤, manager1에게 물어보세요.
    .see-1 = manager1은 리더에서 물러났습니다. 투표를 요청하지만 자기 표밖에 얻지 못합니다.
    .step-2 = 컨테이너 하나를 죽이고, 기다린 뒤, 요청을 보내세요.
    .see-2 = 나머지 세 개는 여전히 응답하지만, 네 번째는 교체되지 않습니다.
    .step-3 = 매니저 한 대를 다시 켜세요.
    .see-3 = 셋 중 둘은 과반수입니다. 리더가 선출되었고 web도 복구되었습니다.
    .explain-1 = 셋 중 하나는 혼자 결정하면 안 됩니다. 나머지 둘이 다른 곳에 살아서 반대로 결정할 수도 있기 때문입니다. 과반수(쿼럼)가 없으면 아무것도 커밋되지 않고, 그래서 아무것도 복구되지 않습니다.
    .explain-2 = 매니저가 세 대면 한 대를, 다섯 대면 두 대를 잃어도 됩니다. 네 번째 매니저는 도움이 되지 않습니다.
    .goal = 호스트 다섯 대가 이름대로 랙 a, b, c에 있습니다. 랙 하나의 전원이 통째로 나갑니다. 그 뒤에도 스웜이 web을 복구하게 하세요.
    .check-1 = 노드 다섯 대가 모두 Ready이고 레플리카를 하나씩 실행한다
    .check-2 = 장애 2분 뒤에 컨테이너 다섯 개가 다시 실행된다
    .hint-1 = 랙마다, 그 랙이 없을 때 남는 매니저를 세어 보세요. 절반을 넘나요?
    .hint-2 = 한 랙에 매니저의 절반이 있는 한, 매니저를 늘려도 소용이 없습니다.
    .hint-3 = `docker node demote`는 `docker node promote`의 반대입니다.

mission-sometimes-no-answer = 장애: 가끔 응답이 없다
    .intro-1 = web이 가끔 멈추었다가 다시 시도하면 된다는 문의가 들어옵니다. 노드 네 대에 레플리카가 네 개 있습니다. 오늘 당직은 여러분입니다.
    .question = `docker service ls`에 4/4가 나온다면, 그것으로 무엇을 알 수 있을까요?
    .answer-1 = 태스크 네 개가 모두 요청에 응답한다
    .answer-2 = 노드들이 태스크 네 개가 실행 중이라고 보고했다
    .answer-3 = 노드 사이의 네트워크가 정상이다
    .step-1 = 매니저가 어떻게 알고 있는지 확인하세요.
    .see-1 = 네 개 중 네 개가 실행 중이고, 모든 노드가 Ready입니다.
    .step-2 = 이번에는 사용자처럼 요청을 보내 보세요.
    .see-2 = 사용자의 말이 맞습니다.
    .explain-1 = 목록은 노드가 보고한 내용을 보여 줄 뿐입니다. 요청이 지나는 길은 요청을 보내 보아야 확인할 수 있습니다.
    .explain-2 = 원인을 좁히려면 한 번에 하나씩 바꾸어 보면서 실패한 경우의 공통점을 찾으세요.
    .goal = 원인을 찾아 고치세요. 노드 네 대가 모두 계속 일해야 하고, 보안은 필요 이상으로 낮추면 안 됩니다.
    .check-1 = 어느 노드로 보내도 모든 요청이 바로 응답을 받는다
    .check-2 = 노드마다 레플리카를 하나씩 실행한다
    .check-3 = 호스트가 여전히 보호된다
    .done = worker2의 방화벽은 4789를 TCP로만 허용했는데, 컨테이너 사이의 패킷은 UDP로 다닙니다. 하트비트와 가십은 다른 포트를 쓰기 때문에 노드는 Ready로 남았고, 그 태스크도 모든 로드 밸런서에 남아 있었습니다.
    .hint-1 = 한 번도 응답하지 않는 태스크는 무엇이고, 어디에서 실행되나요?
    .hint-2 = 그 노드는 Ready이므로 매니저와는 통신합니다. 그 밖에 무엇이 그 노드에 도착해야 할까요?
    .hint-3 = 그 노드와 다른 노드의 `ufw status`를 한 글자씩 비교해 보세요.

mission-never-starts = 장애: 시작되지 않는다
    .intro-1 = 동료가 worker2에 빠른 디스크를 달고, 그것을 쓸 서비스 db를 만든 뒤 퇴근했습니다. 그 뒤로 `docker service ls`에는 계속 0/1이 나옵니다.
    .question = db의 컨테이너가 한 번도 만들어지지 않았다면, 어느 명령으로 이유를 알 수 있을까요?
    .answer-1 = `docker service ps db`
    .answer-2 = `docker service logs db`
    .answer-3 = `docker ps --all`
    .step-1 = 로그와 worker2의 컨테이너를 확인해 보세요.
    .see-1 = 컨테이너가 없으니 둘 다 이유를 알려 주지 못합니다.
    .step-2 = 태스크를 확인하세요. `--no-trunc`를 붙이면 오류가 잘리지 않습니다.
    .see-2 = 태스크는 있고, 스케줄러가 거기에 이유를 남겨 두었습니다.
    .explain-1 = 태스크는 컨테이너보다 먼저 생기고, 더 진행하지 못하는 이유를 기록합니다. 그러니 `docker service ps`부터 보세요.
    .explain-2 = 각 노드는 처음 탈락한 이유 하나로만 집계됩니다. 한 가지를 해결하면 다른 이유가 드러날 수 있습니다.
    .goal = db가 worker2에서 실행되게 하세요. db는 계속 빠른 디스크를 요구해야 하고, 다른 노드에는 빠른 디스크가 없습니다.
    .check-1 = db가 worker2에서 실행된다
    .check-2 = db가 여전히 같은 종류의 디스크를 요구한다
    .check-3 = 다른 노드는 빠른 디스크가 있다고 표시되지 않는다
    .done = 원인은 두 가지였습니다. worker2는 작업이 끝난 뒤에도 pause 상태여서 새 태스크를 받지 않았습니다. 그리고 레이블이 `ssd`가 아니라 `sdd`였습니다. 스웜은 오타와 아직 없는 노드를 구별하지 못합니다.
    .hint-1 = 오류에는 이유가 두 가지 나옵니다. 그중 하나는 `docker node ls`로 알 수 있습니다.
    .hint-2 = `docker service inspect --pretty db`와 `docker node inspect --pretty worker2`를 한 글자씩 비교해 보세요.
    .hint-3 = `docker node update`에는 `--availability`와 `--label-add`가 있습니다.

mission-no-command-works = 장애: 명령이 듣지 않는다
    .intro-1 = 간밤에 데이터 센터에 문제가 있었지만, 지금은 머신 다섯 대가 모두 켜져 있습니다. 그런데 아침 배포가 실패했고, manager1에서는 `docker service` 명령이 모두 실패합니다.
    .question = web은 워커 두 대에서 실행 중이었습니다. 사용자에게 어떤 영향이 있을까요?
    .answer-1 = 모든 요청이 실패한다
    .answer-2 = 아직은 영향이 없다
    .answer-3 = 요청이 두 번에 한 번 실패한다
    .step-1 = 오류를 직접 확인하세요.
    .see-1 = manager1은 대답하지 못합니다.
    .step-2 = 이번에는 사용자처럼 요청을 보내 보세요.
    .see-2 = 레플리카 네 개가 모두 응답합니다.
    .explain-1 = 컨테이너와 로드 밸런서는 매니저 없이도 계속 동작합니다. 다음 고장이 나기 전까지는 생각할 시간이 있습니다.
    .explain-2 = 서둘러 매니저를 스웜에서 내보내지 마세요. 그 매니저의 Raft 로그가 지워지는데, 그것이 마지막 사본일 수도 있습니다.
    .goal = 무슨 일이 있었는지 알아내고, 매니저 한 대를 잃어도 버티는 노드 다섯 대의 스웜을 되찾으세요. 서비스 web은 그대로 남아 계속 응답해야 합니다.
    .check-1 = 노드 다섯 대가 Ready이고, web의 레플리카는 네 개다
    .check-2 = web이 내내 응답한다
    .check-3 = 매니저 한 대를 잃은 뒤에도 web을 여섯 개로 늘릴 수 있다
    .done = manager2와 manager3이 디스크를 잃어서 과반수가 돌아올 수 없었습니다. `--force-new-cluster`는 manager1의 로그를 유지한 채 manager1을 유일한 매니저로 만들었습니다. 이것은 최후의 수단입니다. 다른 매니저를 데이터와 함께 되살릴 수 있다면 그쪽을 택하세요.
    .hint-1 = `docker info | grep Swarm`으로 매니저마다 자기 상태를 물어보세요.
    .hint-2 = 매니저 두 대는 스웜을 잊었고, 다시 합류하려면 리더가 필요합니다. 스웜을 기억하는 매니저에서 `docker swarm init --help`를 보세요.
    .hint-3 = manager1에서 `docker swarm init --force-new-cluster`를 실행한 뒤, 나머지 두 대를 매니저용 토큰으로 합류시키세요.

mission-kubernetes-waits = 쿠버네티스는 기다린다
    .intro-1 = `kubernetes` 명령은 지금까지의 세션을 쿠버네티스 모델에서도 실행합니다. 쿠버네티스에서는 레플리카를 파드라고 합니다. web의 레플리카는 워커마다 두 개씩 여섯 개입니다. 곧 worker2의 전원이 나가고, 스웜은 30초 안에 복구합니다.
    .question = 쿠버네티스에서 파드 여섯 개가 다시 응답하기까지 얼마나 걸릴까요?
    .answer-1 = 스웜보다 빠르다
    .answer-2 = 약 1분
    .answer-3 = 거의 6분
    .step-1 = worker2의 전원을 차단하고 스웜이 복구하기를 기다리세요.
    .see-1 = 나머지 두 워커에서 다시 컨테이너 여섯 개가 실행됩니다.
    .step-2 = 같은 세션을 쿠버네티스에서 실행하세요. 두 시스템의 경과를 나란히 읽어 보세요.
    .see-2 = worker2는 1분이 되기 전에 NotReady가 됩니다. 파드는 그로부터 약 5분 뒤에 교체됩니다.
    .step-3 = 파드가 응답 없는 노드를 10초만 기다리게 하고 다시 비교하세요.
    .see-3 = 이제 약 1분이 걸립니다. 그 대부분은 노드가 NotReady가 되기까지의 시간입니다.
    .explain-1 = 어느 시스템도 죽은 노드와 네트워크만 끊긴 노드를 구별하지 못합니다. 스웜은 일찍 움직이므로 짧은 장애에도 태스크를 옮깁니다.
    .explain-2 = 쿠버네티스는 노드가 돌아오리라고 봅니다. 먼저 노드의 하트비트인 리스(lease)를 기다립니다. 그다음 각 파드가 `tolerationSeconds`만큼 더 기다리는데, 기본값은 5분입니다.
    .goal = 오늘 밤 worker1의 네트워크가 90초 동안 끊기고, 그 뒤에 다른 워커 하나가 죽습니다. 끊김은 그대로 견디고, 노드가 죽으면 3분 안에 복구하도록 쿠버네티스를 설정하세요. 직접 일으킨 장애도 포함되므로, 실험한 뒤에는 처음부터 다시 시작하세요.
    .check-1 = 3분 안에 파드 여섯 개가 다시 응답한다
    .check-2 = 죽은 노드의 파드만 교체되어, 만든 파드가 모두 여덟 개다
    .done = 톨러레이션은 장애가 얼마나 오래갈지에 대한 예상입니다. 모든 장애에 맞는 값은 없습니다.
    .hint-1 = 기본값은 너무 길고, 10초는 너무 짧습니다.
    .hint-2 = 톨러레이션은 노드가 NotReady가 된 때부터 셉니다. 두 대기 시간의 합이 끊긴 시간보다 길어야 합니다.
    .hint-3 = `kubernetes toleration: ...`에 1분과 2분 사이의 시간을 넣어 보세요.

mission-a-short-life = 잠깐만 살아도 성공
    .intro-1 = web은 헬스 체크 없이 web:1의 레플리카 여섯 개를 실행합니다. 새 이미지 web:2는 시작하고 3초 뒤에 죽습니다. 스웜은 이를 알아채고 업데이트를 일시 중지합니다.
    .question = 같은 업데이트를 쿠버네티스는 어떻게 처리할까요?
    .answer-1 = web:1로 롤백한다
    .answer-2 = 정상 파드 여섯 개를 모두 교체한다
    .answer-3 = 첫 파드가 죽으면 멈춘다
    .step-1 = 업데이트를 시작하고 스웜을 지켜보세요.
    .see-1 = 업데이트가 멈추었고(paused), 정상 레플리카가 네 개 남았습니다.
    .step-2 = 같은 세션을 쿠버네티스에서 실행하세요.
    .see-2 = 첫 파드가 죽기도 전에 업데이트가 끝납니다. 그 뒤로는 응답하는 파드가 하나도 없는 때가 생깁니다.
    .step-3 = 새 파드 하나의 상태를 물어보세요.
    .see-3 = 파드는 교체되지 않습니다. 컨테이너가 그 자리에서 재시작되고, 대기 시간은 점점 길어집니다.
    .explain-1 = 스웜은 업데이트 중의 실패를 지켜봅니다. 쿠버네티스는 사용 가능한 파드만 세고, 새 파드가 하나 늘 때마다 이전 파드를 하나 중지합니다. 준비성 프로브가 없으면 파드는 컨테이너가 실행되자마자 사용 가능해집니다.
    .explain-2 = 쿠버네티스는 스스로 롤백하지 않습니다. 새 파드가 끝내 사용 가능해지지 않아 업데이트가 막혀야 서비스가 보호됩니다.
    .goal = 오늘 밤 파이프라인이 시작하고 20초 뒤에 죽는 web:2를 배포하고, 그 뒤에 정상인 web:3을 배포합니다. 파드 여섯 개 중 다섯 개는 항상 응답하고, web:3은 끝까지 배포되도록 쿠버네티스를 설정하세요.
    .check-1 = 어느 순간에도 파드가 다섯 개 이상 응답한다
    .check-2 = web:3이 4분 안에 파드 여섯 개 모두에 배포된다
    .done = 잘못된 업데이트는 막혔고, 이전 파드는 계속 응답했습니다. 대신 정상적인 업데이트도 그만큼 기다려야 합니다.
    .hint-1 = 새 파드는 검증을 거친 뒤에야 수에 넣어야 합니다. `help`에 `kubernetes`의 설정이 나옵니다.
    .hint-2 = `min_ready`는 파드가 사용 가능해지기 전에 준비 상태로 있어야 하는 시간입니다. 쿠버네티스에서는 `minReadySeconds`라고 합니다.
    .hint-3 = `kubernetes min_ready: ...`에 web:2가 사는 시간보다 조금 긴 시간을 넣어 보세요.

mission-a-disruption-budget = 중단 예산
    .intro-1 = shop의 하나뿐인 레플리카는 worker1에서 실행되고, 시작하는 데 5초가 걸립니다. 드레인하면 스웜에서도 쿠버네티스에서도 서비스가 끊깁니다. 하지만 쿠버네티스에는 중단 예산(disruption budget)이 있습니다. 파드 하나는 항상 사용 가능해야 한다는 예산을 설정해 봅니다.
    .question = worker1을 드레인합니다. 이 예산이 있으면 쿠버네티스는 어떻게 할까요?
    .answer-1 = 드레인이 끝나지 않는다
    .answer-2 = 두 번째 파드를 시작한 뒤에 첫 파드를 축출한다
    .answer-3 = 경고한 뒤에 파드를 축출한다
    .step-1 = worker1을 드레인하고, 먼저 예산 없이 비교하세요.
    .see-1 = 두 시스템 모두 새 레플리카가 응답하기 전에 이전 레플리카를 중지합니다.
    .step-2 = 예산을 설정하고 다시 비교하세요.
    .see-2 = shop은 끊기지 않습니다. 파드가 worker1을 끝내 떠나지 않기 때문입니다.
    .explain-1 = 스웜에서는 매니저가 노드를 드레인하고, 이를 막는 장치가 없습니다. 쿠버네티스에서는 클라이언트가 합니다. `kubectl drain`은 파드마다 축출을 요청하고, 예산이 거부하는 동안 계속 다시 요청합니다.
    .explain-2 = 예산은 거부만 할 뿐 파드를 만들지 않습니다. 새 파드는 축출한 뒤에야 생기므로 여분의 레플리카가 있어야 합니다.
    .goal = 오늘 밤 스크립트가 워커를 최대 두 대까지 한꺼번에 드레인하는데, 어느 워커인지는 모릅니다. 쿠버네티스에서 shop이 계속 응답하고 드레인도 끝나야 합니다. 레플리카는 두 개까지 쓸 수 있습니다.
    .check-1 = 어느 순간에도 shop의 파드 하나는 응답한다
    .check-2 = 드레인한 워커가 마지막에 비어 있다
    .check-3 = shop의 레플리카는 한 개 또는 두 개이고, 모두 워커에 있다
    .done = 두 번째 축출은 첫 번째 새 파드가 응답할 때까지 기다렸습니다. 스웜에는 이런 장치가 없으므로 노드를 한 대씩 드레인하세요.
    .hint-1 = 레플리카가 두 개여도 한꺼번에 축출되면 소용이 없습니다.
    .hint-2 = 예산이 요구하는 것보다 사용 가능한 파드가 하나라도 많으면 드레인이 진행됩니다.
    .hint-3 = `docker service scale`과 `kubernetes budget: ...`이 모두 필요합니다.

## Harm other than missing replicas, and the work of services that do not serve

anomaly-sentence = { $clause }.
anomaly-twice = { $name } 컨테이너가 { $hosts } 노드에서 { $time } 동안 중복 실행됨
    .lasting = { $name } 컨테이너가 { $hosts } 노드에서 { $time }째 중복 실행 중
    .tasks = { $service } 서비스의 태스크 { $count }개가 최대 { $time } 동안 중복 실행됨
    .often = { $service } 서비스가 { $count }번, 최대 { $time } 동안 중복 실행됨
    .goes-on = { $clause }(적어도 하나는 지금도 중복 실행 중)
    .lost-node = 매니저가 { $host } 노드와 연락이 끊겨 { $task } 태스크를 교체했지만 그 노드의 컨테이너는 멈추지 못했습니다
    .timeout = 이전 { $task } 태스크가 아직 종료 중이었고, Swarm은 60초까지만 기다립니다
    .new-leader = 새 리더가 이전 태스크의 종료를 기다리지 않고 새 { $task } 태스크를 시작했습니다
    .paused = { $task } 태스크가 둘인 상태에서 업데이트가 일시 중지되었고, 이때 Swarm은 어느 쪽도 멈추지 않습니다
    .cleared-status = { $time }의 업데이트가 진행 중이던 업데이트의 상태를 지워, Swarm은 그 업데이트를 완료하지 않았고 남는 { $task } 태스크도 멈추지 않았습니다
    .unmanaged = { $host } 노드에서 직접 재시작한 이전 { $task } 컨테이너가 Swarm의 관리 밖에서 계속 실행되었습니다
    .surplus = 매니저에 { $task } 태스크가 둘 있고, 둘 다 유지됩니다
    .same-data = 둘이 같은 데이터를 열고 있었습니다. Swarm은 잠금을 걸지 않습니다.
    .data = { $is_apart ->
        [0] 둘 다 같은 데이터에 쓸 수 있었습니다. Swarm은 잠금을 걸지 않습니다.
       *[other] 둘 다 각자의 데이터 사본에, 공유 스토리지라면 같은 데이터에 쓸 수 있었습니다.
    }
anomaly-killed = { $service } 서비스의 태스크 { $count }개가 일을 마치기 전에 강제 종료됨
    .ignores = { $service } 서비스의 태스크 { $count }개가 중지 시그널을 무시해 강제 종료됨
    .why = { $needs ->
        [0] Swarm은 중지 유예 시간 { $grace } 동안 기다린 뒤 프로그램을 강제 종료합니다(종료 코드 137).
       *[other] { $service } 서비스는 종료에 { $needs } 걸리지만 태스크의 중지 유예 시간은 { $grace }뿐이었습니다(종료 코드 137).
    }
    .raised = 서비스에는 이미 더 긴 값이 있었지만, 태스크는 생성될 때의 값을 유지합니다.
anomaly-repeated = { $count ->
        [1] { $service } 서비스가 { $time } 동안 한 작업을 잃고 처음부터 다시 시작함
       *[other] { $service } 서비스의 작업이 { $count }번 중단되어 처음부터 다시 시작됨
    }
    .why = Swarm은 작업을 이어서 하지 않습니다. 새 태스크가 { $at }에 처음부터 시작했습니다.
anomaly-cut-off = { $count ->
        [1] { $service } 서비스의 작업이 { $time } 만에 중단된 뒤 다시 실행되지 않음
       *[other] { $service } 서비스의 작업 { $count }개가 중단된 뒤 다시 실행되지 않음
    }
    .why = { $event ->
        [0] {""}
       *[other] { $event } 뒤,{" "}
    }{ $host } 노드에 있던 { $service } 서비스의 태스크가 프로그램이 끝나기 전인 { $at }에 종료되었습니다.
    .given-up = 재시작 정책이 새 태스크를 허용하지 않습니다.
anomaly-failed = { $count ->
        [1] { $service } 서비스가 종료 코드 { $code }번으로 실패했고 다시 실행되지 않음
       *[other] { $service } 서비스의 태스크 { $count }개가 종료 코드 { $code }번으로 실패했고 다시 실행되지 않음
    }
    .never = 프로그램이 { $at }에 종료했고, 재시작 조건은 `none`입니다.
    .attempts = { $at }까지 { $count }번 실패해 재시작 횟수를 모두 썼습니다.
    .client = docker 클라이언트가 끝나지 않습니다. 스크립트에서는 `--detach` 옵션을 쓰고 `docker service ps` 명령으로 결과를 확인하세요.
anomaly-client = { $at }에 실행한 `{ $command }` 명령이 끝나지 않음
    .forgotten = { $service } 서비스를 기다리는 docker 명령이 끝나지 않음
    .why = 명령은 { $service } 서비스의 모든 태스크가 실행되기를 기다리지만, 프로그램은 이미 끝났고 다시 시작되지 않습니다.
    .periodic = 명령은 { $service } 서비스의 태스크가 계속 실행되기를 기다리지만, 매번 그 전에 실행이 끝납니다.
anomaly-exited = { $service } 서비스의 태스크 { $count }개가 종료된 뒤 멈춰 있음
    .why = { $service } 서비스의 프로그램이 { $at }에 코드 0으로 종료되었고, 재시작 조건 `{ $condition }` 설정은 이런 태스크를 재시작하지 않습니다.
anomaly-scaling = { $service } 서비스의 레플리카가 { $from }개에서 { $to }개로 되돌아감
    .why = `docker stack deploy` 명령은 레플리카 수를 스택 파일의 값({ $to }개)으로 맞춥니다.
    .by = 그래서 { $at }에 실행한 `{ $line }` 명령이 무효가 되었습니다.
anomaly-name = { $is_lasting ->
        [0] { $service } 서비스가 쓰는 { $name } 이름이 { $services } 서비스를 함께 가리켰음
       *[other] { $service } 서비스가 쓰는 { $name } 이름이 { $services } 서비스를 함께 가리킴
    }
    .why = 모두 { $network } 네트워크에서 { $name } 이름을 쓰므로 클라이언트는 그중 어디로든 연결될 수 있습니다.
    .shares = 전체 실행에서 그 이름으로 보낸 요청 중 { $shares } 응답했습니다.
anomaly-idle = { $service } 서비스의 레플리카 { $running }개 중 { $idle }개가 요청을 받지 못함
    .why = Swarm은 요청이 아니라 연결을 분산하는데, 클라이언트가 연결을 계속 열어 둡니다(keep-alive).
anomaly-hidden-name = { $service } 서비스가 쓰는 { $name } 이름이 같은 스택의 { $hidden } 서비스가 아니라 { $other } 서비스를 가리킴
    .why = 두 서비스가 같은 이름을 씁니다. Docker는 컨테이너의 네트워크를 이름순으로 찾으므로 { $network } 네트워크에서 { $name } 이름을 먼저 찾습니다.
exception-known = { $clause }(docs/swarm/guarantees.md의 "{ $name }" 참고)
exception-other = 여기서 Swarm은 평소의 규칙을 따르지 않습니다
exception-stranded-task = 태스크에 노드가 없을 때 { $service } 서비스가 스케일되거나 업데이트되어, Swarm은 그 태스크를 다시 배치하지 않습니다
exception-given-up = Swarm은 { $service } 서비스의 이 레플리카를 포기했고, 대신할 태스크를 시작하지 않습니다
exception-hanging-update = 업데이트에는 시간 제한이 없어서 Swarm은 이미 잃은 { $service } 서비스의 새 태스크를 계속 기다립니다
exception-paused-update = 업데이트가 일시 중지된 동안 Swarm은 { $service } 서비스의 나머지 태스크를 이전 버전으로 둡니다
exception-new-leader = Swarm의 새 리더는 자신이 리더가 되기 전에 업데이트된 { $service } 서비스의 태스크를 감시하지 않습니다
why-overlap-new-leader = 새 리더가 이전 태스크의 종료를 기다리지 않음
why-overlap-paused = 업데이트가 일시 중지되어 Swarm이 어느 쪽도 멈추지 않음
why-overlap-cleared-status = { $time }의 업데이트가 진행 중이던 업데이트의 상태를 지워, Swarm이 그 업데이트를 완료하지 않고 둘 다 유지함
why-overlap-unmanaged = { $host } 노드에서 직접 재시작한 이전 컨테이너가 태스크 없이 계속 실행됨
why-overlap-surplus = 매니저가 둘 다 유지함
why-overlap-removed = { $node } 노드가 제거되어 { $old } 태스크가 교체되었지만 그 컨테이너는 계속 실행됨
repair-as-job = `--update-failure-action continue` 옵션을 설정하거나, { $service } 서비스를 제거하고 종료가 허용되는 잡(`--mode replicated-job`, 글로벌 서비스라면 `global-job`)으로 다시 만드세요. 그러면 작업이 다시 실행됩니다
repair-waiting-client = `--detach` 옵션을 쓰거나, { $service } 서비스를 제거하고 클라이언트가 완료를 기다리는 잡(`--mode replicated-job`, 글로벌 서비스라면 `global-job`)으로 다시 만드세요. 그러면 작업이 다시 실행됩니다
repair-detach = 명령에 `--detach` 옵션을 주세요. { $service } 서비스 자체는 정상적으로 실행됩니다
repair-periodic-update = { $service } 서비스의 정상 종료가 업데이트를 멈추지 않도록 `--update-failure-action continue` 옵션을 설정하세요
repair-stranded-task = 태스크를 받을 노드가 있을 때 `docker service update --force { $service }` 명령을 실행하세요. 모든 태스크가 재시작됩니다
repair-single-twice = { $data ->
    [0] { $service } 서비스를 한 노드에 고정하거나 잠금을 쓰게 하세요. 타임아웃으로는 중복 실행을 막지 못합니다
   *[other] { $service } 서비스가 데이터를 잠그게 하고 최신 데이터가 있는 노드에 고정하세요. 타임아웃으로는 중복 실행을 막지 못합니다
  }
repair-twice = { $data ->
    [0] { $service } 서비스의 태스크가 중복 실행되어도 문제가 없게 하세요. 타임아웃으로는 막지 못합니다
   *[other] { $service } 서비스가 잠금을 가진 동안에만 쓰게 하세요. 타임아웃으로는 중복 실행을 막지 못합니다
  }
repair-slow-stop = { $service } 서비스가 작업을 잃지 않고 60초 안에 멈출 수 있다면 그렇게 하세요. 아니라면 이전 태스크와 새 태스크가 함께 실행될 여유를 두거나, 업데이트 전에 0개로 줄이고 기다리세요
repair-surplus = 새 태스크가 실행될 수 있게 되면 `--force` 옵션으로 { $service } 서비스를 다시 업데이트하세요. 레플리카마다 태스크 하나만 남습니다
repair-unmanaged = `docker stop` 명령으로 이전 컨테이너를 멈추세요. { $service } 서비스를 재시작할 때는 `docker service update --force { $service }` 명령을 쓰세요
repair-grace-period = { $data ->
    [0] { $service } 서비스가 더 빨리 종료되게 하거나 `--stop-grace-period` 값을 늘리세요. 60초가 지나면 다음 태스크는 그냥 시작됩니다
   *[other] { $service } 서비스가 더 빨리 종료되게 하세요. `--stop-grace-period` 값은 `stop-first` 설정일 때만, 60초 미만으로 늘리세요
  }
repair-old-grace-period = `--stop-grace-period` 값을 늘리는 업데이트 전에 { $service } 서비스가 작업을 끝내게 하세요. 늘어난 값은 그 뒤의 업데이트부터 적용됩니다
repair-stop-signal = { $service } 서비스가 SIGTERM을 받으면 종료되게 하세요. 시그널이 프로그램에 전달되지 않는다면 `exec` 명령이나 `--init` 옵션으로 시작하세요
repair-repeated-work = { $service } 서비스의 작업을 반복해도 안전하게 만들고, 노드 드레인이나 업데이트는 작업이 끝난 뒤에 하세요
repair-unfinished-work = { $data ->
    [0] 반복해도 안전한 작업이라면 `docker service update --force { $service }` 명령으로 다시 실행하세요
   *[other] { $service } 서비스가 이미 바꾼 내용을 확인하고, 다시 실행하기 전에 데이터를 백업하세요
  }
repair-unstarted-work = { $data ->
    [0] 반복해도 안전한 작업이라면 `docker service update --force { $service }` 명령으로 다시 실행하고, `--restart-condition on-failure` 설정과 충분한 시도 횟수로 Swarm이 재시도하게 하세요
   *[other] { $service } 서비스가 이미 바꾼 내용을 확인하고, 다시 실행하기 전에 데이터를 백업하세요
  }
repair-failed-work = { $data ->
    [0] `docker service logs { $service }` 명령이 보여 주는 오류를 고치고, 반복해도 안전한 작업이라면 `docker service update --force { $service }` 명령으로 다시 실행하세요
   *[other] `docker service logs { $service }` 명령이 보여 주는 오류를 고치고, 다시 실행하기 전에 데이터를 확인하고 백업하세요
  }
repair-scaling = { $service } 서비스의 레플리카 수는 `docker service scale` 명령이 아니라 스택 파일에서 정하세요
repair-scaling-from-zero = { $service } 서비스가 실행 중이지 않을 때 배포하세요. 계속 실행되어야 한다면 레플리카 수를 스택 파일에서 정하세요
repair-shared-name = { $service } 서비스가 대상 서비스의 전체 이름을 쓰게 하거나 그 서비스들을 서로 다른 네트워크에 두세요
repair-idle-replicas = 클라이언트가 keep-alive를 끄거나 가끔 다시 연결하게 하세요. 또는 { $service } 서비스 앞에 요청 단위로 분산하는 프록시를 두세요
repair-caveat-pinned = 대신 그 노드가 없는 동안에는 교체되지 않고, 데이터도 그 노드에 있어야 함
repaired-one-copy = { $service } 서비스가 다른 노드에서 중복 실행되지 않음
repaired-surplus = { $service } 서비스의 남는 태스크가 종료됨
repaired-stops = { $service } 서비스의 태스크가 강제 종료되지 않음
repaired-scaling = 배포해도 { $service } 서비스의 레플리카 수가 유지됨
repaired-restarts = { $service } 서비스가 종료될 때마다 다시 시작됨
work-not-run = { $service } 서비스는 실행되지 않았습니다
work-finished = { $service } 서비스는 { $at }에 작업을 마쳤습니다
work-stays-stopped = { $sentence } 종료 코드가 0이어서 재시작 조건 `{ $condition }` 설정으로는 다시 시작되지 않습니다. 계속 실행되어야 하는 프로그램에는 `any` 조건이 필요합니다.
work-not-restarted = { $sentence } 재시작 조건이 `none`이어서 다시 시작되지 않습니다.
work-running = { $service } 서비스는 아직 작업 중입니다
work-waiting = { $service } 서비스는 다음 태스크가 시작되기를 기다립니다
work-unfinished = { $service } 서비스는 작업을 마치지 못했습니다
work-once = { $tally ->
        [0] { $clause }
       *[other] { $clause }. 실행 { $runs }번 중 { $tally }입니다
    }
work-succeeded = 성공 { $count }번
work-failed = 실패 { $count }번
work-cut-off = 중단 { $count }번
work-periodic = { $tally ->
        [0] { $is_running ->
            [0] { $service } 서비스는 약 { $every }마다 { $runs }번 실행되었고 모두 성공했습니다
           *[other] { $service } 서비스는 약 { $every }마다 { $runs }번 시작되었고 끝난 실행은 모두 성공했습니다
        }
       *[other] { $service } 서비스는 약 { $every }마다 { $runs }번 실행되었고 { $tally }입니다
    }
    .first = { $service } 서비스는 실행에 성공했습니다. { $delay } 동안 쉰 뒤 다시 시작합니다
    .first-bad = { $service } 서비스는 실행되었지만 성공하지 못한 태스크가 있습니다. { $delay } 동안 쉰 뒤 다시 시작합니다
work-not-started = { $clause }. 그 밖의 태스크 { $count }개는 시작하지 못함("{ $error }")

## The report of a long run

time-of-day = { $day }일 { $clock }
span-days = { $count }일
span-hours = { $count }시간
span-minutes = { $count }분
column-outages = 중단 횟수
column-longest = 최장
column-lost = 잃은 요청
column-incidents = 장애 수
column-began = 시작
column-cost = 피해
column-likely-cause = 원인
long-availability = { $length } 동안의 가용성 (고장 { $faults }회)
long-quorum-kept = 매니저는 쿼럼을 한 번도 잃지 않았습니다.
long-quorum-lost = 쿼럼이 없던 시간: { $count }회, 모두 { $total }. 가장 긴 구간은 { $at }에 시작했습니다.
long-leader = { $count ->
    [0] 고장 때문에 리더가 없던 적은 없습니다.
   *[other] 리더가 없던 시간(선거 포함): { $count }회, 모두 { $total }.
    }
long-no-incident = 중단된 서비스도, 잃은 요청도 없습니다.
long-worst = 장애 { $count }건 중 가장 심한 것
long-more = 그 밖에 { $count }개 (--details)
long-open = `swarm-sim why SCENARIO incident --at { $at }` 명령은 장애 하나의 경과를 보여 줍니다.
long-open-stack = 스택 파일이나 덤프라면 SCENARIO에 `--mtbf`와 `--mttr`도 함께 적습니다.
long-one-sample = 시드 하나의 결과입니다. `swarm-sim sweep` 명령은 여러 시드를 실행해 신뢰 구간을 구합니다.
long-fast-forward = 빨리 감기로 전체 시간의 { $share }만큼 건너뛰었습니다. 정확한 실행에는 `--set settings.fast_forward=false` 옵션을 쓰세요.
long-simulated = 요청 { $total }개 중 { $simulated }개를 시뮬레이션했고, 나머지는 그 복사본으로 집계했습니다.
    .all = 요청 { $total }개를 모두 시뮬레이션했습니다.
long-incident = { $at }의 장애
long-unchecked = 이를 확인한 실행은 없습니다.
long-without-fault = 그 고장이 없는 실행의 같은 기간: { $harm }.
long-lost-instead = 잃은 요청 { $with }개 대신 { $without }개
long-down-instead = 중단 시간 { $with } 대신 { $without }
long-in-force = 시작할 때 아직 복구되지 않은 고장: { $faults }.
long-commands-failed = 실패한 docker 명령: { $count }개. 첫 번째({ $at }): { $first }
long-no-container = 컨테이너를 찾지 못한 고장: { $count }회. 첫 번째({ $at })의 대상: { $first }.
long-cause-overload = 과부하
long-cause-none = 명령이나 고장 없음
long-cause-traffic = 트래픽 "{ $source }"

## The answer of a run

answer-problem = 문제
answer-warning = 경고
answer-why = 원인:
answer-fix = 해결:
answer-sentence = { $clause }.
answer-headline = { $after ->
    [0] { $cost }.
   *[other] { $after } { $cost }.
  }
answer-after = { $event } 뒤
answer-after-both = { $first } 뒤, 그리고 { $second } 뒤
answer-after-many = { $first } 뒤, 그리고 이후 이벤트 { $count }건 뒤
answer-dated = { $place ->
    [0] { $at }에 { $event }
   *[other] { $at }({ $place })에 { $event }
  }
answer-line = { $line }행
answer-also = 그 밖에 { $costs }.
answer-calm = 중단된 서비스도, 잃은 레플리카도 없음.
answer-never-any-down = 중단된 서비스 없음.
answer-calm-with-warnings = 중단된 서비스는 없으나 경고 { $count }건이 있음.
answer-still-marked-down = 실행이 끝날 때 { $names } 노드가 Down 상태임{ $engines_run ->
    [0] {"."}
   *[other] : 엔진은 실행 중이지만 매니저에 연결하지 못함.
  } 중단된 서비스는 없음.
answer-no-service = 생성된 서비스가 없음.
answer-no-leader = { $is_lasting ->
    [0] 스웜에 { $time } 동안 { $lacked_quorum ->
        [0] 리더가
       *[other] 쿼럼이
      } 없었음. 잃은 레플리카는 없음.
   *[other] 실행이 끝날 때까지 { $time } 동안 스웜에 리더가 없음.
  }
answer-slow-start = { $service } 서비스의 레플리카가 시작되는 데 { $time } 걸림
answer-slow-replacement = { $service } 서비스가 태스크를 교체하는 데 { $time } 걸림
answer-fewer-replicas = { $service } 서비스가 { $time } 동안 레플리카 { $desired }개 중 { $serving }개로 동작함
answer-lacked-replicas = { $service } 서비스의 레플리카가 { $time } 동안 부족했음
answer-still-lacks = { $service } 서비스의 레플리카가 { $time }째 부족함
answer-never-down = { $sentence } 서비스가 중단된 적은 없음.{ $others ->
    [0] {""}
   *[other] {" "}그 밖에도 레플리카가 { $others }번 부족했음.
  }
answer-no-quorum = { $since }부터 스웜에 쿼럼이 없음
answer-quorum-lost = 매니저가 쿼럼을 잃음
answer-some-requests = { $services } 서비스 요청 { $all }건 중 { $count }건 { $is_failure ->
    [0] 지연
   *[other] 실패
  }
answer-requests-between = { $first }부터 { $last }까지 { $services } 서비스 요청 { $count }건 { $is_failure ->
    [0] 지연
   *[other] 실패
  }
answer-requests-since = { $first }부터 지금까지 { $services } 서비스 요청 { $count }건 { $is_failure ->
    [0] 지연
   *[other] 실패
  }
answer-also-overdue = { $clause }, { $overdue }건은 아직 응답 없음
answer-all-requests = { $goes_on ->
    [0] { $time } 동안
   *[other] 마지막 { $time } 동안
  } { $services } 서비스 요청이 모두 실패
answer-of-sources = { $sources } 트래픽이 보낸 { $services }
answer-share-of-requests = { $goes_on ->
    [0] { $time } 동안
   *[other] 마지막 { $time } 동안
  } { $services } 서비스 요청의 { $percent } % { $is_failure ->
    [0] 지연
   *[other] 실패
  }
answer-also-late = { $late ->
    [0] { $clause }
   *[other] { $clause }, { $late }건 지연
  }
answer-few-requests = { $services } 서비스 요청 { $count }건 { $is_failure ->
    [0] 지연
   *[other] 실패
  }
answer-also-late-share = { $clause }, { $percent } % 지연
answer-also-overdue-share = { $clause }, { $percent } %는 아직 응답 없음
answer-never-started = { $services } 서비스가 끝내 요청을 받을 상태가 되지 못함
answer-still-down = { $count ->
    [1] { $services } 서비스가 { $time }째 중단 상태
   *[other] { $services } 서비스가 최대 { $time }째 중단 상태
  }
answer-still-down-in-all = { $count ->
    [1] { $services } 서비스가 모두 합쳐 { $time } 동안 중단되었고 지금도 중단 상태
   *[other] { $services } 서비스가 모두 합쳐 최대 { $time } 동안 중단되었고 지금도 중단 상태
  }
answer-down = { $count ->
    [1] { $services } 서비스 { $time } 동안 중단
   *[other] { $services } 서비스 최대 { $time } 동안 중단
  }
answer-down-so-far = { $count ->
    [1] { $services } 서비스가 지금까지 { $time } 동안 중단됨
   *[other] { $services } 서비스가 지금까지 최대 { $time } 동안 중단됨
  }
answer-failing = { $services } 서비스의 태스크가 거듭 실패
answer-late-start = { $services } 서비스의 새 태스크가 거듭 실패한 뒤에야 시작됨
answer-rerun = { $services } 서비스가 코드 0으로 종료되고 재시작되기를 반복함
answer-leaderless = 그 시점에 스웜에 { $lacked_quorum ->
    [0] 리더가
   *[other] 쿼럼이
  } 없었음.
answer-join-blocked = { $event } 뒤로 노드가 매니저에 연결하지 못함
answer-quorum-gap = 스웜에 { $time } 동안 쿼럼이 없었음
answer-damaged = { $services } 서비스의 데이터가 손상됨
answer-keeps-failing = { $services } 서비스의 태스크가 계속 실패하고 있음
answer-lacking = { $services } 서비스의 일부 태스크가 요청을 받지 못함
answer-needless = 실행 중이던 { $services } 서비스의 태스크가 교체됨
answer-shortfall = { $service } { $desired }개 중 { $serving }개
answer-shortfalls = 레플리카가 끝까지 부족함({ $list })
answer-command-failed = { $place ->
    [0] { $at }에 `{ $command }` 명령 실패
   *[other] { $at }({ $place })에 `{ $command }` 명령 실패
  }
answer-more-commands = { $count ->
    [0] { $clause }
   *[other] { $clause }, 다른 명령 { $count }개도 같은 이유로 실패
  }
answer-docker-says = 도커의 오류 메시지: { $error }
answer-stack-warning = { $stack } 스택에 대한 Docker의 경고: { $text }
answer-for-some = { $sentence } (요청 { $count }건)
answer-total-time = { $is_sum ->
    [0] { $time }
   *[other] 모두 합쳐 { $time }
  }
answer-at-that-time = { $is_lasting ->
    [0] 당시 { $clause }
   *[other] { $clause }
  }
answer-tried = { $fix } 시험 결과: { $result }.
answer-tried-from-start = { $fix } 처음부터 적용해 시험한 결과: { $result }.
answer-not-tried = { $fix } 시험하지 않음.
answer-fix-alike = { $sentence } { $services } 서비스에도 똑같이 하세요.
answer-next-time = 지금이 아니라 다음을 위한 대비: { $sentence }
answer-both-results = { $result }, { $requests }
answer-none-fails = 이 요청이 모두 제때 응답을 받음
answer-without = 그 { $is_fault ->
    [0] 명령이
   *[other] 장애가
  } 없는 실행에서는 { $count ->
    [0] 하나도 실패하지 않음
   *[other] { $count }건만 실패함
  }.
answer-without-shifts = 그 { $is_fault ->
    [0] 명령이
   *[other] 장애가
  } 없어도 다른 시점에 같거나 더 많은 요청이 실패함.
answer-none-fails-too = 요청이 모두 제때 응답을 받음
answer-event = { $event } 시점
answer-event-without-effect = { $event } 시점. 교체된 태스크 없음
answer-nodes-down = 매니저가 { $names } 노드를 Down으로 표시함
answer-nodes-back = { $count ->
   *[other] { $names } 노드가 다시 Ready가 됨
  }
answer-stay-empty = { $names } 노드가 빈 채로 남음. 스웜은 태스크를 재분배하지 않음{ $can_move ->
    [0] {""}
   *[other] (`docker service update --force` 명령은 재분배함)
  }
answer-new-leader = 리더 없이 { $time } 지난 뒤 { $host } 노드가 리더가 됨
answer-update-completed = { $service } 서비스의 업데이트가 { $time } 만에 완료됨
answer-rollback-completed = { $service } 서비스의 롤백이 { $time } 만에 완료됨
answer-placed = { $service } 서비스의 최종 컨테이너 { $count }개: { $places }
answer-on-each = { $hosts ->
    [1] { $names } 노드에 { $each }개
   *[other] { $names } 노드에 { $each }개씩
  }
answer-on-many = { $is_even ->
    [0] 노드 { $hosts }개에 { $fewest }~{ $most }개씩
   *[other] 노드 { $hosts }개에 { $most }개씩
  }
answer-all-answered = 요청 { $count }건이 모두 제때 응답을 받음.
answer-no-requests = 보낸 요청이 없음. 사용자가 겪는 일을 보려면 타임라인에 `traffic` 항목을 추가하세요.
answer-more-findings = 그 밖의 문제와 경고 { $count }건.
answer-more-lines = 그 밖의 { $count }줄은 --details 옵션으로 볼 수 있습니다
answer-more-failures = 그 밖에 충족되지 않은 기대 조건 { $count }개.
answer-unchecked-failures = { $lines }행의 docker 명령이 실패했지만, 이를 확인하는 기대 조건이 없습니다.
answer-details = 모든 이벤트와 도커의 표: --details
answer-no-fault-tried = 장애는 시험하지 않았습니다. `swarm-sim audit` 명령이 이 스택을 망가뜨릴 수 있는 것을 찾아 줍니다.
answer-details-long = 모든 사고, 표, 가정: --details
answer-ask-why = { $subject } 자세히 보기:
answer-problems = 문제 { $count }건
answer-warnings = 경고 { $count }건
answer-no-harm = 그 시점에 이 대상이 입은 피해는 기록되지 않음.
answer-greatest-cost = 가장 큰 손실: { $cost }.
answer-available = { $length } 동안 { $name } 가용성은 { $share }, 중단 시간으로는 { $time }에 해당함.
answer-fully-available = { $length } 동안 { $name } 중단 없음.
answer-worst-incident = { $count ->
    [1] 유일한 사고: { $sentence }
   *[other] 사고 { $count }건 중 최악: { $sentence }
  }
answer-assumed = 가정: { $setup }. { $sentences }
site-down = { $service } 서비스 중단({ $label })
site-down-no-node = { $service } 서비스 중단, 받을 노드가 없었음: { $reason }
site-down-unnoticed = 매니저가 알아챌 때까지 { $service } 서비스 중단

## Charts

chart-seed = 시드 { $seed }
chart-steps = { $time } 간격
chart-time = 시간({ $unit ->
    [s] 초
    [min] 분
    [h] 시간
   *[days] 일
})
chart-hidden-services = 서비스 { $count }개 생략
chart-hidden-sources = 트래픽 { $count }개 생략
chart-hidden-panels = 그 밖의 패널 { $count }개 생략
chart-faults = 장애
chart-repairs = 복구
chart-deployments = 배포
chart-new-leaders = 새 리더
chart-maintenance = 유지보수
chart-availability = { $node } 노드를 { $availability } 상태로 변경
chart-new-leader = { $host } 노드가 리더가 됨
chart-deployment-of = { $names } 배포
chart-update-of = { $names } 업데이트
chart-rollback-of = { $names } 롤백
chart-tasks = { $service }: 태스크
chart-no-service = 만든 서비스가 없습니다.
chart-actual = 실제 상태: 실행 중인 컨테이너
chart-recorded = 기록된 상태: 매니저가 아는 것
chart-desired = 원하는 상태
chart-lost = 손실
chart-lost-at-times = 손실(옅은 색: 간헐적)
chart-requests = "{ $source }": { $service } 서비스로 보낸 초당 요청
chart-failures = "{ $source }": 초당 실패
chart-sent = 보냄
chart-late = 지연
chart-failed = 실패
chart-with-retries = 재시도 포함
chart-update = 업데이트
chart-container-starts = 컨테이너 시작
chart-container-ends = 컨테이너 종료
chart-latency = "{ $source }": { $service } 서비스의 응답 시간
chart-requests-fail = 요청 실패(진할수록 비율이 높음)
chart-slow = { $count ->
    [1] { $start }부터 { $end }까지 느림: { $figures }
   *[other] { $count }번 느려짐, 가장 긴 구간은 { $start }부터 { $end }까지: { $figures }
}
chart-slow-before = { $figure }(이전: { $before })
chart-slow-failed = { $share } 실패
chart-utilization = { $has_queue ->
    [0] { $service }: 실행 중인 태스크의 사용률(대기한 요청 없음)
   *[other] { $service }: 실행 중인 태스크의 사용률
}
chart-queues = { $service }: 대기열에서 기다리는 요청
chart-reserved-cpu = 예약된 CPU
chart-reserved-memory = 예약된 메모리
chart-used-memory = 사용 중인 메모리
chart-actual-tasks = 실제 태스크
chart-pending = 대기 중인 태스크
chart-nodes-utilization = 사용 가능한 모든 노드의 사용률
chart-at-the-end = 종료 시점: { $figures }
chart-free-cpus = 단편화: 노드 하나에 남은 예약되지 않은 CPU의 최댓값
chart-free-memory = 단편화: 노드 하나에 남은 예약되지 않은 메모리의 최댓값
chart-free-at-the-end = 종료 시점: 예약되지 않은 양은 모두 { $total }, 노드 하나에는 최대 { $largest }
chart-empty-nodes = 태스크가 없는 사용 가능한 노드
chart-unavailable-hosts = 호스트 { $count }대 중 꺼졌거나 드레인 등으로 사용할 수 없는 호스트
chart-each-node = 노드별 { $quantity }
chart-per-node = 사용 가능한 노드당 { $quantity }
chart-node-unavailable = 사용 불가
chart-node-down = 꺼짐
chart-node-not-in-the-swarm = 스웜에 없음
chart-node-drained = 드레인
chart-node-paused = 일시 중지
chart-node-not-ready = Ready 아님
chart-extremes = 최솟값~최댓값
chart-quartiles = 가운데 절반
chart-median = 중앙값
chart-recoveries = 복구 시간의 내역
chart-longest-recoveries = { $subtitle }, 복구 { $count }건 중 가장 긴 { $shown }건
chart-harm = 실행 동안 잃은 요청과 다운타임이 쌓이는 모습입니다.
chart-site = { $name } 사이트
chart-cumulative-requests = { $name }: 잃은 요청 누계
chart-cumulative-downtime = { $name }: 다운타임 누계
chart-amount-requests = 요청 { $amount }건
chart-amount-minutes = { $amount }분
chart-budget = { $has_objective ->
    [0] 목표가 없습니다. 가용성 { $percent } %의 허용량은 { $allowed }이고, 이 실행의 손실은 { $used }입니다.
   *[other] 목표 { $percent } %의 허용량은 { $allowed }이고, 이 실행의 손실은 { $used }입니다.
}
chart-budget-so-far = 그때까지의 오류 예산
chart-others = 기타
about-chart-tasks = 서비스별 태스크의 원하는 상태, 실제 상태, 기록된 상태와 장애, 배포, 리더 교체입니다.
about-chart-requests = 트래픽별 요청, 지연된 응답, 재시도, 원인별 실패와 컨테이너의 시작 및 종료입니다.
about-chart-latency = 사용자가 겪는 응답 시간의 백분위수와 서비스의 사용률 및 대기열입니다.
about-chart-nodes = 노드의 태스크, 예약된 CPU와 메모리, 사용 중인 메모리, 그리고 남은 용량과 대기 중인 태스크입니다.
about-chart-recoveries = 복구마다 어떤 장애물에 시간이 들었는지 보여 줍니다.

## Obstacles, recoveries and incidents

obstacle-undetected-loss = 손실 미감지
    .time = 손실 미감지 { $time }
    .clause = { $service } 서비스가 { $host } 노드의 태스크를 잃은 것을 매니저가 아직 모름
    .past = { $service } 서비스가 { $host } 노드의 태스크를 잃은 것을 매니저가 알아채는 데 { $time } 걸림
obstacle-no-leader = 리더 없음
    .time = 리더 없음 { $time }
    .clause = 매니저가 리더를 뽑아야 { $service } 서비스를 처리할 수 있음
    .past = { $time } 동안 리더가 없어 { $service } 서비스에 아무 조치도 할 수 없었음
obstacle-no-quorum = 쿼럼 없음
    .time = 쿼럼 없음 { $time }
    .clause = { $members ->
        [1] 하나뿐인 매니저가 멈춰서 태스크를 만들거나 옮길 수 없음
       *[other] 쿼럼에는 매니저 { $members }대 중 { $needed }대가 필요한데 { $reachable }대뿐이어서 태스크를 만들거나 옮길 수 없음. 잃은 매니저도 강등할 때까지 수에 포함됨
    }
    .past = { $time } 동안 쿼럼이 없어 태스크를 만들거나 옮길 수 없었음
obstacle-no-session = 노드 세션 없음
    .time = 노드 세션 없음 { $time }
    .clause = { $service } 서비스의 태스크를 맡은 { $host } 노드에 매니저와의 세션이 없음
    .past = { $service } 서비스의 태스크가 있는 { $host } 노드가 { $time } 동안 매니저에 연결하지 못함
obstacle-node-unavailable = 노드 사용 불가
    .time = 노드 사용 불가 { $time }
    .clause = { $service } 서비스가 다운되었거나 태스크를 받지 않는 { $host } 노드를 기다림
    .past = { $service } 서비스가 다운되었거나 태스크를 받지 않는 { $host } 노드를 { $time } 동안 기다림
obstacle-stranded-job = 고립된 작업
    .time = 고립된 작업 { $time }
    .clause = 작업은 노드 손실을 무시하므로 { $service } 작업의 태스크가 { $host } 노드에 고립됨
obstacle-no-task = 태스크 없음
    .time = 태스크 없음 { $time }
    .clause = 오케스트레이터가 { $service } 서비스의 다음 태스크를 만들지 않음
    .past = 매니저가 { $service } 서비스의 다음 태스크를 만드는 데 { $time } 걸림
obstacle-restarts-given-up = 재시작 포기
    .time = 재시작 포기 { $time }
    .clause = { $service } 서비스의 재시작 조건이 `none`이어서 태스크가 교체되지 않음
    .on-failure = { $service } 서비스의 태스크가 코드 0으로 끝났고 재시작 조건 `on-failure`는 이런 태스크를 교체하지 않음
    .attempts = { $service } 서비스가 재시작 횟수({ $allowed }회)를 모두 써서 태스크가 교체되지 않음
obstacle-old-task-stopping = 이전 태스크 중지 대기
    .time = 이전 태스크 중지 대기 { $time }
    .clause = { $service } 서비스의 새 태스크가 이전 태스크가 멈추기를 기다림
    .past = Swarm은 { $service } 서비스의 이전 태스크를 먼저 멈춘 뒤 새 태스크를 시작하며, 그러느라 { $time } 기다림
obstacle-restart-delay = 재시작 지연
    .time = 재시작 지연 { $time }
    .first = 첫 재시작 지연 { $time }
    .clause = { $service } 서비스의 다음 태스크가 재시작 지연을 기다림
    .past = { $service } 서비스의 다음 태스크가 재시작 지연으로 { $time } 기다림
obstacle-no-address = 주소 없음
    .time = 주소 없음 { $time }
    .clause = 할당자에 { $service } 서비스의 태스크에 줄 IP 주소, 서브넷 또는 포트가 없음
    .past = { $time } 동안 { $service } 서비스의 태스크에 줄 IP 주소, 서브넷 또는 포트가 없었음
obstacle-no-suitable-node = 적합한 노드 없음
    .time = 적합한 노드 없음 { $time }
    .clause = { $is_final ->
        [0] { $service } 서비스에 적합한 노드가 없음: { $reason }
       *[other] 서비스가 바뀐 뒤 노드를 찾지 못한 { $service } 서비스의 태스크를 스케줄러가 포기함(당시 이유: { $reason })
    }
    .past = { $time } 동안 { $service } 서비스를 받을 노드가 없었음: { $reason }
obstacle-scheduling = 스케줄링
    .time = 스케줄링 { $time }
    .clause = 매니저가 { $service } 서비스의 다음 태스크를 아직 처리하는 중임
    .past = 매니저가 { $service } 서비스의 다음 태스크를 배치하는 데 { $time } 걸림
obstacle-network-join = 네트워크 참여
    .time = 네트워크 참여 { $time }
    .clause = { $service } 서비스의 노드가 오버레이 네트워크 참여를 기다림
    .past = { $service } 서비스의 노드가 오버레이 네트워크에 참여하는 데 { $time } 걸림
obstacle-pull = 이미지 받기
    .time = 이미지 받기 { $time }
    .clause = 노드가 먼저 { $service } 서비스의 이미지를 받아야 함
    .past = { $service } 서비스의 이미지를 받는 데 { $time } 걸림
obstacle-start = 시작
    .time = 시작 { $time }
    .clause = { $service } 서비스의 컨테이너가 아직 시작되지 않음
    .past = { $service } 서비스의 컨테이너를 시작하는 데 { $time } 걸림
obstacle-not-listening = 포트 열기 대기
    .time = 포트 열기 대기 { $time }
    .clause = { $service } 서비스의 프로그램이 실행 중이지만 아직 포트를 열지 않음
    .past = { $service } 서비스의 프로그램이 포트를 열기까지 { $time } 걸림
obstacle-health-check = 첫 헬스 체크
    .time = 첫 헬스 체크 { $time }
    .clause = { $service } 서비스는 첫 헬스 체크를 통과해야 요청을 받음
    .past = { $service } 서비스가 첫 헬스 체크를 통과할 때까지 { $time } 동안 요청을 받지 못함
obstacle-needed-service = 필요한 서비스 없음
    .time = 필요한 서비스 없음 { $time }
    .clause = { $is_check ->
        [0] { $service } 서비스가 필요한 대상({ $need }) 없이 시작하지 못함
       *[other] { $service } 서비스의 헬스 체크가 필요한 대상({ $need }) 없이 실패함
    }
    .unknown = 다른 서비스
obstacle-pull-fails = 이미지 받기 실패
    .time = 이미지 받기 실패 { $time }
    .clause = { $service } 서비스의 이미지를 받을 수 없음
obstacle-rejected = 컨테이너 시작 실패
    .time = 컨테이너 시작 실패 { $time }
    .clause = 노드가 { $service } 서비스의 컨테이너를 시작하지 못함
obstacle-exits = 프로그램 종료
    .time = 프로그램 종료 { $time }
    .clause = { $service } 서비스의 프로그램이 종료됨(코드 { $code })
obstacle-unhealthy = 헬스 체크 실패
    .time = 헬스 체크 실패 { $time }
    .clause = { $was_listening ->
        [0] { $service } 서비스가 포트를 열기 전에 unhealthy 판정으로 중지됨
       *[other] { $service } 서비스가 헬스 체크를 한 번도 통과하지 못하고 unhealthy 판정으로 중지됨
    }
    .later = { $service } 서비스가 unhealthy 상태가 되어 중지됨
obstacle-out-of-memory = 메모리 부족
    .time = 메모리 부족 { $time }
    .clause = { $is_limit ->
        [0] { $host } 노드의 메모리({ $size })가 부족해 커널이 { $service } 서비스를 강제 종료함
       *[other] { $service } 서비스가 메모리 한도({ $size })에 닿아 커널이 강제 종료함
    }
obstacle-unusable-data = 데이터 사용 불가
    .time = 데이터 사용 불가 { $time }
    .clause = { $is_locked ->
        [0] { $service } 서비스가 데이터를 읽거나 초기화하지 못해 종료됨
       *[other] 다른 태스크가 데이터를 잠가서 { $service } 서비스가 종료됨
    }
obstacle-hangs = 프로그램 멈춤
    .time = 프로그램 멈춤 { $time }
    .clause = { $service } 서비스의 프로그램이 멈췄고 스웜은 헬스 체크가 실패해야만 교체함
    .past = { $service } 서비스의 프로그램이 { $time } 동안 멈춰 있었음. 스웜은 헬스 체크가 실패해야만 교체함
obstacle-update-delay = 업데이트 지연
    .time = 업데이트 지연 { $time }
    .clause = { $service } 서비스의 업데이트가 레플리카 사이에서 쉬는 중임
obstacle-update-monitor = 모니터링 기간
    .time = 모니터링 기간 { $time }
    .clause = { $service } 서비스의 업데이트가 새 태스크를 지켜보는 중임
obstacle-detail = { $detail ->
        [0] { $clause }
       *[other] { $clause }: { $detail }
    }
failure-age = 컨테이너가 { $age } 만에 끝남
failure-count = 연속 { $count }회
failure-details = { $clause }({ $details })
refusal-nodes = 후보 노드 { $count }대
refusal-constrained = { $reason }, 다른 노드는 제약 조건으로 제외됨
refusal-constraints = 제약 조건을 만족하는 노드가 없음
    .past = 제약 조건을 만족하는 노드가 없음
refusal-platform = 이미지가 플랫폼에 맞지 않음({ $nodes })
    .past = 이미지가 플랫폼에 맞지 않음({ $nodes })
refusal-plugins = 필요한 플러그인이 없음({ $nodes })
    .past = 필요한 플러그인이 없음({ $nodes })
refusal-ready = Ready 상태가 아니거나 active 상태가 아님({ $nodes })
    .past = Ready 상태가 아니거나 active 상태가 아님({ $nodes })
refusal-volumes = 클러스터 볼륨을 쓸 수 없음({ $nodes })
    .past = 클러스터 볼륨을 쓸 수 없음({ $nodes })
refusal-resources = 예약한 자원이 들어가지 않음({ $nodes })
    .past = 예약한 자원이 들어가지 않음({ $nodes })
refusal-host-ports = 호스트 모드 포트가 사용 중임({ $nodes })
    .past = 호스트 모드 포트가 사용 중임({ $nodes })
refusal-max-replicas = 노드당 최대 레플리카 수에 도달함({ $nodes })
    .past = 노드당 최대 레플리카 수에 도달함({ $nodes })
refusal-policy = 배치 정책이 모든 노드를 거부함
    .past = 배치 정책이 모든 노드를 거부함
constraint-wrong-key = `{ $constraint }` 조건에 맞는 노드는 없지만 그 값이 `{ $key }` 키에 있음({ $nodes })
constraint-missing-node = `{ $constraint }` 조건이 스웜에 없는 노드를 가리킴
constraint-unknown-key = `{ $constraint }` 조건의 키를 스웜이 몰라서 맞는 노드가 없음
constraint-no-match = { $values ->
        [0] 그 레이블이 있는 노드가 없어서 `{ $constraint }` 조건에 맞는 노드가 없음
       *[other] `{ $constraint }` 조건에 맞는 노드가 없음(노드의 값: { $values })
    }
constraint-set = `{ $constraint }`: { $nodes }
constraint-contradiction = 제약 조건들에 공통인 노드가 없음({ $sets })
recovery-heading = { $since ->
        [0] { $what }
       *[other] { $what }({ $since }부터)
    }
recovery-healed = { $service } 서비스 { $time } 만에 복구
recovery-started = { $service } 서비스의 새 레플리카 { $time } 만에 시작
recovery-replaced = { $service } 서비스의 태스크 { $time } 만에 교체
recovery-repeated = { $service } 서비스의 레플리카가 모두 { $time } 동안 부족
recovery-dropped = { $service } 서비스의 레플리카가 필요 없어질 때까지 { $time } 동안 부족
recovery-open = { $service } 서비스의 레플리카가 { $time } 뒤에도 부족
overview-more-recoveries = 복구 { $count }건이 더 있음(--details로 표시)
outcome-subject = { $is_rollback ->
        [0] { $service } 서비스 업데이트
       *[other] { $service } 서비스 롤백
    }
outcome-stuck = { $is_over ->
        [0] { $subject } { $time } 동안 멈춰 있음
       *[other] { $subject } { $time } 동안 멈춰 있었음
    }
outcome-in-progress = { $subject } 진행 중
outcome-completed = { $subject } 완료
outcome-completed-badly = 새 태스크가 실패했는데도 { $subject } 완료로 처리됨
outcome-paused = { $subject } 일시 중지됨
outcome-rolled-back = { $subject } 롤백됨
outcome-superseded = { $subject } 다른 변경으로 중단됨
reaction-ended = { $task } 태스크가 모니터 기간 안에 중지되었고 업데이터는 이를 실패로 셈
reaction-exited = { $task } 태스크가 모니터링 기간 안에 코드 0으로 종료했고 Swarm은 이를 업데이트 실패로 셈
reaction-tolerated = 최대 실패 비율이 { $task } 태스크의 실패를 허용함
reaction-ignored = 실패 동작이 `continue`여서 { $task } 태스크의 실패가 무시됨
reaction-after-monitor = { $task } 태스크가 { $time } 동안 실행된 뒤 실패해서 모니터링 기간({ $monitor })으로는 업데이트를 멈추지 못함
reaction-new-leader = 리더가 바뀌었고 새 리더는 { $task } 태스크의 실패를 세지 않음
reaction-not-counted = 업데이터가 { $task } 태스크의 실패를 세지 않음
incident-partly = 일부 { $because }
incident-together = { $because }(함께 작용한 원인: { $other })
incident-redundant = { $other ->
        [0] { $because }(다른 명령과 장애만으로도 발생함)
       *[other] { $because }(단독으로도 충분한 원인: { $other })
    }
incident-short = { $service } 서비스의 레플리카 { $desired }개 중 { $serving }개만 요청을 받음
incident-none-left = { $service } 서비스에 동작하는 태스크가 남지 않음
incident-missed-heartbeats = 태스크가 아직 실행 중인 노드의 하트비트가 끊겨 매니저가 그 노드를 Down으로 표시함
incident-one-host = { $service } 서비스의 레플리카 { $count }개가 모두 { $host } 노드에 있었고 스웜은 실행 중인 태스크를 재분배하지 않음
long-obstacle = { $service }: { $obstacle }
long-obstacle-data = 데이터 누락 또는 손상
long-obstacle-late = 응답 지연
long-causes = 원인별 피해
column-obstacle = 원인
column-user-outage = 사용자 중단
incident-one-replica = { $service } 서비스에 다른 레플리카가 없음
obstacle-no-manager = 실행 중인 매니저가 없어서 태스크를 만들거나 옮길 수 없음
obstacle-at-times = { $is_part ->
    [0] { $reason }
   *[other] 한동안은 { $reason }
  }
obstacle-filter = { $text }({ $filter })
ruled-out-constraints = 배치 제약
ruled-out-platform = 이미지의 플랫폼
ruled-out-plugins = 플러그인 없음
ruled-out-ready = 노드 다운 또는 드레인
ruled-out-volumes = 클러스터 볼륨
ruled-out-resources = 예약할 자원 부족
ruled-out-host-ports = 호스트 포트 사용 중
ruled-out-max-replicas = 노드당 레플리카 한도
ruled-out-policy = 배치 정책
refusal-unavailable = { $reason }, 다른 노드 중 하나 이상은 down, drain 또는 pause 상태임
    .past = { $reason }, 다른 노드 중 하나 이상은 down, drain 또는 pause 상태임
origin-start-first = `start-first`에서는 새 태스크가 실행될 때까지 이전 태스크가 자리를 차지함
origin-reservations = { $names } 서비스의 태스크가 { $host } 노드의 자원을 예약하고 있으며, Swarm은 자리를 만들려고 태스크를 내보내지 않음
origin-deadlock = { $count ->
    [1] { $names } 서비스가 자기 자신을 기다림
   *[other] { $names } 서비스가 서로를 기다림
  }
repair-deadlock = { $service } 서비스가 필요한 서비스를 기다리지 않고 포트를 열고 헬스 체크를 통과하게 하세요. 이름은 정상 태스크로만 해석됩니다
repair-deadlock-of-checks = 이런 이름을 기다리는 모든 서비스의 헬스 체크를 끄거나(`--no-healthcheck`), 이름을 기다리지 않고 통과하게 하세요
absent-down = { $names } 노드가 다운됨
absent-left = { $names } 노드가 스웜을 떠났지만 제거되지는 않음
absent-lost-disk = { $names } 노드의 스웜 상태가 디스크와 함께 사라짐
absent-new-address = { $names } 노드가 주소가 바뀐 뒤로 리더에 연결하지 못함
absent-managers-moved = 모든 매니저의 주소가 바뀌었는데 { $names } 노드는 여전히 이전 주소를 찾음
absent-locked = { $names } 노드가 자동 잠금 상태로 재시작되어 잠금 해제 키를 기다림
absent-certificate = { $names } 노드의 엔진은 실행되지만 스웜 인증서가 만료됨
absent-damaged-log = 디스크가 가득 차서 { $names } 노드의 Raft 로그가 복구할 수 없게 손상됨
absent-full-disk = { $names } 노드의 디스크가 가득 차서 Raft 로그를 쓰거나 복구할 수 없음
absent-error = { $names } 노드에서 스웜 모드가 실패함: "{ $error }"
incident-node-out = { $names } 노드가 스웜에 돌아오지 못함
origin-drained = { $names } 노드가 드레인됨
origin-paused = { $names } 노드가 일시 중지됨
origin-not-ready = { $names } 노드가 Ready 상태가 아님
origin-failed-on = 태스크가 { $hosts } 노드에서 실패했고, 같은 버전이 { $others } 노드에서는 실행 중임
origin-likewise = { $services } 서비스도 마찬가지임
origin-no-path = { $lacks_name ->
    [0] { $event } 뒤로 이 노드에서 그 서비스에 연결할 수 없음
   *[other] { $event ->
        [0] {""}
       *[other] { $event } 뒤로{" "}
      }그 서비스가 실행 중인데도 이름이 가십으로 이 노드에 전달되지 않음
  }
origin-platforms = 레지스트리에 등록된 이미지의 플랫폼은 { $image }, 노드의 플랫폼은 { $nodes }
origin-blackout = 모든 노드가 한꺼번에 꺼졌고, 이 중단 중 { $time } 동안 실행 중인 매니저가 없었음
origin-dead-managers = { $names } 노드는 { $since }부터 꺼져 있었지만 강등되지 않아서 계속 매니저 수에 포함됨
origin-restarts-finished = 기본값인 재시작 조건 `any` 설정은 정상적으로 끝난 프로그램도 재시작함{ $is_in_stack ->
    [0] {""}
   *[other] {"."} 스택에서는 Compose의 `restart` 키가 무시됨
  }
origin-only-built = 이미지를 { $hosts } 노드에서 빌드하고 푸시하지 않아서 다른 노드에는 없음
incident-data-missing = { $services } 서비스의 데이터 누락
data-deleted-with-task = { $task } 태스크의 데이터는 { $copy }에 있었고 태스크와 함께 삭제됨
gathered-replicas = { $service } 서비스의 레플리카 { $count }개가 모두 { $node } 노드에 모인 채 끝남
gathered-refused = { $names } 노드에서는 실행할 수 없음({ $filter })
gathered-failed = { $names } 노드에서는 태스크가 실패함
gathered-eligible = 스웜은 실행 중인 태스크를 { $names } 노드로 옮기지 않음
pitfall-old-digest = { $service } 서비스는 { $at }에 { $tag } 태그로 푸시된 이미지를 실행하지 않음: Swarm이 이전 이미지의 다이제스트를 고정했고, 태그를 다시 조회하지 않는 업데이트는 그것을 유지함
    .repair = 새 이미지를 실행하려면 `docker service update --image { $tag } { $service }` 명령을 쓰거나 스택을 `--resolve-image always` 옵션으로 배포하세요
pitfall-job-not-repeated = { $service } 잡은 끝난 뒤 반복되지 않음: 잡의 재시작 지연은 실패한 뒤에만 적용됨
    .repair = 주기적으로 반복하려면 그 재시작 지연을 가진 일반 서비스로 만들거나 스케줄러가 시작하게 하세요
pitfall-not-run-again = { $event } 뒤에도 { $service } 서비스는 다시 실행되지 않음: 끝난 태스크가 여전히 레플리카로 계산되고, Swarm은 설정이 바뀐 태스크만 교체함
pitfall-job-run-again = { $event } 뒤 { $service } 잡이 다시 실행됨: 바뀐 것이 없어도 배포할 때마다 잡이 새로 시작됨
    .repair = { $service } 잡의 작업을 반복해도 안전하게 만들거나 잡을 별도 스택에 두세요
pitfall-mixed-release = { $event } 뒤 { $service } 서비스는 이전 버전으로 돌아갔으나 { $others } 서비스는 새 버전에 머묾: 스웜은 서비스마다 따로 롤백함
pitfall-nodes-skipped = { $service } 잡이 다운되거나 드레인된 노드 { $count }개({ $nodes })에서 실행되지 않음{ $has_waiting_client ->
    [0] {""}
   *[other] {"."} docker 명령은 아직 그 실행을 기다림
  }
    .repair = 글로벌 잡은 모든 노드가 정상일 때만 시작하세요. 스크립트에서는 `--detach` 옵션과 자체 제한 시간을 쓰세요
origin-first-check = { $interval ->
    [0] 시작 기간이 없으면 첫 헬스 체크는 한 주기(기본값 30초) 뒤에 실행됨
   *[other] 시작 기간이 없으면 첫 헬스 체크는 한 주기({ $interval }) 뒤에 실행됨
  }
origin-check-port = 헬스 체크가 프로그램이 수신하지 않는 { $port } 포트에 접속함
origin-check-never = 헬스 체크 명령이 프로그램의 상태와 관계없이 실패함
origin-check-program = 헬스 체크가 실행하는 `{ $program }` 프로그램이 이미지의 `programs` 목록에 없음
origin-no-command = 명령이 없으면 { $image } 이미지는 셸이나 인터프리터만 시작하고, 입력이 없어 곧바로 끝남
origin-scattered-data = { $service } 서비스는 여러 번 옮겨 다니며 { $hosts } 각각에서 별도의 사본을 사용함
origin-registry-back = 레지스트리가 응답하지 않던 동안의 일이며, { $at }부터는 다시 응답함
origin-check-timeout = 실패하는 헬스 체크가 타임아웃에 걸림
origin-image-volume = 이미지가 { $path } 경로에 볼륨을 선언하지만 { $targets ->
    [0] 서비스에는 마운트가 없음
   *[other] 서비스는 { $targets } 경로만 마운트함
  }
recovery-partly = { $service } 서비스의 일부 레플리카 { $time } 만에 복구
repair-missing-node = { $data ->
    [0] 빠진 노드를 되살려 active 상태로 만들거나 다른 노드를 추가하세요
   *[other] { $service } 서비스의 데이터가 있는 노드를 되살려 active 상태로 만드세요
  }
repair-damaged-log = /var/lib/docker/swarm 폴더를 복사해 두고 디스크 공간을 확보하세요. 쿼럼이 있으면 노드를 강등하고 제거한 뒤 다시 참여시키고, 없으면 그 폴더의 백업을 복원하거나 새 스웜을 만드세요
repair-listen-address = `--listen-addr` 값에 호스트가 가진 주소나 0.0.0.0을 지정하세요
repair-rejoin = `docker node demote` 명령과 `docker node rm` 명령으로 이전 항목을 제거하고 노드를 다시 참여시키세요
long-hindrance-nodes = 시간의 { $share } 동안 클러스터를 시뮬레이션했습니다. 이유: 호스트, 노드, 매니저의 변화.
long-hindrance-loss = 시간의 { $share } 동안 클러스터를 시뮬레이션했습니다. 이유: 링크의 패킷 손실이 0.1 %를 넘음.
long-hindrance-tasks = 시간의 { $share } 동안 클러스터를 시뮬레이션했습니다. 이유: { $name ->
    [0] 한
   *[other] { $name }
  } 서비스의 태스크가 계속 새로 만들어짐.
long-hindrance-saturated = 시간의 { $share } 동안 모든 요청을 시뮬레이션했습니다. 이유: { $name } 서비스의 사용률이 80 % 이상임.
long-hindrance-uncertain = 시간의 { $share } 동안 모든 요청을 시뮬레이션했습니다. 이유: "{ $name }" 요청이 손실되었거나 손실될 위험이 있음.
repaired-pin-first = 데이터 없이 시작하지 않도록 먼저 { $service } 서비스를 데이터가 있는 노드에 고정하세요. 그 뒤 { $repair }
origin-token = 서비스에 저장된 레지스트리 토큰이 { $at }에 만료됨
repair-token = 만료되지 않는 자격 증명으로 배포하거나, 토큰이 만료되기 전마다 로그인하고 `docker service update --with-registry-auth { $service }` 명령을 실행하세요
repair-eviction = 노드가 자주 잠깐씩 응답하지 않는다면 `--dispatcher-heartbeat` 값을 그 시간의 절반보다 길게 늘리세요. 대신 실제 장애도 더 늦게 감지됩니다
repair-data-mount = 새 태스크는 비어 있는 채로 시작하고 옛 사본은 태스크와 함께 삭제되므로 먼저 { $service } 서비스의 현재 데이터를 복사하세요. 그 뒤 정확한 데이터 경로에 레플리카마다 별도의 이름 있는 볼륨을 마운트하고 { $service } 서비스를 그 노드에 고정하거나 공유 스토리지를 쓰세요
obstacle-never-noticed = 매니저가 손실을 감지하지 못한 { $time }
obstacle-dropped = { $time } 동안 Pending (스케줄러가 태스크를 버림)
incident-drained-all = { $service } 서비스의 레플리카 { $count }개가 모두 { $host } 노드에 있었고, 드레인은 대체 태스크가 시작되기 전에 이들을 중지함
site-or = 또는
site-assumed = { $need } (가정)
site-data = { $services }의 데이터
site-alone = 사이트 { $name }: { $way }.
site-with-needs = 사이트 { $name }: { $way }. 필요한 것: { $needs }.
site-none = 사이트 없음: 사용자가 있다고 알려진 서비스가 없습니다.
site-more = 그 밖의 사이트: { $count }개 (--details).
site-left-out = 어느 사이트에도 속하지 않는 서비스: { $services }.
site-section = 사이트
site-unmeasured = { $name }: 측정하기 전에 실행이 끝났습니다
site-figure = { $name }: 가용성 { $share }, 다운타임 { $time }에 해당
site-greatest = 가장 큰 손실 { $time }: { $clause }.
site-greatest-alike = 가장 큰 손실 { $time }: 원인은 { $site } 사이트와 같습니다.
site-next = 그다음: { $costs }.
site-damaged = 이 수치에 없는 것: { $service }의 두 태스크가 같은 파일에 써서 데이터가 손상되었습니다.
site-fix = 해결책 - { $fix }. 같은 장애에서의 가용성: { $share }.
site-fix-fails = 해결책 - { $fix }. 이것만으로는 수치가 오르지 않았습니다. 같은 장애에서의 가용성: { $share }.
site-on-single-node = 노드가 하나일 때: { $share }. 실제 노드 수는 --managers와 --workers로 지정하세요.
site-fix-untried = 해결책 - { $fix }. 이 장애로는 시험하지 않았습니다. 변경한 뒤 다시 실행해 보세요.
site-fix-application = 애플리케이션만 해결할 수 있습니다. { $service }에는 데이터가 있어서, 두 번째 태스크를 두려면 프로그램 자체의 복제 기능이 필요합니다.
site-fix-withheld = `swarm-sim audit`의 결과: { $reason }
site-fix-unknown = 이에 대한 해결책을 찾지 못했습니다. `swarm-sim audit` 명령이 모든 위험을 보여 줍니다.
site-waits = { $service } 중단({ $label }). 예: { $clause }
site-absent = { $service } 서비스가 실행되지 않았습니다
site-without-data = { $service } 서비스가 데이터 없이 실행되었고, 실행 중에는 아무도 되돌려 놓지 않습니다
site-entry-down = 로드 밸런서가 아직 제외하지 않은 중단된 노드로 요청이 갔습니다
site-black-hole = 사라졌거나 닿을 수 없는 태스크로 요청이 전달되었습니다
site-requests = 모든 서비스에 동작하는 레플리카가 있었지만 { $label }
site-label-absent = 실행되지 않음
site-label-data = 데이터 손실
site-label-failed = 실패한 요청({ $cause })
site-label-late = 늦은 응답
site-services-alone = 이 표와 인시던트는 필요한 다른 서비스와 사라진 데이터를 빼고 각 서비스만 따로 셉니다.
site-and = 및

## Exposure: the replicas that a trigger took, and where they were

exposure-only = { $service } 서비스의 유일한 레플리카
exposure-all = { $service } 서비스의 레플리카 { $wanted }개 전부
exposure-some = { $service } 서비스의 레플리카 { $wanted }개 중 { $taken }개
exposure-hosts = { $hosts } 노드에 있던
exposure-zone = { $zone } 존에 있던
exposure-label = { $label } 레이블이 붙은 노드에 있던
exposure-placed = { $place ->
    [0] { $replicas }
   *[other] { $place } { $replicas }
  }
exposure-fault = 장애로 { $replicas }를 잃음
    .one = 장애 중 하나로 { $replicas }를 잃음
exposure-drain = 드레인이 { $replicas }를 중지함
    .one = 드레인 중 하나가 { $replicas }를 중지함
exposure-update = 새 태스크가 요청을 처리하기 전에 업데이트가 { $replicas }를 중지함
exposure-rollback = 새 태스크가 요청을 처리하기 전에 롤백이 { $replicas }를 중지함
exposure-node-loss = 매니저가 { $replicas }를 포기함
exposure-earlier = { $event ->
    [0] 다른 레플리카 { $count }개가 아직 복구되지 않은 상태였음
   *[other] { $event } 뒤로 다른 레플리카 { $count }개가 아직 복구되지 않은 상태였음
  }
exposure-earlier-took = { $time ->
    [0] { $clause }
   *[other] { $clause }(그 교체에 { $time } 걸림)
  }
exposure-duration = { $service } 서비스의 중단 시간 내역: { $parts }
exposure-duration-after-stop = 중지되는 태스크는 요청을 받지 않습니다. 그 뒤 { $service } 서비스의 중단 시간 내역: { $parts }

## Failed expectations about placement and counts

placed-still-counted = docker가 { $nodes } 노드의 { $tasks } 태스크를 여전히 실행 중으로 셈
placed-cannot-report = Down 상태인 노드는 태스크가 끝났음을 보고할 수 없으므로 노드가 돌아오거나 제거될 때까지 `docker service ls` 명령이 그 태스크를 셈
placed-no-label = 레이블 없음
placed-spread = { $label ->
    [0] { $at } 시점에 { $service } 서비스의 노드별 태스크 수는 { $counts }
   *[other] { $at } 시점에 { $service } 서비스의 { $label } 레이블별 태스크 수는 { $counts }
  }
placed-scaled-down = { $has_preference ->
    [0] { $service } 서비스를 축소하면서 태스크가 가장 많은 노드에서 태스크를 제거함({ $counts })
   *[other] { $service } 서비스를 축소하면서 배치 선호와 상관없이 태스크가 가장 많은 노드에서 태스크를 제거함({ $counts })
  }
placed-on = { $at } 시점에 스케줄러가 { $task } 태스크를 { $node } 노드에 배치함
placed-unknown-node = 그때 스케줄러는 { $node } 노드를 알지 못했음
placed-ruled-out = { $detail ->
    [0] { $node } 노드는 제외됨
   *[other] { $node } 노드는 제외됨: { $detail }
  }
placed-counted = 스케줄러가 센 태스크: { $first }, { $second }
placed-counted-one = 스케줄러가 센 태스크: { $first }
placed-unlabelled = { $node } 노드에는 { $label } 레이블이 없는데, 배치 선호는 그런 노드도 따로 한 그룹으로 보고 같은 몫을 줌
placed-tie = 동점이므로 실제 스웜은 다르게 고를 수도 있음
placed-counts = { $branches ->
    [0] { $node } 노드에 이 서비스 { $own }개와 전체 { $all }개
   *[other] { $node } 노드에 이 서비스 { $own }개와 전체 { $all }개({ $branches })
  }
placed-unusable-branch = { $value ->
    [0] { $label } 레이블이 없는 노드({ $nodes })는 따로 한 그룹이 되는데
   *[other] { $label }={ $value } 레이블이 붙은 노드({ $nodes })가 한 그룹이 되는데
  } 이 그룹은 태스크를 받을 수 없었고, 스케줄러는 그런 그룹의 몫을 갱신되지 않은 개수로 다시 나눔

## The result of a tried fix. `.none`: no such harm is left. `.same`: as much as without the fix. `.new`: none without it

tried-but = { $drawback ->
    [0] { $line }
   *[other] { $line }. 단, { $drawback }
  }
tried-whole-run = 실행 전체에서 { $line }
tried-at-worst = { $clause }(다른 실행 { $seeds }번에서는 최대 { $worst })
tried-not-always = { $clause }(모든 실행에서 그렇지는 않음)
tried-data =
    .none = { $services } 서비스의 데이터가 유지됨
    .same = { $services } 서비스의 데이터가 여전히 손상됨
    .other = { $services } 서비스의 데이터 손상 { $before }건 → { $after }건
    .new = { $services } 서비스의 데이터가 손상됨
tried-unrecovered =
    .none = 종료 시점에 { $services } 서비스가 명세대로 실행됨
    .same = 종료 시점에 { $services } 서비스가 여전히 명세대로 실행되지 않음
    .new = 종료 시점에 { $services } 서비스가 명세대로 실행되지 않음
tried-nodes =
    .none = 종료 시점에 모든 노드가 스웜에 있음
    .same = 여전히 스웜에 돌아오지 못한 노드가 있음
    .new = 스웜에 돌아오지 못한 노드가 있음
tried-no-quorum-ns =
    .none = 매니저가 쿼럼을 유지함
    .same = 여전히 { $after } 동안 쿼럼이 없음
    .other = 쿼럼이 없는 시간 { $before } → { $after }
    .new = { $after } 동안 쿼럼이 없음
tried-ran-twice-ns =
    .none = { $services } 서비스의 레플리카가 중복 실행되지 않음
    .same = { $services } 서비스의 레플리카가 여전히 { $after } 동안 중복 실행됨
    .other = { $services } 서비스의 중복 실행 시간 { $before } → { $after }
    .new = { $services } 서비스의 레플리카가 { $after } 동안 중복 실행됨
tried-anomaly =
    .none = { $services } 서비스에 이 일이 일어나지 않음
    .same = { $services } 서비스에 `{ $kind }` 문제가 여전히 있음
    .other = { $services } 서비스의 `{ $kind }` 문제 { $before }건 → { $after }건
    .new = { $services } 서비스에 `{ $kind }` 문제가 생김
tried-downtime-ns =
    .none = { $services } 서비스가 중단되지 않음
    .same = { $services } 서비스가 여전히 { $after } 동안 중단됨
    .other = { $services } 서비스의 중단 시간 { $before } → { $after }
    .new = { $services } 서비스가 { $after } 동안 중단됨
tried-failed-or-late =
    .none = { $services } 서비스로 보낸 요청이 모두 제때 응답을 받음
    .same = { $services } 서비스로 보낸 요청이 그대로 실패하거나 지연됨
    .other = { $services } 서비스의 실패 또는 지연 { $before }건 → { $after }건
    .new = { $services } 서비스의 요청 { $after }건이 실패하거나 지연됨
tried-failed =
    .none = { $services } 서비스로 보낸 요청이 실패하지 않음
    .same = { $services } 서비스로 보낸 요청이 그대로 실패함
    .other = { $services } 서비스의 실패한 요청 { $before }건 → { $after }건
    .new = { $services } 서비스의 요청 { $after }건이 실패함
tried-latency-p99-ns =
    .none = { $services } 서비스로 보낸 요청이 응답을 받지 못함
    .same = { $services } 서비스의 p99 지연 시간이 여전히 { $after }
    .other = { $services } 서비스의 p99 지연 시간 { $before } → { $after }
    .new = { $services } 서비스의 p99 지연 시간이 { $after }
tried-failed-commands =
    .none = 실패하는 docker 명령이 없음
    .same = docker 명령이 그대로 실패함
    .other = 실패한 docker 명령 { $before }개 → { $after }개
    .new = 실패하는 docker 명령이 생김
tried-failed-updates =
    .none = { $services } 서비스의 업데이트가 완료됨
    .same = { $services } 서비스의 업데이트가 여전히 실패함
    .other = { $services } 서비스의 실패한 업데이트 { $before }건 → { $after }건
    .new = { $services } 서비스의 업데이트가 실패함
tried-task-failures =
    .none = { $services } 서비스의 태스크가 실패하지 않음
    .same = { $services } 서비스의 태스크가 여전히 실패함
    .new = { $services } 서비스의 태스크가 실패함
tried-needless-restarts =
    .none = { $services } 서비스의 태스크가 유지됨
    .same = { $services } 서비스의 실행 중인 태스크가 여전히 교체됨
    .other = { $services } 서비스의 불필요한 교체 { $before }번 → { $after }번
    .new = { $services } 서비스의 실행 중인 태스크가 교체됨
tried-missing-replicas-ns =
    .none = { $services } 서비스의 레플리카가 모두 유지됨
    .same = { $services } 서비스의 레플리카가 여전히 { $after } 동안 부족함
    .other = { $services } 서비스의 레플리카가 부족한 시간 { $before } → { $after }
    .new = { $services } 서비스의 레플리카가 { $after } 동안 부족함
tried-failed-expectation =
    .none = { $line }행의 기대 조건이 충족됨
    .same = { $line }행의 기대 조건이 여전히 충족되지 않음
    .new = { $line }행의 기대 조건이 충족되지 않음

## The figures of a run with other seeds. `.never`: no seed has this harm. `.zeros`: some do not

range-line = 다른 시드 { $count }개의 결과: { $ranges }.
range-between = { $least }~{ $most }
range-failed = 실패한 요청 { $range }건
    .never = 실패한 요청 없음
    .zeros = { $clause }(그중 { $count }개에서는 없음)
range-downtime-ns = { $service } 서비스 중단 { $range }
    .never = { $service } 서비스 중단 없음
    .zeros = { $clause }(그중 { $count }개에서는 없음)
range-missing-replicas-ns = { $service } 서비스의 레플리카 부족 { $range }
    .never = { $service } 서비스의 레플리카 부족 없음
    .zeros = { $clause }(그중 { $count }개에서는 없음)
range-no-quorum-ns = 쿼럼 상실 { $range }
    .never = 쿼럼 상실 없음
    .zeros = { $clause }(그중 { $count }개에서는 없음)

## The timeline in the terminal

timeline-legend = - 정상   ~ 저하   # 중단
timeline-leader = 리더
timeline-no-leader = 선거
timeline-no-quorum = 쿼럼 없음
timeline-requests = { $service } 요청
