<script setup lang="ts">
import type { Candidate } from '@/shared/api/schema'
import { inNameOrder, nameOf } from '@/shared/pages/people'

/** Picks a person to write in. A very large meeting has no list, so the name is typed. */
defineProps<{ people: Candidate[] }>()
const model = defineModel<string>({ default: '' })
</script>

<template>
  <label class="field">
    <span>{{ $t('votes.writeIn') }}</span>
    <select v-if="people.length" v-model="model" class="input" data-testid="vote-write-in">
      <option value="">{{ $t('votes.nobody') }}</option>
      <option v-for="it in inNameOrder(people)" :key="it.member" :value="it.member">{{ nameOf(it) }}</option>
    </select>
    <input
      v-else
      v-model.trim="model"
      class="input"
      autocomplete="off"
      maxlength="40"
      data-testid="vote-write-in"
    />
  </label>
</template>
