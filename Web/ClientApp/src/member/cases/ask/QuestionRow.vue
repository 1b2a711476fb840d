<script setup lang="ts">
import type { Consultation } from '@/shared/api/wire'
import { useFormat } from '@/shared/format/useFormat'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import StateTag from './StateTag.vue'

/** A thread on a list, for either side. */
defineProps<{ item: Consultation; limitSeconds: number }>()
const { t, dayClock } = useFormat()
</script>

<template>
  <RouterLink
    class="row-link"
    :to="`/${item.as === 'officer' ? 'desk' : 'ask'}/${item.id}`"
    data-testid="consultation-row"
    :data-id="item.id"
  >
    <span class="spread">
      <strong>{{ item.subject }}</strong>
      <span v-if="item.head > item.read" class="tag ink">{{ t('ask.fresh') }}</span>
    </span>
    <span class="row small quiet">
      <span>{{ t(`ask.topics.${item.topic}`) }}</span>
      <span v-if="item.as === 'officer'"
        ><PersonName :of="{ member: item.member, name: item.memberName }"
      /></span>
      <span>{{ dayClock(item.openedAt) }}</span>
    </span>
    <span class="row small">
      <StateTag :item="item" :limit-seconds="limitSeconds" />
      <span class="quiet">{{
        item.officerName
          ? t('ask.officer', { name: nameOf({ member: item.officer, name: item.officerName }) })
          : t('ask.nobody')
      }}</span>
    </span>
  </RouterLink>
</template>

<style scoped>
.row-link {
  display: grid;
  gap: 4px;
  padding: 2px 0;
  text-decoration: none;
}
.row-link:hover strong {
  text-decoration: underline;
}
</style>
