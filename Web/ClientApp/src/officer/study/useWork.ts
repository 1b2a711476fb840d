import { computed, onMounted, onUnmounted, reactive, ref, shallowRef, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get, post, type Asked } from '@/shared/api/http'
import { isDoubtful, refusalOf } from '@/shared/api/refusal'
import type { QuizQuestion, StudyColumn, WorkView } from '@/shared/api/schema'
import { reconnects } from '@/shared/api/unreachable'
import type { Refusal } from '@/shared/api/wire'
import { fromField, toField } from '@/shared/format/time'
import { same } from '@/shared/forms/edits/values'
import { useOpenForm } from '@/shared/forms/unsent'
import { useNotice } from '@/shared/live/useNotice'

/** So long after the last key what was typed is stored. */
const PAUSE_MS = 1_500

const textOf = (item: WorkView['item']) => ({
  column: item.column,
  title: item.title,
  body: item.body,
  author: item.author,
  source: item.source,
  link: item.link,
  reprint: item.reprint,
  open: item.open,
  topics: item.topics,
  studio: item.studio ?? '',
  plan: item.planAt ? toField(item.planAt) : '',
  reason: item.reason,
  // Typed into in place: what was read stays as it is.
  questions: structuredClone(item.questions),
})

/** An item's working text: stored by itself, and never over what somebody else has written meanwhile. */
export function useWork(id: string) {
  const route = useRoute()
  const router = useRouter()
  /** Where a new item begins; what is stored already knows by itself. */
  const node = typeof route.query.node === 'string' ? route.query.node : undefined
  const view = shallowRef<WorkView>()
  const refusal = ref<Refusal>()
  const saving = ref<'saved' | 'waits' | 'busy'>('saved')
  /** Stored by somebody else while this one was typed. */
  const theirs = shallowRef<WorkView>()
  const text = reactive({
    column: (route.query.column as StudyColumn) || 'affairs',
    title: '',
    body: '',
    author: '',
    source: '',
    link: '',
    reprint: false,
    open: false,
    topics: [] as NonNullable<Asked<'/api/study/items/{id}/work'>['topics']>,
    studio: '',
    plan: typeof route.query.day === 'string' ? `${route.query.day}T12:30` : '',
    reason: '',
    questions: [] as QuizQuestion[],
  })
  let revision = 0
  let known = JSON.stringify(text)
  /** Texts that may be stored although no answer came. */
  const unanswered = new Set<string>()
  let timer: ReturnType<typeof setTimeout> | undefined

  function take(it: WorkView) {
    view.value = it
    const { item } = it
    revision = item.revision
    Object.assign(text, textOf(item))
    known = JSON.stringify(text)
    unanswered.clear()
    theirs.value = undefined
    saving.value = 'saved'
  }
  async function load() {
    // A new item is there once its first words are.
    if (node && !revision) return
    try {
      const read = await get('/api/study/items/{id}/work', { id })
      // What is being typed stays; whether it collides shows when it is stored.
      if (JSON.stringify(text) === known) take(read)
      else view.value = read
      refusal.value = undefined
    } catch (error) {
      refusal.value = refusalOf(error)
    }
  }

  let lastSave = Promise.resolve(true)
  /** Answers whether everything that was typed is stored. Saves take turns, or an editor would collide with their own. */
  const save = () => (lastSave = lastSave.then(store, store))
  /** Stores a new item even though nothing is typed yet. */
  async function create(): Promise<boolean> {
    if (revision) return true
    known = ''
    return save()
  }
  async function store(): Promise<boolean> {
    clearTimeout(timer)
    const now = JSON.stringify(text)
    if (now === known && !unanswered.size) return !theirs.value
    saving.value = 'busy'
    const { plan, studio, ...rest } = text
    try {
      const saved = await post(
        '/api/study/items/{id}/work',
        {
          ...rest,
          revision,
          node,
          studio: studio || undefined,
          planAt: plan ? fromField(plan) : undefined,
        },
        { id },
      )
      revision = saved.revision
      known = now
      unanswered.clear()
      refusal.value = undefined
      saving.value = JSON.stringify(text) === known ? 'saved' : 'waits'
      view.value = await get('/api/study/items/{id}/work', { id })
      // From here on a reload finds it.
      if (route.query.node) void router.replace({ path: route.path })
      return true
    } catch (error) {
      saving.value = 'waits'
      const found = refusalOf(error)
      if (found.rule === 'study.overtaken') return overtaken()
      if (isDoubtful(found)) unanswered.add(now)
      refusal.value = found
      return false
    }
  }

  /** The newer revision may be one's own, whose answer was lost. */
  async function overtaken(): Promise<boolean> {
    const stored = await get('/api/study/items/{id}/work', { id })
    const isOwn = [...unanswered].some((it) => same(JSON.parse(it), textOf(stored.item)))
    refusal.value = undefined
    if (isOwn && stored.item.revision !== revision) {
      revision = stored.item.revision
      return store()
    }
    theirs.value = stored
    return false
  }

  watch(text, () => {
    if (JSON.stringify(text) === known && !unanswered.size) return
    saving.value = 'waits'
    clearTimeout(timer)
    if (!theirs.value) timer = setTimeout(save, PAUSE_MS)
  })
  /** Goes on with one's own words, having seen the others'. */
  async function keepMine() {
    revision = theirs.value?.item.revision ?? revision
    theirs.value = undefined
    await save()
  }

  // Leaving stores the text, unless that has just failed.
  useOpenForm({
    hasText: () => saving.value !== 'saved',
    wouldLoseText: () => saving.value !== 'saved' && !!(refusal.value ?? theirs.value),
  })
  watch(reconnects, () => refusal.value && !theirs.value && save())

  const hide = () => document.visibilityState === 'hidden' && !theirs.value && void save()
  onMounted(() => {
    void load()
    document.addEventListener('visibilitychange', hide)
  })
  onUnmounted(() => {
    document.removeEventListener('visibilitychange', hide)
    if (!theirs.value) void save()
  })
  useNotice(
    ['study'],
    () => saving.value === 'saved' && void load(),
    () => id,
  )

  const seen = computed(() => view.value?.item.revision ?? 0)
  return { isNew: !!node, view, refusal, saving, theirs, text, seen, load, save, create, take, keepMine }
}
