<script setup lang="ts">
import { computed } from 'vue'
import { post, storeFile } from '@/shared/api/http'
import { isDoubtful, refusalOf } from '@/shared/api/refusal'
import type { SheetPerson, TransferMatch, TransferShare } from '@/shared/api/schema'
import TableImport from '@/member/core/tables/TableImport.vue'
import { useTable } from '@/member/core/tables/useTable'
import { useMoney } from '@/member/dues/money'
import TransferRow from './TransferRow.vue'

/** Dues from a statement of 微信, 支付宝 or a bank. Only lines that are matched, by Hub or by the officer, are booked. */
const props = defineProps<{ id: string; people: SheetPerson[] }>()
const emit = defineEmits<{ done: [sentence: string] }>()
const { t, amount } = useMoney()
const table = useTable((body) => post('/api/nodes/{id}/dues/transfers', body, { id: props.id }))
const { checked, choices } = table
const isAbout = (line: TransferMatch) => (it: { sheet: string; line: number }) =>
  it.sheet === line.sheet && it.line === line.line
const answerOf = (line: TransferMatch) =>
  [...choices.value.samePeople, ...choices.value.shares].find(isAbout(line))?.member

// A line that was answered stays where it was asked.
function groupOf(line: TransferMatch) {
  if (line.state === 'booked' || line.state === 'outOfTime') return 'left'
  return line.state === 'matched' && !answerOf(line) ? 'matched' : 'asked'
}
const groups = computed(() =>
  (['asked', 'matched', 'left'] as const)
    .map((name) => ({ name, lines: checked.value?.lines.filter((it) => groupOf(it) === name) ?? [] }))
    .filter((it) => it.lines.length),
)
const matched = computed(() => ({
  n: checked.value?.lines.filter((it) => it.state === 'matched').length,
  amount: amount(checked.value?.fen ?? 0),
}))

/** Whose the line is, or its shares; with neither, it is open again. */
function answer(about: TransferMatch, member: string, parts: TransferShare[] = []) {
  const { sheet, line } = about
  const samePeople = choices.value.samePeople.filter((it) => !isAbout(about)(it))
  const shares = choices.value.shares.filter((it) => !isAbout(about)(it))
  const taken = choices.value.taken.filter((it) => !isAbout(about)(it))
  if (member) samePeople.push({ sheet, line, member })
  shares.push(...parts.map((it) => ({ sheet, line, member: it.member, fen: it.fen })))
  void table.choose({ ...choices.value, samePeople, shares, taken })
}

function leaveOut({ sheet, line }: TransferMatch) {
  void table.choose({ ...choices.value, lines: [...choices.value.lines, { sheet, line }] })
}

/** The officer's own lines are not booked yet. */
function outcome(): string {
  const own = props.people.find((it) => it.own)?.member
  const lines = checked
    .value!.lines.filter((it) => it.state === 'matched')
    .flatMap<{ member?: string; fen: number }>((it) => it.shares ?? [it])
  const others = lines.filter((it) => it.member !== own)
  const fen = others.reduce((sum, it) => sum + it.fen, 0)
  return [
    others.length && t('collection.imported', { n: others.length, amount: amount(fen) }),
    others.length < lines.length && t('collection.ownAsked'),
  ]
    .filter(Boolean)
    .join(' ')
}

async function write() {
  const sentence = outcome()
  const asked = { id: props.id, write: true, fen: checked.value!.fen }
  const result = await storeFile('/api/nodes/{id}/dues/transfers', table.body(), asked).catch(
    async (error: unknown) => {
      // After a lost answer the same request goes again, and tells whether it was saved.
      if (!isDoubtful(refusalOf(error))) await table.choose(choices.value)
      throw error
    },
  )
  if (result.imported) emit('done', sentence)
  else checked.value = result
}
</script>

<template>
  <section class="card stack">
    <p v-if="!table.file.value">{{ t('collection.importLine') }}</p>
    <TableImport
      :table="table"
      :preview="checked?.preview"
      :title="t('collection.matched', matched)"
      :confirm="t('collection.confirm')"
      :write="write"
    >
      <template #above>
        <details v-for="{ name, lines } in groups" :key="name" class="fold" :open="name !== 'left'">
          <summary>{{ t(`collection.groups.${name}`, { n: lines.length }) }}</summary>
          <ul class="list" :data-testid="`transfers-${name}`">
            <TransferRow
              v-for="it in lines"
              :key="`${it.sheet}/${it.line}`"
              :line="it"
              :people="people"
              :asked="name === 'asked'"
              :answer="answerOf(it)"
              :doubts="checked?.preview.doubts?.filter(isAbout(it)) ?? []"
              @answer="answer(it, $event)"
              @split="answer(it, '', $event)"
              @leave-out="leaveOut(it)"
            />
          </ul>
        </details>
      </template>
    </TableImport>
  </section>
</template>
