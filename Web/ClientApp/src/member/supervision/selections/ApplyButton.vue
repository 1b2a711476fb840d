<script setup lang="ts">
import { reactive, ref } from 'vue'
import { useRouter } from 'vue-router'
import { post } from '@/shared/api/http'
import Field from '@/shared/forms/Field.vue'
import { randomId } from '@/shared/live/ids'
import { useSession } from '@/shared/stores/session'
import ActButton from '@/shared/pages/ActButton.vue'
import LinkSheet from './LinkSheet.vue'
import PersonFields from './PersonFields.vue'

/** 个人自荐, with or without an account. */
const props = defineProps<{ id: string; title: string }>()
const emit = defineEmits<{ done: [] }>()
const router = useRouter()
const known = useSession().state === 'in'
const form = reactive({ name: '', phone: '', statement: '' })
const link = randomId()
const page = `/applicant#${link}`
const applied = ref(false)

async function apply() {
  const { id } = props
  if (known) await post('/api/selections/{id}/apply', form, { id })
  else await post('/api/vacancies/{id}/apply', { ...form, link }, { id })
  applied.value = !known
}
</script>

<template>
  <ActButton :label="$t('selections.apply')" :title="title" testid="apply" :run="apply" @done="emit('done')">
    <PersonFields v-model:name="form.name" v-model:phone="form.phone" :known="known" />
    <Field
      v-model="form.statement"
      :label="$t('selections.statement')"
      limit="EnterSelection.statement"
      testid="text"
    />
    <p class="small quiet">{{ $t('selections.privacy') }}</p>
  </ActButton>
  <LinkSheet v-if="applied" :path="page" :text="$t('selections.link.own')" @close="router.push(page)" />
</template>
