<script setup lang="ts">
import { ref } from 'vue'
import { readSupervised } from '@/member/organisation/virtual/api'
import Either from '@/shared/pages/Either.vue'
import ListPage from '@/shared/pages/ListPage.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'

/** For county officers: the virtual branches under their committees; for the root also those that no county has yet. */
const { t, term, date, count } = useFormat()
const queue = ref(false)
const hasQueue = ref(false)
const list = usePaged(
  async (word, from) => {
    const page = await readSupervised(queue.value, word, from)
    hasQueue.value = page.queue
    return { items: page.branches, next: page.next }
  },
  { key: () => queue.value },
)
</script>

<template>
  <ListPage
    :list="list"
    :empty="t('virtual.supervisedNone')"
    :search="t('virtual.registerSearch')"
    :more="t('virtual.more')"
  >
    <template #filters>
      <Either
        v-if="hasQueue"
        v-model="queue"
        :label="t('virtual.supervised')"
        :off="[t('virtual.ofCounty'), 'supervised-own']"
        :on="[t('virtual.queue'), 'supervised-queue']"
      />
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <li v-for="it in items" :key="it.id" class="branch" data-testid="supervised-line">
          <RouterLink class="link" :to="`/groups/${it.id}`">{{ it.name }}</RouterLink>
          <span>{{ it.topic }} <span class="small quiet">{{ term('kind', it.kind) }}</span></span>
          <span class="quiet">{{ it.countyName ?? t('virtual.noCounty') }}</span>
          <span class="figure">{{ t('common.people', { n: count(it.members) }) }}</span>
          <span class="small quiet">{{ t('virtual.seen', { d: date(it.seenAt) }) }}</span>
          <span class="tag" :class="{ ochre: it.state === 'suspended' }">{{
            t(`virtual.state.${it.state}`)
          }}</span>
        </li>
      </ul>
    </template>
  </ListPage>
</template>

<style scoped>
.branch {
  display: grid;
  gap: 2px 16px;
  justify-items: start;
}
@media (min-width: 1200px) {
  .branch {
    grid-template-columns: 2fr 2fr 2fr 1fr 2fr auto;
    align-items: center;
  }
}
</style>
