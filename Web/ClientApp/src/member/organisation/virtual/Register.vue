<script setup lang="ts">
import { computed } from 'vue'
import ListPage from '@/shared/pages/ListPage.vue'
import { useFormat } from '@/shared/format/useFormat'
import { usePaged } from '@/shared/reading/usePaged'
import { useSession } from '@/shared/stores/session'
import { readGroups, readRegister } from './api'
import { sizeText } from './words'

/** What anyone may know of virtual branches, without a session; with one, also the life groups. */
const props = defineProps<{ groups?: boolean }>()
const { t, date } = useFormat()
const session = useSession()
const inside = computed(() => session.state === 'in')
const list = usePaged(
  async (word, from) => {
    const { branches, next } = await (props.groups ? readGroups : readRegister)(word, from)
    return { items: branches, next }
  },
  { key: () => props.groups },
)
</script>

<template>
  <ListPage
    :title="t(groups ? 'virtual.findGroups' : 'virtual.register')"
    :lead="groups ? undefined : t('virtual.registerLead')"
    :list="list"
    :empty="t(groups ? 'virtual.groupsNone' : 'virtual.registerNone')"
    :search="t('virtual.registerSearch')"
    search-testid="register-search"
    :more="t('virtual.more')"
  >
    <template #default="{ items }">
      <ul class="card list">
        <li v-for="it in items" :key="it.id" data-testid="register-line">
          <component
            :is="inside ? 'RouterLink' : 'div'"
            :to="inside ? `/groups/${it.id}` : undefined"
            class="line"
          >
            <strong>{{ it.name }}</strong>
            <span>{{ it.topic }}</span>
            <span class="row small quiet">
              <span v-if="!groups">{{ it.county ?? t('virtual.noCounty') }}</span>
              <span>{{ t('virtual.founded', { d: date(it.foundedAt) }) }}</span>
              <span class="tag">{{ sizeText(it.size, t) }}</span>
            </span>
          </component>
        </li>
      </ul>
    </template>
    <template #below>
      <RouterLink v-if="!inside" class="button primary" to="/sign-in" data-testid="register-sign-in">{{
        t('virtual.signIn')
      }}</RouterLink>
    </template>
  </ListPage>
</template>

<style scoped>
.line {
  display: grid;
  gap: 4px;
  color: inherit;
  text-decoration: none;
}
</style>
