<script lang="ts">
import type { SearchHit } from '@/shared/api/schema'
import { useSaid } from '@/shared/reading/readings'
import { usePaged, type Page } from '@/shared/reading/usePaged'
import type { Records } from './useDirect'

/** What was found stays for the way back from it, and nowhere else: the next search begins with nothing. */
let left:
  | { place: unknown; member?: string; words: string; pages?: Page<SearchHit>[]; records: Records }
  | undefined
</script>

<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, onMounted, ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import { mediaPath } from '@/shared/api/media'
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
const { t, date, clock } = useFormat()
const member = useSession().me?.member
const place = history.state?.position as unknown
const back = left?.place === place && left?.member === member ? left : undefined
const words = ref(back?.words ?? '')
const field = ref<HTMLInputElement>()
const results = ref<HTMLElement>()
const asked = computed(() => words.value.trim())
const short = computed(() => asked.value.split(/\s+/).some((it) => /^\p{Script=Han}$/u.test(it)))
/** The words that were last asked for. */
let under: string | undefined

async function readTexts(word = '', after?: string): Promise<Page<SearchHit>> {
  under = word
  if (!word || short.value) return { items: [] }
  for (;;) {
    const { items, next } = await post('/api/search', { words: word, after })
    after = next ?? undefined
    // A page may be empty although more follows: the hub looks at so much at a time.
    if (items.length || !after || under !== word) return { items, next: after }
  }
}

const { pages, meetings, records, hasAny, reader: direct } = useDirect(asked, short, back?.records)
const texts = usePaged(readTexts, {
  when: () => false,
  word: words,
  keptPages: back?.pages,
})
const { items: hits, next } = texts
const refusal = computed(() => texts.failure.value ?? direct.failure.value)
const busy = computed(() => texts.busy.value || direct.busy.value)
const isBehind = computed(() => busy.value || texts.answered.value !== asked.value)
const search = () => Promise.all([direct.load(), texts.load()])
useSaid(() => direct.failure.value)

onMounted(() => (back ? back.pages || search() : field.value?.focus()))
onBeforeUnmount(() => {
  under = undefined
  left = {
    place,
    member,
    words: words.value,
    pages: isBehind.value ? undefined : texts.pages.value,
    records: records.value,
  }
})

const toFirst = () => results.value?.querySelector('a')?.focus()

/** Enter searches at once, and opens the result if there is only one and it is no piece of a text. */
async function enter() {
  const typed = asked.value
  if (!busy.value || under !== typed) await search()
  // A search that is on its way is not begun again.
  if (busy.value) await new Promise((resolve) => watch(busy, resolve, { once: true }))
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
        :aria-label="t('nav.search')"
        data-testid="search-words"
        @keydown.down.prevent="toFirst"
      />
    </form>
    <div ref="results" class="stack" aria-live="polite" :aria-busy="busy">
      <p v-if="!asked" class="quiet">{{ t('search.hint') }}</p>
      <Direct :pages="pages" :meetings="meetings" :records="records" />
      <template v-if="asked">
        <StateBlock v-if="refusal" :refusal="refusal" retry @retry="search" />
        <p v-else-if="short" class="quiet" data-testid="search-short">{{ t('search.short') }}</p>
        <Loading v-else-if="!hits || (isBehind && !hits.length)" :rows="5" />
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
          @click="texts.more"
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
