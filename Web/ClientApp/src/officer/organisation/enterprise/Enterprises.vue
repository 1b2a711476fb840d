<script setup lang="ts">
import { computed, ref } from 'vue'
import Field from '@/shared/forms/Field.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { readEnterprises } from './api'
import Icon from '@/shared/components/Icon.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useWide } from '@/shared/components/useWide'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import EnterprisePanel from './Enterprise.vue'
import RegisterSheet from './RegisterSheet.vue'

/** The registry of enterprises below the officer's organisations, with how they are covered, and the one chosen. */
const props = defineProps<{ id?: string }>()
const FILTERS = ['all', 'own', 'joint', 'regional', 'seated'] as const
const { t, count } = useFormat()
const filter = ref<(typeof FILTERS)[number]>('all')
const registering = ref(false)
const wide = useWide(1100)
/** Where there is room for both, the first is open until another is chosen. */
const shown = computed(() => props.id ?? (wide.value ? rows.value[0]?.id : undefined))
const {
  word: typed,
  items,
  first: found,
  next,
  refusal,
  load,
  more,
} = usePaged(
  async (q, from) => {
    const only = filter.value
    const page = await readEnterprises(
      {
        q,
        cover: only === 'all' || only === 'seated' ? undefined : only,
        state: only === 'all' ? undefined : 'active',
        seated: only === 'seated' || undefined,
      },
      from ? JSON.parse(from) : undefined,
    )
    return { ...page, items: page.enterprises, next: page.next && JSON.stringify(page.next) }
  },
  { key: () => filter.value },
)
const rows = computed(() => items.value ?? [])
function registered() {
  registering.value = false
  void load()
}
</script>

<template>
  <div class="page split" :class="{ chosen: id }">
    <div class="stack">
      <div class="spread head">
        <PageTitle />
        <button
          type="button"
          class="button"
          :class="{ primary: !shown }"
          data-testid="enterprise-register"
          @click="registering = true"
        >
          <Icon name="plus" />{{ t('enterprise.register') }}
        </button>
      </div>
      <dl v-if="found?.coverage.length" class="card figures" :aria-label="t('enterprise.coverage')">
        <div v-for="it in found.coverage" :key="it.cover">
          <dt class="small">{{ t(`enterprise.coverageOf.${it.cover}`) }}</dt>
          <dd>
            <span class="figure">{{ count(it.enterprises) }}</span>
            <span v-if="it.seats" class="small quiet">{{
              t('enterprise.seats', { n: count(it.seats) })
            }}</span>
          </dd>
        </div>
      </dl>
      <Field
        v-model="typed"
        :label="t('enterprise.search')"
        optional
        type="search"
        testid="enterprise-search"
      />
      <div class="choices" role="group" :aria-label="t('enterprise.filter.label')">
        <label v-for="it in FILTERS" :key="it" class="choice">
          <input v-model="filter" type="radio" name="filter" :value="it" :data-testid="`filter-${it}`" />
          <span>{{ t(`enterprise.filter.${it}`) }}</span>
        </label>
      </div>
      <StateBlock v-if="refusal" class="card" :refusal="refusal" retry @retry="load()" />
      <Loading v-else-if="!found" :rows="5" />
      <StateBlock
        v-else-if="!rows.length"
        class="card"
        :text="t(typed || filter !== 'all' ? 'enterprise.noneFound' : 'enterprise.none')"
      />
      <ul v-if="rows.length" class="list card rows" data-testid="enterprise-list">
        <li v-for="it in rows" :key="it.id">
          <RouterLink
            class="row-link"
            :to="`/org/enterprises/${it.id}`"
            :aria-current="it.id === shown ? 'true' : undefined"
            data-testid="enterprise-row"
          >
            <span class="spread">
              <strong>{{ it.name }}</strong>
              <span class="tag" :class="{ pine: it.state === 'active' && it.cover === 'own' }">{{
                it.state === 'active' ? t(`enterprise.cover.${it.cover}`) : t(`enterprise.state.${it.state}`)
              }}</span>
            </span>
            <span class="small quiet">{{
              [it.region, it.industry, t('enterprise.coveredBy', { name: it.nodeName })]
                .filter(Boolean)
                .join(' · ')
            }}</span>
            <span class="small quiet">{{
              t('enterprise.counts', { party: count(it.party), full: count(it.full) })
            }}</span>
          </RouterLink>
        </li>
      </ul>
      <button v-if="next" type="button" class="button" @click="more">
        {{ t('enterprise.more') }}
      </button>
      <RegisterSheet v-if="registering" @close="registering = false" @done="registered" />
    </div>
    <div>
      <EnterprisePanel v-if="shown" :id="shown" :key="shown" @changed="load()" />
      <StateBlock v-else :text="t('enterprise.choose')" />
    </div>
  </div>
</template>

<style scoped>
.head {
  flex-wrap: wrap;
}
.figures {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 32px;
}
.figures dt {
  color: var(--ink-2);
}
.figures .figure {
  font-size: 1.375rem;
  margin-right: 8px;
}
.row-link {
  display: grid;
  gap: 4px;
  padding: 2px 0;
  text-decoration: none;
}
.row-link:hover strong {
  text-decoration: underline;
}
</style>
