<script setup lang="ts">
import { post } from '@/shared/api/http'
import Sheet from '@/shared/components/Sheet.vue'
import Loaded from '@/member/dues/Loaded.vue'
import { useMoney } from '@/member/dues/money'
import { figuresOf } from '@/member/dues/useFigures'
import ConcernRow from '@/member/now/ConcernRow.vue'

/** Who gave what is held for the centre. It is read once and never refreshed, because each reading is a recorded look. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ close: [] }>()
const { t, amount, date } = useMoney()
const held = figuresOf(() => post('/api/books/{id}/gifts', {}, { id: props.id }))
</script>

<template>
  <Sheet :title="t('funds.givers')" @close="emit('close')">
    <Loaded v-slot="{ data }" :figures="held">
      <ul class="list">
        <ConcernRow
          v-for="(it, index) in data.gifts"
          :key="index"
          :what="`${it.name} · ${amount(it.fen)}`"
          :line="`${date(it.at)} ${it.note}`"
        />
      </ul>
    </Loaded>
    <button type="button" class="button" @click="emit('close')">{{ t('act.close') }}</button>
  </Sheet>
</template>
