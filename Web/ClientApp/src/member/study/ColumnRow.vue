<script setup lang="ts">
import { computed, useId } from 'vue'
import type { StudyBrief, StudyColumn } from '@/shared/api/schema'
import Icon from '@/shared/components/Icon.vue'
import { useFormat } from '@/shared/format/useFormat'
import { isRead } from './columns'

/** One column of a week: its newest item that the member has not read, and the way to the others. */
const props = defineProps<{ column: StudyColumn; items: StudyBrief[]; all?: boolean }>()
const { t } = useFormat()
const label = useId()
const first = computed(() => props.items.find((it) => !isRead(it)) ?? props.items[0])
const rest = computed(() => (props.all ? props.items.filter((it) => it !== first.value) : []))
</script>

<template>
  <li :data-testid="`column-${column}`">
    <p :id="label" class="tiny quiet">{{ t(`study.columns.${column}`) }}</p>
    <template v-for="it in first ? [first, ...rest] : []" :key="it.id">
      <RouterLink
        class="spread"
        :class="{ read: isRead(it), more: it !== first }"
        :to="`/study/${it.id}`"
        :aria-describedby="label"
        :data-item="it.id"
      >
        <span>{{ it.title }}</span>
        <span class="small quiet end">
          <template v-if="isRead(it)"
            ><Icon name="check" class="pine" /><span class="sr-only">{{ t('study.read') }}</span></template
          >
          <template v-else>{{ t('common.minutes', { n: it.minutes }) }}</template>
        </span>
      </RouterLink>
    </template>
  </li>
</template>

<style scoped>
li {
  padding: 8px 0;
}
li + li {
  border-top: 1px solid var(--line);
}
a {
  min-height: 2.2rem;
  font-size: 1.1875rem;
  font-weight: 600;
  line-height: 1.35;
  text-decoration: none;
}
a:hover > :first-child {
  text-decoration: underline;
}
.more {
  min-height: 2.5rem;
  font-size: 1.0625rem;
}
.read {
  font-weight: 400;
  color: var(--ink-2);
}
.end {
  flex: none;
  font-weight: 400;
}
.pine {
  color: var(--pine);
}
</style>
