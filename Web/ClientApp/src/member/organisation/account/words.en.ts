import type zh from './words.zh'

const words: typeof zh = {
  needsCode: 'You have no password yet. Ask your branch for a sign-in code; you set one when you use it.',
  noPassword: 'You have no password yet. Set one, so that you can still sign in if you leave the company.',
  setPassword: 'Set a password',
  owner: {
    own: 'Your account was reset with a sign-in code. Somebody has to confirm that it’s you before you attend a life meeting, vote or confirm a count.',
    ask: 'Ask somebody',
    askAgain: 'Ask again',
    asked:
      'Sent. Another member of your branch, but not the officer who gave out the code, presses “Confirm owner” at the top of the room, or under Me › Settings › Sign-in and security.',
    nobody:
      'Your account was reset with a sign-in code, so it can’t attend a life meeting, vote or confirm a count, and nobody can confirm it yet. Ask another member of your branch to sign in, or ask the operator for a code from the server (hub account code). If an officer has found it in other hands, ask for a new code.',
    waits: '{name}’s account was reset. It attends life meetings and votes once it is confirmed.',
    needsOther:
      '{name}’s account was reset. You gave out its code, or yours is not confirmed either, so they have to press “Ask somebody” and have another member confirm it.',
    confirm: 'Confirm owner',
    question:
      'Ask {name}, in person or by phone, whether they used the code and chose the new password themselves, and have told it to nobody. Your confirmation is recorded.',
    confirmed: 'You have confirmed {name}’s account.',
    undo: 'Take back',
  },
  factors: 'Two-step verification',
  off: 'With it, you confirm each sign-in on your phone or computer. Your password alone then lets nobody in.',
  on: 'It is on. You confirm each sign-in, even after your password was reset.',
  due: 'You are responsible for many members, so you have to turn it on by {day}.',
  required: 'You are responsible for many members, so you have to turn it on before you go on.',
  app: 'Authenticator app',
  addApp: 'Add an authenticator app',
  scan: 'Scan this with an authenticator app. If the app is on this phone, tap the key below or copy it over.',
  qr: 'QR code for the authenticator app',
  code: 'The 6 digits that the app shows',
  turnOn: 'Turn on',
  passkey: 'Passkey',
  addPasskey: 'Add a passkey',
  passkeyLine:
    'A passkey uses your fingerprint, face or screen lock. It works only at {host}: if the hub gets a new address, you need a new one.',
  ended: 'No longer works: it was made for the old address, {host}.',
  recovery: 'Recovery codes',
  recoveryLine:
    'If you lose your phone, sign in with one of these. Each works once. They are shown only now, so keep them somewhere other than your phone.',
  download: 'Download',
  kept: 'I have saved them',
  left: '1 recovery code left | {n} recovery codes left',
  renew: { do: 'Make new ones', ask: 'Make new recovery codes?', effect: 'The old ones stop working.' },
  drop: {
    do: 'Remove',
    ask: 'Remove this way to confirm?',
    effect:
      'If it is your last one, two-step verification is turned off and your recovery codes stop working.',
  },
  confirm: 'Enter your password again',
  confirmLine:
    'Always used your company account and never set a password? Sign out, sign in again and come back here.',
  next: 'Continue',
  identities: 'Linked company accounts',
  staffNumber: 'Staff number {n}',
  noIdentities: 'None yet. If the sign-in page has a button for your company, use it once to make the link.',
  vouches: 'Signs you in without a password',
  waits: 'Your password changed: the next sign-in from here asks for it once',
  unlink: 'Unlink',
  unlinkAsk: 'Unlink {name}?',
  unlinkEffect:
    'You will need your password, so make sure you know it. Other devices that used this account are signed out.',
  unlinkMessenger:
    'You will need your password, so make sure you know it. Other devices that used this account are signed out, and reminders no longer go there.',
}
export default words
