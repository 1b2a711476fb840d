<script setup lang="ts">
import type { NamedNode, TaskPost } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** An organisation, and a post in it. */
defineProps<{ label: string; nodes: NamedNode[] }>()
const post = defineModel<TaskPost>({ required: true })
const ROLES = [
  'secretary',
  'deputy',
  'organisation',
  'publicity',
  'discipline',
  'disciplineSecretary',
  'committeeMember',
  'groupLeader',
  'instructor',
]
const { t, term } = useFormat()
</script>

<template>
  <div class="post">
    <Field v-model="post.node" :label="label" testid="post-node">
      <option v-for="it in nodes" :key="it.id" :value="it.id">{{ it.name }}</option>
    </Field>
    <Field v-model="post.role" :label="t('tasks.post')" optional>
      <option v-for="it in ROLES" :key="it" :value="it">{{ term('role', it) }}</option>
    </Field>
  </div>
</template>

<style scoped>
.post {
  display: grid;
  grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  gap: 8px;
}
</style>
