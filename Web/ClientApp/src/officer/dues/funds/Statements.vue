<script setup lang="ts">
import { get, post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useMoney, yuan } from '@/member/dues/money'
import { useCommand } from '@/shared/forms/useCommand'
import FigureTable from './FigureTable.vue'
import Paged from './Paged.vue'

const props = defineProps<{ id: string }>()
const { t, date } = useMoney()
const read = (page: number) => get('/api/books/{id}/statements', { id: props.id, page })
const { busy, refusal, submit } = useCommand(() => post('/api/books/{id}/statements', {}, { id: props.id }))
</script>

<template>
  <p class="quiet">{{ t('funds.statementsLine') }}</p>
  <button type="button" class="button" :aria-busy="busy" data-testid="statements-fetch" @click="submit">
    {{ t('funds.fetch') }}
  </button>
  <RefusalNote :refusal="refusal" />
  <Paged v-slot="{ items }" :read="read">
    <FigureTable
      :words="['day', 'channel', 'order', 'result']"
      :numbers="['theirs', 'ours', 'fee']"
      :rows="
        items.map((it) => [
          date(it.day),
          t(`dues.channels.${it.channel}`),
          `…${it.id.slice(-8)}`,
          t(`funds.lines.${it.state}`),
          yuan(it.fen),
          yuan(it.booked),
          yuan(it.fee),
        ])
      "
    />
  </Paged>
</template>
