import type zh from './words.zh'

const words: typeof zh = {
  ask: 'Ask my branch',
  what: 'What to find',
  kinds: {
    organisation: 'Organisations',
    virtual: 'Virtual branches',
    club: 'Life groups',
    enterprise: 'Enterprises',
  },
  words: {
    organisation: 'Name',
    virtual: 'Name or topic',
    club: 'Name or topic',
    enterprise: 'Industry or name',
  },
  lines: {
    organisation: 'Below the name: the organisation above.',
    virtual: 'Below the name: topic and county.',
    club: 'Below the name: the topic.',
    enterprise:
      'Below the name: its industry, district and the Party organisation that covers it. Members who work there can report to that organisation.',
  },
  region: 'County',
  anywhere: 'Anywhere',
  go: 'Search',
  none: 'Nothing found',
  noneLine: 'Try other words, or any county.',
  more: 'More',
  noOrganisation: 'No organisation yet? Register with your county.',
  place: {
    enterprise: 'Enterprise',
    line: 'Where it stands',
    cover: 'The organisation in charge',
    coverLine: 'Members who work here can report to {name}.',
    ways: 'How to reach or join it',
    open: 'Open its page',
    move: 'Move my membership here',
    moveLine: 'If you live or work here for six months or longer, your membership should move too.',
    visit: 'Ask to take part here',
    visitLine:
      'Away for up to six months? Take part with an activity card; your membership stays where it is.',
    below: 'Members belong to a branch. Please choose one below.',
    belowTitle: 'Organisations below',
    ask: 'Any questions? Your own branch can help:',
    yours: 'This is your own organisation.',
  },
}
export default words
