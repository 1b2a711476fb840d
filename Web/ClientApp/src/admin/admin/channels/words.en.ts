import type zh from './words.zh'

const words: typeof zh = {
  lead: 'Enter your own address and send yourself a message. Alarms go to the same addresses.',
  none: 'No channel is connected yet. Start with WeCom, DingTalk, Feishu or mail. Settings shows what to set, and where.',
  push: 'Members turn this on themselves under Me › Notifications. It needs no setting. A test goes to the browser you are using.',
  declined:
    "This browser can't take pushes. It needs HTTPS, your permission, and a connection to its push service.",
  mine: {
    weCom: 'My WeCom userid',
    dingTalk: 'My DingTalk userid',
    feishu: 'My Feishu open_id',
    mail: 'My mail address',
    sms: 'My phone number',
  },
  remove: 'Remove address',
  tried: '{n} in 24 hours',
  failed: '{n} did not go out, the last at {at}.',
  stranger: 'Add {address} to the trusted addresses (企业可信IP) of the app.',
  code: 'The provider answered with code {code}.',
  codes: {
    restored:
      'This hub was restored from a backup, and sends nothing until that is confirmed as the real system.',
    '10014': "The app's secret is wrong.",
    '40001': "The app's secret is wrong.",
    '40013': "The company's id is wrong.",
    '40056': "The app's number is wrong.",
    '40089': "The app's key or secret is wrong.",
    '45009': 'Too many calls. The hub tries again by itself.',
    '99991400': 'Too many calls. The hub tries again by itself.',
  },
  try: 'Send to myself',
  trial: {
    sent: 'Sent. It should arrive in a moment.',
    refused: 'The provider does not know this address. Please check it.',
    dropped: 'The provider took it and does not show it: you got the same text today, or too many.',
    away: 'The provider takes no messages now.',
    unsure: 'The provider did not answer. It may have been sent.',
  },
}
export default words
