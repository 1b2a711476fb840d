/** Gatherings on the member's topics first, and otherwise in the order given. */
export function topicsFirst<T extends { topic: string }>(gatherings: T[], interests: string[] = []): T[] {
  const rank = (it: T) => (interests.some((word) => it.topic.includes(word)) ? 0 : 1)
  return [...gatherings].sort((a, b) => rank(a) - rank(b))
}
