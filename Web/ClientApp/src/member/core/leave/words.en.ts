import type zh from './words.zh'

const words: typeof zh = {
  title: 'You are leaving the hub',
  leads: 'This link leads to:',
  disguised:
    'The address is written “{written}”, with letters that are easily mistaken for others. It may be a fake.',
  unknown: 'If you do not know this site, close this page, and enter no number or password there.',
  go: 'Go on',
  wrong: 'This link cannot be opened',
  only: 'Only addresses that begin with https:// can be opened.',
}
export default words
