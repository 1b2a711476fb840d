import type zh from './words.zh'

const words: typeof zh = {
  lead: "Once two organisations' hubs have exchanged cards, members can transfer between them by a signed letter. The hubs never connect, and neither sees the other's data.",
  own: "This hub's card",
  ownLine: "Send it to the other hub's operator. It holds only a name, an address and a public key.",
  fingerprint: 'Fingerprint',
  known: 'Partners',
  none: "There are none yet. Ask the other hub's operator for its card.",
  compare: 'After adding one, compare the fingerprint with its operator by phone.',
  add: 'Add a partner',
  paste: "Paste the other hub's card",
  remove: 'Remove',
  removeAsk: 'Its letters and receipts will no longer count here, including those on their way.',
}
export default words
