/** A surname that a space may follow, as in 卢 博 and 欧阳 知秋. */
const SURNAME =
  /^(\p{Script=Han}|欧阳|司马|上官|诸葛|司徒|东方|皇甫|尉迟|公孙|慕容|令狐|夏侯|端木|闻人|申屠)$/u
const PHONE = /(?:\+?86[ -]?)?1\d{2}[ -]?\d{4}[ -]?\d{4}(?!\d)/g

/**
 * What was typed or pasted, as a table. Cells from a spreadsheet come with tabs and stay as they are; so does text with
 * headings. Anything else is a list of names, each perhaps followed by a phone number and a post.
 */
export function tableOf(text: string): string {
  if (/\t/.test(text.trim()) || /姓\s*名[,，]|[,，]\s*姓\s*名/.test(text)) return text
  const people = text.split(/\r?\n/).flatMap(peopleIn)
  const line = (cells: string[]) => cells.map((it) => `"${it.replace(/"/g, '""')}"`).join('\t')
  const columns = ['姓名', '手机', '党内职务', '备注']
    .map((heading, nth) => [heading, ...people.map((it) => it[nth] ?? '')])
    .filter((it, nth) => nth === 0 || it.slice(1).some(Boolean))
  return columns[0]!.map((_, row) => line(columns.map((it) => it[row]!))).join('\n')
}

function peopleIn(line: string): string[][] {
  const plain = line
    .replace(/\p{Cf}/gu, '')
    .replace(/^\s*\d{1,3}[.、)）\s]/, '')
    .replace(PHONE, (it) => ` ${it.replace(/[ -]/g, '')} `)
  const people: string[][] = []
  for (const part of plain.split(/[,，、;；]/)) {
    let open = false
    for (const word of part.split(/[\s:：]+/).filter(Boolean)) {
      const last = people.at(-1)
      if (last && /^[+\d０-９]/.test(word)) last[1] = [last[1], word].filter(Boolean).join('/')
      else if (last && /(书记|委员)$/.test(word)) last[2] = [last[2], word].filter(Boolean).join('、')
      else if (last && /^(预备|正式)$|(党员|积极分子|发展对象)$/.test(word)) last[3] = word
      // Li Lei is one name, too.
      else if (last && open && (SURNAME.test(last[0]!) || /^[a-z]/i.test(word))) last[0] += ` ${word}`
      else if (word !== '姓名') open = people.push([word]) > 0
    }
  }
  return people
}
