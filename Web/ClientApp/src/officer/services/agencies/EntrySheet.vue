<script setup lang="ts">
import { ref } from 'vue'
import FormSheet from '@/shared/components/FormSheet.vue'

/** The form of a service or a contact. One that exists can be removed, which takes a second press. */
const props = defineProps<{
  title: string
  exists: boolean
  save: (asked: { removed: boolean }) => Promise<unknown>
}>()
const emit = defineEmits<{ close: [] }>()
const removed = ref(false)

async function run() {
  await props.save({ removed: removed.value })
  emit('close')
}
</script>

<template>
  <FormSheet
    :title="title"
    :confirm="$t(removed ? 'agencies.do.remove' : 'act.save')"
    testid="entry-save"
    :run="run"
    @close="emit('close')"
  >
    <p v-if="removed" class="quiet">{{ $t('agencies.removeEntry', { name: title }) }}</p>
    <template v-else>
      <slot />
      <button v-if="exists" type="button" class="button soft slim" @click="removed = true">
        {{ $t('agencies.do.remove') }}
      </button>
    </template>
  </FormSheet>
</template>
