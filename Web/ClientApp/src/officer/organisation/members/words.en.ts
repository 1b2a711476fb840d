import type zh from './words.zh'

const words: typeof zh = {
  search: 'Name, pinyin or phone',
  choose: 'Choose somebody to see their phone, joining date and this year’s attendance.',
  empty: 'Nobody is on the roster yet.',
  import: 'Import the roster',
  waits: 'Not joined yet',
  phone: 'Phone',
  joined: 'Joined the Party',
  department: 'Department',
  reached: 'Reached by',
  onlyHere: 'Only while Hub is open',
  unknown: 'Not on the roll',
  life: 'This year’s meetings',
  account: 'Account',
  change: {
    open: 'Change',
    title: 'Change {name}’s file',
    own: 'Members ask for a new name, phone or joining date under Me › My details, and you confirm it in your inbox. Give somebody who has not joined a sign-in code first.',
    corrections: 'Corrections',
    offices: 'Offices',
    development: 'Development',
    transfers: 'Transfers',
  },
  ways: {
    weCom: 'WeCom',
    dingTalk: 'DingTalk',
    feishu: 'Feishu',
    webPush: 'Browser push',
    mail: 'Mail',
    sms: 'SMS',
  },
  notJoined: 'Only people who have not joined yet',
  allJoined: 'Everybody has joined.',
  invite: 'Invite them',
  shared: 'Only people with a duplicate phone number',
  sharedLine:
    'If two people have the same phone number, neither can use it to sign in or reset a password. Ask them to request a correction.',
  noShared: 'No phone number is listed twice.',
  noted: 'Every view of the list is recorded.',
  nobody: 'Nobody with that name was found.',
  month: 'Month',
  noBirthdays: 'Nobody joined the Party in this month.',
  years: '1 year | {n} years',
  staff: {
    title: 'Staff number',
    none: 'not entered',
    change: 'Change staff number',
    shared: 'Somebody else has this staff number too, so it links no company account.',
    of: 'Staff number of {name}',
    effect:
      'Whoever has this number at the company can sign in as the member, so check it carefully. The member is told, and the audit says who did it.',
    save: 'Save',
  },
  factor: {
    on: 'Two-step verification is on',
    remove: 'Remove it',
    ask: 'Remove the two-step verification of {name}?',
    effect:
      'Only for somebody who has lost both device and recovery codes. The password stays and every device is signed out. The member is told, and the audit says who did it.',
  },
  code: {
    new: 'New sign-in code',
    when: 'For a member who has forgotten the password.',
    ask: 'Issue {name} a new sign-in code?',
    check:
      'Make sure that the member asked for it: best face to face, or by calling the phone number on the roll.',
    effect:
      'The old password stops working and every device of the member is signed out. Their phone has to be verified again. The member is told, and the audit says who did it.',
    give: 'Issue the code',
    of: 'Sign-in code of {name}',
    number: 'Their old registration number is taken here. Tell them the new one too: {number}.',
    read: 'Read it out group by group. Capitals do not matter. It never contains the letters I, L, O or U: a circle is the digit 0, a stroke is the digit 1.',
    once: 'It is shown only once and is valid for 7 days. The member signs in with it in place of the password, and then sets a new password.',
    done: 'The member has it',
  },
}
export default words
