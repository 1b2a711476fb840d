<script setup lang="ts">
import { computed, onMounted, onUnmounted, ref, watch } from 'vue'
import { tellRead } from '@/shared/api/own'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import Tools from '@/shared/pages/Tools.vue'
import SummonButton from '@/shared/shell/SummonButton.vue'
import { useDesk } from '@/shared/stores/desk'
import { useSession } from '@/shared/stores/session'
import Matter from './Matter.vue'
import Next from './Next.vue'
import PutOff from './PutOff.vue'
import { atLeast, byPost, changesBetween, LINES_MOST } from './matters'

/** What waits for the officer, the least time left first; beside it the next gathering and the way to everything else. */
const session = useSession()
const desk = useDesk()
const now = useNow()
const { t, day } = useFormat()
const all = ref(false)
const lines = computed(() => desk.matters ?? [])
const waiting = computed(() => lines.value.reduce((sum, it) => sum + it.own, 0))
const posts = computed(() => new Map(session.me?.offices.map((it) => [it.node, it.nodeName])))
const groups = computed(() => byPost(all.value ? lines.value : lines.value.slice(0, LINES_MOST)))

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
      <header>
        <div class="spread">
          <h1>{{ waiting ? t('org.waits', { n: atLeast(waiting) }) : t('org.title') }}</h1>
          <SummonButton data-testid="org-summon" />
        </div>
        <p class="quiet">
          {{
            [day(now), posts.size === 1 && session.offices[0]?.nodeName, waiting && t('org.order')]
              .filter(Boolean)
              .join(t('waiting.comma'))
          }}
        </p>
      </header>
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
      <Next v-if="desk.matters && !lines.length" always />
      <div class="stack" aria-live="polite">
        <section v-for="[node, matters] in groups" :key="node" data-testid="org-post">
          <h2 :class="{ 'sr-only': posts.size < 2 }">{{ posts.get(node) ?? t('org.title') }}</h2>
          <ol>
            <Matter v-for="it in matters" :key="it.kind" :matter="it" :first="it === lines[0]" />
          </ol>
        </section>
      </div>
      <button
        v-if="!all && lines.length > LINES_MOST"
        type="button"
        class="button"
        data-testid="org-more"
        @click="all = true"
      >
        {{ t('org.more', { n: lines.length - LINES_MOST }) }}
      </button>
      <PutOff :posts="posts" />
    </div>
    <aside class="stack">
      <Next v-if="lines.length" />
      <Tools testid="org" />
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
aside {
  gap: 28px;
}
.page :deep(h2) {
  font-size: 0.9375rem;
}
@media (min-width: 1200px) {
  /* The side bar has it. */
  header .button.summon {
    display: none;
  }
}
</style>
