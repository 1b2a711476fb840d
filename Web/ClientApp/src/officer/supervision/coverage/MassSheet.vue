<script setup lang="ts">
import { ref } from 'vue'
import type { MassKind } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { MASS_KINDS, setMass } from './api'
import Choices from './Choices.vue'

/** Records that an enterprise has a union, a youth league or a women's federation. */
const props = defineProps<{ id: string; name: string }>()
const emit = defineEmits<{ close: []; changed: [] }>()
const { t } = useFormat()
const kind = ref<string>('union')
const day = ref('')
const kinds = MASS_KINDS.map((id) => ({ id, word: t(`coverage.mass.${id}`) }))

async function save() {
  await setMass(props.id, kind.value as MassKind, day.value)
  emit('changed')
  emit('close')
}
</script>

<template>
  <FormSheet :title="name" :confirm="t('act.save')" testid="mass-save" :run="save" @close="emit('close')">
    <p class="quiet">{{ t('coverage.mass.lead') }}</p>
    <Choices v-model="kind" :label="t('coverage.mass.title')" :choices="kinds" />
    <Field v-model="day" :label="t('coverage.mass.day')" type="date" testid="mass-day" />
  </FormSheet>
</template>
