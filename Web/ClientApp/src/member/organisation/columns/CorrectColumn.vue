<script setup lang="ts">
import { ref } from 'vue'
import { get, post } from '@/shared/api/http'
import type { KeptColumnsKeeper, KeptValue } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'

/** Corrects or drops one member's value, or renames or drops its whole column. */
const props = defineProps<{ member: string; value: KeptValue; keeper: KeptColumnsKeeper }>()
const emit = defineEmits<{ changed: []; close: [] }>()
const step = ref<'value' | 'rename' | 'drop'>('value')
const heading = props.value.heading
const edit = useEdit({ text: [() => heading] }, async () => {
  const { values } = await get('/api/members/{id}/columns', { id: props.member })
  return { text: values.find((it) => it.heading === heading)?.text }
})
const text = ref(edit.begin(props.value).text)
const renamed = ref(heading)

async function saveValue() {
  await edit.save({ heading, text: text.value }, (values, was) =>
    post('/api/members/{id}/columns', { ...values, was }, { id: props.member }),
  )
  emit('changed')
}
async function saveColumn() {
  const newHeading = step.value === 'drop' ? '' : renamed.value.trim() || heading
  await post('/api/nodes/{id}/columns', { heading, newHeading }, { id: props.keeper.id })
  emit('changed')
}
</script>

<template>
  <FormSheet
    v-if="step === 'value'"
    :title="$t('columns.correctOf', { heading })"
    :confirm="$t(text.trim() ? 'columns.save' : 'columns.dropValue')"
    testid="kept-save"
    :run="saveValue"
    @close="emit('close')"
  >
    <Field v-model="text" :label="heading" limit="CorrectKeptValue.text" optional testid="kept-text" />
    <p class="small quiet">{{ $t('columns.emptyDrops') }}</p>
    <div class="row small">
      <button type="button" class="link" data-testid="kept-rename" @click="step = 'rename'">
        {{ $t('columns.rename') }}
      </button>
      <button type="button" class="link" data-testid="kept-drop" @click="step = 'drop'">
        {{ $t('columns.drop') }}
      </button>
    </div>
  </FormSheet>
  <FormSheet
    v-else
    :title="$t(`columns.${step}`)"
    :confirm="$t(step === 'drop' ? 'columns.drop' : 'columns.save')"
    testid="kept-column-save"
    :run="saveColumn"
    @close="emit('close')"
  >
    <Field
      v-if="step === 'rename'"
      v-model="renamed"
      :label="$t('columns.heading')"
      limit="CorrectKeptColumn.newHeading"
      testid="kept-heading"
    />
    <p class="quiet">
      {{
        $t(step === 'drop' ? 'columns.dropEffect' : 'columns.renameEffect', { heading, name: keeper.name })
      }}
    </p>
  </FormSheet>
</template>
