<script setup lang="ts">
import { reactive } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { dayIn } from '../minutes'

const props = defineProps<{ id: string }>()
const emit = defineEmits<{ close: [] }>()
const { t } = useFormat()
const router = useRouter()
const form = reactive({ from: dayIn(0), until: '', reason: '', forGood: false })

async function send() {
  await post('/api/venues/{id}/close', { ...form, until: form.until || undefined }, { id: props.id })
  if (form.forGood) await router.push('/activities/venues')
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="t('venues.close.title')"
    :confirm="t('venues.close.title')"
    testid="close-send"
    draft
    :run="send"
    @close="emit('close')"
  >
    <p class="quiet">{{ t('venues.close.hint') }}</p>
    <div class="choices">
      <label class="choice"
        ><input v-model="form.forGood" type="checkbox" /><span>{{ t('venues.close.forGood') }}</span></label
      >
    </div>
    <Field
      v-for="it in form.forGood ? [] : (['from', 'until'] as const)"
      :key="it"
      v-model="form[it]"
      :label="t(`venues.close.${it}`)"
      type="date"
      :min="dayIn(0)"
      :optional="it !== 'from'"
    />
    <Field
      v-model="form.reason"
      :label="t('activity.reason')"
      limit="CloseVenue.reason"
      testid="close-reason"
    />
  </FormSheet>
</template>
