<script setup lang="ts">
import { ref } from 'vue'
import { get } from '@/shared/api/http'
import type { DecidingBody } from '@/shared/api/schema'
import ListPage from '@/shared/pages/ListPage.vue'
import { usePaged } from '@/shared/reading/usePaged'
import DecisionRow from './DecisionRow.vue'
import TypedSheet from './TypedSheet.vue'

/** 申诉: the hub's decisions about the member, and the way to type in another. */
const bodies = ref<DecidingBody[]>([])
const list = usePaged(async () => {
  const choices = await get('/api/me/decisions')
  bodies.value = choices.bodies
  return { items: choices.decisions }
})
const typing = ref(false)
</script>

<template>
  <ListPage :lead="$t('appeals.lead')" :list="list" :empty="$t('appeals.none')">
    <template #default="{ items }">
      <ul class="list card">
        <DecisionRow v-for="it in items" :key="it.decision.key" :item="it" />
      </ul>
      <p class="small quiet">{{ $t('appeals.deciderReads') }}</p>
    </template>
    <template #below>
      <button
        v-if="bodies.length"
        type="button"
        class="button"
        data-testid="appeal-other"
        @click="typing = true"
      >
        {{ $t('appeals.other') }}
      </button>
      <p class="small quiet">{{ $t('appeals.elsewhere') }}</p>
      <TypedSheet v-if="typing" :bodies="bodies" @close="typing = false" />
    </template>
  </ListPage>
</template>
