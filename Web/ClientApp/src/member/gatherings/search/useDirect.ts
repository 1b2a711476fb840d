import Pinyin from 'pinyin-match'
import { computed, type Ref } from 'vue'
import { readNode } from '@/shared/api/gatherings'
import { post } from '@/shared/api/http'
import type { FoundMinutes, MemberLine, NodeView } from '@/shared/api/schema'
import { useReader } from '@/shared/reading/useReader'
import { sitemap } from '@/shared/shell/sitemap'
import { useSession } from '@/shared/stores/session'
import { useNowStore } from '@/shared/stores/now'
import { findPages } from './findPages'

export interface Records {
  people: MemberLine[]
  minutes: FoundMinutes[]
  /** Of the own branch, for somebody who keeps no files: the names that its page shows. */
  officers?: NodeView['officers']
}

/** 卢博的电话 asks for 卢博. */
const personIn = (words: string) =>
  words.replace(/^(.{2,}?) *的?(电话|手机|联系方式|出勤|档案)(号码?)?$/, '$1')

/** What the search finds above the texts: pages and coming meetings at once, people and minutes at a pause in typing. */
export function useDirect(words: Ref<string>, isShort: Ref<boolean>, kept?: Records) {
  const session = useSession()
  const pages = computed(() => findPages(sitemap.value?.places ?? [], session, words.value))
  const now = useNowStore()
  if (!now.view) void now.load()
  const meetings = computed(() =>
    [...(now.view?.live ?? []), ...(now.view?.planned ?? [])].filter(
      (it) => words.value && it.topic.toLowerCase().includes(words.value.toLowerCase()),
    ),
  )

  let branch: NodeView | undefined
  async function findOfficers(name: string) {
    const id = now.view?.branch?.id
    if (!name || !id || session.keeps) return []
    branch ??= await readNode(id).catch(() => undefined)
    return branch?.officers.filter((it) => Pinyin.match(it.name, name))
  }

  async function read(): Promise<Records> {
    const asked = { words: words.value }
    const [people, minutes, officers] = await Promise.all([
      asked.words && session.keeps ? post('/api/search/people', { words: personIn(asked.words) }) : [],
      asked.words && !isShort.value ? post('/api/search/minutes', asked) : [],
      findOfficers(personIn(asked.words)),
    ])
    return { people, minutes, officers }
  }
  const reader = useReader(read, { key: () => words.value, when: () => false, typed: words })
  const keptFor = words.value
  const records = computed(
    () => reader.data.value ?? (words.value === keptFor ? kept : undefined) ?? { people: [], minutes: [] },
  )
  const hasAny = computed(() =>
    [pages.value, meetings.value, ...Object.values(records.value)].some((it) => it?.length),
  )
  return { pages, meetings, records, hasAny, reader }
}
