import type zh from './words.zh'

const words: typeof zh = {
  title: 'Invitations',
  turnout: '{name}: {joined} of {people} activated',
  joined: '{joined} of {people} activated',
  below: 'Organisations below',
  back: 'Back to your own level',
  finish: 'Finish the set-up',
  until: 'Valid until {day}',
  and: ', ',
  copied: 'Copied',
  copyByHand: 'Tap to select all of it, then copy',
  steps: { organisation: 'Organisation', roster: 'Roster', invite: 'Invitations' },
  local: {
    title: 'Other phones cannot open this address yet',
    short: 'Only this computer reaches the hub, so a QR code would lead nowhere.',
    act: 'See how',
    line:
      '{origin} works on this computer only. Stop the hub and start it with this command before you send or print a code. ' +
      'Your data stays, and phones in the same network can then open it.',
    url: 'If the hub has a web address, ask IT to name it at the start:',
  },
  group: {
    title: 'One QR code for the group chat',
    sheet: 'Send this to the group chat',
    open: 'Share a QR code',
    line: 'People scan it and give their name and phone number. They are in once the branch confirms. Officers need a slip.',
    scan: 'Scan to join Hub',
    save: 'Save picture',
    copy: 'Copy link',
    renew: 'Void and replace',
    message:
      '{name} invites you to Hub. Give your name and phone number here, and the branch will let you in: {link}',
  },
  slips: {
    title: 'A slip for each person',
    open: 'Print slips',
    line: 'Each scans their own slip, chooses a password and is in. Nobody has to confirm.',
    lineAbove:
      'Begin with your own people and the officers below. Each secretary then invites their branch, or you print by branch below.',
    print: 'Print 1 slip | Print {n} slips',
    all: '1 not yet activated | All {n} not yet activated',
    has: 'Has one until {day}',
    choose: 'Tick whom to print for. A new slip voids the one that they have.',
    more: 'Only some are listed at a time. The others appear once you have printed these.',
    nobody: 'Nobody here needs a slip.',
    fromAbove: 'Slips for officers come from the level above: {names}.',
    once: 'The slips are shown this once. Cut them apart and hand each to its owner. Do not send them to the group chat.',
    again: 'Print again',
    done: 'Done',
    of: 'QR code for {name}',
    scan: 'Scan this and choose a password to join Hub.',
    type: 'Or open {address} and enter',
    own: 'It works once, until {day}. Give it to nobody else.',
  },
  claims: {
    title: '1 request waits for you | {n} requests wait for you',
    care: 'People in a group chat may know each other’s names and phone numbers. If in doubt, ask the person for their check digits.',
    digits: 'Check digits {digits}',
    confirm: 'Confirm',
    refuse: 'Turn down',
    confirmAll: 'Confirm {n}',
    confirmMatching: 'Confirm the {n} that match',
    refuseUnknown: 'Turn down the {n} not on the roster',
  },
  verdict: {
    matches: { tag: 'Matches the roster' },
    noPhone: {
      tag: 'No phone on the roster',
      line: 'Check with the person first. Confirming puts this phone number on the roster.',
    },
    conflict: {
      tag: 'Conflict',
      line: 'Several requests name this person. Ask them for their check digits, and turn the others down.',
    },
    phoneTaken: {
      tag: 'Somebody else’s phone',
      line: 'This cannot be confirmed: the roster has this number for another person. Give them a slip.',
    },
    otherPhone: {
      tag: 'Another phone',
      line: 'This cannot be confirmed. If they have a new number, give them a slip.',
    },
    officer: { tag: 'Holds a post', line: 'Somebody with a post joins by slip only.' },
    active: {
      tag: 'Account in use',
      line: 'This cannot be confirmed. If they cannot sign in, give them a new code under Member files.',
    },
    namesakes: {
      tag: 'Shared name',
      line: 'The phone number does not say which of them it is. Give them a slip.',
    },
    unknown: { tag: 'Not on the roster', line: 'The name may be mistyped, or they may not belong here.' },
  },
  today: {
    missing: '1 account is not activated yet | {n} accounts are not activated yet',
    joined: 'activated',
    how: 'Send a QR code to the group chat, or print a slip for each person.',
    wait: '{names} is waiting for you | {names} are waiting for you',
    waitMany: '{n} people are waiting for you, among them {names}',
    match: 'They scanned the group’s code. Name and phone match the roster',
    doubtful: '1 request to join needs a look | {n} requests to join need a look',
    doubtfulLine: 'They differ from the roster, or name the same person',
    check: 'Check',
    trial: 'Try a gathering',
    trialLine: 'No attendance, no points, and no record afterwards',
    try: 'Try it',
    closed: 'Nobody is reached while their page is closed',
    closedLine:
      'Ask IT to connect WeCom, DingTalk, Feishu or SMS. Until then, send the link of each gathering to the group chat.',
    copy: 'Copy for IT',
    forIt:
      'We hold our meetings in Hub ({origin}), and nobody is notified while their page is closed. ' +
      'Please connect WeCom, DingTalk, Feishu, mail or SMS: run "hub operator add YOUR_NAME" on the server, ' +
      'sign in at {origin}/admin, fill in a channel and send a trial message. See docs/operate/providers/README.md.',
    away: 'Put away; it stays under Members › Invite',
  },
}
export default words
