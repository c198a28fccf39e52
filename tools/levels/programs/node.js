import('node:readline').then(async ({ createInterface }) => {
  for await (const line of createInterface({ input: process.stdin })) process.stdout.write(`${answerCall(line)}\n`);
});
