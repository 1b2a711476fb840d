import type zh from './words.zh'

const words: typeof zh = {
  lead: 'The hub checks regularly for work that is due. A check that finds nothing to do counts as a success. Times are updated once a minute.',
  allWell: 'No job needs attention',
  troubled: 'Jobs that need attention: {n}',
  advice:
    'Failed jobs are retried, and operators are alerted if one keeps failing. Search the server log for the fault ID to find the cause.',
  succeeded: 'Last success: {at}',
  never: 'No success yet',
  failingSince: 'Failing since {at}',
  fault: 'Fault ID {id}',
  seeOverview: 'See Overview for the cause',
  node: 'Node {node}',
  seconds: 'every {n} s',
  minutes: 'every {n} min',
  clock: {
    title: "Check the server's time",
    advice: "If that time is wrong, set the server's clock right, and deletions go on by themselves.",
    confirm: 'The time is right',
    ask: 'The hub will delete expired data and old backups by this time. That cannot be undone.',
  },
  states: {
    off: 'Off',
    held: 'Awaits confirmation',
    waiting: 'Waiting',
    ok: 'OK',
    failing: 'Failing',
    stuck: 'Stuck',
    silent: 'Not reporting',
  },
}

export default words
