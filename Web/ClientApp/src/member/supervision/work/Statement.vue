<script setup lang="ts">
import { reactive, ref } from 'vue'
import { post } from '@/shared/api/http'
import type { JobFamily, WorkStatement } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'

/** What the member says of their own work. Others see it only as part of a count. */
const props = defineProps<{ stated: WorkStatement }>()
const FAMILIES: JobFamily[] = [
  'technology',
  'product',
  'operations',
  'sales',
  'production',
  'support',
  'management',
  'other',
]
const thisYear = Number(toField(Date.now()).slice(0, 4))
const YEARS = Array.from({ length: 45 }, (_, back) => thisYear - back)
const { t } = useFormat()
const form = reactive({ ...props.stated })
const saved = ref(false)
const { busy, refusal, submit, attach } = useForm(() =>
  post('/api/me/work', form).then(() => (saved.value = true)),
)
</script>

<template>
  <form :ref="attach" class="card stack" @submit.prevent="submit" @input="saved = false">
    <h2>{{ t('work.job') }}</h2>
    <p class="small quiet">{{ t('work.jobLine') }}</p>
    <Field v-model="form.family" :label="t('work.family')" optional testid="work-family">
      <option :value="undefined">{{ t('work.unsaid') }}</option>
      <option v-for="it in FAMILIES" :key="it" :value="it">{{ t(`work.families.${it}`) }}</option>
    </Field>
    <Field v-model="form.keySince" :label="t('work.keySince')" optional testid="work-key-since">
      <option :value="undefined">{{ t('work.notKey') }}</option>
      <option v-for="it in YEARS" :key="it" :value="it">{{ it }}</option>
    </Field>
    <div v-if="form.keySince" class="choices">
      <label class="choice"
        ><input v-model="form.keyBeforeJoining" type="checkbox" /><span>{{
          t('work.beforeJoining')
        }}</span></label
      >
    </div>
    <RefusalNote :refusal="refusal" />
    <div class="row">
      <button class="button" :aria-busy="busy" data-testid="work-save">{{ t('act.save') }}</button>
      <span v-if="saved" class="small quiet" role="status">{{ t('work.saved') }}</span>
    </div>
  </form>
</template>
