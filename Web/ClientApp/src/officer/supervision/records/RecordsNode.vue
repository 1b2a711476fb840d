<script setup lang="ts">
import { computed } from 'vue'
import { endedName, useEnded } from '@/officer/organisation/tree/useEnded'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useSession } from '@/shared/stores/session'
import { useNode } from './useRecords'

/** Chooses among the records of the reader's posts, and of the organisations that ended below them or went into them. */
const { t } = useFormat()
const session = useSession()
const node = useNode()
const { ended } = useEnded()
const posts = computed(
  () =>
    new Map([
      ...session.offices.map((it) => [it.node, it.nodeName] as const),
      ...ended.value.map((it) => [it.id, endedName(it.name)] as const),
    ]),
)
</script>

<template>
  <Field v-if="posts.size > 1 && posts.has(node)" v-model="node" :label="t('records.node')" optional>
    <option v-for="[id, name] in posts" :key="id" :value="id">{{ name }}</option>
  </Field>
</template>
