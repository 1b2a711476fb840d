<script setup lang="ts">
import type { NamedPerson } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
import { nameOf } from '@/shared/pages/people'

/** What a line of the 整改清单 says. */
defineProps<{ people: NamedPerson[] }>()
const line = defineModel<Record<'problem' | 'measure' | 'member' | 'due', string>>({ required: true })
</script>

<template>
  <Field
    v-model="line.problem"
    :label="$t('rectify.problem')"
    limit="AddRectification.problem"
    testid="rectify-problem"
  />
  <Field
    v-model="line.measure"
    :label="$t('rectify.measure')"
    limit="AddRectification.measure"
    testid="rectify-measure"
  />
  <Field v-model="line.member" :label="$t('rectify.member')" testid="rectify-member">
    <option v-for="it in people" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
  </Field>
  <Field v-model="line.due" :label="$t('rectify.due')" type="date" testid="rectify-due" />
</template>
