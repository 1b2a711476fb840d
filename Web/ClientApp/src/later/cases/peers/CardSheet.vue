<script setup lang="ts">
import { reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { PeerCard, PeerLevel, PeersView } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { useCommand } from '@/shared/forms/useCommand'

/** Fills in the reader's card, or takes it out of the list. */
const props = defineProps<{ view: PeersView }>()
const emit = defineEmits<{ saved: []; close: [] }>()
const LEVELS: PeerLevel[] = ['committee', 'generalBranch', 'branch']
const { card, level } = props.view
const form = reactive({
  level: card?.level ?? level,
  industry: card?.industry ?? '',
  offers: card?.offers.join('\n') ?? '',
  needs: card?.needs.join('\n') ?? '',
})

async function set(card?: PeerCard) {
  await post('/api/peers/card', { card })
  emit('saved')
  emit('close')
}
const save = () => set({ ...form, offers: form.offers.split('\n'), needs: form.needs.split('\n') })
const leave = useCommand(() => set())
</script>

<template>
  <FormSheet
    :title="$t('peers.card')"
    :confirm="$t('act.save')"
    testid="peer-save"
    :fault="leave.refusal.value"
    :run="save"
    @close="emit('close')"
  >
    <p class="quiet">{{ $t('peers.cardReaders') }}</p>
    <div class="choices" role="radiogroup" :aria-label="$t('peers.level')">
      <label v-for="it in LEVELS" :key="it" class="choice">
        <input v-model="form.level" type="radio" name="level" :value="it" />
        <span>{{ $t(`peers.levels.${it}`) }}</span>
      </label>
    </div>
    <Field
      v-model="form.industry"
      :label="$t('peers.industry')"
      limit="PeerCard.industry"
      testid="peer-industry"
    />
    <Field
      v-for="it in ['offers', 'needs'] as const"
      :key="it"
      v-model="form[it]"
      :label="$t(`peers.fields.${it}`)"
      :limit="`PeerCard.${it}`"
      optional
      :rows="3"
      :testid="`peer-${it}`"
    />
    <button v-if="card" type="button" class="button slim bare" data-testid="peer-leave" @click="leave.submit">
      {{ $t('peers.leave') }}
    </button>
  </FormSheet>
</template>
