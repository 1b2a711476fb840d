<script setup lang="ts">
import { today } from '@/officer/organisation/members/today'
import Field from '@/shared/forms/Field.vue'
import type { Days } from './past'

/** The days of a stay or a post. Each label is the key of its words; without `next` there is no such day. */
defineProps<{ first: string; last: string; next?: string; needsNext?: boolean }>()
const days = defineModel<Days>({ required: true })
</script>

<template>
  <Field
    v-model="days.lastDay"
    :label="$t(`yearend.people.days.${last}`)"
    type="date"
    :max="today()"
    testid="past-last"
  />
  <Field
    v-if="next"
    v-model="days.nextDay"
    :label="$t(`yearend.people.days.${next}`)"
    type="date"
    :max="today()"
    :optional="!needsNext"
    testid="past-next"
  />
  <Field
    v-model="days.firstDay"
    :label="$t(`yearend.people.days.${first}`)"
    optional
    type="date"
    :max="today()"
    testid="past-first"
  />
</template>
