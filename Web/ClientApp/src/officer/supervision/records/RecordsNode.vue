<script setup lang="ts">
import { computed } from 'vue'
import { useFormat } from '@/shared/format/useFormat'
import { useSession } from '@/shared/stores/session'
import { useNode } from './useRecords'

/** Chooses among the records of the reader's posts. */
const { t } = useFormat()
const session = useSession()
const node = useNode()
const posts = computed(() => new Map(session.offices.map((it) => [it.node, it.nodeName])))
</script>

<template>
  <label v-if="posts.size > 1 && posts.has(node)" class="field">
    <span>{{ t('records.node') }}</span>
    <select v-model="node" class="input">
      <option v-for="[id, name] in posts" :key="id" :value="id">{{ name }}</option>
    </select>
  </label>
</template>
