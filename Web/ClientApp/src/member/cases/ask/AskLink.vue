<script setup lang="ts">
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useConsultations } from '@/shared/stores/consultations'

/** The way to one's branch's committee, with what is new there. */
const { t } = useFormat()
const lists = useConsultations()
</script>

<template>
  <RouterLink class="card spread" to="/ask" data-testid="ask-link">
    <span class="row"><Icon name="ask" /><strong>{{ t('nav.ask') }}</strong></span>
    <span class="row">
      <span v-if="lists.unread" class="tag ink">{{ t('nav.replied', { n: lists.unread }) }}</span>
      <Icon name="chevron" />
    </span>
  </RouterLink>
</template>

<style scoped>
a {
  text-decoration: none;
}
</style>
