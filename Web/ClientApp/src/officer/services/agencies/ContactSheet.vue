<script setup lang="ts">
import { reactive } from 'vue'
import { post } from '@/shared/api/http'
import type { AgencyContact } from '@/shared/api/schema'
import Field from '@/shared/forms/Field.vue'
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
    <Field
      v-model="form.name"
      :label="$t('agencies.person')"
      limit="SetAgencyContact.name"
      testid="contact-name"
    />
    <Field v-model="form.phone" :label="$t('agencies.phone')" optional type="tel" />
    <p class="small quiet">{{ $t('agencies.contactHint') }}</p>
  </EntrySheet>
</template>
