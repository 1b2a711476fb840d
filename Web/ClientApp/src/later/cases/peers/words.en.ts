import type zh from './words.zh'

const words: typeof zh = {
  lead: 'Those whose offers and needs meet yours come first, then your own level, then your own cluster. They answer within 5 working days.',
  cardFirst: 'Fill in your card to see the other secretaries who take part.',
  none: 'No other secretary was found.',
  search: 'Search names, industries, offers and needs',
  card: 'My card',
  fill: 'Fill in my card',
  change: 'Change',
  leave: 'Stop taking part',
  cardReaders: 'Only secretaries who have a card themselves can read it.',
  level: 'Level',
  levels: { committee: 'Committee', generalBranch: 'General branch', branch: 'Branch' },
  industry: 'Industry',
  offers: 'Offers: ',
  needs: 'Needs: ',
  fields: {
    offers: 'What you offer (up to 5, one per line)',
    needs: 'What you need (up to 5, one per line)',
  },
  inCluster: 'your cluster',
  ask: 'Ask',
  askWho: 'Ask {name}',
  subject: 'What you want to work on together',
  text: 'Details (optional)',
  joint: 'Secretaries have completed {n} joint cases.',
  helpful: '{n} of them were found helpful.',
  cases: 'See my cases',
  standing: {
    filed: 'Yes or no by {day}',
    accepted: 'The two secretaries work on it together',
    closed: 'Only the two secretaries can read it',
  },
  asked: 'Will you work on this together?',
  noReason: 'A no needs no reason and is not counted anywhere.',
  outcome: 'Outcome',
  noOutcome: 'One of you writes down the outcome. The case closes when the other accepts it.',
  do: { yes: 'Yes', no: 'No', propose: 'Write outcome', accept: 'Accept outcome', helpful: 'This helped' },
  parts: { no: 'said no' },
  steps: {
    yes: 'said yes',
    proposed: 'wrote an outcome',
    accepted: 'accepted the outcome',
    helpful: 'found it helpful',
  },
}

export default words
