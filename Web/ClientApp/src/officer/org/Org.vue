<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref, watch } from 'vue'
import type { WorkItemView } from '@/shared/api/schema'
import { tellRead } from '@/shared/api/own'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { locate } from '@/shared/places/locate'
import { sitemap } from '@/shared/shell/sitemap'
import { useDesk } from '@/shared/stores/desk'
import { useSession } from '@/shared/stores/session'
import Matter from './Matter.vue'
import Next from './Next.vue'
import PutOff from './PutOff.vue'
import { atLeast, byPost, changesBetween, MAX_LINES, listOf } from './matters'
import { useNames } from './useNames'

/** What waits for the officer, the least time left first; beside it the next gathering. */
const session = useSession()
const desk = useDesk()
const now = useNow()
const { t } = useFormat()
const all = ref(false)
const lines = computed(() => desk.matters ?? [])
const posts = computed(() => new Map(session.me?.offices.map((it) => [it.node, it.nodeName])))
const nameOf = useNames(() => lines.value)

/** A line is of the kind of the place that it leads to. */
const placeOf = (line: WorkItemView) =>
  locate(sitemap.value?.places ?? [], session, listOf(line))?.place.key ?? 'desk'
const filters = computed(() =>
  (sitemap.value?.places ?? [])
    .map((it) => it.key)
    .filter((key) => lines.value.some((it) => placeOf(it) === key)),
)
const chosen = ref('')
watch(filters, (left) => left.some((it) => it === chosen.value) || (chosen.value = ''))
const shown = computed(() => lines.value.filter((it) => !chosen.value || placeOf(it) === chosen.value))
const groups = computed(() => byPost(all.value ? shown.value : shown.value.slice(0, MAX_LINES)))

// Notices tell what people do. This is for lines that time alone brings.
const AGAIN_MS = 60_000
const again = setInterval(() => document.visibilityState === 'hidden' || desk.load(), AGAIN_MS)
onUnmounted(() => clearInterval(again))
// The order, the badge and what was put off follow a deadline as it passes, not at the next reading.
watch(now, (at, before) => changesBetween([...lines.value, ...desk.putOff], before, at) && desk.load())
onMounted(() => {
  void desk.load()
  // Seen here, no phone rings for it in the morning.
  tellRead('desk').catch(() => undefined)
})
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <h1 :class="{ 'sr-only': !desk.waiting }">
        {{ desk.waiting ? t('org.waits', { n: atLeast(desk.waiting) }) : t('nav.desk') }}
      </h1>
      <p v-if="session.me?.paused" class="card" role="status" data-testid="org-paused">
        {{ t('org.paused') }}
        <RouterLink v-if="session.isOfficer" class="link" to="/org/leavers">{{
          t('org.pausedMore')
        }}</RouterLink>
      </p>
      <div v-if="filters.length > 1" class="choices" role="radiogroup" :aria-label="t('org.filter')">
        <label v-for="it in ['', ...filters]" :key="it" class="choice">
          <input
            v-model="chosen"
            type="radio"
            name="kind"
            :value="it"
            :data-testid="`org-only-${it || 'all'}`"
          />
          <span>{{ t(!it ? 'org.all' : it === 'desk' ? 'org.own' : `nav.${it}`) }}</span>
        </label>
      </div>
      <StateBlock
        v-if="desk.refusal"
        :title="desk.matters && t('org.old')"
        :refusal="desk.refusal"
        retry
        @retry="desk.load"
      />
      <Loading v-else-if="!desk.matters" as="waiting" />
      <StateBlock
        v-else-if="!lines.length"
        data-testid="org-quiet"
        :title="t('org.nothing')"
        :text="t('org.nothingLine')"
      />
      <div class="stack" aria-live="polite">
        <section v-for="[node, matters] in groups" :key="node" data-testid="org-post">
          <h2 :class="{ 'sr-only': posts.size < 2 }">{{ posts.get(node) ?? t('nav.desk') }}</h2>
          <ol>
            <Matter
              v-for="it in matters"
              :key="it.kind"
              :matter="it"
              :who="nameOf(it)"
              :first="it === lines[0]"
            />
          </ol>
        </section>
      </div>
      <button
        v-if="!all && shown.length > MAX_LINES"
        type="button"
        class="button"
        data-testid="org-more"
        @click="all = true"
      >
        {{ t('org.more', { n: shown.length - MAX_LINES }) }}
      </button>
      <PutOff :posts="posts" />
    </div>
    <aside class="stack">
      <Next />
    </aside>
  </div>
</template>

<style scoped>
ol {
  border-top: 1px solid var(--line);
}
section > h2 {
  padding-bottom: 6px;
}
.page :deep(h2) {
  font-size: 0.9375rem;
}
h1 {
  font-size: 1.1875rem;
}
.choice span {
  padding-inline: 12px;
}
</style>
