<script setup lang="ts">
import { useId } from 'vue'
import TooLong from '@/shared/components/TooLong.vue'

/** A name of one line, or a text of several. */
defineProps<{ label: string; lines?: boolean; optional?: boolean; hint?: string; testid?: string }>()
const text = defineModel<string>({ required: true })
const id = useId()
</script>

<template>
  <div class="field">
    <label :for="id">{{ label }}</label>
    <textarea
      v-if="lines"
      :id="id"
      v-model="text"
      class="input"
      :required="!optional"
      :data-testid="testid"
    />
    <input v-else :id="id" v-model="text" class="input" :required="!optional" :data-testid="testid" />
    <TooLong :text="text" :most="lines ? 4000 : 60" />
    <p v-if="hint" class="small quiet">{{ hint }}</p>
  </div>
</template>
