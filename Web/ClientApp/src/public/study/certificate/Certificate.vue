<script setup lang="ts">
import { computed } from 'vue'
import { sharedOrigin } from '@/shared/pages/https'
import QrCode from '@/shared/pages/QrCode.vue'
import CertificateTag from '@/member/study/training/CertificateTag.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'

/** The page behind a certificate's QR code. It needs no sign-in, and still opens after the certificate is revoked. */
const props = defineProps<{ id: string }>()
const { t, date } = useFormat()
const session = useSession()
const { data, refusal, load } = useGet('/api/training/certificates/{id}', () => ({ id: props.id }))
const address = computed(() => `${sharedOrigin()}/certificate/${props.id}`)
const print = () => window.print()
</script>

<template>
  <div class="page narrow stack">
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <article class="card main stack">
        <h1>{{ t('training.certificate.title') }}</h1>
        <CertificateTag class="state" :state="data.state" />
        <p class="name" data-testid="certificate-name">{{ data.name }}</p>
        <h2>{{ data.title }}</h2>
        <p class="quiet">
          {{ t('training.certificate.issued', { t: date(data.issuedOn) }) }}
          <template v-if="data.state !== 'revoked'"
            ><br />{{ t('training.certificate.until', { t: date(data.expiresOn) }) }}</template
          >
        </p>
        <QrCode class="qr" :address="address" :aria-label="t('act.qr')" />
        <p class="small quiet">{{ t('training.certificate.scan') }}</p>
      </article>
      <p class="row actions">
        <button v-if="session.state === 'in'" type="button" class="button slim" @click="$router.back()">
          {{ t('nav.back') }}
        </button>
        <button type="button" class="button slim" @click="print">
          {{ t('training.certificate.print') }}
        </button>
      </p>
    </template>
  </div>
</template>

<style scoped>
article {
  justify-items: center;
  padding: 40px 28px;
  outline: 3px double var(--edge);
  outline-offset: -12px;
  text-align: center;
}
article .state {
  padding: 4px 16px;
  font-size: 1.1875rem;
  font-weight: 600;
}
.name {
  margin-top: 16px;
  font-size: 1.875rem;
  font-weight: 600;
}
.qr {
  width: 11rem;
}
.actions {
  justify-content: center;
}
@media print {
  .actions {
    display: none;
  }
}
</style>
