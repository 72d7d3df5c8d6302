// Shows the runs' command lines in the page header.

import { plural } from './text.js';
import { byId, element, fill } from './dom.js';
import { commandOf } from './detail.js';

const MAX_COMMANDS = 3;

export const commandOfRun = run => run.command || run.firstJob;

/** Shows the commands of `runs`. If the commands of `oldRuns` differ, they are shown first. */
export function showCommands(runs, oldRuns) {
  const [before, after] = [oldRuns, runs].map(all => new Map(all.filter(commandOfRun).map(run => [commandOfRun(run), run])));
  const isChanged = oldRuns.length && (before.size !== after.size || [...before.keys()].some(command => !after.has(command)));
  fill(byId('commands'), isChanged ? [listCommands(before, 'Before'), listCommands(after, 'After')] : listCommands(after, ''));
}

function listCommands(runsByCommand, side) {
  const rows = [...runsByCommand].slice(0, MAX_COMMANDS).map(([command, run]) => {
    const label = run.command ? side : side ? `${side}, first job` : 'First job';
    return commandOf(command, `run${side}${run.id}`, label);
  });
  const omitted = runsByCommand.size - rows.length;
  return [rows, omitted ? element('small', {}, `and ${plural(omitted, 'other command')}`) : undefined];
}
