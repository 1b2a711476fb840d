import type zh from './words.zh'

export default {
  speak: 'Speak',
  record: 'Record here',
  title: 'The microphone needs the secure address',
  warning:
    'Your browser will warn that the connection is not private, because this hub made its own certificate. To go on:',
  browsers: {
    chrome: 'Chrome, Edge, Android: choose Advanced, then Proceed.',
    safari: 'iPhone, Safari: choose Show Details, then visit this website.',
    firefox: 'Firefox: choose Advanced, then Proceed or Accept the Risk.',
  },
  afterwards:
    'You come back to the same page, signed in and in your seat. When you open the microphone, choose Allow.',
  go: 'Go to the secure address',
  reload: 'If your network works, Hub may just have got a certificate. Reload the page; your seat is kept.',
  stay: 'Not now',
  none: 'This hub has no secure address (https), so browsers allow no microphone. You can listen and write. To speak, ask IT to install a certificate on the proxy, and to set Url to the https address.',
  messenger:
    "WeChat, WeCom, DingTalk and Feishu can't open this hub's secure address, but your phone's browser can. Tap the button and follow the steps. You stay signed in.",
  toBrowser: 'Open in your browser',
  menu: 'Tap ··· at the top right, and choose Open in Browser.',
  copy: 'Or copy this link into your browser',
  private: "The link works once, for a few minutes. It lets people in as you, so don't pass it on.",
  onwards: 'Continue',
  who: {
    nobody:
      'This hub has no secure address (HTTPS). Everybody can listen, but nobody can speak, except at the server itself. Ask IT to install a certificate on the proxy.',
    afterWarning:
      "Everybody can listen. To speak, people go to the secure address (HTTPS) and accept a browser warning. From WeChat, DingTalk or Feishu they change to the phone's browser.",
    everybodyAfterWarning:
      "People open the hub over HTTPS. The first time, a phone warns that the connection is not private; after accepting that, they can listen and speak. WeChat, DingTalk and Feishu may show nothing, so use the phone's browser.",
    whereTrusted:
      "Devices that trust this hub's HTTPS certificate can listen and speak. Others see a warning first, and WeChat, DingTalk and Feishu may show nothing.",
    everybody: 'Everybody can listen and speak.',
  },
} satisfies typeof zh
