<script setup lang="ts">
import { reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { AgencyContact } from '@/shared/api/schema'
import { useEdit } from '@/shared/forms/edits/useEdit'
import EntrySheet from './EntrySheet.vue'

const props = defineProps<{ agency: string; contact?: AgencyContact }>()
const { id, name = '', phone = '' } = props.contact ?? {}
const edit = useEdit({ name: 'agencies.person', phone: 'agencies.phone' })
if (props.contact) edit.begin(props.contact)
const form = reactive({ id, name, phone })
const save = (asked: { removed: boolean }) =>
  edit.save({ ...asked, ...form }, (values, was) =>
    post('/api/agencies/{id}/contacts', { ...values, was }, { id: props.agency }),
  )
</script>

<template>
  <EntrySheet :title="contact?.name ?? $t('agencies.do.contact')" :exists="!!contact" :save="save">
    <label class="field">
      <span>{{ $t('agencies.person') }}</span>
      <input v-model="form.name" class="input" maxlength="40" required data-testid="contact-name" />
    </label>
    <label class="field">
      <span>{{ $t('agencies.phone') }}</span>
      <input v-model="form.phone" type="tel" class="input" maxlength="40" />
    </label>
    <p class="small quiet">{{ $t('agencies.contactHint') }}</p>
  </EntrySheet>
</template>
