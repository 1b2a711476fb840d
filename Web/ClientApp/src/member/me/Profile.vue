<script setup lang="ts">
import { ref } from 'vue'
import { useRoute } from 'vue-router'
import KeptColumns from '@/member/organisation/columns/KeptColumns.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { spaced } from '@/shared/format/number'
import { useFormat } from '@/shared/format/useFormat'
import { useNotice } from '@/shared/live/useNotice'
import PageRows from '@/shared/pages/PageRows.vue'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useGet } from '@/shared/reading/useGet'
import { useSession } from '@/shared/stores/session'
import PhoneSheet from './PhoneSheet.vue'

/** 个人信息: what the roll says about the member. */
const { t, term, date } = useFormat()
const session = useSession()
const { data: file, refusal, load } = useGet('/api/me/file')
useNotice(['correction'], load)
const showsNumber = ref(false)
const changing = ref('phone' in useRoute().query)
const outcome = ref('')

function changed(said: string) {
  outcome.value = said
  changing.value = false
  void load()
}
</script>

<template>
  <div v-if="session.me" class="page narrow stack">
    <PageTitle />
    <RefusalNote :refusal="refusal" />
    <dl class="card facts">
      <div class="whole">
        <dt>{{ t('me.phone.title') }}</dt>
        <dd class="row">
          <span class="figure" data-testid="me-phone">{{
            file ? (file.phone ?? t('me.phone.none')) : '…'
          }}</span>
          <button type="button" class="button slim" data-testid="phone-change" @click="changing = true">
            {{ t('me.phone.change') }}
          </button>
        </dd>
        <dd class="small"><p role="status" data-testid="phone-outcome">{{ outcome }}</p></dd>
      </div>
      <div class="whole">
        <dt>{{ t(session.me.relation === 'registered' ? 'me.formal' : 'me.working') }}</dt>
        <dd>
          {{
            session.me.nodePath
              .filter((it) => it.kind !== 'group')
              .map((it) => it.name)
              .join(' › ')
          }}
        </dd>
      </div>
      <div v-if="session.me.nodePath.at(-1)?.kind === 'group'">
        <dt>{{ term('kind', 'group') }}</dt>
        <dd>{{ session.me.nodePath.at(-1)?.name }}</dd>
      </div>
      <div>
        <dt>{{ t('me.standing') }}</dt>
        <dd>{{ term('category', session.me.category) }} · {{ term('relation', session.me.relation) }}</dd>
      </div>
      <div v-if="file?.joinedOn">
        <dt>{{ t('me.joined') }}</dt>
        <dd>{{ date(file.joinedOn) }}</dd>
      </div>
      <div v-if="file?.department">
        <dt>{{ t('me.department') }}</dt>
        <dd>{{ file.department }}</dd>
      </div>
      <div v-if="session.me.offices.length" class="whole">
        <dt>{{ t('me.offices') }}</dt>
        <dd v-for="it in session.me.offices" :key="it.node + it.role">
          {{ it.nodeName }} · {{ term('role', it.role) }}
        </dd>
      </div>
      <div class="whole">
        <dt>{{ t('me.number') }}</dt>
        <dd>
          <button
            type="button"
            class="row number"
            :aria-expanded="showsNumber"
            data-testid="me-number"
            @click="showsNumber = !showsNumber"
          >
            <span class="figure">{{ showsNumber ? spaced(session.me.number) : '••••••••' }}</span>
            <span class="small link">{{ showsNumber ? t('act.hide') : t('me.numberHidden') }}</span>
          </button>
        </dd>
      </div>
    </dl>
    <KeptColumns :member="session.me.member" />
    <PageRows />
    <PhoneSheet v-if="changing" @done="changed" @close="changing = false" />
  </div>
</template>

<style scoped src="@/shared/pages/facts.css" />
<style scoped>
.number {
  min-height: 2.75rem;
  padding: 0;
  text-align: left;
}
</style>
