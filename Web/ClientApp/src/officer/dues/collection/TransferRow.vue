<script setup lang="ts">
import { computed, ref } from 'vue'
import type { SheetPerson, TableDoubt, TransferMatch, TransferShare } from '@/shared/api/schema'
import { useFormat } from '@/shared/format/useFormat'
import { inNameOrder, nameOf } from '@/shared/pages/people'
import { useMoney } from '@/member/dues/money'
import SelectField from '@/member/dues/SelectField.vue'
import SplitTransfer from './SplitTransfer.vue'

/** An incoming line of a statement, with the question that it raises. */
const props = defineProps<{
  line: TransferMatch
  people: SheetPerson[]
  asked: boolean
  answer?: string
  doubts: TableDoubt[]
}>()
const emit = defineEmits<{ answer: [member: string]; split: [shares: TransferShare[]]; leaveOut: [] }>()
const { t, amount, date, monthsOf } = useMoney()
const { say } = useFormat()
const [choosing, splitting] = [ref(false), ref(false)]
const candidates = computed(() => props.people.filter((it) => props.line.candidates.includes(it.member)))
const describe = (it: SheetPerson) =>
  [nameOf(it), ...(it.namesake ? [it.group ?? it.branch, it.bill && amount(it.bill.fen)] : [])]
    .filter(Boolean)
    .join(' · ')
const options = computed(() => inNameOrder(props.people).map((it) => [it.member, describe(it)] as const))
const covers = computed(() =>
  (props.line.shares ?? [props.line])
    .map(({ member, fen, covers: bill }) => {
      const person = props.people.find((it) => it.member === member)
      const parts = [
        person && nameOf(person),
        props.line.shares && amount(fen),
        bill && monthsOf(bill.lines),
        bill?.extra && `${t('dues.extra')} ${amount(bill.extra)}`,
        person?.own && t('collection.own'),
      ]
      return parts.filter(Boolean).join(' · ')
    })
    .filter(Boolean),
)

function split(shares: TransferShare[]) {
  splitting.value = false
  emit('split', shares)
}
</script>

<template>
  <li class="stack" data-testid="transfer-line" :data-state="line.state">
    <div class="spread">
      <div>
        <b>{{ line.party }} · {{ amount(line.fen) }}</b>
        <p class="small quiet">{{ date(line.day) }} {{ line.remark }}</p>
        <p v-for="it in covers" :key="it" class="small">{{ it }}</p>
        <p v-for="it in doubts" :key="it.zh" class="small"><b>{{ say(it) }}</b></p>
        <p v-if="line.state !== 'matched'" class="small">{{ t(`collection.states.${line.state}`) }}</p>
      </div>
      <button
        v-if="line.state === 'matched' || answer"
        type="button"
        class="button slim"
        @click="answer ? emit('answer', '') : emit('leaveOut')"
      >
        {{ t('collection.leaveOut') }}
      </button>
    </div>
    <SplitTransfer
      v-if="splitting"
      :line="line"
      :options="options"
      @split="split"
      @close="splitting = false"
    />
    <template v-else-if="asked && line.state !== 'matched'">
      <SelectField
        v-if="choosing"
        :model-value="answer ?? ''"
        :label="t('collection.whose')"
        :options="[['', t('collection.leaveOut')], ...options]"
        @update:model-value="emit('answer', $event)"
      />
      <div v-else class="row">
        <button
          v-for="it in line.state === 'noFit' ? [] : candidates"
          :key="it.member"
          type="button"
          class="button soft slim"
          data-testid="transfer-candidate"
          @click="emit('answer', it.member)"
        >
          {{ t('collection.enterFor', { name: describe(it) }) }}
        </button>
        <button type="button" class="button slim" data-testid="transfer-choose" @click="choosing = true">
          {{ t('collection.choose') }}
        </button>
        <button type="button" class="button slim" data-testid="transfer-split" @click="splitting = true">
          {{ t('collection.split.open') }}
        </button>
      </div>
    </template>
    <p v-else-if="line.shares || (line.covers?.lines.length ?? 0) > 1">
      <button type="button" class="link small" data-testid="transfer-split" @click="splitting = true">
        {{ t('collection.split.open') }}
      </button>
    </p>
  </li>
</template>
