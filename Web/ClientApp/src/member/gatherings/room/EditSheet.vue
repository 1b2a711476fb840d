<script setup lang="ts">
import { ref } from 'vue'
import { LIMITS } from '@/shared/api/wire'
import FormSheet from '@/shared/components/FormSheet.vue'
import Field from '@/shared/forms/Field.vue'
import type { RoomMessage } from '@/shared/live/roomItem'
import type { RoomView } from './useRoom'

/** Changes one's own message. */
const props = defineProps<{ room: RoomView; message: RoomMessage }>()
const emit = defineEmits<{ close: [] }>()
const text = ref(props.message.text)
/** Beside a picture or a recording the words may go. */
const needed = !props.message.picture && !props.message.clip && !props.message.file

async function save() {
  const clean = text.value.trim()
  if (clean !== props.message.text) await props.room.run('Edit', props.message.seq, clean)
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="$t('room.edit')"
    :confirm="$t('room.editSave')"
    testid="edit-save"
    foot="wide"
    :run="save"
    @close="emit('close')"
  >
    <Field
      v-model="text"
      :label="$t('room.editHint')"
      :limit="LIMITS.text"
      :rows="3"
      :optional="!needed"
      testid="edit-text"
    />
  </FormSheet>
</template>
