<script setup lang="ts">
import { ref } from 'vue'
import Case from '@/member/cases/Case.vue'
import { useNotice } from '@/shared/live/useNotice'

defineProps<{ id: string }>()
const shown = ref<InstanceType<typeof Case>>()
// Officers come here from a reminder, and are told of their desk as a whole.
useNotice(['desk'], () => shown.value?.load())
</script>

<template>
  <div class="page narrow stack">
    <Case ref="shown" :door="{ id }" heading="h1" />
  </div>
</template>
