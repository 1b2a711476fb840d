import type zh from './words.zh'

const words: typeof zh = {
  policies: 'Each has a default that works as it is.',
  lead: 'Switch off what you do not use. Its pages, notices and duties disappear; all that it holds is kept, and is back when you switch it on.',
  always:
    'Meetings, the roster, transfers, appeals, confidential reports and everybody’s own data cannot be switched off.',
  above: 'These switches hold for the whole hub. The secretary or deputy of {name} sets them.',
  needs: 'Needs “{name}”.',
  study: {
    name: 'Study',
    line: 'The weekly reading, lessons, the quiz and the forum.',
  },
  training: {
    name: 'Training classes',
    line: 'Classes, online courses, bases and certificates.',
  },
  dues: {
    name: 'Dues',
    line: 'Works out and collects dues, and keeps the books of funds.',
  },
  elections: {
    name: 'Elections and evaluation',
    line: 'Elects the committee, fills posts and evaluates members.',
  },
  records: {
    name: 'Ledger and reports',
    line: 'Tracks the year’s duties, and fills the ledger and reports.',
  },
  assessment: {
    name: 'Assessment',
    line: 'Stars, task books and secretaries’ files for the organisations below.',
  },
  enterprises: {
    name: 'Enterprises and coverage',
    line: 'Registers enterprises, shows which have no organisation, and sends instructors.',
  },
  recruitment: {
    name: 'Recruitment',
    line: 'Open selection of secretaries for enterprises.',
  },
  services: {
    name: 'Services',
    line: 'Takes requests to agencies for people, and books appointments.',
  },
  activities: {
    name: 'Activities and volunteering',
    line: 'Joint activities, venues, projects and volunteering hours.',
  },
}
export default words
