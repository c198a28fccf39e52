function reconcile(desired, observed, memory, now) {
  // After a restart, each node gets its ten seconds to report.
  memory.startedAt ??= now;
  const hasReported = (node) => node.reported_at !== null;
  const isEarly = now - memory.startedAt < 10;
  if (isEarly && !observed.nodes.every(hasReported)) return [];

  // A silent node is given up, with its containers and its orders.
  const nodes = observed.nodes
    .filter(hasReported)
    .filter((node) => now - node.reported_at < 10);
  if (nodes.length === 0) return [];
  const isOnLiveNode = (item) => has(nodes, { name: item.node });
  const listed = observed.containers.filter(isOnLiveNode);

  // The orders whose result no report has shown yet.
  const pending = (memory.pending ?? [])
    .filter(isOnLiveNode)
    .filter((order) => isStart(order) !== has(listed, order));

  // What will run once they are carried out.
  const containers = listed.filter((one) => !has(pending, one));
  containers.push(...pending.filter(isStart));

  // Ready containers beyond the desired number go, old ones first.
  const orders = [];
  const isOld = (one) => one.version !== desired.version;
  const ready = containers.filter((one) => one.ready);
  ready.sort((a, b) => isOld(a) - isOld(b));
  for (const one of ready.slice(desired.replicas)) {
    containers.splice(containers.indexOf(one), 1);
    orders.push({ action: 'stop', node: one.node, name: one.name });
  }

  // While old containers are left, there is room for one more.
  const limit = desired.replicas + (containers.some(isOld) ? 1 : 0);
  const countNew = () => containers.filter((one) => !isOld(one)).length;
  while (containers.length < limit && countNew() < desired.replicas) {
    const node = emptiest(nodes, containers);
    const name = `web.${now}-${orders.length}`;
    const { version } = desired;
    containers.push({ node, name, version });
    orders.push({ action: 'start', node, name, version });
  }

  // An order with a name can be repeated without harm.
  memory.pending = [...pending, ...orders];
  return memory.pending;
}

const isStart = (order) => order.action === 'start';
const has = (list, { name }) => list.some((one) => one.name === name);

function emptiest(nodes, containers) {
  const load = (node) =>
    containers.filter((one) => one.node === node.name).length;
  return [...nodes].sort((a, b) => load(a) - load(b))[0].name;
}
