import type zh from './words.zh'

const words: typeof zh = {
  lead: 'Members appear as internal ids. Confidential entries show only their position and hash.',
  chain: 'Integrity',
  verify: 'Verify',
  whole: 'All {n} entries are unchanged. Keep the last hash somewhere else:',
  broken:
    'Entries are changed or missing from number {n} on. Touch nothing, and run hub audit verify for details.',
  sent: 'Sent to {sink} up to number {n}.',
  failed: 'Failing since {at}: {why}',
  noSink: 'No copy is kept elsewhere. Set Audit:File or Audit:Syslog on the server.',
  which: 'Entries to show',
  all: 'All',
  operators: 'Operators',
  confidential: 'Confidential entry',
}
export default words
