<script setup lang="ts">
import Icon from '@/shared/components/Icon.vue'

defineProps<{
  page: number
  pages: number
  /** The furthest page that this person can go to. */
  last: number
  isLookingBack: boolean
}>()
const emit = defineEmits<{ step: [by: number]; follow: [] }>()
</script>

<template>
  <div class="pager">
    <button
      type="button"
      class="icon"
      :aria-label="$t('stage.previous')"
      :aria-disabled="page <= 1"
      data-testid="slide-previous"
      @click="emit('step', -1)"
    >
      <Icon name="back" />
    </button>
    <span class="small quiet" role="status" data-testid="slide-number">{{
      $t('stage.page', { n: page, of: pages })
    }}</span>
    <button
      type="button"
      class="icon"
      :aria-label="$t('stage.next')"
      :aria-disabled="page >= last"
      data-testid="slide-next"
      @click="emit('step', 1)"
    >
      <Icon name="chevron" />
    </button>
  </div>
  <button
    v-if="isLookingBack"
    type="button"
    class="link small"
    data-testid="slide-follow"
    @click="emit('follow')"
  >
    {{ $t('stage.follow') }}
  </button>
</template>

<style scoped>
.pager {
  display: flex;
  align-items: center;
}
[aria-disabled='true'] {
  color: var(--line);
  cursor: default;
}
</style>
