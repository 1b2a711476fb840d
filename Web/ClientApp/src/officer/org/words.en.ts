import { joinWords, type Words } from '@/shared/i18n/translate'
import type { own as zh } from './words.zh'

const own: typeof zh = {
  paused:
    'The staff directory says that you have left, so you read no private matters for now. The level above decides, or else another member of the committee or the operator.',
  pausedMore: 'See where it stands',
  somebody: 'Somebody',
  andMore: '{first}, and {n} more',
  filter: 'Show one kind',
  all: 'All',
  own: 'Answers',
  waits: '1 thing waits for you | {n} things wait for you',
  nothing: 'Nothing to do today',
  nothingLine: 'Questions, requests and declarations appear here.',
  by: 'due {day}',
  console: 'Open the console',
  now: 'Under way',
  old: 'These lines are from the last reading and may have changed',
  more: 'More ({n})',
  nonePlanned: 'No gathering is planned yet.',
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
