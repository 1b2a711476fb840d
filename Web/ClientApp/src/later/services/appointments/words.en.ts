import type zh from './words.zh'

const words: typeof zh = {
  days: 'Who is on duty',
  none: 'No agency is on duty in the coming weeks. You can send a request to the service desk instead.',
  free: '{n} free',
  full: 'Full',
  over: 'This day can no longer be booked',
  cancelled: 'This day was cancelled',
  limited: 'After 2 no-shows within 90 days, you can have only 1 open appointment until {day}.',
  service: 'What you come for',
  bring: 'Bring: {papers}',
  comma: ', ',
  tap: 'Tap a time to book it',
  slots: {
    free: 'free',
    taken: 'taken',
    own: 'yours',
  },
  wait: 'Tell me when one is free',
  stopWaiting: 'Stop waiting',
  waiting: 'You will be told when somebody cancels. The first tap wins.',
  rule: 'The agency and those who organise the duty see your name. Your branch and employer do not. You can cancel until it begins.',
  number: 'Booking number {number}. Show it at the counter.',
  papers: 'Tick each paper once you have it. Nothing is uploaded',
  cancel: 'Cancel the appointment',
  states: {
    booked: 'Booked',
    cancelled: 'Cancelled',
    calledOff: 'Called off',
    noShow: 'No-show',
    lifted: 'No-show lifted',
  },
  disputed: 'No-show, disputed',
  dispute: 'That’s wrong',
  toDispute: 'See the dispute',
  disputeTitle: 'Dispute the no-show',
  disputeSend: 'Send',
  disputeReason: 'What happened (optional)',
  disputeReaders:
    'The committee that organises the duty decides within 5 working days. Whoever entered it, your branch and your employer do not read this. If nobody else can decide, the no-show is lifted.',
  outcomes: {
    lifted: 'No-show lifted',
    upheld: 'No-show upheld',
  },
}

export default words
