/** Lines on a page of the hub's lists that are read by offset. */
export const PAGE = 50

/** Such a page as `usePaged` takes it. */
export const pageOf = <T>(read: { lines: T[]; more: boolean }, from?: string) => ({
  items: read.lines,
  next: read.more ? `${Number(from ?? 0) + PAGE}` : undefined,
})
