<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import AccordText from '@/member/cases/AccordText.vue'
import OwnSteps from '@/member/cases/OwnSteps.vue'
import { useCaseWords } from '@/member/cases/useCaseWords'
import { get, post } from '@/shared/api/http'
import type { CaseView, MediationStep, TakeMediationStep } from '@/shared/api/schema'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import { useNow } from '@/shared/live/clock'
import { useReader } from '@/shared/reading/useReader'
import InviteSheet from './InviteSheet.vue'
import MediationSheet from './MediationSheet.vue'

/** The part of a mediation's page that other cases don't have: the sides, the agreement, and a worker's other ways. */
const props = defineProps<{ view: CaseView; code?: string }>()
const emit = defineEmits<{ changed: [] }>()
const { id } = props.view.summary
const { t, date } = useFormat()
const { partyName } = useCaseWords()
const now = useNow()
const { data, refusal, load } = useReader(
  () =>
    props.code ? post('/api/case-code/mediation', { code: props.code }) : get('/api/mediations/{id}', { id }),
  { key: () => props.code },
)
watch(() => props.view, load)
const ORDER: MediationStep[] = ['join', 'accept', 'propose', 'visit', 'name', 'extend', 'end']
const steps = computed(() => ORDER.filter((it) => data.value?.may.includes(it)))
const sheet = ref<MediationStep>()
const inviting = ref<string>()

async function take(step: TakeMediationStep) {
  try {
    await (props.code
      ? post('/api/case-code/mediation/steps', { code: props.code, step })
      : post('/api/mediations/{id}/steps', step, { id }))
  } finally {
    emit('changed')
  }
}
const press = (step: MediationStep) => (step === 'join' ? take({ step }) : (sheet.value = step))
</script>

<template>
  <RefusalNote :refusal="refusal" />
  <section v-if="data?.sides.length" class="card stack" data-testid="mediated">
    <h2>{{ t('mediations.title') }}</h2>
    <ul class="list">
      <li v-for="it in data.sides" :key="it.side" class="spread" :data-testid="`side-${it.side}`">
        <div>
          <b>{{ partyName(view, it.side) }}</b>
          <p class="small quiet">
            {{ data.labour ? `${t(`mediations.labour.${it.side}`)} · ` : ''
            }}{{ t(`mediations.access.${it.access}`) }}
            {{ it.wantsMoreTime ? `· ${t('mediations.steps.moreTime')}` : '' }}
          </p>
        </div>
        <button
          v-if="data.may.includes('invite') && it.access !== 'account'"
          type="button"
          class="button slim"
          :data-testid="`invite-${it.side}`"
          @click="inviting = it.side"
        >
          {{ t(it.access === 'none' ? 'mediations.invite' : 'mediations.inviteAgain') }}
        </button>
      </li>
    </ul>
    <template v-if="data.agreement">
      <h3>{{ t(view.summary.ending === 'agreed' ? 'mediations.agreement' : 'mediations.draft') }}</h3>
      <AccordText :view="view" :accord="data.agreement">
        <p v-for="(it, at) in data.dates" :key="at"><b>{{ date(it.day) }}</b> {{ it.what }}</p>
      </AccordText>
    </template>
    <OwnSteps
      words="mediations"
      :steps="steps"
      :main="sheet ? undefined : steps.find((it) => it === 'join' || it === 'accept')"
      :press="press"
    />
    <div v-if="data.labour" class="stack small" data-testid="arbitration">
      <p v-if="!data.labour.isNamed" class="quiet">{{ t('mediations.unnamed') }}</p>
      <p v-if="data.labour.arbitrationFrom">
        {{
          data.labour.arbitrationFrom <= now
            ? t('mediations.arbitrationOpen')
            : t('mediations.arbitrationFrom', { day: date(data.labour.arbitrationFrom) })
        }}
      </p>
      <p>{{ t('mediations.arbitrationUntil', { day: date(data.labour.arbitrationUntil) }) }}</p>
    </div>
    <p v-if="!view.summary.ending" class="small quiet">{{ t('mediations.voluntary') }}</p>
    <MediationSheet
      v-if="sheet"
      :view="view"
      :mediation="data"
      :step="sheet"
      :take="take"
      @close="sheet = undefined"
    />
    <InviteSheet v-if="inviting" :view="view" :side="inviting" :take="take" @close="inviting = undefined" />
  </section>
</template>
