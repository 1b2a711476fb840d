<script setup lang="ts">
import { ref } from 'vue'
import { useCommand } from '@/shared/forms/useCommand'
import { sharedOrigin } from '@/shared/pages/https'
import QrCode from '@/shared/pages/QrCode.vue'
import { newReceipt } from '@/member/organisation/rights/api'
import { post } from '@/shared/api/http'
import type { AgencyContact } from '@/shared/api/schema'
import CopyField from '@/shared/components/CopyField.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'

/** A contact's personal link. This device makes it and the hub keeps a hash, so it is shown only once. */
const props = defineProps<{ agency: string; contact: AgencyContact }>()
const emit = defineEmits<{ close: [] }>()
const code = newReceipt()
const address = ref<string>()
const link = (code?: string) =>
  post('/api/agencies/{id}/links', { contact: props.contact.id, code }, { id: props.agency })
const making = useCommand(async () => {
  await link(code)
  address.value = `${sharedOrigin()}/services/agency#${code}`
})
const revoking = useCommand(async () => {
  await link()
  emit('close')
})
</script>

<template>
  <Sheet :title="contact.name" @close="emit('close')">
    <template v-if="address">
      <CopyField :label="$t('agencies.link.once')" :text="address" />
      <QrCode :address="address" :aria-label="$t('act.qr')" class="qr" />
    </template>
    <template v-else>
      <p class="quiet">{{ $t('agencies.link.lead') }}</p>
      <RefusalNote :refusal="making.refusal.value ?? revoking.refusal.value" />
      <button type="button" class="button primary" data-testid="link-make" @click="making.submit">
        {{ $t(contact.linkedAt ? 'agencies.link.renew' : 'agencies.link.make') }}
      </button>
      <button
        v-if="contact.linkedAt"
        type="button"
        class="button"
        data-testid="link-revoke"
        @click="revoking.submit"
      >
        {{ $t('agencies.link.revoke') }}
      </button>
    </template>
    <button type="button" class="button" data-testid="link-close" @click="emit('close')">
      {{ $t('act.close') }}
    </button>
  </Sheet>
</template>

<style scoped>
.qr {
  justify-self: center;
  width: 12rem;
}
</style>
