function reconcile(desired, observed, memory, now) {
  const orders = [];
  console.log(observed.containers.length, 'of', desired.replicas);

  // orders.push({ action: 'start', node: 'node-1' });

  return orders;
}
