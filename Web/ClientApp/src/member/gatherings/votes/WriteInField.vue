<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Candidate } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { inNameOrder, nameOf } from '@/shared/pages/people'

/** Picks a person to write in. A very large meeting has no list, so the name is typed. */
defineProps<{ people: Candidate[] }>()
const model = defineModel<string>({ default: '' })
/** With its blanks, which the model does not get. */
const raw = ref('')
const typed = computed({
  get: () => (raw.value.trim() === model.value ? raw.value : model.value),
  set: (text) => (model.value = (raw.value = text).trim()),
})
</script>

<template>
  <Field v-if="people.length" v-model="model" :label="$t('votes.writeIn')" optional testid="vote-write-in">
    <option value="">{{ $t('votes.nobody') }}</option>
    <option v-for="it in inNameOrder(people)" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
  </Field>
  <Field v-else v-model="typed" :label="$t('votes.writeIn')" optional testid="vote-write-in" />
</template>
