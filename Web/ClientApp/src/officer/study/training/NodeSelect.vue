<script setup lang="ts">
import { useNode } from './useNode'

const node = defineModel<string>({ required: true })
const { nodes } = useNode()
</script>

<template>
  <select v-if="nodes.size > 1" v-model="node" class="input" :aria-label="$t('training.desk.node')">
    <option v-for="[id, name] in nodes" :key="id" :value="id">{{ name }}</option>
  </select>
  <p v-else class="quiet">{{ nodes.get(node) }}</p>
</template>
