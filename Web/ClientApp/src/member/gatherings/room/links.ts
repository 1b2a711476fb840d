/** A piece of what somebody wrote; with `url` it is an address. */
export interface Piece {
  text: string
  url?: string
}

// Chinese is written on without a space: an address ends where its characters do.
const ADDRESS =
  /https:\/\/(?:(?!\p{Script=Han})[\p{L}\p{M}\p{N}.-])+(?::\d+)?(?:(?=[/?#])(?:[=/]\p{Script=Han}+|[!-~])+)?/giu
// What ends a sentence or a bracket ends no address.
const TAIL = /[.,;:!?'"*>\]}]+$/

/** The address, where it is one that the hub leads to: https, with a host, without a name and password before it. */
export function addressOf(text: string): URL | undefined {
  const url = URL.parse?.(text) ?? tryParse(text)
  return url?.protocol === 'https:' && url.hostname.includes('.') && !url.username && !url.password
    ? url
    : undefined
}

function tryParse(text: string): URL | undefined {
  try {
    return new URL(text)
  } catch {
    return undefined
  }
}

export function piecesOf(text: string): Piece[] {
  const pieces: Piece[] = []
  let end = 0
  for (const match of text.matchAll(ADDRESS)) {
    let url = match[0].replace(TAIL, '')
    if (url.endsWith(')') && !url.includes('(')) url = url.slice(0, -1).replace(TAIL, '')
    if (!addressOf(url)) continue
    if (match.index > end) pieces.push({ text: text.slice(end, match.index) })
    pieces.push({ text: url, url })
    end = match.index + url.length
  }
  if (end < text.length) pieces.push({ text: text.slice(end) })
  return pieces
}
