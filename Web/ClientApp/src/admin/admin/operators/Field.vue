<script setup lang="ts">
import { useId } from 'vue'

/** A field that has to be filled in. Its attributes go to the input. */
defineOptions({ inheritAttrs: false })
defineProps<{ label: string }>()
const text = defineModel<string>({ required: true })
const id = useId()
</script>

<template>
  <div class="field">
    <label :for="id">{{ label }}</label>
    <input :id="id" v-model="text" class="input" required autocapitalize="off" v-bind="$attrs" />
  </div>
</template>
