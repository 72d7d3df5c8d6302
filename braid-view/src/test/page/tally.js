// Prints the counts that the page computes from a log file. Used by LedgerTest.

import { readFileSync } from 'node:fs';
import { analyze } from '../../main/resources/dev/braid/view/internal/page/analysis.js';
import { readLogs } from '../../main/resources/dev/braid/view/internal/page/log.js';
import { attemptCounts, sum } from '../../main/resources/dev/braid/view/internal/page/statistics.js';

const [log] = readLogs(readFileSync(process.argv[2], 'utf8'));
const work = log.inOrder.find(run => run.name === 'work');
const numbers = {
  ...work.counts,
  ...attemptCounts([work]),
  listed: sum(analyze(log, work).failures.map(group => group.count)),
  upstream: sum(analyze(log).failures.filter(group => group.stage === 'parse').map(group => group.count)),
};
for (const [name, value] of Object.entries(numbers)) console.log(`${name}=${value}`);
