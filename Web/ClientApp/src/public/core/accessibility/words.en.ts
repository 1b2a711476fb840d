import type zh from './words.zh'

const words: typeof zh = {
  title: 'Accessibility',
  lead: 'Hub aims at GB/T 37668 and WCAG 2.2 level AA. It meets them only in part, and has had no outside audit. This is how it stood in December 2026.',
  headings: {
    tested: 'What was tested',
    fails: 'What fails',
    untested: 'What was not tested',
    contact: 'Whom to contact',
  },
  tested: {
    sizes:
      "Members' and officers' pages are checked automatically: from 360 to 1,920 pixels wide, light and dark, in normal and large type, in Chinese and English.",
    contrast: 'Text has a contrast of at least 4.5:1, and shapes of 3:1. No state is shown by colour alone.',
    axe: 'The main tasks are checked with axe-core in Chromium, with no serious or critical findings.',
    reader:
      'Today, study items and reflections were tried by hand with a keyboard and the screen reader Orca.',
  },
  fails: {
    captions: 'Recordings and videos have no captions and no audio description.',
    pictures: 'Pictures posted in chats and rooms have no description.',
    twice: 'A screen reader speaks the title of a study item twice when it opens.',
    codes:
      'The check-in code in the hall changes every 30 seconds. If that is too fast, an officer can check you in.',
  },
  untested: {
    phones: 'Real phones, Safari, and screen readers such as VoiceOver, TalkBack and NVDA.',
    pages: 'Other pages with a screen reader, and what axe-core rates as moderate or minor.',
    people: 'No people with disabilities have been asked to try it yet.',
  },
  help: 'If you cannot use a page, contact {who}. Say which page it is, and on what device.',
  security: 'If you find a security weakness, tell {who} in private.',
  branch: "your branch's organisation officer",
  it: "your organisation's IT department",
  back: 'Go to the start page',
}
export default words
