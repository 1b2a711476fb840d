<script setup lang="ts">
import { computed } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { get } from '@/shared/api/http'
import type { MoneyDesk } from '@/shared/api/schema'
import StateBlock from '@/shared/components/StateBlock.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import Loaded from '@/member/dues/Loaded.vue'
import SelectField from '@/member/dues/SelectField.vue'
import { useFigures } from '@/member/dues/useFigures'

/** What the pages for dues and funds share: the officer's organisation and a row of tabs, both kept in the address. */
const props = defineProps<{ title: string; tabsOf: (desk: MoneyDesk) => string[] }>()
const [route, router] = [useRoute(), useRouter()]
const own = useFigures(() => get('/api/funds'), { kinds: ['funds', 'paid', 'dues'] })
const desks = computed(() => own.data?.desks.filter((it) => props.tabsOf(it).length) ?? [])
const desk = computed(() => desks.value.find((it) => it.id === route.query.node) ?? desks.value[0])
const tabs = computed(() => (desk.value ? props.tabsOf(desk.value) : []))
const tab = computed(() => tabs.value.find((it) => it === route.query.tab) ?? tabs.value[0]!)
const go = (node: string, to: string) => router.replace({ query: { node, tab: to } })
</script>

<template>
  <div class="page narrow stack">
    <header>
      <PageTitle />
      <p class="quiet">{{ desk?.name }}</p>
    </header>
    <Loaded v-slot="{ data }" :figures="own">
      <StateBlock
        v-if="!desk"
        closed
        class="card"
        :text="data.locked ? $t('funds.locked') : $t('funds.noDesk')"
      />
      <template v-else>
        <SelectField
          v-if="desks.length > 1"
          class="screen"
          :model-value="desk.id"
          :label="$t('funds.columns.unit')"
          :options="
            desks.map((it) => [it.id, it.merged ? $t('funds.merged', { name: it.name }) : it.name] as const)
          "
          @update:model-value="go($event, tab)"
        />
        <div class="choices screen" role="radiogroup" :aria-label="title">
          <label v-for="it in tabs" :key="it" class="choice">
            <input
              type="radio"
              name="tab"
              :checked="it === tab"
              :data-testid="`tab-${it}`"
              @change="go(desk.id, it)"
            /><span>{{ $t(`funds.tabs.${it}`) }}</span>
          </label>
        </div>
        <p v-if="!desk.open" class="quiet">
          {{ $t('funds.notOpen') }}
          <RouterLink
            v-if="desk.finance && route.path !== '/org/funds'"
            class="link"
            :to="`/org/funds?node=${desk.id}`"
            >{{ $t('funds.open') }}</RouterLink
          >
        </p>
        <div :key="desk.id" class="stack body"><slot :desk="desk" :tab="tab" /></div>
      </template>
    </Loaded>
  </div>
</template>

<style scoped src="@/member/dues/print.css"></style>

<style scoped>
@media (min-width: 1200px) {
  .body > :deep(.card) {
    padding-inline: 0;
  }
}
</style>
