<script setup lang="ts">
import { computed } from 'vue'
import { sharedOrigin } from '@/shared/pages/https'
import QrCode from '@/shared/pages/QrCode.vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'

/** The card that a grid's volunteers carry, on paper or as a picture. */
const props = defineProps<{ id: string }>()
const { t } = useFormat()
const { data, refusal, load } = useGet('/api/transfers/pocket/grids', () => ({ node: props.id }))
const address = computed(() => `${sharedOrigin()}/declare?grid=${props.id}`)
const print = () => window.print()
</script>

<template>
  <div class="page narrow stack">
    <RouterLink class="link screen" to="/org/pocket?list=grids">{{ t('transfer.pocket') }}</RouterLink>
    <StateBlock v-if="refusal" :refusal="refusal" retry @retry="load" />
    <Loading v-else-if="!data" :rows="4" />
    <template v-else>
      <section>
        <div class="stack carried">
          <h1>{{ data.items[0]?.name }}</h1>
          <QrCode :address="address" :aria-label="t('transfer.grid.card')" />
          <p>{{ t('transfer.grid.line') }}</p>
        </div>
      </section>
      <button type="button" class="button primary screen" @click="print">
        {{ t('transfer.grid.print') }}
      </button>
    </template>
  </div>
</template>

<style scoped>
.carried {
  max-width: 20rem;
  padding: 20px;
  border: 1px solid var(--edge);
  border-radius: 12px;
  text-align: center;
}
@media print {
  .screen {
    display: none;
  }
}
</style>
