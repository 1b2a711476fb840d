<script setup lang="ts">
import { ref, watch } from 'vue'
import { useRoute } from 'vue-router'
import Sheet from '@/shared/components/Sheet.vue'
import { isHeld } from '../unsent'
import { question } from './clashes'

/** Both versions of each field that two people have changed, above the form that was being saved. */
const SIDES = ['theirs', 'mine'] as const
const route = useRoute()
const chosen = ref<Record<string, (typeof SIDES)[number]>>({})
const back = () => question.value?.answer()
const save = () =>
  question.value?.answer(Object.keys(chosen.value).filter((it) => chosen.value[it] === 'theirs'))

watch(question, () => (chosen.value = {}))
watch([() => route.path, isHeld], back)
</script>

<template>
  <Sheet v-if="question" :title="$t('clash.title')" data-testid="clash" @close="back">
    <form class="stack" @submit.prevent="save">
      <p>{{ $t('clash.lead') }}</p>
      <fieldset v-for="it in question.clashes" :key="it.name">
        <legend>{{ it.label }}</legend>
        <label v-for="side in SIDES" :key="side" :data-testid="`clash-${side}`">
          <input v-model="chosen[it.name]" type="radio" :name="it.name" :value="side" required />
          <span>
            <b class="small quiet">{{ $t(`clash.${side}`) }}</b>
            <span class="value">{{ it[side] }}</span>
          </span>
        </label>
      </fieldset>
      <button class="button primary" data-testid="clash-save">{{ $t('clash.save') }}</button>
      <button type="button" class="button" data-testid="clash-back" @click="back">
        {{ $t('clash.back') }}
      </button>
    </form>
  </Sheet>
</template>

<style scoped>
fieldset {
  min-width: 0;
  margin: 0;
  padding: 0;
  border: 0;
}
legend {
  font-weight: 600;
}
label {
  display: flex;
  gap: 10px;
  margin-top: 8px;
  padding: 8px 12px;
  border: 1px solid var(--edge);
  border-radius: var(--r-s);
}
input {
  flex: none;
}
.value {
  display: block;
  overflow-wrap: anywhere;
  white-space: pre-line;
}
</style>
