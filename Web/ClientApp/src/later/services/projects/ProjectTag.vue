<script setup lang="ts">
import type { ProjectBrief } from '@/shared/api/schema'

/** Ochre only for the unit that is late and can end that now. */
defineProps<{ project: ProjectBrief }>()
</script>

<template>
  <span
    class="tag"
    :class="{ pine: project.state === 'done', ochre: project.isOurs && project.state === 'overdue' }"
    data-testid="project-state"
    >{{ $t(`projects.states.${project.state}`) }}</span
  >
</template>
