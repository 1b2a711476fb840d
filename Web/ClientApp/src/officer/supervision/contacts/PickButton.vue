<script setup lang="ts">
import { ref } from 'vue'
import type { MemberLine } from '@/member/organisation/rights/api'
import ActButton from '@/shared/pages/ActButton.vue'
import PersonPicker from '@/officer/organisation/offices/PersonPicker.vue'

/** A button whose form asks for one person of a node. */
const props = defineProps<{
  label: string
  testid: string
  node: string
  run: (member?: string) => Promise<unknown>
}>()
const emit = defineEmits<{ done: [] }>()
const person = ref<MemberLine>()
const send = () => props.run(person.value?.member)
</script>

<template>
  <ActButton :label="label" :testid="testid" :run="send" @open="person = undefined" @done="emit('done')">
    <PersonPicker v-model="person" :node="node" />
  </ActButton>
</template>
