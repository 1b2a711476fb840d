<script setup lang="ts">
import { computed } from 'vue'
import { post } from '@/shared/api/http'
import type { MinutesContent } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommands } from '@/shared/forms/useCommand'

/** 党务公开: a committee, or the level above, shows single decisions to all members. */
const props = defineProps<{ id: string; content: MinutesContent; reload: () => Promise<void> }>()
const { t } = useFormat()
const { act, fault } = useCommands(props.reload)
const decisions = computed(() =>
  props.content.items
    .flatMap((item) => [
      ...item.decisions,
      ...item.votes.filter((it) => it.result).map((it) => ({ id: it.id, text: it.title })),
    ])
    .map((it) => ({ ...it, published: props.content.published.includes(it.id) })),
)
const set = (decision: string, published: boolean) =>
  act(() => post('/api/gatherings/{id}/published', { decision, published }, { id: props.id }))
</script>

<template>
  <section v-if="decisions.length" class="card stack">
    <h2>{{ t('minutes.public.title') }}</h2>
    <p class="small quiet">{{ t('minutes.public.hint') }}</p>
    <ul class="list">
      <li v-for="it in decisions" :key="it.id" class="spread">
        <span
          >{{ it.text }}
          <span v-if="it.published" class="tag pine">{{ t('minutes.public.published') }}</span></span
        >
        <button
          type="button"
          class="button slim"
          data-testid="decision-publish"
          @click="set(it.id, !it.published)"
        >
          {{ t(it.published ? 'minutes.public.withdraw' : 'minutes.public.publish') }}
        </button>
      </li>
    </ul>
    <RefusalNote :refusal="fault" />
  </section>
</template>
