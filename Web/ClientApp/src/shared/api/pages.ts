/** Reads a list to its end. Each page names the `after` of the next one. */
export async function allPages<Page extends { next?: number }>(
  read: (after: number) => Promise<Page>,
): Promise<Page[]> {
  const pages: Page[] = []
  for (let after: number | undefined = 0; after !== undefined; after = pages.at(-1)?.next)
    pages.push(await read(after))
  return pages
}
