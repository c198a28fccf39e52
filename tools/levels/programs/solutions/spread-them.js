function reconcile(desired, observed, memory, now) {
  const orders = [];
  const containers = [...observed.containers];

  while (containers.length < desired.replicas) {
    const container = { node: emptiest(observed.nodes, containers) };
    containers.push(container);
    orders.push({ action: 'start', ...container });
  }
  while (containers.length > desired.replicas) {
    const { node, name } = containers.pop();
    orders.push({ action: 'stop', node, name });
  }
  return orders;
}

function emptiest(nodes, containers) {
  const load = (node) =>
    containers.filter((one) => one.node === node.name).length;
  return [...nodes].sort((a, b) => load(a) - load(b))[0].name;
}
