<script lang="ts">
import type { SearchHit } from '@/shared/api/schema'
import type { Records } from './useDirect'

/** What was found stays for the way back from it, and nowhere else: the next search begins with nothing. */
let left:
  | { place: unknown; member?: string; words: string; hits?: SearchHit[]; next?: string; records: Records }
  | undefined
</script>

<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, onMounted, ref, shallowRef, watch } from 'vue'
import { post } from '@/shared/api/http'
import { mediaPath } from '@/shared/api/media'
import { refusalOf } from '@/shared/api/refusal'
import type { Refusal } from '@/shared/api/wire'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { talkPath } from '@/shared/live/ids'
import { useSession } from '@/shared/stores/session'
import Direct from './Direct.vue'
import Pieces from './Pieces.vue'
import { useDirect } from './useDirect'

/** The one search box: pages, people, minutes and all texts that the member may read, while they type. */
const TYPING_MS = 300
const { t, date, clock } = useFormat()
const member = useSession().me?.member
const place = history.state?.position as unknown
const back = left?.place === place && left?.member === member ? left : undefined
const words = ref(back?.words ?? '')
const hits = shallowRef(back?.hits)
const next = ref(back?.next)
const refusal = ref<Refusal>()
const busy = ref(false)
const field = ref<HTMLInputElement>()
const asked = computed(() => words.value.trim())
const short = computed(() => asked.value.split(/\s+/).some((it) => /^\p{Script=Han}$/u.test(it)))
const { pages, meetings, records, hasAny, read } = useDirect(asked, back?.records)
const results = ref<HTMLElement>()
let turn = 0
/** What is being looked for. Asked again, it is not begun again: its answer is on the way. */
let under: string | undefined
let running: Promise<void> | undefined
let typing: ReturnType<typeof setTimeout> | undefined

async function search(more = false) {
  clearTimeout(typing)
  if (busy.value && under === asked.value) return
  const mine = ++turn
  under = asked.value
  refusal.value = undefined
  busy.value = !!asked.value && !short.value
  const direct = more
    ? undefined
    : read(busy.value).catch((error) => mine === turn && (refusal.value = refusalOf(error)))
  if (!busy.value) return void (hits.value = next.value = undefined)
  const found = more ? [...(hits.value ?? [])] : []
  const before = found.length
  let after = more ? next.value : undefined
  try {
    // A page may be empty although more follows: the hub looks at so much at a time.
    do {
      const page = await post('/api/search', { words: asked.value, after })
      if (mine !== turn) return
      found.push(...page.items)
      after = page.next ?? undefined
    } while (after && found.length === before)
    await direct
    if (mine !== turn) return
    hits.value = found
    next.value = after
  } catch (error) {
    if (mine === turn) refusal.value = refusalOf(error)
  } finally {
    if (mine === turn) busy.value = false
  }
}
watch(words, () => {
  clearTimeout(typing)
  typing = setTimeout(() => (running = search()), TYPING_MS)
})
onMounted(() => back || field.value?.focus())
onBeforeUnmount(() => {
  clearTimeout(typing)
  turn++
  left = { place, member, words: words.value, hits: hits.value, next: next.value, records: records.value }
})

const toFirst = () => results.value?.querySelector('a')?.focus()

/** Enter searches at once, and opens the result if there is only one and it is no piece of a text. */
async function enter() {
  const typed = asked.value
  await (running = busy.value && under === typed ? running : search())
  await nextTick()
  const links = results.value?.querySelectorAll('a')
  if (typed === asked.value && !hits.value?.length && links?.length === 1) links[0]!.click()
}

function pathOf(it: SearchHit): string {
  const path = talkPath(it.seq ? `${it.place}/${it.seq}` : it.place)
  return it.root ? `${path}?thread=${it.root}` : path
}
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t('nav.search') }}</h1>
    <form role="search" @submit.prevent="enter">
      <Icon name="search" />
      <input
        ref="field"
        v-model="words"
        class="input"
        type="search"
        enterkeyhint="search"
        autocomplete="off"
        maxlength="100"
        :aria-label="t('nav.search')"
        data-testid="search-words"
        @keydown.down.prevent="toFirst"
      />
    </form>
    <div ref="results" class="stack" aria-live="polite" :aria-busy="busy">
      <p v-if="!asked" class="quiet">{{ t('search.hint') }}</p>
      <Direct :pages="pages" :meetings="meetings" :records="records" />
      <template v-if="asked">
        <StateBlock v-if="refusal" :refusal="refusal" retry @retry="search()" />
        <p v-else-if="short" class="quiet" data-testid="search-short">{{ t('search.short') }}</p>
        <Loading v-else-if="!hits || (busy && !hits.length)" :rows="5" />
        <StateBlock
          v-else-if="!hits.length && !hasAny"
          data-testid="search-none"
          :title="t('search.none', { words: asked })"
          :text="t('search.noneLine')"
        />
        <ul v-else-if="hits.length" class="card list" data-testid="search-list">
          <li v-for="it in hits" :key="`${it.place}/${it.seq ?? it.file ?? it.at}`">
            <component
              :is="it.file ? 'a' : 'RouterLink'"
              v-bind="it.file ? { href: mediaPath(it.file), download: '' } : { to: pathOf(it) }"
              data-testid="search-hit"
            >
              <Pieces v-if="it.name.length" class="name" :of="it.name" />
              <Pieces v-if="it.text.length" class="said" :of="it.text" />
              <span class="tiny quiet">
                {{
                  [t(`search.kinds.${it.kind}`), it.by, `${date(it.at)} ${clock(it.at)}`]
                    .filter(Boolean)
                    .join(' · ')
                }}
              </span>
            </component>
          </li>
        </ul>
        <button
          v-if="next && hits?.length"
          type="button"
          class="button"
          :disabled="busy"
          data-testid="search-more"
          @click="search(true)"
        >
          {{ t('act.more') }}
        </button>
      </template>
    </div>
  </div>
</template>

<style scoped>
form {
  position: relative;
}
form svg {
  position: absolute;
  inset: 0 auto 0 14px;
  margin: auto;
  color: var(--ink-2);
}
.input {
  padding-left: 2.75rem;
}
a {
  display: grid;
  gap: 4px;
  text-decoration: none;
}
.name {
  font-weight: 600;
}
.said {
  max-width: 40em;
  color: var(--ink-2);
  overflow-wrap: anywhere;
}
</style>
