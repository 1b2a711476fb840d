<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useEdit } from '@/shared/forms/edits/useEdit'
import type { NodeKind } from './api'

/** Corrects the kind of a node to one of `kinds`. */
const props = defineProps<{ id: string; current: NodeKind; kinds: NodeKind[] }>()
const emit = defineEmits<{ close: []; done: [] }>()
const { t, term } = useFormat()
const kind = ref(props.kinds[0]!)
const edit = useEdit({ kind: ['tree.form.kind', (it: NodeKind) => term('kind', it)] })
edit.begin({ kind: props.current })

async function save() {
  await edit.save({ kind: kind.value }, (values, was) =>
    post('/api/org/nodes/{id}/kind', { ...values, was }, { id: props.id }),
  )
  emit('done')
}
</script>

<template>
  <FormSheet
    :title="t('tree.act.kind')"
    :confirm="t('act.save')"
    testid="kind-save"
    :run="save"
    @close="emit('close')"
  >
    <Field v-model="kind" :label="t('tree.form.kind')" optional>
      <option v-for="it in kinds" :key="it" :value="it">{{ term('kind', it) }}</option>
    </Field>
    <p class="small quiet">{{ t('tree.kindLine') }}</p>
  </FormSheet>
</template>
