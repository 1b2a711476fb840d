import type zh from './words.zh'

const words: typeof zh = {
  tokens: 'Tokens and bots',
  none: 'None yet. Members make them under Me › Calendar and tokens.',
  whose: "Owners aren't shown. To revoke one, ask its owner for the six characters beside its name.",
  webhooks: 'Webhooks',
  webhooksLine:
    'Other systems are told when gatherings, minutes, transfers and memberships change: ids only.',
  add: 'Add a webhook',
  addNow: 'Add',
  url: 'Address',
  secret: 'The signing secret is shown only once. Keep it safe:',
  waiting: '{n} waiting',
  paused: 'Kept failing; paused since {at}. Its calls are made once you resume it',
  status: 'The other side answered {status}; only 2xx counts as received.',
  why: {
    unreachable: "It can't be reached. Check the address, its certificate and the firewall.",
    timeout: 'It did not answer within 10 seconds.',
  },
  again: 'Next try: {at}.',
  resume: 'Resume',
  remove: 'Remove',
}
export default words
