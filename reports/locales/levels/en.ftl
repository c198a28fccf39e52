# "Write the loop": the levels in which a learner writes a reconciler. Each line of a long text is a paragraph or a hint, and code
# stands between backticks. All keys begin with `level-`.

level-course = Write the loop
level-course-about = Write the function at the heart of an orchestrator, and have it tested against crashes, lost messages and dead nodes.

level-keep-them-running = Keep them running
    .intro =
        A container is one running copy of a program, and a node is a machine that runs containers. You write the function `reconcile`. It is called once a second with the desired state and the observed one, and returns a list of orders.
        Keep exactly `desired.replicas` containers running. Containers will crash, and the desired number will go up and down. For now, any node will do.
    .hints =
        Do not ask what has happened. Compare `observed.containers.length` with `desired.replicas` in every call.
        If containers are missing, add one start order for each. If there are too many, add one stop order for each.
        A stop order needs the `node` and the `name` of a container. Take both from an entry of `observed.containers`.
    .afterwards =
        A loop that goes by the state, and not by events, is level-triggered. So one rule covers the first start, a crash and a change of the desired number.
        Swarm's replicated orchestrator compares the replicas of a service with its tasks in the same way. In Kubernetes, the ReplicaSet controller does it for pods.

level-spread-them = Spread them
    .intro =
        If all containers run on one node, one power failure takes them all.
        Spread them over the nodes in `observed.nodes`: no node may get more than its share.
    .hints =
        Count the containers of each node. Which node should get the next one?
        Start each container on the node that has the fewest.
        When you start several in one call, count those that you have just ordered too. Otherwise they all go to the same node.
    .afterwards =
        You have written a scheduler. Swarm's prefers the node with the fewest tasks of the same service, and Kubernetes' gives nodes a score with topology spread constraints.
        Neither moves a container that runs. A node that comes back stays empty until something new has to be placed.

level-not-visible-yet = Your order is not visible yet
    .intro =
        `observed` is not the truth. It is made of reports, and from now on each node sends one only every three seconds. Some get lost, too.
        So a container that you have ordered may run for several calls before you see it. You have a third argument for that: `memory`.
    .hints =
        Step through the failure, and compare what your function saw with what was true. What did it know that no report had told it yet?
        Give each container a `name` of your own, such as `"web." + now + "-" + i`. Keep each order in `memory` until a report shows its result: the name appears after a start, and disappears after a stop.
        In each call, begin with `observed.containers`, add the starts that are still pending, and take away the stops that are still pending. Then compare and spread as before. Stop only containers that a report has listed.
    .afterwards =
        This is a stale read of your own write, a common bug in controllers. Kubernetes' ReplicaSet controller reads from a cache that lags, so it keeps "expectations": it counts the pods that it has created and not yet seen.
        Swarm writes each order into its store as a task before any node hears of it. The orchestrator counts those tasks, and not the containers.

level-lost-or-late = Lost, or only late
    .intro =
        Orders cross the network too. From now on, some are lost, and some arrive many seconds late. No answer tells you which.
        If you wait for a lost order, you wait for ever. If you order another container in place of a late one, you get two.
    .hints =
        No timeout can tell a lost order from a late one. Is there something that you can do that is right in both cases?
        A node ignores a start order for a name that it already has, and a stop order for a name that it does not have.
        Give each start order a `name`, and keep it in `memory`. Return all pending orders again in every call, unchanged, until a report shows their result.
    .afterwards =
        An order that can be repeated without harm is idempotent, and the name is its idempotency key.
        Swarm gives each task an id before it is sent, and an agent that reconnects gets the complete list of its tasks again. Kubernetes refuses a second object with the same name, which a StatefulSet relies on when it creates `web-0`.

level-a-silent-node = A silent node
    .intro =
        Now nodes stop reporting. One may have lost power, or it may be cut off and still run its containers. It may come back, or not.
        Its last report stays in `observed`, and `reported_at` tells you its time. After { $silence } seconds of silence, give the node up and replace its containers, but no sooner.
    .hints =
        Your function still believes the last report of a node that is gone. How old is that report?
        A node is alive if `now - node.reported_at < { $silence }`. Count only the containers on such nodes, and start new ones only there.
        Drop the pending orders of a node that you have given up, too. If it comes back with its containers, your rule for too many containers does the rest.
    .afterwards =
        You have written a failure detector, and it cannot be right every time: while a node was only cut off, more containers ran than were desired. For a database, that is split brain.
        Swarm marks a node as Down after three missed heartbeats, about 15 seconds. Kubernetes marks it after less than a minute, and by default waits five more minutes before it evicts the pods.

level-you-forget = You restart, and forget
    .intro =
        Your controller is a program on a machine, so it crashes too. After a restart, `memory` is empty, and so is `observed.containers` until the reports come in. The containers have kept running.
        A node that has not reported since the restart has `reported_at` set to null. It may also be dead.
    .hints =
        Right after a restart, your function sees no containers. Does that mean that there are none?
        Order nothing while a node has not reported yet. But a dead node never will, so you cannot wait for ever.
        If `memory.startedAt` is missing, set it to `now`. Wait for a node without a report until { $silence } seconds after that, and then give it up. Names from a counter in `memory` repeat after a restart, so that you can mistake an old container for a new one. Names made from `now` do not.
    .afterwards =
        "I have not heard" is not the same as "there is nothing". A Kubernetes controller waits for its caches to sync before it does any work.
        A new Swarm leader marks all nodes as Unknown, and gives them twice the usual time to report. Its orders survive in the Raft log.

level-a-new-version = A new version
    .intro =
        `desired.version` changes from 1 to 2, and a start order always runs the desired version. A container of version 2 takes up to 12 seconds until it is `ready`.
        Replace the old containers while users are served: that is a rolling update. All earlier faults can come in the middle of it.
    .hints =
        Do not keep a list of steps, because a restart would lose it. Which single step is safe in the state that you see now?
        While old containers are left, you may have one container more than desired. Use that room to start a new one.
        Stop a container only if more than `desired.replicas` are `ready`, and take an old one first. Containers that you have only ordered are not ready.
    .afterwards =
        An update needs no plan. What is left to do is the difference between the desired state and the actual one, so a loop can carry on after any fault.
        Swarm does this with `--update-order start-first`. A Kubernetes Deployment does it with `maxSurge: 1` and `maxUnavailable: 0`.

level-rule-reconcile = Exactly the desired number of containers run within { $deadline } seconds after the last fault or change.
level-rule-surplus = Never start more containers than are desired. An order counts as soon as you give it.
level-rule-needed = Never stop a container that is needed.
level-rule-spread = Never start a container on a node that already has its share: the desired number divided by the number of nodes, rounded up.
level-rule-silence = A node that has been silent for { $silence } seconds no longer counts, and the time limit begins only then.
level-rule-update = While old containers are left, one extra container is allowed, and it also counts when the share is calculated. Only those that are ready count as needed. For each container to replace, you have the time that a new one takes to become ready, plus { $deadline } seconds.
level-rule-restart = After a restart, the { $silence } seconds of each node begin again.

level-field-replicas = how many containers should run
level-field-version = the version that they should have
level-field-containers = the list of running containers, each with its `name` and the name of its `node`
level-field-ready = its version, and false while it starts
level-field-nodes = the list of the three nodes, each with its `name`
level-field-reported-at = the time of its latest report, in seconds
level-field-memory = an object that you get back in the next call. Change its fields: assigning to `memory` itself is lost. It holds only what JSON can hold
level-field-now = the time in seconds
level-field-start = an order to start a container
level-field-start-named = the same with a name of your choice. A node that already has a container of this name ignores the order
level-field-stop = an order to stop a container
level-field-log = shows values beside the call that has printed them

level-passed = Passed all { $cases } cases.
level-passed-log = In the case without faults, it logged:
level-earlier-case = This is a case of level { $number }, whose rules still apply.
level-failed = Failed.
level-surplus = At { $now } s, your function ordered too many containers: that makes { $count }, and { $allowed } { $allowed ->
        [one] is
       *[other] are
    } allowed.
level-crowded = At { $now } s, your function put { $count } containers on { $node }, whose share is { $share }.
level-needless-stop = At { $now } s, your function stopped { $name }, which was needed: that leaves { $left } ready, and { $replicas } { $replicas ->
        [one] is
       *[other] are
    } desired.
level-wrong-count = At { $now } s, { $running } { $running ->
        [one] container runs
       *[other] containers run
    } instead of { $replicas }.
level-wrong-count-reachable = At { $now } s, { $running } { $running ->
        [one] container runs
       *[other] containers run
    } on the reachable nodes instead of { $replicas }.
level-not-updated = At { $now } s, the update is not finished. Desired: { $replicas }. Running: { $running }. Ready with the new version: { $ready }.
level-overdue = Your function has had { $seconds } seconds to repair that.
level-impure = Your function gave different orders when it got the same arguments again. Keep all state in `memory`: other variables are shared by many test cases at once.
level-error = Your function raised an error: { $message }
level-error-in-line = Error in line { $line }: { $message }
level-timeout = Your function did not return from its call at { $now } s, and was stopped. Look for an endless loop.
level-not-a-list = Your function must return a list of orders, or `[]` if there is nothing to do. It returned `{ $value }`.
level-not-an-order = Each order needs an `action`, which is `"start"` or `"stop"`. This one has neither: `{ $value }`
level-unknown-node = The `node` of an order must be the name of a node, such as `"node-1"`. In this one it is not: `{ $value }`
level-bad-name = The `name` of a container is a string of up to { $max } letters, digits, `_`, `.` and `-`, and begins with a letter or a digit. In this order it is not: `{ $value }`
level-no-name = A stop order needs the `name` of its container: `{ $value }`
level-no-result = Your function returned nothing. Is a `return` missing? It must return a list of orders, or `[]` if there is nothing to do.
level-counted-delayed = That includes earlier orders that are still on their way: { $names }.
level-counted-quiet = { $node } still counts, because your controller has waited for it for only { $seconds } s.
level-bad-memory = `memory` must be an object.
level-too-many-orders = At { $now } s, your function returned more than { $max } orders.
level-too-much-memory = At { $now } s, `memory` has grown beyond { $max } bytes. Delete what you no longer need.

level-crashed = { $name } has crashed on { $node }.
level-scaled = The desired number has changed to { $replicas }.
level-updated = Version 2 is now desired. It takes { $seconds } s to start.
level-lost-power = { $node } has lost power.
level-cut-off = { $node } has been cut off from the network.
level-came-back = { $node } is back.
level-controller-died = Your controller has crashed.
level-controller-started = Your controller has started again, with an empty memory.
level-report-lost = A report of { $node } was lost.
level-start = start { $name } on { $node }
level-stop = stop { $name } on { $node }
level-order-lost = lost
level-order-delayed = delayed
level-order-late = arrives late, at { $now } s
level-order-exists = no effect: it exists already
level-order-gone = no effect: there is no such container

level-column-learner = Your function
level-time-to-heal = Time to heal, mean
level-surplus-containers = Surplus containers, at most
level-orders = Orders, mean
level-seconds = { $seconds } s
level-comparison = Both met the same faults in { $cases } of the cases. The time to heal includes the duration of the faults. Swarm waits 5 s before it replaces a container, as it does by default.

# In a terminal.
level-heading = Level { $number }: { $title }
level-rules = Rules
level-reference = Arguments and orders
level-hint = Hint { $number } of { $count }:
level-next-hint = A hint:
level-get-starter = Get a starter file, in Python or JavaScript:
level-test-it = Test your program:
level-in-python = In Python, write `desired["replicas"]`, `print(…)` and `None`.
level-timeout-help = A program must also answer each line of its input at once, as the files of `--starter` do.
level-see-error = `--program` shows its error output
level-next = Next level:
level-source = The simulated Swarm does it in `{ $function }` in { $file }.
level-column-time = time
level-column-saw = saw
level-column-true = true
level-column-story = what happened
level-counts = The columns count the containers on node-1, node-2 and node-3. A dash marks a node without a report or without power.
level-ordered = order: { $order }
level-logged = log: { $line }
level-omitted = Earlier seconds are left out.
level-column-level = level
level-not-tested = not tested
level-no-runner = no runner for .{ $extension }
level-needs-runner = These files are programs, and were not run. Name a runner for each extension, as in `--runner py=python3`. It executes the students' code with your permissions, so use a sandbox.
level-class = { $passed } of { $count } programs pass their level, with { $cases } cases of each level up to it.

# On the page.
level-page-from-missions = Or write a reconciler yourself, in seven levels
level-page-passed = passed
level-page-code = Your code, in JavaScript
level-page-keys = Ctrl+Enter tests. Esc, then Tab leaves the editor.
level-page-test = Test
level-page-searching = Testing: { $done } of { $cases } cases passed
level-page-shrinking = Found a failure. Looking for a smaller one…
level-page-hint = Show a hint
level-page-solution = Show a solution
level-page-reset = Start this level again
level-page-bring-back = Bring back the replaced code
level-page-from-solution = Start from the solution of level { $number }
level-page-no-editor = The editor could not be loaded. Reload the page.
level-page-download = Download the code
level-page-share = Copy a link to this code
level-page-copied = The link is copied.
level-page-too-long = The code is too long for a link. Download it instead.
level-page-linked = This link has brought code with it. Nothing runs until you take it and press Test.
level-page-take-linked = Replace my code with it
level-page-drop-linked = Keep my code
level-page-unknown = There is no level of that name.
level-page-no-function = Your code must define a function named `reconcile`.
level-page-stuck = Your code did not finish loading, and was stopped. Look for an endless loop outside `reconcile`.
level-page-no-sandbox = The sandbox for your code could not be loaded. Reload the page.
level-page-smallest = The smallest failure that was found
level-page-earlier = Back
level-page-later = Forward
level-page-controller = Your function
level-page-sees = what it sees
level-page-down = crashed
level-page-not-called = not called
level-page-report-age = { $seconds } s ago
level-page-no-report = no report
level-page-truth = Above: what it sees. Below: what is true.
level-page-order = Order: { $order }.
level-page-ordered = It ordered
level-page-nothing = nothing
level-page-logged = It logged
level-page-arguments = Its arguments
level-page-result = The result of those orders.
level-page-message = { $name }
level-page-starts = { $count } × start
level-page-stops = { $count } × stop
level-page-observed = Observed
level-page-happened = Just now
level-page-afterwards = The same idea in real systems
level-page-source = Read it in the simulated Swarm
level-page-next = Next level: { $title }
level-page-finished = You have written a reconciler. Now see Swarm's at work, with Docker's own commands.
level-page-save = Save my progress to a file
level-page-load = Load progress from a file
level-page-loaded = Your progress is loaded.
level-page-kept = { $count ->
    [one] Level { $levels } keeps the code that you have here, because the file has nothing newer.
   *[other] Levels { $levels } keep the code that you have here, because the file has nothing newer.
    }
level-page-not-progress = That is not a file of saved progress, or it is larger than 1 MiB. Nothing has changed.
