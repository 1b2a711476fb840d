<script setup lang="ts">
import { reactive, ref, toRefs } from 'vue'
import Readership from '@/member/cases/Readership.vue'
import TextField from '@/shared/pages/TextField.vue'
import type { DecidingBody, DecisionKind } from '@/shared/api/schema'
import FormSheet from '@/shared/components/FormSheet.vue'
import { keepFields } from '@/shared/pages/useKeptText'
import { useAppeal } from './useAppeal'

/** An appeal against a decision that was made outside the hub. */
const props = defineProps<{ bodies: DecidingBody[] }>()
const emit = defineEmits<{ close: [] }>()
const KINDS: DecisionKind[] = ['sanction', 'appraisal', 'other']
const typed = reactive({ kind: KINDS[0]!, body: props.bodies[0]?.id ?? '', day: '', names: '' })
const subject = ref('')
const text = ref('')
const forget = keepFields('appeal', { subject, text, ...toRefs(typed) })
const { readership, fault, file } = useAppeal(() => ({
  typed: typed.day ? { ...typed } : undefined,
  subject: subject.value,
  text: text.value,
}))
</script>

<template>
  <FormSheet
    :title="$t('appeals.other')"
    :confirm="$t('appeals.file')"
    testid="appeal-send"
    :fault="typed.day ? fault : undefined"
    :run="() => file().then(forget)"
    @close="emit('close')"
  >
    <div class="choices" role="radiogroup" :aria-label="$t('appeals.kind')">
      <label v-for="it in KINDS" :key="it" class="choice">
        <input v-model="typed.kind" type="radio" name="kind" :value="it" />
        <span>{{ $t(`appeals.decisions.${it}`) }}</span>
      </label>
    </div>
    <label class="field">
      <span>{{ $t('appeals.body') }}</span>
      <select v-model="typed.body" class="input" required data-testid="appeal-body">
        <option v-for="it in bodies" :key="it.id" :value="it.id">{{ it.name }}</option>
      </select>
    </label>
    <label class="field">
      <span>{{ $t('appeals.day') }}</span>
      <input v-model="typed.day" type="date" class="input" required data-testid="appeal-day" />
    </label>
    <Readership v-if="readership" :node-name="readership.nodeName" :officers="readership.officers" />
    <label class="field">
      <span>{{ $t('appeals.subject') }}</span>
      <input v-model="subject" class="input" maxlength="100" required data-testid="appeal-subject" />
    </label>
    <TextField v-model="text" :label="$t('appeals.grounds')" testid="appeal-text" :rows="3" />
    <label class="field">
      <span>{{ $t('appeals.names') }}</span>
      <input v-model="typed.names" class="input" maxlength="200" data-testid="appeal-names" />
    </label>
    <p class="small quiet">{{ $t('appeals.deciderReads') }}</p>
  </FormSheet>
</template>
