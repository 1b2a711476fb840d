import type zh from './words.zh'

const words: typeof zh = {
  title: 'Branches',
  came: 'Present / expected by branch',
  summary:
    'seated · {expected} expected · {excused} excused. Each branch’s officers see and remind their own people',
  rest: '{name} itself',
  remindAbsent: 'Remind the {n} absent',
  arriving:
    'People are still coming in. You can remind the rest soon, at the latest 5 minutes after the start.',
  absent: '{n} absent',
  groups: { excused: '{n} excused', inside: '{n} seated', left: '{n} left' },
  names: 'Names',
  remindAll: 'Remind all',
  remind: 'Remind',
  remindedAt: 'Reminded at {t}',
  notReminded: 'Not reminded yet',
  notJoined: 'Not activated',
  noChannel: 'has no phone alerts, and may not see it',
  withheld: 'Name withheld',
  excuse: 'Excuse',
  excuseFor: 'Excuse {name}',
  reason: 'Reason',
  onSite: 'On site',
  offSite: 'Left the hall',
  mistaken: 'Mistake',
}
export default words
