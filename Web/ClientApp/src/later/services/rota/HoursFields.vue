<script setup lang="ts">
import Hours from '@/later/services/Hours.vue'
import TextField from '@/shared/pages/TextField.vue'
import type { DutyHours } from '@/shared/api/schema'

const hours = defineModel<DutyHours>({ required: true })
</script>

<template>
  <Hours v-model:from="hours.starts" v-model:to="hours.ends" :labels="[$t('rota.starts'), $t('rota.ends')]" />
  <label class="field"
    ><span>{{ $t('rota.slotMinutes') }}</span
    ><input v-model.number="hours.slotMinutes" class="input" type="number" min="5" max="240" required
  /></label>
  <TextField v-model="hours.place" :label="$t('rota.place')" testid="duty-place" :most="60" />
</template>
