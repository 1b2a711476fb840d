import { joinWords, type Words } from '@/shared/i18n/translate'
import type { own as zh } from './words.zh'

const own: typeof zh = {
  title: 'Desk',
  waits: '1 thing waits for you | {n} things wait for you',
  nothing: 'Nothing to do today',
  nothingLine: 'Questions, requests and declarations appear here.',
  order: 'the most urgent first',
  by: 'due {day}',
  firstBy: 'the first is due {day}',
  console: 'Open the console',
  now: 'Under way',
  old: 'These lines are from the last reading and may have changed',
  more: 'More ({n})',
  summon: 'Call a gathering',
  coming: 'Under way and planned',
  nonePlanned: 'No gathering is planned yet.',
  lately: 'Ended lately',
  allMeetings: 'See the year’s ledger',
  off: {
    one: 'Put a line off',
    count: '{n} put off',
    list: 'Lines that you put off',
    which: 'Which line',
    until: 'Until',
    deadline: 'Its deadline',
    do: 'Put off',
    back: 'Bring it back',
    returns: 'It comes back on {at}',
  },
}

/** What the lines of each feature say, by their kind. */
const features = Object.values(
  import.meta.glob<Words>('/src/**/deskLines.ts', { eager: true, import: 'en', query: '?en' }),
)

export default joinWords([own, ...features])
