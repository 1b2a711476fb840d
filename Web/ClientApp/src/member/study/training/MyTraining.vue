<script setup lang="ts">
import { ref } from 'vue'
import { readCorrections } from '@/member/registry/data/api'
import { get } from '@/shared/api/http'
import AppealLink from '@/shared/pages/AppealLink.vue'
import Bar from '@/shared/components/Bar.vue'
import { toField } from '@/shared/format/time'
import { useFormat } from '@/shared/format/useFormat'
import { serverNow } from '@/shared/live/clock'
import { useNotice } from '@/shared/live/useNotice'
import { useReader } from '@/shared/reading/useReader'
import CertificateTag from './CertificateTag.vue'
import HourDispute from './HourDispute.vue'
import HourEvents from './HourEvents.vue'
import Pending from '@/shared/pages/Pending.vue'
import { useSession } from '@/shared/stores/session'

/** The member's 学时 and certificates, for 我的学习. */
const YEARS = 5
const { t, date } = useFormat()
const thisYear = Number(toField(serverNow()).slice(0, 4))
const year = ref(thisYear)
const { data, refusal, load } = useReader(
  async () => {
    const [own, { corrections }] = await Promise.all([
      get('/api/me/hours', { year: year.value }),
      readCorrections(),
    ])
    return { ...own.hours, certificates: own.certificates, corrections }
  },
  { key: () => year.value },
)
useNotice(['training', 'correction'], load)
const session = useSession()
</script>

<template>
  <section class="card stack" data-testid="hours">
    <div class="spread">
      <h2>{{ t('training.hours.title') }}</h2>
      <select v-model="year" class="input year" :aria-label="t('training.hours.year')">
        <option v-for="back in YEARS" :key="back" :value="thisYear + 1 - back">
          {{ thisYear + 1 - back }}
        </option>
      </select>
    </div>
    <Pending v-if="!data" :refusal="refusal" @retry="load" />
    <template v-else>
      <p class="row total">
        <b data-testid="hours-total">{{ data.hours }}</b>
        <span class="quiet">{{
          data.target ? t('training.hours.target', { n: data.target }) : t('training.hours.noTarget')
        }}</span>
        <span v-if="data.exemption" class="tag">{{ t(`training.grounds.${data.exemption}`) }}</span>
      </p>
      <Bar v-if="data.target" :share="data.hours / data.target" />
      <div>
        <details v-for="it in data.figures" :key="it.kind" class="fold" :data-testid="`hours-${it.kind}`">
          <summary><span>{{ t(`training.kinds.${it.kind}`) }}</span>{{ it.hours }}</summary>
          <div class="stack events">
            <HourEvents :figure="it" />
            <HourDispute
              :about="`${data.year}/${it.kind}`"
              :hours="it.hours"
              :corrections="data.corrections"
              :reload="load"
            />
          </div>
        </details>
      </div>
      <p class="small quiet">{{ t('training.hours.rule') }}</p>
      <p>
        <RouterLink v-if="session.has('training')" class="link" to="/study/training">{{
          t('training.find')
        }}</RouterLink>
      </p>
    </template>
  </section>
  <section v-if="data" class="card stack" data-testid="certificates">
    <h2>{{ t('training.certificate.list') }}</h2>
    <p v-if="!data.certificates.length" class="quiet">{{ t('training.certificate.none') }}</p>
    <ul class="list">
      <li v-for="it in data.certificates" :key="it.id" class="spread">
        <div>
          <RouterLink class="link" :to="`/certificate/${it.id}`">{{ it.title }}</RouterLink>
          <p class="small quiet">
            {{ it.revokeReason ?? t('training.certificate.until', { t: date(it.expiresAt) }) }}
          </p>
          <AppealLink v-if="it.state === 'revoked'" />
        </div>
        <CertificateTag :state="it.state" />
      </li>
    </ul>
  </section>
</template>

<style scoped>
.year {
  width: auto;
}
.total {
  align-items: baseline;
}
.total b {
  font-size: 1.875rem;
}
details + details {
  border-top: 1px solid var(--line);
}
summary {
  gap: 12px;
}
summary span {
  flex: 1;
  font-weight: 400;
}
.events {
  padding: 0 29px 16px 12px;
}
</style>
