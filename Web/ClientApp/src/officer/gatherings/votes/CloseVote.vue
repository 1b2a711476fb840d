<script setup lang="ts">
import { ref } from 'vue'
import NumberFields from '@/member/gatherings/votes/NumberFields.vue'
import { MARKS, type Votes } from '@/member/gatherings/votes/useVotes'
import { post } from '@/shared/api/http'
import type { Marks } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useGet } from '@/shared/reading/useGet'

/** Closes a vote, with the show of hands of the people on site who have no device. */
const props = defineProps<{ votes: Votes; vote: string }>()
const emit = defineEmits<{ close: [] }>()
const { id, counts } = props.votes
const { data: desk, refusal } = useGet('/api/gatherings/{id}/vote-desk', () => ({ id }))
const hands = ref<Partial<Marks>>({ ayes: 0, noes: 0, abstentions: 0 })

async function close() {
  await post(
    '/api/gatherings/{id}/votes/{vote}/close',
    { hands: hands.value as Marks },
    { id, vote: props.vote },
  )
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('votes.chair.close')"
    :confirm="$t('votes.chair.close')"
    testid="vote-close-confirm"
    :blocked="!desk"
    :fault="refusal"
    :run="close"
    @close="emit('close')"
  >
    <p>{{ $t('votes.chair.closing', { n: counts?.ballots ?? 0 }) }}</p>
    <NumberFields
      v-if="desk?.hands"
      v-model="hands"
      :legend="$t('votes.chair.hands', { n: desk.hands })"
      :names="MARKS"
      testid="hands"
    />
  </FormSheet>
</template>
