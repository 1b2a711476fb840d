<script setup lang="ts">
import { computed } from 'vue'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { meetingNow } from './live'
import TopLine from './TopLine.vue'
import { useFigureChanges } from './useFigureChanges'
import { useLiveFigures } from './useLiveFigures'
import { usePosts } from './usePosts'

/** The top line of 参与 on Today, for an officer above the branches. */
const { t } = useFormat()
const posts = usePosts()
const node = () => posts.value[0]?.node ?? ''
const { data: summary, load } = useGet('/api/nodes/{id}/participation/summary', () => ({ id: node() }))
const figures = useLiveFigures(() => [node()])
const live = computed(() => figures.get(node()))
useFigureChanges(node, () => live.value, load)
</script>

<template>
  <RouterLink class="card spread" to="/org/participation" data-testid="now-participation-line">
    <div>
      <h2 :class="{ running: live?.meetings.length }">
        {{ live?.meetings.length ? meetingNow(live, true) : t('nav.participation') }}
      </h2>
      <TopLine v-if="summary" class="small" :summary="summary" counts-branches />
    </div>
    <Icon name="chevron" />
  </RouterLink>
</template>

<style scoped>
a {
  padding-block: 10px;
  text-decoration: none;
}
h2 {
  font-size: 1.0625rem;
}
</style>
