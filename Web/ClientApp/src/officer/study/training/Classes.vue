<script setup lang="ts">
import { ref } from 'vue'
import BaseForm from '@/member/study/training/BaseForm.vue'
import ClassRows from '@/member/study/training/ClassRows.vue'
import Pending from '@/shared/pages/Pending.vue'
import { get } from '@/shared/api/http'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { useReader } from '@/shared/reading/useReader'
import NodeSelect from './NodeSelect.vue'
import PolicyCard from './PolicyCard.vue'
import { useNode } from './useNode'

/** All classes of an organisation and of those below it, with the totals that offices report. */
const FIGURES = ['classes', 'personTimes', 'certificates'] as const
const { t, count } = useFormat()
const { node } = useNode()
const {
  items: pages,
  next,
  refusal,
  load,
  more,
} = usePaged(
  async (_, from) => {
    const page = await get('/api/nodes/{id}/training/classes', { id: node.value, offset: Number(from ?? 0) })
    return { items: [page], next: page.next?.toString() }
  },
  { key: () => node.value },
)
const { data: bases, load: loadBases } = useReader(
  async () => (await get('/api/nodes/{id}/training/bases', { id: node.value })).bases,
  { key: () => node.value },
)
const adding = ref(false)
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <NodeSelect v-model="node" />
      <Pending v-if="!pages?.[0]" :refusal="refusal" @retry="load" />
      <template v-else>
        <dl class="card totals">
          <div v-for="it in FIGURES" :key="it">
            <dt class="small quiet">{{ t(`training.totals.${it}`) }}</dt>
            <dd class="figure" :data-testid="`total-${it}`">{{ count(pages[0].total[it]) }}</dd>
            <dd class="tiny quiet">
              {{ t('training.totals.thisYear', { n: count(pages[0].thisYear[it]) }) }}
            </dd>
          </div>
        </dl>
        <p class="small quiet">{{ t('training.totals.rule') }}</p>
        <p class="row">
          <RouterLink class="button primary" :to="`/org/classes/edit?node=${node}`" data-testid="class-new">{{
            t('training.desk.newClass')
          }}</RouterLink>
          <RouterLink class="button" :to="`/org/classes/edit?node=${node}&online=1`">{{
            t('training.desk.newCourse')
          }}</RouterLink>
        </p>
        <StateBlock v-if="!pages[0].classes.length" :text="t('training.empty.desk')" />
        <ClassRows v-else class="card" :classes="pages.flatMap((it) => it.classes)" desk />
        <button v-if="next" type="button" class="button" @click="more">{{ t('act.more') }}</button>
      </template>
    </div>
    <div v-if="bases" class="stack">
      <section class="card stack">
        <h2>{{ t('training.groups.bases') }}</h2>
        <p v-if="!bases.length" class="quiet">{{ t('training.empty.bases') }}</p>
        <RouterLink v-for="it in bases" :key="it.id" class="link" :to="`/study/bases/${it.id}`">{{
          it.name
        }}</RouterLink>
        <p>
          <button type="button" class="button slim" data-testid="base-new" @click="adding = true">
            {{ t('training.base.add') }}
          </button>
        </p>
      </section>
      <PolicyCard />
      <BaseForm v-if="adding" :node="node" @saved="loadBases" @close="adding = false" />
    </div>
  </div>
</template>

<style scoped>
.totals {
  display: flex;
  flex-wrap: wrap;
  gap: 12px 40px;
}
.totals .figure {
  font-size: 1.875rem;
  line-height: 1.35;
}
</style>
