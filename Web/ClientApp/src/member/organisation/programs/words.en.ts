import type zh from './words.zh'

const words: typeof zh = {
  calendar: {
    title: 'Calendar subscription',
    lead: "Your meetings appear in your phone's calendar. It shows only “会议” and the time, never the organisation, the topic or the place. An address works for a year.",
    add: 'Get an address',
    renew: 'Get a new address',
    renewLine: 'The old address then stops at once, so subscribe again in your calendar.',
    ended: 'The subscription ended on {day}, and your calendar is no longer updated.',
  },
  token: {
    title: 'Token',
    lead: 'Lets a program read, post or summon in your name. It can never vote, sign, consult, pay or change your account. Changing your password ends your tokens, your bots and the calendar subscription.',
    add: 'New token',
  },
  bot: {
    title: 'Bot',
    lead: "Lets a program post in a chat that you lead. Its messages are marked 机器人. It can't read the chat, and is never counted.",
    add: 'Add a bot',
  },
  since: 'Subscribed since {day}, until {until}.',
  stop: 'Stop subscribing',
  stopped: 'The address stops working at once. You can get a new one afterwards.',
  subscribe: 'Add to calendar',
  name: 'Name',
  chat: 'Chat',
  scopes: 'What it may do',
  scope: { read: 'Read', post: 'Post', summon: 'Summon' },
  life: 'Valid for',
  days: '{n} days',
  until: 'expires {day}',
  used: 'Last used {at}',
  unused: 'Not used yet',
  revoke: 'Revoke',
  revoked: "Programs that use it lose access at once. This can't be undone.",
  once: "This is shown only once. Anyone who has it can use it, so don't pass it on.",
  copy: 'Copy',
  copied: 'Copied',
  reference: 'API reference',
}
export default words
