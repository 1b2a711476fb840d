import type zh from './words.zh'

const words: typeof zh = {
  lead: '{people} people and {meetings} meetings, in roster order. Everybody sees their own row.',
  none: 'No meeting was held in this year. Afterwards everybody’s attendance is here; a meeting on paper can be entered.',
  above:
    'Participation shows the meetings and the attendance of all branches. For names, choose a branch above.',
  enter: 'Enter a past meeting',
  export: 'Export',
  name: 'Name',
  kind: 'Kind of meeting',
  allKinds: 'All kinds',
  totals: { present: 'Came', excused: 'Leave', caughtUp: 'Caught up', absent: 'Absent' },
}
export default words
