<script setup lang="ts">
import { computed, onMounted } from 'vue'
import Loading from '@/shared/components/Loading.vue'
import StateBlock from '@/shared/components/StateBlock.vue'
import { useFormat } from '@/shared/format/useFormat'
import WaitingRow from '@/shared/pages/WaitingRow.vue'
import { useConsultations } from '@/shared/stores/consultations'
import PageTitle from '@/shared/pages/PageTitle.vue'
import { useSession } from '@/shared/stores/session'
import { nameOf } from '@/shared/pages/people'
import AskForm from './AskForm.vue'
import Centre from './Centre.vue'
import QuestionRow from './QuestionRow.vue'

/** A member's own questions, and who answers a new one. */
const { t, term } = useFormat()
const lists = useConsultations()
const own = computed(() => lists.own)
const all = computed(() => own.value?.consultations ?? [])
/** The one that waits longest comes first. */
const waiting = computed(() =>
  all.value
    .filter((it) => it.waitingSince && !it.moved && it.state !== 'closed')
    .sort((a, b) => a.waitingSince! - b.waitingSince!),
)
const rest = computed(() => all.value.filter((it) => !waiting.value.includes(it)))
const hours = computed(() => Math.round((own.value?.limitSeconds ?? 0) / 3600))
onMounted(lists.load)
const session = useSession()
</script>

<template>
  <div class="page narrow stack">
    <PageTitle />
    <template v-if="!own">
      <StateBlock v-if="lists.refusal" :refusal="lists.refusal" retry @retry="lists.load" />
      <Loading v-else :rows="4" />
    </template>
    <template v-else>
      <StateBlock v-if="lists.refusal" class="card" :refusal="lists.refusal" retry @retry="lists.load" />
      <StateBlock v-if="!own.desk" class="card" :text="t(session.keeps ? 'ask.onlyYou' : 'ask.noDesk')">
        <RouterLink v-if="session.keeps" class="button slim" to="/org/offices">{{
          t('ask.appoint')
        }}</RouterLink>
      </StateBlock>
      <template v-else>
        <p class="small quiet">
          {{ t('ask.lead', { node: own.desk.nodeName }) }} {{ t('ask.promise', { h: hours }) }}
        </p>
        <AskForm />
        <section class="card stack">
          <h2>{{ t('ask.who') }}</h2>
          <ul class="row people" data-testid="ask-desk">
            <li v-for="it in own.desk.officers" :key="it.member">
              {{ nameOf(it) }} <span class="quiet small">{{ term('role', it.role) }}</span>
            </li>
          </ul>
        </section>
      </template>
      <section class="card stack">
        <h2>{{ t('ask.mine') }}</h2>
        <p v-if="own.locked" class="small quiet" data-testid="ask-locked">{{ t('ask.locked') }}</p>
        <p v-if="!own.consultations.length" class="quiet">{{ t('ask.none') }}</p>
        <ul class="list">
          <WaitingRow
            v-for="it in waiting"
            :key="it.id"
            :since="it.waitingSince!"
            :due="it.waitingSince! + own.limitSeconds * 1000"
            :what="it.subject"
            :limit="
              t('ask.limit', {
                who: nameOf({ member: it.officer, name: it.officerName }) || it.nodeName,
                h: hours,
              })
            "
            data-testid="consultation-row"
          >
            <RouterLink class="button soft slim" :to="`/ask/${it.id}`"
              >{{ t('ask.look') }}<span class="sr-only">{{ it.subject }}</span></RouterLink
            >
          </WaitingRow>
          <li v-for="it in rest" :key="it.id">
            <QuestionRow :item="it" :limit-seconds="own.limitSeconds" />
          </li>
        </ul>
      </section>
      <Centre v-if="session.has('activities')" />
    </template>
  </div>
</template>

<style scoped>
.people {
  gap: 4px 20px;
}
</style>
