# The sentences of stories, reports and `why`. A value that is absent or false is 0.
# Docker's own words and messages, names and commands are values, and stay as they are.

## Times and lists

time-seconds = { $number } s
list-and = { $names } and { $last }
list-or = { $names } or { $last }
list-more = { $names } and { $count } more
list-bracketed-more = [{ $names }, { $count } more]
list-range = { $first } to { $last }
list-so-on = so on

## Names

name-old = the old { $names }
name-new = the new { $names }
name-all-nodes = all { $count } nodes
name-run = the run
name-network = network { $name }
name-command = command { $number }
availability-active = active
availability-pause = paused
availability-drain = drained
story-forgotten = Tasks and services that were removed before { $horizon } are forgotten.

## Facts. `$names` are the subjects, and `$count` is their number. `.past` is the form after "because"; `.note` follows a colon

fact-start = { $count ->
    [one] { $names } starts
   *[other] { $names } start
  }
fact-answer = { $count ->
    [one] { $names } is answered
   *[other] { $names } are answered
  }
fact-elected = { $count ->
    [one] { $names } is elected leader of term { $detail }
   *[other] { $names } are elected leaders of term { $detail }
  }
fact-asks-for-votes = { $count ->
    [one] { $names } asks for votes in term { $detail }
   *[other] { $names } ask for votes in term { $detail }
  }
fact-steps-down = { $count ->
    [one] { $names } follows { $detail }
   *[other] { $names } follow { $detail }
  }
fact-follows-nobody = { $count ->
    [one] { $names } follows no leader in term { $detail }
   *[other] { $names } follow no leader in term { $detail }
  }
fact-loops-start = { $count ->
    [one] { $names } takes over as leader
   *[other] { $names } take over as leaders
  }
    .past = { $names } took over as leader
fact-loops-stop = { $count ->
    [one] { $names } is no longer the leader
   *[other] { $names } are no longer leaders
  }
    .past = { $names } stopped leading
fact-manager-starts = { $count ->
    [one] { $names } starts working as a manager
   *[other] { $names } start working as managers
  }
    .past = { $names } started working as a manager
fact-manager-ends = { $count ->
    [one] { $names } stops working as a manager
   *[other] { $names } stop working as managers
  }
    .past = { $names } stopped working as a manager
fact-manager-wedged = { $count ->
    [one] { $names } hands over leadership
   *[other] { $names } hand over leadership
  }
    .past = { $names } handed over leadership
    .note = { $count ->
        [one] a write has blocked its store for more than 30 s
       *[other] writes have blocked their stores for more than 30 s
      }
fact-engine-panics = { $count ->
    [one] { $names } has an engine crash
   *[other] { $names } have engine crashes
  }
    .past = { $names } had an engine crash
    .note = { $count ->
        [one] the leader relies on Raft entries that this manager has lost
       *[other] the leader relies on Raft entries that these managers have lost
      }
fact-member-added = { $count ->
    [one] { $names } is now a Raft member
   *[other] { $names } are now Raft members
  }
    .past = { $names } became a Raft member
fact-member-removed = { $count ->
    [one] { $names } is no longer a Raft member
   *[other] { $names } are no longer Raft members
  }
    .past = { $names } was removed from the Raft cluster
fact-log-lost = { $count ->
    [one] { $names } returns as the same Raft member without its log
   *[other] { $names } return as the same Raft members without their logs
  }
    .past = { $names } returned as the same Raft member without its log
    .note = the swarm may lose committed changes
fact-reports-lost = { $count ->
    [one] { $names } drops reports from agents while it hands over leadership, so some states are out of date
   *[other] { $names } drop reports from agents while they hand over leadership, so some states are out of date
  }
    .past = { $names } dropped reports from agents while it handed over leadership
fact-node-fails = { $count ->
    [one] { $names } has a swarm error
   *[other] { $names } have swarm errors
  }
    .past = { $names } had a swarm error
fact-session-open = { $count ->
    [one] { $names } connects to the leader
   *[other] { $names } connect to the leader
  }
fact-leader-unreachable = { $names } cannot reach a leader
    .past = { $names } could not reach a leader
fact-session-denied = { $count ->
    [one] { $names } is denied access by the managers
   *[other] { $names } are denied access by the managers
  }
    .past = { $names } was denied access by the managers
fact-session-lost = { $count ->
    [one] { $names } loses its session with the leader
   *[other] { $names } lose their sessions with the leader
  }
    .past = { $names } lost its session with the leader
fact-session-overtaken = { $count ->
    [one] { $names } stays Down until its next session
   *[other] { $names } stay Down until their next sessions
  }
    .note = { $count ->
        [one] its heartbeat expired while it registered again
       *[other] their heartbeats expired while they registered again
      }
fact-node-created = { $count ->
    [one] { $names } joins the swarm
   *[other] { $names } join the swarm
  }
    .past = { $names } joined the swarm
fact-node-state = { $count ->
    [one] { $names } is { $detail }
   *[other] { $names } are { $detail }
  }
    .past = { $names } became { $detail }
fact-node-down = { $count ->
    [one] { $names } is Down
   *[other] { $names } are Down
  }
    .past = { $names } went Down
fact-node-awaited = { $count ->
    [one] { $names } is marked Unknown until it reports to the new leader
   *[other] { $names } are marked Unknown until they report to the new leader
  }
    .past = { $names } was marked Unknown by the new leader
fact-node-availability = { $count ->
    [one] { $names } is { $detail }
   *[other] { $names } are { $detail }
  }
    .past = { $names } was set to { $detail }
fact-node-promoted = { $count ->
    [one] { $names } is now a manager
   *[other] { $names } are now managers
  }
    .past = { $names } became a manager
fact-node-demoted = { $count ->
    [one] { $names } is now a worker
   *[other] { $names } are now workers
  }
    .past = { $names } became a worker
fact-promotion-starts = { $count ->
    [one] { $names } is being promoted to manager
   *[other] { $names } are being promoted to managers
  }
    .past = { $names } was told to become a manager
fact-demotion-starts = { $count ->
    [one] { $names } is being demoted to worker
   *[other] { $names } are being demoted to workers
  }
    .past = { $names } was told to become a worker
fact-node-updated = { $count ->
    [one] { $names } is changed
   *[other] { $names } are changed
  }
fact-node-removed = { $count ->
    [one] { $names } is removed from the swarm
   *[other] { $names } are removed from the swarm
  }
    .past = { $names } was removed
fact-service-created = { $count ->
    [one] { $names } is created
   *[other] { $names } are created
  }
    .past = { $names } was created
fact-service-updated = { $count ->
    [one] { $names } gets a new spec
   *[other] { $names } get new specs
  }
    .past = { $names } got a new spec
fact-update-starts = { $count ->
    [one] { $names } is being updated
   *[other] { $names } are being updated
  }
    .past = { $names } began its update
fact-update-paused = { $count ->
    [one] { $names } has its update paused
   *[other] { $names } have their updates paused
  }
    .past = { $names } had its update paused
    .note = { $count ->
        [one] a task has failed
       *[other] tasks have failed
      }
fact-update-completed = { $count ->
    [one] { $names } has completed its update
   *[other] { $names } have completed their updates
  }
    .past = { $names } completed its update
fact-rollback-starts = { $count ->
    [one] { $names } is being rolled back
   *[other] { $names } are being rolled back
  }
    .past = { $names } began its rollback
fact-rollback-paused = { $count ->
    [one] { $names } has its rollback paused
   *[other] { $names } have their rollbacks paused
  }
    .past = { $names } had its rollback paused
    .note = { $count ->
        [one] a task has failed
       *[other] tasks have failed
      }
fact-rollback-completed = { $count ->
    [one] { $names } has completed its rollback
   *[other] { $names } have completed their rollbacks
  }
    .past = { $names } completed its rollback
fact-update-cleared = { $count ->
    [one] { $names } loses its update status
   *[other] { $names } lose their update statuses
  }
    .past = { $names } lost its update status
fact-service-removed = { $count ->
    [one] { $names } is removed
   *[other] { $names } are removed
  }
    .past = { $names } was removed
fact-network-created = { $count ->
    [one] { $names } is created
   *[other] { $names } are created
  }
    .past = { $names } was created
fact-network-removed = { $count ->
    [one] { $names } is removed
   *[other] { $names } are removed
  }
fact-task-created = { $count ->
    [one] { $names } is created
   *[other] { $names } are created
  }
    .past = { $names } was created
fact-task-replaced = { $count ->
    [one] { $names } is replaced
   *[other] { $names } are replaced
  }
fact-task-assigned = { $count ->
    [one] { $names } goes to { $detail }
   *[other] { $names } go to { $detail }
  }
    .past = { $names } went to { $detail }
fact-task-unallocated = { $count ->
    [one] { $names } is still New
   *[other] { $names } are still New
  }
    .note = { $count ->
        [one] the allocator has not assigned its networks, addresses or ports
       *[other] the allocator has not assigned their networks, addresses or ports
      }
fact-task-waits = { $count ->
    [one] { $names } is Pending
   *[other] { $names } are Pending
  }
fact-task-blocked = { $count ->
    [one] { $names } is still New
   *[other] { $names } are still New
  }
fact-task-progress = { $count ->
    [one] { $names } is { $detail }
   *[other] { $names } are { $detail }
  }
fact-task-runs = { $count ->
    [one] { $names } is running
   *[other] { $names } are running
  }
fact-task-complete = { $count ->
    [one] { $names } is complete
   *[other] { $names } are complete
  }
    .past = { $names } completed
fact-task-stopped = { $count ->
    [one] { $names } has stopped
   *[other] { $names } have stopped
  }
    .past = { $names } stopped
fact-task-never-ran = { $count ->
    [one] { $names } ends without ever running
   *[other] { $names } end without ever running
  }
    .past = { $names } ended without ever running
fact-task-failed = { $count ->
    [one] { $names } has failed
   *[other] { $names } have failed
  }
    .past = { $names } failed
fact-task-exited = { $count ->
    [one] { $names } has failed
   *[other] { $names } have failed
  }
    .past = { $names } failed
fact-task-exit-reported = { $count ->
    [one] { $names } is reported as failed
   *[other] { $names } are reported as failed
  }
    .past = { $names } was reported as failed
fact-task-rejected = { $count ->
    [one] { $names } is rejected
   *[other] { $names } are rejected
  }
    .past = { $names } was rejected
fact-task-orphaned = { $count ->
    [one] { $names } is marked as orphaned
   *[other] { $names } are marked as orphaned
  }
    .past = { $names } was marked as orphaned
fact-task-told-to-stop = { $count ->
    [one] { $names } is told to stop
   *[other] { $names } are told to stop
  }
    .past = { $names } was told to stop
fact-task-told-to-start = { $count ->
    [one] { $names } is told to start
   *[other] { $names } are told to start
  }
fact-task-starts-anyway = { $count ->
    [one] { $names } is told to start
   *[other] { $names } are told to start
  }
    .past = { $names } was told to start
    .note = { $count ->
        [one] its predecessor has not stopped, but Swarm waits only 60 s for that
       *[other] their predecessors have not stopped, but Swarm waits only 60 s for that
      }
fact-task-retired = { $count ->
    [one] { $names } has ended, and its desired state becomes { $detail }
   *[other] { $names } have ended, and their desired states become { $detail }
  }
fact-task-removed = { $count ->
    [one] { $names } is deleted
   *[other] { $names } are deleted
  }
    .past = { $names } was removed
fact-task-withdrawn = { $count ->
    [one] { $names } is deleted without ever running
   *[other] { $names } are deleted without ever running
  }
    .past = { $names } was removed
fact-pulling = { $count ->
    [one] { $names } pulls its image
   *[other] { $names } pull their images
  }
fact-unhealthy = { $count ->
    [one] { $names } is unhealthy
   *[other] { $names } are unhealthy
  }
    .past = { $names } became unhealthy
fact-killed = { $count ->
    [one] { $names } does not stop in time and is killed
   *[other] { $names } do not stop in time and are killed
  }
fact-container-lost = { $count ->
    [one] { $names } has stopped with its host
   *[other] { $names } have stopped with their host
  }
    .past = { $names } stopped with its host
fact-container-unmanaged = { $count ->
    [one] { $names } leaves an unmanaged container running
   *[other] { $names } leave unmanaged containers running
  }
fact-image-pulled = { $count ->
    [one] { $names } has pulled its image on { $detail }
   *[other] { $names } have pulled their images on { $detail }
  }
fact-container-created = { $count ->
    [one] { $names } gets a container on { $detail }
   *[other] { $names } get containers on { $detail }
  }
fact-container-started = { $count ->
    [one] { $names } starts its container on { $detail }
   *[other] { $names } start their containers on { $detail }
  }
fact-healthy = { $count ->
    [one] { $names } passes its health check on { $detail }
   *[other] { $names } pass their health checks on { $detail }
  }
fact-stop-signal = { $count ->
    [one] { $names } receives the stop signal on { $detail }
   *[other] { $names } receive the stop signal on { $detail }
  }
fact-container-exited = { $count ->
    [one] { $names } exits { $detail }
   *[other] { $names } exit { $detail }
  }
fact-backends-added = { $count ->
    [one] { $names } adds { $detail } to its load balancer
   *[other] { $names } add { $detail } to its load balancer
  }
fact-backends-disabled = { $count ->
    [one] { $names } sends no new connections to { $detail }
   *[other] { $names } send no new connections to { $detail }
  }
fact-backends-removed = { $count ->
    [one] { $names } removes { $detail } from its load balancer
   *[other] { $names } remove { $detail } from its load balancer
  }
fact-other = { $names } happens
fact-at = { $sentence } at { $at }

## Details of facts

detail-command = command `{ $line }` on { $host }
detail-answer = exit { $exit } after { $took }
detail-no-manager = no manager can be reached
detail-not-registered = no heartbeat since the new leader took over
detail-exit = { $unhealthy ->
    [0] exit { $code }
   *[other] unhealthy, exit { $code }
  }
detail-exit-on = with code { $code } on { $host }

## Reasons, as the end of a sentence

story-because-command = because of `{ $command }` at { $at }
story-because-fault = because of the { $fault } at { $at }
story-after-completion = after the completion of { $names } at { $at }
story-after-failure = after the failure of { $names } at { $at }
story-after-rejection = after the rejection of { $names } at { $at }
story-because-update = because of the update of { $names } at { $at }
story-because-rollback = because of the rollback of { $names } at { $at }
story-because = because { $clause }

## Failed requests

cause-refused = refused
cause-black-hole = black hole
cause-reset = reset
cause-timeout = timeout
cause-entry-down = entry down
cause-unresolved = unresolved
failure-some-node = a node
failure-some-task = its backend
failure-task-at = { $task } at { $address }
failure-port-closed = { $entry } has no backends
failure-entry-stopped = the engine of { $entry } is not running
failure-no-backend = { $entry } has no backend that accepts new connections
failure-not-listening = { $task } is not listening yet
failure-wrong-port = { $task } listens on other ports
failure-no-address = the virtual IP does not exist on { $entry }
failure-datagram-lost = datagrams between { $entry } and { $task } were lost
failure-flow-too-old = { $entry } ignored datagrams whose flow is older than the published port
failure-unanswered = { $task } ended during the request without closing the connection
failure-ended = { $task } ended during the request
failure-expired = the connection to { $task } has expired on { $entry }
failure-idle = { $entry } dropped the idle connection to { $task }
failure-client-gone = their sender { $task } ended
failure-too-slow = { $task } took too long to answer
failure-slow-way = packets between { $entry } and { $task } were late or lost
failure-hangs = { $task } hangs
failure-queue-full = the request queue of { $task } is full
failure-entry-silent = { $entry } does not answer
failure-no-entry = the load balancer considers no node healthy
failure-no-name = the name does not resolve on { $entry }
failure-gone = { $task } is gone, but { $entry } still sends to it
failure-unreachable = { $task } on { $host } cannot be reached from { $entry }, or its response is lost
failure-flow-expired = { $entry } dropped datagrams for { $task }, which was gone
failure-in-call = { $cause } in the call "{ $call }", { $what }
failure-refusal-suppressed = { $nodes } had no usable backend, and the ICMP rate limit suppressed the refusal
failure-client-in-overlay = the client's address lies in the subnet of an overlay network, so { $nodes } sent the answers there
failure-stopped-listening = { $tasks } had exited or stopped listening
failure-too-many-calls = a request reached the simulator's limit of { $limit } calls; do services call each other in a cycle?
failure-error-response = { $tasks } answered with an error
failure-no-route = the proxy { $tasks } had no route for them

## Why requests have failed or were late. The keys have the names of the kinds in JSON. `.label` is for tables, and `.repair` is not simulated

reason-host-port = Port { $port } is published in host mode, so only a node with a task of { $service } answers.
    .label = host-mode port without a task
    .where = { $peers ->
        [0] Users sent to { $nodes } while no task ran there.
       *[other] { $count ->
            [1] Users sent to { $nodes }, and the task ran on { $peers }.
           *[other] Users sent to { $nodes }, and the tasks ran on { $peers }.
          }
      }
    .repair = Send users only to nodes that run a task of { $service }, for example through a load balancer that checks port { $port }.
reason-port-not-published = { $others ->
    [0] Users sent to port { $port }, but { $service } published no port.
   *[other] Users sent to port { $port }, but { $service } published only { $others }.
  }
    .label = port not published
    .repair = Publish port { $port } of { $service }, or send users to a port that it publishes.
reason-other-protocol = { $service } publishes port { $port } only for { $protocol }.
    .label = port of another protocol
    .repair = Publish port { $port } of { $service } for the protocol that its users speak.
reason-wrong-port = { $client ->
    [0] The published port { $published } leads to port { $port } of the container, but { $problem }.
   *[other] { $client } connects to port { $port }, but { $problem }.
  }
    .label = wrong port
    .listens = { $listens ->
        [0] { $service } listens on no port
       *[other] { $service } listens on { $listens }
      }
    .repair = { $client ->
        [0] Let the published port { $published } of { $service } lead to port { $port }.
       *[other] Let { $client } connect to port { $port } of { $service }.
      }
    .repair-any = Use a port on which { $service } listens instead of { $port }.
reason-port-moving = The ports of { $service } had changed, and { $nodes } refused connections to port { $port } while switching to the new tasks.
    .label = ports were changing
reason-no-routing-mesh = { $nodes } had not joined the ingress network, so the ports of { $service } were closed there.
    .label = node outside the routing mesh
reason-client-in-overlay = The address of the users lies in the subnet of an overlay network such as `ingress`, so { $nodes } sent the answers into that network.
    .label = client address in an overlay subnet
    .repair = Create that network anew, with a subnet that does not contain the addresses of the users.
reason-no-service = The service { $service } did not exist.
    .label = no such service
reason-unknown-name = { $client } could not resolve "{ $name }": no service on its networks had that name.
    .label = unknown name
    .others = Names that exist there: { $names }.
    .repair = Let { $client } use the name of a service on one of its networks. From another stack, that is STACK_SERVICE.
reason-no-shared-network = { $client } and { $service } share no network, so "{ $name }" does not resolve.
    .label = no shared network
    .repair = Attach { $client } and { $service } to the same overlay network; a stack declares one that it has not created as `external`.
reason-proxy-apart = The proxy { $proxy } and { $service } share no network.
reason-networks-of-both = { $client } is attached to { $own }, and { $service } to { $other }.
reason-name-lost = { $service } was running, but Docker's DNS on { $nodes } had no entry for "{ $name }".
    .label = name missing in Docker's DNS
reason-ambiguous-name = The name "{ $name }" leads to { $services }.
    .label = name of several services
    .wrong = Requests went to { $service }, which does not listen on port { $port }.
    .repair = Use the full name of the service that is meant instead of "{ $name }".
reason-no-replica = { $awaits_health ->
    [0] No replica of { $service } was serving.
   *[other] No replica of { $service } was serving: its containers ran, but had not passed their health check.
  }
    .label = no replica
reason-tasks-unknown = { $service } was running, but { $nodes } had not heard of its tasks.
    .label = node had not heard of the tasks
    .repair = If this lasts, check that each node advertises its own address (`--advertise-addr`), and is reached there on port 7946.
reason-stale-node = { $until ->
    [0] { $nodes } kept sending requests to the dead { $tasks }.
   *[other] { $nodes } kept sending requests to the dead { $tasks } until { $until }.
  }
    .label = sent to a dead task
    .several = { $longest ->
        [0] { $nodes } kept sending requests to dead tasks of { $service }.
       *[other] { $nodes } kept sending requests to dead tasks of { $service }, for up to { $longest }.
      }
    .repair = Let the clients time out sooner and retry, if their requests are safe to repeat.
reason-stale-lookup = The proxy { $keeper } looked up { $service } only at its start, and kept { $address }.
    .label = proxy resolved only once
    .repair = Let { $keeper } resolve names again while it runs, with the resolver 127.0.0.11.
reason-stale-poll = Until it next refreshed its list for { $service }, the proxy { $keeper } kept { $address }.
    .label = proxy had an old list
    .fails = It could not refresh the list, because { $why }.
    .repair = Let { $keeper } refresh its list more often, or send to the virtual IP of the service.
reason-stale-dns-cache = { $keeper } caches its DNS answers for { $service }, and kept { $address }.
    .label = old address in a DNS cache
    .repair = Let { $keeper } resolve the name for each connection.
reason-address = the address of a task that ended at { $ended }
    .several = the addresses of tasks that had ended
    .virtual = a virtual IP that no longer existed
reason-its-upstream = its upstream
reason-proxy = The proxy { $problem }.
    .label = no route at the proxy
    .repair-manager = Let { $proxy } ask a socket proxy on an active manager; or save its certificates, and constrain it to `node.role == manager`.
    .repair-route = Give { $proxy } a route for the host and path of these requests.
    .repair-entry-point = Give { $proxy } an entry point on the port at which these requests arrive.
    .repair-name = Check that { $proxy } shares a network with the name that it forwards to, and let it resolve names while it runs.
    .repair-poll = Let { $proxy } poll the managers more often.
    .repair-deploy-labels = Move the labels of { $service } from its containers to the service (deploy.labels).
    .repair-enable = Give { $service } the label traefik.enable=true.
    .repair-port = Name the port of { $service } in the label traefik.http.services.NAME.loadbalancer.server.port.
    .repair-network = Tell { $proxy } the full name of an overlay network of { $service }, and make sure that { $proxy } is on it.
    .repair-names = Use names in the labels of { $service } that no other service uses for its routers, middlewares or services.
    .repair-provider = In the labels of { $service }, write the provider that { $proxy } runs after the @, or leave the @ out.
    .repair-reference = Define what the router of { $service } refers to, or correct the name in its label.
    .repair-labels = Correct the labels of { $service } that { $proxy } reads.
reason-firewall = A firewall blocked UDP port { $port } (overlay traffic) { $between }, so requests did not reach the tasks of { $service } on other nodes.
    .label = blocked by a firewall
    .gossip = A firewall blocked port { $port } (gossip) { $between }, so nodes did not learn which tasks of { $service } run on other nodes.
    .esp = A firewall blocked ESP (IP protocol 50) { $between }, so requests on the encrypted network did not reach the tasks of { $service } on other nodes.
    .repair = Open port { $port }/udp between the nodes.
    .repair-gossip = Open ports 7946/tcp and 7946/udp between the nodes.
    .repair-esp = Allow ESP (IP protocol 50) between the nodes.
reason-between = { $is_pair ->
    [0] between { $nodes } on one side and { $peers } on the other
   *[other] between { $nodes } and { $peers }
  }
    .all = between some of { $nodes }
reason-gossip-lost = The gossip { $between } was lost, so nodes did not learn which tasks of { $service } run on other nodes.
    .label = gossip lost
reason-link-cut = The network { $between } was cut, so requests did not reach the tasks of { $service } on the other side.
    .label = network cut
reason-link-lossy = The network { $between } lost packets of requests to { $service }.
    .label = packet loss
reason-link-slow = The network { $between } delayed the requests to { $service }.
    .label = slow network
reason-node-down = { $node_count ->
    [1] Requests were sent to { $nodes } while it was down.
   *[other] Requests were sent to { $nodes } while they were down.
  }
    .label = node down
    .repair = Send users through a load balancer that checks several nodes, and skips those that do not answer.
    .repair-checks = Let the load balancer check the nodes more often, or retry on another node if the requests are safe to repeat.
reason-node-frozen = { $node_count ->
    [1] Requests to { $service } depended on { $nodes }, which was frozen.
   *[other] Requests to { $service } depended on { $nodes }, which were frozen.
  }
    .label = node frozen
reason-engine-stopped = Requests to { $service } depended on { $nodes }, where Docker was not running.
    .label = Docker not running
reason-no-entry-node = The users had no node to send to.
    .label = no node to send to
reason-not-listening = Requests went to { $tasks } before the program listened on its port.
    .label = not listening yet
    .repair = Give { $service } a health check that only passes once its program listens.
reason-stopped-listening = Requests still went to { $tasks } after the program had closed its port at the stop signal.
    .label = port closed at the stop signal
    .repair = Let the program of { $service } accept connections until the senders have heard that it stops.
reason-ended-mid-request = { $how ->
    [stopped] { $count ->
        [1] { $tasks } was stopped before it had answered its open requests.
       *[other] { $tasks } were stopped before they had answered their open requests.
      }
    [lost] { $count ->
        [1] { $tasks } went down with its node while it had open requests.
       *[other] { $tasks } went down with their nodes while they had open requests.
      }
   *[exited] { $count ->
        [1] { $tasks } exited or was killed while it had open requests.
       *[other] { $tasks } exited or were killed while they had open requests.
      }
  }
    .label = task ended during the request
    .repair = Let the program of { $service } finish its requests after the stop signal, with a stop grace period that is long enough for that.
reason-client-ended = { $tasks } had sent the requests, and ended before the answers came.
    .label = client ended
reason-overloaded = { $serving ->
    [0] { $service } had more requests than its stopping tasks could answer
    [1] { $service } could not keep up with 1 serving replica
   *[other] { $service } had { $serving } serving replicas, and those that got the requests could not keep up
  }{ $is_queue_full ->
    [0] : requests waited too long in the queue.
   *[other] : the queue was full.
  }
    .label = too few replicas for the load
    .repair = Raise the capacity of { $service }, or reduce the load on it.
reason-slow-program = { $service } took so long to answer that the client timed out.
    .label = slow program
reason-hang = The program of { $tasks } hung: it accepted connections, but did not answer.
    .label = program hung
reason-error-response = The program of { $tasks } answered with errors.
    .label = error response
reason-call-limit = A request led to { $limit } calls, which is the limit of the simulator. Do services call each other in a cycle?
    .label = too many calls
    .repair = Break the cycle of calls between the services, or let them retry less.
reason-many-short-waits = Requests to { $service } waited for many calls or packets in a row, none of which was slow by itself.
    .label = many short waits
    .repair = Let a request to { $service } make fewer calls in a row.
reason-connection-expired = Clients reused open connections to { $tasks } after the other end was gone.
    .label = kept connection was dead
reason-connection-idle = { $nodes } had dropped open connections to { $service } that were idle for 15 minutes, and the clients reused them.
    .label = kept connection was idle
    .repair = Let the clients close idle connections or send TCP keepalives, in both cases within 15 minutes.
reason-flow-expired = { $nodes } dropped UDP datagrams that were still bound to { $tasks } after the task was removed.
    .label = UDP flow to a removed task
reason-flow-too-old = { $nodes } ignored UDP datagrams, because the client had begun to send from its port before { $service } published the port.
    .label = UDP flow older than the port
    .repair = Restart the client so that it sends from another port, or delete its conntrack entry on { $nodes }.

## Faults

fault-block-of = block of { $what } { $place }
fault-took-effect = the { $noun } took effect
fault-crash-past = { $hosts } crashed
fault-lose-disk-past = { $count ->
    [one] { $hosts } lost its disk
   *[other] { $hosts } lost their disks
  }
fault-restart-past = { $hosts } restarted
fault-kill-past = { $count ->
    [one] the engine on { $hosts } was killed
   *[other] the engines on { $hosts } were killed
  }
fault-reboot-past = { $count ->
    [one] { $hosts } was rebooted
   *[other] { $hosts } were rebooted
    }
fault-shutdown-past = { $count ->
    [one] { $hosts } was shut down
   *[other] { $hosts } were shut down
    }
fault-stop-past = { $count ->
    [one] the engine on { $hosts } was shut down
   *[other] the engines on { $hosts } were shut down
  }
fault-freeze-past = { $count ->
    [one] the engine on { $hosts } froze
   *[other] the engines on { $hosts } froze
  }
fault-thaw-past = { $count ->
    [one] the engine on { $hosts } resumed
   *[other] the engines on { $hosts } resumed
  }
fault-blocked = { $what } is blocked { $place }
fault-reaches-again = { $near } can reach { $far } again
fault-open-again = { $what } is open again { $place }
fault-back-to-normal = the network { $links } is back to normal
fault-one-is-over = the network fault { $links } that began at { $at } is over
port-management = cluster management
port-gossip = gossip
port-data = overlay traffic
port-name = port { $number } ({ $purpose })
link-other-hosts = the other hosts
link-one-way = from { $near } to { $far }
link-both-ways = between { $near } and { $far }
link-on-host = on { $host }
fault-disk-full = { $count ->
    [one] full disk of { $hosts }
   *[other] full disks of { $hosts }
  }
fault-disk-full-now = { $count ->
    [one] the disk of { $hosts } is full
   *[other] the disks of { $hosts } are full
  }
fault-disk-full-past = { $count ->
    [one] the disk of { $hosts } filled up
   *[other] the disks of { $hosts } filled up
  }
fault-free-disk = { $count ->
    [one] cleanup of the disk of { $hosts }
   *[other] cleanup of the disks of { $hosts }
  }
fault-free-disk-now = { $count ->
    [one] the disk of { $hosts } has space again
   *[other] the disks of { $hosts } have space again
  }
fault-free-disk-past = space was freed on { $hosts }
fault-blocked-past = { $what } was blocked { $place }
fault-unblock = opening of { $what } { $place }
fault-unblock-past = { $what } was opened { $place }
port-encrypted = encrypted overlay traffic
link-none = on no link
fault-crash = crash of { $target }
fault-lose-disk = loss of the disk of { $target }
fault-kill = SIGKILL to the engine on { $target }
fault-kill-survived = SIGKILL to the engine on { $target }, whose containers survive
fault-reboot = reboot of { $target }
fault-shutdown = shutdown of { $target }
fault-stop = shutdown of the engine on { $target }
fault-restart = restart of { $target }
fault-readdress = new address { $address } of { $host }
fault-freeze = freeze of { $target }
fault-thaw = thaw of { $target }
fault-cut = cut { $target }
fault-heal = recovery of the network { $target }
fault-slow = delay of { $by } { $target }
fault-loss = loss of { $rate } { $target }
fault-gossip-loss = loss of { $rate } of the gossip { $target }
fault-kill-task = SIGKILL to the container of { $target }
fault-stop-task = `docker stop` for the container of { $target }
fault-restart-task = `docker restart` for the container of { $target }
fault-signal-task = SIG{ $signal } to the container of { $target }
fault-push = push of another image as { $image }
fault-registry-well = recovery of the registry { $name }
fault-registry-slow = delay of { $by } at the registry { $name }
fault-registry-away = outage of the registry { $name }
fault-registry-closed = refused connections at the registry { $name }
fault-fast-disk = end of the disk delay on { $target }
fault-slow-disk = disk delay of { $by } on { $target }
fault-in-vain-off = { $host } is already off
fault-in-vain-no-engine = no engine is running on { $host }
fault-in-vain-running = { $host } is already running
fault-in-vain-frozen = { $host } is already frozen
fault-in-vain-not-frozen = { $host } is not frozen
fault-in-vain-no-container = { $task } has no running container
fault-in-vain-no-manager = no manager is running on { $host }
fault-in-vain-link = nothing changes { $links }

## What a new spec changes

change-ports = ports
change-endpoint-mode = endpoint mode
change-constraints = constraints
change-placement-preferences = placement preferences
change-limit-of-replicas-per-node = limit of replicas per node
change-networks = networks
change-log-driver = log driver
change-resources = resources
change-restart-policy = restart policy
change-image = image
change-image-digest = image digest
change-container-labels = container labels
change-entrypoint = entrypoint
change-args = args
change-hostname = hostname
change-environment-variables = environment variables
change-order-of-environment-variables = order of environment variables
change-user = user
change-working-directory = working directory
change-mounts = mounts
change-stop-signal = stop signal
change-stop-grace-period = stop grace period
change-health-check = health check
change-hosts = hosts
change-dns-settings = DNS settings
change-secrets = secrets
change-configs = configs
change-new = new { $parts }
change-forced = forced
change-written-out = { $name } with the same values written out

## The story

story-sent-until = sent until { $last }
story-last-since = the last since { $last }
story-last-at = the last at { $last }
story-interval = about every { $seconds } s
story-spread-evenly = { $nodes } nodes, { $max } each
story-spread = { $nodes } nodes, { $min } to { $max } each
name-on-node = { $names } on { $node }
story-file = the { $kind } { $name }
story-fault = fault: { $sentence }
story-repair = repair: { $sentence }
story-note = note: { $sentence }
story-no-effect = no effect: { $reason }
story-candidacies = { $count ->
    [one] { $names } asks for votes in terms { $first } to { $last }
   *[other] { $names } ask for votes in terms { $first } to { $last }
  }
story-elections = { $count ->
    [one] { $names } wins elections between terms { $first } and { $last }
   *[other] { $names } win elections between terms { $first } and { $last }
  }
story-attempts = { $count } attempts
story-times = { $count } times
story-traffic-starts = { $service ->
    [0] requests from { $sources } begin
   *[other] requests from { $sources } to { $service } begin
  }
story-requests-fail = { $count ->
    [one] { $service ->
        [0] { $count } request from { $sources } fails: { $why }
       *[other] { $count } request from { $sources } to { $service } fails: { $why }
      }
   *[other] { $service ->
        [0] { $count } requests from { $sources } fail: { $why }
       *[other] { $count } requests from { $sources } to { $service } fail: { $why }
      }
  }
story-assigned = { $count ->
    [one] { $names } goes to { $node }, { $others }
   *[other] { $names } go to { $node }, { $others }
  }
story-also-assigned = { $names } to { $node }
story-late = { $count ->
    [one] { $count } request from "{ $source }", sent between { $from } and { $to }, is answered late
   *[other] { $count } requests from "{ $source }", sent between { $from } and { $to }, are answered late
  }
story-unreachable = { $name } is Unreachable: the leader has lost its connection to this manager
story-reachable = { $name } is Reachable again
story-more-times = { $count ->
    [one] { $sentence } ({ $count } more time, the last at { $last })
   *[other] { $sentence } ({ $count } more times, the last at { $last })
  }
story-no-answer = no answer before the end of the run
story-late-effect = still took effect at { $late }
story-same-time = `{ $creator }` ran at the same time: put both commands in one list to run them in order
story-answered = answered after { $after }
story-unchanged = the spec is unchanged
story-waited-to-end = waited until the end of the run
story-waited = waited until { $at }
story-client-failed = exit 1 at { $at }
story-client-lost = died with its host at { $at }
story-more-lines = | ... and { $hidden } more lines, which `--format json` shows

## The page: who acts, and what the time before a fact was spent on

actor-raft = raft
actor-node = node
actor-agent = agent
actor-dispatcher = dispatcher
actor-role-manager = role manager
actor-manager = manager
actor-control-api = control API
actor-updater = updater
actor-orchestrator = orchestrator
actor-scheduler = scheduler
actor-allocator = allocator
actor-task-reaper = task reaper
actor-constraint-enforcer = constraint enforcer
actor-engine = engine
actor-load-balancer = load balancer
spent-no-report = the node does not report to the new leader
spent-no-heartbeats = heartbeats are missing
spent-registering = the node starts and registers
spent-no-answer = the agent gets no answer
spent-backoff = the agent backs off before it retries
spent-restart-delay = restart delay
spent-other-tasks = other tasks are replaced first
spent-no-node = no node is suitable
spent-start-and-check = the container starts and passes its health check
spent-node-down = the node stays Down
spent-monitoring = the new tasks are monitored
spent-failing = the new tasks fail
spent-pull = the image is pulled
spent-create = the container is created
spent-start = the container starts
spent-check = the health check has not passed yet
spent-failed-check = the health check fails
spent-leaving = the task leaves the load balancers first
spent-ignored-signal = the program ignores the stop signal
spent-running = the program runs
spent-shutdown = the program shuts down
spent-no-leader = no heartbeat from a leader
spent-vote = the managers vote
spent-election = the managers elect a leader
spent-client = docker waits for an answer

## The page: what a task is, as a label and after its name

phase-waits = waiting
    .predicate = is waiting for a node
phase-starts = starting
    .predicate = is starting
phase-runs = running
    .predicate = is running
phase-leaves = running, about to stop
    .predicate = is running, but about to stop
phase-done = finished
    .predicate = has finished
phase-failed = failed
    .predicate = has failed
phase-lost = lost, not noticed yet
    .predicate = is lost, and no manager has noticed yet
phase-given-up = lost and replaced
    .predicate = is lost and has been replaced
phase-gone = gone
    .predicate = is gone

## The page: hosts, requests and the summary

symptom-refused = refused
symptom-black-hole = timed out
symptom-reset = reset
symptom-timeout = answered too slowly
symptom-entry-down = sent to a dead node
symptom-unresolved = not resolved by DNS
host-cut-off = cut off from { $others }
host-no-power = no power
host-engine-down = engine is down
host-engine-frozen = engine is frozen
host-but-listed = { $text }, listed as { $seen }
host-leader = leader
host-candidate = candidate
host-follower = follower
host-role = { $role }, term { $term }
host-outside = not in a swarm
host-listed = listed as { $seen }
summary-data = Service { $verdict }.

## The page: the headline

headline-no-swarm = { $was ->
    [0] There is no swarm yet. `docker swarm init` on a host creates one.
   *[other] There is no swarm any more. `docker swarm init` on a host creates one.
  }
headline-swarm = { $managers ->
    [one] { $workers ->
        [one] The swarm has { $managers } manager and { $workers } worker, but no service.
       *[other] The swarm has { $managers } manager and { $workers } workers, but no service.
      }
   *[other] { $workers ->
        [one] The swarm has { $managers } managers and { $workers } worker, but no service.
       *[other] The swarm has { $managers } managers and { $workers } workers, but no service.
      }
  }
headline-swarm-of-managers = { $managers ->
    [one] The swarm has { $managers } manager, but no worker and no service.
   *[other] The swarm has { $managers } managers, but no worker and no service.
  }
headline-joining = { $count ->
    [one] { $names } is joining.
   *[other] { $names } are joining.
  }
headline-outside = { $count ->
    [one] { $names } is not in the swarm.
   *[other] { $names } are not in the swarm.
  }
headline-asked = Docker asks the managers to create { $names }.
headline-idle = { $count ->
    [one] Service { $names } exists, but runs no task.
   *[other] Services { $names } exist, but run no task.
  }
headline-job-complete = Job { $name } is complete.
headline-jobs-complete = All jobs are complete.
headline-job = { $total ->
    [one] Job { $name } has completed { $completed } of { $total } task
   *[other] Job { $name } has completed { $completed } of { $total } tasks
  }
headline-job-more = { $completed ->
    [one] Job { $name } has completed { $completed } task, more than the { $total } requested
   *[other] Job { $name } has completed { $completed } tasks, more than the { $total } requested
  }
headline-job-second-run = { $state } in its second run
headline-job-run = { $state } in run { $run }
headline-one-running = The only task of { $name } is running
headline-both-running = Both tasks of { $name } are running
headline-all-running = All { $count } tasks of { $name } are running
headline-both-services = Both tasks are running.
headline-all-services = All { $count } tasks are running.
headline-none-running = Service { $name } has no running task
headline-some-running = { $running ->
    [one] { $running } of { $wanted } tasks of { $name } is running
   *[other] { $running } of { $wanted } tasks of { $name } are running
  }
headline-plain = { $state }.
headline-and-running = { $count ->
    [one] { $state }; one is running.
   *[other] { $state }; { $count } are running.
  }
headline-and-leaving = { $count ->
    [one] { $state }; one is about to stop.
   *[other] { $state }; { $count } are about to stop.
  }
headline-and-failed = { $count ->
    [one] { $state }; one has failed.
   *[other] { $state }; { $count } have failed.
  }
headline-and-finished = { $count ->
    [one] { $state }; one has finished.
   *[other] { $state }; { $count } have finished.
  }
headline-and-starting = { $count ->
    [one] { $state }; one is starting.
   *[other] { $state }; { $count } are starting.
  }
headline-and-waiting = { $count ->
    [one] { $state }; one is waiting for a node.
   *[other] { $state }; { $count } are waiting for a node.
  }
headline-unnoticed = { $state }. No manager has noticed yet.
headline-partly-unnoticed = { $state }. The managers have not yet noticed every lost host.
headline-update = { $paused ->
    [0] Service { $name } is being updated: { $new } of { $wanted } tasks have the new version.
   *[other] The update of { $name } is paused: { $new } of { $wanted } tasks have the new version.
  }
headline-update-short = { $paused ->
    [0] Service { $name } is being updated: { $running } of { $wanted } tasks are running, { $new } with the new version.
   *[other] The update of { $name } is paused: { $running } of { $wanted } tasks are running, { $new } with the new version.
  }
headline-stopping = { $count ->
    [one] { $count } task of { $name } is stopping.
   *[other] { $count } tasks of { $name } are stopping.
  }
headline-too-many = { $wanted ->
    [one] { $running } tasks of { $name } are running, but only one is desired.
   *[other] { $running } tasks of { $name } are running, but only { $wanted } are desired.
  }
headline-others = { $count ->
    [one] { $count } other service is changing, too.
   *[other] { $count } other services are changing, too.
  }
headline-others-lost = { $count ->
    [one] { $count } other service has lost { $tasks ->
        [one] a task
       *[other] { $tasks } tasks
      }.
   *[other] { $count } other services have lost { $tasks } tasks.
  }
headline-cut-off = { $place } is cut off.
headline-cut-off-from = { $place } is cut off from { $others }.
headline-down = { $count ->
    [one] { $names } is down.
   *[other] { $names } are down.
  }
headline-no-quorum = The quorum is lost, so tasks are not replaced.
headline-no-leader = The swarm has no leader, so tasks are not replaced.

## Lost requests

loss-incident = { $count ->
    [one] { $count } request from "{ $source }", sent { $when }, fails: { $why }
   *[other] { $count } requests from "{ $source }", sent { $when }, fail: { $why }
  }
loss-last-second = { $count ->
    [one] { $count } more request failed in the last second of the run
   *[other] { $count } more requests failed in the last second of the run
  }
loss-in-call = in the call "{ $call }"
column-source = source
column-sent-from = sent from
column-failed = failed
column-cause = cause
column-why = why
loss-not-healthy = no task of { $service } had passed its health check
loss-new-ports = after a change of ports, requests only go to the new tasks
loss-no-origin = not caused by a command or a fault
loss-share = { $count } of { $sent }
loss-other-protocol = nothing listens there: { $service } publishes this port for { $other }
loss-not-published = nothing listens there: { $service } does not publish this port
loss-no-ingress = { $entries ->
    [one] { $nodes } has no address on the new ingress network (a node gets one with its next change or task)
   *[other] { $nodes } have no address on the new ingress network (a node gets one with its next change or task)
  }
loss-port-closed = { $entries ->
    [one] { $nodes } has no backends
   *[other] { $nodes } have no backends
  }
loss-entry-stopped = { $entries ->
    [one] the engine of { $nodes } is not running
   *[other] the engines of { $nodes } are not running
  }
loss-no-flow-backend = { $entries ->
    [one] { $nodes } has no backend that accepts new flows
   *[other] { $nodes } have no backend that accepts new flows
  }
loss-no-backend = { $entries ->
    [one] { $nodes } has no backend that accepts new connections
   *[other] { $nodes } have no backend that accepts new connections
  }
loss-not-listening = { $count ->
    [one] { $tasks } is not listening yet
   *[other] { $tasks } are not listening yet
  }
loss-host-port = port { $port } is in host mode, and { $nodes } had no task of { $service }
loss-wrong-port = { $listens ->
    [0] { $service } listens on no port
   *[other] { $service } listens on { $listens }, not on { $port }
  }
loss-ambiguous-name = "{ $name }" leads to { $services }, and { $service } does not listen on port { $port }
loss-cached = { $count ->
    [one] { $tasks } was gone, but the client had cached the address
   *[other] { $tasks } were gone, but the client had cached the address
  }
loss-gone = { $count ->
    [one] { $until ->
        [0] { $tasks } was gone, but { $nodes } still sent there
       *[other] { $tasks } was gone, but { $nodes } still sent there until { $until }
      }
   *[other] { $until ->
        [0] { $tasks } were gone, but { $nodes } still sent there
       *[other] { $tasks } were gone, but { $nodes } still sent there until { $until }
      }
  }
loss-no-address = the virtual IP of { $service } does not exist on { $nodes }
loss-stale-address = the virtual IP that it had looked up no longer exists on { $nodes }
loss-too-late = no answer from { $tasks } came in time
loss-unreachable-until = { $tasks } could not be reached, but connections went there until { $until }
loss-unreachable = { $tasks } could not be reached
loss-datagram-lost = datagrams between { $nodes } and { $tasks } were lost
loss-flow-expired = { $count ->
    [one] { $nodes } dropped datagrams for { $tasks }, which was gone
   *[other] { $nodes } dropped datagrams for { $tasks }, which were gone
  }
loss-unanswered = { $tasks } ended during requests without closing the connections
loss-ended = { $tasks } ended during requests
loss-expired = the keep-alive connection to { $tasks } no longer existed
loss-idle = the keep-alive connection to { $tasks } was idle for too long
loss-client-gone = { $tasks }, which had sent them, ended
loss-too-slow = { $count ->
    [one] { $tasks } was too slow
   *[other] { $tasks } were too slow
  }
loss-slow-way = packets between { $nodes } and { $tasks } were late or lost
loss-hangs = { $count ->
    [one] { $tasks } hangs
   *[other] { $tasks } hang
  }
loss-queue-full = the queue of { $tasks } was full
loss-entry-silent = { $entries ->
    [one] { $nodes } does not answer
   *[other] { $nodes } do not answer
  }
loss-no-common-network = { $client } and { $service } share no network
loss-no-name = the name does not resolve
loss-command = `{ $command }` at { $at }
loss-fault = the { $fault } at { $at }
loss-because-of = because of { $entry }
loss-after = after { $entry }
loss-since = { $is_unproven ->
    [0] { $because }, introduced by { $entry }
   *[other] { $because }, after { $entry }
  }
loss-without-other = without { $other }, which comes before it: { $result }
loss-setup = because of how the services are set up (faults and later changes only alter the symptom)
loss-exits = because the program of { $service } exits
loss-program-errors = because the program of { $service } answers with errors
loss-program-hangs = because the program of { $service } hangs
loss-unhealthy = because { $service } fails its health check
loss-missing-image = because the image of { $service } does not exist
loss-without = { $is_fault ->
    [0] without this command
   *[other] without this fault
  }: { $result }
loss-result-requests = { $is_same ->
    [0] { $without } instead of { $with } failed
   *[other] { $without } failed all the same
  }
loss-result-outage = { $is_same ->
    [0] down for { $without } instead of { $with }
   *[other] down for { $without } all the same
  }
loss-amount-requests = { $amount }
loss-amount-data = { $amount ->
    [0] the data is intact
   *[other] the data is affected all the same
  }
loss-amount-destroyed = { $amount ->
    [0] no data is destroyed or damaged
   *[other] data is destroyed or damaged all the same
  }
loss-amount-moves = { $amount ->
    [0] no data is left behind at that time
   *[other] data is left behind all the same
  }
harm-outage = { $count ->
    [one] { $service } was down from { $first } to { $last }, { $because }
   *[other] { $service } was down { $count } times between { $first } and { $last }, { $because }
  }
harm-data = { $service } has not had all its data since { $since }, { $because }
harm-move = { $service } left further data behind at { $since }, { $because }
harm-damage = the data of { $service } was damaged at { $since }, { $because }
loss-together = { $only ->
    [0] { $figures }; most of that also depends on { $other }
   *[other] { $figures }; the harm also depends on { $other }
  }
loss-redundant = { $other ->
    [0] { $figures }, because the other commands and faults suffice too; without them all: { $without_both }
   *[other] { $figures }, because { $other } suffices too; without both: { $without_both }
  }
loss-refuted = none of the commands and faults that were tried makes a difference alone
loss-inherent = without any fault or later change: { $result }
loss-recurs = without any fault or later change, it happens at another time; in the whole run: { $result }
loss-unchecked = not checked, because further runs would take too long
loss-with-others = { $line } (counting all causes in that time)
loss-need = because { $service } lacks what it needs
loss-memory-limit = because the kernel kills { $service } at its memory limit of { $limit }
loss-memory-host = because { $host } runs out of memory
loss-during-update = { $until ->
    [0] during the update of { $name } from { $began } on
   *[other] during the update of { $name } from { $began } to { $until }
  }
loss-after-update = during or after the update of { $name } from { $began } to { $until }
loss-sent-at = at { $first }
loss-sent-between = from { $first } to { $last }
loss-client-in-overlay = the client's address { $address } lies in the subnet { $subnet } of the network { $name }, so { $nodes } sent the answers there
loss-avoidable = { $added ->
    [0] { $left ->
        [0] avoidable with { $with }: { $left } instead of { $without } failed
       *[other] partly avoidable with { $with }: { $left } instead of { $without } failed
      }
   *[other] partly avoidable with { $with }: { $left } instead of { $without } failed, but { $added } more in other seconds
  }
loss-traffic = the traffic "{ $source }" that starts at { $at }
loss-overload = because of overload from { $entry }
loss-retry-storm = { $because ->
    [0] because of a retry storm
   *[other] { $because }, amplified by a retry storm
  }
loss-without-traffic = without this traffic: { $result }
loss-without-retries = { $line ->
    [0] without retries: { $result }
   *[other] { $line }; without retries: { $result }
  }
loss-less-load = with a tenth of the load: { $result }
loss-shifts = { $figures }, but in the whole run: { $result }
loss-result-late = { $without } instead of { $with } failed or were late
loss-result-slow = { $without } instead of { $with } failed or took over { $limit } ms
loss-avoidable-but-late = { $added ->
    [0] partly avoidable with { $with }: { $left } instead of { $without } failed, and { $delayed } more came late
   *[other] partly avoidable with { $with }: { $left } instead of { $without } failed, but { $added } more in other seconds, and { $delayed } more came late
  }
loss-drawback = { $drawback ->
    [0] { $line }
   *[other] { $line }, but { $drawback }
  }
loss-more-sent = { $line } (of { $after } instead of { $before } sent)
loss-others-fail = { $after } instead of { $before } requests of "{ $source }" failed
loss-down-longer = { $service } was down { $time } longer
loss-ends-incomplete = { $service } ended with { $running } of { $desired } replicas
report-delays = Slow answers
delay-late = { $count ->
    [one] 1 request from { $sources } was late between { $first } and { $last }, { $because }
   *[other] { $count } requests from { $sources } were late between { $first } and { $last }, { $because }
  }
delay-slow = between { $first } and { $last }, { $rise }, { $because }
delay-rise = { $subject ->
    [0] p{ $percentile } latency rose from { $from } to { $to }
   *[other] the p{ $percentile } latency of { $subject } rose from { $from } to { $to }
  }
delay-avoidable = { $left ->
    [0] avoidable with { $with }: { $result }
   *[other] partly avoidable with { $with }: { $result }
  }
incident-setup = because of how the services are set up
incident-symptom = without a command or fault that explains it
incident-unchecked = { $because ->
    [0] (cause not checked)
   *[other] { $because } (cause not checked)
  }
incident-not-found = { $because ->
    [0] (no cause found)
   *[other] { $because } (not confirmed as the cause)
  }
incident-data = data of { $services } went missing or was damaged
loss-at-worst = { $line } (with the worst timing of the polls that was tried)
repair-drain = { $data ->
    [0] a drain ignores `start-first`, so first move { $service } off the node with `--constraint-add`
   *[other] a drain ignores `start-first`, so plan for a pause when you drain a node of { $service }
  }
repair-no-leader = give the managers a stable network and fast disks, so that they keep a leader
repair-no-manager = start the managers again; only if their state is lost, restore /var/lib/docker/swarm and run `docker swarm init --force-new-cluster`
repair-no-quorum = start the missing managers again; only if they are gone for good, run `docker swarm init --force-new-cluster` on a surviving one
repair-quorum-gone = those managers cannot come back: back up /var/lib/docker/swarm on a surviving one, run `docker swarm init --force-new-cluster` there, and let new managers join; always demote a manager before it leaves
repair-swarm-gone = no manager has the state of the swarm any more: restore /var/lib/docker/swarm from a backup and run `docker swarm init --force-new-cluster`, or create a new swarm and deploy again
repair-no-session = let the node reach a manager on port 2377
repair-check-command = correct the command of the health check; in a list after `CMD`, the program and each argument are separate items
repair-removed-network = after a removal, wait until `docker network inspect` no longer finds the network; a stack can also be deployed again without `stack rm`
repair-missing-object = create it before this command (a scenario can list it under `cluster.secrets` or `cluster.configs`), or correct its name; a stack puts its own name in front of what it creates
repair-missing-network = create it with `--driver overlay` before this command, or correct its name; a stack puts its own name in front of what it creates
repair-service-exists = change the existing service with `docker service update` (`--force` runs it again as it is), or choose another name
repair-file-exists = give new content a new name, and switch the services to it; a secret or config cannot be replaced
repair-name-taken = use the existing one, or choose another name
repair-in-use = first update the services that use it, so that they no longer do
repair-in-use-by-task = wait until the tasks that use the network have stopped, and repeat the command
repair-port-published = publish another port, or put one proxy in front of both services; on separate nodes, both can publish it with `mode=host`
repair-not-attachable = use an overlay network that is created with `--attachable` (`attachable: true` in a stack); an existing one cannot be changed
repair-outdated-version = run it again: something else changed the object between this command's read and its write
repair-no-ingress = create one with `docker network create --driver overlay --ingress ingress`, or publish the port with `mode=host`
repair-attached-to-ingress = attach the service to an overlay network of your own; publishing a port is enough for `ingress`
repair-fixed-mode = keep the mode, or create a new service with the other one; if it has data, back that up first
repair-too-few-managers = first bring back or promote managers, so that a majority of those that remain is reachable
repair-still-manager = run `docker node demote` for the node first
repair-node-not-down = drain the node, run `docker swarm leave` on it, and remove it once it is Down; its local volumes stay behind
repair-proxy-flag = correct or remove that flag, as the manual of your version of Traefik says
repair-check-port = let the health check ask a port on which the program listens; if it serves no requests, disable the check (`--no-healthcheck`)
repair-check-program = let the health check run a program that the image has, or install the missing one
repair-no-command = give the service a command that keeps running, such as `sleep infinity`, or a terminal with `--tty`
repair-two-managers = afterwards, run three or five managers: two need each other, so the loss of either costs the quorum
repair-node-unavailable = bring the node back and make it active, or remove it with `docker node rm` if it is lost for good
repair-stranded-job = { $data ->
    [0] bring the node back, or run the job again with `docker service update --force { $service }`, which repeats the work that was done
   *[other] bring the node of the job back; running the job again would repeat its work on the data
  }
repair-restarts = { $data ->
    [0] if { $service } is meant to keep running, set `--restart-condition any --restart-max-attempts 0`
   *[other] if { $service } is meant to keep running, pin it to the node with its data, and set `--restart-condition any --restart-max-attempts 0`
  }
repair-no-address = recreate the full network (`ingress` for published ports) with a larger, unused subnet, or use several networks
repair-pull = let the pull succeed: all nodes must reach the registry, and it must have an image of that name; a private one needs a valid `docker login` as well as `--with-registry-auth`
repair-completes = keep the program of { $service } in the foreground; if it is meant to end, make it a job or set `--restart-condition on-failure`, or `none` if a failed run must not be repeated (in a stack file, under `deploy.restart_policy`)
repair-exits = fix what makes the program exit, which `docker service logs { $service }` may show
repair-turns-unhealthy = fix what makes { $service } unhealthy; if it is only slow at times, raise `--health-timeout` or `--health-retries`
repair-check = run the health check of { $service } by hand, and fix it or the program; if it only passes late, raise `--health-start-period`
repair-slow-start = make sure that { $service } listens before its `--health-start-period` ends
repair-host-memory = give the services on the node memory limits and matching reservations, or add memory
repair-memory-limit = raise `--limit-memory` above what { $service } needs; if its use keeps growing, fix the leak
repair-locked-data = let only one task use the data at a time: one replica and `--update-order stop-first`; more need a program that can share or replicate its data
repair-unreadable-data = copy the data of { $service } first; then run the version that wrote it, or restore a backup
repair-unusable-data = set the variables that { $service } needs for a first start; if it has data, copy that first, then run the version that wrote it or restore a backup
repair-first-start = set the environment variables that { $service } needs for a first start
repair-hangs = fix what makes { $service } hang; Swarm only replaces such a task if a health check queries the program
repair-constraints = { $data ->
    [0] correct the constraints of { $service } so that one node meets them all, or provide such a node; a missing label is set with `docker node update --label-add`
   *[other] correct the constraints of { $service } so that they match the node that has, or is to get, its data; a missing label is set with `docker node update --label-add`
  }
repair-platform = build the image for the platform of the nodes; if it does run there, deploy with `--no-resolve-image` (for a stack, `--resolve-image never`)
repair-plugins = install and enable the volume, network or log plugin of { $service } on its nodes
repair-volume-options = give the volume a new name, so that each node creates it with the new options; copy what you need from the old one, which stays
repair-volume-not-shared = put the driver and its options into the mount or the stack file, under a new volume name; copy what the local volumes have got
repair-no-ready-node = { $data ->
    [0] have a node for { $service } up and active, or add another one that it may run on
   *[other] keep the node with the data of { $service } up and active; to run elsewhere, it needs shared or replicated storage
  }
repair-volumes = create the cluster volume of { $service }, and make it available on a suitable node
repair-resources = add the resources that { $service } reserves to its nodes, or lower the reservations there to what the programs use
repair-host-ports = a port in host mode allows one task on each node, so add nodes, run fewer replicas or choose another port
repair-max-replicas = add a node, or run no more replicas than `--replicas-max-per-node` leaves room for
repair-policy = let the placement policy accept a node for { $service }
repair-need-name = deploy the service that { $service } needs, or correct the name that it uses
repair-need-network = attach { $service } and the service that it needs to a common overlay network
repair-need-port = let { $service } use the port on which the other program listens, and not a published one
repair-need-path = make sure that the nodes reach each other on ports 7946 and 4789/udp, and let { $service } retry its connection
repair-need-check = let the health check of { $service } test only its own program, on localhost; a name resolves only to healthy tasks
repair-need-provider = first get the service running that { $service } waits for; its name resolves only once a task is healthy
repair-need-retry = let { $service } retry until the service that it needs answers, since Swarm has no start order and ignores `depends_on`
repair-full-disk = free disk space on the node, for example by pruning unused images and rotating logs
repair-limits = give { $service } limits that the engine accepts: at least 6 MB of memory, and no more CPUs than the node has
repair-mount = { $data ->
    [0] correct the mount that the error names; if a bind source is missing, create it on every node that may run { $service }
   *[other] correct the mount that the error names; if a bind source is missing, create it on the node that is to hold the data, and constrain { $service } to that node
  }
repair-missing-file = create the missing secret or config, and deploy { $service } again
repair-networks = give the networks of { $service } names and subnets that no other network on the node has
repair-port-taken = stop what holds the port on the node, or publish another port
repair-command = correct the command, entrypoint or user of { $service }, so that its image can run it
repair-imported = correct the error that `docker service ps --no-trunc { $service }` shows
repair-late-failure = { $data ->
    [0] go back with `docker service rollback { $service }`, and let `--update-monitor` outlast such a failure
   *[other] only if the old version can read what the new one writes, roll back, and let `--update-monitor` outlast such a failure
  }
repair-failed-update = { $data ->
    [0] update { $service } again once the cause is gone, or go back with `docker service rollback { $service }`
   *[other] update { $service } again once the cause is gone; roll back only if the old version can read what the new one has written
  }
repair-without-rollback = update { $service } again once the cause is gone; Swarm no longer has a spec from before the failures to roll back to
repair-firewall = open ports 2377/tcp, 7946/tcp, 7946/udp and 4789/udp between the nodes
repair-link = repair the network between the nodes
repair-new-address = give managers fixed addresses; restore the old address or, while the swarm has its quorum, let the node join again with the new one
repair-managers-moved = give the managers their old addresses again, and keep those fixed; a new join is not enough while they advertise the old ones
repair-new-addresses-of-managers = restore the old addresses, and keep them fixed; or back up /var/lib/docker/swarm, run `docker swarm init --force-new-cluster --advertise-addr NEW` on one manager, and only then let the others join again
repair-slow-disk = put /var/lib/docker/swarm of the managers on a fast disk that no workload shares
repair-locked = run `docker swarm unlock` on each manager after its restart, or turn autolock off
repair-certificate = first back up /var/lib/docker/swarm of a manager. If another manager works, let the node leave and join again; if none does, create a new swarm, which has none of the services, secrets and configs. Then raise `--cert-expiry`
repair-caveat-heartbeat = a real failure is then noticed later
repair-caveat-short-heartbeat = shorter interruptions then cost a node its tasks
repair-caveat-repeats-work = this repeats the work that was already done
repair-caveat-stop-first = each replica is then down while it is replaced
repair-caveat-drain = a drain ignores `start-first`, and an update does not
repair-caveat-quick-check = a program that is only slow for a few seconds is then replaced too
repair-label-all = give every node that label, also those that run no tasks
repair-caveat-new-network = the old network can only be removed once no service uses it
repair-quorum-gap = run three or five managers in separate failure domains, and never take a majority down at once
repair-gathered = set `--replicas-max-per-node`, or run `docker service update --force { $service }` after a node joins or returns
repair-long-stop = if { $service } can stop sooner without losing work, let it; Swarm waits up to 60 s for each old task
repair-long-pull = pull the image of { $service } on all nodes beforehand, or make the image smaller or the registry faster
repair-long-check = if the program is ready before its first health check, set `--health-start-period`, in which Docker 25 and later check every 5 s
repair-caveat-reservation = if the program needs more, add resources instead
repair-data-destroyed = restore the data of { $service } from a backup, and keep it in a named volume that is backed up or replicated
repair-data-left = save what { $service } has written since, on each node where it ran; then give it its old data again, and pin it to that node or use shared storage
repair-data-folder = save both folders of { $service }; if they are named after its hostname, give it a fixed `hostname`, so that each task finds the same one
repaired-starts = all replicas of { $service } start
repaired-recovers = { $service } recovers
repaired-update = the update of { $service } completes
repaired-rolls-back = { $service } is rolled back
repaired-quorum = the managers keep their quorum
repaired-replicas = { $service } keeps all its replicas
repaired-removes = this cause is gone ({ $obstacle })
repaired-shortens = the wait ({ $obstacle }) takes { $after } instead of { $before }
repaired-caveat = { $caveat ->
    [0] { $line }
   *[other] { $line } ({ $caveat })
  }
mount-anonymous = the volume at { $target }
mount-bind = the bind mount { $source }
mount-volume = the volume { $source }

## Entries of the timeline, as clauses that can follow "after"

entry-traffic = { $source ->
    [users] the users began to send
   *[other] "{ $source }" began to send
    }
entry-command = `docker { $command }` ran
entry-created = { $service } was created
entry-updated = { $service } was updated
entry-scaled = { $service } was scaled to { $count }
entry-scaled-several = { $names } were scaled
entry-rolled-back = { $service } was rolled back
entry-removed = { $count ->
    [1] { $names } was removed
   *[other] { $names } were removed
    }
entry-deployed = { $is_again ->
    [0] { $name } was deployed
   *[1] { $name } was deployed again
    }
entry-stack-removed = { $count ->
    [1] the stack { $names } was removed
   *[other] the stacks { $names } were removed
    }
entry-network-created = the network { $name } was created
entry-network-removed = { $count ->
    [1] the network { $names } was removed
   *[other] the networks { $names } were removed
    }
entry-drained = { $node } was drained
entry-paused = { $node } was paused
entry-activated = { $node } was made active
entry-label-added = { $node } got the label { $label }
entry-label-removed = { $node } lost the label { $label }
entry-promoted = { $count ->
    [1] { $names } was promoted
   *[other] { $names } were promoted
    }
entry-demoted = { $count ->
    [1] { $names } was demoted
   *[other] { $names } were demoted
    }
entry-node-removed = { $count ->
    [1] { $names } was removed from the swarm
   *[other] { $names } were removed from the swarm
    }
entry-init = { $host } created a swarm
entry-forced-cluster = a new cluster was forced on { $host }
entry-joined = { $host } joined the swarm
entry-left = { $host } left the swarm
entry-unlocked = { $host } was unlocked
entry-crash = { $names } crashed
entry-lose-disk = { $count ->
    [1] { $names } lost its disk
   *[other] { $names } lost their disks
    }
entry-kill = { $count ->
    [1] the engine on { $names } was killed
   *[other] the engines on { $names } were killed
    }
entry-reboot = { $count ->
    [1] { $names } was rebooted
   *[other] { $names } were rebooted
    }
entry-shutdown = { $count ->
    [1] { $names } was shut down
   *[other] { $names } were shut down
    }
entry-stop = { $count ->
    [1] the engine on { $names } shut down
   *[other] the engines on { $names } shut down
    }
entry-restart = { $names } started again
entry-readdress = { $host } got the address { $address }
entry-freeze = { $names } froze
entry-thaw = { $names } resumed
entry-slow-disk = { $count ->
    [1] the disk of { $names } became slow
   *[other] the disks of { $names } became slow
    }
entry-fast-disk = { $count ->
    [1] the disk of { $names } became fast again
   *[other] the disks of { $names } became fast again
    }
entry-disk-full = { $count ->
    [1] the disk of { $names } filled up
   *[other] the disks of { $names } filled up
    }
entry-free-disk = disk space was freed on { $names }
entry-other-nodes = all other nodes
entry-between-all = between all nodes
entry-between = between { $near } and { $far }
entry-from-to = from { $near } to { $far }
entry-port = port { $number }
entry-esp = ESP (IP protocol 50)
entry-cut-off = { $count ->
    [1] { $near } was cut off from { $far }
   *[other] { $near } were cut off from { $far }
    }
entry-cut = the network was cut { $place }
entry-heal = the network recovered { $place }
entry-heal-one = one of the network faults { $place } ended
entry-slow = the network slowed by { $by } { $place }
entry-loss = the network began to lose { $rate } of the packets { $place }
entry-gossip-loss = the network began to lose { $rate } of the gossip { $place }
entry-block = { $what } was closed { $place }
entry-unblock = { $what } was opened { $place }
entry-kill-task = { $count ->
    [1] { $names } was killed
   *[other] { $names } were killed
    }
entry-stop-task = { $count ->
    [1] { $names } was stopped by hand
   *[other] { $names } were stopped by hand
    }
entry-restart-task = { $count ->
    [1] { $names } was restarted by hand
   *[other] { $names } were restarted by hand
    }
entry-signal-task = { $names } got SIG{ $signal }
entry-push = another image was pushed as { $image }
entry-registry-well = the registry { $name } recovered
entry-registry-slow = the registry { $name } became slow
entry-registry-away = the registry { $name } stopped answering
entry-registry-closed = the registry { $name } began to refuse connections

## Fixes. A clause is an imperative in lower case, and `fix-sentence` ends it

fix-sentence = { $clauses }.
fix-next = { $first }, { $next }
fix-last = { $first }, and { $last }
fix-delete = delete: { $text }
fix-raise = raise { $what } to { $value }
fix-lower = lower { $what } to { $value }
fix-set = set { $what } to { $value }
fix-heartbeat = the heartbeat period of the swarm (`--dispatcher-heartbeat`)
fix-memory-limit = the memory limit of { $service }
fix-memory-reservation = the memory reservation of { $service }
fix-cpu-reservation = the CPU reservation of { $service }
fix-grace-period = the stop grace period of { $service }
fix-health-interval = the interval of the health check of { $service }
fix-health-timeout = the timeout of the health check of { $service }
fix-start-period = the start period of the health check of { $service }
fix-restart-delay = the restart delay of { $service }
fix-failure-ratio = the failure ratio that updates of { $service } tolerate
fix-timeout = the timeout of the clients of { $service }
fix-replicas = { $count ->
    [1] run 1 replica of { $service }
   *[other] run at least { $count } replicas of { $service }
    }
fix-replicas-per-node = { $count ->
    [0] allow any number of replicas of { $service } on a node
    [1] run at most 1 replica of { $service } on each node
   *[other] { $is_more ->
        [0] run at most { $count } replicas of { $service } on each node
       *[1] allow { $count } replicas of { $service } on each node
        }
    }
fix-restart-attempts = { $count ->
    [0] remove the limit on the restarts of { $service }
    [1] restart a task of { $service } at most once
   *[other] restart a task of { $service } up to { $count } times
    }
fix-parallelism = { $count ->
    [0] update all tasks of { $service } at once
    [1] update one task of { $service } at a time
   *[other] update { $count } tasks of { $service } at a time
    }
fix-update-delay = let updates of { $service } wait { $value } between tasks
fix-update-monitor = let updates of { $service } watch each new task for { $value }
fix-no-failure = let updates of { $service } tolerate no failed task
fix-update-order = { $order ->
    [stop-first] stop the old task of { $service } before the new one starts
   *[start-first] start the new task of { $service } before the old one stops
    }
fix-rollback-order = { $order ->
    [stop-first] let rollbacks of { $service } stop each task before its replacement starts
   *[start-first] let rollbacks of { $service } start each replacement before they stop its task
    }
fix-failure-action = { $action ->
    [pause] let a failed update of { $service } pause
    [continue] let updates of { $service } continue when a task fails
   *[rollback] let a failed update of { $service } roll back by itself
    }
fix-restart-condition = { $condition ->
    [none] never restart the tasks of { $service }
    [on-failure] restart the tasks of { $service } only when they fail
   *[any] always restart the tasks of { $service }, however they end
    }
fix-mode = { $mode ->
    [replicated] run { $service } as a replicated service
    [global] run { $service } on every node, as a global service
    [global-job] run { $service } as a global job
   *[replicated-job] run { $service } as a job
    }
fix-endpoint-mode = { $mode ->
    [dnsrr] let the name of { $service } resolve to its tasks instead of a virtual IP
   *[vip] create { $service } anew with a virtual IP instead of dnsrr, and restart its proxy
    }
fix-health-check = give { $service } a health check that queries its program (in place of `your-check`)
fix-publish = { $is_same ->
    [0] publish port { $target } of { $service } as port { $published }
   *[1] publish port { $target } of { $service }
    }
fix-ingress-mode = publish the port of { $service } in ingress mode
fix-join-network = attach { $service } to the network { $network }
fix-leave-network = detach { $service } from the network { $network }
fix-replace-constraint = change the constraint `{ $old }` of { $service } to `{ $new }`
fix-remove-constraint = remove the constraint `{ $old }` from { $service }
fix-add-constraint = give { $service } the constraint `{ $new }`
fix-spread = spread the replicas of { $service } by the node label `{ $label }`
fix-traefik-network = tell Traefik to reach { $service } on the network { $network }
fix-traefik-port = tell Traefik to connect to port { $port } of { $service }
fix-label = give { $service } the label { $label }
fix-registry-auth = deploy { $service } with your credentials for the registry
fix-finish-requests = make the program of { $service } finish its requests after the stop signal (SIGTERM, or `--stop-signal`)
fix-serve-on = make the program of { $service } serve for { $time } after the stop signal
fix-run-again = run { $service } again with a forced update
fix-force-update = force an update of { $service }
fix-pin = pin { $service } to { $node }
fix-move-off = move { $service } off { $node } with an update before you drain the node
fix-no-dns-cache = let the clients of { $service } look up its name for each connection
fix-retries = { $count ->
    [1] let the clients of { $service } retry once if a request is safe to repeat
   *[other] let the clients of { $service } retry { $count } times if a request is safe to repeat
    }
fix-fewer-retries = { $count ->
    [0] turn off the retries of the clients of { $service }
    [1] let the clients of { $service } retry only once
   *[other] let the clients of { $service } retry only { $count } times
    }
fix-quick-retries = give the clients of { $service } a connect timeout of { $time }, and { $retries } retries for requests that are safe to repeat
fix-backoff = let the clients of { $service } back off before they retry, from { $time } on and with jitter
fix-address = let the clients of { $service } send to { $address }
fix-nodes = let the clients of { $service } send to { $nodes }
fix-check-nodes = let the load balancer in front of { $service } check the nodes every { $time }
fix-balancer = reach { $service } through a load balancer that checks all nodes every { $time }
fix-proxy-poll = { $kind ->
    [traefik] let { $proxy } poll the managers every { $time } (refreshSeconds; in Traefik 2, swarmModeRefreshSeconds)
    [caddy] let { $proxy } poll the managers every { $time } (--polling-interval)
   *[other] give { $proxy } a resolver that looks up names again every { $time }
    }
fix-proxy-retries = give { $proxy } a connect timeout of { $time }, and { $retries } retries for requests that are safe to repeat
fix-proxy-route = let { $proxy } forward to { $address }
fix-open-ports = { $count ->
    [1] open port { $ports } between the nodes
   *[other] open ports { $ports } between the nodes
    }
fix-allow-esp = allow ESP (IP protocol 50) between the nodes
fix-subnet = create the network { $network } with the subnet { $subnet }
fix-promote = { $count ->
    [1] promote { $nodes } to a manager
   *[other] promote { $nodes } to managers
    }
fix-demote = demote { $nodes } while the swarm still has its quorum
fix-wait = wait { $time } longer before each further step of this kind
fix-pause = pause for { $time } after each host, the shortest pause that was safe with all { $seeds } seeds, so that the round takes { $takes }
caveat-longer-round = the run, its requests and its expectations were lengthened with the round
fix-activate = make { $node } active again
fix-label-node = give { $node } the label { $label }
fix-command = run `docker { $command }`
fix-other = make this change: { $change }

## The report of a run

report-seed = seed { $seed }
report-managers = { $count ->
    [one] { $count } manager
   *[other] { $count } managers
  }
report-workers = { $count ->
    [one] { $count } worker
   *[other] { $count } workers
  }
report-outside = { $count ->
    [one] { $count } host not in a swarm
   *[other] { $count } hosts not in a swarm
  }
report-no-manager = No manager is running, so docker commands fail.
report-no-leader = There is no leader, so docker commands fail. The last state that { $name } knew:
report-other-swarm = A separate swarm, managed by { $names }, is not shown. To see it, run commands with `on: { $first }`.
report-more-lines = ... and { $hidden } more lines
report-ended = at { $at }
report-holding = { $passed } of { $all } expectations hold
report-not-reached = { $skipped } not reached
report-violations = { $count ->
    [one] { $count } broken invariant
   *[other] { $count } broken invariants
  }
report-load = { $count ->
    [one] { $file }: { $count } point, { $max }/s
   *[other] { $file }: { $count } points over { $span }, { $min }/s to { $max }/s
  }
report-load-columns = times from column { $times }, rates from column { $rates }, { $unit }
report-load-stated = per { $period } as stated
report-load-header = per { $period } according to the header
report-load-cells = with the unit in each cell
report-load-assumed = assumed to be per second (set `per` otherwise)
report-load-scaled = { $unit }, multiplied by { $scale }
report-load-start = the traffic is assumed to start at { $time }, the time of the first row
report-load-offset = the first point is { $span } after the traffic starts
report-story = Story
report-metrics = Metrics
report-data = Data
report-traffic = Traffic
report-harms = Outages and lost data
report-losses = Requests lost
report-placement = Placement of { $task }
report-expectations = Expectations
report-invariants = Broken invariants
report-end = At the end
report-pass = pass
report-fail = FAIL
report-skip = skip
report-done = done
report-passed = passed
report-failed = FAILED
report-not-before-end = not before the end
report-other-outage = longest outage not begun by any fault, { $service }
report-drain = drain of { $node }
report-fault-at = { $fault } at { $at }
report-more-services = { $count ->
    [one] --details lists the tasks of 1 more service.
   *[other] --details lists the tasks of { $count } more services.
  }
report-summary = Summary
report-results = Results
report-failures = Failed expectations
report-comparison = Compared with Kubernetes
report-only-swarm = The rest of this report is about Swarm. The player shows both systems.
report-services = Services
report-incidents = Incidents and recoveries
report-recovery-cause = Replicas were missing after { $event }.
report-charts = Charts
report-worst-runs = Worst runs
report-assumptions = Assumptions
report-simulated = These figures come from a simulation. Times that the scenario does not state, such as those to pull an image or to start a container, are the simulator's defaults.
report-longest-healing = longest time to heal
report-open-player = Replay the run
report-replay = Replay
report-further-incidents = { $count ->
    [one] 1 more incident
   *[other] { $count } more incidents
    }
report-further-recoveries = { $count ->
    [one] 1 more recovery
   *[other] { $count } more recoveries
    }
column-result = result
column-expectation = expectation
column-observed = observed
column-recovery = recovery
overview-of-requests = { $share } of requests
overview-of-time = { $share } of time
overview-never-created = never created
overview-never-served = never served
overview-failed-start = { $downtime }, then a failed start
overview-not-healed = not healed
overview-leader = Time without a leader: { $parts }.
overview-leaderless = { $count ->
    [1] { $total }
   *[other] { $total } in { $count } periods, the longest { $longest }
  }
overview-no-leader = the run ends without one
overview-no-leader-after = the run ends without one, after the { $fault } at { $at }
overview-job = Job { $name }: { $parts }.
overview-jobs = Jobs ({ $complete } of { $count } runs complete): { $parts }.
overview-makespan = { $count ->
    [one] 1 task completed in { $time }
   *[other] { $count } tasks completed in { $time } (makespan)
  }
overview-incomplete = only { $count } of { $wanted } tasks completed
overview-waiting = median waiting time { $median }, longest { $longest }
overview-not-started = { $count ->
    [one] 1 task did not start
   *[other] { $count } tasks did not start
  }
overview-reservations = Reserved at the end: { $cpu } of CPU, { $memory } of memory; { $used } of { $count } available nodes in use; largest free room on a node: { $cores } CPU, { $bytes }; { $pending ->
    [0] no task pending
    [one] 1 task pending
   *[other] { $pending } tasks pending
  }.
overview-connections = Keep-alive connections of "{ $source }": { $parts }.
overview-closed = { $count } closed by stopping tasks
overview-even = at the end the { $count } tasks of { $service } hold { $most } each
overview-skew = at the end the { $count } tasks of { $service } hold { $fewest } to { $most } each, the busiest { $skew } times the mean
overview-more-sources = { $count ->
    [one] --details has 1 more source.
   *[other] --details has { $count } more sources.
  }
column-service = service
column-availability = availability
column-downtime = downtime
column-time-to-heal = time to heal
column-startup = time to start
column-serving = at the end
column-sent = sent
column-ok = ok
column-max = max
column-worst = worst second
column-late = of them late
column-in-flight = in flight
report-worst-second = { $at }: { $failed } of { $sent } failed

## What programs need, and their memory

need-name = the name { $name }
need-no-service = no service is called { $name }
need-no-shared-network = the name does not resolve without an overlay network shared with { $provider }
need-not-running = the name does not resolve while no container of { $provider } runs
need-not-healthy = the name does not resolve until a task of { $provider } is healthy
need-stopping = { $provider } is being stopped
need-not-announced = a container of { $provider } runs, but gossip has not told this node its name
need-not-listening = the name resolves, but { $provider } does not listen yet
need-wrong-port = { $provider } does not listen on that port
need-gone = the name still leads to a container of { $provider } that has ended
need-unreachable = the name leads to a task of { $provider } that cannot be reached
remark-repetitions = { $count } times until { $until }
story-during-fault = during the { $fault } that began at { $at }
need-waits = { $count ->
    [one] { $who } waits for { $need }
   *[other] { $who } wait for { $need }
  }
need-gives-up = { $count ->
    [one] { $who } gives up waiting for { $need } and exits
   *[other] { $who } give up waiting for { $need } and exit
  }
need-fails-check = { $count ->
    [one] the health check of { $who } needs { $need } and fails
   *[other] the health checks of { $who } need { $need } and fail
  }
need-exits = { $count ->
    [one] { $who } needs { $need } and exits
   *[other] { $who } need { $need } and exit
  }
need-met-in-check = the health check of { $task } finds what it needs
need-met-at-start = { $task } finds what it needs at its start
need-met = { $task } finds what it needs, after { $waited }
need-of-check = the health check of { $name } needs { $need }
need-at-start = { $name } needs { $need } at its start
need-itself = { $only } waits for itself
need-each-other = { $names } wait for each other ({ $cycle })
need-rule-of-names = a name resolves only once its task is healthy
need-rule-of-programs = a program listens only once it has what it needs
need-deadlock = { $who }: { $needs }, but { $rule }
standalone-started = { $restarts ->
    [0] container { $container } starts on { $host }, outside any service
   *[other] the engine of { $host } starts container { $container } again, by its restart policy
  }
standalone-exited = { $restarts ->
    [0] container { $container } on { $host } exits with code { $code }
   *[other] container { $container } on { $host } exits with code { $code }; its restart policy applies
  }
standalone-lost = { $restarts ->
    [0] container { $container } ends with the engine of { $host }; it belongs to no service, so nothing replaces it
   *[other] container { $container } ends with the engine of { $host }; it belongs to no service, so it is down until that engine is back
  }
standalone-loop = container { $container } on { $host } keeps exiting and being restarted
memory-host = { $host } runs out of its { $available } of memory: the kernel kills { $victim } (highest OOM score, { $used })
memory-limit = { $wanted ->
    [0] the kernel kills { $victim } at the memory limit of { $available }
   *[other] the kernel kills { $victim } at the memory limit of { $available }, on the way to { $wanted }
  }
memory-victim = { $child ->
    [0] { $who }
   *[other] a child process of { $who }
  }
memory-keeps-running = { $count ->
    [one] the container keeps running
   *[other] the containers keep running
  }
memory-largest = { $first ->
    [0] the largest other programs are { $holders }
   *[other] at the first kill, the largest other programs are { $holders }
  }
memory-other-hosts = { $count ->
    [one] 1 other node runs
   *[other] { $count } other nodes run
  } out of memory too
memory-rest = { $first ->
    [0] the rest is used by { $holders }
   *[other] at the first kill, the rest is used by { $holders }
  }
need-check-asks-itself = the health check of { $only } asks for the name of its own service, so in a real swarm its first task would never be healthy
need-checks-ask-each-other = the health checks of { $names } ask for each other's names ({ $cycle }), so in a real swarm their first tasks would never be healthy
need-checks-not-run = { $what }: a name resolves only once its task is. This run does not follow checks to other services; `{ $setting }` under `images` simulates them

## Disks, registry tokens and subnets

remark-tasks-fail = { $count ->
    [one] { $last ->
        [0] { $count } task fails on { $hosts }
       *[other] { $count } task fails on { $hosts } (the last at { $last })
      }
   *[other] { $last ->
        [0] { $count } tasks fail on { $hosts }
       *[other] { $count } tasks fail on { $hosts } (the last at { $last })
      }
  }
remark-ingress-overlaps = { $count ->
    [one] the subnet { $subnet } of the network { $name } contains the address of { $hosts }: clients in that subnet get no answer from ports of the routing mesh, which is only simulated for traffic with a `client_ip`; choose another range with `swarm init --default-addr-pool`
   *[other] the subnet { $subnet } of the network { $name } contains the addresses of { $hosts }: clients in that subnet get no answer from ports of the routing mesh, which is only simulated for traffic with a `client_ip`; choose another range with `swarm init --default-addr-pool`
  }
remark-subnet-overlaps = { $count ->
    [one] the subnet { $subnet } of the network { $name } contains the address of { $hosts }: its containers cannot reach machines in that subnet, which is not simulated, and clients there get no answer from their ports in host mode, which is only simulated for traffic with a `client_ip`; choose another range with `--subnet`
   *[other] the subnet { $subnet } of the network { $name } contains the addresses of { $hosts }: its containers cannot reach machines in that subnet, which is not simulated, and clients there get no answer from their ports in host mode, which is only simulated for traffic with a `client_ip`; choose another range with `--subnet`
  }
remark-no-space = { $global ->
    [0] { $replicated ->
        [0] { $failure } for lack of disk space. The scheduler knows nothing of disks: a global service never avoids a node
       *[other] { $failure } for lack of disk space. The scheduler knows nothing of disks: a replicated service only avoids a node after 5 failures there in 5 minutes
      }
   *[other] { $replicated ->
        [0] { $failure } for lack of disk space. The scheduler knows nothing of disks: a global service never avoids a node
       *[other] { $failure } for lack of disk space. The scheduler knows nothing of disks: a replicated service only avoids a node after 5 failures there in 5 minutes, and a global service never avoids a node
      }
  }
remark-some-service = its service
remark-token-expired = { $failure }, because the registry token that { $service } got at { $issued } expired at { $expired }; `docker service update --with-registry-auth { $service }` stores a new one
remark-disk-not-full = no effect: the disk of { $host } is not full
remark-log-torn = { $repairable ->
    [0] the manager on { $host } cannot write its Raft log and stops (assumed: the space that the log had reserved is used up); it will never read that log again, even with space on the disk
   *[other] the manager on { $host } cannot write its Raft log and stops (assumed: the space that the log had reserved is used up); it cannot start again until the disk has space
  }
remark-log-repaired = the manager on { $host } cuts the failed write off its Raft log, and starts
remark-slow-handshake = assumed: a request takes one round trip. A real new TCP connection takes another one, so it is twice as late and times out sooner
remark-other-data-port = this swarm sends overlay traffic to port { $port }, so it does not need port 4789
remark-no-esp = no effect: only networks with `--opt encrypted` use ESP, and there is none
remark-mtu = the MTU of the network { $name } has no effect here: the sizes of packets are not simulated

## Data in volumes

data-damaged = { $service } has damaged data
data-destroyed = { $service } has lost its data
data-missing = { $service } is without its earlier data
data-more-sets = { $count ->
    [one] { $service } has { $count } more set of data in such a state
   *[other] { $service } has { $count } more sets of data in such a state
  }
data-many = { $count } services lack data
data-copy-damaged = the data of { $task } in { $copy } is damaged
data-copy-gone = the data of { $task } no longer exists: it was in { $copy }
data-only-older-copy = { $rest ->
    [0] the data of { $task } in { $copy } no longer exists; an older copy no longer exists
   *[other] the data of { $task } in { $copy } no longer exists; an older copy is in { $rest }
  }
data-back-on-older = { $rest ->
    [0] { $task } is back on an older copy, { $copy }; what it wrote in between no longer exists
   *[other] { $task } is back on an older copy, { $copy }; what it wrote in between is in { $rest }
  }
data-other-copy = { $rest ->
    [0] { $task } now uses { $copy }; what it wrote before no longer exists
   *[other] { $task } now uses { $copy }; what it wrote before is in { $rest }
  }
data-partly-gone = { $line }, except for its earliest data, which no longer exists
data-last-copy = { $rest ->
    [0] { $task } last wrote to { $copy }; the rest of its data no longer exists
   *[other] { $task } last wrote to { $copy }; the rest of its data is in { $rest }
  }
data-separate = its replicas do not share their data: { $first } and { $other } are separate, unless the program replicates it
data-unused = what { $task } has written is in { $other }, which no replica uses now; { $first } does not have it, unless the program replicates it
data-anonymous-volume = the anonymous volume { $id }
data-container = the container { $id }
data-folder = the folder { $source }
data-share = the share { $source }
data-shared-folder = the shared folder { $source }
data-subfolder = the folder { $folder } of { $whole }
data-likewise = { $count ->
    [one] { $sentence } (likewise { $count } more time until { $until })
   *[other] { $sentence } (likewise { $count } more times until { $until })
  }
data-of-task = { $declared ->
    [0] what it wrote
   *[other] its data
  }
data-place = { $exists ->
    [0] { $doubt ->
        [0] was in { $place } and is gone
       *[other] was in { $place } and is gone, unless the hosts share that folder (`shared_folders`)
      }
   *[other] { $doubt ->
        [0] stays behind in { $place }
       *[other] stays behind in { $place }, unless the hosts share that folder (`shared_folders`)
      }
  }
data-starts-in-empty-folder = { $task } starts on { $host } with an empty folder, { $folder } in the volume { $volume }
data-starts-with-empty-volume = { $volume ->
    [0] { $task } starts on { $host } with an empty volume
   *[other] { $task } starts on { $host } with an empty volume, { $volume }
  }
data-starts-with-anonymous-volume = { $task } starts on { $host } with an empty volume, since each task gets an anonymous one
data-starts-without-volume = { $task } starts on { $host } with an empty folder, since /{ $folder } is on no volume
data-starts-unwritten = { $local ->
    [0] { $task } starts on { $host }, and no task has written to { $copy } yet
   *[other] { $task } starts on { $host }, and no task has written to { $copy } there yet
  }
data-start-first = { $sentence }; the order of its updates is start-first
data-likewise-tasks = { $count ->
    [one] { $sentence } (likewise for 1 more task)
   *[other] { $sentence } (likewise for { $count } more tasks)
  }
data-other-task = { $task }
data-starts-empty = { $found }: { $data } { $rest }
data-starts-older = { $task } starts on { $host } with an older copy, { $older } as it was at { $at }: what it has written since { $rest }
data-starts-foreign = { $task } starts on { $host } with what { $writer } has written to { $foreign }: { $data } { $rest }
data-unreadable = { $task } starts and then exits because { $image } cannot read what { $written_by } has written to { $copy }
data-lock-file-lost = { $task } is going to exit, because its predecessor removes their lock file when it stops
data-variable-missing = { $task } starts and then exits because it has no data yet and { $variable } is not set
data-disk-lost = { $task } loses { $data }: { $copy } is destroyed with the disk
data-removed = { $task } loses { $data }: { $copy } is removed
data-options-ignored = { $still ->
    [0] the options of the volume { $volume } have no effect for { $task }: on { $host } it has existed since { $since } with other ones
   *[other] the options of the volume { $volume } have no effect for { $task }: on { $host } it has existed since { $since } with other ones, and is still { $still }
  }
data-other-driver = { $task } asks for another driver, but the volume { $volume } exists on { $host } with the driver { $driver }; the simulation uses it as it is, where a real engine would report a conflict
data-not-shared = { $task } gets an empty local volume { $volume } on { $host }, not the shared one that { $other } has under this name: engines do not pass volumes on, so its options belong in the mount
data-other-event = something happens to the data of { $task } in { $copy }
data-predecessor = its predecessor
data-locked = { $task } starts and then exits because { $other } has locked { $copy }
data-two-writers-damage = { $task } and { $other } write to { $copy } at once, which damages the data
data-two-writers = { $task } starts while { $other } still runs, so two tasks can write to { $copy } at once
data-some-host = its host

## Proxies

proxy-took-any-network = { $sentence }, which it took because it could not find the one that is named (is the stack's prefix missing?)
proxy-drew-network = { $sentence }, which it picked at random because no label names one
proxy-cannot-poll = the proxy's last poll had failed ({ $obstacle })
proxy-polls-at-event = it polls at the next event, or at { $next }
proxy-each-stays = each stays until a poll, the last until { $next }
proxy-next-poll = its next poll after these requests is at { $next }
proxy-until-poll = that lasts until its next poll
proxy-lists-task-of-loop = { $proxy } still lists { $tasks }, which has ended; { $poll }
proxy-never-polls = it never asks again
proxy-lists-ended-tasks = { $proxy } still lists { $tasks }, which have ended; { $poll }
proxy-lists-ended-task = { $proxy } still lists { $tasks }, which ended at { $at }; { $poll }
proxy-behind-without-poll = behind { $proxy }, { $plain }; { $poll }
proxy-behind = behind { $proxy }, { $plain }
proxy-not-on-manager = its node is not a manager
proxy-no-leader = its manager finds no leader
proxy-no-engine = the engine does not answer
proxy-cannot-list = { $proxy } cannot list the services, because { $obstacle }
proxy-no-route = { $proxy } has no route for this host and path
proxy-no-entry-point = { $proxy } has no entry point on this port
proxy-no-task = { $service ->
    [0] { $proxy } found no running task
   *[other] { $proxy } found no running task of { $service }
  }
proxy-all-failed = { $service ->
    [0] { $proxy } leaves out all addresses, because each has just failed
   *[other] { $proxy } leaves out all addresses of { $service }, because each has just failed
  }
proxy-no-name = { $service ->
    [0] { $proxy } could not resolve the name
   *[other] { $proxy } could not resolve the name of { $service }
  }
proxy-no-name-at-start = { $proxy } cannot resolve "{ $name }" at its start: the real program exits and is restarted, and the simulated one refuses requests until the name resolves
proxy-labels-on-containers = { $service ->
    [0] { $proxy } does not see the labels on the containers: they belong under deploy.labels
   *[other] { $proxy } does not see the labels on the containers of { $service }: they belong under deploy.labels
  }
proxy-not-enabled = { $service ->
    [0] { $proxy } skips the service, which lacks the label traefik.enable=true
   *[other] { $proxy } skips { $service }, which lacks the label traefik.enable=true
  }
proxy-constrained = { $service ->
    [0] { $proxy } skips the service, whose labels do not meet its constraints
   *[other] { $proxy } skips { $service }, whose labels do not meet its constraints
  }
proxy-port-missing = { $service ->
    [0] { $proxy } skips the service: port is missing (the label traefik.http.services.{ $label }.loadbalancer.server.port)
   *[other] { $proxy } skips { $service }: port is missing (the label traefik.http.services.{ $label }.loadbalancer.server.port)
  }
proxy-both-spellings = { $service ->
    [0] { $proxy } skips the service: both Docker and Swarm labels are defined (keep only traefik.swarm.*)
   *[other] { $proxy } skips { $service }: both Docker and Swarm labels are defined (keep only traefik.swarm.*)
  }
proxy-invalid-value = { $name ->
    [0] { $service ->
        [0] { $proxy } cannot use a label
       *[other] { $proxy } cannot use a label of { $service }
      }
   *[other] { $service ->
        [0] { $proxy } cannot use "{ $name }"
       *[other] { $proxy } cannot use "{ $name }" of { $service }
      }
  }
proxy-router-conflict = { $name ->
    [0] { $service ->
        [0] { $proxy } drops the router: it is defined multiple times with different configurations
       *[other] { $proxy } drops the router of { $service }: it is defined multiple times with different configurations
      }
   *[other] { $service ->
        [0] { $proxy } drops the router "{ $name }": it is defined multiple times with different configurations
       *[other] { $proxy } drops the router "{ $name }" of { $service }: it is defined multiple times with different configurations
      }
  }
proxy-definition-conflict = { $service ->
    [0] { $name ->
        [0] { $proxy } drops a router: its service or middleware is defined multiple times with different configurations
       *[other] { $proxy } drops a router: "{ $name }" is defined multiple times with different configurations
      }
   *[other] { $name ->
        [0] { $proxy } drops a router of { $service }: its service or middleware is defined multiple times with different configurations
       *[other] { $proxy } drops a router of { $service }: "{ $name }" is defined multiple times with different configurations
      }
  }
proxy-ambiguous-service = { $name ->
    [0] { $service ->
        [0] { $proxy } drops a router: it must name one of several services
       *[other] { $proxy } drops a router of { $service }: it must name one of several services
      }
   *[other] { $service ->
        [0] { $proxy } drops the router "{ $name }": it must name one of several services
       *[other] { $proxy } drops the router "{ $name }" of { $service }: it must name one of several services
      }
  }
proxy-missing-reference = { $service ->
    [0] { $name ->
        [0] { $proxy } drops a router: its service, middleware or entry point does not exist
       *[other] { $proxy } drops a router: "{ $name }" does not exist
      }
   *[other] { $name ->
        [0] { $proxy } drops a router of { $service }: its service, middleware or entry point does not exist
       *[other] { $proxy } drops a router of { $service }: "{ $name }" does not exist
      }
  }
proxy-shared-service = { $service ->
    [0] { $name ->
        [0] { $proxy } mixes the tasks with those of another service: both use one name in traefik.http.services
       *[other] { $proxy } mixes the tasks with those of another service: both use the name "{ $name }" in traefik.http.services
      }
   *[other] { $name ->
        [0] { $proxy } mixes the tasks of { $service } with those of another service: both use one name in traefik.http.services
       *[other] { $proxy } mixes the tasks of { $service } with those of another service: both use the name "{ $name }" in traefik.http.services
      }
  }
proxy-unknown-network = { $name ->
    [0] { $service ->
        [0] { $proxy } could not find the network for the service, and takes any: is the stack's prefix missing?
       *[other] { $proxy } could not find the network for { $service }, and takes any: is the stack's prefix missing?
      }
   *[other] { $service ->
        [0] { $proxy } could not find a network named "{ $name }" for the service, and takes any: is the stack's prefix missing?
       *[other] { $proxy } could not find a network named "{ $name }" for { $service }, and takes any: is the stack's prefix missing?
      }
  }
proxy-unread-label = { $proxy } is Traefik { $version } and ignores the label { $label } of { $service }, which exists from { $first } on: write { $instead }
proxy-random-network = { $service ->
    [0] { $name ->
        [0] { $proxy } draws a network at each poll, and cannot use all: set the label traefik.swarm.network (traefik.docker.network before Traefik 3.2.2)
       *[other] { $proxy } draws a network at each poll, and cannot use "{ $name }": set the label traefik.swarm.network (traefik.docker.network before Traefik 3.2.2)
      }
   *[other] { $name ->
        [0] { $proxy } draws a network of { $service } at each poll, and cannot use all: set the label traefik.swarm.network (traefik.docker.network before Traefik 3.2.2)
       *[other] { $proxy } draws a network of { $service } at each poll, and cannot use "{ $name }": set the label traefik.swarm.network (traefik.docker.network before Traefik 3.2.2)
      }
  }
proxy-other-network = { $service ->
    [0] { $name ->
        [0] { $proxy } has no usable address: it cannot use that network
       *[other] { $proxy } has no usable address: it cannot use the network "{ $name }"
      }
   *[other] { $name ->
        [0] { $proxy } has no usable address of { $service }: it cannot use that network
       *[other] { $proxy } has no usable address of { $service }: it cannot use the network "{ $name }"
      }
  }
proxy-no-swarm-provider = { $proxy } only reads the labels of containers, which is not simulated, so requests may not fail in reality; those under deploy.labels need --providers.swarm (swarmMode in Traefik 2)
proxy-containers-not-simulated = { $service ->
    [0] { $proxy } may read the labels on the containers, which is not simulated, so requests may not fail in reality; the provider for Swarm only reads deploy.labels
   *[other] { $proxy } may read the labels on the containers of { $service }, which is not simulated, so requests may not fail in reality; the provider for Swarm only reads deploy.labels
  }
proxy-flag-removed = { $name ->
    [0] { $swarm ->
        [0] { $proxy } exits at its start: a flag has been removed in Traefik 3
       *[other] { $proxy } exits at its start: a flag has been removed in Traefik 3 (use --providers.swarm)
      }
   *[other] { $swarm ->
        [0] { $proxy } exits at its start: "{ $name }" has been removed in Traefik 3
       *[other] { $proxy } exits at its start: "{ $name }" has been removed in Traefik 3 (use --providers.swarm)
      }
  }
proxy-unknown-flag = { $name ->
    [0] { $proxy } exits at its start: its version does not know a flag
   *[other] { $proxy } exits at its start: its version does not know "{ $name }"
  }
proxy-port-taken = { $name ->
    [0] { $proxy } exits at its start: a flag needs port 8080, which an entry point has
   *[other] { $proxy } exits at its start: "{ $name }" needs port 8080, which an entry point has
  }
proxy-flag-too-new = { $name ->
    [0] { $proxy } exits at its start: Traefik 2 does not know a flag (use --providers.docker.swarmMode)
   *[other] { $proxy } exits at its start: Traefik 2 does not know "{ $name }" (use --providers.docker.swarmMode)
  }
proxy-unknown-label = { $service ->
    [0] { $name ->
        [0] { $proxy } skips the service: field not found in one of its labels
       *[other] { $proxy } skips the service: field not found in the label "{ $name }"
      }
   *[other] { $name ->
        [0] { $proxy } skips { $service }: field not found in one of its labels
       *[other] { $proxy } skips { $service }: field not found in the label "{ $name }"
      }
  }
proxy-missing-provider = { $service ->
    [0] { $name ->
        [0] { $proxy } drops a router: its service or middleware does not exist, because the provider after the @ does not run (labels are @swarm in Traefik 3, and @docker in Traefik 2)
       *[other] { $proxy } drops a router: "{ $name }" does not exist, because the provider after the @ does not run (labels are @swarm in Traefik 3, and @docker in Traefik 2)
      }
   *[other] { $name ->
        [0] { $proxy } drops a router of { $service }: its service or middleware does not exist, because the provider after the @ does not run (labels are @swarm in Traefik 3, and @docker in Traefik 2)
       *[other] { $proxy } drops a router of { $service }: "{ $name }" does not exist, because the provider after the @ does not run (labels are @swarm in Traefik 3, and @docker in Traefik 2)
      }
  }
proxy-no-socket = { $proxy } has no mount for { $path } and no other endpoint, so the real one gets no routes and answers 404; this run assumes the socket
proxy-configuration-folder = a file in { $path } of { $proxy } would replace its flags, and is not read: any entry point and provider is assumed to exist
proxy-no-provider = no flag of { $proxy } names a provider: the one for Swarm is assumed, with its defaults
proxy-configuration-file = the file { $name } of { $proxy } replaces its flags, and is not read: the provider for Swarm is assumed, with any entry point and a network that works
proxy-ignored = { $name ->
    [0] { $service ->
        [0] a setting is not simulated: { $proxy } forwards as without it
       *[other] a setting of { $service } is not simulated: { $proxy } forwards as without it
      }
   *[other] { $service ->
        [0] "{ $name }" is not simulated: { $proxy } forwards as without it
       *[other] "{ $name }" of { $service } is not simulated: { $proxy } forwards as without it
      }
  }
proxy-target-not-simulated = where { $proxy } sends them is not simulated, so they may not fail in reality
proxy-not-simulated = { $service ->
    [0] "{ $name }" is not simulated: requests to { $proxy } that depend on it count as failed
   *[other] "{ $name }" of { $service } is not simulated: requests to { $proxy } that depend on it count as failed
  }
proxy-finds = { $proxy } finds the tasks of { $names }
proxy-keeps-routes = its routes stay as they are
proxy-drops-routes = it drops its routes
proxy-gets-no-routes = it gets no new routes
proxy-lists-again = { $proxy } can list the services again
proxy-lists = { $listed ->
    [0] { $last ->
        [0] { $name } polls, and now lists no task of { $service }
       *[other] { $name } polls, and now lists no task of { $service } (later changes are left out)
      }
   *[other] { $last ->
        [0] { $name } polls, and now lists { $listed }
       *[other] { $name } polls, and now lists { $listed } (later changes are left out)
      }
  }

## `why`: the frame, and the chains of causes

why-heading = { $subject } at { $at }
why-earlier-reasons = { $hidden ->
    [one] { $hidden } earlier reason is not shown
   *[other] { $hidden } earlier reasons are not shown
  }
why-explain = `swarm-sim run` with `--explain { $name }` shows how the scheduler rated each node
why-earlier-lines = { $hidden ->
    [one] { $hidden } earlier line not shown
   *[other] { $hidden } earlier lines not shown
  }
why-no-events = no events so far
why-only-routine = its spec has not changed during the run
why-forgotten = { $forgotten } Counts, causes and numbers such as #2 leave them out; only ids stay the same.
why-in-short = In short
why-requests-fail = { $because ->
    [0] { $requests }: { $failure }
   *[other] { $requests } { $because }; at { $at }: { $failure }
  }
why-failing = { $until ->
    [0] requests from "{ $source }" are failing ({ $count } since { $since })
   *[other] requests from "{ $source }" were failing when it last sent any ({ $count } from { $since } to { $until })
  }
why-lists-ended = { $count ->
    [one] { $proxy } still routes to { $names }, which has ended
   *[other] { $proxy } still routes to { $names }, which have ended
  }
why-requests-wait = requests from "{ $source }" have been waiting for an answer since { $since } (at least { $count })
why-in-force = not yet repaired: the { $fault } at { $at }
why-effect-disk = no container can be created there
why-old-image = { $service } runs an older image than its tag, which was pushed again at { $at }
why-overloaded = { $caller ->
    [0] { $name } is overloaded: { $load }
   *[other] { $caller } depends on { $name }, which is overloaded: { $load }
  }
why-queues = { $caller ->
    [0] requests have queued up at { $name }: { $load }
   *[other] { $caller } depends on { $name }, where requests have queued up: { $load }
  }
why-load = utilization { $utilization } % and queue length { $length }, on average since { $since }
why-users-wait = requests from "{ $source }" are slow: { $details }
why-recently-late = { $late } of the { $sent } sent from { $start } to { $end } got a late answer
why-overdue = { $overdue ->
    [one] { $overdue } request in flight is already late
   *[other] { $overdue } requests in flight are already late
  }
why-latency = latency p50 { $median }, p90 { $high }
why-answers-late = { $answered ->
    [one] the only answer came late: { $latency }
   *[other] { $late } of { $answered } answers came late; over all answers, { $latency }
  }
why-slow-because = answers were slow between { $start } and { $end } { $because }
why-slow-period = p{ $percentile } latency was { $raised } instead of { $usual } from { $start } to { $end }
why-earlier-slow-periods = (earlier slow periods: { $hidden })
why-impact = Impact so far
why-available-time = availability { $share } of the time
why-available-requests = availability { $share } of requests: { $in_time } of { $total } answered in time
why-count-late = { $count } late
why-count-failed = { $count } failed
why-count-overdue = { $count } overdue
why-downtime = { $count ->
    [0] no downtime
    [one] downtime { $time }
   *[other] downtime { $time } in { $count } outages
  }
why-never-served = it has never served, and has waited { $time } for its first replica
why-not-started-again = it has not served since it was started again { $time } ago
why-is-well = nothing is wrong with { $name } now: { $state }
why-is-untested = no problem with { $name } is known now: { $state }, but no recent requests show that it answers
why-calls = { $name } calls { $other }, and { $state }
why-left-out = { $name } still has an earlier spec: updates of a global service skip paused nodes
why-unused-port = a published port of { $name } leads to port { $port }, on which its program does not listen
why-calls-without-network = { $name } calls { $other }, but they share no network
why-state-down = no replica of { $name } serves
why-state-partial = { $count ->
    [one] only { $count } of the { $wanted } replicas of { $name } serves
   *[other] only { $count } of the { $wanted } replicas of { $name } serve
  }
why-state-complete = { $count ->
    [one] the replica of { $name } runs
   *[other] the { $count } replicas of { $name } run
  }
why-state-updating = its update has not finished
why-state-rolling-back = its rollback has not finished
why-state-paused = its update is paused until you update again or roll back
why-state-doomed = { $name } will end as its predecessor did at { $at }, { $because }
why-state-sickening = the health checks of { $name } fail from { $at } on, so it will be stopped as unhealthy
why-state-listing = { $sentence }; `docker service ls` also counts old tasks, and shows { $shown }/{ $desired }
why-state-unmanaged = the container of { $name } runs on without a task since `docker restart`, and gets no requests
why-state-no-fault = { $clause } and has no fault of its own
why-state-answered = { $late ->
    [0] its latest requests were answered
   *[other] its latest requests were answered, { $late } of them late
  }
why-state-starting = the program of { $name } is starting, and will listen from { $at }
why-state-removed = { $at ->
    [0] { $name } has been removed
   *[other] { $name } was removed at { $at }
  }
why-state-job = { $total ->
    [0] the job { $name } has { $completed } completed and { $running } running
   *[other] the job { $name } has not finished: { $completed } of { $total } completed, { $running } running
  }
why-state-job-done = the job { $name } has finished: { $completed } of { $total } completed
why-state-no-session = its engine runs, but is not connected to the leader
why-state-down-at-start = it has been so from the start, for an unknown reason: check its power, its engine, port 2377, its address and its certificate
why-state-rolled-back = { $state }, after a rollback of its last update
why-state-rollback-paused = its rollback is paused
why-state-task = { $serves ->
    [0] { $name } does not serve
   *[other] { $name } runs
  }
why-state-node = { $is_stale ->
    [0] { $name } is { $state }
   *[other] { $name } is still listed as { $state }
  }
why-state-unavailable = { $clause }; it is { $availability }, so it gets no new tasks
why-state-rejoined = its host has joined again as { $latest }
why-state-left = it left the swarm at { $at }
why-state-lost-disk = it lost its disk at { $at }, and has to join the swarm again
why-state-new-address = it has not reached the leader since it got a new address at { $at }
why-state-managers-moved = it has not reached the leader since the managers got new addresses at { $at }
why-has-recovered = { $name } works now: { $state }
why-earlier = earlier, { $cost }
why-service-is-well = { $count ->
    [one] its replica serves
   *[other] its { $count } replicas serve
  }
why-task-is-well = it runs and serves
why-node-is-well = it is Ready, and has no fault
why-why = Why
why-now = Right now
why-history = What happened
why-causes = Causes of the last event
why-task = { $name }, task { $id }
why-service = service { $name }
why-node = node { $name }
why-host = host { $name }
why-traffic = traffic { $name }
why-managers = the managers
why-other-commands = one of { $count } commands in its list; see also { $others }
why-other-tasks = one of { $count } tasks named { $name }; see also { $others }
why-command = command "{ $name }"
why-answered = { $name } is answered after { $took }; { $end }
why-more-causes = { $count ->
    [one] { $count } more cause not shown
   *[other] { $count } more causes not shown
  }
why-because-of = because of the { $clause }
why-heartbeats-stopped = { $sentence }: its heartbeats stopped { $because }
why-ultimately = { $sentence }, and so on, ultimately { $because }
why-replaced = { $count ->
    [one] { $first ->
        [0] { $names } was replaced at { $last }
       *[other] { $names } was replaced between { $first } and { $last }
      }
   *[other] { $first ->
        [0] { $names } were replaced at { $last }
       *[other] { $names } were replaced between { $first } and { $last }
      }
  }
why-unchanged = the spec was unchanged
why-late-effect = it still took effect at { $at }
why-no-effect = this had no effect on { $names }
why-was-answered = it was answered at { $at }, after { $took }
why-failed = it failed at { $at }, after { $took }, with exit code { $exit }{ $obstacle }: { $errors }
why-client-waits = its client is still waiting
why-client-waited = its client waited until { $at }
why-client-failed = its client waited until { $at } and failed with exit code 1: { $text }
why-client-lost = its client died with its host at { $at }
why-was-run = `{ $line }` was run on { $host } at { $at }
why-marked-for-removal = { $name } was marked for removal at { $at }
why-warning = at { $at }, { $sentence }
why-no-replicas = { $node } runs no replicas: none has been placed since it became available at { $at }, and Swarm does not move running tasks to balance its nodes

## `why`: what a subject is waiting for

why-view-is-stale = there is no leader, so the managers change nothing and their view may be out of date
why-more-slots = { $hidden ->
    [one] { $hidden } more slot is not shown
   *[other] { $hidden } more slots are not shown
  }
why-update-waits-for-delayed = { $condition ->
    [0] the update waits for { $name }, which is about to start
   *[other] the update waits for { $name }, which starts when { $condition }
  }
why-starts-when = { $condition ->
    [0] { $name } is about to start
   *[other] { $name } starts when { $condition }
  }
why-replaced-when = { $condition ->
    [0] { $name } could not start, and is about to be replaced
   *[other] { $name } could not start, and is replaced when { $condition }
  }
why-node-has-old = { $old ->
    [one] { $sentence }, besides { $old } old one that should stop
   *[other] { $sentence }, besides { $old } old ones that should stop
  }
why-node-has-gone = { $gone ->
    [one] { $sentence }; the managers do not know yet that { $gone } container is gone
   *[other] { $sentence }; the managers do not know yet that { $gone } containers are gone
  }
why-node-has-replaced = { $left ->
    [one] { $sentence }; { $left } container that the managers have replaced is still running
   *[other] { $sentence }; { $left } containers that the managers have replaced are still running
  }
why-client-awaits-answer = its client waits for an answer
why-client-awaits-service = { $shown ->
    [0] its client has waited for { $name } since { $since }
   *[other] its client has waited for { $name } since { $since } and shows `{ $shown }`
  }
why-client-keeps-waiting = its client will keep waiting until a command changes { $name }
why-update-paused = the update is paused until you run `docker service update` or `docker service rollback`
why-job-completed = { $completed ->
    [one] { $completed } task has completed
   *[other] { $completed } tasks have completed
  }
why-listed-running = { $desired ->
    [one] { $running } of { $desired } task is listed as running
   *[other] { $running } of { $desired } tasks are listed as running
  }
why-update-saves = the update is saving its status
why-update-all-slots = the update processes all slots at once
why-update-one-slot = the update processes one slot at a time
why-update-some-slots = the update processes { $parallelism } slots at a time
why-update-drains = the update starts no more slots and waits for those in progress
why-update-monitors = the update monitors its tasks for failures until { $until }
why-update-progress = { $slots ->
    [one] { $failures ->
        [one] { $doing }: { $slots_done } of { $slots } slot done, { $failures } failure counted
       *[other] { $doing }: { $slots_done } of { $slots } slot done, { $failures } failures counted
      }
   *[other] { $failures ->
        [one] { $doing }: { $slots_done } of { $slots } slots done, { $failures } failure counted
       *[other] { $doing }: { $slots_done } of { $slots } slots done, { $failures } failures counted
      }
  }
why-update-commits = the update waits until its change is committed
why-update-waits-for-start = the update waits for the start of { $name }
why-update-waits-for-run = the update waits for { $name } to run, without a timeout; { $state }
why-update-waits-forever = the update waits forever for { $name } to run, which was deleted
why-update-delays = the update pauses until { $until } before the next slot
why-delay-over = its restart delay is over at { $until }
why-old-stopped = { $on ->
    [0] the old { $name } has stopped, at { $until } at the latest
   *[other] the old { $name } on { $on } has stopped, at { $until } at the latest
  }
why-in-history = { $name } has ended and is kept in the task history
why-dropped = { $name } found no node, and the scheduler dropped it because its service had a newer spec: it waits until `docker service update --force` replaces it or another leader takes over
why-awaits-allocation = { $since ->
    [0] { $name } has waited for { $what }
   *[other] { $name } has waited since { $since } for { $what }
  }
why-awaits-scheduler = { $name } waits for the scheduler
why-awaits-node = { $since ->
    [0] { $name } has waited for a node: { $problem }
   *[other] { $name } has waited for a node since { $since }: { $problem }
  }
why-awaits-report = { $name } stays { $state } until { $on } returns and reports its state
why-listed-but-over = { $stops ->
    [0] { $lost ->
        [0] { $name } is still listed as { $state } on { $on }, but its container ended at { $at }
       *[other] { $name } is still listed as { $state } on { $on }, but its container was lost at { $at }
      }
   *[other] { $lost ->
        [0] { $name } is still listed as { $state } on { $on } and was told to stop, but its container ended at { $at }
       *[other] { $name } is still listed as { $state } on { $on } and was told to stop, but its container was lost at { $at }
      }
  }
why-task-state = { $stops ->
    [0] { $name } is { $state } on { $on }
   *[other] { $name } is { $state } on { $on } and was told to stop
  }
why-awaits-attachment = { $name } waits until { $on } has an address on { $network }, and is rejected after 30 s without one
why-pulling = { $name } has been pulling its image on { $on } since { $at }
why-awaits-health = { $name } has run on { $on } since { $at }, but has not passed its health check: until then it gets no requests, and DNS does not list it
why-needs-endpoint = a published port or a virtual IP for its service
why-needs-allocator = the allocator
why-needs-address = a free address on { $names }
why-needs-own-subnet = the network { $name }, whose subnet { $address }/{ $prefix_bits } overlaps that of { $other }
why-needs-subnet = the network { $name }, which has no subnet yet
why-node-state = { $running ->
    [one] { $name } is { $state }, with { $running } task listed as running
   *[other] { $name } is { $state }, with { $running } tasks listed as running
  }
why-promoting = { $name } is being promoted to manager
why-demoted-later = { $name } will be demoted as soon as there is another manager
why-demoting = { $name } is being demoted: every 5 s, the leader tries to remove it from the Raft cluster, which needs a quorum without it
why-node-paused = { $name } has no task on { $on }: { $on } is paused
why-long-history = { $name } keeps up to { $count } tasks per replica instead of { $usual }: one more than its restart policy allows attempts
why-old-listed = the old { $name } is still listed as running
why-old-on-down-node = the old { $name } on { $on } is still listed as running: { $on } is Down and cannot report its state
why-old-stopping = the old { $name } on { $on } was told to stop and has not ended yet
why-task-with-image = { $on ->
    [0] { $name } with { $image }
   *[other] { $name } with { $image } on { $on }
  }
why-old-not-removed = the update has not removed the old one yet
why-paused-removes-nothing = a paused update removes nothing
why-superseded = the update that started the newest one was superseded before it removed the others
why-job-doubled = the managers have created more than one for this replica of the job
why-several = { $count ->
    [one] { $name } has { $count } task that should run, { $images }: { $why }
   *[other] { $name } has { $count } tasks that should run, { $images }: { $why }
  }
why-node-unavailable = { $ended } and is not replaced: { $on } is { $obstacle }
why-node-unsuitable = { $ended } and is not replaced: { $on } does not meet the constraints
why-not-updated = { $ended }; the update has not replaced it yet
why-restart-never = its restart condition is `none`
why-restart-on-failure = its restart condition is `on-failure`, and exit code 0 is not a failure
why-attempts-used = its restart policy allows { $allowed } { $allowed ->
    [one] attempt
   *[other] attempts
  }{ $window ->
    [0] {""}
   *[other] {" "}within { $window }
  }, and the leader has counted { $used }
why-not-replaced = { $ended } and is not replaced: { $rule }
why-no-matching-node = { $name } has no tasks: no node meets its constraints
why-no-available-node = { $name } has no tasks: no node that meets its constraints is ready and active
why-scaled-to-zero = { $name } has no tasks: it is scaled to 0
why-failures-in-all = in the whole run, { $total } tasks of { $name } have failed
why-last-error = the last: { $detail }
why-no-attempt-limit = without a limit of attempts
why-attempt-limit = { $attempts ->
    [one] { $window ->
        [0] up to { $attempts } attempt
       *[other] up to { $attempts } attempt within { $window }
      }
   *[other] { $window ->
        [0] up to { $attempts } attempts
       *[other] up to { $attempts } attempts within { $window }
      }
  }
why-crash-loop = { $count ->
    [one] { $names } is in a crash loop: { $failed } of its tasks have failed since { $since } ({ $detail }), and the restart policy replaces each after { $delay }, { $limit }{ $total }
   *[other] { $names } are in a crash loop: { $failed } of their tasks have failed since { $since } ({ $detail }), and the restart policy replaces each after { $delay }, { $limit }{ $total }
  }
why-restart-loop = { $count ->
    [one] { $names } is in a restart loop: { $ended } of its
   *[other] { $names } are in a restart loop: { $ended } of their
  } tasks { $unhealthy ->
    [0] have exited with code 0
   *[other] were stopped as unhealthy
  } since { $since }, and the restart policy replaces each after { $delay }, { $limit }

## `why`: the managers

why-managers-up = { $up ->
    [one] { $all ->
        [one] { $up } of { $all } manager is up, and a quorum needs { $needed }
       *[other] { $up } of { $all } managers is up, and a quorum needs { $needed }
      }
   *[other] { $all ->
        [one] { $up } of { $all } manager is up, and a quorum needs { $needed }
       *[other] { $up } of { $all } managers are up, and a quorum needs { $needed }
      }
  }
why-had-no-quorum = { $up ->
    [one] { $all ->
        [one] the swarm had no quorum when the command ran: { $up } of { $all } manager was up, and a quorum needs { $needed }
       *[other] the swarm had no quorum when the command ran: { $up } of { $all } managers was up, and a quorum needs { $needed }
      }
   *[other] { $all ->
        [one] the swarm had no quorum when the command ran: { $up } of { $all } manager was up, and a quorum needs { $needed }
       *[other] the swarm had no quorum when the command ran: { $up } of { $all } managers were up, and a quorum needs { $needed }
      }
  }
why-managers-down = { $count ->
    [one] { $names } is down
   *[other] { $names } are down
  }
why-managers-absent = { $count ->
    [one] { $names } counts as a member but runs no manager
   *[other] { $names } count as members but run no managers
  }
why-autolock = with autolock, a restarted manager waits for `docker swarm unlock`
why-no-swarm = there is no swarm: no host is a manager
why-leader = { $leader } is the leader: { $count }
why-leader-with-quorum = { $leader } is the leader: { $count }; it is cut off from { $unreached }, but still reaches a quorum
why-leader-cut-off = { $leader } still acts as the leader, but cannot commit anything: { $count }; it is cut off from { $unreached }
why-leader-without-quorum = { $leader } still acts as the leader, but cannot commit anything: { $count }
why-no-leader-yet = there is no leader yet: { $count }
why-no-election = there is no leader, and none can be elected: { $count }
why-no-election-apart = there is no leader, and none can be elected: { $count }, but too few of them reach each other
why-manager-moved = { $name } has a new address, and the other nodes still look for it at the old one
why-managers-apart = the managers of a quorum must reach each other, which not all can do reliably { $causes }
why-wait-for-managers = { $more ->
    [0] { $missing ->
        [one] nothing can change until { $missing } manager returns; running containers are not affected
       *[other] nothing can change until { $missing } managers return; running containers are not affected
      }
   *[other] { $missing ->
        [one] nothing can change until { $missing } more manager returns; running containers are not affected
       *[other] nothing can change until { $missing } more managers return; running containers are not affected
      }
  }
why-force-new-cluster = { $wait }. Only if the others are lost for good, back up /var/lib/docker/swarm and run `docker swarm init --force-new-cluster` on { $host }: that loses changes which { $host } has not received, and splits the swarm if the others come back
why-managers-gone = waiting does not help, because too many managers cannot come back: back up /var/lib/docker/swarm and run `docker swarm init --force-new-cluster` on { $host }, which loses changes that { $host } has not received

## `why`: obstacles, commands, updates and requests

why-new-tasks = new tasks of { $service }
why-file = the { $noun } { $name } (id { $id })
why-object = the { $kind } { $name }
why-no-longer-exists = { $object } no longer exists
why-failed-start = { $name } could not start on { $nodes } at { $at }: { $error }
why-failed-starts = { $count } tasks of { $service } could not start on { $nodes }, the last at { $at }: { $error }
why-cannot-start = { $tasks } cannot start: { $fate }
why-refers-to-id = { $exists ->
    [0] the spec refers to that id, so a new { $noun } of the same name would not help until the service is updated with `--{ $noun }-rm` and `--{ $noun }-add`
   *[other] the spec refers to that id, so a new { $noun } of the same name does not help until the service is updated with `--{ $noun }-rm` and `--{ $noun }-add`
  }
why-no-cluster-volume = { $name } cannot be scheduled: it mounts the cluster volume { $volume }, which does not exist
why-create-cluster-volume = a service never creates such a volume: that takes `docker volume create` with a CSI plugin, which is not simulated
why-no-node = { $name } cannot be scheduled: { $filters }
why-fails-filter = { $count ->
    [one] { $names } fails the filter "{ $filter }" ({ $example }{ $detail })
   *[other] { $names } fail the filter "{ $filter }" ({ $example }{ $detail })
  }
why-image-elsewhere = { $count ->
    [one] { $having } has the image { $image }, but { $lacking } could not pull it: nodes do not share images, so push it to a registry
   *[other] { $having } have the image { $image }, but { $lacking } could not pull it: nodes do not share images, so push it to a registry
  }
why-last-command-failed = the last command for { $name }, `{ $line }` at { $at }, failed: { $error }
why-immutable = the { $kind } { $name } exists with other content, and the content of a { $kind } cannot change: give it a new name, such as `name: { $name }_v2` in a stack file of version 3.5 or later, and deploy again
why-removed-by = { $object } was removed by `{ $line }` at { $at }
why-created-later = { $object } did not exist yet: `{ $line }` at { $at } created it
why-own-volumes = `docker volume` only knows the volumes of the host on which it is run
why-volume-elsewhere = the volume { $name } existed on { $hosts }, but `docker volume` only knows the volumes of the host on which it is run: choose the host with `on`
why-volume-in-use = the volume { $name } was still used by { $tasks }: a container holds its volumes until it is removed, also while it stops and after it has ended
why-task-of-update = { $name } ended at { $at }: { $sentence }
why-action-pause = its failure action is `pause`, so it was not rolled back
why-no-rollback = so it was not rolled back
why-slow-start = its program takes { $needed } to listen, but its health check allows only { $allowed } (`--health-start-period`)
why-old-keeps-place = with `start-first`, the old { $name } keeps its place until the new task runs
why-incidents = Problems and warnings so far
why-recoveries = Where the time went
why-more-recoveries = (shorter recoveries: { $hidden })
why-counts-none = with the failure action `continue` it counts none
why-counts-later = it checks for new failures only after the slots in progress are done, and counts only tasks that it created itself and still monitors
why-counts-own = it counts only tasks that it created itself and still monitors
why-uncounted = { $failed ->
    [one] { $failed } task has failed since the update began, but { $rule }
   *[other] { $failed } tasks have failed since the update began, but { $rule }
  }
why-requests-failed = { $sent ->
    [one] { $share ->
        [0] { $failed } of { $sent } request failed
       *[other] { $failed } of { $sent } request failed, { $share } of them
      }
   *[other] { $share ->
        [0] { $failed } of { $sent } requests failed
       *[other] { $failed } of { $sent } requests failed, { $share } of them
      }
  }
why-main-loss = { $because ->
    [0] { $most ->
        [0] { $total }: { $failure }
       *[other] { $total }; most often: { $failure }
      }
   *[other] { $most ->
        [0] { $total } { $because }: { $failure }
       *[other] { $total } { $because }; most often: { $failure }
      }
  }
why-answers-from = the answers came from { $tasks }
why-stale-backend = { $host } still sends connections to { $task }
why-nothing-sent-yet = no request has been sent yet
why-requests = { $sent ->
    [one] { $open ->
        [0] { $sent } request was sent to { $service }: { $answered } answered, { $failed } failed
       *[other] { $sent } request was sent to { $service }: { $answered } answered, { $failed } failed, { $open } in flight
      }
   *[other] { $open ->
        [0] { $sent } requests were sent to { $service }: { $answered } answered, { $failed } failed
       *[other] { $sent } requests were sent to { $service }: { $answered } answered, { $failed } failed, { $open } in flight
      }
  }
why-no-sender = nothing was sent: there is no service { $service }
why-sender-removed = nothing was sent: the service { $service } has been removed
why-sender-not-running = nothing was sent: no task of { $service } was running
why-waits-a-minute = { $grace ->
    [0] Swarm waits only 60 s for an old task to stop
   *[other] Swarm waits only 60 s for an old task to stop, whatever its stop grace period ({ $grace })
  }
why-overlap = { $until ->
    [0] { $mount ->
        [0] { $old_name } and { $new } have run at the same time since { $since }: { $reason }
       *[other] { $old_name } and { $new } have run at the same time since { $since }: { $reason }; both can write to { $mount }
      }
   *[other] { $mount ->
        [0] { $old_name } and { $new } ran at the same time from { $since } to { $until }: { $reason }
       *[other] { $old_name } and { $new } ran at the same time from { $since } to { $until }: { $reason }; both can write to { $mount }
      }
  }
why-mount-of-each-node = { $mount } (each node has its own, unless the storage is shared)
why-outlived-node = { $because ->
    [0] the managers marked { $node } as Down and replaced { $old }, but its container kept running
   *[other] the managers marked { $node } as Down { $because } and replaced { $old }, but its container kept running
  }
why-hanging = { $count ->
    [one] { $over ->
        [0] { $names } has been hanging since { $first }
       *[other] { $names } hung from { $first } until its container ended
      }
   *[other] { $over ->
        [0] { $names } are hanging, the first since { $first }
       *[other] { $names } hung until their containers ended, the first from { $first }
      }
  }
why-hangs = { $state }: from { $after } after its start, the program of the image { $image } accepts connections but never answers (`hangs_after`)
why-hang-unnoticed = { $count ->
    [one] { $sentence }; without a health check, Swarm does not replace it
   *[other] { $sentence }; without a health check, Swarm does not replace them
  }

## `why`: needs, addresses and aliases

why-needs = { $client } needs { $need }
why-held-back = { $service } is held back by { $root }: { $needs }
why-provider-removed = { $name } has been removed
why-provider-without-replicas = { $name } has no replicas
why-depends = { $service } needs { $need }, and so depends on { $member }, which cannot start
why-deadlock = { $health ->
    [0] since { $since }, { $sentence }. Restarts do not help: one of these needs has to go
   *[other] since { $since }, { $sentence }. Restarts do not help: one of these needs has to go, or a health check should ask only its own container
  }
why-nodes = { $count ->
    [one] { $count } node
   *[other] { $count } nodes
  }
why-virtual-ips = { $count ->
    [one] { $count } virtual IP
   *[other] { $count } virtual IPs
  }
why-tasks = { $count ->
    [one] { $count } task
   *[other] { $count } tasks
  }
why-subnet-full = { $count ->
    [one] { $usable ->
        [one] { $holders ->
            [0] the subnet { $subnets } of the network { $network } is used up: there is { $usable } usable address
           *[other] the subnet { $subnets } of the network { $network } is used up: there is { $usable } usable address, taken by { $holders }
          }
       *[other] { $holders ->
            [0] the subnet { $subnets } of the network { $network } is used up: there are { $usable } usable addresses
           *[other] the subnet { $subnets } of the network { $network } is used up: there are { $usable } usable addresses, taken by { $holders }
          }
      }
   *[other] { $usable ->
        [one] { $holders ->
            [0] the subnets { $subnets } of the network { $network } are used up: there is { $usable } usable address
           *[other] the subnets { $subnets } of the network { $network } are used up: there is { $usable } usable address, taken by { $holders }
          }
       *[other] { $holders ->
            [0] the subnets { $subnets } of the network { $network } are used up: there are { $usable } usable addresses
           *[other] the subnets { $subnets } of the network { $network } are used up: there are { $usable } usable addresses, taken by { $holders }
          }
      }
  }
why-pool-empty = { $count ->
    [one] the network { $network } gets no subnet: the address pool { $pools } is used up by { $holders }; create it with a `--subnet` from another range
   *[other] the network { $network } gets no subnet: the address pools { $pools } are used up by { $holders }; create it with a `--subnet` from another range
  }
why-alias-answered = { $service } answered { $count }
why-alias-shares = of these requests, { $shares }
why-alias = on the network { $network }, the name { $name } belongs to { $count } services, { $services }: a client can reach any of them, unless it uses a name that only one has

## Expectations. Their conditions repeat the keys of the file

expect-text = { $when }, { $subject }: { $conditions }
expect-at = at { $time }
expect-by = by { $time }
expect-between = between { $first } and { $last }
expect-always = always from { $first } to { $last }
expect-never = never from { $first } to { $last }
expect-sometimes = sometimes from { $first } to { $last }
expect-over = over { $first } to { $last }
expect-at-end = at the end
expect-service = service { $name }
expect-node = node { $name }
expect-task = task { $name }
expect-cluster = cluster
expect-containers = containers with { $label }
    .on = containers with { $label } on { $host }
expect-command = command { $name }
expect-traffic = traffic { $name }
expect-succeeds = succeeds
expect-waits = waits
expect-fails = fails
expect-fails-with = fails with { $part }
expect-prints = prints { $parts }
expect-error-with = error with { $part }
expect-at-most = at most { $max }
expect-at-least = at least { $min }

## What expectations have seen

seen-since = since { $at }
seen-first = first at { $at }
seen-at = { $seen } at { $at }
seen-once = saw { $seen } at { $at }
seen-ever-since = { $seen } since { $at }
seen-too-early = already true since { $at }
seen-always = always true
seen-never = never true
seen-ended = the run ended at { $at }
seen-property = { $name } { $value }
seen-other-property = expected { $name } { $expected }, saw { $value }
seen-other-count = { $count ->
    [0] expected { $expected }, saw none
   *[other] expected { $expected }, saw { $count }
  }
seen-other-groups = expected { $expected }, saw { $counts }
seen-in-group = { $count } in { $name }
    .unavailable = { $count } in { $name } (down, drained or paused)
seen-unfit-replicas = { $counts } (no placement can do that with replicas set to { $replicas })
seen-more-groups = { $count } more groups
seen-no-group = the constraints of { $service } allow no node
    .label = no node that { $service } may use has the label { $label }
expect-per = { $condition } per { $per }
seen-none-of = no { $noun }
seen-exactly = { $min } { $noun }
seen-at-most = at most { $max } { $noun }
seen-at-least = at least { $min } { $noun }
seen-range = { $min } to { $max } { $noun }
seen-none = none
seen-containing = containing { $part }
seen-latency = { $key } latency
seen-no-latency = no { $latency }, because no request was answered
seen-of-requests = { $count } of { $total } requests
seen-not-in-time = { $count } of { $total } requests failed or late
seen-of-time = measured by uptime, down for { $down }
seen-budget = { $percent } % of the error budget
seen-startup = not counting { $time } until its first replica
seen-overdue = { $count } late and still in flight
seen-unanswered = not counting { $count } of { $total } requests without a response
seen-no-request = no request was sent
seen-all-in-flight = all requests are still in flight
seen-never-served = no replica of { $name } served in that time
seen-job-without-uptime = { $name } is a job, which has no uptime
seen-no-service = there is no service { $name }
seen-exit = it exited with code { $exit } and printed { $output }
seen-printed = it printed { $output }
count-running = { $count ->
    [one] task listed as running
   *[other] tasks listed as running
  }
count-alive = { $count ->
    [one] task alive
   *[other] tasks alive
  }
count-containers = { $count ->
    [one] container alive
   *[other] containers alive
  }
count-late = { $count ->
    [one] late request
   *[other] late requests
  }
count-completed = { $count ->
    [one] completed task
   *[other] completed tasks
  }
count-pending = { $count ->
    [one] pending task
   *[other] pending tasks
  }
count-tasks = { $count ->
    [one] task
   *[other] tasks
  }
count-ready = { $count ->
    [one] Ready node
   *[other] Ready nodes
  }
count-sent = { $count ->
    [one] sent request
   *[other] sent requests
  }
count-answered = { $count ->
    [one] answered request
   *[other] answered requests
  }
count-failed = { $count ->
    [one] failed request
   *[other] failed requests
  }
count-retries = { $count ->
    [one] retry
   *[other] retries
  }
count-answering = { $count ->
    [one] answering task
   *[other] answering tasks
  }
count-refused = { $count ->
    [one] refused request
   *[other] refused requests
  }
count-black-hole = { $count ->
    [one] request lost in a black hole
   *[other] requests lost in a black hole
  }
count-reset = { $count ->
    [one] reset request
   *[other] reset requests
  }
count-timeout = { $count ->
    [one] timed-out request
   *[other] timed-out requests
  }
count-entry-down = { $count ->
    [one] request to a dead node
   *[other] requests to a dead node
  }
count-unresolved = { $count ->
    [one] unresolved request
   *[other] unresolved requests
  }
property-data = data
property-replicas = replicas
property-update-status = update status
property-status = status
property-availability = availability
property-manager-status = manager status
property-state = state
property-desired-state = desired state
property-node = node
property-error = error
property-leader = leader
seen-no-task = there is no such task
seen-no-manager = no manager is running
seen-no-node = there is no such node
seen-no-answer-yet = no answer yet
seen-still-waiting = it was answered, but its client is still waiting
seen-client-lost = the client died with its host
seen-succeeded = it succeeded
seen-failed = it failed
seen-did = it did
seen-not-started = it has not started
seen-no-answer = it has no answer
seen-waiting = its client is waiting
seen-no-data = none: it has no volume of its own, and its image has no `data`
seen-no-data-yet = none yet

## What a run has not tested

untested-section = Not tested
untested-none = Nothing was found: no input without effect, and no expectation that passed without evidence.
untested-count = { $count ->
    [one] 1 item was not tested
   *[other] { $count } items were not tested
    }
untested-more = and { $count } more: `run --details` lists all
untested-did-you-mean = Did you mean `{ $similar }`?
untested-image = no service or container used the image `{ $image }`
    .fix = Write the image as a service names it, or remove the entry.
    .others = Correct or remove the entry. The run used: { $images }.
untested-image-shadowed = the entry for `{ $image }` never applied, because another entry takes precedence
    .fix = Move its keys to the other entry for this image, which does not inherit them.
untested-image-on-host = { $host } never used the image `{ $image }`
    .fix = Name a host that gets a task, or put a task on { $host } with a constraint or more replicas.
untested-fault = this fault had no effect: { $reason }
    .reboot = `restart` only starts a host that is down. To end an earlier fault, give that one a `for`. For a reboot, write `{ $fault }`.
    .task = Name a replica that exists, at a time when its container runs.
    .manager = Name a manager: only the Raft log waits for the disk.
    .repair = A repair must name the same hosts, zones or registry as an earlier fault. Or give that fault a `for`.
    .link = Check its two sides and its amount, or end the earlier fault of this link first.
    .overlap = Name another host, or end the earlier fault first.
untested-no-leader = no manager was the leader
    .fix = Move it to a time after the election, or name a host.
untested-no-host = { $task } had no container
    .fix = Move it to a time at which that task runs, or name a host.
untested-disk-not-full = the disk was not full
untested-push = nothing asked for `{ $image }` after the push
    .fix = Push a tag that a service uses, before an update or a restart of that service.
untested-registry = no image comes from the registry `{ $registry }`
    .fix = Name a registry that the images come from: { $registries }.
untested-registry-idle = nothing asked for an image of `{ $registry }` while it lasted
    .fix = Let it cover the moment of a deployment or of a new task. It does not interrupt pulls that have begun.
untested-registry-well = the registry `{ $registry }` had no fault
untested-process = this failure process caused no failure before the end of the run
    .fix = Increase `until`, or try many seeds with `sweep`.
untested-command = a docker command failed: { $error }
    .fix = If that is the point of the scenario, give the command an `id` and expect that it `fails`. Otherwise correct what its error names.
    .script = Correct the command. If it is meant to fail, add `|| true`.
untested-spread = { $service } is spread over `{ $key }`, but no node had such a label
    .fix = Swarm only spreads over `node.labels.NAME` and `engine.labels.NAME`.
untested-constraint = the constraint `{ $constraint }` of { $service } excluded no node
    .fix = The nodes have: { $values }. Correct the value, add such a node, or give the entry `allow_no_effect: true`.
untested-label = no constraint or preference read `{ $key }` of { $host }
    .fix = A service asks for `{ $key }`. If that is the same label, correct one of the two spellings.
    .add = Give hosts the label: `{ $example }`. The `zone` of a host is not a label.
untested-platform = { $host } has the unknown platform `{ $platform }`
    .fix = Write it as `docker node inspect` does, such as `linux/x86_64` or `linux/aarch64`.
untested-parameter = nothing in the run depends on the parameter `{ $name }`
    .fix = Write `{ $reference }` where its value belongs, or remove it.
untested-undefined = `{ $reference }` is neither a parameter nor a variable, so it was empty
    .fix = Add it to `params`.
untested-silent = the traffic source { $source } sent no request
    .fix = Start it earlier, let it last longer, or raise its rate.
    .sender = Only running tasks of { $service } send: check that it has some in that time.
untested-other-service = the requests of { $source } to port { $port } were answered by { $other }, and not by { $service }
    .fix = In `to`, write a port that { $service } publishes.
untested-curve = { $source } sent for { $played }, so { $count } of the { $all } points of its `rates` were not reached
    .fix = Times count from the start of the source: let it send for { $last }, or move the points.
untested-missed-faults = the last traffic source for { $service } ended at { $at }, so its availability misses { $count ->
    [one] 1 later fault
   *[other] { $count } later faults
    }
untested-expectation = this expectation passed without evidence: { $reason }
untested-not-reached = the run ended at { $at }, before this expectation{ $count ->
    [0] {""}
   *[other] {" "}and { $count } more
    }
    .fix = Leave out `--until`.
untested-too-early = the last traffic source for { $service } ended at { $at }, before the fault at { $then }
    .stop = the last traffic source for { $service } ended at { $at }, before a task of { $stopped } stopped at { $then }
    .fix = Let the traffic last longer, or limit the expectation to the time before with `at` or `over`.
untested-never-answered = no request of its source was ever answered
    .fix = Check the name and the port in `to`, or also expect a number of `ok` requests.
untested-same-spec = this update did not change the spec, because { $service } already had these values
    .fix = Give it another value, such as a new tag, or add `--force` to replace its tasks.
controller-title = Requests of { $name } on { $host }
controller-ok = ok
controller-error = error: { $error }
controller-no-answer = no answer
controller-refused = the engine does not run
controller-unreachable = timed out, because the host cannot be reached
controller-answer-lost = it arrives, but no answer comes back
controller-kill = the controller is killed just before it
controller-fail = it fails with an error
controller-lose-answer = it is handled, but its answer is lost
controller-kill-after = it is handled, and then the controller is killed
controller-change = another client changes a label of the object first
controller-pause = the controller stalls for { $time } before it
controller-crash = its host loses power just before, for { $time }
controller-lose-leader = the leader is first cut off from the other managers for { $time }
controller-exit = the tick ends with exit code { $code }
controller-unfinished = the run ends during this tick
controller-host-lost = the controller dies with its host
controller-host-down = no tick, because its host is down
controller-busy = no tick, because the previous one still runs
controller-idle = no request
controller-same = { $count ->
    [one] the same again
   *[other] the same in { $count } more ticks
  }
controller-more = { $count ->
    [one] One line is
   *[other] { $count } lines are
  } left out. `swarm-sim run --details` shows all.
untested-controller = the controller { $name } has no program, so it never ran
    .fix = Give it with `--controller { $name }=COMMAND`, or in Rust with `Harness::process`.
untested-controller-fails = the controller { $name } failed in every tick, first with exit code { $code }
    .fix = `swarm-sim run` shows its requests, and the last line that it printed.
untested-interrupt = this interrupt had nothing to hit in the tick of { $name } at { $at }
    .fix = The controller makes other requests now. Search again with `swarm-sim storm`.
untested-claim = this counterexample breaks the property `{ $claim }` of a Rust test, which is not checked here
    .at = this counterexample breaks the property `{ $claim }` of a Rust test at { $at }, which is not checked here
    .fix = Run the file with a `Harness` that has that claim.
untested-policy = this counterexample needs the placement policy of a Rust test, but Swarm's own scheduler placed the tasks
    .fix = Run the file with a `Harness` that has that policy.
untested-no-container = no standalone container has had the label `{ $label }`
    .fix = Check the spelling of the label, and that the containers are started.
untested-downtime = { $service } was down for { $time } in which no request was sent to it
    .fix = Send requests during the whole period, or expect a `downtime` instead.
untested-sampled = fast-forward simulated only { $simulated } of { $total } requests, which are too few to tell this latency
    .losses = fast-forward simulated only { $simulated } of { $total } requests, so up to { $unseen } more may be lost, and the limit has room for { $room }
    .fix = Simulate every request with the setting `fast_forward: false`, over a shorter time if that takes too long.
untested-empty-window = no request was sent in its window
untested-other-site = the requests of the site went to { $service }, which is no part of it
    .fix = Correct the key `traffic` of the site.
untested-no-calls = no call to { $need } was simulated, so the fault of the network at { $then } may have cost more
    .fix = Give the image of its caller `calls` under `server`.
untested-absent = { $service } wanted no replica for { $time }, which does not count as downtime
    .fix = Send `traffic` and expect its `availability`, or limit the expectation with `over`.
untested-any-value = its bounds allow every value
    .fix = Write the least or the most that you accept.
lasting-unexpected = Lasting harm that no expectation names: { $list }{ $more ->
    [0] {""}
   *[other] ; and { $more } more
  }.
lasting-replicas = { $name } ends with { $serving } of { $desired } replicas
lasting-work = the work of { $name } is not done
lasting-no-task = the global service { $name } ends without any task
lasting-damaged = two writers have damaged the data of { $name }
lasting-paused = the update of { $name } is paused
lasting-site = the site { $name } is available for only { $share }, and so misses the objective of its service
lasting-data = { $name } lacks its data
lasting-twice = a replica of { $name }, which has data, runs twice
lasting-quorum = the managers have no quorum
lasting-stuck = the update of { $name } is stuck
lasting-requests = the last requests of { $name } have failed
untested-fix-group = Check the name of the label, and the constraints of the service.
untested-one-zone = all hosts are in one zone
    .fix = Give them a `zone`, or a node label `zone`.
untested-maintenance = the round of maintenance has not finished: it has rebooted { $done } of { $hosts } hosts, and since { $since } it waits { $waits }
    .fix = `swarm-sim why` explains that host or service. If the round only needs more time, raise `until`.
maintenance-waits =
    .ready = for a leader that lists { $host } as ready
    .drained = for the managers to drain { $host }
    .empty = for the containers on { $host } to stop
    .back = for { $host } to boot, and to be listed as ready again
    .active = for the managers to activate { $host }
    .paused = for the end of the pause after { $host }
    .healed = for the replicas of { $services }, after { $host }
untested-belief = it counts { $count ->
    [one] 1 task that the managers list as running, although its container is gone
   *[other] { $count } tasks that the managers list as running, although their containers are gone
  }
    .fix = Expect `alive` instead, which counts real containers, or as well if the difference is the point.
untested-proxy-answers = { $proxy } answered requests of { $source } itself, instead of passing them on to a service behind it
    .fix = Give the source the `host` and `path` of a route.
untested-too-late = no request was sent to { $service } until { $at }, after the fault at { $then } was over
    .stop = no request was sent to { $service } until { $at }, after { $stopped } lost a serving replica at { $then }
    .fix = Send requests from before that time, or limit the expectation to the time afterwards with `over`.
untested-site-downtime = the site { $site } was down for { $time } in which no request was sent to it
expect-site = site { $name }
seen-site-requests = { $count } of { $total } requests lost
seen-site-time = measured by time, down for { $down }
seen-site-closed = the site has had no users in that time
untested-hanging = { $count ->
    [one] 1 request was
   *[other] { $count } requests were
    } late and still in flight at the end
untested-no-data = no data of { $name } is known
untested-no-job = { $name } is not a job, so `completed` is always 0
    .fix = Create it with `--mode replicated-job`, or expect the `state` of a task.
untested-no-update = { $name } had no rolling update in that time
    .fix = Let the window cover an update that replaces tasks.
untested-fix-traffic = Let the traffic cover that time: check its `at` and `for`.
untested-fix-in-flight = Let the run last beyond the `timeout` of the requests, or expect an `availability`.
untested-fix-service = Check that the service is created before that time. For one that was removed, expect `alive: 0`.
untested-fix-task = Name a replica that the service has in that time.
untested-fix-node = Name a node that is in the swarm in that time, or expect `status: none`.
untested-fix-data = Mount a volume or give its image the key `data`, and check that a task has run by then.
untested-fix-time = Check the time of the expectation.

## Ties

tie-decided = A real swarm may differ
tie-differs = where choices are equally good, Swarm takes any. With `{ $command }--seed { $seed }{ $ties }`, { $instead } ({ $count } of { $draws } such runs differ).
tie-recorded = among equally good nodes, Swarm takes any. { $instead }. `{ $command }--ties seeded --seed N` shows other outcomes.
tie-as-well = { $task } could as well be on { $other } instead of { $node }
tie-no-node = no node
tie-other-node = { $task } is on { $other } instead of { $node }
tie-holds = the expectation in line { $line } holds
tie-fails = the expectation in line { $line } fails
tie-not-reached = the expectation in line { $line } is not reached
tie-losses = { $count ->
    [one] traffic { $source } loses { $count } request instead of { $first }
   *[other] traffic { $source } loses { $count } requests instead of { $first }
  }
tie-running = { $count ->
    [one] { $service } ends with { $count } task listed as running instead of { $first }
   *[other] { $service } ends with { $count } tasks listed as running instead of { $first }
  }
tie-leaves-data = { $service } moves to another node and leaves its data behind
tie-keeps-data = no data of { $service } is left behind
tie-hit = a fault ends a task of { $service }
tie-not-hit = no fault hits a task of { $service }
without-entry = Without line { $line }, at { $at }: { $text }
without-same = no difference in availability, downtime, failed or late requests, expectations, or the tasks and data at the end, and no large one in latency
without-command-fails = `{ $line }` fails: { $error }
without-command-succeeds = `{ $line }` succeeds instead of failing
without-held = { $clause } instead of holding
without-failed = { $clause } instead of failing
without-not-reached = { $clause } instead of not being reached
without-downtime = { $service } is down for { $time } instead of { $first }
without-availability = the availability of { $service } is { $second } instead of { $first }
without-share = { $of ->
    [requests] { $share } of requests
   *[time] { $share } of the time
  }
without-fails-to-start = { $service } fails to start: it has waited { $time } for a first replica when the run ends
without-no-failed-start = { $service } does not fail to start, instead of waiting { $time } in vain for a first replica
without-late = { $count ->
    [one] traffic { $source } has { $count } late request instead of { $first }
   *[other] traffic { $source } has { $count } late requests instead of { $first }
  }
without-latency = the p{ $percentile } latency of traffic { $source } is { $time } instead of { $first }
without-during = from { $start } to { $end }, { $clause }
without-lost = { $service } loses { $time } of replica time instead of { $first }
without-missing = replicas of { $service } are listed as missing for { $time } in all instead of { $first }
without-data = the data of { $service } is { $second } instead of { $first }
without-moves = starts of { $service } without its data: { $count } instead of { $first }
without-data-state = { $state ->
    [kept] intact
    [destroyed] destroyed
    [damaged] damaged
    [older] replaced by an older copy
    [foreign] replaced by that of another replica
   *[empty] left behind
  }

## The head of the page

page-language = English
page-playground = Playground
page-playground-about = A simulated cluster that you build and break yourself.
page-views = Views
page-view-hosts = Hosts
page-view-loop = Loop
page-view-placement = Placement
page-view-network = Network
page-view-raft = Raft
page-view-kubernetes = Kubernetes
page-view-story = Story
page-missions = Missions
page-more = More
page-scenario = Scenario
page-scenario-text = Scenario as text
page-run = Run
page-save-file = Save as a file
page-close = Close
page-another-seed = Another seed
page-afresh = Start afresh
page-afresh-about = Drop all lines that you typed in this scenario. Undo brings them back.
page-seed = seed { $seed }
page-one-run = One run
page-without = Without line { $line }: { $text }
page-without-typed = Without { $text }
page-without-title = { $count ->
    [one] without line { $lines }
   *[other] without lines { $lines }
  }
page-full-run = full run
page-without-invalid = The rest of the scenario is not valid without it.
page-compare = Compare
page-compare-about = Show the report of another run beside this one
page-not-a-report = { $file } is not a report of swarm-sim. Choose the file report.html of another run.
page-light = Light
page-dark = Dark
page-starting = Starting the cluster…
page-no-run = There is no run in this page.
page-server-gone = swarm-sim no longer answers. Is it still running?
page-requests-failed = { $sent ->
        [one] The request of this second failed.
       *[other] { $lost } of { $sent } requests failed in this second.
    }

## Keys

page-keys = Keys
page-key-play = play, pause
page-key-event = previous event, next event
page-key-second = one second back, forward
page-key-roam = move within the cluster, the tracks or the story; with shift from host to host
page-key-failure = next failure
page-key-ends = start, end
page-key-speed = faster, slower
page-key-zoom = zoom to this moment, or to the causes shown
page-key-view = choose a view
page-key-terminal = go to the terminal
page-key-escape = leave the terminal, clear the selection
page-key-theme = dark or light theme

## The topics of the library, by their English titles

page-topic-first-steps = First steps
page-topic-reconciliation = Reconciliation
page-topic-scheduling-and-placement = Scheduling and placement
page-topic-failures-of-containers-and-images = Failures of containers and images
page-topic-load-and-latency = Load and latency
page-topic-dependencies-and-memory = Dependencies and memory
page-topic-failures-of-hosts-and-zones = Failures of hosts and zones
page-topic-availability-over-months = Availability over months
page-topic-managers-raft-and-quorum = Managers, Raft and quorum
page-topic-rolling-updates-and-rollbacks = Rolling updates and rollbacks
page-topic-networking-and-the-routing-mesh = Networking and the routing mesh
page-topic-proxies = Proxies
page-topic-node-maintenance-and-membership = Node maintenance and membership
page-topic-volumes-and-data = Volumes and data
page-topic-jobs = Jobs
page-topic-stacks-and-secrets = Stacks and secrets
page-topic-compared-with-kubernetes = Compared with Kubernetes
page-topic-large-clusters = Large clusters

## Links

page-link-notice = This session comes from a link or a mission, so it runs without your files.
page-link-review = Review it
page-link-warning = If you allow it, the text below can read files of this computer and show them on this page. Allow it only if you trust it.
page-link-allow = Run it with my files
page-link-damaged = The link is damaged, so its commands did not run. Was it cut off when it was copied?
page-link-private = This address leaves out its commands, because they may contain a secret. Only the browser that made it has them: ask for a link from Share.
page-secret-in-link = The link would contain what may be a secret, such as a password that you typed. Everyone who gets the link can read it. Copy it anyway?
page-secret-in-file = The file would contain what may be a secret, such as a password that you typed. Everyone who gets the file can read it. Save it anyway?
page-progress-not-shared = Your progress is kept only for this address, and a second swarm-sim open will not show it: { $reason }
page-link-too-long = The link has more than { $limit } characters, so it was not read. Ask for the session as a file.
page-share-too-long = This session needs more than the { $limit } characters that a link holds. Save it as a file.
page-link-copied = Link copied
page-copy-link = Copy this link:

## The terminal

page-terminal = Terminal
page-terminal-input = Terminal input. Escape leaves it.
page-terminal-output = Commands and their output
page-terminal-hosts = Host of the terminal
page-terminal-larger = Larger terminal
page-terminal-smaller = Smaller terminal
page-editor-text = Text of { $file }
page-editor-save = Save and close
page-editor-discard = Discard
page-editor-keys = Ctrl-S saves. Escape closes the editor and keeps your draft.
page-pasted-title = Pasted commands
page-pasted-about = The lab has guessed these commands and their hosts. Correct them as you go.
page-pasted-progress = { $done } of { $count }
page-pasted-host = Host of command { $number }
page-pasted-command = Command { $number }
page-pasted-here = current host
page-pasted-include = Run command { $number }
page-pasted-add = Add a command
page-pasted-next = Run the next
page-pasted-all = Run all
page-diagnosis = Diagnosis
page-before-mission = The mission begins at { $time }. Before that, you can only look.
page-no-mission = There is no goal to check. `check`, `hint` and `reset` work in the goal of a mission.
page-turns = What is shown
page-turn-lesson = Lesson
page-turn-view = Cluster
page-turn-terminal = Terminal
page-greeting = A simulated shell: nothing runs on your computer. Type help, or paste a tutorial.
page-greeting-served = The commands of all clients appear here. Type help to see what this shell knows.
page-commands = Commands
page-no-commands = No command has run so far.
page-add-host = + host
page-undo = Undo
page-branches = Other branches ({ $count })
page-branch = { $time }: { $line } ({ $count ->
    [one] 1 line
   *[other] { $count } lines
  })
page-share = Share
page-save = Save
page-save-about = Save this session as a scenario file

## Buttons that type a line

page-switch-on = Switch on
page-pull-plug = Pull the plug
page-activate = Activate
page-drain = Drain
page-disconnect = Disconnect
page-reconnect = Reconnect
page-block = Block { $port }
page-kill = Kill its container
page-scale-up = Scale up
page-scale-down = Scale down
page-replace-all = Replace all tasks
page-remove = Remove

## Hosts

page-cluster = Cluster
page-role-manager = Managers
page-role-worker = Workers
page-role-none = Not in a swarm
page-has-left = has left, still listed
page-leads = leader
page-pending = Pending
page-and-more = and { $count } more
page-cell = { $bad ->
        [0] { $name }, { $state }: { $running } running
       *[other] { $name }, { $state }: { $running } running, { $bad } lost or failed
    }
page-outdated = old version, waits for its turn
page-stopping = stopping
page-is-outdated = is running an old version
page-is-stopping = is stopping
page-task = { $name } { $state }
page-task-on-host = { $name } on { $host } { $state }
page-task-not-yet = { $name } does not exist yet
page-service = { $name }: { $running } running, { $wanted } desired
page-traffic = Traffic "{ $name }"

## The side panel

page-welcome = Build a swarm
page-welcome-type = Type into the terminal below, or paste the commands of a tutorial, or its whole page as Markdown. The shell says what it does not simulate. A swarm begins with:
page-welcome-join = { $manager } is now a manager. A worker joins with the command that `docker swarm init` has printed. Type it on { $host }, or click this:
page-welcome-service = The swarm is ready. Now give it something to run. Then click a host and pull its plug.
page-welcome-missions = New to Swarm? The missions explain it step by step.
page-welcome-begin = Show the course
page-story = What happened
page-now = now
page-incidents = Incidents, the worst first: { $count }
page-report = Report
page-summary = Whole run (to { $end }): { $summary }
page-story-only = The story
page-every-detail = Every detail
page-filter = Filter
page-no-match = Nothing matches.
page-no-events = No events so far.
page-expectations = { $held } of { $count } expectations hold
page-expectations-changed = They were written for the scenario without your commands.
page-forgotten = forgotten
page-forgotten-until = Details before { $time } are forgotten, to keep a long session small.
page-repetitions = repeats; details left out
page-repetitions-omitted = In this long run, tasks that end as their predecessors did are not shown. All totals count them.
headline-loops = The tasks of { $names } end again and again, and are not shown here.
headline-besides = { $loops } Apart from that: { $rest }
page-why = Why
page-followed = What followed
page-all-events = All events
page-left = left
page-left-for = left: { $reason }
page-in-total = { $time } in total
page-would-have-saved = What would have saved requests: { $changes }.
page-resources = Resources
page-resources-are = { $cpus ->
        [one] { $cpus } CPU, { $memory } GiB
       *[other] { $cpus } CPUs, { $memory } GiB
    }
page-log = Raft log
page-log-is = { $entries } entries, { $committed } committed
page-backends = Backends of { $service }
page-image = Image
page-to-placement = Which node, and why?
page-same-story = Both runs tell the same story.
page-first-difference = First difference
page-nothing-more = nothing more happens

## Time

page-time = Time
page-play = Play
page-pause = Pause
page-previous-event = Previous event
page-next-event = Next event
page-previous-change = Previous change of { $name }
page-next-change = Next change of { $name }
page-next-failure = Next failure
page-speed = Speed { $speed }×
page-zoom = Zoom
page-zoom-out = All
page-tracks = Over time
page-also-headline = Replicas that serve: { $swarm } under Swarm, { $kubernetes } under Kubernetes.
page-also-of = { $count } of { $all }
page-also-whole-run = In the whole run
page-also-continued = The scenario ends at { $planned }. Both run on until { $end }, because Kubernetes is still reacting.
page-also-untold = The story leaves out its last { $count } lines. The JSON has them.
page-also-trials = What would change it for Kubernetes
page-also-assumed = Assumed for Kubernetes
page-also-from-source = defaults for the rest; its kubelet and kube-proxy follow the source code, not recordings
page-also-not-translated = Not translated
page-also-nothing = nothing
page-also-more = and { $count } more
page-also-between = { $first } to { $last }
page-also-serving = { $serving } of { $wanted } serving
page-also-succeeded = { $count } succeeded
page-also-terminating = { $count } terminating
page-also-failed = { $count }/s failed
page-standalone = outside any service
page-also-hosts = Hosts
page-also-nodes = Nodes
page-also-hosts-out = { $count } of { $all } Down
page-also-nodes-out = { $count } of { $all } NotReady
page-also-pod = { $name } on { $node }
page-also-span = { $what }: { $state }, from { $from } to { $to }
page-also-state-pending = pending
page-also-state-starting = not ready yet
page-also-state-serving = serving
page-also-state-not-serving = running, but not serving
page-also-state-waiting = no container runs
page-also-state-lost = lost with its host
page-also-state-terminating = terminating ({ $state })
page-also-state-not-ready = NotReady
page-also-state-tainted = NotReady and tainted
page-also-value-unfinished = not by the end
page-also-value-paused = paused
page-also-value-rolled-back = rolled back
page-also-value-no-update = no update
page-also-value-never-served = never served
page-also-value-not-simulated = not simulated
page-also-metric-time-to-heal = time to heal
page-also-metric-fewest-serving = fewest serving
page-also-metric-downtime = downtime
page-also-metric-replica-time-lost = replica time lost
page-also-metric-time-to-update = time to update
page-also-metric-most-at-once = most tasks or pods at once
page-also-metric-created = tasks or pods created
page-also-metric-container-starts = container starts
page-also-metric-completions = completions
page-also-metric-serving-at-end = serving at the end
page-also-metric-per-node = per node at the end
page-also-metric-requests-sent = requests sent
page-also-metric-requests-lost = requests lost
page-leader = Leader
page-no-leader = none
page-no-leader-note = no task is replaced
page-term = term { $term }
page-reign = { $name }, term { $term }
page-running-of = { $running } of { $wanted } running
page-alive = { $alive } actual, { $listed } recorded
page-alive-note = orange: desired and recorded as running
page-latency = { $name } latency
page-latency-note = p50 { $p50 }, p90 { $p90 }; log scale
page-latency-none = no answers
page-requests-to = requests to { $to }
page-rate = { $failed ->
        [0] { $sent }/s
       *[other] { $sent }/s, { $failed } failed
    }
page-lost-by = { $count } { $cause }
page-curls = { $failed ->
        [0] { $sent } sent
       *[other] { $sent } sent, { $failed } failed
    }

serve-about = A cluster that docker and other clients talk to.

## The Loop view: its rows

loop-row-wanted = Desired
loop-row-recorded = Recorded
loop-row-real = Actual
loop-row-requests = Requests
loop-note-removed = service removed
loop-note-recorded = what managers believe
loop-note-real = containers on hosts
loop-note-requests = what users get
loop-note-no-requests = none in this second
loop-note-not-kept = not kept for this time
loop-nothing-wanted = No task is desired.
loop-nothing-recorded = No task is recorded as active.
loop-nothing-real = No container runs.
loop-nothing-requests = No task can answer.
loop-no-requests = No requests are sent to this service.
loop-empty-title = No service exists
loop-empty = Once there is one, this view compares the desired state, what the managers have recorded, and the actual state. `docker service create --name web --replicas 3 --publish 8080:80 nginx` creates one.
loop-service = Service
loop-service-short = { $name } (tasks missing)
loop-names = { $first } and { $more } more
loop-tasks = { $count } tasks
loop-nodes = { $count } nodes
loop-count = { $count }
loop-rate = { $count }/s
loop-part = { $lost } of { $all }
loop-slot = slot { $slot }

## Tiles. They have room for about twelve letters.

loop-tile-no-task = no task
loop-tile-no-container = none
loop-tile-given-up = given up
loop-tile-to-stop = to stop
loop-tile-node-down = node Down
loop-tile-old = old version
loop-tile-old-spec = old spec
loop-tile-no-power = no power
loop-tile-stale = Running, but gone
loop-tile-lost = lost
loop-tile-exited = exit { $code }
loop-tile-frozen = frozen
loop-tile-unhealthy = unhealthy
loop-tile-stopping = stopping
loop-tile-pulling = pulling
loop-tile-pulled = pulled
loop-tile-created = created
loop-tile-checking = health check
loop-tile-running = running
loop-tile-ghost = runs, given up
loop-tile-answered = answered
loop-tile-requests-lost = lost
loop-tile-no-answer = no answer
loop-tile-listed = listed
loop-tile-not-listed = not listed
loop-tile-no-requests = no requests

## Requests that are lost before a task is chosen

loop-unrouted-refused = { $count }/s refused before reaching a task.
loop-unrouted-black-hole = { $count }/s lost before reaching a task.
loop-unrouted-reset = { $count }/s reset before reaching a task.
loop-unrouted-timeout = { $count }/s timed out before reaching a task.
loop-unrouted-entry-down = { $count }/s lost at an entry node that does not answer.
loop-unrouted-unresolved = { $count }/s lost because the name does not resolve.
loop-late = { $count }/s answered late.
loop-late-after-dead = { $count }/s try a dead task first.

## The loops

loop-name-orchestrator = orchestrator
loop-name-updater = updater
loop-name-allocator = allocator
loop-name-scheduler = scheduler
loop-name-agents = agents
loop-name-dispatcher = dispatcher
loop-name-gossip = gossip
loop-about-orchestrator = Runs on the leader. Creates and ends tasks until the record matches the spec.
loop-about-updater = A part of the orchestrator. Replaces outdated tasks slot by slot.
loop-about-allocator = Runs on the leader. Gives new tasks their addresses.
loop-about-scheduler = Runs on the leader. Chooses a node for each new task.
loop-about-agents = One runs on each node. It starts and stops containers, and reports their state.
loop-about-dispatcher = Runs on the leader. Records what agents report, and marks silent nodes Down.
loop-about-gossip = Runs between all nodes, without the managers. Tells each load balancer which tasks can answer.
loop-no-quorum = No quorum: { $running } of { $all } managers running. The record cannot change.
loop-no-leader = No manager leads, so the record cannot change.
loop-rests = Needs a leader with a quorum.
loop-removed = The service is removed, and its tasks go with it.
loop-agrees = { $wanted } desired, { $wanted } recorded. Nothing to do.
loop-global = One task on each suitable node, { $wanted } in all. Nothing to do.
loop-differs = { $wanted } desired, but { $usable } recorded.
loop-sleeps = { $wanted } desired, { $usable } usable, but it has not acted on that.
loop-job-stuck =
    { $count ->
        [one] { $names } is on a node that is Down, and not replaced.
       *[other] { $names } are on nodes that are Down, and not replaced.
    }
loop-update-starts = { $done } of { $wanted } done. Waits for the new { $names } to run.
loop-unusable = { $wanted } desired, { $usable } usable. Gives up the others.
loop-not-replaced =
    { $count ->
        [one] { $names } is not replaced, as the restart policy says.
       *[other] { $names } are not replaced, as the restart policy says.
    }
loop-restart-delay = Restart delay of { $names }: { $left } s to go.
loop-old-task =
    { $count ->
        [one] { $names } waits for the old task to stop, at most { $left } s.
       *[other] { $names } wait for the old tasks to stop, at most { $left } s.
    }
loop-update = Updates slot by slot. { $done } of { $wanted } run the new version.
loop-rollback = Rolls back. { $done } of { $wanted } run the previous version.
loop-update-stops = { $done } of { $wanted } done. Waits for the old { $names } to stop.
loop-update-delay = { $done } of { $wanted } done. Update delay: { $left } s to go.
loop-update-monitor = Watches the new tasks for failures: { $left } s to go.
loop-update-paused = Paused after failures, with { $done } of { $wanted } done.
loop-job = { $done } of { $wanted } tasks have completed.
loop-job-done = { $wanted } of { $wanted } completed. The job is done.
loop-refused = No node is suitable for { $names }.
loop-chooses =
    { $count ->
        [one] Looks for a node for { $names }.
       *[other] Looks for nodes for { $names }.
    }
loop-allocates =
    { $count ->
        [one] { $names } waits for its addresses.
       *[other] { $names } wait for their addresses.
    }
loop-placed =
    { $count ->
        [one] { $names } goes to { $hosts }.
       *[other] { $names } go to { $hosts }.
    }
loop-none-waits = No task waits for a node.
loop-see-why = Why?
loop-unhealthy =
    { $count ->
        [one] { $names } fails its health check.
       *[other] { $names } fail their health checks.
    }
loop-pulling = Pulling the image for { $names }.
loop-pulling-for = Pulling the image for { $names }: { $left } s to go.
loop-checking =
    { $count ->
        [one] { $names } has not passed a health check yet.
       *[other] { $names } have not passed a health check yet.
    }
loop-checking-for = First health check of { $names } passes in { $left } s.
loop-stopping = Stopping { $names }.
loop-stopping-for = Stopping { $names }: { $left } s to go.
loop-ghost =
    { $count ->
        [one] The old { $names } still runs on { $hosts }, out of reach.
       *[other] The old { $names } still run on { $hosts }, out of reach.
    }
loop-unmanaged =
    { $count ->
        [one] { $names } runs on { $hosts }, although the record says it has ended.
       *[other] { $names } run on { $hosts }, although the record says they have ended.
    }
loop-exited =
    { $count ->
        [one] { $names } has ended. The record does not say so yet.
       *[other] { $names } have ended. The record does not say so yet.
    }
loop-to-stop =
    { $count ->
        [one] The old { $names } is about to be stopped.
       *[other] The old { $names } are about to be stopped.
    }
loop-starts = Bringing up { $names } on { $hosts }.
loop-held =
    { $count ->
        [one] { $names } is prepared, but may not start yet.
       *[other] { $names } are prepared, but may not start yet.
    }
loop-agent-off =
    { $count ->
        [one] The agent of { $names } died with its host, so it reports nothing.
       *[other] The agents of { $names } died with their hosts, so they report nothing.
    }
loop-agent-down =
    { $count ->
        [one] The agent of { $names } ended with its engine, so it reports nothing.
       *[other] The agents of { $names } ended with their engines, so they report nothing.
    }
loop-agent-frozen =
    { $count ->
        [one] The agent of { $names } is frozen, so it reports nothing.
       *[other] The agents of { $names } are frozen, so they report nothing.
    }
loop-all-run = Every assigned container runs.
loop-none-assigned = No container to run.
loop-heartbeat = No heartbeat from { $host }. Its timeout has { $left } s left.
loop-heartbeat-down = No heartbeat from { $host }. Down in { $left } s.
loop-registration = { $host } has not found the new leader. Its timeout has { $left } s left.
loop-registration-down = { $host } has not found the new leader. Down in { $left } s.
loop-more-nodes = Others missing: { $more }.
loop-silent = No heartbeat from { $names }, but the record still says Ready.
loop-unknown = Waits for { $names } to register.
loop-down =
    { $count ->
        [one] { $names } is Down.
       *[other] { $names } are Down.
    }
loop-on-time = All heartbeats are on time.
loop-reach-none = Without a published port or a network, no load balancer is needed.
loop-reach-host = A port in host mode leads straight to the task on its node.
loop-reach-dnsrr = With dnsrr, DNS lists the tasks instead of a load balancer.
loop-no-balancer = No load balancer is known for this moment.
loop-none-listed = The load balancer lists no task.
loop-drops =
    { $count ->
        [one] { $host } drops { $names } as a backend in { $left } s.
       *[other] { $host } drops { $names } as backends in { $left } s.
    }
loop-lists-dead = The load balancer of { $host } still lists { $names }.
loop-lacks = The load balancer of { $host } does not list { $names }.
loop-lists =
    { $count ->
        [one] The load balancer of { $host } lists { $count } running task.
       *[other] The load balancer of { $host } lists { $count } running tasks.
    }

## The log

loop-log = Raft log, newest first
loop-log-empty = No entry about this service so far.
loop-log-node-status-ready =
    { $count ->
        [one] { $names } is Ready
       *[other] { $names } are Ready
    }
loop-log-node-status-down =
    { $count ->
        [one] { $names } is Down
       *[other] { $names } are Down
    }
loop-log-node-status-unknown = { $names } must register again
loop-log-node-status-disconnected =
    { $count ->
        [one] { $names } is Disconnected
       *[other] { $names } are Disconnected
    }
loop-log-node-availability-active =
    { $count ->
        [one] { $names } is active
       *[other] { $names } are active
    }
loop-log-node-availability-pause =
    { $count ->
        [one] { $names } is paused
       *[other] { $names } are paused
    }
loop-log-node-availability-drain =
    { $count ->
        [one] { $names } is drained
       *[other] { $names } are drained
    }
loop-log-node-updated =
    { $count ->
        [one] { $names } is changed
       *[other] { $names } are changed
    }
loop-log-node-removed =
    { $count ->
        [one] { $names } is removed
       *[other] { $names } are removed
    }
loop-log-service-created = { $names } is created
loop-log-service-updated = { $names } gets a new spec
loop-log-service-removed = { $names } is removed
loop-log-service-status-updating = the update begins
loop-log-service-status-paused = the update is paused
loop-log-service-status-completed = the update is complete
loop-log-service-status-rollback-started = the rollback begins
loop-log-service-status-rollback-paused = the rollback is paused
loop-log-service-status-rollback-completed = the rollback is complete
loop-log-task-created =
    { $count ->
        [one] { $names } is created
       *[other] { $names } are created
    }
loop-log-task-replaced =
    { $count ->
        [one] { $names } is replaced
       *[other] { $names } are replaced
    }
loop-log-task-pending =
    { $count ->
        [one] { $names } is allocated
       *[other] { $names } are allocated
    }
loop-log-task-refused =
    { $count ->
        [one] { $names } finds no node
       *[other] { $names } find no node
    }
loop-log-task-assigned =
    { $count ->
        [one] { $names } gets a node
       *[other] { $names } get nodes
    }
loop-log-task-ready =
    { $count ->
        [one] { $names } is prepared
       *[other] { $names } are prepared
    }
loop-log-task-running =
    { $count ->
        [one] { $names } runs
       *[other] { $names } run
    }
loop-log-task-complete =
    { $count ->
        [one] { $names } has completed
       *[other] { $names } have completed
    }
loop-log-task-shutdown =
    { $count ->
        [one] { $names } has stopped
       *[other] { $names } have stopped
    }
loop-log-task-failed =
    { $count ->
        [one] { $names } has failed
       *[other] { $names } have failed
    }
loop-log-task-rejected =
    { $count ->
        [one] { $names } is rejected
       *[other] { $names } are rejected
    }
loop-log-task-orphaned =
    { $count ->
        [one] { $names } is orphaned
       *[other] { $names } are orphaned
    }
loop-log-task-to-start = { $names } may start
loop-log-task-to-stop = { $names } must stop
loop-log-task-to-remove = { $names } must go
loop-log-task-removed =
    { $count ->
        [one] { $names } is deleted from the history
       *[other] { $names } are deleted from the history
    }

## Explanations. Commands and flags stand between backticks.

loop-why-calm-title = Nothing to do
loop-why-calm = Each loop compares two rows, and acts only when they differ.
loop-why-busy-title = Who is in charge?
loop-why-busy = No loop commands another. Each sees a difference, takes one step, and so wakes the next.
loop-why-stale-title = Why is nothing replaced?
loop-why-stale = The orchestrator never looks at containers. It reads the record, and there they still run. So does `docker service ls`.
loop-why-record-title = Why now?
loop-why-record = The latest entry changed the record. That change wakes the orchestrator.
loop-why-sleeps-title = Why does it not act?
loop-why-sleeps = The orchestrator does not poll. It compares when certain changes wake it, such as any update of the service.
loop-why-quorum-title = Why does nothing happen?
loop-why-quorum = Every change must be stored by a majority of the managers. Containers and gossip go on without them, but nothing is repaired.
loop-why-leader-title = Why does nothing happen?
loop-why-leader = The control loops run on the leader only. Until one is elected, containers and gossip go on, but nothing is repaired.
loop-why-restart-title = Why wait?
loop-why-restart = A program that dies at once would otherwise be restarted without a pause. `--restart-delay` sets the time.
loop-why-old-task-title = Why wait?
loop-why-old-task = A slot should not run twice. The new task starts when the old one has stopped, or after a minute.
loop-why-pending-title = What happens to a pending task?
loop-why-pending = It stays in the record, so the orchestrator is content. Only a node that passes all filters can end the wait.
loop-why-ghost-title = Why does it still run?
loop-why-ghost = Down means that no heartbeat arrives, not that the node has stopped. Its agent keeps its containers until it hears otherwise.
loop-why-health-title = What does a health check change?
loop-why-health = A task counts as Running, and gets requests, only once its check passes. If the check keeps failing, the agent ends it.
loop-why-update-title = Why not all at once?
loop-why-update = A task never changes; a new one takes its slot. `--update-parallelism` says how many at a time, so that the others can go on serving.
loop-why-rollback-title = What is a rollback?
loop-why-rollback = An update to the previous spec. Tasks that already match it stay as they are.
loop-why-monitor-title = Why is it not complete yet?
loop-why-monitor = A new task that fails soon after its start counts against the update. `--update-monitor` sets that time.
loop-why-paused-title = Why does it not go on?
loop-why-paused = Too many new tasks have failed, so the other slots keep their version. Another `docker service update` or a rollback ends the pause.
loop-why-heartbeat-title = Why not Down at once?
loop-why-heartbeat = The leader cannot tell a dead node from a slow one. It waits for several heartbeat periods before it gives up.
loop-why-gossip-title = Who tells the load balancers?
loop-why-gossip = The nodes tell each other, without the managers. Until the news arrives, requests still go to a task that cannot answer.
loop-why-policy-title = Why is it not replaced?
loop-why-policy = `--restart-condition` and `--restart-max-attempts` decide whether a slot gets another task.
loop-why-stop-title = How does a task stop?
loop-why-stop = Its program gets a signal. If it still runs after `--stop-grace-period`, it is killed.
loop-why-job-title = What is different about a job?
loop-why-job = Its tasks are meant to end. One that exits with code 0 counts as done, and is not replaced.

## The Placement view

place-task = Task
place-choice-waits = { $task }, pending
place-empty-title = No placement to show
place-empty = Once the scheduler decides about a task, this view shows how each node fared.
place-earlier = The decisions up to this moment were made before the run, or were not kept: a long or large run keeps only its latest.
place-not-captured = This run did not keep the decisions of the scheduler.
place-not-created = { $task } does not exist yet.
place-before-run = { $task } had its node before the run began.
place-not-kept = The decision about { $task } was not kept: a long or large run keeps only some.
place-undecided = No decision about { $task } is known up to this moment.
place-decided = decided at { $time }
place-placed = { $task } goes to { $node }.
place-refused = No node is suitable for { $task }.
place-refused-why = A node is out at the first filter that it fails: { $reasons }.
place-rejects = { $count } at { $filter }
place-refused-own = { $task } cannot run on { $node }.
place-refused-own-why = It was created for this node, so no other one is tried.
place-won-confirmed = It was created for this node, so the scheduler only checks the filters.
place-won-only-node = No other node passes the filters.
place-won-branch = The spread preference picks { $branch }.
place-won-only-in-branch = No other node there passes the filters.
place-won-failures = Tasks of { $service } have failed too often on { $rival }.
place-won-tasks-of-service = { $node } has fewer tasks of { $service } than { $rival }: { $own } against { $other }.
place-won-tasks = { $node } has as many tasks of { $service } as { $rival }, but fewer in all: { $own } against { $other }.
place-won-tie = { $node } ties with { $rival }. Here the older node wins; a real swarm may take either.
place-won-tie-random = { $node } ties with { $rival }, and the seed decided. A real swarm may take either.
place-won-tie-stays = { $node } ties with { $rival } by now. It got the task just before, and tasks that are placed together stay with a node until the next in line is better.
place-won-tie-turn = { $node } ties with { $rival }. Tasks that are placed together go through the nodes in an order that was set beforehand, and it is the turn of { $node }.
place-won-order = { $rival } has better numbers by now, but tasks that are placed together follow the order that the nodes had for the first of them.
place-won-classic = A strategy of standalone Swarm decided, which ranks nodes in its own way.
place-funnel = The nodes that are left after each filter
place-nodes =
    { $count ->
        [one] { $count } node
       *[other] { $count } nodes
    }
place-in-swarm = in the swarm
place-own-node = its own
place-left = { $count } left
place-ranking = ranking
place-ranking-by = fewest tasks
place-ranking-classic = classic strategy
place-filter-ready = state
place-filter-resources = resources
place-filter-plugins = plugins
place-filter-constraints = constraints
place-filter-platform = platform
place-filter-host-ports = host ports
place-filter-max-replicas = max replicas
place-filter-volumes = volumes
place-per-node = { $most } per node
place-table = The nodes at the moment of the decision
place-column-node = node
place-column-filters = filters
place-column-branch = { $label } (tasks)
place-column-failures = failures
place-column-own = tasks of { $service }
place-column-all = all tasks
place-column-free = not reserved
place-column-labels = labels
place-free-about = Only reservations count, not what containers really use. The ranking of swarm mode ignores these amounts.
place-branch = { $value } ({ $count })
place-more-labels = and { $count } more
place-chosen = chosen
place-passes = passes
place-also = also: { $filters }
place-status = is { $word }
place-availability = is set to { $word }
place-lacks-memory = needs { $needed }, { $free } free
place-lacks-cpu = needs { $needed } CPU, { $free } free
place-lacks-generic = needs { $needed } { $kind }, { $free } free
place-lacks-resources = lacks a reserved resource
place-lacks-plugins = lacks a plugin
place-lacks-volumes = lacks the cluster volume
place-constraint = needs { $constraint }, has { $found }
place-constraint-unset = needs { $constraint }, not set
place-platform = is { $platform }
place-port =
    { $count ->
        [one] port { $ports } is in use
       *[other] one of the ports { $ports } is in use
    }
place-full = has { $count } of { $most } allowed
place-unlisted = Nodes not listed: { $count }, of which { $passing } pass. In a large cluster, only the best and a few for each filter are kept.

## The Raft view

raft-none = There is no manager, and so no Raft log.
raft-none-help = docker swarm init makes a host the first manager. From then on, every change of the swarm is an entry of its log, and takes effect once more than half of the managers have stored it.
raft-leads = { $leader } leads term { $term }. An entry needs { $quorum } of { $voters } disks.
raft-leads-alone = { $leader } is the only voter: an entry is committed once it is on its disk.
raft-leads-without-quorum = { $leader } still leads, but cannot commit: { $running } of { $voters } managers running, { $quorum } needed.
raft-two-leaders = { $leader } leads term { $term }. { $former } does not know yet that its term { $formerTerm } is over.
raft-no-leader = No leader. A candidate needs { $quorum } of { $voters } votes.
raft-no-quorum = No leader and no quorum: { $running } of { $voters } managers running, { $quorum } needed.
raft-message = Message
raft-previous-message = Previous message
raft-next-message = Next message
raft-election = Election
raft-previous-election = Previous election
raft-next-election = Next election
raft-messages = The latest messages between the managers
raft-heartbeats = Heartbeats of the leader restart its timer.
raft-time = { $time } s
raft-quiet = Only heartbeats so far. Each one restarts the timer of a follower.
raft-gap = From { $from } s to { $to } s this page leaves out the messages about entries, and the logs are incomplete.
raft-since = Before { $time } s this page leaves out messages, timers and logs, wholly or in part.

raft-role-follower = follower, term { $term }
raft-role-candidate = candidate, term { $term }
raft-role-leader = leader, term { $term }
raft-not-manager = not a manager
raft-stopped = not running
raft-timer-election = times out in { $seconds } s
raft-timer-quorum = quorum check in { $seconds } s
raft-disk-ends = its log ends at { $index }
raft-voted = voted for { $host }
raft-votes = has { $votes }, needs { $quorum }

raft-turn-starts = The manager of { $host } starts.
raft-turn-stops = The manager of { $host } stops.
raft-turn-times-out = The timer of { $host } has run out. It begins term { $term } and votes for itself.
raft-turn-campaigns = { $host } begins term { $term } and votes for itself.
raft-turn-leads = { $host } has a majority of the votes and leads term { $term }.
raft-turn-no-quorum = { $host } has not heard from a majority since its last check, and steps down.
raft-turn-follows = { $host } becomes a follower in term { $term }.
raft-step-written = { $host } appends entry { $index }: { $what }.
raft-step-committed =
    { $count ->
        [one] Entry { $last } is committed.
       *[other] Entries { $first } to { $last } are committed.
    }

raft-says-vote = “Vote for me in term { $term }? My log ends at { $index }.”
raft-says-granted = “You have my vote in term { $term }.”
raft-says-denied = “You do not get my vote in term { $term }.”
raft-says-append =
    { $count ->
        [one] “Store entry { $last }.”
       *[other] “Store entries { $first } to { $last }.”
    }
raft-says-commit = “Does your log match mine at { $index }? All up to { $commit } is committed.”
raft-says-accepted = “My log matches yours up to { $index }.”
raft-says-newer-term = “Your term is over: I am in term { $term }.”
raft-says-rejected = “I do not have your entry { $index }.”
raft-says-heartbeat = “I lead term { $term }.”
raft-says-snapshot = “Here is a snapshot of all up to { $index }.”
raft-says-handover = “Take over: start an election now.”
raft-fate-missing = It does not reach the manager.
raft-fate-unsent = It is dropped for lack of a connection.
raft-fate-stale = It is ignored: its term is over.
raft-fate-lease = It is ignored: the receiver still trusts its leader.
raft-fate-unverified = It is ignored: the receiver cannot reach the candidate.
raft-fate-refused = It is refused: it comes from a former member, or is meant for one.
raft-label-vote = vote?
raft-label-granted = yes
raft-label-denied = no
raft-label-append = +{ $last }
raft-label-commit = ✓{ $commit }
raft-label-accepted = ok
raft-label-newer-term = term { $term }
raft-label-rejected = no
raft-label-heartbeat = alive
raft-label-snapshot = snapshot
raft-label-handover = take over

raft-log = Log, newest first
raft-disks = on disks
raft-committed = committed
raft-uncommitted = waits
raft-is-committed = On { $disks } of { $voters } disks, and committed
raft-not-committed = On { $disks } of { $voters } disks, and not committed
raft-held-committed = on its disk, and known to be committed
raft-held-stored = on its disk, and not known to be committed
raft-held-memory = in memory, and not on its disk yet
raft-held-none = not in its log
raft-key-committed = committed
raft-key-stored = on disk
raft-key-memory = in memory
raft-key-term = number: term
raft-history = The log of { $hosts }
raft-earlier = Show earlier entries
raft-before = in a snapshot, or left out
raft-doubt-waits = failed at { $failed } s, but its entry { $index } is still in the log of { $hosts }. It can take effect later.
raft-doubt-committed = failed at { $failed } s, and took effect at { $committed } s, when its entry { $index } was committed.
raft-doubt-dropped = failed at { $failed } s. No log has its entry { $index } any more, so that entry never takes effect.

raft-and-more = { $names } +{ $more }
raft-entry-others =
    { $count ->
        [one] one more change
       *[other] { $count } more changes
    }
raft-entry-empty = empty: begins a term
raft-entry-voter-added = add voter { $names }
raft-entry-voter-removed = remove voter { $names }
raft-entry-former-voter-removed = remove a voter
raft-entry-voter-moved = new address of voter { $names }
raft-entry-swarm-created = create the swarm
raft-entry-swarm-changed = change the swarm
raft-entry-node-created = add node { $names }
raft-entry-node-desired-role = make { $names } a { $value }
raft-entry-node-role = { $names }: now a { $value }
raft-entry-node-certificate = certificate of { $names }
raft-entry-node-addresses = addresses of { $names }
raft-entry-node-changed = update node { $names }
raft-entry-service-scaled = scale { $names }={ $value }
raft-entry-service-image = update { $names } to { $value }
raft-entry-service-update = update of { $names }: { $value }
raft-entry-service-allocated = endpoint of { $names }
raft-entry-service-changed = update service { $names }
raft-entry-task-state = { $value }: { $names }
raft-entry-task-changed = update { $names }
raft-entry-network-created = create network { $names }
raft-entry-network-removed = remove network { $names }
raft-entry-network-allocated = allocate network { $names }
raft-entry-file-created = create { $value } { $names }
raft-entry-file-removed = remove { $value } { $names }
raft-entry-file-changed = update { $value } { $names }

## The Network view

net-not-captured = This page was made without the data for this view.
net-requests = Requests
net-services = Networks
net-target = to
net-entry = through
net-from = from
net-on-network = { $service } on { $network }
net-losing = { $name } (loses requests)
net-nothing = No service publishes a port or uses an overlay network.
net-nothing-help = Once one does, as with docker service create -p 8080:80 nginx, every node accepts its requests and passes them on to the tasks that it knows of.
net-since = Before { $time } s this page leaves out some requests, routes or faults.
net-period = Rates are means over { $period } s.
net-clients = clients
net-containers = its containers
net-no-requests = no requests now
net-rate = { $rate }/s
net-rate-lost = { $rate }/s lost
net-balancer = load balancer
net-host-mode = host mode
net-dnsrr = DNS round robin
net-host-off = no power
net-host-down = engine is down
net-host-frozen = frozen
net-host-outside = not in a swarm
net-no-backends = { $host } has no backend for { $service }.
net-no-backends-inside = { $host } knows no task of { $service }. A node only learns of a network while it has a task on it.
net-left-out = The backends of { $host } are left out, to keep this page small.
net-tasks = { $count } tasks
net-more-tasks = { $count } more
net-disabled = stopping: gets no new connections
net-dead = its container is gone, but it is still listed
net-unlisted = runs, but this node does not list it
net-unlisted-with = runs, but is not listed here; { $why }
net-not-yet-or-no-longer = listed for only a part of this second
net-proxy-unlisted = runs, but the proxy does not list it
net-proxy-answers = the proxy answers itself
net-by-vip = through its virtual IP
net-by-name = by its name
net-task-on = { $task } on { $host }
net-waits = waits
net-answered = answered
net-failed = failed
net-why-off = { $host } has no power
net-why-frozen = { $host } is frozen
net-why-cut = the link is cut
net-why-port = { $port }/udp is blocked
net-why-call = its call to { $service } fails
net-with-status = { $status }: { $why }

net-service = service
net-published = port
net-calls = calls
net-no-calls = No calls between these services were simulated so far.
net-encrypted = encrypted
net-apart = no common network
net-call-calls = It sends requests to this service.
net-call-routes = As a proxy, it has a route for this service.
net-call-needs = It needs this service to start or to be healthy.

net-links = Links
net-click = click one to cut it
net-no-faults = no faults
net-partition = partition: { $sides }
net-hosts = { $count } hosts
net-hosts-of-zone = { $count } in { $zone }
net-other-hosts = { $count } others
net-sound = no fault
net-cut = cut
net-heal = heal
net-label-cut = cut
net-fault-cut = cut
net-fault-port = { $port } is blocked
net-fault-esp = ESP is blocked
net-fault-loss = { $percent }% of packets lost
net-fault-gossip = { $percent }% of UDP gossip lost
net-fault-slow = { $ms } ms slower
net-one-way = { $fault } ({ $from } → { $to })
net-some-links = { $fault }, on some links
net-ports-of = { $host } ↔
net-purpose-control = control
net-purpose-gossip = gossip
net-purpose-data = overlay
net-purpose-control-help = TCP: agents talk to managers, and managers to each other
net-purpose-gossip-help = TCP and UDP: nodes tell each other who is alive and which backends exist
net-purpose-data-help = UDP: packets to containers on other nodes
net-port-open = open
net-port-closed = closed
net-port-out = out ✕
net-port-in = in ✕
net-port-open-help = Port { $port } is open between { $one } and { $other }.
net-port-off-help = Nothing blocks port { $port } between { $one } and { $other }, but a host has no power.
net-port-closed-help = Nothing gets to port { $port } between { $one } and { $other }.
net-port-out-help = Nothing gets from { $one } to port { $port } of { $other }.
net-port-in-help = Nothing gets from { $other } to port { $port } of { $one }.

net-failure-port-closed = refused: the port is closed
net-failure-entry-stopped = refused: the engine is not running
net-failure-error-response = the program answered with an error
net-failure-no-backend = refused: no backend accepts connections
net-failure-not-listening = refused: it is not listening yet
net-failure-wrong-port = refused: it listens on another port
net-failure-gone = no answer: its container is gone
net-failure-no-address = no answer: the address leads nowhere
net-failure-unreachable = no answer: it cannot be reached
net-failure-datagram-lost = datagrams are lost on the way
net-failure-flow-expired = dropped: the backend of the flow is gone
net-failure-flow-too-old = ignored: the flow is older than the port
net-failure-unanswered = no answer: it ended during the request
net-failure-ended = reset: it ended during the request
net-failure-expired = reset: the connection has expired
net-failure-idle = reset: the connection was idle too long
net-failure-client-gone = the sending task has ended
net-failure-too-slow = timeout: the response takes too long
net-failure-slow-way = timeout: packets are late or lost
net-failure-hangs = timeout: its program hangs
net-failure-queue-full = timeout: its queue is full
net-failure-entry-silent = the entry node does not answer
net-failure-no-entry = no node passes the health check
net-failure-no-name = the name does not resolve

net-problem-not-on-manager = the proxy is not on a manager
net-problem-no-leader = the proxy's manager finds no leader
net-problem-no-engine = the proxy's engine does not answer
net-problem-no-route = no route matches
net-problem-no-entry-point = the proxy has no entry point on this port
net-problem-no-task = the last poll found no running task
net-problem-all-failed = all addresses have just failed
net-problem-no-name = the name does not resolve
net-problem-labels-on-containers = the labels belong under deploy.labels
net-problem-not-enabled = the label traefik.enable=true is missing
net-problem-constrained = the labels do not meet the proxy's constraints
net-problem-port-missing = no label names the port
net-problem-both-spellings = it has labels for both Docker and Swarm
net-problem-invalid-value = a label or flag has an invalid value
net-problem-router-conflict = the router is defined in different ways
net-problem-definition-conflict = a middleware or service is defined in different ways
net-problem-ambiguous-service = the router must name one of several services
net-problem-missing-reference = the router refers to something that does not exist
net-problem-shared-service = several services share one name in the proxy
net-problem-unknown-network = the named network was not found, and another one is unusable
net-problem-random-network = the proxy drew a network that it cannot use
net-problem-other-network = its address is on a network that the proxy cannot use
net-problem-no-swarm-provider = the proxy reads only labels of containers, which is not simulated
net-problem-configuration-file = its configuration file is not read
net-problem-configuration-folder = its configuration folder is not read
net-problem-flag-removed = its version no longer has a flag
net-problem-unknown-flag = its version does not know a flag
net-problem-port-taken = it needs port 8080 twice
net-problem-flag-too-new = its version does not have a flag yet
net-problem-unknown-label = a label has an unknown field
net-problem-missing-provider = the router refers to a provider that does not run
net-problem-no-socket = the proxy has no Docker socket
net-problem-containers-not-simulated = labels of containers are not simulated
net-problem-ignored = a setting is not simulated
net-problem-not-simulated = the route depends on something that is not simulated

## The lab shell

shell-section = Script
shell-more-lines = and { $count } more lines, which `--json` has
shell-welcome =
    A simulated cluster of { $hosts ->
        [one] one host
       *[other] { $hosts } hosts
    }, at { $time }. Nothing runs on your machine.
    `help` lists the commands, `save FILE` writes the session as a scenario, and Ctrl-D ends it.
shell-saved = saved as { $file }; `swarm-sim run` repeats it
# `$hint` is the English help of an error. Other languages choose theirs by `$kind`, and can offer `$names`.
shell-hint = { $hint }
shell-hint-stack = { $hint }
shell-hint-use = Use { $names }.
shell-hint-names = Choose from: { $names }
shell-hint-duration = Write a number and a unit (ns, us, ms, s, m, h), such as `90s` or `1m30s`.
shell-hint-size = Write a number and a unit (b, k, m, g, t), such as `512m` or `8g`.
shell-hint-cpus = Write a number with at most nine decimal places, such as `0.5`.
shell-hint-ratio = Write a number from 0 to 1 with at most nine decimal places, such as `0.25`.
shell-hint-used-networks = `docker service inspect` shows the networks of a service.
shell-hint-file = Name a file, or write `-` for standard input.
shell-hint-detach = Leave out `--detach=false`, and wait with `sleep`.
shell-hint-interpolation = Leave it out: unset variables are empty.
shell-hint-stack-file = Add `-c FILE`, or `-c -` for standard input.
shell-hint-template = { $hint }
shell-hint-pools = Leave these flags out to keep the values of the swarm. To change them, create a new swarm.
shell-see-help = `help` lists what this shell knows.
shell-did-you-mean = Did you mean `{ $name }`?
shell-undecided = The rest of this line is not run, because it depends on that command.
shell-only-these = Only this form is simulated.
shell-incomplete = A quote, a parenthesis, a `done` or a `fi` is missing.
shell-open-document = The here-document has to end with a line that says only { $end }.
shell-unexpected-word = Check the keywords: `for x in a b; do ...; done`, `while ...; do ...; done`, `if ...; then ...; fi`.
shell-unexpected = If this is a placeholder such as <IP>, write a real value in its place. Otherwise put it in quotes.
shell-background = Nothing runs in the background. Use docker's `--detach`, and `traffic` for requests that go on.
shell-arithmetic = It knows whole numbers, variables, + - * / %, comparisons, assignments and parentheses.
shell-undone = Interrupted. The cluster and its clock are as they were before that line.
shell-endless = Interrupted after { $count } commands, as with Ctrl-C.
shell-interrupted-by-later = Interrupted by the next line, as with Ctrl-C. What docker has begun goes on.
shell-straightened = Typographic dashes, quotes and spaces were read as plain ones.
shell-time = The clock of the cluster is at { $time }.
shell-watch = `watch` runs its command once. Use `sleep` to let time pass.
shell-installed = Skipped: Docker is installed already, and other software is not simulated.
shell-daemon-json = The simulated engine does not read this file.
shell-lose-disk = `fault lose_disk: HOST` wipes the whole disk of a host.
shell-docker-help = These are the commands and flags that are simulated. https://docs.docker.com/reference/cli/docker/ explains them.
shell-exec = A container has nslookup, dig, getent, ping, curl, wget, nc, ip, env, hostname, cat, ls, and the shell's own tools.
shell-assumed-image = It is assumed that { $image } exists and works, as every image does here. For a release that fails, add `--health-cmd false`.
shell-assumed-check = It is assumed that the health check passes once the program listens. Whether its command really does is not known here.
shell-check-closed-port = The health check of { $service } never passes: its program does not listen on port { $port }.
shell-ends-at-once = Containers of { $image } end at once without a command. Add one, such as `sleep 1d`.
shell-no-answer = The engine has not answered for { $seconds } s. Interrupted, as with Ctrl-C; the command may still take effect.
shell-still-waiting = Interrupted after { $seconds } s, as with Ctrl-C. The swarm keeps trying: see `docker service ps { $service }` and `why { $service }`.
shell-adopted = No host had the address { $address }, so { $host } has it from now on.
shell-copied-worker-token = This token is another swarm's, so a real manager would refuse it. Using this swarm's worker token instead.
shell-copied-manager-token = This token is another swarm's, so a real manager would refuse it. Using this swarm's manager token instead.
shell-copied-address = No host is at { $given }. Using the leader { $host } instead, at { $address }.
shell-join-elsewhere = Type a join on the host that is to join: `ssh HOST` goes there from { $host }.
shell-saved-elsewhere = it reads files from its own folder: copy them there from { $folder }
shell-skipped-output = Lines without a prompt or a known command are taken for output, and skipped: { $count }.
shell-skipped = Skipped: { $name } is not simulated, and changes nothing here.
shell-one-folder = Skipped: folders are not simulated. Paths stay relative to the first one.
shell-cd = Skipped: the working directory does not change here. Paths stay relative to the first one.
shell-no-options = Skipped: this shell has no options or positional parameters, and goes on after a command that fails.
shell-no-input = Commands cannot read from the keyboard. Write a file with `cat > FILE <<EOF`, its lines, and `EOF`.
shell-unlock = The right key is assumed to be typed. To give one: `echo KEY | docker swarm unlock`.
shell-curl-tls = TLS is not simulated: a real program answers this only if it has a certificate.
shell-curl-assumed-port = It is assumed that { $image } listens on port { $port }. Unless it is configured so, a real one listens on { $usual }, and this request is refused.
shell-curl-plain-proxy = Here { $image } is a plain server: its flags and the labels of services are ignored.
shell-host-added = There was no host { $host }, so it was created.
shell-host-created = { $host } has the address { $address }, and is in no swarm. `ssh { $host }` goes there.
shell-host-exists = { $host } exists already, and stays as it is.
shell-host-removed = { $host } has lost its power and its disk. It stays in the list, and starts again as an empty host.
shell-host-name = Begin the name with a letter, and use up to 63 letters, digits, `-`, `_` and `.`. It must not be `all`, `self`, `localhost` or the name of a zone, such as `default`.
shell-hosts-are-fixed = A served cluster cannot get further hosts.
shell-create-host = `docker-machine create NAME` adds a host.
shell-unknown-prompt = The prompt names { $name }, which is not a host here. The line runs on { $host }.
shell-host-is-off = { $host } has no power. `restart { $host }` switches it on.
shell-host-is-frozen = { $host } is frozen. `thaw { $host }` lets it go on.
shell-moved = The connection to { $dead } is closed. You are on { $host } now.
shell-rebooted = { $host } is back. The boot is assumed to take { $seconds } s.
shell-traffic = { $name } sends requests for { $time }, while time passes. `why { $name }` says what became of them.
shell-traffic-idle = The program of { $name } listens on no port, so it refuses the requests.
shell-ufw-closed = { $host } now drops what other hosts send to { $ports }.
shell-ufw-all-open = The firewall of { $host } now closes none of Swarm's ports.
shell-ufw-is-off = The firewall is off, so the rule has no effect before `ufw enable`. That closes every port that no rule allows, unless `ufw default allow` came first.
shell-ufw-other-port = This is none of Swarm's ports 2377, 7946 and 4789. If it is published, it bypasses ufw, as on real hosts.
shell-ufw-not-simulated = What ufw does to { $port } is not simulated: the port stays open.
shell-curl-service-name = { $name } is the name of a service, which only containers on its networks can resolve. From here, ask a host, as in `curl HOST:PORT`.
shell-curl-unknown-host = { $name } is not a host of this cluster, and the internet is not simulated. For a proxy, use `curl -H 'Host: NAME' HOST`.
shell-curl-no-port = No service or container publishes TCP port { $port } on { $host }.
shell-curl-any-task = The request is sent from one of the tasks of { $service }, which may be another than this one.
shell-curl-why = `why { $name }` explains this.
shell-way-mesh = { $url } → load balancer on { $entry } → { $task } on { $host }, { $time } ms
shell-way-host = { $url } → host port, without the routing mesh → { $task } on { $host }, { $time } ms
shell-way-proxy = { $url } → proxy { $proxy } → { $task } on { $host }, { $time } ms
shell-way-inside = { $url } → DNS of the swarm → { $task } on { $host }, { $time } ms
shell-way-vip = { $url } → DNS of the swarm → load balancer → { $task } on { $host }, { $time } ms
shell-way-address = { $url } → load balancer → { $task } on { $host }, { $time } ms
shell-kubernetes-settings = Kubernetes has `{ $settings }`, as if from the start. Type `kubernetes` to compare.
shell-kubernetes-defaults = Kubernetes has its default settings, as if from the start.
shell-kubernetes-served = A served cluster does not keep its whole past. Use `swarm-sim shell`, or `swarm-sim run SCENARIO --also kubernetes`.
shell-page = The lab guesses which lines of this tutorial are steps, and on which hosts they run. Compare the prompts with the tutorial.
shell-page-host = The tutorial seems to mean { $host }, so this line runs there.
shell-page-file = The block at line { $name } of the tutorial is assumed to be this whole file.
shell-page-no-file = The block at line { $name } of the tutorial is neither run nor saved. If it belongs in a file, add it with `nano`.
shell-page-needs-manager = Only a manager answers this line, so it runs on { $host }, although the tutorial names a worker.
shell-page-container = The tutorial has a placeholder here. Using the newest container of this host, { $name }.
shell-page-editor = The lab has not found in the tutorial what to write into { $file }. Type this line again to edit the file.
shell-joins = { $host } joins now as a worker, since no line of the tutorial does that.
shell-page-worker = Assuming that the tutorial means the worker token.
shell-page-manager = Assuming that the tutorial means the manager token.
shell-page-swarm = The tutorial takes a swarm for granted, so one is created first.
shell-filled-in = The tutorial has the placeholder { $name } here. Using this cluster's values instead.
shell-skipped-placeholder = Skipped: { $name } is a placeholder. Type the line again with a real value.
shell-placeholder = Write a real value in place of { $name }.
shell-copied-container = This ID is from another cluster. Using the newest container of this host instead, { $name }.
shell-renamed = The host { $host } is now called { $name }, as if from the start.
shell-alias = In this shell, { $name } is now another name of { $host }. Docker keeps listing it as { $host }.
shell-name-in-use = `ssh { $name }` goes to that host. To name another one, go there first.
shell-own-hosts = The three unused hosts of the playground give way to yours, as if from the start.
shell-hosts = The hosts are { $names }.
shell-limit = Stopped at a limit of the lab: { $hint }.
shell-ignored-flag = { $hint }
shell-inside = You are in the container { $name } now. `exit` leaves it.
shell-detached = This line is for a host, so the shell has left the container { $name }, which runs on.
shell-container-ended = The container { $name } has ended, and with it its shell.
shell-files-of-image = The files of images are not simulated: only secrets, configs, /etc/hosts, /etc/resolv.conf, and what you write.
shell-editor = An editor opens { $file } in a terminal and in the web UI. In a pipe or a script, use `cat > { $file } <<EOF`.
shell-no-file = Write the file first: `nano FILE`, or `cat > FILE <<EOF`.
shell-docker-input = `-` reads from a pipe: `echo TEXT | docker secret create NAME -`.
shell-docker-lacks = Docker has this command, and the lab does not. `{ $name } --help` lists what it has.
shell-flag-lacks = Docker has { $name }, and the lab does not. Leave it out.
shell-logged-in = Skipped: you are assumed to be logged in to every registry.
shell-assumed-program = It is assumed that { $image } exists, and that its program keeps running.
shell-built = Images have no contents here, so no Dockerfile was read. Only { $host } has this one until you push it.
shell-left = The managers list { $host } as Ready until they miss its heartbeats. `sleep 20` before `docker node rm`.
shell-visualizer = { $image } is not simulated. The Hosts view of the web UI (`swarm-sim open`) stands in for it at { $host }:{ $port }.
shell-logs-cut = Only the last { $count } lines of each container are shown.
shell-logs-linger = The command has finished. A real container would have ended with it.
shell-logs-stuck = The later lines of this command are not simulated.
shell-logs-unknown = No simulated logs for { $image }.
shell-logs-followed = `--follow` ends here. For later lines, `sleep` and ask again.
shell-run-detached = The container runs on, as with `--detach`. For as long as its program runs, a real client would wait here.
shell-internet = The internet is not simulated. { $name } is assumed to exist and to answer.
shell-dns-no-host = No host is called { $name }.
shell-dns-default-bridge = This container is on no network with names. Give it one with `--network`.
shell-dns-service = A container finds the service { $name } only on a network that both have, and only while its host knows a running task.
shell-dns-unknown = No service or running container on this container's networks is called { $name }, as far as its host knows.
shell-some-backends = The load balancer takes its { $all } backends in turn, and { $dead } of them cannot be reached.
shell-dropped = A cut or a firewall drops these packets between { $from } and { $to }.
shell-no-container-there = Nothing that can be reached from here has this address, unless it is one on `docker_gwbridge`, which is not simulated.
shell-no-route = The address is on a network that cannot be reached from here.
shell-ping-ends = Interrupted after { $count } packets, as with Ctrl-C.
shell-udp-silence = With UDP, nc takes silence for success. This packet has not arrived.
shell-compose-file = A Compose file has the key `services`, and below it the name of each service as a key, without a dash.
shell-compose-yaml = `docker stack config -c { $name }` shows a line with a tab, an open quote or a duplicate key. A second document after `---` is not simulated.
shell-compose-variable = Set the variable with `export`, and close its braces. Write `$$` for a dollar sign.
shell-compose-env-file = Write one `NAME=value` on each line, and close its quotes.
shell-compose-image = Give the service `image: NAME` or `build: .`, with a space after the colon.
shell-compose-target = Write the short form without a space after the colon, as in `8080:80` or `data:/data`. The long form needs the key `target`.
shell-compose-mount = The long form needs `type: volume`, `type: tmpfs`, or `type: bind` with a `source`.
shell-compose-undefined = Check the spelling of `{ $name }`, or declare it under the top-level key `{ $kind }s:`.
shell-compose-tags = Remove the tag, and write the value that you want in the first file.
shell-compose-kept = Compose would also remove the anonymous volumes of these containers. The lab keeps them.
shell-compose-mapping = At the top level, write each name as a key, such as `data:`, without a dash.
shell-compose-list = Write each item on a line of its own, after a dash.
shell-compose-either = Remove one of the two keys.
shell-compose-path = A path on the host begins with `./` or `/`: `./{ $name }`.
shell-compose-count = `replicas`, `scale` and `--scale` take a whole number from 0.
shell-compose-one-host = Compose does not use the swarm: all its containers run on { $host }. `docker stack deploy` spreads them.
shell-compose-detached = The prompt comes back at once, as with `up --detach`.
shell-compose-unknown = Compose has no such key. Check its spelling and its indentation.
shell-compose-key = The key `{ $name }` is left out: the lab neither simulates nor checks it.
shell-compose-port = Only one container can have a port of its host. The tasks of a service share theirs through the routing mesh.
shell-instead-git = The internet is not simulated, so there is nothing to clone. Write the files that you need with `nano FILE`.
shell-instead-kubectl = `kubernetes` shows what Kubernetes would have done in this session.
shell-instead-iptables = Use `ufw` for a firewall, and `cut A B` or `fault slow: [A, B], by: 200ms` for a link.
shell-instead-network = `docker network inspect`, `ip addr` and `ping` show the networks here.
shell-instead-telnet = `nc -zv HOST PORT` tests a port.
shell-folder-of-user = The lab cannot list the files in { $name } on your machine, so the copy lacks them. Copy those that you need by name.
shell-unlisted = Line { $name } is taken for output, prose or an example.
shell-shared-files = All hosts share their files here, so every one of them has this file now.
shell-curl-loopback = Port { $port } of { $host } is published only at 127.0.0.1.
shell-curl-not-listening = Port { $port } of { $host } is published, but no program listens where it leads.
shell-ssh-console = A cut or a firewall would stop a real ssh to { $host }. The lab gets there anyway, as through its console.
shell-insecure-registry = It is assumed that { $name } has TLS, or that all hosts list it under `insecure-registries`. Otherwise a real engine fails with "server gave HTTP response to HTTPS client". `localhost` needs neither.
shell-bridge-service = A bridge network exists on one host only, so no service can use it. Create one with `--driver overlay`.
shell-no-bash = The image { $image } has no bash. Use `sh`.
shell-page-output = Taken for output, and not run: from `{ $name }` up to the next known command.
shell-page-inline = Not run, because it stands in the prose: `{ $name }`
shell-page-comment = Not run, because it looks like a comment: `{ $name }`
shell-page-no-host = The lab has not found in the tutorial which host is to go down, and takes the current one.
shell-page-offered = The tutorial may mean this only as an example or an alternative. It is run all the same.
shell-page-alone = If the tutorial means other hosts to join here, there are none. `docker-machine create NAME` adds one.
shell-copied-old-token = The pasted output refuses this token. Using the one that this swarm had before its rotation instead.
shell-page-block = Taken for output, and not run: the whole block with `{ $name }`.
shell-all-off = No host answers, so the shell stays at { $host }, where a real one could run nothing. `restart HOST` switches a host on.
shell-page-repeat = Line { $name } of the tutorial speaks of repeating a step. If no line here does that, type it yourself.
shell-page-trouble = Not run, because the tutorial has it only for when something goes wrong: the block at line { $name }.
shell-page-unused = The blocks at these lines of the tutorial are taken for output or examples, and not run: { $name }.
shell-ssh-input = ssh has read all of standard input, as a real one does. In a loop, use `ssh -n`.
shell-permissions = File permissions are not simulated. It is assumed that the user { $name } may write this file.
shell-curl-no-http = { $image } does not speak HTTP. This answer only shows that the port is open: a real curl connects, and then fails.
shell-flag-after-image = `{ $name }` stands after the image, so it goes to the container's program, which may exit with an error. Flags for docker belong before the image.
shell-assumed-command = It is assumed that the image accepts `{ $name }`, and that its program keeps running.
shell-link-variables = `--link` gives the other container a name here. The environment variables that it also sets are not simulated.
shell-vagrantfile = Only simple Ruby is understood. Write the names and addresses out, or use `docker-machine create --generic-ip-address ADDRESS NAME`.
shell-provisioners = The provisioners of the Vagrantfile are not run. Docker is installed; if they also create the swarm, type those commands yourself.
shell-other-address = { $host } does not have the address { $address } here. `docker-machine ls` shows the addresses.
shell-exposed-ports = The ports that { $image } exposes are not known, so `-P` leaves them out. Name one with `-p PORT`.
shell-compose-anonymous = { $name } gets new anonymous volumes here. A real Compose passes the old ones on.
shell-engine-port = It is assumed that the engine listens on port { $port }. A real one does so only if it is configured to.
shell-engine-unknown = No host of this cluster is at { $name }. Without `-H`, and after `unset DOCKER_HOST`, docker uses the engine of this host.
shell-inspect-fields = `docker inspect` has only some of the real fields here. Without `--format`, it shows them all.
shell-default-route = The default route is left out, because its gateway is not simulated.
shell-assumed-gateway = The gateway is not simulated. It is assumed to have the last address of the network.
shell-port-clash = A container on { $host } already has port { $port }, which the managers do not know. It is assumed that the service gets the requests there.
shell-function = The function is left out, with its body. Type its commands where it is called.
shell-array = Write a list as text: `HOSTS="a b"`, and then `for host in $HOSTS`.
shell-ping-exits = The container exits at once, because `ping` does not find { $name }.
shell-registry-paths = Of a registry's API, only /v2/, /v2/_catalog and /v2/NAME/tags/list are simulated. This answer only shows that it runs.
shell-read-only = It is assumed that { $image } runs with a read-only file system. Many programs need a `--tmpfs` for that.
shell-only-names = Owners, modes and sizes of files are not simulated. The order is that of the names.
shell-task-pings = It is assumed that the tasks keep running. A real `ping` exits at once if it does not find { $name }, and its task fails.
shell-files-of-host = The files of the system and of the engine are not simulated, so a real host may have this one.
shell-page-folder = The lab creates this folder of the tutorial on all hosts.
shell-files-of-user = The files of your working directory can be read by name, but are not listed, moved or removed.
shell-files-of-volume = The folders of volumes are not simulated on the host. To reach a volume, mount it in a container.
shell-interface = { $host } has no interface { $name } here. Its own address is used instead.
shell-assumed-script = Whether this script ends is not known. It is assumed to keep running.
shell-curl-contents = Programs do not serve their files here. Every path answers with the name of the container.
shell-dns-tasks = `tasks.{ $name }` exists only for a service of the swarm, and there is none with this name.
shell-page-no-container = Skipped: the tutorial types this in a container, and the shell is in none.
shell-joins-as-manager = { $host } joins now as a manager, since no line of the tutorial does that.
shell-files-of-programs = What the command of a service or of a detached container writes is not simulated. Write files with `docker exec`.
shell-wildcard = Wildcards match only the files that you have written in the lab.
shell-bind-missing = { $name } does not exist on { $names }. Each host has its own files, so tasks are rejected there until you create it.
shell-file-elsewhere = Each host has its own files, and { $name } is on { $host }. `scp` copies it.
shell-outside-registry = { $name } is assumed to be a registry outside the cluster. An engine cannot resolve the name of a service: for a registry in the swarm, use `localhost`.
shell-endpoint-mode = A host keeps the old virtual IP in DNS for as long as it knows any task of the service. To be rid of it, create the service again.
shell-not-installed = { $name } is not simulated, so it counts as not installed.
shell-page-empty = Commands stand in fences, between backticks, or on lines of their own.
shell-tagged = Programs are known by the names of their images. That of { $name } is assumed to keep running, whatever { $image } does.
shell-page-nodes = Nodes in the tutorial: { $shown }. In this swarm: { $own }. Later results can differ for that reason.
shell-registry-outside = No engine knows a host called { $name }, so this registry is assumed to be outside the cluster. For your own, use `localhost` or the address of its host.
shell-page-not-joined = No line of the tutorial has let { $name } join the swarm. Type `docker swarm join` there, and this line again.
shell-page-noticed = The next line waits { $seconds } s for the swarm to notice, as a reader would.
shell-page-error = The tutorial shows an error for this line, and this cluster has none.
shell-other-swarm = There are several swarms, and the lab follows another one. In this one, commands do not wait for tasks, and `why` and the views do not show them.
shell-sleep-fails = A real `sleep` refuses `{ $name }` and exits with 1. Here it keeps running.
shell-exit-of-refusal = The exit code and the log of this container come from that refusal, and not from its real program.
shell-files-of-new-volume = Docker fills a new volume with what the image has in that folder. Images have no files here, so these are missing.
shell-page-outside = Still outside the swarm: { $names }. If the tutorial means further hosts, type this line there too.
shell-advertised-name = Docker refuses a host name here, and takes only an address or an interface. The lab uses the address of { $name } instead.
shell-page-node = No node is called { $name }, so { $host } is assumed.
shell-page-waited = The next line waits up to a minute for the tasks to start, as a reader would.
shell-several-containers = `docker exec` takes one container, and got several. Choose one, as with `$(docker ps -q -f name=web | head -1)`.
shell-instead-host = `nslookup NAME` and `dig NAME` look up a name.
shell-instead-load = `traffic to: web:8080` sends many requests.
shell-instead-journal = `why NAME` tells what has happened to a task, a service or a host.
shell-instead-processes = Processes, files and their sizes are not simulated. Use `docker ps`, `docker kill` and `docker exec`.
shell-instead-openssl = Any text does for a key or a password here: `echo TEXT | docker secret create NAME -`.
shell-instead-tree = `ls` lists the files that you have written.
shell-instead-program = Applications do not really run here. `curl` and `nc -zv` show whether a container answers.
shell-instead-attach = Use `docker logs`, or `docker exec -it CONTAINER sh`.
shell-instead-context = Go to the host with `ssh HOST`, or use `docker -H HOST`.
shell-instead-pause = `freeze HOST` suspends a whole host, and `docker node update --availability pause` keeps new tasks off it.
shell-instead-prune = Use `docker container prune`, `docker volume prune`, `docker network rm` and `docker rmi`.
shell-instead-wait = `sleep SECONDS` lets time pass.
shell-instead-update = Remove the container, and `docker run` it again with the new settings.
shell-instead-image = Images have no contents here. `docker build`, `tag`, `push` and `pull` move their names.
shell-help-probes = { $example }  look at the network; also nslookup, dig, ip addr
shell-help-compose = { $example }  containers on this host only; also docker run
shell-help-docker = { $example }  the docker client; `docker --help` lists its commands
shell-help-curl = { $example }  one request: who answers, and by which way
shell-help-exec = { $example }  go into a container; exit leaves it
shell-help-ssh = { $example }  go to a host, and back
shell-help-machine = { $example }  add a host; also ls, ip, ssh, env, stop, start
shell-help-sleep = { $example }  let time pass; show the clock
shell-help-why = { $example }  explain a task, a service, a host or the leader
shell-help-power = { $example }  shut this host down; with -f, pull its plug
shell-help-systemctl = { $example }  stop this host's engine; also start, restart
shell-help-ufw = { $example }  this host's firewall
shell-help-crash = { $example }  pull the plug of a host; switch it on
shell-help-cut = { $example }  cut the network between two hosts; repair it
shell-help-fault = { $example }  any other fault: slow, loss, block, disk_full
shell-help-traffic = { $example }  ten requests a second, for a minute
shell-help-kubernetes = { $example }  this session under Kubernetes too; explain a pod
shell-help-kubernetes-settings = { $example }  also min_ready, budget, pre_stop; reset
shell-help-files = { $example }  write a file, in memory only; also cat > FILE <<EOF
shell-help-language = { $example }  with grep, sed, awk, jq, sort, xargs, read

## Missions. Their own English texts are in tools/missions.

mission-chapter-build = Build a swarm
mission-chapter-heal = Declare and heal
mission-chapter-serve = Serve and update
mission-chapter-majority = Keep a majority, and find faults
mission-chapter-kubernetes = The same under Kubernetes

mission-heading = Mission { $number } of { $count }: { $title }
mission-by-number = The number { $number } stands for `{ $name }`, and is not its position in the course. Choose missions by name.
mission-predict = Predict
mission-try = Try it
mission-step = Step { $number } of { $count }
mission-happens = What happens
mission-why = Why
mission-goal = Goal
mission-right = You predicted it: { $answer }
mission-wrong = You predicted “{ $chosen }”. The answer is: { $answer }
mission-answer = The answer is: { $answer }
mission-fresh = You start with a fresh cluster.
mission-hint-number = Hint { $number } of { $count }
mission-no-hints = There are no more hints.
mission-reached = Goal reached, with all { $runs } seeds.
mission-not-reached = The goal is not reached yet.
mission-failed-runs = Fails in { $failed } of { $runs } runs. With seed { $seed }, at { $time } s:
mission-failed-runs-with = Fails in { $failed } of { $runs } runs. With seed { $seed } and { $values }, at { $time } s:
mission-stumble = With this seed, your line `{ $line }` failed. Waiting times and placements differ from seed to seed: use names, and wait longer. { $seen }
mission-failed-command = The line `{ $line }` failed with `{ $error }`.
mission-no-service = The goal cannot be tested, because the service { $name } was never created.
mission-differs-missing = The goal needs the service { $service }, which does not exist after your lines.
mission-differs-extra = The service { $service } is not part of the goal. Remove it.
mission-differs-image = The service { $service } must have the image `{ $wanted }`, and has `{ $actual }`.
mission-differs-port-missing = The service { $service } must publish `{ $port }`.
mission-differs-port-extra = The service { $service } publishes `{ $port }`, which is not part of the goal.
mission-differs-node-off = The goal needs { $host }, which has no power after your lines.
mission-differs-node-outside = The goal needs { $host } as a node, but it is not in the swarm after your lines.
mission-differs-node-down = The goal needs { $host } as a node, but it has left the swarm or cannot reach it after your lines.
mission-differs-node-extra = { $host } is a working node of the swarm after your lines, which is not part of the goal.
mission-differs-availability = The node { $host } must have the availability `{ $wanted }`, and has `{ $actual }`.
mission-differs-restart-condition = { $replaces ->
    [0] The service { $service } must have the restart condition `none`.
   *[other] The service { $service } must replace a task that fails, but its restart condition is `none`.
}
mission-differs-restart-attempts = { $gives_up ->
    [0] The service { $service } must replace a task however often it fails, but its restart attempts are limited.
   *[other] The service { $service } must have a limit on its restart attempts.
}
mission-differs-restart-delay = The service { $service } waits { $actual } s before it replaces a task. The goal allows at most { $longest } s.
mission-differs-heartbeat = The heartbeat period of the swarm must stay at { $before } s, and is { $actual } s.
mission-differs-heartbeat-needed = The goal needs another heartbeat period than { $actual } s.
mission-differs-autolock = { $is_locked ->
    [0] Autolock is not part of the goal. Turn it off.
   *[other] The goal needs a swarm with autolock.
}
mission-no-new-hosts = The goal has to be reached with the hosts that the mission has. Start again.
mission-unknown-check = The health check of { $service } cannot be tested: the lab does not know what its command does. Ask the program with `curl` or `wget`, on `localhost`.
mission-too-early = A line comes before the mission begins at { $time } s. Start again, and enter your lines from then on.
mission-too-many-tasks = These lines ask for more than { $max } tasks. Start again with fewer replicas.
mission-no-why = in this mission, the cause is yours to find
mission-not-named = Its path names no mission or level of the course.
mission-untestable = These lines cannot be tested: { $problem }

## What a failed check saw

mission-seen-service = The service { $name } does not exist.
    .running = Tasks of { $name } that the managers list as running: { $value }.
    .alive = Containers of { $name } that actually run: { $value }.
    .completed = Completed tasks of { $name }: { $value }.
    .replicas = `docker service ls` shows { $value } for { $name }.
    .pending = Tasks of { $name } that wait for a node: { $value }.
    .tasks = Tasks of { $name }, in any state: { $value }.
    .update = { $value ->
        [none] { $name } is not being updated, and has not been.
       *[other] The update of { $name } is in the state `{ $value }`.
    }
    .data = The data of { $name }: { $value }.
mission-seen-node = { $name } is not a node of the swarm.
    .status = { $value ->
        [none] { $name } is not a node of the swarm.
       *[other] { $name } is listed as { $value }.
    }
    .availability = The availability of { $name } is { $value }.
    .manager = { $value ->
        [none] { $name } is not a manager.
       *[other] { $name } is a manager, listed as { $value }.
    }
    .running = Tasks on { $name } that the managers list as running: { $value }.
    .alive = Containers that actually run on { $name }: { $value }.
mission-seen-task = The task { $name } does not exist.
    .state = The newest task of { $name } is in the state { $value }.
    .desired = The desired state of { $name } is { $value }.
    .node = { $value ->
        [none] { $name } has no node.
       *[other] { $name } is on { $value }.
    }
    .error = The error of { $name } is { $value }.
mission-seen-cluster = There is no swarm.
    .leader = { $value ->
        [none] The swarm has no leader.
       *[other] The leader is { $value }.
    }
    .ready = Nodes that are Ready: { $value }.
mission-seen-traffic = { $count } of { $sent } requests ({ $name }) were answered.
    .failed = { $count } of { $sent } requests ({ $name }) failed.
    .late = { $count } of { $sent } requests ({ $name }) were answered late.
    .tasks = Tasks that answered the requests ({ $name }): { $value }.
mission-seen-kubernetes = The run under Kubernetes has no `{ $key }` for { $name }.
    .time_to_heal = Under Kubernetes, { $name } lacked a replica for { $value } s.
    .time_to_update = Under Kubernetes, the latest update of { $name } took { $value } s.
    .downtime = Under Kubernetes, no pod of { $name } served for { $value } s.
    .fewest_serving = The fewest pods of { $name } that served under Kubernetes: { $value }.
    .serving_at_end = Pods of { $name } that serve under Kubernetes in the end: { $value }.
    .created = Pods of { $name } that Kubernetes created: { $value }.
    .requests_lost = Requests ({ $name }) that failed under Kubernetes: { $value }.
    .containers = Containers that run on { $name } under Kubernetes in the end: { $value }.
mission-seen-unfinished =
    .time_to_heal = Under Kubernetes, { $name } still lacks a replica in the end.
    .time_to_update = Under Kubernetes, the latest update of { $name } has not finished in the end.
mission-seen-output = On { $host }, `{ $line }` printed this:
mission-seen-unwanted = On { $host }, remove this:
mission-seen-silence = On { $host }, `{ $line }` printed nothing.
mission-seen-no-shell = `{ $line }` could not be run on { $host }.
mission-seen-other = `{ $expected }` does not hold: { $seen }

## Tests of a mission

mission-flaw-output = The commands of this step do not print what it claims. They print:
mission-flaw-refused = The solution is refused. { $reason }
mission-flaw-solution = The solution fails the check “{ $check }”. { $run } { $seen }
mission-flaw-seed = With seed { $seed }: { $problem }
mission-flaw-nothing = The goal is reached by doing nothing.
mission-flaw-select = `select` names { $name }, but no host, service or task has that name.
mission-flaw-wrong = This wrong solution reaches the goal.
mission-sound = { $name }: the steps show what they claim, the solution reaches the goal, and doing nothing does not.

## In the terminal

mission-read-first = Read first, in ten minutes:
mission-begin-with = Begin with:
mission-next-command = Next:
mission-ask-letter = What do you think? ({ $letters })
mission-not-a-letter = Please answer with one of these letters: { $letters }
mission-enter = Type the command, or press Enter to have it typed. You can try other commands in between.
mission-words = Type commands, then `check`. `hint` gives a hint, `goal` repeats the goal, `reset` starts again, `save FILE` keeps your lines, and `quit` ends.
mission-show-word = `show` tells the story of that run.
mission-nothing-to-show = No check has failed so far. `check` tests your lines.
mission-saved = Your lines are in { $file }.
mission-ask-file = File for your lines, or Enter for none:
mission-not-saved = `save` works only in a terminal.
mission-unreadable = The file cannot be read: { $problem }
mission-not-text = The file is not text.
mission-column-solution = solution
mission-column-mission = mission
mission-column-result = result
mission-column-checks = checks
mission-column-failure = first failure
mission-passes = pass
mission-fails = FAIL
mission-unclear = unclear
mission-unclear-line = the lab did not understand `{ $line }`
mission-not-understood =
    The lab did not understand { $more ->
        [0] this line, or a part of it:
       *[other] some lines. The first is
    } `{ $line }`. Unless that is a typing error, the solution may work on a real cluster.
mission-class = { $passed } of { $count } solutions reach the goal, with { $runs } seeds each.
mission-key-solution = Solution { $number }:

## In the page

mission-list = Missions
mission-list-about = Predict, try, and then reach a goal on your own. Your progress stays in this browser.
mission-progress = { $done } of { $count } done
mission-done = done
mission-all = All missions
mission-close = Close
mission-parts = Parts of the mission
mission-your-prediction = Your prediction: { $answer }
mission-run = Run the command
mission-click = Click a command, or type it into the terminal.
mission-skip-ahead = Skip ahead
mission-next-step = Next step
mission-to-why = Why?
mission-to-goal = Now on your own
mission-how = This is a fresh cluster. Work in the terminal, then press Check: your commands are replayed with { $runs } seeds.
mission-begin = Begin
mission-continue = Continue
mission-hint = Hint
mission-check = Check
mission-checking = Checking…
mission-reset = Start again
mission-show = Show me
mission-back = Back to my cluster
mission-showing = This is the test with seed { $seed }. Your own cluster is kept.
mission-next = Next mission
mission-course-done = That was the last mission.
mission-holds = holds
mission-holds-not = does not hold
mission-unchecked = not checked yet
mission-return = Back to the mission
mission-open-file = Open a mission file
mission-save = Save my lines

## Harm other than missing replicas, and the work of services that do not serve

anomaly-sentence = { $clause }.
anomaly-twice = { $name } ran twice for { $time }, on { $hosts }
    .lasting = { $name } has been running twice for { $time }, on { $hosts }
    .tasks = { $count } tasks of { $service } ran twice, for up to { $time }
    .often = { $service } ran twice in { $count } cases, for up to { $time }
    .goes-on = { $clause }, and at least one still does
    .lost-node = The managers lost contact with { $host } and replaced { $task }, but could not stop its container there
    .timeout = The old { $task } was still stopping, and Swarm waits only 60 s for that
    .new-leader = A new leader started the new { $task } without waiting for the old one to stop
    .paused = The update was paused while { $task } had two tasks, and Swarm then stops neither
    .cleared-status = The update at { $time } cleared the status of the one in progress, so Swarm never completed it, and did not stop the extra { $task }
    .unmanaged = The old container of { $task } was restarted by hand on { $host }, and ran on outside Swarm's control
    .surplus = The managers have two tasks for { $task }, and keep both
    .same-data = Both had the same data open: Swarm takes no lock.
    .data = { $is_apart ->
        [0] Both could write to the same data: Swarm takes no lock.
       *[other] Both could write: each to its own copy of the data or, on shared storage, to the same.
    }
anomaly-killed = { $count ->
        [1] a task of { $service } was killed before it had finished
       *[other] { $count } tasks of { $service } were killed before they had finished
    }
    .ignores = { $count ->
        [1] a task of { $service } ignored the stop signal and was killed
       *[other] { $count } tasks of { $service } ignored the stop signal and were killed
    }
    .why = { $needs ->
        [0] Swarm waits for the stop grace period of { $grace }, and then kills the program (exit code 137).
       *[other] { $service } needs { $needs } to stop, but its task had a stop grace period of { $grace } (exit code 137).
    }
    .raised = The service already had a longer one, but a task keeps the value with which it was created.
anomaly-repeated = { $count ->
        [1] { $service } lost { $time } of work and started over
       *[other] { $count } runs of { $service } were cut off and started over
    }
    .why = Swarm does not resume work: a new task began from the start at { $at }.
anomaly-cut-off = { $count ->
        [1] { $service } was cut off { $time } into its work and has not run since
       *[other] { $count } runs of { $service } were cut off and not repeated
    }
    .why = { $event ->
        [0] A task of { $service } on { $host } was ended at { $at }, before its program had finished.
       *[other] A task of { $service } on { $host } was ended at { $at }, after { $event }. Its program had not finished.
    }
    .given-up = Its restart policy allows no new task.
anomaly-failed = { $count ->
        [1] { $service } failed with exit code { $code } and is not run again
       *[other] { $count } tasks of { $service } failed with exit code { $code } and are not run again
    }
    .never = The program exited at { $at }, and its restart condition is `none`.
    .attempts = It failed { $count } times, last at { $at }, and has used up its restart attempts.
    .client = The docker client never returns. In a script, use `--detach`, and read the result from `docker service ps`.
anomaly-client = `{ $command }` at { $at } never returns
    .forgotten = a docker command that waits for { $service } never returns
    .why = It waits until all tasks of { $service } run, but the program has finished and is not started again.
    .periodic = It waits until the tasks of { $service } keep running, but each run finishes before that.
anomaly-exited = { $count ->
        [1] a task of { $service } has exited and stays stopped
       *[other] { $count } tasks of { $service } have exited and stay stopped
    }
    .why = The program of { $service } exited with code 0 at { $at }, which the restart condition `{ $condition }` does not restart.
anomaly-scaling = { $service } went back from { $from } to { $to ->
        [1] 1 replica
       *[other] { $to } replicas
    }
    .why = `docker stack deploy` sets the replicas to those of the stack file, which has { $to }.
    .by = That undid `{ $line }` from { $at }.
anomaly-name = { $is_lasting ->
        [0] for { $service }, the name { $name } led to { $services }
       *[other] for { $service }, the name { $name } leads to { $services }
    }
    .why = Each of them has the name { $name } on the network { $network }, so a client can reach any of them.
    .shares = In the whole run, { $shares } of the requests to that name.
anomaly-idle = { $idle } of the { $running } replicas of { $service } got no request
    .why = Swarm balances connections, not requests, and the clients keep their connections open (keep-alive).
anomaly-hidden-name = for { $service }, the name { $name } leads to { $other }, and not to { $hidden } of its own stack
    .why = Both have that name. Docker tries the networks of a container in the order of their names, and finds { $name } on { $network } first.
exception-known = { $clause } (see "{ $name }" in docs/swarm/guarantees.md)
exception-other = Swarm departs from its usual rules here
exception-stranded-task = { $service } was scaled or updated while a task had no node, so Swarm never tries to place that task again
exception-given-up = Swarm has given up this replica of { $service }, and starts no other in its place
exception-hanging-update = Swarm has no timeout for an update, and keeps waiting for a new task of { $service } that is lost
exception-paused-update = Swarm leaves the remaining tasks of { $service } on the old version while the update is paused
exception-new-leader = Swarm's new leader does not watch the tasks of { $service } that were updated before it took over
why-overlap-new-leader = a new leader did not wait for the old task to stop
why-overlap-paused = the update was paused, and Swarm then stops neither
why-overlap-cleared-status = the update at { $time } cleared the status of the one in progress, so Swarm never completed it, and keeps both
why-overlap-unmanaged = the old container was restarted by hand on { $host }, and ran on without a task
why-overlap-surplus = the managers keep both
why-overlap-removed = { $node } was removed and { $old } was replaced, but its container kept running
repair-as-job = set `--update-failure-action continue`; or remove { $service }, and create it again as a job (`--mode replicated-job`, or `global-job` if it is global), which is allowed to end; that runs it again
repair-waiting-client = use `--detach`; or remove { $service }, and create it again as a job (`--mode replicated-job`, or `global-job` if it is global), whose completion the client waits for; that runs it again
repair-detach = give the command `--detach`; { $service } itself runs as it should
repair-periodic-update = set `--update-failure-action continue`, so that the end of a run of { $service } does not stop an update
repair-stranded-task = once a node can take the task, run `docker service update --force { $service }`, which restarts all its tasks
repair-single-twice = { $data ->
    [0] pin { $service } to one node, or let it hold a lock; no timeout prevents a second copy
   *[other] let { $service } lock its data, and pin it to the node with the latest data; no timeout prevents a second copy
  }
repair-twice = { $data ->
    [0] make sure that a second copy of a task of { $service } does no harm; no timeout prevents one
   *[other] let { $service } write only while it holds a lock; no timeout prevents a second copy
  }
repair-slow-stop = if { $service } can stop within 60 s without losing work, let it; otherwise leave room for old and new tasks side by side, or scale it to 0 and wait before an update
repair-surplus = once its new tasks can run, update { $service } again with `--force`, which leaves one task for each replica
repair-unmanaged = stop the old container with `docker stop`; to restart { $service }, use `docker service update --force { $service }`
repair-grace-period = { $data ->
    [0] let { $service } stop sooner, or raise `--stop-grace-period`; after 60 s its next task starts anyway
   *[other] let { $service } stop sooner; raise `--stop-grace-period` only with `stop-first`, and to less than 60 s
  }
repair-old-grace-period = let { $service } finish its work before the update that raises `--stop-grace-period`; only later updates have the longer period
repair-stop-signal = let { $service } exit on SIGTERM; if the signal does not reach the program, start it with `exec` or `--init`
repair-repeated-work = make the work of { $service } safe to repeat, and let it finish before you drain its node or update it
repair-unfinished-work = { $data ->
    [0] if its work is safe to repeat, run { $service } again with `docker service update --force { $service }`
   *[other] check what { $service } has already changed, and back up the data before you run it again
  }
repair-unstarted-work = { $data ->
    [0] if its work is safe to repeat, run { $service } again with `docker service update --force { $service }`, and let Swarm retry it with `--restart-condition on-failure` and enough attempts
   *[other] check what { $service } has already changed, and back up the data before you run it again
  }
repair-failed-work = { $data ->
    [0] fix the error that `docker service logs { $service }` shows and, if its work is safe to repeat, run it again with `docker service update --force { $service }`
   *[other] fix the error that `docker service logs { $service }` shows; check and back up the data before you run it again
  }
repair-scaling = set the replicas of { $service } in the stack file, not with `docker service scale`
repair-scaling-from-zero = deploy between the runs of { $service } or, if it is meant to keep running, set its replicas in the stack file
repair-shared-name = let { $service } use the full name of the service that it means, or keep those services on separate networks
repair-idle-replicas = let the clients turn keep-alive off or reconnect now and then, or put a proxy that balances requests in front of { $service }
repair-caveat-pinned = it is then not replaced while that node is away, and any data must be there
repaired-one-copy = no second copy of { $service } starts on another node
repaired-surplus = the extra task of { $service } stops
repaired-stops = no task of { $service } is killed
repaired-scaling = the deployment keeps the replicas of { $service }
repaired-restarts = { $service } is started again after each exit
work-not-run = { $service } has not run
work-finished = { $service } finished at { $at }
work-stays-stopped = { $sentence } It exited with code 0, which the restart condition `{ $condition }` does not restart; a program that is meant to keep running needs `any`.
work-not-restarted = { $sentence } It is not started again, as its restart condition is `none`.
work-running = { $service } is still at work
work-waiting = { $service } is waiting for its next task to start
work-unfinished = { $service } did not finish
work-once = { $tally ->
        [0] { $clause }
       *[other] { $clause }. Of its { $runs } runs, { $tally }
    }
work-succeeded = { $count } succeeded
work-failed = { $count } failed
work-cut-off = { $count ->
        [1] 1 was cut off
       *[other] { $count } were cut off
    }
work-periodic = { $tally ->
        [0] { $is_running ->
            [0] { $service } ran { $runs } times, about every { $every }, and each run succeeded
           *[other] { $service } started { $runs } times, about every { $every }, and each finished run succeeded
        }
       *[other] { $service } ran { $runs } times, about every { $every }: { $tally }
    }
    .first = { $service } ran and succeeded. It restarts after a pause of { $delay }
    .first-bad = { $service } ran, but not every task succeeded. It restarts after a pause of { $delay }
work-not-started = { $clause }; { $count ->
    [one] 1 more task
   *[other] { $count } more tasks
  } could not start ("{ $error }")

## The report of a long run

time-of-day = day { $day } { $clock }
span-days = { $count } d
span-hours = { $count } h
span-minutes = { $count } min
column-outages = outages
column-longest = longest
column-lost = lost requests
column-incidents = incidents
column-began = began
column-cost = cost
column-likely-cause = cause
long-availability = Availability over { $length }, with { $faults ->
    [one] 1 fault
   *[other] { $faults } faults
    }
long-quorum-kept = The managers never lost their quorum.
long-quorum-lost = Time without a quorum: { $count ->
    [one] { $total }, from { $at }.
   *[other] { $total } in { $count } periods, the longest from { $at }.
    }
long-leader = { $count ->
    [0] No fault left the swarm without a leader.
    [one] Time without a leader: { $total }, once.
   *[other] Time without a leader, elections included: { $total } in { $count } periods.
    }
long-no-incident = No service was down, and no request was lost.
long-worst = { $count ->
    [one] The only incident
   *[other] The worst of { $count } incidents
    }
long-more = and { $count } more (--details)
long-open = `swarm-sim why SCENARIO incident --at { $at }` tells the story of one.
long-open-stack = For a stack file or a dump, SCENARIO includes `--mtbf` and `--mttr`.
long-one-sample = This is one seed. `swarm-sim sweep` runs many, and gives confidence intervals.
long-fast-forward = Fast-forward skipped { $share } of the time. For an exact run, add `--set settings.fast_forward=false`.
long-simulated = { $simulated } of { $total } requests were simulated, and the others counted as copies of them.
    .all = { $total ->
        [one] The only request was
       *[other] All { $total } requests were
    } simulated.
long-incident = Incident of { $at }
long-unchecked = No run has checked that.
long-without-fault = In a run without that fault, the same period has { $harm }.
long-lost-instead = { $without } lost requests instead of { $with }
long-down-instead = { $without } of downtime instead of { $with }
long-in-force = Not yet repaired when it began: { $faults }.
long-commands-failed = Docker commands that failed: { $count }. The first, on { $at }: { $first }
long-no-container = Faults that found no container: { $count }. The first, on { $at }, was meant for { $first }.
long-cause-overload = overload
long-cause-none = no command or fault
long-cause-traffic = traffic "{ $source }"

## The answer of a run

answer-problem = PROBLEM
answer-warning = WARNING
answer-why = Why:
answer-fix = Fix:
answer-sentence = { $clause }.
answer-headline = { $after ->
    [0] { $cost }.
   *[other] { $cost }, { $after }.
  }
answer-after = after { $event }
answer-after-both = after { $first } and { $second }
answer-after-many = after { $first } and { $count } later events
answer-dated = { $place ->
    [0] { $event } at { $at }
   *[other] { $event } at { $at } ({ $place })
  }
answer-line = line { $line }
answer-also = Also, { $costs }.
answer-calm = no service was down, and no replica was lost.
answer-never-any-down = no service was down.
answer-calm-with-warnings = no service was down, but see the { $count ->
    [one] warning
   *[other] warnings
  }.
answer-still-marked-down = { $count ->
    [one] { $names } is Down when the run ends{ $engines_run ->
        [0] {"."}
       *[other] : its engine runs, but does not reach a manager.
      }
   *[other] { $names } are Down when the run ends{ $engines_run ->
        [0] {"."}
       *[other] : their engines run, but do not reach a manager.
      }
  } No service was down.
answer-no-service = no service was created.
answer-no-leader = { $is_lasting ->
    [0] the swarm had no { $lacked_quorum ->
        [0] leader
       *[other] quorum
      } for { $time }. No replica was lost.
   *[other] the swarm has had no leader for { $time } when the run ends.
  }
answer-slow-start = { $service } took { $time } to start its replicas
answer-slow-replacement = { $service } took { $time } to replace its tasks
answer-fewer-replicas = { $service } ran on { $serving } of { $desired } replicas for { $time }
answer-lacked-replicas = { $service } lacked replicas for { $time }
answer-still-lacks = { $service } has lacked replicas for { $time }
answer-never-down = { $sentence } It was never down.{ $others ->
    [0] {""}
    [1] {" "}Replicas were missing one more time.
   *[other] {" "}Replicas were missing { $others } more times.
  }
answer-no-quorum = the swarm has had no quorum since { $since }
answer-quorum-lost = the managers lost their quorum
answer-some-requests = { $count } of { $all } requests to { $services } { $is_failure ->
    [0] { $count ->
        [one] was late
       *[other] were late
      }
   *[other] failed
  }
answer-requests-between = { $count } requests to { $services } { $is_failure ->
    [0] were late
   *[other] failed
  } from { $first } to { $last }
answer-requests-since = { $count } requests to { $services } have { $is_failure ->
    [0] been late
   *[other] failed
  } since { $first }
answer-also-overdue = { $clause } and { $overdue } still { $overdue ->
    [one] has
   *[other] have
  } no answer
answer-all-requests = every request to { $services } { $goes_on ->
    [0] failed
   *[other] has been failing
  } for { $time }
answer-of-sources = { $services } from { $sources }
answer-share-of-requests = { $percent } % of requests to { $services } { $goes_on ->
    [0] { $is_failure ->
        [0] were late
       *[other] failed
      }
   *[other] { $is_failure ->
        [0] have been late
       *[other] have been failing
      }
  } for { $time }
answer-also-late = { $late ->
    [0] { $clause }
    [one] { $clause } and 1 was late
   *[other] { $clause } and { $late } were late
  }
answer-few-requests = { $count ->
    [one] 1 request
   *[other] { $count } requests
  } to { $services } { $is_failure ->
    [0] came late
   *[other] failed
  }
answer-also-late-share = { $clause }, and { $percent } % were late
answer-also-overdue-share = { $clause }, and { $percent } % still have no answer
answer-never-started = { $services } never started to serve
answer-still-down = { $count ->
    [one] { $services } has been down for { $time }
   *[other] { $services } have been down for up to { $time }
  }
answer-still-down-in-all = { $count ->
    [one] { $services } is still down, after { $time } of downtime in all
   *[other] { $services } are still down, after up to { $time } of downtime in all
  }
answer-down = { $count ->
    [one] { $services } was down for { $time }
   *[other] { $services } were down for up to { $time }
  }
answer-down-so-far = { $count ->
    [one] { $services } has had { $time } of downtime so far
   *[other] { $services } have had up to { $time } of downtime so far
  }
answer-failing = tasks of { $services } failed again and again
answer-late-start = new tasks of { $services } came up only after repeated failures
answer-rerun = { $count ->
    [one] { $services } keeps exiting with code 0 and being restarted
   *[other] { $services } keep exiting with code 0 and being restarted
  }
answer-leaderless = The swarm had no { $lacked_quorum ->
    [0] leader
   *[other] quorum
  } at that time.
answer-join-blocked = the node could not reach a manager, since { $event }
answer-quorum-gap = the swarm had no quorum for { $time }
answer-damaged = data of { $services } was damaged
answer-keeps-failing = tasks of { $services } keep failing
answer-lacking = not all tasks of { $services } serve
answer-needless = running tasks of { $services } were replaced
answer-shortfall = { $service } has { $serving } of { $desired }
answer-shortfalls = replicas stay missing ({ $list })
answer-command-failed = { $place ->
    [0] `{ $command }` failed at { $at }
   *[other] `{ $command }` failed at { $at } ({ $place })
  }
answer-more-commands = { $count ->
    [0] { $clause }
    [one] { $clause }, and so did 1 more command
   *[other] { $clause }, and so did { $count } more commands
  }
answer-docker-says = Docker says: { $error }
answer-stack-warning = Docker warned about the stack { $stack }: { $text }
answer-for-some = { $count ->
    [one] { $sentence } (1 request)
   *[other] { $sentence } ({ $count } requests)
  }
answer-total-time = { $is_sum ->
    [0] { $time }
   *[other] a total of { $time }
  }
answer-at-that-time = { $is_lasting ->
    [0] at that time: { $clause }
   *[other] { $clause }
  }
answer-tried = { $fix } Tried: { $result }.
answer-tried-from-start = { $fix } Tried from the start: { $result }.
answer-not-tried = { $fix } Not tried.
answer-fix-alike = { $sentence } Do the same for { $services }.
answer-next-time = Not now, but for the next time: { $sentence }
answer-both-results = { $result }, and { $requests }
answer-none-fails = these requests are answered in time
answer-without = In a run without that { $is_fault ->
    [0] command
   *[other] fault
  }, { $count ->
    [0] none of these requests fails
   *[other] { $count } of these requests fail
  }.
answer-without-shifts = Without that { $is_fault ->
    [0] command
   *[other] fault
  }, at least as many requests fail, at other times.
answer-none-fails-too = all requests are answered in time
answer-event = { $event }
answer-event-without-effect = { $event }, which replaced no task
answer-nodes-down = the managers marked { $names } as Down
answer-nodes-back = { $count ->
    [one] { $names } was Ready again
   *[other] { $names } were Ready again
  }
answer-stay-empty = { $names } { $count ->
    [one] stays
   *[other] stay
  } empty: Swarm does not rebalance{ $can_move ->
    [0] {""}
   *[other] {" "}(`docker service update --force` does)
  }
answer-new-leader = { $host } became the leader, after { $time } without one
answer-update-completed = the update of { $service } completed, after { $time }
answer-rollback-completed = the rollback of { $service } completed, after { $time }
answer-placed = { $service } now runs { $count ->
    [one] 1 container
   *[other] { $count } containers
  }: { $places }
answer-on-each = { $hosts ->
    [one] { $each } on { $names }
   *[other] { $each } each on { $names }
  }
answer-on-many = { $is_even ->
    [0] { $fewest } to { $most } on each of { $hosts } nodes
   *[other] { $most } on each of { $hosts } nodes
  }
answer-all-answered = All { $count } requests were answered in time.
answer-no-requests = No requests were sent. To see what users notice, add `traffic` to the timeline.
answer-more-findings = { $count ->
    [one] And 1 more problem or warning.
   *[other] And { $count } more problems or warnings.
  }
answer-more-lines = and { $count } more lines, which --details shows
answer-more-failures = And { $count } more failed expectations.
answer-unchecked-failures = { $count ->
    [one] The docker command in line { $lines } failed, and no expectation checks that.
   *[other] The docker commands in lines { $lines } failed, and no expectation checks that.
  }
answer-details = Every event and docker's tables: --details
answer-no-fault-tried = No fault was tried. `swarm-sim audit` finds what can break this stack.
answer-details-long = All incidents, tables and assumptions: --details
answer-ask-why = More about { $subject }:
answer-problems = { $count ->
    [one] 1 problem
   *[other] { $count } problems
  }
answer-warnings = { $count ->
    [one] 1 warning
   *[other] { $count } warnings
  }
answer-no-harm = The run recorded no harm to its subject at that time.
answer-greatest-cost = The greatest loss: { $cost }.
answer-available = { $name } was available for { $share } over { $length }, which equals { $time } of downtime.
answer-fully-available = { $name } was available throughout { $length }.
answer-worst-incident = { $count ->
    [one] The only incident: { $sentence }
   *[other] Worst of { $count } incidents: { $sentence }
  }
answer-assumed = Assumed: { $setup }. { $sentences }
site-down = { $service } was down ({ $label })
site-down-no-node = { $service } was down, and no node could take it: { $reason }
site-down-unnoticed = { $service } was down until the managers noticed its loss

## Charts

chart-seed = seed { $seed }
chart-steps = steps of { $time }
chart-time = time ({ $unit })
chart-hidden-services = { $count ->
    [one] 1 service not shown
   *[other] { $count } services not shown
}
chart-hidden-sources = { $count ->
    [one] 1 source not shown
   *[other] { $count } sources not shown
}
chart-hidden-panels = { $count ->
    [one] 1 further panel not shown
   *[other] { $count } further panels not shown
}
chart-faults = faults
chart-repairs = repairs
chart-deployments = deployments
chart-new-leaders = new leaders
chart-maintenance = maintenance
chart-availability = { $node } is { $availability }
chart-new-leader = { $host } takes over as leader
chart-deployment-of = deployment of { $names }
chart-update-of = update of { $names }
chart-rollback-of = rollback of { $names }
chart-tasks = { $service }: tasks
chart-no-service = No service was created.
chart-actual = actual: live containers
chart-recorded = recorded: what the managers believe runs
chart-desired = desired
chart-lost = lost
chart-lost-at-times = lost (pale: at times)
chart-requests = "{ $source }": requests per second to { $service }
chart-failures = "{ $source }": failed per second
chart-sent = sent
chart-late = late
chart-failed = failed
chart-with-retries = with their retries
chart-update = update
chart-container-starts = container starts
chart-container-ends = container ends
chart-latency = "{ $source }": latency of the answers from { $service }
chart-requests-fail = requests fail (darker: a larger share)
chart-slow = { $count ->
    [one] Slow from { $start } to { $end }: { $figures }
   *[other] Slow { $count } times, longest from { $start } to { $end }: { $figures }
}
chart-slow-before = { $figure } (before: { $before })
chart-slow-failed = { $share } failed
chart-utilization = { $has_queue ->
    [0] { $service }: how busy its running tasks are (no request had to queue)
   *[other] { $service }: how busy its running tasks are
}
chart-queues = { $service }: requests waiting in its queues
chart-reserved-cpu = reserved CPU
chart-reserved-memory = reserved memory
chart-used-memory = used memory
chart-actual-tasks = actual tasks
chart-pending = Pending tasks
chart-nodes-utilization = Utilization of all available nodes
chart-at-the-end = At the end: { $figures }
chart-free-cpus = Fragmentation: the most unreserved CPUs on any one node
chart-free-memory = Fragmentation: the most unreserved memory on any one node
chart-free-at-the-end = At the end: { $total } unreserved in all, at most { $largest } on one node
chart-empty-nodes = Available nodes without a task
chart-unavailable-hosts = Hosts that are down, drained or otherwise unavailable, of { $count }
chart-each-node = Each node: { $quantity }
chart-per-node = Per available node: { $quantity }
chart-node-unavailable = unavailable
chart-node-down = down
chart-node-not-in-the-swarm = not in the swarm
chart-node-drained = drained
chart-node-paused = paused
chart-node-not-ready = not Ready
chart-extremes = min to max
chart-quartiles = middle half
chart-median = median
chart-recoveries = Where the time to recover went
chart-longest-recoveries = { $subtitle }; the longest { $shown } of { $count } recoveries
chart-harm = How lost requests and downtime add up over the run.
chart-site = Site { $name }
chart-cumulative-requests = { $name }: cumulative lost requests
chart-cumulative-downtime = { $name }: cumulative downtime
chart-amount-requests = { $amount } requests
chart-amount-minutes = { $amount } min
chart-budget = { $has_objective ->
    [0] There is no objective. An availability of { $percent } % allows { $allowed }, and the run has lost { $used }.
   *[other] The objective of { $percent } % allows { $allowed }, and the run has lost { $used }.
}
chart-budget-so-far = error budget so far
chart-others = others

## Obstacles, recoveries and incidents

obstacle-undetected-loss = undetected loss
    .time = { $time } until the loss was noticed
    .clause = the managers need time to notice that { $service } has lost its task on { $host }
    .past = the managers took { $time } to notice that { $service } had lost its task on { $host }
obstacle-no-leader = no leader
    .time = { $time } without a leader
    .clause = the managers have to elect a leader before they can act for { $service }
    .past = the managers had no leader for { $time }, so nothing could be done for { $service }
obstacle-no-quorum = no quorum
    .time = { $time } without a quorum
    .clause = { $members ->
        [1] the swarm's only manager is not available, so no task can be created or moved
       *[other] { $needed } of the { $members } managers must reach each other, and only { $reachable } can. Running containers go on, but no task is created or moved
    }
    .past = the managers had no quorum for { $time }, so no task could be created or moved
obstacle-no-session = node without a session
    .time = { $time } until the node reached a manager
    .clause = { $host } has a task of { $service }, but no session with a manager
    .past = { $host } had a task of { $service }, but did not reach a manager for { $time }
obstacle-node-unavailable = unavailable node
    .time = { $time } waiting for its node
    .clause = { $service } waits for { $host }, which is down or takes no tasks
    .past = { $service } waited { $time } for { $host }, which was down or took no tasks
obstacle-stranded-job = stranded job
    .time = { $time } stranded on a lost node
    .clause = a task of the job { $service } is stranded on { $host }, because jobs ignore the loss of a node
obstacle-no-task = no task
    .time = { $time } without a task
    .clause = the managers have not created the next task of { $service }
    .past = the managers took { $time } to create the next task of { $service }
obstacle-restarts-given-up = restarts given up
    .time = { $time } after restarts were given up
    .clause = the restart condition of { $service } is `none`, so its task is not replaced
    .on-failure = a task of { $service } has exited with code 0, and the restart condition `on-failure` does not replace such a task
    .attempts = { $service } has used up its restart attempts ({ $allowed } allowed), so its task is not replaced
obstacle-old-task-stopping = old task stopping
    .time = { $time } old task stopping
    .clause = the new task of { $service } waits for the old one to stop
    .past = Swarm stops an old task of { $service } before it starts the new one, and waited { $time } for that
obstacle-restart-delay = restart delay
    .time = { $time } restart delay
    .first = { $time } first restart delay
    .clause = the next task of { $service } waits for its restart delay
    .past = the next task of { $service } waited { $time } for the restart delay
obstacle-no-address = no address
    .time = { $time } without an address
    .clause = a task of { $service } waits for an IP address, a subnet or a port to become free
    .past = a task of { $service } waited { $time } for an IP address, a subnet or a port to become free
obstacle-no-suitable-node = no suitable node
    .time = { $time } without a suitable node
    .clause = { $is_final ->
        [0] no node can take { $service }: { $reason }
       *[other] the scheduler has dropped a task of { $service } that found no node after the service changed (at that time: { $reason })
    }
    .past = for { $time }, no node could take { $service }: { $reason }
obstacle-scheduling = scheduling
    .time = { $time } scheduling
    .clause = the managers are still placing or releasing the next task of { $service }
    .past = the managers took { $time } to place the next task of { $service }
obstacle-network-join = network join
    .time = { $time } network join
    .clause = the node of { $service } waits to join an overlay network
    .past = the node of { $service } took { $time } to join an overlay network
obstacle-pull = image pull
    .time = { $time } image pull
    .clause = the node has to pull the image of { $service } first
    .past = pulling the image of { $service } took { $time }
obstacle-start = start
    .time = { $time } start
    .clause = the container of { $service } has yet to start
    .past = starting the container of { $service } took { $time }
obstacle-not-listening = not listening yet
    .time = { $time } in which the program did not listen
    .clause = the program of { $service } runs, but does not listen yet
    .past = the program of { $service } took { $time } until it listened
obstacle-health-check = first health check
    .time = { $time } waiting for the health check
    .clause = { $service } gets no requests until it passes its first health check
    .past = { $service } got no requests for { $time }, until it passed its first health check
obstacle-needed-service = needed service
    .time = { $time } without a needed service
    .clause = { $is_check ->
        [0] { $service } cannot start without { $need }
       *[other] the health check of { $service } fails without { $need }
    }
    .unknown = another service
obstacle-pull-fails = failed pulls
    .time = { $time } failed pulls
    .clause = the image of { $service } cannot be pulled
obstacle-rejected = container cannot start
    .time = { $time } containers that could not start
    .clause = the node cannot start the container of { $service }
obstacle-exits = program exits
    .time = { $time } restarts after exits
    .clause = the program of { $service } exits with code { $code }
obstacle-unhealthy = unhealthy
    .time = { $time } restarts of unhealthy tasks
    .clause = { $was_listening ->
        [0] { $service } is stopped as unhealthy before its program has begun to listen
       *[other] { $service } is stopped as unhealthy before its health check has ever passed
    }
    .later = { $service } turns unhealthy and is stopped
obstacle-out-of-memory = out of memory
    .time = { $time } restarts for lack of memory
    .clause = { $is_limit ->
        [0] the kernel kills { $service } because { $host } runs out of its { $size } of memory
       *[other] the kernel kills { $service } at its memory limit of { $size }
    }
obstacle-unusable-data = unusable data
    .time = { $time } unable to use its data
    .clause = { $is_locked ->
        [0] { $service } exits because it cannot read or initialize its data
       *[other] { $service } exits because another task has locked its data
    }
obstacle-hangs = program hangs
    .time = { $time } hanging
    .clause = the program of { $service } hangs, and Swarm replaces it only if a health check fails
    .past = the program of { $service } hung for { $time }; Swarm replaces it only if a health check fails
obstacle-update-delay = update delay
    .time = { $time } update delay
    .clause = the update of { $service } pauses between two replicas
obstacle-update-monitor = monitor period
    .time = { $time } monitor period
    .clause = the update of { $service } watches its new tasks
obstacle-detail = { $detail ->
        [0] { $clause }
       *[other] { $clause }: { $detail }
    }
failure-age = its container ended after { $age }
failure-count = { $count } times in a row
failure-details = { $clause } ({ $details })
refusal-nodes = the { $count } eligible nodes
refusal-constrained = { $reason }, and its constraints exclude other nodes
refusal-constraints = none meets its constraints
    .past = none met its constraints
refusal-platform = its image is not built for the platform of { $nodes }
    .past = its image is not built for the platform of { $nodes }
refusal-plugins = { $count ->
        [one] { $nodes } lacks a plugin that it needs
       *[other] { $nodes } lack a plugin that it needs
    }
    .past = { $count ->
            [one] { $nodes } lacks a plugin that it needs
           *[other] { $nodes } lack a plugin that it needs
        }
refusal-ready = { $count ->
            [one] { $nodes } is down, drained or paused
   *[other] { $nodes } are down, drained or paused
    }
    .past = { $count ->
        [one] { $nodes } was down, drained or paused
       *[other] { $nodes } were down, drained or paused
      }
refusal-volumes = its cluster volume is not available on { $nodes }
    .past = its cluster volume was not available on { $nodes }
refusal-resources = its reservation does not fit on { $nodes }
    .past = its reservation did not fit on { $nodes }
refusal-host-ports = its host-mode port is in use on { $nodes }
    .past = its host-mode port was in use on { $nodes }
refusal-max-replicas = it has reached its maximum of replicas per node on { $nodes }
    .past = it had reached its maximum of replicas per node on { $nodes }
refusal-policy = the placement policy refuses all nodes
    .past = the placement policy refuses all nodes
constraint-wrong-key = `{ $constraint }` matches no node, but that value is under `{ $key }` on { $nodes }
constraint-missing-node = `{ $constraint }` names a node that is not in the swarm
constraint-unknown-key = `{ $constraint }` has a key that Swarm does not know, so it matches no node
constraint-no-match = { $values ->
        [0] `{ $constraint }` matches no node, because none has that label
       *[other] `{ $constraint }` matches no node; they have { $values }
    }
constraint-set = `{ $constraint }` matches { $nodes }
constraint-contradiction = its constraints have no node in common ({ $sets })
recovery-heading = { $since ->
        [0] { $what }
       *[other] { $what } (from { $since })
    }
recovery-healed = { $service } healed in { $time }
recovery-started = { $service } started its new replicas in { $time }
recovery-replaced = { $service } replaced its tasks in { $time }
recovery-repeated = { $service } lacked replicas for { $time } in all
recovery-dropped = { $service } lacked replicas for { $time }, until they were no longer wanted
recovery-open = { $service } still lacks replicas after { $time }
overview-more-recoveries = { $count ->
        [one] 1 more recovery is shown with --details
       *[other] { $count } more recoveries are shown with --details
    }
outcome-subject = { $is_rollback ->
        [0] the update of { $service }
       *[other] the rollback of { $service }
    }
outcome-stuck = { $is_over ->
        [0] { $subject } has been stuck for { $time }
       *[other] { $subject } was stuck for { $time }
    }
outcome-in-progress = { $subject } is unfinished
outcome-completed = { $subject } has completed
outcome-completed-badly = { $subject } counts as completed although a new task failed
outcome-paused = { $subject } was paused
outcome-rolled-back = { $subject } was rolled back
outcome-superseded = { $subject } was cut short by another change
reaction-ended = { $task } was stopped inside the monitor period, which the updater counts as a failure
reaction-exited = { $task } exited with code 0 inside the monitor period, which Swarm counts as a failed update
reaction-tolerated = the maximum failure ratio allows for the failure of { $task }
reaction-ignored = the failure action `continue` ignores the failure of { $task }
reaction-after-monitor = { $task } failed after running for { $time }, too late for the monitor period of { $monitor } to stop the update
reaction-new-leader = the leader changed, and the new one did not count the failure of { $task }
reaction-not-counted = the updater has not counted the failure of { $task }
incident-partly = partly { $because }
incident-together = { $because }, together with { $other }
incident-redundant = { $other ->
        [0] { $because }; the other commands and faults suffice too
       *[other] { $because }; { $other } suffices too
    }
incident-short = only { $serving } of the { $desired } replicas of { $service } { $serving ->
    [one] serves
   *[other] serve
  }
incident-none-left = { $service } is left without a working task
incident-missed-heartbeats = the managers missed the heartbeats of a node whose tasks still ran, and marked it as Down
incident-one-host = all { $count } replicas of { $service } were on { $host }, and Swarm does not rebalance running tasks
long-obstacle = { $service }: { $obstacle }
long-obstacle-data = data left behind or damaged
long-obstacle-late = late answers
long-causes = Harm by cause
column-obstacle = cause
column-user-outage = users' outage
incident-one-replica = { $service } has no other replica
obstacle-no-manager = no manager is available, so no task can be created or moved
obstacle-at-times = { $is_part ->
    [0] { $reason }
   *[other] at times, { $reason }
  }
obstacle-filter = { $text } ({ $filter })
ruled-out-constraints = its constraints
ruled-out-platform = the image's platform
ruled-out-plugins = a missing plugin
ruled-out-ready = nodes down or drained
ruled-out-volumes = its cluster volume
ruled-out-resources = no room for its reservation
ruled-out-host-ports = host port in use
ruled-out-max-replicas = limit of replicas per node
ruled-out-policy = the placement policy
refusal-unavailable = { $reason }, and at least one other node is down, drained or paused
    .past = { $reason }, and at least one other node was down, drained or paused
origin-start-first = with `start-first`, each old task keeps its place until the new one runs
origin-reservations = tasks of { $names } hold reservations on { $host }, and Swarm evicts no task to make room
origin-deadlock = { $count ->
    [one] { $names } waits for itself
   *[other] { $names } wait for each other
  }
repair-deadlock = let { $service } listen and pass its health check without waiting for what it needs; a name resolves only to healthy tasks
repair-deadlock-of-checks = turn off the health checks (`--no-healthcheck`) of all services that wait for such names, or let them pass without waiting for a name
absent-down = { $count ->
    [one] { $names } is down
   *[other] { $names } are down
  }
absent-left = { $count ->
    [one] { $names } has left the swarm, but was not removed from it
   *[other] { $names } have left the swarm, but were not removed from it
  }
absent-lost-disk = the swarm state of { $names } was lost with the disk
absent-new-address = { $count ->
    [one] { $names } has not reached a leader since its address changed
   *[other] { $names } have not reached a leader since their addresses changed
  }
absent-managers-moved = { $count ->
    [one] the address of each manager has changed, and { $names } still looks for the old one
   *[other] the address of each manager has changed, and { $names } still look for the old one
  }
absent-locked = { $count ->
    [one] { $names } has restarted with autolock, and waits for the unlock key
   *[other] { $names } have restarted with autolock, and wait for the unlock key
  }
absent-certificate = the engine on { $names } runs, but its swarm certificate has expired
absent-damaged-log = a full disk has damaged the Raft log on { $names } beyond repair
absent-full-disk = the disk of { $names } is too full to write or repair the Raft log
absent-error = swarm mode has failed on { $names }: "{ $error }"
incident-node-out = { $count ->
    [one] { $names } has not come back into the swarm
   *[other] { $names } have not come back into the swarm
  }
origin-drained = { $count ->
    [one] { $names } is drained
   *[other] { $names } are drained
  }
origin-paused = { $count ->
    [one] { $names } is paused
   *[other] { $names } are paused
  }
origin-not-ready = { $count ->
    [one] { $names } is not Ready
   *[other] { $names } are not Ready
  }
origin-failed-on = tasks have failed on { $hosts }, while the same version runs on { $others }
origin-likewise = the same holds for { $services }
origin-no-path = { $lacks_name ->
    [0] its node cannot reach that service, since { $event }
   *[other] that service runs, but its name has not reached this node by gossip{ $event ->
        [0] {""}
       *[other] , since { $event }
      }
  }
origin-platforms = the registry lists the image for { $image }, and the nodes are { $nodes }
origin-blackout = all nodes were down at once, and for { $time } of this outage no manager ran
origin-dead-managers = { $count ->
    [one] { $names } had been down since { $since }, but was never demoted, so it still counted
   *[other] { $names } had been down since { $since }, but were never demoted, so they still counted
  }
origin-restarts-finished = the restart condition `any`, which is the default, also restarts a program that has finished{ $is_in_stack ->
    [0] {""}
   *[other] ; a stack ignores the Compose key `restart`
  }
origin-only-built = it was built on { $hosts } and never pushed, so the other nodes lack it
incident-data-missing = data of { $services } went missing
data-deleted-with-task = the data of { $task } was in { $copy }, which is deleted with its task
gathered-replicas = all { $count } replicas of { $service } end up on { $node }
gathered-refused = it cannot run on { $names } ({ $filter })
gathered-failed = its tasks have failed on { $names }
gathered-eligible = Swarm does not move running tasks to { $names }
pitfall-old-digest = { $service } does not run the image that was pushed as { $tag } at { $at }: Swarm has pinned the digest of the earlier one, and an update keeps that unless it resolves the tag again
    .repair = to run the new image, use `docker service update --image { $tag } { $service }`, or deploy a stack with `--resolve-image always`
pitfall-job-not-repeated = { $service } is not repeated after it has finished: the restart delay of a job only applies after a failure
    .repair = to repeat it on a schedule, make it an ordinary service with that restart delay, or let a scheduler start it
pitfall-not-run-again = { $service } did not run again after { $event }: its finished task still counts as a replica, and Swarm only replaces a task whose settings have changed
pitfall-job-run-again = { $service } ran again after { $event }: each deployment starts a job anew, even if it has not changed
    .repair = make the work of { $service } safe to repeat, or keep the job in a stack of its own
pitfall-mixed-release = after { $event }, { $service } is back on its old version, while { $others } keeps the new one: Swarm rolls back each service by itself
pitfall-nodes-skipped = { $service } has not run on { $nodes }, which { $count ->
    [one] is
   *[other] are
  } down or drained{ $has_waiting_client ->
    [0] {""}
   *[other] , and the docker command still waits for that
  }
    .repair = start a global job only while all its nodes are up; in a script, use `--detach` and a time limit of your own
origin-first-check = { $interval ->
    [0] without a start period, the first health check runs after one interval, by default 30 s
   *[other] without a start period, the first health check runs after one interval of { $interval }
  }
origin-check-port = its health check asks port { $port }, on which the program does not listen
origin-check-never = the command of its health check fails whatever the program does
origin-check-program = its health check runs `{ $program }`, which is not among the `programs` of its image
origin-no-command = without a command, the image { $image } only starts a shell or an interpreter, which ends at once for lack of input
origin-scattered-data = { $service } has moved more than once, and has used a separate copy on each of { $hosts }
origin-registry-back = that was while the registry did not answer; it has been back since { $at }
origin-check-timeout = its failing health checks run into their timeout
origin-image-volume = the image declares a volume at { $path }, and { $targets ->
    [0] the service mounts nothing
   *[other] the service only mounts { $targets }
  }
recovery-partly = { $service } got some of its replicas back in { $time }
repair-missing-node = { $data ->
    [0] bring the missing node back and make it active, or add another node
   *[other] bring the node with the data of { $service } back, and make it active
  }
repair-damaged-log = copy /var/lib/docker/swarm and keep disk space free; with a quorum, demote, remove and rejoin the node; without, restore a backup or create a new swarm
repair-listen-address = give `--listen-addr` an address that the host has, or 0.0.0.0
repair-rejoin = remove the old entry with `docker node demote` and `docker node rm`, and let the node join again
long-hindrance-nodes = The cluster was simulated for { $share } of the time because hosts, nodes or managers changed.
long-hindrance-loss = The cluster was simulated for { $share } of the time because a link loses more than 0.1 % of its packets.
long-hindrance-tasks = The cluster was simulated for { $share } of the time because { $name ->
    [0] a service
   *[other] { $name }
  } kept getting new tasks.
long-hindrance-saturated = Every request was simulated for { $share } of the time because { $name } was at least 80 % busy.
long-hindrance-uncertain = Every request was simulated for { $share } of the time because requests of "{ $name }" were lost or at risk.
repaired-pin-first = first pin { $service } to the node with its data, or it may start without it; then { $repair }
origin-token = the registry token that the service has stored expired at { $at }
repair-token = deploy with credentials that do not expire, or log in and run `docker service update --with-registry-auth { $service }` before each token does
repair-eviction = if nodes often go silent briefly, raise `--dispatcher-heartbeat` to more than half that time; real failures are then noticed later
repair-data-mount = copy the data that { $service } has now, as each new task starts empty and Swarm deletes old copies with their tasks; then mount a named volume at the exact data path, a separate one for each replica, and pin it or use shared storage
obstacle-never-noticed = { $time } in which the managers did not notice the loss
obstacle-dropped = { $time } Pending (the scheduler has dropped the task)
incident-drained-all = all { $count } replicas of { $service } were on { $host }, and a drain stops them before their replacements start
site-or = or
site-assumed = { $need } (assumed)
site-data = the data of { $services }
site-alone = Site { $name }: { $way }.
site-with-needs = Site { $name }: { $way }; needs { $needs }.
site-none = No site: no service is known to have users.
site-more = Further sites: { $count } (--details).
site-left-out = Left out of all sites: { $services }.
site-section = Sites
site-unmeasured = { $name }: the run ended before it was measured
site-figure = { $name }: available for { $share }, which equals { $time } of downtime
site-greatest = Greatest cost, { $time }: { $clause }.
site-greatest-alike = Greatest cost, { $time }: the same cause as for { $site }.
site-next = Next: { $costs }.
site-damaged = Not in this figure: two tasks of { $service } wrote to the same files, which damaged the data.
site-fix = Fix for { $fix }. With that, on the same failures: { $share }.
site-fix-fails = Fix for { $fix }. That alone did not raise this figure: { $share } on the same failures.
site-on-single-node = On a single node: { $share }. State your nodes with --managers and --workers.
site-fix-untried = Fix for { $fix }. That was not tried on these failures: make the change, and run it again.
site-fix-application = Only the application can fix this: { $service } has data, so a second task needs replication in the program itself.
site-fix-withheld = From `swarm-sim audit`: { $reason }
site-fix-unknown = No fix was found for this. `swarm-sim audit` lists all risks.
site-waits = { $service } was down ({ $label }). For example, { $clause }
site-absent = { $service } did not run
site-without-data = { $service } ran without its data, which nobody brings back in a run
site-entry-down = requests went to a dead node, which no load balancer had taken out yet
site-black-hole = requests were forwarded to a task that was gone or unreachable
site-requests = { $label }, although each service had a replica that served
site-label-absent = not running
site-label-data = lost data
site-label-failed = failed requests ({ $cause })
site-label-late = late answers
site-services-alone = This table and the incidents count each service alone, without what it needs and without missing data.
site-and = and

## Exposure: the replicas that a trigger took, and where they were

exposure-only = the only replica of { $service }
exposure-all = { $wanted ->
    [2] both replicas of { $service }
   *[other] all { $wanted } replicas of { $service }
  }
exposure-some = { $taken } of the { $wanted } replicas of { $service }
exposure-hosts = on { $hosts }
exposure-zone = in zone { $zone }
exposure-label = on nodes with the label { $label }
exposure-placed = { $place ->
    [0] { $replicas }
   *[other] { $replicas }, { $place }
  }
exposure-fault = the fault took { $replicas }
    .one = one fault took { $replicas }
exposure-drain = the drain stopped { $replicas }
    .one = one drain stopped { $replicas }
exposure-update = the update had stopped { $replicas } before a new task served
exposure-rollback = the rollback had stopped { $replicas } before a new task served
exposure-node-loss = the managers gave up { $replicas }
exposure-earlier = { $count ->
    [one] another replica was
   *[other] { $count } other replicas were
  } still missing{ $event ->
    [0] { "" }
   *[other] { " " }after { $event }
  }
exposure-earlier-took = { $time ->
    [0] { $clause }
   *[other] { $clause }; that replacement took { $time }
  }
exposure-duration = the outage of { $service } consisted of { $parts }
exposure-duration-after-stop = a task gets no requests while it is being stopped; after that, the outage of { $service } consisted of { $parts }

## Failed expectations about placement and counts

placed-still-counted = docker still counts { $tasks } on { $nodes } as running
placed-cannot-report = a node that is Down cannot report that its tasks have ended, so `docker service ls` counts them until the node returns or is removed
placed-no-label = no label
placed-spread = { $label ->
    [0] at { $at }, the tasks of { $service } by node were { $counts }
   *[other] at { $at }, the tasks of { $service } by { $label } were { $counts }
  }
placed-scaled-down = scaling down always removes a task from the node that has the most{ $has_preference ->
    [0] { "" }
   *[other] , and ignores placement preferences
  }; the removed tasks of { $service } by node were { $counts }
placed-on = at { $at }, the scheduler placed { $task } on { $node }
placed-unknown-node = it did not know { $node } at that time
placed-ruled-out = { $detail ->
    [0] { $node } was ruled out
   *[other] { $node } was ruled out: { $detail }
  }
placed-counted = it counted these tasks: { $first }, and { $second }
placed-counted-one = it counted these tasks: { $first }
placed-unlabelled = { $node } lacks the label { $label }, and a preference gives such nodes an equal share as a group of their own
placed-tie = that is a tie, which a real swarm may decide either way
placed-counts = { $branches ->
    [0] { $node } had { $own } of the service and { $all } in all
   *[other] { $node } had { $own } of the service and { $all } in all ({ $branches })
  }
placed-unusable-branch = { $value ->
    [0] the nodes without the label { $label } ({ $nodes }) form a group of their own
   *[other] the nodes with { $label }={ $value } ({ $nodes }) form a group
  } that could take no task, and the scheduler deals out the share of such a group again with outdated counts

## The result of a tried fix. `.none`: no such harm is left. `.same`: as much as without the fix. `.new`: none without it

tried-but = { $drawback ->
    [0] { $line }
   *[other] { $line }, but { $drawback }
  }
tried-whole-run = in the whole run, { $line }
tried-at-worst = { $clause } (at worst { $worst } in { $seeds ->
    [one] one other run
   *[other] { $seeds } other runs
  })
tried-not-always = { $clause } (not in every run)
tried-data =
    .none = { $services } keeps its data
    .same = the data of { $services } is still harmed
    .other = the data of { $services } is harmed in { $after } cases instead of { $before }
    .new = the data of { $services } is harmed
tried-unrecovered =
    .none = { $services } runs as specified at the end
    .same = { $services } still does not run as specified at the end
    .new = { $services } does not run as specified at the end
tried-nodes =
    .none = all nodes are in the swarm at the end
    .same = nodes still stay out of the swarm
    .new = nodes stay out of the swarm
tried-no-quorum-ns =
    .none = the managers keep their quorum
    .same = the quorum is still lost for { $after }
    .other = the quorum is lost for { $after } instead of { $before }
    .new = the quorum is lost for { $after }
tried-ran-twice-ns =
    .none = no replica of { $services } runs twice
    .same = a replica of { $services } still runs twice for { $after }
    .other = a replica of { $services } runs twice for { $after } instead of { $before }
    .new = a replica of { $services } runs twice for { $after }
tried-anomaly =
    .none = this does not happen to { $services }
    .same = { $services } still has the finding `{ $kind }`
    .other = { $services } has { $after } instead of { $before } cases of `{ $kind }`
    .new = { $services } gets the finding `{ $kind }`
tried-downtime-ns =
    .none = { $services } is never down
    .same = { $services } is still down for { $after }
    .other = { $services } is down for { $after } instead of { $before }
    .new = { $services } is down for { $after }
tried-failed-or-late =
    .none = all requests to { $services } are answered in time
    .same = as many requests to { $services } fail or are late
    .other = { $after } instead of { $before } requests to { $services } fail or are late
    .new = requests to { $services } fail or are late ({ $after })
tried-failed =
    .none = no request to { $services } fails
    .same = as many requests to { $services } fail
    .other = { $after } instead of { $before } requests to { $services } fail
    .new = requests to { $services } fail ({ $after })
tried-latency-p99-ns =
    .none = no request to { $services } is answered
    .same = the p99 latency of { $services } is still { $after }
    .other = the p99 latency of { $services } is { $after } instead of { $before }
    .new = the p99 latency of { $services } is { $after }
tried-failed-commands =
    .none = no docker command fails
    .same = as many docker commands fail
    .other = { $after } instead of { $before } docker commands fail
    .new = a docker command fails
tried-failed-updates =
    .none = the update of { $services } completes
    .same = the update of { $services } still fails
    .other = { $after } instead of { $before } updates of { $services } fail
    .new = an update of { $services } fails
tried-task-failures =
    .none = no task of { $services } fails
    .same = tasks of { $services } still fail
    .new = tasks of { $services } fail
tried-needless-restarts =
    .none = { $services } keeps its tasks
    .same = running tasks of { $services } are still replaced
    .other = running tasks of { $services } are replaced { $after } instead of { $before } times
    .new = running tasks of { $services } are replaced
tried-missing-replicas-ns =
    .none = { $services } keeps all its replicas
    .same = { $services } still lacks replicas for { $after }
    .other = { $services } lacks replicas for { $after } instead of { $before }
    .new = { $services } lacks replicas for { $after }
tried-failed-expectation =
    .none = the expectation in line { $line } holds
    .same = the expectation in line { $line } still fails
    .new = the expectation in line { $line } fails

## The figures of a run with other seeds. `.never`: no seed has this harm. `.zeros`: some do not

range-line = With { $count ->
    [one] one other seed
   *[other] { $count } other seeds
  }: { $ranges }.
range-between = { $least } to { $most }
range-failed = { $range } failed requests
    .never = no failed request
    .zeros = { $clause } (none with { $count } of them)
range-downtime-ns = { $service } down for { $range }
    .never = { $service } never down
    .zeros = { $clause } (never with { $count } of them)
range-missing-replicas-ns = { $service } short of replicas for { $range }
    .never = { $service } never short of replicas
    .zeros = { $clause } (never with { $count } of them)
range-no-quorum-ns = no quorum for { $range }
    .never = the quorum never lost
    .zeros = { $clause } (kept with { $count } of them)

## The timeline in the terminal

timeline-legend = - well   ~ impaired   # out
timeline-leader = leader
timeline-no-leader = election
timeline-no-quorum = no quorum
timeline-requests = { $service } requests
