import type zh from './words.zh'

const words: typeof zh = {
  title: 'Change password',
  first: 'Set a password of your own first',
  current: 'Current password',
  code: 'The password or code you just signed in with',
  next: 'New password',
  again: 'New password again',
  hint: 'At least 10 characters. Three or four unrelated words are easy to remember and hard to guess. Other devices have to sign in again.',
  short: 'At least 10 characters',
  differs: 'The two do not match',
  submit: 'Save new password',
  done: 'Password changed',
  forgot: {
    title: 'Forgot your password?',
    phone: 'Phone number',
    verified: 'It must be the number that you verified under Me › Notifications.',
    send: 'Send me a code',
    sent: 'If this number is verified, a code is on its way. It is valid for 5 minutes. At most one is sent per minute.',
    code: 'Code',
    six: 'The code has 6 digits',
    again: 'Get another code',
    otherwise:
      'Never verified it, or no SMS arrives? Ask the secretary or organisation officer of your branch for a new sign-in code. If you hold an office, ask the organisation above.',
    officer:
      'Ask the secretary or organisation officer of your branch for a new sign-in code. If you hold an office, ask the organisation above.',
    back: 'Back to sign-in',
  },
}
export default words
