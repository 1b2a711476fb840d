<script setup lang="ts">
import { readBallots } from '@/shared/api/gatherings'
import type { PollForm } from '@/shared/api/wire'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import { nameOf } from '@/shared/pages/people'

/** Who chose what in a named poll. Looking is on record. */
const props = defineProps<{ gathering: string; poll: PollForm }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const { data: ballots, refusal } = useReader(
  async () => (await readBallots(props.gathering, props.poll.id)).ballots,
  { key: () => [props.gathering, props.poll.id] },
)
</script>

<template>
  <Sheet :title="t('console.polls.ballots')" @close="emit('close')">
    <RefusalNote :refusal="refusal" />
    <p v-if="ballots && !ballots.length" class="quiet">{{ t('console.polls.noBallots') }}</p>
    <ul v-if="ballots" class="list" data-testid="poll-ballot-list">
      <li v-for="(it, at) in ballots" :key="it.member || at" class="spread">
        <span>{{ nameOf(it) || t('common.withheld') }} <span class="small quiet">{{ it.unit }}</span></span>
        <span v-if="it.choices">{{ it.choices.map((choice) => poll.options[choice]).join('、') }}</span>
      </li>
    </ul>
    <button type="button" class="button wide" @click="emit('close')">{{ t('act.close') }}</button>
  </Sheet>
</template>
