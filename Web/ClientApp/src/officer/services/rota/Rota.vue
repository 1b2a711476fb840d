<script setup lang="ts">
import { computed, ref } from 'vue'
import { useOpenPage } from '@/later/services/useOpenPage'
import UnitSelect from '@/later/services/UnitSelect.vue'
import Pending from '@/shared/pages/Pending.vue'
import Board from '@/later/services/rota/Board.vue'
import { officers } from '@/later/services/rota/door'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import RotaSheet from './RotaSheet.vue'

/** The duty of the directories that the officer keeps, and the way to venues. */
const { t } = useFormat()
const { data, refusal, load } = useGet('/api/rotas')
useOpenPage(['slots'], load)
const [chosen, planning] = [ref<string>(), ref(false)]
const kept = computed(() => data.value?.boards.filter((it) => it.agencies.length) ?? [])
const board = computed(() => kept.value.find((it) => it.id === chosen.value) ?? kept.value[0])
</script>

<template>
  <div class="page with-side">
    <div class="stack">
      <PageTitle />
      <Pending v-if="!data" :refusal="refusal" @retry="load" />
      <StateBlock v-else-if="!board" class="card" :text="t('rota.noAgencies')" />
      <template v-else>
        <UnitSelect
          v-if="kept.length > 1"
          :model-value="board.id"
          :label="t('rota.node')"
          :units="kept"
          @update:model-value="chosen = $event"
        />
        <p class="small quiet">{{ t('rota.rule') }}</p>
        <Board :board="board" :door="officers" :reload="load">
          <button type="button" class="button slim" data-testid="rota-plan" @click="planning = true">
            {{ t('rota.plan') }}
          </button>
        </Board>
        <RotaSheet v-if="planning" :board="board" :reload="load" @close="planning = false" />
      </template>
    </div>
    <nav :aria-label="t('act.more')">
      <ul class="card list">
        <li>
          <RouterLink class="link" to="/org/agencies">{{ t('rota.toDirectory') }}</RouterLink>
        </li>
        <li>
          <RouterLink class="link" to="/activities/venues">{{ t('rota.toVenues') }}</RouterLink>
        </li>
        <li v-for="it in data?.boards" :key="it.id">
          <RouterLink class="link" :to="`/activities/circle/${it.id}`">{{ t('rota.toCircle') }}</RouterLink>
          <p class="small quiet">{{ it.name }}</p>
        </li>
      </ul>
    </nav>
  </div>
</template>
