<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { Target } from '@/member/registry/transfer/api'
import TargetPicker from '@/member/registry/transfer/TargetPicker.vue'
import type { BeginTransfer } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import Sheet from '@/shared/components/Sheet.vue'
import Field from '@/shared/forms/Field.vue'

/** An officer drafts a member's transfer: first where to, then the confirmation. */
const props = defineProps<{ name: string; run: (asked: BeginTransfer) => Promise<unknown> }>()
const emit = defineEmits<{ close: [] }>()
/** A branch of this hub, or one outside, which `place` names. */
const target = shallowRef<Target | 'outside'>()
const place = ref('')

function draft() {
  const to = target.value === 'outside' ? { place: place.value.trim() } : { target: target.value!.id }
  return props.run({ reason: 'work', ...to })
}
</script>

<template>
  <Sheet v-if="!target" :title="$t('leavers.where', { name })" @close="emit('close')">
    <TargetPicker @chosen="target = $event" />
    <button type="button" class="link" data-testid="target-outside" @click="target = 'outside'">
      {{ $t('transfer.notHere') }}
    </button>
  </Sheet>
  <FormSheet
    v-else
    :title="$t('leavers.where', { name })"
    :confirm="$t('leavers.transfer')"
    testid="leaver-confirm"
    :run="draft"
    @close="emit('close')"
  >
    <Field
      v-if="target === 'outside'"
      v-model="place"
      :label="$t('transfer.placeTo')"
      limit="BeginTransfer.place"
      testid="place"
    />
    <p v-else>
      <b>{{ target.name }}</b>
    </p>
    <p class="quiet">{{ $t('leavers.draft') }}</p>
  </FormSheet>
</template>
