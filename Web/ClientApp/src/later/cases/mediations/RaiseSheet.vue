<script setup lang="ts">
import { computed, reactive, toRefs, watch } from 'vue'
import { useRouter } from 'vue-router'
import { casePath } from '@/member/cases/api'
import Readership from '@/member/cases/Readership.vue'
import TextField from '@/shared/pages/TextField.vue'
import { post } from '@/shared/api/http'
import FormSheet from '@/shared/components/FormSheet.vue'
import Either from '@/shared/pages/Either.vue'
import { keepFields } from '@/shared/pages/useKeptText'
import { useGet } from '@/shared/reading/useGet'

/** Asks for a mediation, as one of its sides or for others. */
const emit = defineEmits<{ close: [] }>()
const router = useRouter()
const { data, refusal } = useGet('/api/me/mediators')
const form = reactive({
  labour: false,
  own: 'first',
  first: '',
  second: '',
  aroseOn: '',
  subject: '',
  text: '',
  node: '',
})
const sort = computed({
  get: () => (form.labour ? 'labour' : 'other'),
  set: (it) => (form.labour = it === 'labour'),
})
const roles = computed(() => [
  'first',
  ...(form.labour ? ['second'] : []),
  ...(data.value?.forOthers ? ['neither'] : []),
])
const body = computed(() => data.value?.bodies.find((it) => it.id === form.node))
// The officers of a worker's own branch are often the employer's managers.
watch([data, sort], () => {
  const [own, above] = data.value?.bodies ?? []
  form.node = (form.labour ? (above ?? own) : own)?.id ?? ''
  if (data.value && !roles.value.includes(form.own)) form.own = 'first'
})

const { own: side, first, second, aroseOn: day, subject, text } = toRefs(form)
const forget = keepFields('mediation', { sort, side, first, second, day, subject, text })

async function send() {
  const { labour, own, aroseOn, ...rest } = form
  const { id } = await post('/api/mediations', {
    ...rest,
    own: own === 'neither' ? undefined : own,
    aroseOn: labour ? aroseOn : undefined,
  })
  forget()
  await router.push(casePath(id))
}
</script>

<template>
  <FormSheet
    :title="$t('mediations.raise')"
    :confirm="$t('mediations.send')"
    testid="mediation-send"
    :blocked="!data"
    :fault="refusal"
    :run="send"
    @close="emit('close')"
  >
    <Either
      v-model="form.labour"
      :label="$t('mediations.sort')"
      :off="[$t('mediations.other.name'), 'mediation-other']"
      :on="[$t('mediations.labour.name'), 'mediation-labour']"
    />
    <label v-if="roles.length > 1" class="field">
      <span>{{ $t('mediations.own') }}</span>
      <select v-model="form.own" class="input" data-testid="mediation-own">
        <option v-for="it in roles" :key="it" :value="it">
          {{ $t(it === 'neither' ? 'mediations.neither' : `mediations.${sort}.${it}`) }}
        </option>
      </select>
    </label>
    <label
      v-for="it in (['first', 'second'] as const).filter((it) => it !== form.own)"
      :key="it"
      class="field"
    >
      <span>{{ $t('mediations.nameOf', { side: $t(`mediations.${sort}.${it}`) }) }}</span>
      <input v-model="form[it]" class="input" required maxlength="100" :data-testid="`mediation-${it}`" />
    </label>
    <label v-if="form.labour" class="field">
      <span>{{ $t('mediations.aroseOn') }}</span>
      <input v-model="form.aroseOn" type="date" class="input" required data-testid="mediation-arose" />
    </label>
    <label class="field">
      <span>{{ $t('mediations.subject') }}</span>
      <input v-model="form.subject" class="input" required maxlength="100" data-testid="mediation-subject" />
      <small class="small quiet">{{ $t('cases.readers.all') }}</small>
    </label>
    <TextField
      v-model="form.text"
      :label="$t('mediations.text')"
      :hint="$t(form.own === 'neither' ? 'cases.readers.desk' : 'cases.readers.own')"
      testid="mediation-text"
      :rows="3"
    />
    <label class="field">
      <span>{{ $t('mediations.body') }}</span>
      <select v-model="form.node" class="input" required data-testid="mediation-body">
        <option v-for="it in data?.bodies" :key="it.id" :value="it.id">{{ it.readership.nodeName }}</option>
      </select>
    </label>
    <Readership v-if="body" :node-name="body.readership.nodeName" :officers="body.readership.officers" />
    <p v-if="form.labour && form.own !== 'second'" class="small quiet">{{ $t('mediations.unnamed') }}</p>
  </FormSheet>
</template>
