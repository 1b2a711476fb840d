<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import { sharedOrigin } from '@/shared/pages/https'
import { copyText } from '@/shared/components/copy'
import Sheet from '@/shared/components/Sheet.vue'
import QrCode from '@/shared/pages/QrCode.vue'
import Loaded from './Loaded.vue'
import { figuresOf } from './useFigures'

const props = defineProps<{ upTo: string; title?: string }>()
const emit = defineEmits<{ close: [] }>()
const link = figuresOf(
  async () => `${sharedOrigin()}/pay#${(await post('/api/me/dues/link', { upTo: props.upTo })).token}`,
)
const copied = ref(false)
</script>

<template>
  <Sheet :title="title ?? $t('dues.link')" @close="emit('close')">
    <p class="quiet">{{ $t('dues.linkLine') }}</p>
    <Loaded v-slot="{ data }" :figures="link">
      <QrCode :address="data" :aria-label="$t('dues.link')" />
      <p class="small address" data-testid="dues-link">{{ data }}</p>
      <button type="button" class="button primary" @click="copyText(data).then(() => (copied = true))">
        {{ copied ? $t('dues.copied') : $t('dues.copy') }}
      </button>
    </Loaded>
    <button type="button" class="button" @click="emit('close')">{{ $t('act.close') }}</button>
  </Sheet>
</template>

<style scoped>
svg {
  width: 12rem;
  margin: auto;
}
.address {
  user-select: all;
}
</style>
