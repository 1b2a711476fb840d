import { computed, shallowReactive } from 'vue'
import { get } from '@/shared/api/http'
import type { ParticipationRow, ParticipationTable } from '@/shared/api/schema'
import { useReader } from '@/shared/reading/useReader'
import { filterQuery, type Filter } from './filters'
import { linesOf, type Line } from './rows'

/** The table of an organisation, with the tables of the rows that were unfolded since. Folds outlast each new read. */
export function useTable(chosen: () => { node: string; year: number; filter: Filter }) {
  const folded = shallowReactive(new Set<string>())
  /** The unfolded rows that came without their rows below. */
  const requested = new Set<string>()
  /** What was read since the figures last changed, so that unfolding a row costs one request. */
  let known = new Map<string, ParticipationTable>()

  async function readAll(): Promise<ParticipationTable> {
    const [{ node, year, filter }, tables] = [chosen(), known]
    async function readOne(id: string): Promise<ParticipationTable> {
      const key = `${id} ${year} ${filter}`
      if (!tables.has(key))
        tables.set(key, await get('/api/nodes/{id}/participation', { id, year, ...filterQuery(filter) }))
      return tables.get(key)!
    }
    async function complete(row: ParticipationRow): Promise<ParticipationRow> {
      const { below, more } =
        !row.below && row.more && requested.has(row.id) ? (await readOne(row.id)).top : row
      return { ...row, more, below: below && (await Promise.all(below.map(complete))) }
    }
    const table = await readOne(node)
    return { ...table, top: await complete(table.top) }
  }

  const { data: table, refusal, load } = useReader(readAll, { key: chosen })
  const lines = computed(() => (table.value ? linesOf(table.value.top, folded) : []))

  function toggle({ row, isUnfolded }: Line): void {
    if (isUnfolded) {
      folded.add(row.id)
      requested.delete(row.id)
      return
    }
    folded.delete(row.id)
    requested.add(row.id)
    if (!row.below) void load()
  }

  function refresh(): Promise<void> {
    known = new Map()
    return load()
  }
  return { table, lines, refusal, toggle, refresh }
}
