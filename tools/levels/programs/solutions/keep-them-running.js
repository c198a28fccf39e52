function reconcile(desired, observed, memory, now) {
  const orders = [];
  const containers = [...observed.containers];

  while (containers.length < desired.replicas) {
    const container = { node: 'node-1' };
    containers.push(container);
    orders.push({ action: 'start', ...container });
  }
  while (containers.length > desired.replicas) {
    const { node, name } = containers.pop();
    orders.push({ action: 'stop', node, name });
  }
  return orders;
}
