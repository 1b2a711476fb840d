<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import {
  invite,
  readPocketPeople,
  type Pocket,
  type PocketLine,
  type PocketRelation,
} from '@/member/registry/transfer/api'
import Act from '@/officer/supervision/coverage/Act.vue'
import { post } from '@/shared/api/http'
import RefusalNote from '@/shared/components/RefusalNote.vue'
import { useFormat } from '@/shared/format/useFormat'
import AmendButton from '@/shared/pages/AmendButton.vue'
import { usePaged } from '@/shared/reading/usePaged'
import PersonName from '@/shared/pages/PersonName.vue'
import { nameOf } from '@/shared/pages/people'
import InviteSheet from './InviteSheet.vue'
import SeekSheet from './SeekSheet.vue'

/** Members whose relation is not registered, longest first, with what the hub knows of their letter and of visits. */
const props = defineProps<{ pocket: Pocket }>()
const emit = defineEmits<{ changed: [] }>()
const { t, term, count, date } = useFormat()
const relation = ref<PocketRelation>()
const seeking = shallowRef<PocketLine>()
const inviting = shallowRef<PocketLine>()
const choices = computed(() => [
  { relation: undefined, people: props.pocket.elsewhere },
  ...props.pocket.relations,
])

// The first page of all relations comes with the figures.
const {
  items: lines,
  next,
  busy,
  refusal,
  load,
  more,
} = usePaged(
  async (_, after) => {
    const page =
      relation.value || after
        ? await readPocketPeople(props.pocket.node, relation.value, after)
        : props.pocket
    return { items: page.lines, next: page.next }
  },
  { key: () => [props.pocket.node, relation.value] },
)
watch(() => props.pocket, load)

const letterOf = (it: PocketLine) =>
  [
    it.letterNumber && t('transfer.letterIs', { n: it.letterNumber }),
    it.issuedAt && t('transfer.issuedOn', { t: date(it.issuedAt) }),
    it.letterUntil &&
      t(it.letterUntil < props.pocket.at ? 'transfer.letterOver' : 'transfer.letterValid', {
        t: date(it.letterUntil),
      }),
    it.state && t(`transfer.state.${it.state}`),
  ]
    .filter(Boolean)
    .join(' · ')
const visitsOf = (it: PocketLine) =>
  it.sought && it.soughtAt
    ? [
        t('transfer.soughtTimes', { n: it.sought }),
        `${t('transfer.soughtLast', { t: date(it.soughtAt) })} ${it.soughtBy}`,
        t(`transfer.way.${it.way}`),
        it.restsUntil && t('transfer.invite.rests', { t: date(it.restsUntil) }),
      ]
        .filter(Boolean)
        .join(' · ')
    : t('transfer.notSought')
/** After a refusal too: the line then says who was first. */
const inviteNow = (member: string) => invite(member).finally(() => emit('changed'))
function sought() {
  seeking.value = inviting.value = undefined
  emit('changed')
}
</script>

<template>
  <section class="card stack" data-testid="pocket-people">
    <div class="row spread">
      <h2>{{ t('transfer.pocketList') }}</h2>
      <RouterLink v-if="pocket.elsewhere" class="link small" to="/census">{{
        t('transfer.pocketCensus')
      }}</RouterLink>
    </div>
    <div class="choices" role="group" :aria-label="t('transfer.pocketList')">
      <label v-for="it in choices" :key="it.relation ?? ''" class="choice">
        <input
          v-model="relation"
          type="radio"
          name="relation"
          :value="it.relation"
          :data-testid="`pocket-of-${it.relation ?? 'all'}`"
        />
        <span
          >{{ it.relation ? term('relation', it.relation) : t('transfer.pocketEvery') }}
          {{ count(it.people) }}</span
        >
      </label>
    </div>
    <RefusalNote :refusal="refusal" />
    <p v-if="lines?.length === 0" class="quiet">{{ t('transfer.pocketNone') }}</p>
    <ul class="list">
      <li v-for="(it, at) in lines" :key="it.member ?? at" class="line" data-testid="pocket-person">
        <div>
          <p class="row">
            <strong v-if="it.name"><PersonName :of="it" /></strong>
            <span v-else class="quiet">{{ t('transfer.pocketHidden') }}</span>
            <span class="tag">{{ term('relation', it.relation) }}</span>
            <span class="tag">{{ t('transfer.daysAgo', { n: count(it.days) }) }}</span>
            <span v-if="it.namesake" class="tag ink">{{ t('transfer.lists.namesakes') }}</span>
          </p>
          <p class="small">{{ it.nodeName }} · {{ t('transfer.pocketSince', { t: date(it.since) }) }}</p>
          <p v-if="letterOf(it)" class="small">{{ letterOf(it) }}</p>
          <p v-if="it.member" class="small quiet">{{ visitsOf(it) }}</p>
          <p v-if="it.answer" class="small">
            {{ t(`transfer.invite.answer.${it.answer}`) }} {{ it.answerPlace }}
          </p>
        </div>
        <div class="row">
          <template v-if="it.member && !it.restsUntil && (!it.state || it.state === 'expired')">
            <Act
              v-if="it.inBranch"
              :word="t('transfer.invite.send')"
              :about="nameOf(it)"
              testid="pocket-invite"
              :run="() => inviteNow(it.member!)"
            />
            <button v-else type="button" class="button slim" @click="inviting = it">
              {{ t('transfer.invite.send') }}
            </button>
          </template>
          <RouterLink
            v-if="it.transfer"
            class="button slim"
            :to="`/transfer/${it.transfer}`"
            data-testid="pocket-case"
            >{{ t('transfer.pocketCase') }}</RouterLink
          >
          <button
            v-else-if="it.member && !it.restsUntil"
            type="button"
            class="button slim"
            data-testid="pocket-seek"
            @click="seeking = it"
          >
            {{ t('transfer.reach') }}
          </button>
          <AmendButton
            v-if="it.member && it.soughtAt"
            kind="outreach"
            :run="
              (asked) =>
                post(
                  '/api/members/{id}/outreach/withdraw',
                  { ...asked, at: it.soughtAt! },
                  { id: it.member! },
                )
            "
            @done="emit('changed')"
          >
            <p class="quiet">{{ nameOf(it) }} · {{ visitsOf(it) }}</p>
          </AmendButton>
        </div>
      </li>
    </ul>
    <button v-if="next" type="button" class="button" :disabled="busy" data-testid="pocket-more" @click="more">
      {{ t('transfer.pocketMore') }}
    </button>
    <InviteSheet
      v-if="inviting?.member"
      :member="inviting.member"
      :name="nameOf(inviting)"
      @close="inviting = undefined"
      @done="sought"
    />
    <SeekSheet
      v-if="seeking?.member"
      :member="seeking.member"
      :name="nameOf(seeking)"
      @close="seeking = undefined"
      @done="sought"
    />
  </section>
</template>

<style scoped>
.line {
  display: grid;
  gap: 8px 12px;
  justify-items: start;
  align-items: center;
}
@media (min-width: 768px) {
  .line {
    grid-template-columns: minmax(0, 1fr) auto;
  }
}
</style>
