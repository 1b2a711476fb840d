import type zh from './words.zh'

const words: typeof zh = {
  lead: "These members are no longer in the company's directory. Leaving a job is not leaving the Party: membership, vote and password stay.",
  officers: {
    title: 'Officers who have left',
    lead: "For now they read no questions, cases, reports, reasons for absence, dues or members' files. Their posts run on until they are dismissed.",
    waiting: 'Paused since {day}, waiting for a decision.',
    paused: 'Paused by a decision of {day}.',
    reads: 'Reads again by a decision of {day}.',
    resume: 'Let them read again',
    pause: 'Pause their reading',
    reason: 'Reason (they can read it)',
  },
  none: 'Nobody has left the company without a transfer.',
  transfer: 'Start a transfer',
  where: 'Where does {name} transfer to?',
  draft: 'This drafts the request and notifies the member. Once they send it off, it takes the usual course.',
  drafted: 'The request of {name} is drafted and waits for them to send it off.',
  keep: 'Stays here',
  keepAsk: 'Does {name} stay in this branch?',
  kept: 'Staying here: {n}',
  keepLine:
    'For somebody who has retired, for example. They no longer wait for a decision, and can still ask for a transfer later.',
}
export default words
