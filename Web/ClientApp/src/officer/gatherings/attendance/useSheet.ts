import { computed, type Ref } from 'vue'
import { get } from '@/shared/api/http'
import type { AttendanceSheet } from '@/shared/api/schema'
import { usePaged, type Page } from '@/shared/reading/usePaged'

/** The meetings of a year, and a row for each person, page by page. Without a year the hub takes the present one. */
export function useSheet(node: Ref<string>, year: Ref<number | undefined>) {
  const list = usePaged(readPage, { key: () => [node.value, year.value] })
  const sheet: Readonly<Ref<AttendanceSheet | undefined>> = computed(() => list.first.value?.sheet)

  async function readPage(
    _?: string,
    after?: string,
  ): Promise<Page<AttendanceSheet['rows'][number]> & { sheet?: AttendanceSheet }> {
    const id = node.value
    if (!id) return { items: [] }
    const readYear = (year?: number) => get('/api/nodes/{id}/attendance', { id, year, after })
    let read = await readYear(after ? sheet.value?.year : year.value)
    // Until a year has its first meeting, the one before is what an office comes for.
    if (!year.value && !read.meetings.length) {
      const before = await readYear(read.year - 1)
      if (before.meetings.length) read = before
    }
    return { items: read.rows, next: read.next, sheet: read }
  }
  return { ...list, sheet }
}
