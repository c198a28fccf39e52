function reconcile(desired, observed, memory, now) {
  // A silent node is given up, with its containers and its orders.
  const nodes = observed.nodes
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

  const orders = [];
  while (containers.length < desired.replicas) {
    const node = emptiest(nodes, containers);
    const name = `web.${now}-${orders.length}`;
    containers.push({ node, name });
    orders.push({ action: 'start', node, name });
  }
  // One that no report has listed yet is stopped by a later call.
  for (const { node, name } of containers.slice(desired.replicas)) {
    if (has(listed, { name })) orders.push({ action: 'stop', node, name });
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
