<script setup lang="ts">
import { computed, ref } from 'vue'
import { useReader } from '@/shared/reading/useReader'
import { stageApi } from './api'
import DeckSheet from './DeckSheet.vue'
import ShowButtons from './show/ShowButtons.vue'

/** On the invitation: the chair and the lecturer add their slides before the day. */
const props = defineProps<{ gathering: string }>()
const api = stageApi(props.gathering)
const { data, load } = useReader(api.read)
const ready = computed(() => data.value?.decks.filter((it) => it.ready) ?? [])
const isChoosing = ref(false)

function close() {
  isChoosing.value = false
  void load()
}
</script>

<template>
  <section v-if="data?.mayPresent" class="card stack">
    <h2>{{ $t('stage.title') }}</h2>
    <p v-for="it in ready" :key="it.id">{{ it.name }} · {{ $t('stage.pages', { n: it.pages }) }}</p>
    <p v-if="!ready.length" class="small quiet">{{ $t('stage.prepareHint') }}</p>
    <div class="row">
      <button type="button" class="button slim" data-testid="stage-decks" @click="isChoosing = true">
        {{ $t('stage.prepare') }}
      </button>
      <ShowButtons :id="gathering" :is-open="false" look="button slim" />
    </div>
    <DeckSheet v-if="isChoosing" :api="api" @close="close" />
  </section>
</template>
