import { shallowRef, type Ref } from 'vue'
import { get } from '@/shared/api/http'
import type { AttendanceSheet } from '@/shared/api/schema'
import { useList } from '@/shared/pages/useList'

/** The meetings of a year, and a row for each person, page by page. Without a year the hub takes the present one. */
export function useSheet(node: Ref<string>, year: Ref<number | undefined>) {
  const sheet = shallowRef<AttendanceSheet>()
  let asked = 0
  const list = useList(
    async (_, after) => {
      if (!node.value) return { items: [] }
      const turn = ++asked
      const id = node.value
      const readYear = (year?: number) => get('/api/nodes/{id}/attendance', { id, year, after })
      let read = await readYear(after ? sheet.value?.year : year.value)
      // Until a year has its first meeting, the one before is what an office comes for.
      if (!year.value && !read.meetings.length) {
        const before = await readYear(read.year - 1)
        if (before.meetings.length) read = before
      }
      if (turn === asked) sheet.value = read
      return { items: read.rows, next: read.next }
    },
    [node, year],
  )
  return { ...list, sheet }
}
