<script setup lang="ts">
import Hours from '@/later/services/Hours.vue'
import type { DutyHours } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'

const hours = defineModel<DutyHours>({ required: true })
</script>

<template>
  <Hours v-model:from="hours.starts" v-model:to="hours.ends" :labels="[$t('rota.starts'), $t('rota.ends')]" />
  <Field v-model="hours.slotMinutes" :label="$t('rota.slotMinutes')" type="number" min="5" max="240" />
  <Field v-model="hours.place" :label="$t('rota.place')" limit="DutyHours.place" testid="duty-place" />
</template>
