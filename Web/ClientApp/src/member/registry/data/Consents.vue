<script setup lang="ts">
import { computed, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { Sensitive } from '@/shared/api/schema'
import ConfirmSheet from '@/shared/components/ConfirmSheet.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import Purpose from './Purpose.vue'

/** The sensitive things that the hub holds about the member. Each can be taken back, or says which rule keeps it. */
const { t } = useFormat()
const { data, refusal, load } = useGet('/api/me/consents')
const held = computed(() => data.value?.filter((it) => it.count > 0))
const leaving = ref<Sensitive>()
const withdraw = () => post('/api/me/consents/withdraw', { field: leaving.value! }).then(load)
</script>

<template>
  <section class="card stack">
    <h2>{{ t('data.consent.title') }}</h2>
    <RefusalNote :refusal="refusal" />
    <ul v-if="held?.length" class="list" data-testid="consents">
      <li v-for="it in held" :key="it.field">
        <p class="spread">
          <b>{{ t(`data.consent.fields.${it.field}`) }}</b>
          <button v-if="!it.keptYears" type="button" class="button soft slim" @click="leaving = it.field">
            {{ t('data.consent.withdraw') }}
          </button>
        </p>
        <Purpose :of="it.field" />
        <p v-if="it.keptYears" class="small">{{ t('data.consent.required', { n: it.keptYears }) }}</p>
      </li>
    </ul>
    <p v-else-if="held" class="quiet">{{ t('data.consent.none') }}</p>
    <ConfirmSheet
      v-if="leaving"
      :title="t(`data.consent.fields.${leaving}`)"
      :text="t(`data.consent.effects.${leaving}`)"
      :confirm="t('data.consent.delete')"
      :run="withdraw"
      @close="leaving = undefined"
    />
  </section>
</template>
