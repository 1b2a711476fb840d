<script setup lang="ts">
import { ref } from 'vue'
import Pending from '@/shared/pages/Pending.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useOpenPage } from '../useOpenPage'
import OfferSheet from './OfferSheet.vue'
import ProjectTag from './ProjectTag.vue'
import RowLink from '../RowLink.vue'

const { t } = useFormat()
const { data, refusal, load } = useGet('/api/projects')
useOpenPage(['project'], load)
const offering = ref(false)
</script>

<template>
  <div class="page narrow stack">
    <div class="spread">
      <PageTitle />
      <button
        v-if="data?.units.length"
        type="button"
        class="button slim"
        data-testid="project-offer"
        @click="offering = true"
      >
        {{ t('projects.offer') }}
      </button>
    </div>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <StateBlock v-else-if="!data.projects.length" class="card" :text="t('projects.none')" />
    <ul v-else class="card list">
      <li v-for="it in data.projects" :key="it.id">
        <p class="spread">
          <RowLink :to="`/activities/projects/${it.id}`" data-testid="project-link">{{ it.title }}</RowLink>
          <ProjectTag :project="it" />
        </p>
        <p class="small quiet">
          {{
            [
              it.isLong && t('projects.long'),
              it.unitName ? t('projects.heldBy', { name: it.unitName }) : it.nodeName,
            ]
              .filter(Boolean)
              .join(' · ')
          }}
        </p>
      </li>
    </ul>
    <OfferSheet v-if="offering && data" :units="data.units" @close="offering = false" />
  </div>
</template>
