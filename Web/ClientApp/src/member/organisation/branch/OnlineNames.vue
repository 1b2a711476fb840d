<script setup lang="ts">
import { readOnline } from '@/shared/api/gatherings'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import { useReader } from '@/shared/reading/useReader'

/** Names of those online, for officers, only when asked for: each look is on record. */
const props = defineProps<{ node: string }>()
const { t, count } = useFormat()
const {
  data: list,
  failure: refusal,
  load: look,
} = useReader(() => readOnline(props.node), { key: () => props.node, when: () => false })
</script>

<template>
  <section class="card stack">
    <div class="spread">
      <h2>{{ t('branch.whoOnline') }}</h2>
      <button type="button" class="button slim" data-testid="online-look" @click="look">
        {{ t('act.show') }}
      </button>
    </div>
    <p class="small quiet">{{ t('branch.lookKept') }}</p>
    <RefusalNote :refusal="refusal" />
    <template v-if="list">
      <p v-if="!list.members.length" class="quiet">{{ t('branch.nobodyOnline') }}</p>
      <ul class="row names">
        <li v-for="it in inNameOrder(list.members)" :key="it.member" data-testid="online-name">
          {{ nameOf(it) }}
        </li>
      </ul>
      <p v-if="list.online > list.members.length" class="small quiet">
        {{ t('branch.onlineMore', { n: count(list.online - list.members.length) }) }}
      </p>
    </template>
  </section>
</template>

<style scoped>
.names {
  gap: 4px 16px;
}
</style>
