import type zh from './words.zh'

const words: typeof zh = {
  lead: '{people} people and {meetings} meetings, in roster order. Everybody sees their own row.',
  none: 'No meeting was held in this year. Afterwards everybody’s attendance is here; a meeting on paper can be entered.',
  enter: 'Enter a past meeting',
  export: 'Export',
  name: 'Name',
  notExpected: 'Not expected',
  unrecorded: 'No record',
  signs: {
    present: '✓',
    excused: 'E',
    caughtUp: 'C',
    absent: 'A',
    notJoined: 'N',
  },
}
export default words
