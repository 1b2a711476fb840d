import type zh from './words.zh'

const words: typeof zh = {
  title: 'Agenda',
  rollCall: 'Roll call',
  current: 'Item {n} of {of}',
  item: 'Item {n}',
  begin: 'First item',
  next: 'Next item',
  back: 'Back',
  edit: 'Edit',
  add: 'Add an item',
  addTopic: 'Add a topic',
  topic: 'Topic {n}: {step}',
  addStudy: 'Add study material',
  studyTitle: 'Study: {title}',
  material: 'With study material',
  up: 'Move item {n} up',
  remove: 'Remove item {n}',
  short: 'Two thirds must be present to begin: {n} more needed.',
  chair: 'Chair: {name}',
  recorder: 'Minute-taker: {name}',
  observers: 'Sitting in: {names}',
  and: ', ',
  record: 'Take notes',
  gist: 'Notes on “{title}”',
  gistHint: 'Notes for the minutes',
  unsaved: 'Not saved yet',
}

export default words
