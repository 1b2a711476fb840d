import type zh from './words.zh'

const words: typeof zh = {
  title: 'Two-step verification',
  passkey: 'Use a passkey',
  code: 'The 6 digits in your authenticator app',
  lost: 'Device not at hand? Use a recovery code',
  recovery: 'Recovery code (each works once)',
  moved:
    'The hub has a new address, where your passkey does not work. Sign in with a recovery code, then add a new one.',
  officer: 'No recovery codes either? Whoever can give you a sign-in code can also remove your second step.',
  back: 'Back to sign-in',
}
export default words
