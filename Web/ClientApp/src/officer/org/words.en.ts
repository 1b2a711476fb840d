import type zh from './words.zh'

const words: typeof zh = {
  title: 'Desk',
  waits: '1 thing waits for you | {n} things wait for you',
  nothing: 'Nothing waits for you',
  nothingLine: 'Questions, requests and declarations appear here.',
  order: 'only what is yours to do, the most urgent first',
  by: 'due {day}',
  firstBy: 'the first is due {day}',
  console: 'Open the console',
  now: 'Under way',
  card: {
    one: '{title} asks for an activity card',
    many: '{n} people ask for an activity card',
    act: 'See the request',
    line: 'With it they can take part where they are staying',
  },
  census: {
    one: 'The census “{title}” is open',
    many: '{n} censuses are open',
    act: 'See progress',
    line: '',
  },
  chat: {
    one: 'A message in the chat of {title} waits for you',
    many: '{n} messages in chats wait for you',
    act: 'Decide',
    line: 'Only that one message is shown',
  },
  consultation: { one: 'A question: {title}', many: '{n} questions to answer', act: 'Answer', line: '' },
  correction: {
    one: 'A correction to check',
    many: '{n} corrections to check',
    act: 'Check',
    line: '',
  },
  declaration: {
    one: 'Somebody without an organisation waits for an answer',
    many: '{n} people without an organisation wait for an answer',
    act: 'See who',
    line: 'Place them in a branch, or answer first',
  },
  development: {
    one: 'One person is due for the next step to membership',
    many: '{n} people are due for the next step to membership',
    act: 'See who',
    line: '',
  },
  dues: { one: '1 item on the dues worklist', many: '{n} items on the dues worklist', act: 'Open', line: '' },
  funds: {
    one: '1 fund entry to sign or confirm',
    many: '{n} fund entries to sign or confirm',
    act: 'Open',
    line: '',
  },
  fundReport: {
    one: 'Present last year’s dues report',
    many: 'Present {n} dues reports',
    act: 'Read',
    line: '',
  },
  flags: {
    one: 'Flags or appeals in “{title}”',
    many: 'Flags or appeals in {n} gatherings, “{title}” first',
    act: 'Decide',
    line: 'Read them, then keep or hide the message',
  },
  minutes: {
    one: 'The minutes of “{title}” are not signed',
    many: '{n} minutes are not signed, “{title}” first',
    act: 'Read',
    line: 'They are final once signed',
  },
  study: {
    one: '“{title}” waits for you',
    many: '{n} study items wait for you, “{title}” first',
    act: 'Look',
    line: 'Review it, countersign it, or answer its author',
  },
  term: { one: "{title}'s term ends", many: '{n} terms end', act: 'Fill the post', line: '' },
  transfer: {
    one: 'The transfer of {title} waits for you',
    many: '{n} transfers wait for you',
    act: 'Handle',
    line: '',
  },
}
export default words
