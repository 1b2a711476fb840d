<script setup lang="ts">
import { ref } from 'vue'
import { inRosterOrder } from '@/officer/organisation/members/order'
import Field from '@/shared/forms/Field.vue'
import { usePaged } from '@/shared/reading/usePaged'
import { readPast } from './api'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** Who stood on the rosters here on a past day. Nothing is asked for before somebody presses: each look is on record. */
const props = defineProps<{ id: string; endedAt?: number }>()
const { t, date, count } = useFormat()
const last = toField(props.endedAt ?? Date.now()).slice(0, 10)
const day = ref(last)

const {
  items: members,
  next,
  busy,
  failure: refusal,
  load,
  more,
} = usePaged(
  async (_, from) => {
    const page = await readPast(props.id, day.value, from)
    return { items: page.members, next: page.next }
  },
  { key: () => [props.id, day.value], when: () => false },
)
</script>

<template>
  <section class="card stack">
    <h2>{{ t('tree.past.title') }}</h2>
    <p class="small quiet">{{ t('tree.past.lead') }}</p>
    <form class="row" @submit.prevent="load()">
      <Field v-model="day" :label="t('tree.past.day')" type="date" :max="last" testid="past-day" />
      <button class="button ask" :disabled="busy" data-testid="past-show">{{ t('tree.past.show') }}</button>
    </form>
    <RefusalNote :refusal="refusal" />
    <p v-if="members && !members.length" class="quiet" role="status">{{ t('tree.past.none') }}</p>
    <template v-if="members?.length">
      <p class="small quiet" role="status">
        {{ t('common.people', { n: count(members.length) + (next ? '+' : '') }) }}
      </p>
      <ul class="list" data-testid="past-members">
        <li v-for="(it, at) in inRosterOrder(members, !!next)" :key="it.member || at" class="spread">
          <span :class="{ quiet: !it.name }">{{ nameOf(it) || t('common.withheld') }}</span>
          <span class="small quiet right"
            >{{ it.nodeName }} ·
            {{ t(it.assumed ? 'tree.past.assumed' : 'tree.past.since', { t: date(it.since) }) }}</span
          >
        </li>
      </ul>
    </template>
    <button v-if="next" type="button" class="button slim" :disabled="busy" @click="more">
      {{ t('tree.more') }}
    </button>
  </section>
</template>

<style scoped>
form {
  align-items: end;
}
.right {
  text-align: right;
}
</style>
