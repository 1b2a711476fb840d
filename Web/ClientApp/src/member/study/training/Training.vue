<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import { useNotice } from '@/shared/live/useNotice'
import { useGet } from '@/shared/reading/useGet'
import ClassRows from './ClassRows.vue'
import Pending from '@/shared/pages/Pending.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'

/** The classes, courses and bases that are open to the member. */
const { t } = useFormat()
const { data, refusal, load } = useGet('/api/training')
useNotice(['training'], load)
const groups = computed(() => {
  const all = data.value?.classes ?? []
  const current = all.filter(
    (it) => it.state === 'open' && it.standing !== 'passed' && (it.endsAt ?? Infinity) > serverNow(),
  )
  return {
    classes: current.filter((it) => !it.online).reverse(),
    courses: current.filter((it) => it.online),
    past: all.filter((it) => !current.includes(it)),
  }
})
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <section v-for="(classes, name) in groups" v-else :key="name" class="card stack">
        <h2>{{ t(`training.groups.${name}`) }}</h2>
        <p v-if="!classes.length" class="quiet">{{ t(`training.empty.${name}`) }}</p>
        <ClassRows :classes="classes" />
      </section>
    </div>
    <div v-if="data" class="stack">
      <section class="card stack">
        <h2>{{ t('training.groups.bases') }}</h2>
        <p v-if="!data.bases.length" class="quiet">{{ t('training.empty.bases') }}</p>
        <div v-for="it in data.bases" :key="it.id">
          <RouterLink class="link" :to="`/study/bases/${it.id}`">{{ it.name }}</RouterLink>
          <p class="small quiet">{{ it.address }}</p>
        </div>
      </section>
      <p class="card">
        <RouterLink class="link" to="/me/month">{{ t('training.mine') }}</RouterLink>
      </p>
    </div>
  </div>
</template>
