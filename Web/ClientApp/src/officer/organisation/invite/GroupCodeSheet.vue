<script setup lang="ts">
import { computed } from 'vue'
import QrCode from '@/shared/pages/QrCode.vue'
import { post } from '@/shared/api/http'
import type { JoiningView } from '@/shared/api/schema'
import Loading from '@/shared/components/Loading.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import Sheet from '@/shared/components/Sheet.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useReader } from '@/shared/reading/useReader'
import AddressNote from './AddressNote.vue'
import CopyButton from './CopyButton.vue'
import { saveQrPicture } from './qrPicture'

/** The one code for the group chat, as a picture and as a link. */
const props = defineProps<{ joining: JoiningView }>()
const emit = defineEmits<{ close: [] }>()
const { t, dayOnly } = useFormat()
const { node: id, name } = props.joining.turnout
let renew = false
const {
  data: code,
  refusal,
  load,
} = useReader(() => post('/api/nodes/{id}/group-code', { renew }, { id }).finally(() => (renew = false)))
const link = computed(() => `${props.joining.address.origin}/join/group#${code.value?.secret}`)
const until = computed(() => (code.value ? t('invite.until', { day: dayOnly(code.value.until) }) : ''))
const save = () =>
  saveQrPicture(link.value, [name, t('invite.group.scan'), until.value], `${name} ${t('invite.title')}`)
function replace() {
  renew = true
  return load()
}
</script>

<template>
  <Sheet :title="t('invite.group.sheet')" @close="emit('close')">
    <AddressNote :address="joining.address" />
    <RefusalNote :refusal="refusal" />
    <template v-if="code">
      <figure>
        <QrCode :address="link" :aria-label="t('invite.group.title')" />
        <figcaption>
          <b>{{ name }}</b>
          <p class="small quiet">{{ until }}</p>
        </figcaption>
      </figure>
      <p class="small quiet">{{ t('invite.group.line') }}</p>
      <div class="pair">
        <button type="button" class="button primary" data-testid="group-save" @click="save">
          {{ t('invite.group.save') }}
        </button>
        <CopyButton
          :key="link"
          :label="t('invite.group.copy')"
          :text="t('invite.group.message', { name, link })"
        />
      </div>
    </template>
    <Loading v-else-if="!refusal" :rows="6" />
    <div class="spread">
      <button type="button" class="button bare slim" data-testid="group-renew" @click="replace">
        {{ t('invite.group.renew') }}
      </button>
      <button type="button" class="button slim" data-testid="group-close" @click="emit('close')">
        {{ t('act.close') }}
      </button>
    </div>
  </Sheet>
</template>

<style scoped>
figure {
  text-align: center;
}
figure svg {
  display: block;
  width: min(100%, 14rem);
  margin: 0 auto 4px;
  border-radius: var(--r-m);
}
.pair {
  display: grid;
  grid-template-columns: 1fr 1fr;
  gap: 10px;
}
</style>
