<script setup lang="ts">
import type { ClassBrief } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'

/** Classes and courses in a list. At the `desk`, rows lead to the organiser's page. */
const props = defineProps<{ classes: ClassBrief[]; desk?: boolean }>()
const { t, date } = useFormat()
const isOver = (it: ClassBrief) => !!it.endsAt && it.endsAt <= serverNow()
const status = (it: ClassBrief) =>
  it.state !== 'open'
    ? it.state
    : isOver(it)
      ? 'over'
      : props.desk || it.standing === 'none'
        ? undefined
        : it.standing
function facts(it: ClassBrief) {
  if (it.online) return [t('training.kinds.course'), t('training.hours.count', { n: it.courseMinutes / 60 })]
  return [
    it.startsAt && date(it.startsAt),
    t('training.taken', { n: it.placed, of: it.places }),
    it.waiting && !isOver(it) && t('training.waitingCount', { n: it.waiting }),
  ].filter(Boolean)
}
</script>

<template>
  <ul class="list">
    <li v-for="it in classes" :key="it.id">
      <p class="spread">
        <RouterLink
          class="link"
          :to="`/${desk ? 'org' : 'study'}/classes/${it.id}`"
          data-testid="class-link"
          >{{ it.title }}</RouterLink
        >
        <span v-if="status(it)" class="tag">{{ t(`training.status.${status(it)}`) }}</span>
      </p>
      <p class="small quiet">{{ [...facts(it), it.nodeName].join(' · ') }}</p>
    </li>
  </ul>
</template>
