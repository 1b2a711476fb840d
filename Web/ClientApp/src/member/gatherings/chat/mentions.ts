import type { Mentionable } from '@/shared/api/schema'

const MAX_OFFERED = 6

/** What stands between an @ and the caret. The @ of a mail address begins no name. */
export const begunName = (beforeCaret: string) => /(?:^|[^\w.])[@＠]([^\s@＠]*)$/.exec(beforeCaret)?.[1]

/** Whether the letters spell the first syllables, each in full or by its beginning: zw, zhw and zhangwei. */
function spells(letters: string, [syllable = '', ...rest]: string[]): boolean {
  for (
    let length = 1;
    length <= letters.length && syllable.replace('v', 'u').startsWith(letters.slice(0, length));
    length++
  )
    if (spells(letters.slice(length), rest)) return true
  return !letters
}

/** By any part of the name, in characters, pinyin or initials. The order stays. */
export function matching(people: Mentionable[], begun: string): Mentionable[] {
  const typed = begun.toLowerCase()
  // An input method puts apostrophes between the syllables. People type ü as v or u.
  const letters = typed.replaceAll("'", '').replaceAll('v', 'u')
  const fits = ({ name, pinyin }: Mentionable) =>
    name.toLowerCase().includes(typed) ||
    pinyin.some((way) => way.some((_, at) => spells(letters, way.slice(at))))
  return [...new Map(people.map((it) => [it.member, it])).values()].filter(fits).slice(0, MAX_OFFERED)
}
