import type { Here, Page, Place, Trail, Who } from './page'

const isOn = (page: Page, who: Who) => who.has(page.part)
export const isOffered = (page: Page, who: Who): boolean => isOn(page, who) && (!page.for || !!page.for(who))
export const offered = (pages: readonly Page[] | undefined, who: Who): Page[] =>
  pages?.filter((it) => isOffered(it, who)) ?? []

/** Every page of the places, each with the way to it. */
export function trailsOf(places: readonly Place[]): Trail[] {
  const walk = (place: Place, pages: readonly Page[], above: Page[]): Trail[] =>
    pages.flatMap((it) => [{ place, pages: [...above, it] }, ...walk(place, it.pages ?? [], [...above, it])])
  return places.flatMap((place) => walk(place, place.tabs, []))
}

/** The page whose path is the longest beginning of this one. Where it stands in two places, the one that is offered wins, and then the page itself. */
export function locate(places: readonly Place[], who: Who, path: string): Here | undefined {
  let best: Here | undefined
  let highest = 0
  for (const trail of trailsOf(places)) {
    const page = trail.pages.at(-1)!
    const rank = trail.pages.every((it) => isOffered(it, who)) ? 2 : +trail.pages.every((it) => isOn(it, who))
    for (const start of [page.to, ...(page.below ?? [])]) {
      const score = 6 * start.length + 2 * rank + +(start === page.to)
      if (score <= highest || (path !== start && !path.startsWith(`${start}/`))) continue
      const depth = path.slice(start.length).split('/').length - 1
      best = { ...trail, isBelow: start !== page.to || depth > (page.takesId ? 1 : 0), isOff: !rank }
      highest = score
    }
  }
  return best
}

/** Names a link to the page for tests: the last word of its path. */
export const slugOf = (page: Page): string =>
  page.to.replace('?', '-').split(/[/=&]/).filter(Boolean).at(-1) ?? ''
