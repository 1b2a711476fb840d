import type zh from './words.zh'

const words: typeof zh = {
  title: 'Views',
  tab: { top: 'Highlights', mine: 'For me', branch: 'My branch', all: 'All' },
  fresh: '{n} new',
  why: { pin: 'Pinned', fresh: 'Just now' },
  alsoAsk: '{n} want to know',
  answer: '{name}: {text}',
  seeAll: 'All messages ({n})',
  none: {
    top: 'Pins, the chair’s words, leading questions and the most liked messages will appear here.',
    mine: 'Your messages, the replies to them and mentions of you will appear here.',
    branch: 'Nobody from your branch has written yet.',
  },
  sent: 'Sent',
  seeSent: 'Show it',
  newer: 'Look for new ones',
  moreReplies: 'More replies',
  inStream: 'Show it among all messages',
  pause: 'Pause writing',
  resume: 'Resume writing',
}

export default words
