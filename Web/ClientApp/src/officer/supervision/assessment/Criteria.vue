<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRoute } from 'vue-router'
import { get } from '@/shared/api/http'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import CriteriaSheet from './CriteriaSheet.vue'
import { useView } from './pages'
import Reading from './Reading.vue'
import { useWords } from './useWords'

/** Every version of the criteria, with its source and its start. */
const { t, say } = useFormat()
const { criterion, half } = useWords()
const route = useRoute()
const sector = computed(() => route.query.sector as string | undefined)
const { data, refusal, load } = useView(() => get('/api/assessment/criteria', { sector: sector.value }), {
  key: () => sector.value,
})
const running = computed(() => data.value?.versions.find((it) => it.since <= data.value!.running))
const editing = ref(false)
const basis = (ids: string[]) =>
  data
    .value!.figures.filter((it) => ids.includes(it.id))
    .map(say)
    .join(' + ') || t('assessment.criteria.judged')
</script>

<template>
  <div class="page narrow stack">
    <h1>{{ t(sector ? 'assessment.sector.criteria' : 'assessment.criteria.title') }}</h1>
    <p class="quiet">{{ t(sector ? 'assessment.sector.rule' : 'assessment.criteria.lead') }}</p>
    <Reading :refusal="refusal" :has="!!data" @retry="load" />
    <template v-if="data">
      <button
        v-if="data.mayChange"
        type="button"
        class="button"
        data-testid="criteria-edit"
        @click="editing = true"
      >
        {{ t('assessment.criteria.change') }}
      </button>
      <StateBlock v-if="!data.versions.length" class="card" :text="t('assessment.sector.none')" />
      <section v-for="it in data.versions" :key="it.version" class="card stack" data-testid="scheme">
        <h2>
          {{
            it.version
              ? t('assessment.criteria.version', { n: it.version, half: half(it.since) })
              : t('assessment.criteria.default')
          }}
          <span v-if="it === running" class="tag ink">{{ t('assessment.criteria.running') }}</span>
        </h2>
        <p v-if="it.source" class="small quiet">{{ it.source }}</p>
        <p v-if="sector && it === data.versions[0]" class="small">
          {{ t('assessment.sector.named') }} ·
          {{
            data.attached
              .filter((unit) => data!.named.includes(unit.id))
              .map((unit) => unit.name)
              .join(' · ')
          }}
        </p>
        <ul class="list">
          <li v-for="one in it.criteria" :key="one.name">
            <p class="spread">{{ criterion(one.name) }} <b class="figure">{{ one.weight }}</b></p>
            <p class="small quiet">{{ basis(one.figures) }}</p>
          </li>
        </ul>
        <p v-if="it.stars.length" class="small quiet">
          {{ t('assessment.criteria.stars', { scores: it.stars.join(' / ') }) }}
        </p>
      </section>
      <CriteriaSheet v-if="editing" :view="data" :sector="sector" @close="editing = false" @changed="load" />
    </template>
  </div>
</template>
