<script setup lang="ts">
import { shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { DeskOfficer } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { nameOf } from '@/shared/pages/people'

/** Officers of the desk who read this thread only if the member agrees. */
const props = defineProps<{ id: string; officers: DeskOfficer[] }>()
const emit = defineEmits<{ shared: [] }>()
const { t, term } = useFormat()
const chosen = shallowRef<DeskOfficer>()

async function share() {
  await post('/api/consultations/{id}/readers', { officer: chosen.value!.member }, { id: props.id })
  chosen.value = undefined
  emit('shared')
}
</script>

<template>
  <p v-for="it in officers" :key="it.member" class="spread small" data-testid="consultation-newcomer">
    <span class="quiet">{{ t('ask.newcomer.line', { name: nameOf(it), role: term('role', it.role) }) }}</span>
    <button type="button" class="button slim" data-testid="consultation-share" @click="chosen = it">
      {{ t('ask.newcomer.allow') }}
    </button>
  </p>
  <FormSheet
    v-if="chosen"
    :title="t('ask.newcomer.allow')"
    :confirm="t('act.confirm')"
    testid="share-confirm"
    :run="share"
    @close="chosen = undefined"
  >
    <p>{{ t('ask.newcomer.warning', { name: nameOf(chosen) }) }}</p>
  </FormSheet>
</template>
