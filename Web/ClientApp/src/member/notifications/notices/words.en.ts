import { joinWords, type Words } from '@/shared/i18n/translate'
import type { own as zh } from './words.zh'

const own: typeof zh = {
  all: 'All {n}',
  title: 'Notifications',
  new: 'New',
  phone: 'While no page is open',
  order: 'A summons goes to the first of these that can be reached, and never to two.',
  unlinked: 'There is nowhere yet that a summons can reach you.',
  alone: 'Browsers cannot be reached everywhere. Add another one as well.',
  messenger: 'To get it in {apps}, open the hub there and sign in once with your password.',
  way: {
    weCom: 'WeCom',
    dingTalk: 'DingTalk',
    feishu: 'Feishu',
    webPush: 'Browser',
    mail: 'Email',
    sms: 'SMS',
  },
  or: ' or ',
  verified: 'Verified',
  add: { webPush: 'Use this browser', mail: 'Use an email address', sms: 'Verify your phone number' },
  stop: 'Stop {way}',
  silent: 'Your membership is not public. Nothing is sent here, so that your employer does not see it.',
  choose: 'Send here all the same',
  denied: 'Your browser blocks notifications. Allow them in its settings for this site and try again.',
  address: 'Email address',
  smsLine:
    'The code goes to the phone number on the roster. Once verified, it can reset a forgotten password. Numbers change hands, so the verification expires after a time.',
  send: 'Send a code',
  code: 'Code',
  codeLine: 'The code is on its way. It is valid for 5 minutes.',
  confirm: 'Confirm',
  quiet: 'Quiet hours',
  starts: 'From',
  ends: 'Until',
  quietLine: 'Your phone stays silent. What is still worth knowing comes together at the end.',
  muted: 'Muted groups',
  log: 'Messages sent',
  logEmpty: 'None yet. They are listed here for 90 days, and only you can see them.',
  outcome: {
    sent: 'Sent',
    refused: 'Not delivered',
    unknown: 'Not confirmed',
    away: 'Service unavailable',
    silent: 'Not confirmed, sent another way',
  },
  times: '{outcome} · {n} times',
}

/** What the notices of each feature say. */
const features = Object.values(
  import.meta.glob<Words>('/src/**/notices.ts', { eager: true, import: 'en', query: '?en' }),
)

export default joinWords([own, ...features])
