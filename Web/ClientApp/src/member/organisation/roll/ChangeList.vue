<script setup lang="ts">
import { ref } from 'vue'
import { post } from '@/shared/api/http'
import type { RosterChangeView } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import Field from '@/shared/forms/Field.vue'
import ActButton from '@/shared/pages/ActButton.vue'
import HistoryEntry from '@/shared/pages/HistoryEntry.vue'
import { nameOf } from '@/shared/pages/people'
import { useChangeWords } from './useChangeWords'

/** Changes of the roster, each with what the reader may do about it. */
defineProps<{
  changes: RosterChangeView[]
  /** They are all about one person, who need not be named. */
  own?: boolean
}>()
const emit = defineEmits<{ changed: [] }>()
const { t } = useFormat()
const { what, made, fate } = useChangeWords()
const reason = ref('')

const decide = (id: string, confirm: boolean) => () =>
  post('/api/roster/changes/{id}/decide', { confirm, reason: reason.value }, { id })
const undo = (id: string) => () => post('/api/roster/changes/{id}/undo', { reason: reason.value }, { id })
const whole = (it: RosterChangeView) =>
  t('roll.whole', { name: `${it.nodeName} · ${nameOf(it) || t('roll.withheld')}`, what: what(it) })
</script>

<template>
  <ul class="card list">
    <li v-for="it in changes" :key="it.id" data-testid="change" :data-state="it.state">
      <HistoryEntry
        :what="own ? what(it) : whole(it)"
        :made="made(it)"
        :state="it.state === 'done' ? undefined : t(`roll.states.${it.state}`)"
        :waits="it.state === 'waiting'"
        :notes="[fate(it), it.hasNamesake && t('roll.namesake')]"
      >
        <div v-if="it.mayDecide || it.mayUndo" class="row">
          <template v-if="it.mayDecide">
            <ActButton
              :label="t('roll.confirm')"
              testid="change-confirm"
              :run="decide(it.id, true)"
              @open="reason = ''"
              @done="emit('changed')"
            >
              <p>{{ whole(it) }}</p>
              <p v-if="it.kind === 'phone' || it.kind === 'merge'" class="quiet">
                {{ t(`roll.check.${it.kind}`) }}
              </p>
            </ActButton>
            <ActButton
              :label="t('roll.decline')"
              testid="change-decline"
              :run="decide(it.id, false)"
              @open="reason = ''"
              @done="emit('changed')"
            >
              <p>{{ whole(it) }}</p>
              <Field
                v-model="reason"
                :label="t('roll.reason')"
                limit="DecideRosterChange.reason"
                testid="change-reason"
              />
            </ActButton>
          </template>
          <ActButton
            v-else
            :label="t('roll.undo')"
            testid="change-undo"
            :run="undo(it.id)"
            @open="reason = ''"
            @done="emit('changed')"
          >
            <p>{{ whole(it) }}</p>
            <p v-if="it.state === 'done'" class="quiet">{{ t('roll.undoEffect') }}</p>
            <Field
              v-model="reason"
              :label="t('roll.reasonOptional')"
              limit="DecideRosterChange.reason"
              optional
            />
          </ActButton>
        </div>
      </HistoryEntry>
    </li>
  </ul>
</template>
