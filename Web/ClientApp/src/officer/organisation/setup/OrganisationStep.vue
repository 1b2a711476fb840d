<script setup lang="ts">
import { ref } from 'vue'
import type { SetupOrganisation } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import type { SetupApi } from './api'

/** The organisation's name and kind. The kind follows the name until it is chosen. */
const props = defineProps<{ api: SetupApi; organisation?: SetupOrganisation }>()
const emit = defineEmits<{ done: [] }>()
const KINDS = ['branch', 'committee'] as const
const COMMITTEE = /党委|工委|委员会|总支|committee/i
const BRANCH = /支部(委员会)?$|branch$/i
const name = ref(props.organisation?.name ?? '')
const kind = ref(props.organisation?.kind ?? 'branch')
const isChosen = ref(false)
const follow = () =>
  isChosen.value ||
  (kind.value = COMMITTEE.test(name.value) && !BRANCH.test(name.value) ? 'committee' : 'branch')
const { busy, refusal, submit, attach } = useForm(async () => {
  await props.api.name({ name: name.value, kind: kind.value })
  emit('done')
})
</script>

<template>
  <header>
    <h1>{{ $t('setup.organisation.title') }}</h1>
    <p class="quiet">{{ $t('setup.organisation.line') }}</p>
  </header>
  <form :ref="attach" class="card main stack" @submit.prevent="submit">
    <Field
      v-model="name"
      :label="$t('setup.organisation.name')"
      limit="NameOrganisation.name"
      autofocus
      :placeholder="$t('setup.organisation.example')"
      testid="setup-name"
      @input="follow"
    />
    <fieldset>
      <legend class="legend">{{ $t('setup.organisation.kind') }}</legend>
      <div class="choices">
        <label v-for="it in KINDS" :key="it" class="choice">
          <input
            v-model="kind"
            type="radio"
            name="kind"
            :value="it"
            :data-testid="`setup-${it}`"
            @change="isChosen = true"
          />
          <span>{{ $t(`setup.organisation.${it}`) }}</span>
        </label>
      </div>
    </fieldset>
    <p class="small quiet">{{ $t(`setup.organisation.${kind}Line`) }}</p>
    <RefusalNote :refusal="refusal" />
    <button class="button primary" :aria-busy="busy" data-testid="setup-next">{{ $t('join.next') }}</button>
  </form>
</template>
