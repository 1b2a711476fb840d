import Pinyin from 'pinyin-match'
import { isOffered, trailsOf } from '@/shared/places/locate'
import type { Page, Place, PlaceKey, Who } from '@/shared/places/page'
import { ACTIONS, SYNONYMS } from './synonyms'

export interface FoundPage {
  page: Page
  place?: PlaceKey
}

const MAX = 6

/** How well one name answers what was typed: 0 is not at all. */
function fit(name: string, typed: string): number {
  if (name === typed) return 4
  if (name.includes(typed)) return 3
  // A whole sentence, such as 我想请假.
  if (name.length > 1 && typed.includes(name)) return 1 + name.length / typed.length
  const found = /^[a-z ]{2,}$/.test(typed) && /[^ -~]/.test(name) && Pinyin.match(name, typed)
  return found ? (found[1] - found[0] + 1) / name.length : 0
}

/** The pages and actions that the member is offered and that go by these words, the best first. Before anything is typed, the actions. */
export function findPages(places: readonly Place[], who: Who, words: string): FoundPage[] {
  const typed = words.normalize('NFKC').trim().toLowerCase()
  const actions = ACTIONS.filter((it) => isOffered(it, who)).map((page) => ({ page }))
  if (!typed) return actions
  const all: FoundPage[] = [
    ...actions,
    ...trailsOf(places)
      .filter(({ pages }) => pages.every((it) => isOffered(it, who)))
      .map(({ place, pages }) => ({ page: pages.at(-1)!, place: place.key })),
  ]
  const best = (names: readonly string[]) => Math.max(0, ...names.map((it) => fit(it.toLowerCase(), typed)))
  // A part of another word's pinyin would find too much: lb is in 来不了.
  function byOtherWords({ to }: Page) {
    const nearest = best(SYNONYMS[to]?.split(' ') ?? [])
    return nearest >= 1 ? 0.9 * nearest : 0
  }
  return all
    .map((it) => ({
      ...it,
      fit: Math.max(best(it.page.name), byOtherWords(it.page)),
    }))
    .filter((it) => it.fit)
    .sort((a, b) => b.fit - a.fit)
    .slice(0, MAX)
}
