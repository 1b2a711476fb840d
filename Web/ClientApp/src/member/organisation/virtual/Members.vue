<script setup lang="ts">
import ListPage from '@/shared/pages/ListPage.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import { nameOf } from '@/shared/pages/people'
import { readMembers } from './api'

/** The roster by pages, for who leads and the officers in charge; each look is on record. */
const props = defineProps<{ id: string }>()
const { t, term, date } = useFormat()
const list = usePaged(
  async (word, from) => {
    const { members, next } = await readMembers(props.id, word, from)
    return { items: members, next }
  },
  { key: () => props.id },
)
</script>

<template>
  <ListPage
    :title="t('virtual.members')"
    :lead="t('virtual.membersLead')"
    :list="list"
    :empty="t('virtual.nobody')"
    :search="t('virtual.search')"
    search-testid="members-search"
    :more="t('virtual.more')"
  >
    <template #above>
      <RouterLink class="link small" :to="`/groups/${id}`">{{ t('virtual.back') }}</RouterLink>
    </template>
    <template #default="{ items }">
      <ul class="card list">
        <li v-for="(it, at) in items" :key="it.member || at" class="member" data-testid="virtual-member">
          <strong>{{ nameOf(it) || t('common.withheld') }}</strong>
          <span class="small quiet">{{ term('category', it.category) }} · {{ it.unit }}</span>
          <span class="small quiet">{{ t('virtual.since', { d: date(it.since) }) }}</span>
        </li>
      </ul>
    </template>
  </ListPage>
</template>

<style scoped>
.member {
  display: grid;
  gap: 2px;
}
@media (min-width: 768px) {
  .member {
    grid-template-columns: 1fr 2fr 1fr;
    align-items: baseline;
  }
}
</style>
