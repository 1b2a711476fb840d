<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { post } from '@/shared/api/http'
import type { StudyBrief } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useCommand } from '@/shared/forms/useCommand'
import { serverNow } from '@/shared/live/clock'
import { useSession } from '@/shared/stores/session'
import { publishes } from './columns'

/** What an officer can do with an item for their own organisation: offer it as today's reading, or take it over. */
const props = defineProps<{ item: StudyBrief }>()
const { t } = useFormat()
const session = useSession()
const nodes = computed(() => publishes(session.me?.offices ?? []))
const node = ref(nodes.value[0]?.node ?? '')
const done = ref('')
/** The day as the hub counts it. */
const today = () => new Date(serverNow() + 8 * 3_600_000).toISOString().slice(0, 10)

const pick = useCommand(async () => {
  await post('/api/nodes/{id}/study/pick', { item: props.item.id, day: today() }, { id: node.value })
  done.value = t('study.picked')
})
const take = useCommand(async () => {
  await post('/api/nodes/{id}/study/take', { item: props.item.id }, { id: node.value })
  done.value = t('study.taken')
})
watch(node, () => {
  done.value = ''
})
</script>

<template>
  <details v-if="nodes.length" class="fold" data-testid="study-offer">
    <summary>{{ t('study.offer') }}</summary>
    <div class="stack">
      <select v-if="nodes.length > 1" v-model="node" class="input" :aria-label="t('study.desk.node')">
        <option v-for="it in nodes" :key="it.node" :value="it.node">{{ it.nodeName }}</option>
      </select>
      <div class="row">
        <button
          type="button"
          class="button slim"
          :aria-busy="pick.busy.value"
          data-testid="study-pick"
          @click="pick.submit"
        >
          {{ t('study.toPick') }}
        </button>
        <button
          v-if="item.node !== node"
          type="button"
          class="button slim"
          :aria-busy="take.busy.value"
          data-testid="study-take"
          @click="take.submit"
        >
          {{ t('study.toTake') }}
        </button>
        <RouterLink v-if="item.node === node" class="button slim" :to="`/org/study/${item.id}`">{{
          t('study.toWork')
        }}</RouterLink>
      </div>
      <RefusalNote :refusal="pick.refusal.value ?? take.refusal.value" />
      <p class="small quiet" role="status">{{ done }}</p>
    </div>
  </details>
</template>
