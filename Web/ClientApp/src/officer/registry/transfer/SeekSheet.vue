<script setup lang="ts">
import { ref } from 'vue'
import { noteOutreach, WAYS, type OutreachMethod } from '@/member/registry/transfer/api'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'

/** Somebody was sought: how, and what came of it. */
const props = defineProps<{ member: string; name: string }>()
const emit = defineEmits<{ close: []; done: [] }>()
const { t } = useFormat()
const way = ref<OutreachMethod>('visit')
const note = ref('')

async function save() {
  await noteOutreach(props.member, way.value, note.value)
  emit('done')
}
</script>

<template>
  <FormSheet
    :title="`${t('transfer.reach')} · ${name}`"
    :confirm="t('act.save')"
    testid="seek-save"
    :run="save"
    @close="emit('close')"
  >
    <fieldset class="field">
      <legend class="legend">{{ t('transfer.reachWay') }}</legend>
      <div class="choices">
        <label v-for="it in WAYS" :key="it" class="choice">
          <input v-model="way" type="radio" name="way" :value="it" />
          <span>{{ t(`transfer.way.${it}`) }}</span>
        </label>
      </div>
    </fieldset>
    <Field
      v-model="note"
      :label="t('transfer.reachNote')"
      limit="ReachOut.note"
      optional
      :rows="3"
      testid="seek-note"
    />
  </FormSheet>
</template>
