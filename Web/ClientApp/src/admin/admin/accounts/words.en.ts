import type zh from './words.zh'

const words: typeof zh = {
  title: 'Accounts',
  lead: 'For a lost phone or a stolen account. You see no names here, and every look and action goes into the audit.',
  number: 'Registration number (19 digits)',
  look: 'Look up',
  sessions: 'Not locked. 1 device is signed in. | Not locked. {n} devices are signed in.',
  locked: 'Locked since {at}.',
  step: { endSessions: 'Sign out everywhere', lock: 'Lock', unlock: 'Unlock' },
  effect: {
    endSessions:
      'Every device is signed out within seconds. The password, tokens and the calendar still work: lock a stolen account instead.',
    lock: 'Every device is signed out within seconds. Signing in, the tokens and bots made with it, and the calendar stop working until you unlock it. Membership is not affected.',
    unlock:
      'The old password works again. If it may have leaked, first ask the branch to issue a new sign-in code.',
  },
}
export default words
