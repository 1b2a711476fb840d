<script setup lang="ts">
import { ref, shallowRef, watch } from 'vue'
import type { CertificateInfo, CertificateUpload } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import Field from '@/shared/forms/Field.vue'
import { useForm } from '@/shared/forms/useForm'
import { base64Of, reopenAt, type CertificateApi } from './api'
import CertificateDetails from './CertificateDetails.vue'

/** Takes a certificate in two steps: the hub says what it has found, and uses it only when told to. */
const props = defineProps<{ api: CertificateApi }>()
const emit = defineEmits<{ close: [] }>()
/** As `CertificateArchive.MaxBytes`. */
const MAX_BYTES = 512 * 1024
const isSecure = isSecureContext
const picker = ref<HTMLInputElement>()
const files = shallowRef<File[]>([])
const password = ref('')
const fault = ref<'noFile' | 'tooLarge'>()
const checked = shallowRef<{ upload: CertificateUpload; facts: CertificateInfo }>()

// A certificate and its key may be chosen one after the other.
function add(event: Event) {
  const input = event.target as HTMLInputElement
  const chosen = Array.from(input.files ?? [])
  files.value = [...files.value.filter((old) => !chosen.some((it) => it.name === old.name)), ...chosen]
  input.value = ''
}

async function check() {
  if (!files.value.length) fault.value = 'noFile'
  if (files.value.reduce((sum, it) => sum + it.size, 0) > MAX_BYTES) fault.value = 'tooLarge'
  if (fault.value) return
  const upload = { files: await Promise.all(files.value.map(base64Of)), password: password.value }
  checked.value = { upload, facts: await props.api.check(upload) }
}

const { busy, refusal, submit, attach } = useForm(async () => {
  if (!checked.value) return check()
  const { https } = await props.api.install(checked.value.upload)
  reopenAt(https.secureOrigin ?? location.origin)
})
watch(files, () => (fault.value = refusal.value = undefined))
</script>

<template>
  <Sheet v-slot="{ close }" :title="$t('https.upload')" @close="emit('close')">
    <form :ref="attach" class="stack" @submit.prevent="submit">
      <template v-if="checked">
        <p v-if="!checked.facts.warnings.length" role="status">{{ $t('https.checked') }}</p>
        <CertificateDetails :facts="checked.facts" />
        <p v-if="!checked.facts.isTrusted" class="fault small">{{ $t('https.untrusted') }}</p>
        <p class="small">{{ $t('https.effect') }}</p>
      </template>
      <template v-else>
        <p>{{ $t('https.formats') }}</p>
        <p v-if="!isSecure" class="fault small">{{ $t('https.unencrypted') }}</p>
        <ul v-if="files.length" class="list">
          <li v-for="file in files" :key="file.name" class="spread">
            <span class="name">{{ file.name }}</span>
            <button type="button" class="link small" @click="files = files.filter((it) => it !== file)">
              {{ $t('https.remove') }}
            </button>
          </li>
        </ul>
        <input ref="picker" type="file" multiple hidden data-testid="certificate-files" @change="add" />
        <button type="button" class="button" @click="picker?.click()">{{ $t('https.choose') }}</button>
        <Field
          v-model="password"
          :label="$t('https.password')"
          optional
          type="password"
          testid="certificate-password"
        />
      </template>
      <p v-if="fault" class="fault small" role="alert">{{ $t(`https.${fault}`) }}</p>
      <RefusalNote :refusal="refusal" />
      <button
        class="button primary"
        :aria-busy="busy"
        :data-testid="checked ? 'certificate-install' : 'certificate-check'"
      >
        {{ $t(checked ? 'https.install' : 'https.check') }}
      </button>
      <button type="button" class="button soft" @click="close">{{ $t('act.cancel') }}</button>
    </form>
  </Sheet>
</template>

<style scoped>
.name {
  overflow-wrap: anywhere;
}
.link {
  flex: none;
}
</style>
