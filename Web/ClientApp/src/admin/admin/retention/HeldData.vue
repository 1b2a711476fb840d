<script setup lang="ts">
import { shallowRef } from 'vue'
import { post } from '@/shared/api/http'
import type { HeldData } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'

/** Data that is older than its retention rule. Nothing of it goes until its kind is confirmed. */
defineProps<{ held: HeldData[] }>()
const emit = defineEmits<{ confirmed: [] }>()
const { t, count } = useFormat()
const chosen = shallowRef<HeldData>()
const amount = (it: HeldData) => t('retention.held.amount', { n: count(it.count), due: count(it.due) })

async function confirm() {
  await post('/api/admin/retention/confirm', { kind: chosen.value!.kind, count: chosen.value!.count })
  chosen.value = undefined
  emit('confirmed')
}
</script>

<template>
  <section class="card stack" data-testid="retention-held">
    <h2>{{ t('retention.held.title') }}</h2>
    <p class="quiet">{{ t('retention.held.lead') }}</p>
    <ul class="list">
      <li v-for="it in held" :key="it.kind">
        <p class="spread">
          <b>{{ t(`retention.kinds.${it.kind}`) }}</b>
          <button type="button" class="button slim" @click="chosen = it">
            {{ t('retention.held.apply') }}<span class="sr-only">{{ t(`retention.kinds.${it.kind}`) }}</span>
          </button>
        </p>
        <p class="small">{{ amount(it) }}</p>
      </li>
    </ul>
    <FormSheet
      v-if="chosen"
      :title="t(`retention.kinds.${chosen.kind}`)"
      :confirm="t('retention.held.apply')"
      testid="retention-confirm"
      :run="confirm"
      @close="chosen = undefined"
    >
      <p>{{ amount(chosen) }}</p>
      <p v-if="chosen.kind === 'roomText'">{{ t('retention.held.withMedia') }}</p>
      <p class="quiet">{{ t('retention.held.warning') }}</p>
    </FormSheet>
  </section>
</template>

<style scoped>
.button {
  flex: none;
}
</style>
