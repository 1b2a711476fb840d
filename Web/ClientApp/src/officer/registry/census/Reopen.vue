<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { fromField, toField } from '@/shared/format/time'
import Field from '@/shared/forms/Field.vue'

/** Lets a census that was closed too early take answers again. */
const props = defineProps<{ id: string; closesAt: number }>()
const emit = defineEmits<{ done: [] }>()
const DAY_MS = 86_400_000
const asking = ref(false)
const closes = ref(toField(Math.max(props.closesAt, Date.now() + DAY_MS)))

async function reopen() {
  await post('/api/censuses/{id}/reopen', { closesAt: fromField(closes.value) }, { id: props.id })
  asking.value = false
  emit('done')
}
</script>

<template>
  <button type="button" class="button" data-testid="census-reopen" @click="asking = true">
    {{ $t('census.reopen') }}
  </button>
  <FormSheet
    v-if="asking"
    :title="$t('census.reopen')"
    :confirm="$t('census.reopen')"
    testid="census-reopen-confirm"
    :run="reopen"
    @close="asking = false"
  >
    <p class="quiet">{{ $t('census.reopenHint') }}</p>
    <Field v-model="closes" :label="$t('census.closes')" type="datetime-local" />
  </FormSheet>
</template>
