<script setup lang="ts">
import { shallowRef } from 'vue'
import YearMarks from '@/member/gatherings/meetings/YearMarks.vue'
import KeptColumns from '@/member/organisation/columns/KeptColumns.vue'
import { readFile } from '@/member/organisation/rights/api'
import ChangeList from '@/member/organisation/roll/ChangeList.vue'
import FileSteps from '@/member/registry/development/FileSteps.vue'
import Withdrawals from '@/officer/organisation/remedies/Withdrawals.vue'
import { get } from '@/shared/api/http'
import type { RosterOutcome } from '@/shared/api/schema'
import Avatar from '@/shared/components/Avatar.vue'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import Pending from '@/shared/pages/Pending.vue'
import { useGet } from '@/shared/reading/useGet'
import { useReader } from '@/shared/reading/useReader'
import { useSession } from '@/shared/stores/session'
import PersonName from '@/shared/pages/PersonName.vue'
import CorrectBranch from './CorrectBranch.vue'
import EditMember from './EditMember.vue'
import MemberAccount from './MemberAccount.vue'
import NewCode from './NewCode.vue'
import OutcomeNote from './OutcomeNote.vue'
import { grouped } from './phone'
import RosterActions from './RosterActions.vue'

/** One member's file: how to reach them, this year's meetings, the way to membership, and their account. */
const props = defineProps<{ id: string }>()
const emit = defineEmits<{ close: []; edited: []; removed: [outcome: RosterOutcome] }>()
const { t, term, date } = useFormat()
const { data: file, refusal, load } = useGet('/api/members/{id}/file', () => ({ id: props.id }))
/** A 党务干事 sees neither the development nor the account. */
const { keeps } = useSession()
const {
  data: way,
  refusal: wayRefusal,
  load: loadWay,
} = useReader(async () => (keeps ? readFile(props.id) : undefined), { key: () => props.id })
const { data: history } = useReader(
  async () =>
    file.value && get('/api/nodes/{id}/roster-changes', { id: file.value.person.node, member: props.id }),
  { key: () => file.value },
)
const outcome = shallowRef<RosterOutcome>()

async function edited(result?: RosterOutcome) {
  outcome.value = result
  emit('edited')
  await load()
}
</script>

<template>
  <section class="card main stack" data-testid="file">
    <button type="button" class="link back" @click="emit('close')">{{ t('nav.back') }}</button>
    <Pending v-if="!file" :refusal="refusal" @retry="load" />
    <template v-else>
      <header>
        <Avatar :id="id" :name="file.person.name" />
        <div>
          <h2><PersonName :of="file.person" /></h2>
          <p class="small quiet">
            {{
              [
                file.person.category && term('category', file.person.category),
                file.person.relation && term('relation', file.person.relation),
                file.person.nodeName,
              ]
                .filter(Boolean)
                .join(t('waiting.comma'))
            }}
          </p>
        </div>
        <EditMember :file="file" @done="edited" />
      </header>
      <OutcomeNote v-if="outcome" :outcome="outcome" :node="file.person.node" />
      <dl class="facts">
        <div>
          <dt>{{ t('members.phone') }}</dt>
          <dd data-testid="file-phone">
            <a v-if="file.phone" class="link" :href="`tel:${file.phone.replace(/[^\d+]/g, '')}`">{{
              grouped(file.phone)
            }}</a>
            <template v-else>{{ t('members.unknown') }}</template>
          </dd>
        </div>
        <div>
          <dt>{{ t('members.joined') }}</dt>
          <dd data-testid="file-joined">{{ file.joinedOn ? date(file.joinedOn) : t('members.unknown') }}</dd>
        </div>
        <div v-if="file.confirmedOn">
          <dt>
            {{
              t(file.person.category === 'probationary' ? 'members.probationEnds' : 'roll.kinds.confirmed')
            }}
          </dt>
          <dd data-testid="file-confirmed">{{ date(file.confirmedOn) }}</dd>
        </div>
        <div v-if="file.arrivedOn">
          <dt>{{ t('roll.kinds.arrived') }}</dt>
          <dd data-testid="file-arrived">{{ date(file.arrivedOn) }}</dd>
        </div>
        <div v-if="file.department" data-testid="department">
          <dt>{{ t('members.department') }}</dt>
          <dd>{{ file.department }}</dd>
        </div>
        <div>
          <dt>{{ t('members.reached') }}</dt>
          <dd>
            {{
              file.person.notJoined
                ? t('members.waits')
                : file.ways.map((it) => t(`members.ways.${it}`)).join(t('waiting.comma')) ||
                  t('members.onlyHere')
            }}
          </dd>
        </div>
      </dl>
      <KeptColumns :member="id" />
      <h3>{{ t('members.life') }}</h3>
      <YearMarks :file="file" :note="t('meetings.own.same')" />
      <FileSteps v-if="way && (way.steps.length || way.fullSince)" :file="way" />
      <RefusalNote :refusal="wayRefusal" />
      <template v-if="keeps">
        <Withdrawals :member="id" @done="loadWay().then(() => edited())" />
        <h3>{{ t('members.account') }}</h3>
        <MemberAccount :person="file.person" />
        <NewCode :person="file.person" />
      </template>
      <h3>{{ t('members.changes.all') }}</h3>
      <ChangeList v-if="history?.changes.length" :changes="history.changes" own @changed="edited()" />
      <RosterActions :people="[file.person]" @done="emit('removed', $event)">
        <CorrectBranch
          :person="file.person"
          :own-branch="file.branch ?? file.person.node"
          @done="emit('removed', $event)"
        />
      </RosterActions>
    </template>
  </section>
</template>

<style scoped src="@/shared/pages/facts.css" />
<style scoped>
.back {
  justify-self: start;
}
header {
  --face: 3.25rem;
  display: flex;
  align-items: center;
  gap: 14px;
}
header > div {
  flex: 1;
}
h2 {
  font-size: 1.375rem;
}
h3,
.facts {
  margin-top: 12px;
}
</style>
