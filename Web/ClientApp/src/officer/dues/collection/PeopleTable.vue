<script setup lang="ts">
import { computed } from 'vue'
import type { DuesSheet, SheetPerson } from '@/shared/api/schema'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import { useMoney, yuan } from '@/member/dues/money'
import { mayTick, monthOf, shownMonths, type Task } from './sheet'

const props = defineProps<{ sheet: DuesSheet; task: Task }>()
const ticked = defineModel<string[]>({ required: true })
const { t, month, monthOnly } = useMoney()
const people = computed(() => inNameOrder(props.sheet.people))
const months = computed(() => shownMonths(props.sheet))
const manyBranches = computed(() => new Set(people.value.map((it) => it.branch)).size > 1)
const open = computed(() => people.value.filter((it) => mayTick(it, props.task)).map((it) => it.member))
const all = computed({
  get: () => open.value.length > 0 && open.value.every((it) => ticked.value.includes(it)),
  set: (on) => (ticked.value = on ? open.value : []),
})

function cellOf(person: SheetPerson, first: string) {
  const it = monthOf(person, first)
  if (!it) return { text: '' }
  if (it.state === 'paid')
    return { text: t(it.beforeHub ? 'collection.before' : 'collection.paid'), look: 'tag pine' }
  if (!person.bill?.lines.some((line) => line.month === first))
    return { text: t(`dues.states.${it.state}`), look: 'tag' }
  return { text: it.state === 'overdue' ? t('collection.late', { n: yuan(it.fen!) }) : yuan(it.fen!) }
}

function monthly(person: SheetPerson) {
  const fen = person.months.filter((it) => it.fen !== undefined).at(-1)?.fen
  return fen === undefined ? '' : yuan(fen)
}
</script>

<template>
  <div class="card wide" role="region" tabindex="0" :aria-label="t('collection.table')">
    <table data-testid="dues-sheet">
      <thead>
        <tr>
          <th scope="col">
            <label class="who">
              <input
                v-model="all"
                type="checkbox"
                :disabled="!open.length"
                :aria-label="t('collection.all')"
                data-testid="sheet-all"
              />{{ t('dues.name') }}
            </label>
          </th>
          <th scope="col" class="number spare">{{ t('collection.monthly') }}</th>
          <th
            v-for="it in months"
            :key="it"
            scope="col"
            class="number"
            :class="{ spare: it !== sheet.month }"
          >
            {{ monthOnly(it) }}
          </th>
          <th scope="col" class="number">{{ t('collection.owed') }}</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="person in people"
          :key="person.member"
          :class="{ ticked: ticked.includes(person.member) }"
          data-testid="sheet-row"
        >
          <th scope="row">
            <label class="who">
              <input
                v-model="ticked"
                type="checkbox"
                :value="person.member"
                :disabled="!mayTick(person, task)"
                data-testid="sheet-tick"
              />
              <span>
                {{ nameOf(person) }}
                <span v-if="person.group" class="tiny quiet">{{ person.group }}</span>
                <span v-if="person.own" class="tiny quiet">{{
                  t(person.waits ? 'collection.ownWaits' : 'collection.own')
                }}</span>
                <span v-else-if="!person.here" class="tiny quiet">{{ t('collection.left') }}</span>
                <span v-else-if="manyBranches" class="tiny quiet">{{ person.branch }}</span>
                <span v-if="task === 'paidUntil' && person.paidUntil" class="tiny quiet">{{
                  t('collection.paidUntil', { month: month(person.paidUntil) })
                }}</span>
              </span>
            </label>
          </th>
          <td class="number spare">{{ monthly(person) }}</td>
          <td v-for="it in months" :key="it" class="number" :class="{ spare: it !== sheet.month }">
            <span :class="cellOf(person, it).look">{{ cellOf(person, it).text }}</span>
          </td>
          <td class="number">
            <b v-if="person.bill">{{ yuan(person.bill.fen) }}</b>
          </td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped src="@/shared/pages/table.css"></style>
<style scoped>
th,
td {
  padding-block: 0;
  vertical-align: middle;
}
.who {
  display: flex;
  align-items: center;
  gap: 10px;
  min-width: 7rem;
  min-height: 44px;
  padding-left: 8px;
}
.who input {
  flex: none;
  width: 20px;
  height: 20px;
  accent-color: var(--ink);
}
.who > span {
  display: grid;
}
.number:last-child {
  padding-right: 8px;
}
.ticked {
  background: var(--paper);
}
</style>
