<script setup lang="ts">
import { computed } from 'vue'
import { i18n } from '@/shared/i18n/translate'
import { excess, lengthOf, type Limit } from './limits'

/** Stands under a text: counts once it nears its limit, and then says how much is too much. */
const props = defineProps<{ text: string; limit: Limit }>()
const NEAR = 0.2
const most = computed(() => lengthOf(props.limit))
const over = computed(() => excess(props.text, props.limit))
</script>

<template>
  <small v-if="over > 0" class="fault small" role="alert" data-testid="too-long">
    {{ i18n.global.t('fault.tooLong', { n: over }) }} · {{ most + over }} / {{ most }}
  </small>
  <small v-else-if="-over <= most * NEAR" class="small quiet" data-testid="text-count">
    {{ most + over }} / {{ most }}
  </small>
</template>
