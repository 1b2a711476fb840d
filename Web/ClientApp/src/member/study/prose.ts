/**
 * The one form of an item's text (docs/api/integrations.md): lines, of which a few begin with a mark. What is no mark is text, so
 * nothing that anybody types can become markup.
 */
export type Block =
  | { kind: 'title' | 'subtitle' | 'quote' | 'text' | 'footnote'; text: string; indent?: number }
  | { kind: 'picture'; id: string; alt: string; width: number; height: number }
  | { kind: 'list'; items: string[] }
  | { kind: 'table'; head: string[]; rows: string[][] }

/** A piece of a line: plain, strong, the words of a link, or a footnote's number. */
export interface Run {
  text: string
  strong?: true
  url?: string
  footnote?: true
}

const MARKS = [
  ['## ', 'subtitle'],
  ['# ', 'title'],
  ['> ', 'quote'],
] as const
const PICTURE = /^!\[([^\]]*)\]\((p-[\w-]{22}) (\d{1,4})x(\d{1,4})\)$/
const FOOTNOTE = /^\[\^(\d+)\]:/
/** Two spaces a level, three levels at most. */
const indentOf = (line: string) => /^( {2}){0,3}/.exec(line)![0].length / 2
const cellsOf = (line: string) =>
  line
    .replace(/^\||\|$/g, '')
    .split('|')
    .map((it) => it.trim())
const isRule = (cells: string[]) => cells.every((it) => /^:?-+:?$/.test(it))

export function blocksOf(text: string): Block[] {
  const blocks: Block[] = []
  for (const typed of text.split('\n')) {
    const line = typed.trim()
    if (!line) {
      // An empty line ends a list or a table.
      blocks.push({ kind: 'text', text: '' })
      continue
    }
    const last = blocks.at(-1)
    const mark = MARKS.find(([it]) => line.startsWith(it))
    const picture = PICTURE.exec(line)
    if (picture)
      blocks.push({
        kind: 'picture',
        alt: picture[1]!,
        id: picture[2]!,
        width: Number(picture[3]),
        height: Number(picture[4]),
      })
    else if (FOOTNOTE.test(line)) blocks.push({ kind: 'footnote', text: line.replace(FOOTNOTE, '[$1]') })
    else if (mark) blocks.push({ kind: mark[1], text: line.slice(mark[0].length) })
    else if (line.startsWith('- ')) {
      if (last?.kind === 'list') last.items.push(line.slice(2))
      else blocks.push({ kind: 'list', items: [line.slice(2)] })
    } else if (line.startsWith('|')) {
      const cells = cellsOf(line)
      if (last?.kind !== 'table') blocks.push({ kind: 'table', head: cells, rows: [] })
      else if (!isRule(cells)) last.rows.push(cells)
    } else blocks.push({ kind: 'text', text: line, indent: indentOf(typed) })
  }
  return blocks.filter((it) => !('text' in it) || it.text)
}

export function runsOf(line: string): Run[] {
  const runs: Run[] = []
  let end = 0
  for (const match of line.matchAll(/\*\*([^*]+)\*\*|\[([^\]]+)\]\((https:\/\/[^)\s]+)\)|\[\^(\d+)\]/g)) {
    if (match.index > end) runs.push({ text: line.slice(end, match.index) })
    if (match[4]) runs.push({ text: `[${match[4]}]`, footnote: true })
    else runs.push(match[1] ? { text: match[1], strong: true } : { text: match[2]!, url: match[3] })
    end = match.index + match[0].length
  }
  if (end < line.length) runs.push({ text: line.slice(end) })
  return runs
}

/** What a voice reads, piece by piece. */
export const spokenOf = (text: string): string[] =>
  blocksOf(text).flatMap((it) => {
    if (it.kind === 'picture') return it.alt ? [it.alt] : []
    const lines =
      'text' in it
        ? [it.text]
        : it.kind === 'list'
          ? it.items
          : [it.head, ...it.rows].map((row) => row.join('，'))
    return lines.map((line) =>
      runsOf(line)
        .filter((run) => !run.footnote)
        .map((run) => run.text)
        .join(''),
    )
  })
