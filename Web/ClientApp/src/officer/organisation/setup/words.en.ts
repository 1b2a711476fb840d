import type zh from './words.zh'

const words: typeof zh = {
  title: 'Set up Hub',
  organisation: {
    title: 'Name your organisation',
    line: 'Three steps, about ten minutes. Have your roster at hand.',
    name: 'Name',
    example: 'Such as: Huaxing Machinery branch',
    kind: 'It is',
    branch: 'One branch',
    committee: 'A committee with branches',
    branchLine: 'Everybody on the roster belongs to it. It keeps its own books for dues, from this month on.',
    committeeLine: 'The branches that the roster names are founded below it.',
  },
  roster: {
    title: 'Bring in your roster',
    line: 'The table that {name} has now will do. Nothing is imported until you have checked it.',
    rename: 'Change the organisation’s name',
    skip: 'Go on to the secretary',
  },
  secretary: {
    title: 'A password for the secretary',
    line: '{name} has {n} on its roster. The secretary signs in first, and then invites the others.',
    find: 'Who is the secretary? Search by name',
    nobody: 'Nobody found. A secretary is a full member who is registered here.',
    choose: 'Choose the secretary first.',
    change: 'Change',
    instead: 'The roster names {name} as secretary. The person you chose takes the post instead.',
    submit: 'Sign in and invite the others',
    more: 'Import more people',
  },
}
export default words
